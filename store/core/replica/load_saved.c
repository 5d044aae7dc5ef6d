#include "store/core/replica/load_saved.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "store/core/replica/load_priv.h"
#include "store/util/field_table.h"

/* The value of a saved load's drop mark. */
struct saved_row {
    struct fc_feed feed;
    /* The version at which the transfer began (`since`, 0 if the load was never saved), the key
     * hash `after` which it continues, and the number of `starts` without progress. */
    struct fc_load_saved at;
    /* The key hash of the first staged document. An older release may have begun to purge the
     * generation, and it deletes this row before any other. So the staged rows are complete as long
     * as this one is there. */
    struct fc_hash first_content;
};

#define UINT(member, max) FC_MEMBER_OF(FC_MEMBER_UINT, struct saved_row, member, max)
#define HASH(member)      FC_MEMBER_OF(FC_MEMBER_FIXED, struct saved_row, member, 0)
static const struct fc_member members[] = {HASH(feed.participant),
                                           UINT(feed.entries, UINT64_MAX),
                                           UINT(feed.bytes, UINT64_MAX),
                                           UINT(feed.missing, UINT64_MAX),
                                           UINT(at.since, UINT64_MAX),
                                           HASH(at.after),
                                           UINT(at.starts, FC_LOAD_STARTS_MAX),
                                           HASH(first_content),
                                           {0}};

/* Sets `key_hash` to zero if the generation has no contents. */
static enum fc_err first_content(struct fc_txn *txn, uint32_t generation, struct fc_hash *key_hash)
{
    *key_hash = (struct fc_hash){{0}};
    struct fc_entry_key from = fc_entry_key(generation, key_hash);
    struct fc_kv_scan scan =
        /* The first four bytes of a key are the generation, and the scan stays within it. */
        fc_kv_scan_from(txn, FC_TABLE_CONTENT, fc_span(from.b, sizeof from.b), 4);
    if (fc_kv_scan_next(&scan) && scan.key.len == sizeof from.b)
        memcpy(key_hash->b, scan.key.data + 4, sizeof key_hash->b);
    return fc_kv_scan_end(&scan);
}

/* -- saving ------------------------------------------------------------------------------------ */

void fc_load_save(struct fc_load *load, fc_version since)
{
    assert(load->mode == FC_LOAD_WHOLE && load->replica->txn);
    /* Only progress resets the count of starts. */
    if (!fc_hash_eq(&load->saved.after, &load->at.key_hash))
        load->saved = (struct fc_load_saved){.since = since, .after = load->at.key_hash};
}

/* Whether the load was saved, has not `lost` rows in an aborted transaction, and has not `built`
 * its state tree yet. */
static bool is_resumable(const struct fc_load *load)
{
    return load->saved.since != 0 && !load->lost && !load->built;
}

static enum fc_err write_progress(struct fc_load *load)
{
    struct fc_replica *replica = load->replica;
    struct saved_row row = {.feed = load->row.feed, .at = load->saved};
    enum fc_err err = first_content(replica->txn, row.feed.generation, &row.first_content);
    if (err != FC_OK)
        return err;
    fc_buf_clear(&replica->row);
    fc_fields_pack(&replica->row, members, &row);
    if (replica->row.failed)
        return FC_E_NOMEM;
    return fc_replica_generation_annotate(replica, row.feed.generation, fc_buf_span(&replica->row));
}

/* Erases the progress saved in a generation's drop mark, unless a resumable load still uses that
 * generation. */
static enum fc_err erase_if_ended(struct fc_replica *replica, uint32_t generation,
                                  struct fc_span annotation)
{
    (void)annotation;
    for (const struct fc_load *load = replica->loads; load; load = load->next)
        if (is_resumable(load) && load->row.feed.generation == generation)
            return FC_OK;
    return fc_replica_generation_annotate(replica, generation, (struct fc_span){});
}

/* Stores the progress of each resumable load. If a saved load has ended or can no longer be
 * resumed, its stored progress is erased, so that a restart does not bring the load back. */
enum fc_err fc_load_write_saved(struct fc_replica *replica)
{
    enum fc_err err = FC_OK;
    /* A load is `touched` if it changed in this transaction. */
    for (struct fc_load *load = replica->loads; load && err == FC_OK; load = load->next)
        if (is_resumable(load) && load->touched)
            err = write_progress(load);
        else if (!is_resumable(load) && load->saved.since != 0)
            replica->saved_load_ended = true;
    if (err == FC_OK && replica->saved_load_ended)
        err = fc_replica_generations_annotated(replica, erase_if_ended);
    return err;
}

uint64_t fc_load_staged_entries(const struct fc_replica *replica, const struct fc_hash *participant)
{
    for (const struct fc_load *load = replica->loads; load; load = load->next)
        if (!load->lost && fc_hash_eq(&load->row.feed.participant, participant))
            return load->row.feed.entries;
    return 0;
}

/* -- restoring --------------------------------------------------------------------------------- */

static bool is_loading(const struct fc_replica *replica, const struct fc_hash *participant)
{
    for (const struct fc_load *load = replica->loads; load; load = load->next)
        if (fc_hash_eq(&load->row.feed.participant, participant))
            return true;
    return false;
}

/* Decodes the progress saved in a drop mark. Returns FC_E_MISSING if the load cannot be resumed:
 * the mark is invalid, the load has restarted too often without progress, the feed has another
 * load, or the staged rows are missing. */
static enum fc_err read_progress(struct fc_replica *replica, uint32_t generation,
                                 struct fc_span annotation, struct saved_row *row)
{
    struct fc_unpack in;
    struct fc_hash first;
    *row = (struct saved_row){.feed.generation = generation};
    fc_unpack_init(&in, annotation);
    fc_fields_unpack(&in, members, row);
    if (fc_unpack_end(&in) != FC_OK || row->at.since == 0 || row->at.starts == FC_LOAD_STARTS_MAX ||
        fc_hash_is_zero(&row->first_content) || is_loading(replica, &row->feed.participant))
        return FC_E_MISSING;
    enum fc_err err = first_content(replica->txn, generation, &first);
    return err == FC_OK && !fc_hash_eq(&first, &row->first_content) ? FC_E_MISSING : err;
}

/* Recreates a load from its saved progress. If it cannot be resumed, arranges for the next commit
 * to erase that progress. */
static enum fc_err restore_load(struct fc_replica *replica, uint32_t generation,
                                struct fc_span annotation)
{
    struct saved_row row;
    enum fc_err err = read_progress(replica, generation, annotation, &row);
    if (err == FC_E_MISSING) {
        replica->saved_load_ended = true;
        return FC_OK;
    }
    if (err != FC_OK)
        return err;

    struct fc_load *load = malloc(sizeof *load);
    if (!load)
        return FC_E_NOMEM;
    /* Its quotas start at zero, so the first entry that arrives has them read from the ledger. */
    *load = (struct fc_load){.replica = replica,
                             .next = replica->loads,
                             .mode = FC_LOAD_WHOLE,
                             .staged = true,
                             .restored = true,
                             .row.feed = row.feed,
                             .at.key_hash = row.at.after,
                             .saved = row.at};
    replica->loads = load;
    return FC_OK;
}

enum fc_err fc_load_restore_all(struct fc_replica *replica)
{
    assert(!replica->txn);
    enum fc_err err = fc_kv_begin(replica->kv, false, &replica->txn); /* read-only */
    if (err != FC_OK)
        return err;
    err = fc_replica_generations_annotated(replica, restore_load);
    fc_kv_abort(replica->txn);
    replica->txn = nullptr;
    return err == FC_E_CORRUPT ? FC_OK : err; /* a damaged store must open, to be verified */
}

static struct fc_load *largest_restored(const struct fc_replica *replica)
{
    struct fc_load *largest = nullptr;
    for (struct fc_load *load = replica->loads; load; load = load->next)
        if (load->restored && (!largest || load->row.feed.bytes > largest->row.feed.bytes))
            largest = load;
    return largest;
}

enum fc_err fc_load_take_restored(struct fc_replica *replica, struct fc_restored_load *out)
{
    struct fc_load *load = largest_restored(replica);
    while (load && load->lost) {
        fc_load_abort(load);
        load = largest_restored(replica);
    }
    if (!load)
        return FC_E_MISSING;

    assert(replica->txn);
    load->touched = true;
    load->saved.starts++;
    /* Apply the current takedowns to the staged rows. An older release may have accepted or lifted
     * one without doing so. */
    enum fc_err err = fc_replica_contents_settle(replica, &load->row);
    if (err != FC_OK) {
        fc_load_abort(load);
        return err;
    }
    load->restored = false;
    *out = (struct fc_restored_load){load, load->row.feed.participant, load->saved.since};
    return FC_OK;
}

void fc_load_drop_restored(struct fc_replica *replica)
{
    for (struct fc_load *load = largest_restored(replica); load; load = largest_restored(replica))
        fc_load_abort(load);
}
