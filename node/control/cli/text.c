#include <inttypes.h>
#include <unistd.h>

#include "node/control/cli/cli.h"
#include "node/os/clock.h"
#include "node/os/terminal.h"
#include "node/state/config/config.h"

const char *fc_cli_bold(const struct fc_cli *cli)
{
    return cli->colour ? FC_TERMINAL_BOLD : "";
}

const char *fc_cli_red(const struct fc_cli *cli)
{
    return cli->colour ? FC_TERMINAL_RED : "";
}

const char *fc_cli_green(const struct fc_cli *cli)
{
    return cli->colour ? FC_TERMINAL_GREEN : "";
}

const char *fc_cli_plain(const struct fc_cli *cli)
{
    return cli->colour ? FC_TERMINAL_PLAIN : "";
}

enum fc_exit fc_cli_print_json(struct fc_cli *cli, struct fc_json *json)
{
    enum fc_err err = fc_json_print(json, stdout, isatty(STDOUT_FILENO) == 1);
    fc_json_destroy(json);
    return err == FC_OK ? FC_EXIT_OK : fc_cli_fail(cli, err, "cannot write the output");
}

enum fc_err fc_cli_print_json_line(struct fc_json *json)
{
    enum fc_err err = fc_json_print(json, stdout, false);
    fc_json_destroy(json);
    return err;
}

enum fc_exit fc_cli_done(struct fc_cli *cli, enum fc_exit status, const char *name,
                         const char *value)
{
    if (status != FC_EXIT_OK || !cli->json)
        return status;
    struct fc_json *json = fc_json_create();
    fc_json_object(json, NULL);
    fc_json_text(json, name, value);
    fc_json_end(json);
    return fc_cli_print_json(cli, json);
}

static bool is_standard_output(const char *path)
{
    return !path || strcmp(path, "-") == 0;
}

enum fc_exit fc_cli_check_data_output(const struct fc_cli *cli, const char *path)
{
    if (!cli->json || !is_standard_output(path))
        return FC_EXIT_OK;
    fc_cli_warn(cli, "this output is not JSON: leave out --json, or add --out FILE");
    return FC_EXIT_USAGE;
}

enum fc_exit fc_cli_wrote(struct fc_cli *cli, enum fc_exit status, const char *path)
{
    return is_standard_output(path) ? status : fc_cli_done(cli, status, "file", path);
}

enum fc_exit fc_cli_config_fail(struct fc_cli *cli, enum fc_err err, const char *fault)
{
    fc_cli_warn(cli, "%s/fedcat.yaml: %s", cli->home.path, fault[0] ? fault : fc_err_text(err));
    return cli->status = fc_cli_exit(err);
}

enum fc_err fc_cli_config(struct fc_cli *cli, struct fc_config **config)
{
    struct fc_error fault = {0};
    enum fc_err err = fc_config_load(&cli->home, config, &fault);
    if (err != FC_OK)
        fc_cli_config_fail(cli, err, fault.text);
    return err;
}

enum fc_err fc_cli_hash(const char *text, struct fc_hash *hash)
{
    return fc_unhex(text, hash->b, 32);
}

enum fc_err fc_cli_key(const char *text, struct fc_key *key)
{
    return fc_unhex(text, key->b, 32);
}

void fc_progress_start(struct fc_progress *progress, const struct fc_cli *cli, const char *what)
{
    *progress = (struct fc_progress){
        .cli = cli,
        .what = what,
        .started_us = fc_clock_mono_us(),
    };
}

void fc_progress_show(struct fc_progress *progress, uint64_t done, uint64_t total)
{
    uint64_t now_us = fc_clock_mono_us();
    if (progress->cli->quiet || now_us - progress->started_us < 2000000 ||
        now_us - progress->shown_us < 100000 || !isatty(STDERR_FILENO)) {
        return;
    }
    progress->shown_us = now_us;
    progress->shown = true;
    if (total) { /* stderr would filter the control characters */
        dprintf(STDERR_FILENO, "\r%s %" PRIu64 " of %" PRIu64 " (%.0f %%)\033[K", progress->what,
                done, total, 100.0 * (double)done / (double)total);
    } else {
        dprintf(STDERR_FILENO, "\r%s %" PRIu64 "\033[K", progress->what, done);
    }
}

void fc_progress_end(struct fc_progress *progress)
{
    if (progress->shown) {
        dprintf(STDERR_FILENO, "\r\033[K");
        progress->shown = false;
    }
}
