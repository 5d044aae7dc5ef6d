#include <stdlib.h>

#include "node/control/cli/cli.h"
#include "node/daemon/loop/daemon.h"
#include "node/formats/dsp/policy.h"
#include "node/formats/vc_proofs/trusted_roots.h"
#include "node/http/server/branding.h"
#include "node/http/server/listen.h"
#include "node/os/outbound_proxy.h"
#include "node/state/config/thesaurus_files.h"

struct input {
    const char *format, *level;
    bool check;
};

static const struct fc_option options[] = {
    {"check", 'c', NULL, "Check the configuration and the files it names, then exit",
     FC_FLAG(check)},
    {"log-format", 'f', "FORMAT", "Log format: text or json (overrides the configuration)",
     FC_TEXT(format)},
    {"log-level", 'l', "LEVEL", "Log level: error, warning, info or debug", FC_TEXT(level)},
    {0}};

static void check(struct argp_state *state)
{
    struct input *input = state->input;
    if (input->format && !fc_is_one_of(input->format, fc_config_formats))
        argp_error(state, "unknown log format \"%s\": expected text or json", input->format);
}

static enum fc_err check_thesauri(struct fc_cli *cli, const struct fc_config *config,
                                  struct fc_error *fault)
{
    struct fc_thesaurus_files files;
    enum fc_err err = fc_thesaurus_files_list(&files, &cli->home, config);
    if (err == FC_OK)
        err = fc_thesaurus_files_load(&files);
    if (err != FC_OK)
        *fault = files.error;
    else if (files.warning[0])
        fc_cli_warn(cli, "%s", files.warning);
    if (files.summary[0])
        fc_cli_note(cli, "%s", files.summary);
    fc_thesaurus_files_finish(&files);
    return err;
}

/* What a start would stumble over, as far as it can be known without one. */
static enum fc_exit look(struct fc_cli *cli, const struct fc_config *config)
{
    const struct fc_config_http *http = &config->http;
    const char *const pems[] = {http->tls_certificate, http->tls_key};
    struct fc_error fault = {0};
    struct fc_buf policy = {0};
    enum fc_err err = FC_OK;
    if (!fc_home_exists(&cli->home)) {
        fc_cli_warn(cli, "%s: no node found; create one with fedcat setup or fedcat join",
                    cli->home.path);
        return FC_EXIT_MISSING;
    }
    for (size_t i = 0; i < 2 && err == FC_OK && http->tls_certificate[0]; i++) {
        char *pem = NULL;
        err = fc_http_pem_read(pems[i], &pem, &fault);
        free(pem);
    }
    if (err == FC_OK && http->dsp_default_policy[0])
        err = fc_dsp_policy_load(http->dsp_default_policy, &policy, &fault);
    fc_buf_finish(&policy);
    struct fc_logo logo = {0};
    if (err == FC_OK)
        err = fc_logo_load(&cli->home, http->site.logo, &logo, &fault);
    fc_buf_finish(&logo.bytes);
    struct fc_roots *roots = NULL;
    if (err == FC_OK)
        err = fc_roots_load(config->credential_roots, &roots, &fault);
    fc_roots_destroy(roots);
    if (err == FC_OK)
        err = check_thesauri(cli, config, &fault);
    if (err != FC_OK)
        return fc_cli_config_fail(cli, err, fault.text);
    fc_cli_note(cli,
                "%s/fedcat.yaml is valid; to apply it to a running node, use systemctl reload "
                "fedcat or send SIGHUP",
                cli->home.path);
    return FC_EXIT_OK;
}

static enum fc_exit run(struct fc_cli *cli, int argc, char **argv)
{
    struct input input = {0};
    struct fc_config *config = NULL;
    enum fc_exit status = fc_cli_parse(cli, argc, argv, &input);
    if (status != FC_EXIT_OK)
        return status;
    if (input.check)
        fc_home_choose(&cli->home, FC_HOME_NODE);
    if (fc_cli_config(cli, &config) != FC_OK)
        return cli->status;
    fc_outbound_proxy_set(config->outbound_proxy, config->no_proxy);
    const struct fc_log_options log = {
        input.format ? fc_span_index(fc_span_str(input.format), fc_config_formats) : -1,
        input.level ? fc_span_index(fc_span_str(input.level), fc_config_levels) : -1};
    if (input.level && log.level < 0) {
        fc_cli_warn(cli, "unknown log level \"%s\": expected error, warning, info or debug",
                    input.level);
        status = FC_EXIT_USAGE;
    } else {
        status = input.check ? look(cli, config) : fc_daemon_run(cli, config, log);
    }
    fc_config_free(config);
    return status;
}

const struct fc_command fc_command_run = {
    .name = "run",
    .summary = "Run the node in the foreground",
    .help = "Logs to standard error. Under systemd, the node reports its readiness and status. "
            "SIGHUP reloads the configuration.",
    .example = "fedcat run --log-format json",
    .options = options,
    .home = FC_HOME_OWN,
    .check = check,
    .run = run,
};
