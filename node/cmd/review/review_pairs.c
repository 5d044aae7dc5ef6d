/* Members who move here from another federation. Each applies with a "pair"
 * (node/state/pending/pairs.h), whose certificate is one item of the review.
 *
 * With --continuing, the pairs are compared with the old federation's records. A member is
 * "continuing" if those show it in good standing and with the same details, so that it needs no
 * second vetting. */
#include "node/cmd/review/internal.h"

#include "node/control/cli/other_home.h"
#include "node/control/cli/prompt.h"
#include "node/governance/ledger_load.h"
#include "node/os/clock.h"
#include "node/os/terminal.h"
#include "store/util/append.h"

static bool is_pair(const struct fc_review_item *item)
{
    return item->continuation.len > 0;
}

/* Adds "TEXT VALUE" to the item's `difference`. */
static void add_difference(struct fc_review_item *item, const char *text, struct fc_span value)
{
    if (item->difference.len > 0)
        fc_buf_put(&item->difference, fc_span_str("; "));
    fc_buf_put(&item->difference, fc_span_str(text));
    fc_buf_put(&item->difference, value);
}

static const char *standing_problem(const struct fc_participant *member)
{
    if (member->revocation)
        return "the old governors had revoked it (if that was part of their capture, compare with "
               "an earlier backup)";
    if (member->contested || member->recovery_frozen)
        return "its keys had signed conflicting records";
    if (member->unsettled)
        return "its old certificate depended on a disputed charter";
    if (member->certificate->certificate.not_after_ms < fc_clock_wall_ms())
        return "its old certificate has expired";
    return nullptr;
}

static void compare_with_old(const struct fc_ledger *old_ledger, struct fc_review_item *item)
{
    const struct fc_span nothing = fc_span_str("");
    struct fc_participant member;
    struct fc_certificate wanted;
    if (fc_certificate_parse(&item->parsed, &wanted) != FC_OK ||
        fc_ledger_participant(old_ledger, &wanted.participant, &member) != FC_OK) {
        add_difference(item, "it was no member of the old federation", nothing);
        return;
    }

    const struct fc_certificate *old = &member.certificate->certificate;
    const char *problem = standing_problem(&member);
    if (problem)
        add_difference(item, problem, nothing);
    /* The usual reason for another recovery key is that the first one was lost or stolen. */
    if (!fc_key_eq(&old->recovery_key, &wanted.recovery_key))
        add_difference(item, "its old certificate has another recovery key", nothing);
    if (!fc_span_eq(old->name, wanted.name))
        add_difference(item, "its name was ", old->name);
    if (!fc_span_eq(old->country, wanted.country))
        add_difference(item, "its country was ", old->country);
    if (!fc_span_eq(old->url, wanted.url))
        add_difference(item, "its URL was ", old->url);
}

static bool has_rival(const struct fc_review *review, const struct fc_review_item *item)
{
    for (size_t i = 0; i < review->count; i++) {
        const struct fc_review_item *other = &review->items[i];
        if (other != item && other->is_certificate &&
            fc_hash_eq(&other->participant, &item->participant))
            return true;
    }
    return item->has_other_recovery;
}

static enum fc_exit load_old_ledger(const struct fc_cli *cli, const char *path,
                                    struct fc_ledger **ledger)
{
    struct fc_cli old;
    enum fc_exit status = fc_other_home_open(cli, path, &old);
    if (status == FC_EXIT_OK)
        status = fc_ledger_load_of_node(&old, false, FC_LEDGER_DECISIONS, ledger);
    fc_other_home_close(&old);
    return status;
}

enum fc_exit fc_review_compare_pairs(struct fc_cli *cli, const char *old_home,
                                     struct fc_review *review)
{
    struct fc_ledger *old_ledger = nullptr;
    enum fc_exit status = FC_EXIT_OK;
    if (old_home)
        status = load_old_ledger(cli, old_home, &old_ledger);
    for (size_t i = 0; i < review->count && status == FC_EXIT_OK; i++) {
        struct fc_review_item *item = &review->items[i];
        if (!is_pair(item))
            continue;
        if (has_rival(review, item))
            add_difference(item, "another application claims the same id", fc_span_str(""));
        if (old_ledger)
            compare_with_old(old_ledger, item);
        if (item->difference.failed)
            status = fc_cli_fail(cli, FC_E_NOMEM, "cannot compare the applications");
        item->is_continuing = old_ledger && item->difference.len == 0;
    }
    fc_ledger_destroy(old_ledger);
    return status;
}

void fc_review_pair_print(const struct fc_review_item *item)
{
    if (!is_pair(item))
        return;
    puts("    moves from another federation: it keeps its id, and replaces this feed key at once");
    if (item->is_continuing)
        puts("    continuing: a member in good standing there, with the same details");
    if (item->difference.len > 0) {
        fputs("    WARNING: ", stdout);
        fc_terminal_put_unwrapped(stdout, fc_buf_span(&item->difference));
        putchar('\n');
    }
}

void fc_review_pair_json(const struct fc_review_item *item, struct fc_json *json)
{
    if (!is_pair(item))
        return;
    fc_json_object(json, "move");
    fc_json_bool(json, "continuing", item->is_continuing);
    if (item->difference.len > 0)
        fc_json_span(json, "difference", fc_buf_span(&item->difference));
    fc_json_end(json);
}

void fc_review_skip_differing(const struct fc_cli *cli, struct fc_review *review)
{
    for (size_t i = 0; i < review->count; i++) {
        struct fc_review_item *item = &review->items[i];
        if (!item->chosen || item->difference.len == 0)
            continue;
        item->chosen = false;
        review->skipped = true;
        const char *hex = fc_hex_of(&item->stable_id);
        fc_cli_warn(cli,
                    "%.8s was not signed, because it needs a check of its own. If it is in order, "
                    "sign it with --only %.8s",
                    hex, hex);
    }
}

enum fc_exit fc_review_confirm_continuing(struct fc_cli *cli, struct fc_review *review)
{
    char question[80];
    size_t count = 0;
    struct fc_ask ask;
    for (size_t i = 0; i < review->count; i++)
        count += review->items[i].chosen;
    if (count == 0)
        return FC_EXIT_OK;

    (void)snprintf(question, sizeof question, "\nAdmit %zu continuing %s?", count,
                   count == 1 ? "member" : "members");
    fc_ask_begin(&ask, cli);
    const bool is_confirmed = ask.terminal && !cli->json && fc_ask_yes(&ask, question, false);
    if (!ask.terminal)
        fc_cli_note(cli, "\nTo admit the continuing members, add --yes");
    for (size_t i = 0; i < review->count && !is_confirmed; i++)
        review->items[i].chosen = false;
    const enum fc_exit status = ask.status;
    fc_ask_finish(&ask);
    return status;
}
