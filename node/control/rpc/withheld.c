#include "node/control/rpc/withheld.h"

#include <stdio.h>

#include "store/core/ledger/rules.h"
#include "store/core/replica/lifted_block.h"

void fc_withheld_read(struct fc_replica *replica, const struct fc_hash *participant,
                      const struct fc_entry *entry, struct fc_withheld *out)
{
    struct fc_buf reason = {0};
    *out = (struct fc_withheld){.known = false};
    enum fc_err err =
        fc_replica_takedown_reason(replica, participant, entry, &reason, &out->record);
    if (err == FC_OK) {
        out->known = true;
        snprintf(out->reason, sizeof out->reason, "%.*s", (int)reason.len,
                 reason.len ? (const char *)reason.data : "");
    } else {
        out->record = (struct fc_hash){{0}};
    }
    fc_buf_finish(&reason);
    if (err != FC_E_MISSING)
        return;
    const struct fc_held *lift =
        fc_lifted_block_lift(fc_replica_ledger(replica), participant, entry->key, &entry->key_hash);
    if (lift) {
        out->lifted = true;
        out->record = lift->record.hash;
    }
}

bool fc_withheld_is_lifted(struct fc_replica *replica, const struct fc_hash *participant,
                           const struct fc_hash *key_hash)
{
    struct fc_withheld withheld = {.lifted = false};
    struct fc_buf hold = {0};
    struct fc_entry entry;
    if (fc_replica_entry(replica, participant, key_hash, &hold, &entry) == FC_OK &&
        entry.state == FC_CONTENT_REFUSED)
        fc_withheld_read(replica, participant, &entry, &withheld);
    fc_buf_finish(&hold);
    return withheld.lifted;
}

enum fc_rule_kind fc_withheld_block_of(struct fc_replica *replica,
                                       const struct fc_hash *participant,
                                       const struct fc_hash *key_hash)
{
    const struct fc_ledger *ledger = fc_replica_ledger(replica);
    struct fc_rule rule = fc_ledger_ruling(ledger, participant, key_hash).rule;
    struct fc_buf hold = {0};
    struct fc_entry entry;
    if (rule.kind != FC_RULE_LIFT)
        return rule.kind == FC_RULE_BLOCK ? FC_RULE_BLOCK : 0;
    const enum fc_err err = fc_replica_entry(replica, participant, key_hash, &hold, &entry);
    fc_buf_finish(&hold);
    if (err == FC_OK && entry.state == FC_CONTENT_MISSING)
        return FC_RULE_LIFT;
    if (fc_withheld_is_lifted(replica, participant, key_hash))
        return FC_RULE_LIFT;
    return 0;
}

char *fc_withheld_text(struct fc_replica *replica, const struct fc_hash *participant,
                       const struct fc_entry *entry, char out[FC_WITHHELD_BYTES],
                       struct fc_hash *record)
{
    struct fc_withheld withheld;
    fc_withheld_read(replica, participant, entry, &withheld);
    if (withheld.lifted) {
        snprintf(out, FC_WITHHELD_BYTES,
                 "The governors have lifted their block, but the document was not kept: its "
                 "provider must publish it again.");
    } else if (withheld.known) {
        snprintf(out, FC_WITHHELD_BYTES, "Taken down by %s: %s",
                 fc_hash_is_zero(&withheld.record) ? "this node" : "the federation's governors",
                 withheld.reason[0] ? withheld.reason : "no reason given");
    } else {
        snprintf(out, FC_WITHHELD_BYTES, "This content was taken down.");
    }
    if (record)
        *record = withheld.record;
    return out;
}
