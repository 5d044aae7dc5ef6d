#include "node/cmd/node/config_check.h"

#include <arpa/inet.h>
#include <grp.h>
#include <net/if.h>
#include <pwd.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "net/transport/endpoint.h"
#include "node/control/cli/answer.h"
#include "node/control/cli/client.h"
#include "node/daemon/loop/setting_problems.h"
#include "node/formats/dsp/policy.h"
#include "node/formats/vc_proofs/trusted_roots.h"
#include "node/http/auth/oidc_client.h"
#include "node/http/server/site_branding.h"
#include "node/http/sockets/listen.h"
#include "node/http/sockets/tls_files.h"
#include "node/os/clock.h"
#include "node/state/config/bootfile.h"
#include "node/state/config/config_validators.h"
#include "node/state/config/thesaurus_files.h"
#include "node/state/home/certificate_expiry.h"
#include "store/rdf/contexts/operator_folder.h"
#include "store/util/append.h"

/* One socket for each peer endpoint, plus those for notifications and HTTP. */
enum { SOCKETS_MAX = FC_ENDPOINTS_MAX + 2, ADDRESS_BYTES = FC_HOST_BYTES_MAX + 16 };

struct check {
    struct fc_cli *cli;
    const struct fc_config *config;
    enum fc_exit status;
    /* A node is running, but did not report its ports. Any port in use is then assumed to be one of
     * them. */
    bool are_ports_unknown;
    /* The running node's ports, two bytes each in network order. claim_port zeroes those it
     * matches. */
    struct fc_buf ports;
    int sockets[SOCKETS_MAX]; /* kept open, so that two settings with one port collide */
    size_t socket_count;
};

static void report_problem(struct check *check, enum fc_err err, const char *text)
{
    const enum fc_exit status = fc_cli_config_fail(check->cli, err, text);
    if (check->status == FC_EXIT_OK)
        check->status = status;
}

static void on_setting_problem(void *ctx, const char *text)
{
    report_problem(ctx, FC_E_FORMAT, text);
}

/* -- files ------------------------------------------------------------------------------------- */

static enum fc_err check_tls(struct check *check, struct fc_error *error)
{
    const struct fc_config_http *http = &check->config->http;
    struct fc_tls_files files;
    enum fc_err err = fc_tls_files_read(http, &files, error);
    if (err == FC_OK)
        err = fc_tls_files_check(&files, http, error);
    const uint64_t end_ms = fc_tls_files_expiry_ms(&files), now_ms = fc_clock_wall_ms();
    char text[FC_EXPIRY_TEXT_BYTES];
    if (err == FC_OK && end_ms > 0 && end_ms <= now_ms)
        err = fc_error_set(error, FC_E_ARG, "http.tls_certificate: %s %s; renew it",
                           http->tls_certificate, fc_expiry_text(end_ms, now_ms, text));
    fc_tls_files_finish(&files);
    return err;
}

static enum fc_err check_policy(struct check *check, struct fc_error *error)
{
    const char *path = check->config->http.dsp_default_policy;
    struct fc_buf policy = {};
    enum fc_err err = FC_OK;
    if (path[0])
        err = fc_dsp_policy_load(path, &policy, error);
    fc_buf_finish(&policy);
    return err;
}

static enum fc_err check_logo(struct check *check, struct fc_error *error)
{
    struct fc_logo logo = {};
    const enum fc_err err =
        fc_logo_load(&check->cli->home, check->config->http.site.logo, &logo, error);
    fc_buf_finish(&logo.bytes);
    return err;
}

static enum fc_err check_roots(struct check *check, struct fc_error *error)
{
    struct fc_roots *roots = nullptr;
    const enum fc_err err = fc_roots_load(check->config->credential_roots, &roots, error);
    fc_roots_destroy(roots);
    return err;
}

static enum fc_err check_client_secret(struct check *check, struct fc_error *error)
{
    struct fc_oidc *oidc = nullptr;
    const enum fc_err err =
        fc_oidc_create(&check->config->http.sign_in.oidc, &check->cli->home, nullptr, &oidc, error);
    fc_oidc_destroy(oidc);
    return err;
}

static enum fc_err check_contexts_size(struct check *check, struct fc_error *error)
{
    const enum fc_err err = fc_contexts_snapshot_take(check->config->contexts);
    if (err != FC_E_BOUND)
        return err;
    return fc_error_set(error, FC_E_FORMAT,
                        "contexts: %s has more than %d files or %d MiB; remove the files that are "
                        "not JSON-LD contexts",
                        check->config->contexts, FC_CONTEXT_FILES_MAX,
                        FC_CONTEXT_FOLDER_BYTES_MAX >> 20);
}

static enum fc_err check_thesauri(struct check *check, struct fc_error *error)
{
    struct fc_thesaurus_files files;
    enum fc_err err = fc_thesaurus_files_list(&files, &check->cli->home, check->config);
    if (err == FC_OK)
        err = fc_thesaurus_files_load(&files);
    if (err != FC_OK)
        *error = files.error;
    else if (files.warning[0])
        fc_cli_warn(check->cli, "%s", files.warning);
    if (files.summary[0])
        fc_cli_note(check->cli, "%s", files.summary);
    fc_thesaurus_files_finish(&files);
    return err;
}

static void check_files(struct check *check)
{
    static enum fc_err (*const checks[])(struct check *check, struct fc_error *error) = {
        check_tls,           check_policy,        check_logo,    check_roots,
        check_client_secret, check_contexts_size, check_thesauri};
    for (size_t i = 0; i < sizeof checks / sizeof checks[0]; i++) {
        struct fc_error error = {};
        const enum fc_err err = checks[i](check, &error);
        if (err != FC_OK)
            report_problem(check, err, error.text);
    }
}

static void check_bootstrap_file(struct check *check)
{
    struct fc_bootfile file;
    const enum fc_err err = fc_bootfile_load(&check->cli->home, &file);
    if (err == FC_OK)
        fc_bootfile_finish(&file);
    if (err == FC_OK || err == FC_E_MISSING)
        return;
    const enum fc_exit status = fc_cli_fail_bootstrap(check->cli, err);
    if (check->status == FC_EXIT_OK)
        check->status = status;
}

static void warn_if_unreadable(const struct check *check, const char *user, const char *name)
{
    char *path = name && name[0] ? fc_home_resolve(&check->cli->home, name) : nullptr;
    if (path && access(path, R_OK) != 0)
        fc_cli_warn(check->cli, "the user %s, who owns the node's home, cannot read %s", user,
                    name);
    free(path);
}

/* If root runs this check, warns of configured files that the owner of the home cannot read. It
 * only warns, because the systemd unit may give the service more groups than that user has. */
static void check_as_owner(const struct check *check)
{
    const struct fc_config *config = check->config;
    struct stat home;
    if (geteuid() != 0 || stat(check->cli->home.path, &home) != 0 || home.st_uid == 0)
        return;
    const struct passwd *owner = getpwuid(home.st_uid);
    const pid_t child = owner ? fork() : -1;
    if (child > 0)
        (void)waitpid(child, nullptr, 0);
    if (child != 0)
        return;

    /* From here on this is the child process, which drops to the owner's privileges. */
    const char *const names[] = {config->http.tls_certificate,
                                 config->http.tls_key,
                                 config->http.dsp_default_policy,
                                 config->http.site.logo,
                                 config->credential_roots,
                                 config->contexts,
                                 config->http.sign_in.oidc.client_secret_file,
                                 config->sparql.password_file,
                                 config->sparql.token_file};
    if (initgroups(owner->pw_name, owner->pw_gid) != 0 || setgid(owner->pw_gid) != 0 ||
        setuid(owner->pw_uid) != 0)
        _exit(0);
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++)
        warn_if_unreadable(check, owner->pw_name, names[i]);
    for (uint32_t i = 0; i < config->thesauri_count; i++)
        warn_if_unreadable(check, owner->pw_name, config->thesauri[i]);
    _exit(0);
}

/* -- addresses --------------------------------------------------------------------------------- */

/* Asks the running node, if there is one, which ports it listens on. */
static void fetch_node_ports(struct check *check)
{
    if (!fc_client_node_runs(check->cli))
        return;
    struct fc_client *client = fc_client_try(check->cli);
    struct fc_json_value *answer = client ? fc_client_report(client, FC_VERB_PORTS) : nullptr;
    const struct fc_json_value *ports = fc_json_get(answer, "ports");
    check->are_ports_unknown = !answer;
    for (size_t i = 0; i < fc_json_count(ports); i++) {
        const uint16_t port = htons((uint16_t)fc_json_as_int(fc_json_at(ports, i)));
        fc_buf_append(&check->ports, &port, sizeof port);
    }
    fc_json_free(answer);
    fc_client_close(client);
}

/* Returns whether a port that is in use belongs to the running node, and so is no problem. Each of
 * the node's ports can be claimed by one setting only. */
static bool claim_port(struct check *check, const char *address)
{
    const char *colon = strrchr(address, ':');
    const uint16_t port = htons((uint16_t)strtoul(colon ? colon + 1 : address, nullptr, 10));
    for (size_t at = 0; at + 2 <= check->ports.len; at += 2) {
        if (memcmp(check->ports.data + at, &port, 2) == 0) {
            memset(check->ports.data + at, 0, 2);
            return true;
        }
    }
    return check->are_ports_unknown;
}

/* Tests an address by listening on it. FC_E_LOCKED means that the port is in use. */
static void check_address(struct check *check, const char *setting, const char *address)
{
    struct fc_error error = {};
    int fd = -1;
    const enum fc_err err = fc_http_listen_at(address, &fd, &error);
    if (err == FC_OK) {
        check->sockets[check->socket_count++] = fd;
    } else if (err != FC_E_LOCKED || !claim_port(check, address)) {
        (void)fc_error_set(&error, err, "%s: %s", setting, error.text);
        report_problem(check, FC_E_FORMAT, error.text);
    }
}

/* Converts a ZeroMQ endpoint, in which "*" means any host or any port, to HOST:PORT and checks
 * that. Skips ipc:// and the names of network interfaces. */
static void check_endpoint(struct check *check, const char *setting, const char *endpoint)
{
    struct fc_endpoint_parts parts;
    char host[FC_HOST_BYTES_MAX + 1], address[ADDRESS_BYTES];
    if (!endpoint || strncmp(endpoint, "tcp://", 6) != 0 ||
        !fc_endpoint_split(fc_span_str(endpoint), &parts))
        return;
    (void)snprintf(host, sizeof host, "%.*s", (int)parts.host.len, (const char *)parts.host.data);
    if (if_nametoindex(host) != 0)
        return;
    const struct fc_span port =
        fc_span_eq(parts.port, fc_span_str("*")) ? fc_span_str("0") : parts.port;
    (void)snprintf(address, sizeof address, "%s:%.*s", strcmp(host, "*") == 0 ? "" : host,
                   (int)port.len, (const char *)port.data);
    check_address(check, setting, address);
}

static void check_addresses(struct check *check)
{
    const struct fc_config *config = check->config;
    fetch_node_ports(check);
    for (uint32_t i = 0; i < config->listen_count; i++)
        check_endpoint(check, "listen", config->listen[i]);
    check_endpoint(check, "notify.listen", config->notify.listen);
    /* The default address is not checked: if its port is taken, the node uses another. */
    if (config->http.listen_given && config->http.listen[0])
        check_address(check, "http.listen", config->http.listen);
    else if (config->http.listen_from_environment)
        check_address(check, "FEDCAT_HTTP_LISTEN", config->http.listen);
    while (check->socket_count > 0)
        close(check->sockets[--check->socket_count]);
    fc_buf_finish(&check->ports);
}

enum fc_exit fc_config_check(struct fc_cli *cli, const struct fc_config *config)
{
    struct check check = {.cli = cli, .config = config};
    if (!fc_home_exists(&cli->home)) {
        fc_cli_warn(cli, "%s: no node found; create one with fedcat setup or fedcat join",
                    cli->home.path);
        return FC_EXIT_MISSING;
    }

    check_files(&check);
    fc_setting_problems_each(&cli->home, config, on_setting_problem, &check);
    check_bootstrap_file(&check);
    check_addresses(&check);
    if (check.status != FC_EXIT_OK)
        return check.status;
    check_as_owner(&check);
    fc_cli_note(cli,
                "%s/fedcat.yaml is valid; to apply it to a running node, use systemctl reload "
                "fedcat or send SIGHUP",
                cli->home.path);
    return FC_EXIT_OK;
}
