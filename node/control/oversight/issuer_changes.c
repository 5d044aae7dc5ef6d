#include "node/control/oversight/issuer_changes.h"

#include <stdlib.h>

#include "store/core/record/rule.h"

/* Returns the serial of a rule that sets the same section as `like`, or 0 for any other record. */
static uint64_t serial_of(const struct fc_held *held, const struct fc_takedown *like)
{
    struct fc_rule rule;
    if (held->record.type != FC_RECORD_TAKEDOWN || !fc_hash_eq(&held->takedown.key, &like->key) ||
        !fc_hash_eq(&held->takedown.participant, &like->participant) ||
        !fc_rule_read(held->takedown.reason, &rule) || rule.kind != FC_RULE_SECTION)
        return 0;
    return rule.serial;
}

/* Returns the rule that wins among those with a lower serial, or NULL if there is none. A rule that
 * has lapsed is considered only under the same charter, where it counted at the time. */
static const struct fc_held *previous_rule(const struct fc_ledger *ledger,
                                           const struct fc_held *rule)
{
    const uint64_t own_serial = serial_of(rule, &rule->takedown);
    const size_t count = fc_ledger_record_count(ledger);
    const struct fc_held *best = nullptr;
    uint64_t best_serial = 0;
    for (size_t i = 0; i < count; i++) {
        const struct fc_held *other = fc_ledger_record_at(ledger, i);
        const uint64_t serial = serial_of(other, &rule->takedown);
        if (serial == 0 || serial >= own_serial || serial < best_serial)
            continue;
        if (!fc_ledger_in_force(ledger, &other->record.hash) &&
            !fc_hash_eq(&other->takedown.charter, &rule->takedown.charter))
            continue;
        /* As in the ledger, the lower hash breaks a tie. */
        if (!best || serial > best_serial ||
            fc_hash_cmp(&other->record.hash, &best->record.hash) < 0) {
            best = other;
            best_serial = serial;
        }
    }
    return best;
}

static enum fc_err load_list(const struct fc_held *rule, fc_section_fetch *fetch, void *ctx,
                             struct fc_issuers *out)
{
    struct fc_buf data = {};
    enum fc_err err = fetch(ctx, &rule->takedown.commitment, &data);
    if (err == FC_OK)
        err = fc_issuers_parse(fc_buf_span(&data), out, nullptr);
    fc_buf_finish(&data);
    return err;
}

static void add_change(struct fc_issuer_changes *changes, enum fc_issuer_change_kind kind,
                       const struct fc_issuer *issuer)
{
    changes->items[changes->count++] = (struct fc_issuer_change){kind, issuer};
}

static enum fc_err compare_lists(struct fc_issuer_changes *changes)
{
    const struct fc_issuers *before = &changes->before, *after = &changes->after;
    changes->items = calloc((size_t)before->count + after->count + 1, sizeof *changes->items);
    if (!changes->items)
        return FC_E_NOMEM;
    for (uint32_t i = 0; i < after->count; i++)
        if (!fc_issuers_find(before, after->items[i].id))
            add_change(changes, FC_ISSUER_ADDED, &after->items[i]);
    for (uint32_t i = 0; i < before->count; i++)
        if (!fc_issuers_find(after, before->items[i].id))
            add_change(changes, FC_ISSUER_REMOVED, &before->items[i]);
    for (uint32_t i = 0; i < after->count; i++) {
        const struct fc_issuer *old = fc_issuers_find(before, after->items[i].id);
        if (old && !fc_issuer_equals(old, &after->items[i]))
            add_change(changes, FC_ISSUER_CHANGED, &after->items[i]);
    }
    changes->is_known = true;
    return FC_OK;
}

enum fc_err fc_issuer_changes_read(const struct fc_ledger *ledger, const struct fc_held *rule,
                                   fc_section_fetch *fetch, void *ctx,
                                   struct fc_issuer_changes *out)
{
    *out = (struct fc_issuer_changes){};
    const struct fc_held *previous = previous_rule(ledger, rule);
    enum fc_err err = load_list(rule, fetch, ctx, &out->after);
    if (err == FC_OK && previous)
        err = load_list(previous, fetch, ctx, &out->before);
    if (err == FC_OK)
        return compare_lists(out);
    /* A list that is missing or malformed must not stop those who follow the log. */
    if (err == FC_E_NOMEM)
        return err;
    return FC_OK;
}

void fc_issuer_changes_finish(struct fc_issuer_changes *changes)
{
    free(changes->items);
    fc_issuers_finish(&changes->before);
    fc_issuers_finish(&changes->after);
    *changes = (struct fc_issuer_changes){};
}
