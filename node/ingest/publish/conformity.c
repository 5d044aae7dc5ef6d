#include "node/ingest/publish/conformity.h"

#include <inttypes.h>

#include "node/control/cli/rules_client.h"
#include "store/util/append.h"

enum {
    SAMPLE = 10000, /* documents that are checked only for the sake of a warning */
    VIOLATIONS_SHOWN = 20,
};

enum fc_exit fc_conformity_init(struct fc_conformity *check, struct fc_cli *cli,
                                struct fc_client *client, bool strict)
{
    struct fc_ruleset *rules = NULL;
    struct fc_ruleset_fault fault;
    *check = (struct fc_conformity){.cli = cli, .strict = strict};
    if (!strict && (cli->quiet || cli->json))
        return FC_EXIT_OK;
    enum fc_err err = fc_client_ruleset(client, NULL, &rules, &fault);
    if (err != FC_OK && err != FC_E_MISSING && strict) {
        fc_cli_warn(cli, "--strict needs the rule set, so nothing was published: %s", fault.text);
        return err == FC_E_AGAIN ? FC_EXIT_BUSY : FC_EXIT_FAILED;
    }
    err = rules ? fc_judge_create(rules, &check->judge) : FC_OK;
    fc_ruleset_release(rules);
    return err == FC_OK ? FC_EXIT_OK : fc_cli_fail(cli, err, "cannot load the rule set");
}

void fc_conformity_finish(struct fc_conformity *check)
{
    fc_judge_destroy(check->judge);
    fc_buf_finish(&check->problems);
}

static void put_violation(struct fc_buf *out, const struct fc_violation *violation)
{
    fc_buf_text(out, "\n    ");
    fc_buf_text(out, violation->focus_class ? violation->focus_class : "");
    fc_buf_text(out, violation->focus_class && violation->focus ? " " : "");
    fc_buf_text(out, violation->focus ? violation->focus : "");
    fc_buf_text(out, violation->focus_class || violation->focus ? ": " : "");
    fc_buf_text(out, violation->problem);
    fc_buf_text(out, ". ");
    fc_buf_text(out, violation->fix);
}

static enum fc_err describe(const struct fc_judgement *judgement, struct fc_buf *out)
{
    char more[64];
    uint32_t shown = 0;
    fc_buf_clear(out);
    fc_buf_text(out, judgement->outcome == FC_JUDGED_UNCHECKED
                         ? "cannot be checked against the federation's rules: "
                         : "does not conform to the federation's rules:");
    fc_buf_text(out, judgement->detail);
    for (; shown < judgement->violations && shown < VIOLATIONS_SHOWN; shown++)
        put_violation(out, &judgement->results[shown]);
    if (shown < judgement->violations) {
        (void)snprintf(more, sizeof more, "\n    and %" PRIu32 " more; fedcat validate lists all",
                       judgement->violations - shown);
        fc_buf_text(out, more);
    }
    for (size_t i = 0; i < out->len; i++) /* it quotes the document */
        if ((out->data[i] < ' ' && out->data[i] != '\n') || out->data[i] == 0x7f)
            out->data[i] = '?';
    fc_buf_append(out, "", 1);
    return fc_buf_check(out);
}

enum fc_err fc_conformity_check(struct fc_conformity *check, const char *place,
                                const struct fc_judge_input *input, bool *refused)
{
    struct fc_judgement judgement;
    *refused = false;
    if (!check->judge || (++check->seen > SAMPLE && !check->strict))
        return FC_OK;
    enum fc_err err = fc_judge_document(check->judge, input, &judgement);
    if (err != FC_OK || !fc_judgement_fails(&judgement) ||
        strcmp(judgement.reason, "unreadable") == 0)
        return err;
    if (check->failed++ == 0)
        (void)snprintf(check->first, sizeof check->first, "%.400s: %.600s", place,
                       judgement.violations > 0 ? judgement.results[0].problem : judgement.detail);
    *refused = check->strict;
    return check->strict ? describe(&judgement, &check->problems) : FC_OK;
}

bool fc_conformity_is_done(const struct fc_conformity *check)
{
    return !check->strict && check->seen > SAMPLE;
}

void fc_conformity_warn(const struct fc_conformity *check)
{
    const uint64_t checked = check->seen < SAMPLE ? check->seen : SAMPLE;
    if (check->strict || check->failed == 0)
        return;
    fc_cli_note(check->cli,
                "%" PRIu64 " of %s%" PRIu64 " document%s %s not conform to the federation's rules "
                "(%s). --strict refuses them and shows every violation",
                check->failed, checked < check->seen ? "the first " : "", checked,
                checked == 1 ? "" : "s", check->failed == 1 ? "does" : "do", check->first);
}
