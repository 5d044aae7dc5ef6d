/* Loading a ledger from the store. */
#include <string.h>

#include "store/core/ledger/pins.h"
#include "store/core/ledger/signatures.h"
#include "store/core/replica/priv.h"

static const char key_ledger[] = "ledger";

static enum fc_err refill_one(struct fc_ledger *ledger, struct fc_txn *txn,
                              const struct fc_hash *hash, bool *waits)
{
    struct fc_span bytes;
    struct fc_record record;
    enum fc_err err = fc_kv_get(txn, FC_TABLE_RECORD, fc_span(hash->b, sizeof hash->b), &bytes);
    *waits = false;
    if (err == FC_E_MISSING || (err == FC_OK && fc_record_parse(bytes, &record) != FC_OK))
        return FC_OK; /* damaged: fc_replica_verify reports it, and peers have a copy */
    if (err != FC_OK)
        return err;
    struct fc_ledger_change change = {0};
    err = fc_ledger_add(ledger, &record, &change);
    fc_buf_finish(&change.evidence);
    /* A superseded record may be refused until the record that supersedes it is loaded. */
    *waits = err != FC_OK && err != FC_E_KNOWN && err != FC_E_STALE;
    return err == FC_E_NOMEM ? err : FC_OK;
}

/* One pass over `hashes`; those that wait for another record are left in it. */
static enum fc_err refill_pass(struct fc_ledger *ledger, struct fc_txn *txn, struct fc_buf *hashes)
{
    size_t left = 0;
    for (size_t at = 0; at < hashes->len; at += sizeof(struct fc_hash)) {
        struct fc_hash hash;
        bool waits;
        memcpy(hash.b, hashes->data + at, sizeof hash.b);
        enum fc_err err = refill_one(ledger, txn, &hash, &waits);
        if (err != FC_OK)
            return err;
        if (waits) {
            memcpy(hashes->data + left, hash.b, sizeof hash.b);
            left += sizeof hash.b;
        }
    }
    hashes->len = left;
    return FC_OK;
}

/* Loads one type; FC_RECORD_HEAD: all types except heads. */
static enum fc_err list_arrived(struct fc_txn *txn, enum fc_record_type type, struct fc_buf *hashes)
{
    struct fc_kv_scan scan = fc_kv_scan(txn, FC_TABLE_ARRIVAL, (struct fc_span){0});
    while (fc_kv_scan_next(&scan)) {
        struct fc_arrival arrival;
        if (fc_replica_arrival_parse(scan.key, scan.value, &arrival) == FC_OK &&
            (type == FC_RECORD_HEAD ? arrival.type != type : arrival.type == type))
            fc_buf_append(hashes, arrival.hash.b, sizeof arrival.hash.b);
    }
    enum fc_err err = fc_kv_scan_end(&scan);
    return err == FC_OK ? fc_buf_check(hashes) : err;
}

static enum fc_err pin_again(struct fc_ledger *ledger, struct fc_txn *txn)
{
    struct fc_kv_scan scan = fc_kv_scan(txn, FC_TABLE_LOCAL, fc_span_str("P"));
    while (fc_kv_scan_next(&scan)) {
        struct fc_hash charter;
        if (scan.key.len != 33)
            continue;
        memcpy(charter.b, scan.key.data + 1, sizeof charter.b);
        /* A pin of a missing charter takes effect when the charter arrives. */
        if (!fc_ledger_is_pinned(ledger, &charter))
            (void)!fc_ledger_pin(ledger, &charter);
    }
    return fc_kv_scan_end(&scan);
}

enum fc_err fc_replica_ledger_load(struct fc_replica *replica, struct fc_txn *txn,
                                   struct fc_verifier verifier, struct fc_ledger **out)
{
    struct fc_buf hashes = {0};
    struct fc_ledger *ledger = NULL;
    size_t before;
    bool pinned = false;
    enum fc_err err = fc_ledger_create(&replica->federation, verifier, &ledger);
    if (err == FC_OK)
        err = list_arrived(txn, FC_RECORD_HEAD, &hashes);
    /* Two passes come before the pins, which would refuse what was stored for a rival. A carry list
     * that was stored before its charter needs the second. */
    if (err == FC_OK)
        err = refill_pass(ledger, txn, &hashes);
    do {
        before = pinned ? hashes.len : SIZE_MAX;
        pinned = true;
        if (err == FC_OK)
            err = refill_pass(ledger, txn, &hashes);
        if (err == FC_OK)
            err = pin_again(ledger, txn);
    } while (err == FC_OK && hashes.len > 0 && hashes.len < before);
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
    struct fc_buf hashes = {0};
    enum fc_err err = list_arrived(txn, FC_RECORD_CHECKPOINT, &hashes);
    if (err == FC_OK)
        err = refill_pass(ledger, txn, &hashes);
    fc_buf_finish(&hashes);
    return err;
}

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

/* -- which ledger the store holds, for replicas that share them: its id and how many checkpoints */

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
    uint8_t note[40];
    memcpy(note, id.b, sizeof id.b);
    fc_put_be64(note + 32, fc_ledger_checkpoint_count(replica->ledger));
    return fc_kv_put(replica->txn, FC_TABLE_META, key, fc_span(note, sizeof note));
}

/* FC_E_MISSING: it must be rebuilt from its records. */
static enum fc_err open_noted(struct fc_replica *replica, struct fc_txn *txn,
                              struct fc_ledger **ledger)
{
    struct fc_span note;
    struct fc_ledger_id id;
    enum fc_err err = fc_kv_get(txn, FC_TABLE_META, fc_span_str(key_ledger), &note);
    replica->ledger_noted = err == FC_OK;
    if (err == FC_OK && (!replica->shared || note.len != 40))
        err = FC_E_MISSING;
    if (err != FC_OK)
        return err;
    memcpy(id.b, note.data, sizeof id.b);
    bool checkpoints = fc_get_be64(note.data + 32) > 0;
    err = fc_ledger_pool_open(replica->shared->ledgers, &replica->federation, &id, ledger);
    if (err == FC_OK && checkpoints)
        err = load_checkpoints(txn, *ledger);
    return err;
}

static enum fc_err fill_ledger(struct fc_replica *replica, struct fc_txn *txn,
                               struct fc_ledger **ledger)
{
    enum fc_err err = fc_replica_ledger_load(replica, txn, fc_verifier_of_stored(), ledger);
    if (err == FC_OK && replica->shared)
        fc_ledger_pool_join(replica->shared->ledgers, *ledger);
    else if (err == FC_OK)
        fc_ledger_verify_with(*ledger, replica->verifier);
    return err;
}

enum fc_err fc_replica_ledger_reload(struct fc_replica *replica, struct fc_txn *txn)
{
    struct fc_ledger *ledger = NULL;
    enum fc_err err = open_noted(replica, txn, &ledger);
    if (err == FC_E_MISSING)
        err = fill_ledger(replica, txn, &ledger);
    if (err != FC_OK) {
        fc_ledger_destroy(ledger);
        return err;
    }
    fc_ledger_destroy(replica->ledger);
    replica->ledger = ledger;
    replica->ledger_changed = false;
    return FC_OK;
}
