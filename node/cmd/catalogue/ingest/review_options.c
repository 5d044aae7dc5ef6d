#include "node/cmd/catalogue/ingest/review_options.h"

#include <inttypes.h>
#include <stdio.h>

#include "node/control/cli/prompt.h"
#include "node/formats/sheet/sheet.h"

enum { FINDINGS_SHOWN = 10 };

void fc_force_parse(const struct fc_option *option, const char *arg, struct argp_state *state)
{
    struct fc_force *force = (void *)((char *)state->input + option->place);
    if (!arg || !arg[0])
        force->is_plain = true;
    else if (!fc_hazards_parse(fc_span_str(arg), &force->named))
        argp_error(state, "invalid --force=%s: expected " FC_HAZARD_NAMES, arg);
}

struct question {
    const struct fc_cli *cli;
    enum fc_hazard hazard;
    uint64_t count;
};

static void show_finding(void *ctx, const struct fc_plan_finding *found)
{
    struct question *question = ctx;
    const struct fc_hazard_finding *finding = &found->finding;
    char row[FC_SHEET_PLACE_BYTES];
    if (finding->hazard != question->hazard || question->count++ >= FINDINGS_SHOWN)
        return;
    const char *place = fc_sheet_format_location(&finding->problem, row)[0] ? row : finding->key;
    fc_cli_warn(question->cli, "%s%s%s", place, place[0] ? ": " : "", finding->problem.message);
}

static bool confirm(void *cli, const struct fc_plan *plan, enum fc_hazard hazard)
{
    struct question question = {.cli = cli, .hazard = hazard};
    struct fc_ask ask;
    char prompt[96];
    fc_ask_begin(&ask, cli);
    fc_plan_each_finding(plan, show_finding, &question);
    if (question.count > FINDINGS_SHOWN)
        fc_cli_warn(cli, "and %" PRIu64 " more", question.count - FINDINGS_SHOWN);
    (void)snprintf(prompt, sizeof prompt, "Go ahead with %s anyway (%s)?",
                   question.count == 1 ? "this change" : "these changes", fc_hazard_name(hazard));
    const bool is_accepted = fc_ask_yes(&ask, prompt, false);
    fc_ask_finish(&ask);
    return is_accepted;
}

void fc_change_review_ask_at_terminal(struct fc_cli *cli, struct fc_publisher *publisher)
{
    struct fc_ask ask;
    fc_ask_begin(&ask, cli);
    if (ask.terminal) {
        publisher->review.confirm = confirm;
        publisher->review.ctx = cli;
    }
    fc_ask_finish(&ask);
}
