#include "store/core/local/unsigned_data.h"
#include "store/core/replica/state.h"
#include "store/core/replica/tables.h"
#include "store/kv/core/scan.h"
#include "store/util/pack.h"

static bool is_orphan_carry_list(const struct fc_ledger *ledger, const struct fc_record *record)
{
    struct fc_carry carry;
    return record->type == FC_RECORD_CARRY && !fc_ledger_find(ledger, &record->hash) &&
           fc_carry_parse(record, &carry) == FC_OK && !fc_ledger_commits_to(ledger, &carry);
}

/* Appends the hashes of the records to drop, and the trimmed copies that replace some of them. */
static enum fc_err find_unsigned(struct fc_replica *replica, struct fc_buf *hashes,
                                 struct fc_buf *copies)
{
    struct fc_kv_scan scan = fc_kv_scan(replica->txn, FC_TABLE_RECORD, (struct fc_span){});
    enum fc_err err = FC_OK;
    while (err == FC_OK && fc_kv_scan_next(&scan)) {
        struct fc_record record;
        const size_t before = copies->len;
        if (fc_record_parse(scan.value, &record) != FC_OK)
            continue; /* damaged: verification reports it */
        err = fc_ledger_trim_signatures(replica->ledger, &record, copies);
        if (copies->len > before || is_orphan_carry_list(replica->ledger, &record))
            fc_buf_append(hashes, record.hash.b, sizeof record.hash.b);
    }
    const enum fc_err scan_err = fc_kv_scan_end(&scan);
    if (err == FC_OK)
        err = scan_err;
    if (err != FC_OK)
        return err;
    return fc_buf_check(hashes);
}

/* Stores each of the concatenated records in `copies`, and adds it to the arrival log, which lists
 * the records in the order that they were accepted. */
static enum fc_err store_copies(struct fc_replica *replica, struct fc_span copies)
{
    struct fc_unpack in;
    enum fc_err err = FC_OK;
    fc_unpack_init(&in, copies);
    while (err == FC_OK && in.pos < in.len) {
        struct fc_record record;
        err = fc_record_parse(fc_unpack_any(&in), &record);
        if (err == FC_OK)
            err = fc_kv_put(replica->txn, FC_TABLE_RECORD,
                            fc_span(record.hash.b, sizeof record.hash.b), record.bytes);
        if (err == FC_OK)
            err = fc_replica_arrival_add(replica, record.type, &record.hash, &record.hash, 0, 0);
    }
    return err;
}

enum fc_err fc_unsigned_data_drop(struct fc_replica *replica, uint32_t *count)
{
    struct fc_buf hashes = {}, copies = {};
    enum fc_err err = find_unsigned(replica, &hashes, &copies);
    *count = (uint32_t)(hashes.len / sizeof(struct fc_hash));
    for (uint32_t i = 0; i < *count && err == FC_OK; i++)
        err = fc_replica_drop_record(replica, (const struct fc_hash *)(void *)hashes.data + i);
    if (err == FC_OK)
        err = store_copies(replica, fc_buf_span(&copies));
    if (err == FC_OK && *count > 0) {
        replica->removals.count++; /* the next erasure clears the freed pages */
        err = fc_replica_ledger_reload(replica, replica->txn);
        replica->ledger_changed = true;
    }
    fc_buf_finish(&hashes);
    fc_buf_finish(&copies);
    return err;
}
