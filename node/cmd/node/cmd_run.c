/* `run`: runs the node, or checks its configuration. */
#include "node/cmd/node/config_check.h"
#include "node/control/cli/cli.h"
#include "node/daemon/loop/daemon.h"
#include "node/os/outbound_proxy.h"

struct input {
    const char *format, *level;
    bool check;
};

static const struct fc_option options[] = {
    {"check", 'c', NULL, "Check the configuration, and the files and addresses that it names, then exit",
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
    } else if (input.check) {
        status = fc_cli_done(cli, fc_config_check(cli, config), "checked", cli->home.path);
    } else {
        status = fc_daemon_run(cli, config, log);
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
