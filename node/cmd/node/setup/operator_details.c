#include "node/cmd/node/setup/operator_details.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "node/governance/application.h"
#include "node/governance/governance.h"
#include "node/state/config/config.h"
#include "node/state/config/config_validators.h"
#include "node/state/config/public_address.h"

static const char default_port[] = ":7400";

bool fc_operator_endpoint(const char *address, char out[FC_OPERATOR_ENDPOINT_BYTES])
{
    bool has_scheme = strncmp(address, "tcp://", 6) == 0;
    const char *host = has_scheme ? address + 6 : address;
    /* In an IPv6 address such as [::1]:7400, only a colon after the bracket starts the port. */
    const char *last_colon = strrchr(host, ':'), *bracket = strrchr(host, ']');
    bool has_port = last_colon && (!bracket || last_colon > bracket);
    int len =
        snprintf(out, FC_OPERATOR_ENDPOINT_BYTES, "tcp://%s%s", host, has_port ? "" : default_port);
    if (len <= 0 || len >= FC_OPERATOR_ENDPOINT_BYTES || strpbrk(host, " /"))
        return false;

    const bool is_unbracketed_ipv6 = host[0] != '[' && strchr(host, ':') != last_colon;
    return !is_unbracketed_ipv6 && fc_config_endpoint_fits(out) &&
           fc_public_address_is_valid(fc_span_str(out));
}

static enum fc_exit check_country(struct fc_cli *cli, const char *option, const char *text)
{
    (void)option;
    return fc_governance_country(cli, text);
}

static enum fc_exit check_address(struct fc_cli *cli, const char *option, const char *text)
{
    char endpoint[FC_OPERATOR_ENDPOINT_BYTES];
    if (fc_address_is_none(text) || fc_operator_endpoint(text, endpoint))
        return FC_EXIT_OK;
    fc_cli_warn(cli,
                "%s: invalid address \"%.80s\"; example: node.example.org or "
                "node.example.org:7400, or none",
                option, text);
    return FC_EXIT_USAGE;
}

static enum fc_exit check_listen(struct fc_cli *cli, const char *text)
{
    if (!text ||
        (fc_config_endpoint_fits(text) && !fc_public_address_is_placeholder(fc_span_str(text))))
        return FC_EXIT_OK;
    fc_cli_warn(cli, "--listen: invalid endpoint \"%.80s\"; example: tcp://*:7400", text);
    return FC_EXIT_USAGE;
}

/* Converts the value of --http to the HOST:PORT form of the setting http.listen. A port alone gets
 * the host 127.0.0.1. Returns false if the text is neither a port nor HOST:PORT. */
static bool http_address(const char *text, char out[FC_OPERATOR_ENDPOINT_BYTES])
{
    const char *host = strchr(text, ':') ? "" : "127.0.0.1:";
    const int len = snprintf(out, FC_OPERATOR_ENDPOINT_BYTES, "%s%s", host, text);
    if (len < 0 || len >= FC_OPERATOR_ENDPOINT_BYTES || strpbrk(out, " /"))
        return false;
    const char *digits = strrchr(out, ':') + 1;
    return digits[0] >= '1' && digits[0] <= '9' && fc_config_form_address.is_valid(out);
}

static enum fc_exit check_http(struct fc_cli *cli, const char *text)
{
    char address[FC_OPERATOR_ENDPOINT_BYTES];
    if (!text || http_address(text, address))
        return FC_EXIT_OK;
    fc_cli_warn(cli, "--http: invalid port or address \"%.80s\"; example: 8080 or :8080", text);
    return FC_EXIT_USAGE;
}

void fc_operator_ask(struct fc_ask *ask, struct fc_operator *details, bool needs_address)
{
    /* A question lists its option, its prompt, its default answer and a validator. */
    static const struct fc_question name = {"--name", "Legal name of your company or authority",
                                            nullptr, fc_governance_text};
    static const struct fc_question country = {
        "--country", "Its two-letter country code, such as DE", nullptr, check_country};
    static const struct fc_question url = {"--url", "Its website or DID", nullptr,
                                           fc_governance_text};
    /* The third member is the default answer: NULL requires an answer, and "" allows none. */
    struct fc_question address = {
        "--address",
        needs_address ? "Public address of this node, such as node.example.org"
                      : "Public address of this node (Enter: none, outgoing connections only)",
        needs_address && !details->listen ? nullptr : "", check_address};

    if (details->listen && fc_address_is_none(details->listen))
        details->listen = nullptr;
    if (ask->status == FC_EXIT_OK)
        ask->status = check_listen(ask->cli, details->listen);
    if (ask->status == FC_EXIT_OK)
        ask->status = check_http(ask->cli, details->http);

    fc_ask_text(ask, &name, &details->name);
    fc_ask_text(ask, &country, &details->country);
    fc_ask_text(ask, &url, &details->url);
    /* Do not prompt for the address of a node that is already configured. */
    if (details->address || !fc_home_has(&ask->cli->home, "fedcat.yaml"))
        fc_ask_text(ask, &address, &details->address);
}

void fc_operator_default_listen(const char *announced, char out[FC_OPERATOR_ENDPOINT_BYTES])
{
    (void)snprintf(out, FC_OPERATOR_ENDPOINT_BYTES, "tcp://*%s", strrchr(announced, ':'));
}

enum fc_exit fc_operator_make(struct fc_cli *cli, const struct fc_operator *details)
{
    char announced[FC_OPERATOR_ENDPOINT_BYTES] = "", listening[FC_OPERATOR_ENDPOINT_BYTES] = "";
    const char *announce = announced, *listen = listening;
    struct fc_new_node_keys keys;
    struct fc_config *config = nullptr;
    if (fc_cli_config(cli, &config) != FC_OK)
        return cli->status;

    /* An existing fedcat.yaml is never changed, so warn about options that differ from it. */
    bool has_address = details->address && fc_operator_endpoint(details->address, announced);
    const char *configured = config->announce_count > 0 ? config->announce[0] : "";
    if (details->address && fc_home_has(&cli->home, "fedcat.yaml") &&
        strcmp(configured, has_address ? announced : "") != 0)
        fc_cli_warn(
            cli, "--address is ignored because the node exists: change announce in %s/fedcat.yaml",
            cli->home.path);

    char http[FC_OPERATOR_ENDPOINT_BYTES];
    const bool has_http = details->http && http_address(details->http, http);
    if (has_http && fc_home_has(&cli->home, "fedcat.yaml") &&
        strcmp(config->http.listen, http) != 0)
        fc_cli_warn(
            cli, "--http is ignored because the node exists: change http.listen in %s/fedcat.yaml",
            cli->home.path);

    if (has_address)
        fc_operator_default_listen(announced, listening);
    if (details->listen)
        listen = details->listen;
    const struct fc_new_node plan = {
        .listen = &listen,
        .listen_count = listen[0] ? 1 : 0,
        .announce = &announce,
        .announce_count = has_address ? 1 : 0,
        .http = has_http ? http : nullptr,
        .region = details->region,
        .operator_name = config->operator_name,
        .recovery_elsewhere = details->recovery != nullptr,
        .sealed = details->sealed,
    };

    bool quiet = cli->quiet;
    cli->quiet = true; /* an existing configuration is expected */
    enum fc_exit status = fc_new_node_make(cli, &plan, &keys);
    cli->quiet = quiet;
    fc_config_free(config);
    return status;
}

static enum fc_exit read_node_key(struct fc_cli *cli, struct fc_key *key)
{
    struct fc_keyfile file;
    char *path = nullptr;
    enum fc_err err = fc_home_key_path(&cli->home, "node", "", &path);
    if (err == FC_OK)
        err = fc_keyfile_read(path, &file);
    enum fc_exit status = err == FC_OK ? FC_EXIT_OK : fc_cli_fail(cli, err, "%s", path);
    *key = file.public_key;
    free(path);
    return status;
}

enum fc_exit fc_operator_apply(struct fc_cli *cli, const struct fc_operator *details,
                               const struct fc_hash *federation, struct fc_buf *record,
                               struct fc_hash *participant)
{
    struct fc_config *config = nullptr;
    if (fc_cli_config(cli, &config) != FC_OK)
        return cli->status;
    struct fc_ledger *ledger = nullptr;
    /* Load the ledger if the home has one; otherwise it stays NULL. */
    fc_governance_try(cli, nullptr, &ledger);
    struct fc_applicant applicant = {
        .name = details->name,
        .country = details->country,
        .url = details->url,
        .endpoints = (const char *const *)config->announce,
        .endpoint_count =
            config->announce_count < FC_ENDPOINTS_MAX ? config->announce_count : FC_ENDPOINTS_MAX,
        .federation = *federation,
        .feed = config->operator_name,
        .recovery = details->recovery ? details->recovery : config->operator_name,
        .ledger = ledger,
    };
    enum fc_exit status = read_node_key(cli, &applicant.node_key);
    if (status == FC_EXIT_OK)
        status = fc_applicant_check(cli, &applicant);
    if (status == FC_EXIT_OK)
        status = fc_application_make(cli, &applicant, record, participant);
    fc_ledger_destroy(ledger);
    fc_config_free(config);
    return status;
}
