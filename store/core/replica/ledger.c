/* Loading a ledger from the store. The ledger exists only in memory, and is rebuilt by adding the
 * stored records in order of arrival. A record that depends on a later one is retried in another
 * pass. This node's pins, its choices between rival charters, are restored too. Simulated replicas
 * first look for an identical ledger in their shared pool. */
#include <string.h>

#include "store/core/ledger/pins.h"
#include "store/core/ledger/signatures.h"
#include "store/core/replica/priv.h"

static const char key_ledger[] = "ledger";

/* Adds a stored record to the ledger. Sets `*retry` if it was refused, but may be accepted
 * later. */
static enum fc_err load_record(struct fc_ledger *ledger, struct fc_txn *txn,
                               const struct fc_hash *hash, bool *retry)
{
    struct fc_span bytes;
    struct fc_record record;
    enum fc_err err = fc_kv_get(txn, FC_TABLE_RECORD, fc_span(hash->b, sizeof hash->b), &bytes);
    *retry = false;
    if (err == FC_E_MISSING || (err == FC_OK && fc_record_parse(bytes, &record) != FC_OK))
        return FC_OK; /* damaged: fc_replica_verify reports it, and peers have a copy */
    if (err != FC_OK)
        return err;
    struct fc_ledger_change change = {};
    err = fc_ledger_add(ledger, &record, &change);
    fc_buf_finish(&change.evidence);
    /* A superseded record may be refused until the record that supersedes it is loaded. */
    *retry = err != FC_OK && err != FC_E_KNOWN && err != FC_E_STALE;
    return err == FC_E_NOMEM ? err : FC_OK;
}

/* One pass over `hashes`; those that wait for another record are left in it. */
static enum fc_err load_records(struct fc_ledger *ledger, struct fc_txn *txn, struct fc_buf *hashes)
{
    size_t retry_bytes = 0;
    for (size_t at = 0; at < hashes->len; at += sizeof(struct fc_hash)) {
        struct fc_hash hash;
        bool retry;
        memcpy(hash.b, hashes->data + at, sizeof hash.b);
        enum fc_err err = load_record(ledger, txn, &hash, &retry);
        if (err != FC_OK)
            return err;
        if (retry) {
            memcpy(hashes->data + retry_bytes, hash.b, sizeof hash.b);
            retry_bytes += sizeof hash.b;
        }
    }
    hashes->len = retry_bytes;
    return FC_OK;
}

/* Appends the hashes of the records of one type, in order of arrival. As a special case,
 * FC_RECORD_HEAD selects all types except heads. */
static enum fc_err list_arrived(struct fc_txn *txn, enum fc_record_type type, struct fc_buf *hashes)
{
    struct fc_kv_scan scan = fc_kv_scan(txn, FC_TABLE_ARRIVAL, (struct fc_span){});
    while (fc_kv_scan_next(&scan)) {
        struct fc_arrival arrival;
        if (fc_replica_arrival_parse(scan.key, scan.value, &arrival) == FC_OK &&
            (type == FC_RECORD_HEAD ? arrival.type != type : arrival.type == type))
            fc_buf_append(hashes, arrival.hash.b, sizeof arrival.hash.b);
    }
    enum fc_err err = fc_kv_scan_end(&scan);
    if (err != FC_OK)
        return err;
    return fc_buf_check(hashes);
}

/* A pin's key is 'P' and the charter's hash (local_rows.h). */
static enum fc_err restore_pins(struct fc_ledger *ledger, struct fc_txn *txn)
{
    struct fc_kv_scan scan = fc_kv_scan(txn, FC_TABLE_LOCAL, fc_span_str("P"));
    while (fc_kv_scan_next(&scan)) {
        struct fc_hash charter;
        if (scan.key.len != 1 + sizeof charter.b)
            continue;
        memcpy(charter.b, scan.key.data + 1, sizeof charter.b);
        /* A pin of a missing charter takes effect when the charter arrives. */
        if (!fc_ledger_is_pinned(ledger, &charter))
            (void)!fc_ledger_pin(ledger, &charter);
    }
    return fc_kv_scan_end(&scan);
}

/* Builds a new ledger from the stored records and pins. The caller destroys `*out`. */
enum fc_err fc_replica_ledger_load(struct fc_replica *replica, struct fc_txn *txn,
                                   struct fc_verifier verifier, struct fc_ledger **out)
{
    struct fc_buf hashes = {};
    struct fc_ledger *ledger = nullptr;

    enum fc_err err = fc_ledger_create(&replica->federation, verifier, &ledger);
    if (err == FC_OK)
        err = list_arrived(txn, FC_RECORD_HEAD, &hashes); /* all types except heads */

    /* The ledger refuses the records of a rival charter once it has the pins, so the pins are
     * restored only after two passes. One pass is not enough, because of carry lists, which name
     * the records that a new charter keeps in force. A list that arrived before its charter is only
     * accepted in the second pass. */
    if (err == FC_OK)
        err = load_records(ledger, txn, &hashes);
    /* Each pass leaves the refused records in `hashes`. Repeat while their number shrinks, and
     * retry them at least once after the pins are restored. */
    size_t pending_before = SIZE_MAX;
    while (err == FC_OK) {
        err = load_records(ledger, txn, &hashes);
        if (err == FC_OK)
            err = restore_pins(ledger, txn);
        if (hashes.len == 0 || hashes.len >= pending_before)
            break;
        pending_before = hashes.len;
    }

    fc_buf_finish(&hashes);
    if (err != FC_OK) {
        fc_ledger_destroy(ledger);
        return err;
    }
    *out = ledger;
    return FC_OK;
}

/* Adds the checkpoints that the store holds. */
static enum fc_err load_checkpoints(struct fc_txn *txn, struct fc_ledger *ledger)
{
    struct fc_buf hashes = {};
    enum fc_err err = list_arrived(txn, FC_RECORD_CHECKPOINT, &hashes);
    if (err == FC_OK)
        err = load_records(ledger, txn, &hashes);
    fc_buf_finish(&hashes);
    return err;
}

/* Reads two things from table LOCAL: the hash of a charter that is to be pinned when it arrives,
 * and the number of this node's own takedowns (the 'T' rows). */
enum fc_err fc_replica_local_load(struct fc_replica *replica, struct fc_txn *txn)
{
    struct fc_span awaited;
    enum fc_err err = fc_kv_get(txn, FC_TABLE_LOCAL, fc_span_str(FC_LOCAL_AWAITED_PIN), &awaited);
    if (err != FC_OK && err != FC_E_MISSING)
        return err;
    replica->awaited_pin = (struct fc_hash){{0}};
    if (err == FC_OK && awaited.len == sizeof replica->awaited_pin.b)
        memcpy(replica->awaited_pin.b, awaited.data, awaited.len);

    replica->takedowns_local = 0;
    struct fc_kv_scan scan = fc_kv_scan(txn, FC_TABLE_LOCAL, fc_span_str("T"));
    while (fc_kv_scan_next(&scan))
        replica->takedowns_local++;
    return fc_kv_scan_end(&scan);
}

/* Stores the ledger's id (32 bytes) and number of checkpoints (8), with which a simulated replica
 * finds it in the shared pool. Other replicas delete the row, as it would go stale. */
enum fc_err fc_replica_ledger_note(struct fc_replica *replica)
{
    struct fc_span key = fc_span_str(key_ledger);
    if (!replica->shared) {
        if (!replica->ledger_noted)
            return FC_OK;
        enum fc_err err = fc_kv_del(replica->txn, FC_TABLE_META, key);
        return err == FC_E_MISSING ? FC_OK : err;
    }

    struct fc_ledger_id id = fc_ledger_id(replica->ledger);
    uint8_t row[40];
    memcpy(row, id.b, sizeof id.b);
    fc_put_be64(row + 32, fc_ledger_checkpoint_count(replica->ledger));
    return fc_kv_put(replica->txn, FC_TABLE_META, key, fc_span(row, sizeof row));
}

/* Opens the shared ledger that the store names. Returns FC_E_MISSING if it must be rebuilt from its
 * records. */
static enum fc_err open_from_pool(struct fc_replica *replica, struct fc_txn *txn,
                                  struct fc_ledger **ledger)
{
    struct fc_span row;
    struct fc_ledger_id id;
    enum fc_err err = fc_kv_get(txn, FC_TABLE_META, fc_span_str(key_ledger), &row);
    replica->ledger_noted = err == FC_OK;
    if (err == FC_OK && (!replica->shared || row.len != 40))
        err = FC_E_MISSING;
    if (err != FC_OK)
        return err;

    memcpy(id.b, row.data, sizeof id.b);
    bool has_checkpoints = fc_get_be64(row.data + 32) > 0;
    err = fc_ledger_pool_open(replica->shared->ledgers, &replica->federation, &id, ledger);
    /* A ledger's id does not cover its checkpoints, so they are loaded separately. */
    if (err == FC_OK && has_checkpoints)
        err = load_checkpoints(txn, *ledger);
    return err;
}

/* Builds the ledger from the stored records. Their signatures were verified before they were
 * stored, and are not checked again. */
static enum fc_err rebuild_ledger(struct fc_replica *replica, struct fc_txn *txn,
                                  struct fc_ledger **ledger)
{
    enum fc_err err = fc_replica_ledger_load(replica, txn, fc_ledger_trusting_verifier(), ledger);
    if (err == FC_OK && replica->shared)
        fc_ledger_pool_join(replica->shared->ledgers, *ledger);
    else if (err == FC_OK)
        fc_ledger_verify_with(*ledger, replica->verifier);
    return err;
}

/* Replaces the replica's ledger with one that matches the store as `txn` sees it. */
enum fc_err fc_replica_ledger_reload(struct fc_replica *replica, struct fc_txn *txn)
{
    struct fc_ledger *ledger = nullptr;
    enum fc_err err = open_from_pool(replica, txn, &ledger);
    if (err == FC_E_MISSING)
        err = rebuild_ledger(replica, txn, &ledger);
    if (err != FC_OK) {
        fc_ledger_destroy(ledger);
        return err;
    }
    fc_ledger_destroy(replica->ledger);
    replica->ledger = ledger;
    replica->ledger_changed = false;
    return FC_OK;
}
