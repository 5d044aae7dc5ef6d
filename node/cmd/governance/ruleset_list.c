#include "node/cmd/governance/ruleset_list.h"

#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <sys/stat.h>

#include "node/control/cli/rules/rules_client.h"
#include "node/governance/governance.h"
#include "node/os/terminal.h"
#include "store/derived/rules/ruleset_summary.h"
#include "store/util/os/file.h"

static void print_text(const struct fc_ruleset_status *status)
{
    const struct fc_ruleset_files *files = fc_ruleset_files(status->rules);
    struct fc_buf line = {};
    printf("rule set %" PRIu64 ", %s%s", status->ruling.serial, fc_hex_of(&status->ruling.hash),
           status->ruling.reason.len ? ": " : "");
    fc_terminal_put_unwrapped(stdout, status->ruling.reason);
    puts(files->count ? "" : "\nit has no files");
    for (uint32_t i = 0; i < files->count; i++) {
        fc_buf_clear(&line);
        fc_ruleset_file_text(status->rules, i, &line);
        printf("%.*s: ", (int)files->items[i].name.len, (const char *)files->items[i].name.data);
        fc_terminal_put_unwrapped(stdout, fc_buf_span(&line));
        putchar('\n');
    }
    for (uint32_t i = 0; fc_ruleset_warning(status->rules, i); i++) {
        fputs("warning: ", stdout);
        fc_terminal_put_unwrapped(stdout, fc_span_str(fc_ruleset_warning(status->rules, i)));
        putchar('\n');
    }
    fc_buf_finish(&line);
}

static enum fc_exit export_files(struct fc_cli *cli, const struct fc_ruleset_files *files,
                                 const char *folder)
{
    enum fc_exit status = FC_EXIT_OK;
    if (mkdir(folder, 0777) != 0 && errno != EEXIST)
        return fc_cli_fail(cli, fc_file_error(errno), "%s", folder);
    for (uint32_t i = 0; i < files->count && status == FC_EXIT_OK; i++) {
        const struct fc_ruleset_file *file = &files->items[i];
        char *path = nullptr;
        if (asprintf(&path, "%s/%.*s", folder, (int)file->name.len, (const char *)file->name.data) <
            0)
            return fc_cli_fail(cli, FC_E_NOMEM, "%s", folder);
        /* The last argument forbids overwriting: an existing file gives FC_E_KNOWN. */
        enum fc_err err = fc_file_write(path, file->content, 0644, true);
        if (err == FC_E_KNOWN) {
            fc_cli_warn(cli, "%s exists already: export into an empty folder", path);
            status = FC_EXIT_USAGE;
        } else if (err != FC_OK) {
            status = fc_cli_fail(cli, err, "%s", path);
        }
        free(path);
    }
    return status;
}

/* Prints the rule set, or why it is unavailable. `status->err` is FC_E_AGAIN if this node has not
 * received all of it yet. It is FC_E_MISSING if the federation has none, which is an error only if
 * the rule set is `required`. */
static enum fc_exit report_ruleset(struct fc_cli *cli, const struct fc_ruleset_status *status,
                                   bool required)
{
    enum fc_exit result = FC_EXIT_OK;
    if (cli->json) {
        struct fc_json *json = fc_json_create();
        fc_ruleset_status_json(json, status, nullptr);
        result = fc_cli_print_json(cli, json);
    } else if (status->rules) {
        print_text(status);
    }

    if (status->err == FC_E_MISSING && !required)
        fc_cli_note(cli, "the federation has no rule set; propose one with fedcat rules add");
    if (status->err == FC_OK || (status->err == FC_E_MISSING && !required))
        return result;
    fc_cli_warn(cli, "%s", status->error.text);
    if (status->err == FC_E_AGAIN)
        return FC_EXIT_BUSY;
    return status->err == FC_E_MISSING ? FC_EXIT_MISSING : FC_EXIT_FAILED;
}

enum fc_exit fc_ruleset_list(struct fc_cli *cli, struct fc_client *client, const char *folder)
{
    struct fc_ledger *ledger = nullptr;
    struct fc_ruleset_status status = {.err = FC_E_MISSING,
                                       .error = {.text = "the federation has no rule set"}};
    enum fc_exit result = fc_governance_from(cli, client, &ledger);
    /* The "ruling" is the governors' decision that names the rule set in force, by its hash. */
    if (result == FC_EXIT_OK && fc_ruleset_ruling(ledger, &status.ruling))
        status.err = fc_client_ruleset(client, &status.ruling.hash, &status.rules, &status.error);
    if (folder && status.rules)
        result = export_files(cli, fc_ruleset_files(status.rules), folder);
    if (result == FC_EXIT_OK)
        result = report_ruleset(cli, &status, folder != nullptr);
    fc_ruleset_release(status.rules);
    fc_ledger_destroy(ledger);
    return result;
}
