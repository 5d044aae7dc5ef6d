#include "store/maintenance/scrub.h"

#include <stdlib.h>

#include "store/core/replica/load_saved.h"
#include "store/core/replica/state.h"
#include "store/index/postings/rebuild.h"
#include "store/index/postings/word_prefixes.h"
#include "store/kv/lmdb/rewrite.h"

enum {
    OFFLINE_STEP_BYTES = 32 * 1024 * 1024, /* when nobody else waits for the store */
    BYTES_PER_ENTRY = 4096, /* purging or indexing an entry costs about as much as copying these */
    RELEASE_FACTOR = 16,    /* freeing a file is this many times faster than writing it */
    RESERVE_BYTES = 64 * 1024 * 1024, /* map space reserved for a transaction */
};

/* The stages of a pass, in order:
 * - PURGE deletes the rows that removed entries have left in the tables.
 * - PREFIXES rewrites the search index's word prefixes, which may still stem from purged documents.
 *   It takes one chunk, a range of document numbers, at a time.
 * - COPY copies all rows to a new file, and switches to that file.
 * - RELEASE frees the old file piece by piece. */
enum stage { STAGE_PURGE, STAGE_PREFIXES, STAGE_COPY, STAGE_RELEASE, STAGE_DONE };

struct fc_scrub {
    struct fc_replica *replica;
    enum stage stage;
    /* The replica's count of removals at the end of the purge. The pass erases these removals, but
     * not necessarily later ones. */
    uint64_t covered;
    uint32_t entries; /* how many entries this step may process */
    uint32_t chunk;   /* the next chunk of documents whose prefixes are refreshed */
    bool more;        /* rows remain to be purged */
    struct fc_rewrite *rewrite;
};

bool fc_scrub_needed(const struct fc_replica *replica)
{
    return !fc_removals_none(&replica->removals);
}

enum fc_err fc_scrub_create(struct fc_replica *replica, struct fc_scrub **scrub)
{
    *scrub = calloc(1, sizeof **scrub);
    if (!*scrub)
        return FC_E_NOMEM;
    (*scrub)->replica = replica;
    return FC_OK;
}

void fc_scrub_destroy(struct fc_scrub *scrub)
{
    if (!scrub)
        return;
    fc_rewrite_destroy(scrub->rewrite);
    free(scrub);
}

static enum fc_err run_transaction(struct fc_scrub *scrub,
                                   enum fc_err (*work)(struct fc_scrub *scrub))
{
    struct fc_replica *replica = scrub->replica;
    enum fc_err err = FC_E_MAP_FULL;
    while (err == FC_E_MAP_FULL) { /* the map has been grown, so retry */
        err = fc_kv_reserve(replica->kv, RESERVE_BYTES);
        if (err == FC_OK)
            err = fc_replica_begin(replica);
        if (err != FC_OK)
            return err;
        err = work(scrub);
        if (err == FC_OK)
            err = fc_replica_commit(replica);
        else
            fc_replica_abort(replica);
    }
    return err;
}

/* Whether the search index is being rebuilt, which defers its purging, or replaced by a new one (a
 * renewal), in which case it is not purged at all. The pass completes that work first. */
static bool index_is_unfinished(const struct fc_replica *replica)
{
    return replica->index && (fc_replica_index_state(replica) != FC_INDEX_READY ||
                              fc_replica_index_renewal(replica) != FC_RENEWAL_NONE);
}

static enum fc_err purge_rows(struct fc_scrub *scrub)
{
    struct fc_replica *replica = scrub->replica;
    enum fc_err err = fc_replica_tidy(replica, scrub->entries, &scrub->more);
    /* A replica that keeps no index may have inherited one, from which nothing is ever removed. */
    if (err == FC_OK && !replica->index)
        return fc_kv_clear(replica->txn, FC_TABLE_INDEX);
    return err;
}

static enum fc_err purge(struct fc_scrub *scrub)
{
    if (index_is_unfinished(scrub->replica))
        return fc_replica_index_build(scrub->replica, scrub->entries);
    enum fc_err err = run_transaction(scrub, purge_rows);
    if (err == FC_OK && !scrub->more) {
        scrub->covered = scrub->replica->removals.count;
        scrub->chunk = 0;
        scrub->stage = STAGE_PREFIXES;
    }
    return err;
}

static enum fc_err refresh_prefix_chunk(struct fc_scrub *scrub)
{
    return fc_word_prefixes_refresh(scrub->replica->index, scrub->chunk);
}

static enum fc_err refresh_prefixes(struct fc_scrub *scrub)
{
    const struct fc_index *index = scrub->replica->index;
    if (index_is_unfinished(scrub->replica)) {
        scrub->stage = STAGE_PURGE;
        return FC_OK;
    }
    /* The last chunk is the one that contains the next unused document number. */
    if (index && scrub->chunk <= index->next_doc >> FC_DOCS_CHUNK_BITS) {
        enum fc_err err = run_transaction(scrub, refresh_prefix_chunk);
        scrub->chunk++;
        return err;
    }
    scrub->stage = STAGE_COPY;
    return fc_rewrite_create(scrub->replica->kv, &scrub->rewrite);
}

static enum fc_err write_marker(struct fc_scrub *scrub)
{
    return fc_removals_mark(scrub->replica);
}

/* Records that the store needs no scrub, by writing a marker row (removals.h). If anything was
 * removed during the pass, it may be in the new file, so no marker is written and another pass is
 * needed. */
static enum fc_err record_pass(struct fc_scrub *scrub)
{
    struct fc_removals *removals = &scrub->replica->removals;
    if (removals->count != scrub->covered)
        return FC_OK;
    /* While `marked` is set, every commit deletes the marker if `count` differs from `scrubbed`.
     * Clear the flag, so that the commit that writes the marker does not delete it again. */
    removals->marked = false;
    enum fc_err err = run_transaction(scrub, write_marker);
    /* Set the flag even after an error. The marker may have been written, and the next commit then
     * deletes it if it is wrong. */
    removals->marked = true;
    if (err == FC_OK)
        removals->scrubbed = scrub->covered;
    return err;
}

static enum fc_err copy_and_switch(struct fc_scrub *scrub, size_t bytes, bool long_reader,
                                   bool *waiting)
{
    bool more = true;
    enum fc_err err = fc_rewrite_copy(scrub->rewrite, bytes, &more);
    /* Too much has changed during the copy, so the pass starts again. */
    if (err == FC_E_AGAIN) {
        fc_rewrite_destroy(scrub->rewrite);
        scrub->rewrite = nullptr;
        scrub->stage = STAGE_PURGE;
        return FC_OK;
    }
    *waiting = !more && long_reader;
    if (err != FC_OK || more || long_reader)
        return err;
    scrub->stage = STAGE_RELEASE;
    err = fc_rewrite_switch(scrub->rewrite);
    if (err != FC_OK)
        return err;
    return record_pass(scrub);
}

enum fc_err fc_scrub_step(struct fc_scrub *scrub, size_t bytes, bool long_reader,
                          enum fc_scrub_state *state)
{
    enum fc_err err = FC_OK;
    bool waiting = false;
    scrub->entries = (uint32_t)(bytes / BYTES_PER_ENTRY + 1);
    switch (scrub->stage) {
    case STAGE_PURGE:
        err = purge(scrub);
        break;
    case STAGE_PREFIXES:
        err = refresh_prefixes(scrub);
        break;
    case STAGE_COPY:
        err = copy_and_switch(scrub, bytes, long_reader, &waiting);
        break;
    case STAGE_RELEASE:
        if (!fc_rewrite_release(scrub->rewrite, bytes * RELEASE_FACTOR))
            scrub->stage = STAGE_DONE;
        break;
    case STAGE_DONE:
        break;
    }
    if (scrub->stage == STAGE_DONE)
        *state = FC_SCRUB_DONE;
    else
        *state = waiting ? FC_SCRUB_WAITING : FC_SCRUB_WORKING;
    return err;
}

enum fc_err fc_scrub_run(struct fc_replica *replica)
{
    struct fc_scrub *scrub = nullptr;
    enum fc_scrub_state state = FC_SCRUB_WORKING;
    /* Abandon the unfinished full syncs of an earlier run. Their rows may hold content that has
     * been deleted since. */
    fc_load_drop_restored(replica);
    enum fc_err err = fc_kv_check(replica->kv);
    if (err == FC_OK)
        err = fc_scrub_create(replica, &scrub);
    while (err == FC_OK && state != FC_SCRUB_DONE)
        err = fc_scrub_step(scrub, OFFLINE_STEP_BYTES, false, &state);
    fc_scrub_destroy(scrub);
    return err;
}

const char *fc_scrub_error_text(enum fc_err err)
{
    if (err == FC_E_FULL)
        return "the disk has no room for a second copy of the store; free as much space as "
               "store/data.mdb takes, and up to 128 MiB more";
    if (err == FC_E_CORRUPT)
        return "the store is damaged; run fedcat verify";
    if (err == FC_E_ARG)
        return "store/data.mdb is a symbolic link; link the folder store instead";
    return fc_err_text(err);
}
