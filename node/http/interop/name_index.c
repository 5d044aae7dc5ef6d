/* The index is an append-only array of rows. The rows with one name form a linked list from newest
 * to oldest, and a hash table finds the newest. */
#include "node/http/interop/name_index.h"

#include <pthread.h>
#include <stdlib.h>
#include <string.h>

#include "node/os/clock.h"
#include "store/core/replica/news.h"
#include "store/search/run/marked.h"
#include "store/search/run/query.h"
#include "store/util/hash_table.h"
#include "store/util/list.h"
#include "store/util/os/entropy.h"
#include "store/util/quick_hash.h"

/* How far a feed has been indexed. */
struct feed_progress {
    struct fc_hash participant;
    /* The version and key hash of the last entry that was indexed. The next update continues after
     * it. */
    fc_version version;
    struct fc_hash key_hash;
    /* The feed's version when it was last indexed to its end. */
    fc_version complete_version;
    /* How many of its entries had no content yet at that time, and were therefore skipped. */
    uint64_t missing;
};

/* Records that one entry had one name. */
struct row {
    uint64_t name;
    uint64_t key;  /* the first 8 bytes of H(key) */
    uint32_t feed; /* index into `feeds` */
    uint32_t next; /* 1 + the index of the next older row with this name, or 0 at the end */
};

/* STALE_ROWS_ALLOWED is a margin that keeps a small index from being rebuilt often; see
 * reset_if_stale. */
enum { STALE_ROWS_ALLOWED = 1024, FEEDS_MAX = 1 << 20 };

struct fc_name_index {
    pthread_mutex_t mutex; /* guards the members below */
    struct row *rows;
    struct fc_hash_table newest; /* the last row of each name */
    uint64_t hash_key[2];        /* secret, so that collisions cannot be crafted */
    size_t count, cap;           /* of `rows` */
    struct feed_progress *feeds;
    size_t feed_count, feed_cap;
    /* For fc_name_index_update_marked: the documents that it has indexed, and the epoch of the
     * search index that numbered them. */
    struct fc_docs *indexed_docs;
    uint64_t epoch;

    /* Set during an update. */
    struct fc_replica *replica;
    fc_name_index_extractor *names;
    void *ctx;
    struct fc_buf content;
    /* The monotonic time at which the update must stop. */
    uint64_t until_us;
    uint64_t entries; /* in the feeds that this update has visited */
    /* How many entries all updates have indexed since the last reset. A changed entry counts again,
     * so comparing this with `entries` shows how much of the index is stale. */
    uint64_t indexed_count;
    size_t feed;      /* the one being indexed */
    size_t next_feed; /* where select_feed starts its search */
};

enum fc_err fc_name_index_create(struct fc_name_index **out)
{
    struct fc_name_index *index = calloc(1, sizeof *index);
    *out = nullptr;
    enum fc_err err = index ? fc_entropy_fill(index->hash_key, sizeof index->hash_key) : FC_E_NOMEM;
    if (err != FC_OK || pthread_mutex_init(&index->mutex, nullptr) != 0) {
        free(index);
        return err != FC_OK ? err : FC_E_NOMEM;
    }
    *out = index;
    return FC_OK;
}

void fc_name_index_destroy(struct fc_name_index *index)
{
    if (index) {
        pthread_mutex_destroy(&index->mutex);
        fc_buf_finish(&index->content);
        free(index->rows);
        fc_hash_table_finish(&index->newest);
        free(index->feeds);
        fc_docs_destroy(index->indexed_docs);
        free(index);
    }
}

/* -- rows -------------------------------------------------------------------------------------- */

static uint32_t hash_of(const struct fc_name_index *index, uint64_t name)
{
    return (uint32_t)fc_quick_hash_keyed(index->hash_key, fc_span(&name, sizeof name), 0);
}

/* Returns 1 + the index of the newest row with this name, or 0 if there is none. */
static uint32_t newest_row(const struct fc_name_index *index, uint64_t name)
{
    struct fc_hash_probe probe = fc_hash_table_probe(&index->newest, hash_of(index, name));
    while (fc_hash_probe_next(&probe))
        if (index->rows[probe.value].name == name)
            return probe.value + 1;
    return 0;
}

enum fc_err fc_name_index_add(struct fc_name_index *index, uint64_t name,
                              const struct fc_hash *key_hash)
{
    if (index->count == FC_NAMES_MAX)
        return FC_OK;
    if (!fc_list_room(index->rows, index->count, index->cap) ||
        fc_hash_table_reserve(&index->newest, 1) != FC_OK) {
        return FC_E_NOMEM;
    }

    uint32_t hash = hash_of(index, name), previous = newest_row(index, name);
    if (previous > 0)
        fc_hash_table_remove(&index->newest, hash, previous - 1);
    index->rows[index->count] = (struct row){.name = name,
                                             .key = fc_get_be64(key_hash->b),
                                             .feed = (uint32_t)index->feed,
                                             .next = previous};
    fc_hash_table_add(&index->newest, hash, (uint32_t)index->count++);
    return FC_OK;
}

/* -- updating ---------------------------------------------------------------------------------- */

static bool has_no_content(enum fc_err err)
{
    return err == FC_E_MISSING || err == FC_E_WITHHELD || err == FC_E_CORRUPT;
}

/* Indexes one entry and records the progress. Stops the iteration with FC_E_AGAIN when the time is
 * up. */
static enum fc_err index_entry(void *ctx, const struct fc_entry *entry)
{
    struct fc_name_index *index = ctx;
    struct feed_progress *progress = &index->feeds[index->feed];
    enum fc_err err = FC_OK;
    index->indexed_count++;
    if (entry->state == FC_CONTENT_PRESENT) {
        fc_buf_clear(&index->content);
        err = fc_replica_content(index->replica, &progress->participant, &entry->key_hash,
                                 &index->content);
        if (err == FC_OK) {
            err = index->names(index->ctx, index, &progress->participant, entry,
                               fc_buf_span(&index->content));
        } else if (has_no_content(err)) {
            err = FC_OK;
        }
    }
    if (err == FC_OK) {
        progress->version = entry->version;
        progress->key_hash = entry->key_hash;
        err = fc_clock_mono_us() >= index->until_us ? FC_E_AGAIN : FC_OK;
    }
    return err;
}

/* Sets `index->feed` to the participant's feed, adding it if it is new. Feeds are visited in the
 * same order each time, apart from new ones, so the search starts after the previous one. */
static enum fc_err select_feed(struct fc_name_index *index, const struct fc_hash *participant)
{
    for (size_t i = 0; i < index->feed_count; i++) {
        size_t at = (index->next_feed + i) % index->feed_count;
        if (fc_hash_eq(&index->feeds[at].participant, participant)) {
            index->feed = at;
            index->next_feed = at + 1;
            return FC_OK;
        }
    }
    if (index->feed_count == FEEDS_MAX)
        return FC_E_BOUND;
    if (!fc_list_room(index->feeds, index->feed_count, index->feed_cap))
        return FC_E_NOMEM;
    index->feed = index->feed_count++;
    index->feeds[index->feed] = (struct feed_progress){.participant = *participant};
    return FC_OK;
}

static enum fc_err update_feed(void *ctx, const struct fc_feed *feed)
{
    struct fc_name_index *index = ctx;
    enum fc_err err = select_feed(index, &feed->participant);
    if (err != FC_OK)
        return err == FC_E_BOUND ? FC_OK : err; /* feeds beyond FEEDS_MAX are not indexed */

    struct feed_progress *progress = &index->feeds[index->feed];
    index->entries += feed->entries;
    if (feed->version < progress->complete_version || feed->missing < progress->missing) {
        /* The feed went back, or skipped contents have arrived: index it again from the start. */
        *progress = (struct feed_progress){.participant = feed->participant};
    }
    if (feed->version == progress->complete_version && feed->missing == progress->missing)
        return FC_OK;

    err = fc_replica_since(index->replica, &feed->participant, progress->version,
                           &progress->key_hash, index_entry, index);
    if (err == FC_OK) {
        progress->complete_version = feed->version;
        progress->missing = feed->missing;
    }
    return err;
}

static void reset(struct fc_name_index *index)
{
    fc_hash_table_clear(&index->newest);
    index->indexed_count = index->count = index->feed_count = 0;
    fc_docs_destroy(index->indexed_docs);
    index->indexed_docs = nullptr;
}

/* Changes and deletions leave stale rows. Once over twice as many entries have been indexed as now
 * exist, most rows are stale, so the index is emptied and the next update rebuilds it. */
static void reset_if_stale(struct fc_name_index *index)
{
    if (index->indexed_count / 2 > index->entries + STALE_ROWS_ALLOWED)
        reset(index);
}

static void begin_update(struct fc_name_index *index, struct fc_replica *replica, uint64_t until_us,
                         fc_name_index_extractor *names, void *ctx)
{
    pthread_mutex_lock(&index->mutex);
    index->replica = replica;
    index->names = names;
    index->ctx = ctx;
    index->until_us = until_us;
    index->entries = index->next_feed = 0;
}

static void end_update(struct fc_name_index *index)
{
    index->replica = nullptr;
    pthread_mutex_unlock(&index->mutex);
}

enum fc_err fc_name_index_update(struct fc_name_index *index, struct fc_replica *replica,
                                 uint64_t until_us, fc_name_index_extractor *names, void *ctx)
{
    begin_update(index, replica, until_us, names, ctx);
    enum fc_err err = fc_replica_feeds(replica, update_feed, index);
    if (err == FC_OK) {
        reset_if_stale(index);
        /* If the index has just been emptied, the caller must call again to refill it. */
        bool needs_rebuild = index->feed_count == 0 && index->entries > 0;
        if (needs_rebuild)
            err = FC_E_AGAIN;
    }
    end_update(index);
    return err;
}

/* Indexes one document of the search index. Returns FC_E_AGAIN after it if the time is up. */
static enum fc_err index_document(struct fc_name_index *index,
                                  const struct fc_query_matches *matches, uint32_t number)
{
    struct fc_query_document document;
    struct fc_buf entry_buf = {};
    struct fc_entry entry;
    enum fc_err err = fc_query_matches_from(matches, number, &document);
    index->next_feed = index->feed; /* neighbouring documents are usually of one feed */
    if (err == FC_OK)
        err = select_feed(index, &document.participant);
    if (err == FC_OK) {
        err = fc_replica_entry(index->replica, &document.participant, &document.key_hash,
                               &entry_buf, &entry);
    }
    if (err == FC_OK)
        err = index_entry(index, &entry);
    if (err == FC_OK || err == FC_E_AGAIN)
        fc_docs_add(index->indexed_docs, number);
    fc_buf_finish(&entry_buf);
    return err;
}

/* A changed entry gets a new document number, so the documents that were not seen yet are all that
 * has to be read. */
static enum fc_err index_new_documents(struct fc_name_index *index,
                                       const struct fc_query_matches *matches, struct fc_docs *docs)
{
    index->entries = fc_docs_count(docs);
    reset_if_stale(index);
    if (index->epoch != matches->epoch)
        reset(index);
    index->epoch = matches->epoch;
    if (!index->indexed_docs && !(index->indexed_docs = fc_docs_create()))
        return FC_E_NOMEM;

    fc_docs_minus(docs, index->indexed_docs);
    enum fc_err err = FC_OK;
    uint32_t number;
    for (uint32_t from = 0; err == FC_OK && fc_docs_up(docs, from, &number, 1); from = number + 1)
        err = index_document(index, matches, number);
    return err;
}

enum fc_err fc_name_index_update_marked(struct fc_name_index *index, struct fc_replica *replica,
                                        enum fc_access_mark mark, uint64_t until_us,
                                        fc_name_index_extractor *names, void *ctx)
{
    struct fc_query query;
    struct fc_query_matches all;
    struct fc_docs *docs = nullptr;
    fc_query_init(&query);
    enum fc_err err = fc_query_matches_open(replica, &query, &all);
    if (err != FC_OK)
        return err;
    err = fc_marked_find(&all, mark, &docs);
    if (err == FC_OK) {
        begin_update(index, replica, until_us, names, ctx);
        err = index_new_documents(index, &all, docs);
        end_update(index);
    }
    fc_docs_destroy(docs);
    fc_query_matches_close(&all);
    return err;
}

/* -- look-up ----------------------------------------------------------------------------------- */

/* `*cursor` is 1 + the index of the row returned last. The index may be rebuilt between calls. Some
 * rows are then repeated or skipped, but the iteration still ends. */
bool fc_name_index_next(struct fc_name_index *index, uint64_t name, uint32_t *cursor,
                        struct fc_name_index_candidate *out)
{
    pthread_mutex_lock(&index->mutex);
    uint32_t next = 0;
    if (*cursor == 0)
        next = newest_row(index, name);
    else if (*cursor <= index->count && index->rows[*cursor - 1].name == name)
        next = index->rows[*cursor - 1].next;
    if (next > 0) {
        const struct row *row = &index->rows[next - 1];
        *out = (struct fc_name_index_candidate){index->feeds[row->feed].participant, row->key};
        *cursor = next;
    }
    pthread_mutex_unlock(&index->mutex);
    return next > 0;
}

struct prefix_scan {
    const struct fc_name_index_candidate *candidate;
    fc_name_index_visitor *each;
    void *ctx;
    bool finished; /* past the entries with this hash prefix */
};

static enum fc_err visit_while_prefix_matches(void *ctx, const struct fc_entry *entry)
{
    struct prefix_scan *prefix_scan = ctx;
    prefix_scan->finished = fc_get_be64(entry->key_hash.b) != prefix_scan->candidate->key_prefix;
    if (prefix_scan->finished)
        return FC_E_CLOSED; /* only stops the iteration */
    return prefix_scan->each(prefix_scan->ctx, &prefix_scan->candidate->participant, entry);
}

enum fc_err fc_name_index_read_candidate(struct fc_replica *replica,
                                         const struct fc_name_index_candidate *candidate,
                                         fc_name_index_visitor *each, void *ctx)
{
    struct prefix_scan prefix_scan = {.candidate = candidate, .each = each, .ctx = ctx};
    struct fc_hash after; /* the greatest hash below this prefix */
    memset(after.b, 0xff, sizeof after.b);
    fc_put_be64(after.b, candidate->key_prefix - 1);
    enum fc_err err = fc_replica_entries(replica, &candidate->participant,
                                         candidate->key_prefix > 0 ? &after : nullptr,
                                         visit_while_prefix_matches, &prefix_scan);
    return prefix_scan.finished || err == FC_E_MISSING ? FC_OK : err;
}
