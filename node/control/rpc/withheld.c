#include "node/control/rpc/withheld.h"

#include <stdio.h>

#include "store/core/ledger/preview.h"
#include "store/core/ledger/rules.h"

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
    if (err != FC_OK || entry.state != FC_CONTENT_REFUSED)
        return err == FC_OK && entry.state == FC_CONTENT_MISSING ? FC_RULE_LIFT : 0;
    /* A lift does not end a takedown that is independent of the block. */
    const struct fc_held *by = fc_ledger_takedown(ledger, participant, key_hash, &entry.commitment);
    const struct fc_span why = by ? by->takedown.reason : fc_span_str("");
    return fc_rule_read(why, &rule) || fc_span_contains(why, FC_UNDER_BLOCK_START) ? FC_RULE_LIFT
                                                                                   : 0;
}

char *fc_withheld_text(struct fc_replica *replica, const struct fc_hash *participant,
                       const struct fc_entry *entry, char out[FC_WITHHELD_BYTES],
                       struct fc_hash *record)
{
    struct fc_withheld withheld;
    fc_withheld_read(replica, participant, entry, &withheld);
    if (fc_withheld_block_of(replica, participant, &entry->key_hash) == FC_RULE_LIFT) {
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
