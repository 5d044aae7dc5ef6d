/* How `repair` reports, asks, and calls other commands. */
#include "node/cmd/node/repair/internal.h"

#include <stdarg.h>
#include <stdlib.h>

#include "node/control/cli/answer.h"
#include "node/control/cli/prompt.h"
#include "node/os/terminal.h"

enum { LINE_BYTES = 2048, ARGUMENTS_MAX = 64 };

static const char *const step_names[] = {
    [FC_REPAIR_BOOTSTRAP] = "bootstrap", [FC_REPAIR_RESTORE] = "restore",
    [FC_REPAIR_VERIFY] = "verify",       [FC_REPAIR_CLOCK] = "clock",
    [FC_REPAIR_KEEP_KEY] = "keep_key",   [FC_REPAIR_NEW_KEY] = "new_key",
    [FC_REPAIR_ERASE] = "erase"};

void fc_repair_say(const char *label, const char *format, ...)
{
    char line[LINE_BYTES];
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(line, sizeof line, format, arguments);
    va_end(arguments);
    printf("%-12s", label);
    fc_terminal_put_unwrapped(stdout, fc_span_str(line));
    (void)putchar('\n');
    (void)fflush(stdout); /* questions and warnings go to standard error */
}

void fc_finding_begin(struct fc_finding *finding, enum fc_repair_step step, const char *format, ...)
{
    va_list arguments;
    *finding = (struct fc_finding){.step = step};
    va_start(arguments, format);
    (void)vsnprintf(finding->problem, sizeof finding->problem, format, arguments);
    va_end(arguments);
    fc_repair_say("problem", "%s", finding->problem);
}

void fc_finding_propose(struct fc_finding *finding, const char *action, const char *loss)
{
    finding->action = action;
    finding->loss = loss;
    fc_repair_say("repair", "%s", action);
    fc_repair_say("would lose", "%s", loss ? loss : "nothing");
}

bool fc_repair_ask_person(const struct fc_repair *repair, const char *question)
{
    struct fc_ask ask;
    if (repair->is_dry_run)
        return false;
    fc_ask_begin(&ask, repair->cli);
    const bool agrees = fc_ask_yes(&ask, question, false);
    fc_ask_finish(&ask);
    return agrees;
}

bool fc_repair_agrees(const struct fc_repair *repair)
{
    if (repair->is_dry_run)
        return false;
    if (repair->says_yes || fc_repair_ask_person(repair, "Go ahead"))
        return true;
    fc_repair_say("to do",
                  "nothing was changed. To go ahead, answer yes at a terminal, or add --yes");
    return false;
}

void fc_finding_end(struct fc_repair *repair, const struct fc_finding *finding, bool is_repaired)
{
    if (is_repaired)
        repair->repaired++;
    else
        repair->left++;
    fc_json_object(repair->json, nullptr);
    fc_json_text(repair->json, "step", step_names[finding->step]);
    fc_json_text(repair->json, "problem", finding->problem);
    fc_json_text(repair->json, "action", finding->action);
    fc_json_text(repair->json, "loss", finding->loss);
    fc_json_bool(repair->json, "repaired", is_repaired);
    fc_json_end(repair->json);
}

enum fc_exit fc_repair_run_command(const struct fc_repair *repair, const struct fc_command *command,
                                   const char *const *arguments)
{
    const struct fc_cli *cli = repair->cli;
    struct fc_cli inner = {.commands = cli->commands,
                           .command = command,
                           .quiet = cli->quiet,
                           .colour = cli->colour,
                           .passphrase_file = cli->passphrase_file};
    const char *argv[ARGUMENTS_MAX + 1] = {"fedcat repair", "--home", cli->home.path};
    int argc = 3;
    for (; *arguments && argc < ARGUMENTS_MAX; arguments++)
        argv[argc++] = *arguments;
    const enum fc_exit status = command->run(&inner, argc, (char **)(uintptr_t)argv);
    (void)fflush(stdout);
    fc_home_finish(&inner.home);
    return status;
}

/* -- conditions -------------------------------------------------------------------------------- */

/* `*answer` is NULL if the node cannot report its conditions. */
static enum fc_exit fetch_conditions(const struct fc_repair *repair, struct fc_json_value **answer)
{
    struct fc_client *client = nullptr;
    *answer = nullptr;
    if (fc_client_open(repair->cli, &client) != FC_OK)
        return repair->cli->status;
    *answer = fc_client_report(client, FC_VERB_CONDITIONS);
    fc_client_close(client);
    return FC_EXIT_OK;
}

static const struct fc_condition_info *info_at(const struct fc_json_value *list, size_t index)
{
    return fc_condition_find_by_name(fc_json_get_text(fc_json_at(list, index), "name"));
}

enum fc_exit fc_repair_find_condition(const struct fc_repair *repair, enum fc_repair_step step,
                                      bool *found)
{
    struct fc_json_value *answer;
    const enum fc_exit status = fetch_conditions(repair, &answer);
    const struct fc_json_value *list = fc_json_get(answer, "conditions");
    *found = false;
    for (size_t i = 0; i < fc_json_count(list) && !*found; i++)
        *found = info_at(list, i) && info_at(list, i)->step == step;
    fc_json_free(answer);
    return status;
}

void fc_repair_report_other_conditions(const struct fc_repair *repair)
{
    struct fc_json_value *answer;
    (void)fetch_conditions(repair, &answer);
    const struct fc_json_value *list = fc_json_get(answer, "conditions");
    for (size_t i = 0; i < fc_json_count(list); i++) {
        const struct fc_condition_info *info = info_at(list, i);
        if (!info || info->step != FC_REPAIR_NONE)
            continue;
        fc_repair_say("also", "%s", info->problem);
        fc_repair_say("", "%s", info->remedy);
    }
    fc_json_free(answer);
}
