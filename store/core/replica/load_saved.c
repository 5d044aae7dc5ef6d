#include "store/core/replica/load_saved.h"

#include <assert.h>
#include <stdlib.h>

#include "store/core/replica/load_priv.h"
#include "store/util/field_table.h"

/* The value of a saved load's drop mark. */
struct saved_row {
    struct fc_feed feed;
    /* The version at which the transfer began (`since`, 0 if the load was never saved), the key
     * hash `after` which it continues, and the number of `starts` without progress. */
    struct fc_load_saved at;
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
                                           {0}};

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

/* Decodes the progress saved in a drop mark. Returns false if the load cannot be resumed:
 * the mark is invalid, the load has restarted too often without progress, or the feed has another
 * load. */
static bool read_progress(struct fc_replica *replica, uint32_t generation,
                          struct fc_span annotation, struct saved_row *row)
{
    struct fc_unpack in;
    *row = (struct saved_row){.feed.generation = generation};
    fc_unpack_init(&in, annotation);
    fc_fields_unpack(&in, members, row);
    return fc_unpack_end(&in) == FC_OK && row->at.since != 0 &&
           row->at.starts != FC_LOAD_STARTS_MAX && !is_loading(replica, &row->feed.participant);
}

/* Recreates a load from its saved progress. If it cannot be resumed, arranges for the next commit
 * to erase that progress. */
static enum fc_err restore_load(struct fc_replica *replica, uint32_t generation,
                                struct fc_span annotation)
{
    struct saved_row row;
    if (!read_progress(replica, generation, annotation, &row)) {
        replica->saved_load_ended = true;
        return FC_OK;
    }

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
    load->restored = false;
    *out = (struct fc_restored_load){load, load->row.feed.participant, load->saved.since};
    return FC_OK;
}

void fc_load_drop_restored(struct fc_replica *replica)
{
    for (struct fc_load *load = largest_restored(replica); load; load = largest_restored(replica))
        fc_load_abort(load);
}
