/* Whether a block or a takedown withholds an entry's document, and why. */
#include <string.h>

#include "store/core/ledger/rules.h"
#include "store/core/record/part.h"
#include "store/core/replica/lifted_block.h"
#include "store/core/replica/local_takedowns.h"
#include "store/core/replica/priv.h"

struct fc_local_key fc_takedown_key(const struct fc_hash *participant,
                                    const struct fc_hash *key_hash)
{
    struct fc_local_key key = {.len = 65};
    key.b[0] = 'T';
    memcpy(key.b + 1, participant->b, 32);
    memcpy(key.b + 33, key_hash->b, 32);
    return key;
}

bool fc_replica_has_local_takedown(struct fc_replica *replica, const struct fc_entry_id *entry)
{
    const struct fc_local_key key = fc_takedown_key(&entry->participant, &entry->key_hash);
    struct fc_span reason;
    return fc_kv_get(replica->txn, FC_TABLE_LOCAL, fc_span(key.b, key.len), &reason) == FC_OK;
}

enum fc_err fc_replica_local_takedowns_each(struct fc_replica *replica,
                                            enum fc_err (*visit)(const void *ctx,
                                                                 const struct fc_entry_id *entry,
                                                                 struct fc_span reason),
                                            const void *ctx)
{
    struct fc_replica_read read;
    enum fc_err err = fc_replica_read_begin(replica, &read);
    if (err != FC_OK)
        return err;
    struct fc_kv_scan scan = fc_kv_scan(read.txn, FC_TABLE_LOCAL, fc_span_str("T"));
    while (err == FC_OK && fc_kv_scan_next(&scan)) {
        struct fc_entry_id entry;
        if (scan.key.len != 1 + sizeof entry)
            continue;
        memcpy(&entry, scan.key.data + 1, sizeof entry);
        err = visit(ctx, &entry, scan.value);
    }
    const enum fc_err scan_err = fc_kv_scan_end(&scan);
    fc_replica_read_end(&read);
    return err == FC_OK ? scan_err : err;
}

/* The governors' block or takedown that covers the entry, or NULL. */
static const struct fc_held *governed_by(const struct fc_replica *replica,
                                         const struct fc_hash *participant,
                                         const struct fc_entry *entry)
{
    const struct fc_held *block =
        fc_ledger_block(replica->ledger, participant, entry->key, &entry->key_hash);
    return block ? block
                 : fc_ledger_takedown(replica->ledger, participant, &entry->key_hash,
                                      &entry->commitment);
}

/* Like governed_by, but without the takedowns of a lifted block. The governors may also have taken
 * the same version down by itself, which a lift does not end. */
static const struct fc_held *current_cause(const struct fc_replica *replica,
                                           const struct fc_hash *participant,
                                           const struct fc_entry *entry)
{
    const struct fc_ledger *ledger = replica->ledger;
    const struct fc_held *first = governed_by(replica, participant, entry);
    if (!first || !fc_lifted_block_includes(ledger, &first->takedown, entry->key))
        return first;
    const size_t count = fc_ledger_record_count(ledger);
    for (size_t i = 0; i < count; i++) {
        const struct fc_held *held = fc_ledger_record_at(ledger, i);
        const struct fc_takedown *other = &held->takedown;
        if (held->record.type != FC_RECORD_TAKEDOWN ||
            !fc_hash_eq(&other->commitment, &entry->commitment) ||
            !fc_hash_eq(&other->key, &entry->key_hash) ||
            !fc_hash_eq(&other->participant, participant))
            continue;
        if (fc_ledger_in_force(ledger, &held->record.hash) &&
            !fc_ledger_is_suspended(ledger, &held->record.hash) &&
            !fc_lifted_block_includes(ledger, other, entry->key))
            return held;
    }
    return nullptr;
}

/* This node's takedown of the entry or, for a part, of its main entry. FC_E_MISSING. */
static enum fc_err local_reason(struct fc_txn *txn, const struct fc_hash *participant,
                                const struct fc_entry *entry, struct fc_span *reason)
{
    struct fc_local_key key = fc_takedown_key(participant, &entry->key_hash);
    enum fc_err err = fc_kv_get(txn, FC_TABLE_LOCAL, fc_span(key.b, key.len), reason);
    if (err != FC_E_MISSING || !fc_part_is(entry->key))
        return err;
    struct fc_hash whole = fc_rule_subject(entry->key, &entry->key_hash);
    key = fc_takedown_key(participant, &whole);
    return fc_kv_get(txn, FC_TABLE_LOCAL, fc_span(key.b, key.len), reason);
}

enum fc_err fc_replica_withheld(struct fc_replica *replica, struct fc_txn *txn,
                                const struct fc_hash *participant, const struct fc_entry *entry,
                                bool *withheld)
{
    *withheld = governed_by(replica, participant, entry) != nullptr;
    if (*withheld || replica->takedowns_local == 0)
        return FC_OK;
    struct fc_span reason;
    enum fc_err err = local_reason(txn, participant, entry, &reason);
    *withheld = err == FC_OK;
    return err == FC_E_MISSING ? FC_OK : err;
}

bool fc_replica_withholds(const struct fc_replica *replica)
{
    size_t count = fc_ledger_record_count(replica->ledger);
    for (size_t i = 0; i < count; i++)
        if (fc_ledger_record_at(replica->ledger, i)->record.type == FC_RECORD_TAKEDOWN)
            return true;
    return replica->takedowns_local > 0;
}

enum fc_err fc_replica_takedown_reason(struct fc_replica *replica,
                                       const struct fc_hash *participant,
                                       const struct fc_entry *entry, struct fc_buf *reason,
                                       struct fc_hash *record)
{
    const struct fc_held *held = current_cause(replica, participant, entry);
    if (held) {
        struct fc_rule rule;
        fc_rule_read(held->takedown.reason, &rule);
        *record = held->record.hash;
        fc_buf_append(reason, rule.reason.data, rule.reason.len);
        return fc_buf_check(reason);
    }
    struct fc_replica_read read;
    struct fc_span value;
    *record = (struct fc_hash){{0}};
    enum fc_err err = fc_replica_read_begin(replica, &read);
    if (err != FC_OK)
        return err;
    err = local_reason(read.txn, participant, entry, &value);
    if (err == FC_OK) {
        fc_buf_append(reason, value.data, value.len);
        err = fc_buf_check(reason);
    }
    fc_replica_read_end(&read);
    return err;
}
