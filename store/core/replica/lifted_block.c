#include "store/core/replica/lifted_block.h"

#include "store/core/ledger/decisions/preview.h"
#include "store/core/ledger/rules.h"
#include "store/core/record/part.h"

const struct fc_held *fc_lifted_block_lift(const struct fc_ledger *ledger,
                                           const struct fc_hash *participant, struct fc_span key,
                                           const struct fc_hash *key_hash)
{
    if (fc_ledger_block(ledger, participant, key, key_hash))
        return nullptr;
    /* A part may have been blocked by its own key, too. */
    struct fc_ruling ruling = fc_ledger_ruling(ledger, participant, key_hash);
    if (ruling.rule.kind != FC_RULE_LIFT) {
        const struct fc_hash subject = fc_rule_subject(key, key_hash);
        ruling = fc_ledger_ruling(ledger, participant, &subject);
    }
    if (ruling.rule.kind != FC_RULE_LIFT)
        return nullptr;
    return ruling.held;
}

/* The takedowns of parts that are signed together with a dataset's block have no tag. They are
 * recognised by their reason, which is the block's. */
static bool repeats_block_of_dataset(const struct fc_ledger *ledger, const struct fc_takedown *part,
                                     struct fc_span key)
{
    const struct fc_hash dataset = fc_rule_subject(key, &part->key);
    const size_t count = fc_ledger_record_count(ledger);
    for (size_t i = 0; i < count; i++) {
        const struct fc_held *held = fc_ledger_record_at(ledger, i);
        struct fc_rule rule;
        if (held->record.type != FC_RECORD_TAKEDOWN || !fc_hash_eq(&held->takedown.key, &dataset) ||
            !fc_hash_eq(&held->takedown.participant, &part->participant))
            continue;
        if (fc_rule_read(held->takedown.reason, &rule) && rule.kind == FC_RULE_BLOCK &&
            fc_span_eq(rule.reason, part->reason))
            return true;
    }
    return false;
}

bool fc_lifted_block_includes(const struct fc_ledger *ledger, const struct fc_takedown *takedown,
                              struct fc_span key)
{
    struct fc_rule rule;
    if (!fc_lifted_block_lift(ledger, &takedown->participant, key, &takedown->key))
        return false;
    if (fc_rule_read(takedown->reason, &rule))
        return rule.kind == FC_RULE_BLOCK;
    if (fc_span_contains(takedown->reason, FC_UNDER_BLOCK_START))
        return true;
    return fc_part_is(key) && repeats_block_of_dataset(ledger, takedown, key);
}
