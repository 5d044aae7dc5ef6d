#include "node/cmd/review/review_overtaken.h"

#include <stdio.h>
#include <string.h>

#include "node/cmd/review/section_rule.h"
#include "node/control/cli/rules/rules_client.h"
#include "node/control/render/record_text.h"
#include "node/governance/section_merge.h"
#include "node/state/home/lapsed_decisions.h"
#include "node/state/pending/dropping.h"
#include "store/core/ledger/decisions/lapse.h"
#include "store/core/ledger/decisions/preview.h"
#include "store/core/ledger/rules.h"
#include "store/util/append.h"
#include "store/util/list.h"

struct proposal {
    struct fc_takedown takedown;
    struct fc_rule rule;
};

/* Returns false unless the record is a rule for the section that its tag names. */
static bool read_proposal(const struct fc_record *record, struct proposal *out)
{
    if (record->type != FC_RECORD_TAKEDOWN || fc_takedown_parse(record, &out->takedown) != FC_OK ||
        !fc_rule_shown(&out->takedown, &out->rule) || out->rule.kind != FC_RULE_SECTION)
        return false;
    const struct fc_hash key = fc_key_hash(out->rule.section);
    return fc_hash_eq(&key, &out->takedown.key) &&
           fc_hash_eq(&out->takedown.participant, &out->takedown.federation);
}

/* The state of one call of fc_review_redraft_overtaken. */
struct redrafting {
    struct fc_cli *cli;
    const struct fc_ledger *ledger;
    struct fc_review *review;
    struct fc_client *client; /* NULL without a node */
    struct fc_buf dismissed;  /* hashes, ascending */
};

/* -- the losers of a tie ----------------------------------------------------------------------- */

/* Adds a signed rule that has the serial of the one in force. It is no longer pending anywhere, so
 * its change would otherwise be lost without a word. */
static enum fc_err add_if_loser(void *ctx, const struct fc_held *held, uint64_t serial)
{
    const struct redrafting *redrafting = ctx;
    struct fc_review *review = redrafting->review;
    const struct fc_ruling ruling =
        fc_ledger_ruling(redrafting->ledger, &held->takedown.participant, &held->takedown.key);
    if (held == ruling.held || serial != ruling.rule.serial ||
        !fc_ledger_in_force(redrafting->ledger, &held->record.hash))
        return FC_OK;

    struct fc_review_item item = {.id = held->record.hash, .kind = "signature"};
    fc_buf_put(&item.record, held->record.bytes);
    if (fc_buf_check(&item.record) != FC_OK ||
        fc_record_parse(fc_buf_span(&item.record), &item.parsed) != FC_OK ||
        !fc_list_room_of(review->items, review->count)) {
        fc_buf_finish(&item.record);
        return FC_E_NOMEM;
    }
    review->items[review->count++] = item;
    return FC_OK;
}

static enum fc_err add_losers(void *ctx, const struct fc_ruling *ruling)
{
    const struct redrafting *redrafting = ctx;
    const struct fc_takedown *winner = &ruling->held->takedown;
    return fc_ledger_each_section(redrafting->ledger, &winner->participant, &winner->key,
                                  ruling->rule.serial - 1, add_if_loser, ctx);
}

/* -- redrafting -------------------------------------------------------------------------------- */

/* A search for the rule that was in force when a proposal was drafted. */
struct base_search {
    const struct fc_ledger *ledger;
    uint64_t below; /* the proposal's serial */
    const struct fc_held *found;
    uint64_t serial;
};

static enum fc_err keep_if_base(void *ctx, const struct fc_held *held, uint64_t serial)
{
    struct base_search *search = ctx;
    if (serial >= search->below || serial < search->serial ||
        !fc_ledger_in_force(search->ledger, &held->record.hash))
        return FC_OK;
    /* Of two rules with one serial, the one with the lower hash is in force. */
    if (serial > search->serial ||
        fc_hash_cmp(&held->record.hash, &search->found->record.hash) < 0) {
        search->found = held;
        search->serial = serial;
    }
    return FC_OK;
}

/* Appends the section's data with the proposal's change on top of the version in force. */
static enum fc_err merge_data(const struct redrafting *redrafting, const struct proposal *proposal,
                              const char *name, struct fc_buf *out, bool *changes)
{
    const struct fc_takedown *takedown = &proposal->takedown;
    const struct fc_ruling ruling =
        fc_ledger_ruling(redrafting->ledger, &takedown->participant, &takedown->key);
    struct base_search search = {.ledger = redrafting->ledger, .below = proposal->rule.serial};
    struct fc_buf base = {};
    struct fc_buf proposed = {};
    struct fc_buf in_force = {};
    enum fc_err err = fc_ledger_each_section(redrafting->ledger, &takedown->participant,
                                             &takedown->key, 0, keep_if_base, &search);
    if (err == FC_OK && search.found)
        err = fc_client_section(redrafting->client, &search.found->takedown.commitment, &base);
    if (err == FC_OK)
        err = fc_client_section(redrafting->client, &takedown->commitment, &proposed);
    if (err == FC_OK)
        err = fc_client_section(redrafting->client, &ruling.held->takedown.commitment, &in_force);
    const struct fc_section_versions versions = {.base = fc_buf_span(&base),
                                                 .proposed = fc_buf_span(&proposed),
                                                 .in_force = fc_buf_span(&in_force)};
    if (err == FC_OK)
        err = fc_section_merge(name, &versions, out, changes);
    fc_buf_finish(&base);
    fc_buf_finish(&proposed);
    fc_buf_finish(&in_force);
    return err;
}

/* Makes the item offer `rule`, which it takes over, instead of the overtaken proposal. The new
 * record has none of the old signatures, because those were given for another text. */
static enum fc_err replace_record(struct fc_review_item *item, struct fc_buf *rule)
{
    item->overtaken = item->record;
    item->record = *rule;
    *rule = (struct fc_buf){};
    item->came_complete = false;
    return fc_record_parse(fc_buf_span(&item->record), &item->parsed);
}

static bool is_signed_already(const struct fc_review *review, struct fc_span rule)
{
    struct fc_record record;
    if (fc_record_parse(rule, &record) != FC_OK)
        return false;
    for (size_t i = 0; i < review->count; i++)
        if (fc_hash_eq(&review->items[i].parsed.hash, &record.hash))
            return true;
    return false;
}

enum outcome {
    REDRAFTED,
    OBSOLETE, /* its change is in force, or the review has its redraft already */
    FAILED,
};

static enum outcome redraft(const struct redrafting *redrafting, const struct proposal *proposal,
                            struct fc_review_item *item)
{
    char name[FC_TEXT_BYTES_MAX + 1];
    (void)snprintf(name, sizeof name, "%.*s", (int)proposal->rule.section.len,
                   (const char *)proposal->rule.section.data);
    struct fc_buf data = {};
    struct fc_buf rule = {};
    bool changes = false;
    enum outcome outcome = FAILED;
    if (!redrafting->client || merge_data(redrafting, proposal, name, &data, &changes) != FC_OK)
        goto out;

    const struct fc_section_proposal merged = {name, proposal->rule.reason, fc_buf_span(&data)};
    if (changes &&
        fc_section_rule_write(redrafting->cli, redrafting->ledger, &merged, &rule) != FC_EXIT_OK)
        goto out;
    if (!changes || is_signed_already(redrafting->review, fc_buf_span(&rule)))
        outcome = OBSOLETE;
    else if (fc_section_rule_keep_data(redrafting->client, merged.data) == FC_OK &&
             replace_record(item, &rule) == FC_OK)
        outcome = REDRAFTED;
out:
    fc_buf_finish(&data);
    fc_buf_finish(&rule);
    return outcome;
}

/* Takes a proposal out of the node's queue, so that it no longer counts as pending. One that came
 * from a file or from the ledger is not there. */
static void drop_from_queue(const struct fc_cli *cli, const struct fc_review_item *item)
{
    const char *id = fc_hex_of(&item->id);
    size_t bad_index = 0;
    (void)!fc_dropping_by_id(&cli->home, &id, 1, &bad_index);
}

/* Returns whether the item stays in the review. */
static bool redraft_item(const struct redrafting *redrafting, const struct proposal *proposal,
                         struct fc_review_item *item)
{
    char line[FC_RECORD_LINE_BYTES];
    enum outcome outcome = OBSOLETE;
    if (!fc_carry_contains(fc_buf_span(&redrafting->dismissed), &item->id))
        outcome = redraft(redrafting, proposal, item);
    if (outcome == REDRAFTED)
        return true;

    if (outcome == OBSOLETE) {
        if (item->named)
            fc_cli_note(redrafting->cli,
                        "%s is not needed: its change is in force, redrafted or dismissed",
                        fc_record_line(&item->parsed, line));
        drop_from_queue(redrafting->cli, item);
        return false;
    }
    fc_cli_warn(redrafting->cli,
                "%s was overtaken by another proposal, and cannot be redrafted here. Review it on "
                "a node that has the data of both, or propose the change again with fedcat rules",
                fc_record_line(&item->parsed, line));
    if (item->named)
        redrafting->review->named_has_no_effect = true;
    return false;
}

static bool is_overtaken(const struct fc_ledger *ledger, const struct fc_review_item *item,
                         struct proposal *out)
{
    return read_proposal(&item->parsed, out) &&
           fc_ledger_effect(ledger, &item->parsed) == FC_DECISION_OVERTAKEN;
}

enum fc_exit fc_review_redraft_overtaken(struct fc_cli *cli, const struct fc_ledger *ledger,
                                         bool on_node, struct fc_review *review)
{
    struct redrafting redrafting = {.cli = cli, .ledger = ledger, .review = review};
    const struct fc_hash *federation = &fc_ledger_charter_version(ledger, 1)->record.hash;
    enum fc_err err = FC_OK;
    if (on_node)
        err = fc_ledger_rulings(ledger, federation, add_losers, &redrafting);
    if (err == FC_OK && on_node)
        err = fc_lapsed_read_dismissed(&cli->home, &redrafting.dismissed);
    enum fc_exit status = FC_EXIT_OK;
    if (err != FC_OK)
        status = fc_cli_fail(cli, err, "cannot list the overtaken proposals");

    for (size_t i = review->count; i-- > 0 && status == FC_EXIT_OK;) {
        struct proposal proposal;
        if (!is_overtaken(ledger, &review->items[i], &proposal))
            continue;
        if (on_node && !redrafting.client && fc_client_open(cli, &redrafting.client) != FC_OK)
            status = cli->status;
        else if (!redraft_item(&redrafting, &proposal, &review->items[i]))
            fc_review_remove(review, i);
    }
    fc_client_close(redrafting.client);
    fc_buf_finish(&redrafting.dismissed);
    return status;
}

/* -- choosing and signing ---------------------------------------------------------------------- */

void fc_review_overtaken_print(const struct fc_review_item *item)
{
    if (item->overtaken.len == 0)
        return;
    puts("    OVERTAKEN: another proposal came into force first. This is a new draft of the same "
         "change on top of\n    the rules in force, so no earlier signature counts. Sign it by its "
         "number or with --only, or use --dismiss");
}

void fc_review_skip_overtaken(const struct fc_cli *cli, struct fc_review *review)
{
    for (size_t i = 0; i < review->count; i++) {
        struct fc_review_item *item = &review->items[i];
        if (!item->chosen || item->overtaken.len == 0)
            continue;
        item->chosen = false;
        review->skipped = true;
        const char *hex = fc_hex_of(&item->stable_id);
        fc_cli_warn(cli,
                    "%.8s was not signed: another proposal has overtaken it. To sign the same "
                    "change on top of the rules in force, repeat this command with --only %.8s "
                    "instead of --yes",
                    hex, hex);
    }
}

void fc_review_skip_competing(const struct fc_cli *cli, struct fc_review *review)
{
    for (size_t i = 0; i < review->count; i++) {
        struct fc_review_item *item = &review->items[i];
        struct proposal proposal;
        if (!item->chosen || !read_proposal(&item->parsed, &proposal))
            continue;
        for (size_t j = 0; j < i && item->chosen; j++) {
            struct proposal earlier;
            if (!review->items[j].chosen || !read_proposal(&review->items[j].parsed, &earlier) ||
                !fc_hash_eq(&earlier.takedown.key, &proposal.takedown.key))
                continue;
            item->chosen = false;
            review->skipped = true;
            fc_cli_warn(cli,
                        "%.8s was not signed: %.8s changes the same rules. Once that is in force, "
                        "repeat this review with the same files to get this change on top of it",
                        fc_hex_of(&item->stable_id), fc_hex_of(&review->items[j].stable_id));
        }
    }
}

enum fc_exit fc_review_publish_redrafts(struct fc_cli *cli, const struct fc_review *review)
{
    struct fc_client *client = nullptr;
    enum fc_exit status = FC_EXIT_OK;
    for (size_t i = 0; i < review->count && status == FC_EXIT_OK; i++) {
        const struct fc_review_item *item = &review->items[i];
        struct proposal proposal;
        if (!item->chosen || item->overtaken.len == 0 || !read_proposal(&item->parsed, &proposal))
            continue;
        if (!client && fc_client_open(cli, &client) != FC_OK)
            return cli->status;
        struct fc_buf data = {};
        const enum fc_err err = fc_client_section(client, &proposal.takedown.commitment, &data);
        if (err == FC_OK)
            status = fc_section_rule_publish_data(cli, client, fc_buf_span(&data));
        else
            status = fc_client_fail(cli, client, err, "cannot publish the section");
        fc_buf_finish(&data);
    }
    fc_client_close(client);
    return status;
}
