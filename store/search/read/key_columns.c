/* A document's short hash, the first four bytes of its key hash, is read from the index and never
 * changes. Its version is not in the index, and can change. There are two ways to get versions:
 * - If little has changed since the feed was cached, changed and new entries are looked up one by
 *   one.
 * - Otherwise all of the feed's rows in FC_TABLE_BYVER, which lists entries by version, are scanned
 *   and matched to documents by short hash. The few that this leaves undecided are then looked up.
 *
 * A feed is identified by its generation, the number of its stored copy. A chunk is a range of
 * 65,536 document numbers. */
#include "store/search/read/key_columns.h"

#include <stdlib.h>

static constexpr uint64_t AMBIGUOUS =
    UINT64_MAX; /* as a version: several rows have the document's short hash */

enum {
    PROBES_MAX = 8,
    BATCH = 32,       /* rows prefetched together, so that their cache misses overlap */
    PAGE_SLOTS = 512, /* hash table slots in a 4 KB page */
};

/* Offsets in a key of FC_TABLE_BYVER, which consists of generation, version and key hash. */
enum { VERSION_OFFSET = 4, KEY_HASH_OFFSET = 12 };

struct fc_key_feed {
    uint64_t hashes_commit, versions_commit; /* the commits for which each column is complete */
    /* The feed's version when the entries' versions were last cached, or 0 if they are not. */
    fc_version head;
};

/* The feed that is being cached, and its visible documents in ascending order. */
struct filling {
    struct fc_key_columns *columns;
    struct fc_search_run *run;
    uint32_t generation;
    uint32_t *docs;
    size_t count;
};

static uint32_t *hash_of(const struct filling *filling, uint32_t doc)
{
    return &filling->columns->chunks[doc / FC_DOCS_CHUNK]->hashes[doc % FC_DOCS_CHUNK];
}

static fc_version *version_of(const struct filling *filling, uint32_t doc)
{
    return &filling->columns->chunks[doc / FC_DOCS_CHUNK]->versions[doc % FC_DOCS_CHUNK];
}

static void clear_columns(struct fc_key_columns *columns)
{
    for (size_t i = 0; i < columns->chunk_count; i++)
        free(columns->chunks[i]);
    free((void *)columns->chunks);
    free(columns->feeds);
    fc_cache_claim_set(&columns->claim, 0);
    *columns = (struct fc_key_columns){};
}

static void drop_unused_chunks(struct fc_key_columns *columns, const struct fc_docs *seen)
{
    for (uint32_t i = 0; i < columns->chunk_count; i++) {
        /* fc_docs_chunk returns the first chunk from `i` on that has any of the documents. */
        if (columns->chunks[i] && fc_docs_chunk(seen, i) != i) {
            fc_cache_claim_set(&columns->claim, columns->claim.bytes - sizeof(struct fc_key_chunk));
            free(columns->chunks[i]);
            columns->chunks[i] = nullptr;
        }
    }
}

/* Extends a list with zeros, to at least `wanted` items. If out of memory, it returns NULL and
 * leaves the list unchanged. */
static void *grow_zeroed(void *list, size_t *count, size_t wanted, size_t item_bytes)
{
    if (wanted <= *count)
        return list;
    uint8_t *longer = realloc(list, wanted * item_bytes);
    if (longer) {
        memset(longer + *count * item_bytes, 0, (wanted - *count) * item_bytes);
        *count = wanted;
    }
    return longer;
}

static enum fc_err add_chunk(struct fc_key_columns *columns, uint32_t chunk)
{
    void *chunks = grow_zeroed((void *)columns->chunks, &columns->chunk_count, (size_t)chunk + 1,
                               sizeof(struct fc_key_chunk *));
    if (!chunks)
        return FC_E_NOMEM;
    columns->chunks = (struct fc_key_chunk **)chunks;
    if (columns->chunks[chunk])
        return FC_OK;
    columns->chunks[chunk] = calloc(1, sizeof(struct fc_key_chunk));
    if (!columns->chunks[chunk])
        return FC_E_NOMEM;
    fc_cache_claim_set(&columns->claim, columns->claim.bytes + sizeof(struct fc_key_chunk));
    return FC_OK;
}

/* Fills in filling->docs with the feed's documents that are visible (in `run->seen`), and allocates
 * their chunks. */
static enum fc_err list_docs(struct filling *filling)
{
    struct fc_docs *feed_docs = fc_docs_create();
    if (!feed_docs)
        return FC_E_NOMEM;
    enum fc_err err = fc_run_generation(filling->run, filling->generation, feed_docs);
    if (err == FC_OK) {
        fc_docs_and(feed_docs, filling->run->seen);
        filling->docs = calloc(fc_docs_count(feed_docs) + 1, sizeof *filling->docs);
        err = filling->docs ? FC_OK : FC_E_NOMEM;
    }
    if (err == FC_OK)
        filling->count = fc_docs_up(feed_docs, 0, filling->docs, fc_docs_count(feed_docs));

    uint32_t chunk = fc_docs_chunk(feed_docs, 0);
    while (err == FC_OK && chunk != UINT32_MAX) {
        err = add_chunk(filling->columns, chunk);
        chunk = fc_docs_chunk(feed_docs, chunk + 1);
    }
    fc_docs_destroy(feed_docs);
    return err;
}

/* Reads the short hashes that are not cached yet. One index row, a "page", holds the records of
 * FC_DOC_PAGE consecutive documents, so it is fetched once for all of them. */
static enum fc_err read_hashes(const struct filling *filling)
{
    struct fc_span row = {};
    struct fc_index_doc location;
    uint32_t page = UINT32_MAX;
    for (size_t i = 0; i < filling->count; i++) {
        uint32_t doc = filling->docs[i];
        if (*hash_of(filling, doc) != 0)
            continue;
        enum fc_err err = FC_OK;
        if (doc / FC_DOC_PAGE != page)
            err = fc_run_row(filling->run, doc, &row);
        if (err == FC_OK)
            err = fc_index_doc_parse(row, doc, &location);
        if (err != FC_OK)
            return err;
        page = doc / FC_DOC_PAGE;
        *hash_of(filling, doc) = fc_get_be32(location.key_hash.b);
        filling->columns->reads++;
    }
    return FC_OK;
}

/* Starts a scan of the feed's entries in order of version, beginning at `from`. The scan stays
 * within the keys that share the first VERSION_OFFSET bytes, which are the generation. `key` must
 * outlive the scan. */
static struct fc_kv_scan scan_versions(const struct filling *filling, fc_version from,
                                       struct fc_version_key *key)
{
    *key = fc_version_key(filling->generation, from, &(struct fc_hash){{0}});
    return fc_kv_scan_from(filling->run->read.txn, FC_TABLE_BYVER, fc_span(key->b, sizeof key->b),
                           VERSION_OFFSET);
}

/* Updates the entries that changed after a version: a change of status gives an entry a new
 * version, but no new document. Returns FC_E_BOUND if there are more than `lookups_max`. */
static enum fc_err update_changed_versions(const struct filling *filling, fc_version after,
                                           uint32_t lookups_max)
{
    const struct fc_key_columns *columns = filling->columns;
    struct fc_version_key key;
    struct fc_hash key_hash;
    uint32_t doc;
    struct fc_kv_scan scan = scan_versions(filling, after + 1, &key);
    while (fc_kv_scan_next(&scan) && scan.key.len == sizeof key.b) {
        filling->columns->reads++;
        if (lookups_max == 0) {
            scan.err = FC_E_BOUND;
            break;
        }
        lookups_max--;

        memcpy(key_hash.b, scan.key.data + KEY_HASH_OFFSET, sizeof key_hash);
        scan.err = fc_index_doc_find(filling->run->txn, filling->generation, &key_hash, &doc);
        if (scan.err == FC_OK && doc / FC_DOCS_CHUNK < columns->chunk_count &&
            columns->chunks[doc / FC_DOCS_CHUNK])
            *version_of(filling, doc) = fc_get_be64(scan.key.data + VERSION_OFFSET);
        if (scan.err == FC_E_MISSING) /* not every entry is indexed */
            scan.err = FC_OK;
    }
    return fc_kv_scan_end(&scan);
}

/* A slot of the table from short key hashes to documents, which uses linear probing. */
struct slot {
    uint32_t hash, doc; /* the slot is free if `hash` is 0 */
};

/* Scales the hash to the table's size, which keeps the slots in order of hash. */
static struct slot *first_slot(struct slot *slots, size_t slot_count, uint32_t hash)
{
    return &slots[(uint64_t)hash * slot_count >> 32];
}

/* Returns the slot that has this hash, or a free one, or NULL if PROBES_MAX find neither. */
static struct slot *find_slot(struct slot *slots, size_t slot_count, uint32_t hash)
{
    struct slot *slot = first_slot(slots, slot_count, hash);
    for (unsigned i = 0; i < PROBES_MAX; i++, slot++)
        if (slot->hash == hash || slot->hash == 0)
            return slot;
    return nullptr;
}

/* Reads up to BATCH rows from the scan, and caches each row's version for the document with the
 * same short hash. The first loop reads the rows, the second finds where each version belongs, and
 * the third stores it. Each loop prefetches the memory that the next one needs. Returns false at
 * the end of the scan. */
static bool join_batch(const struct filling *filling, struct slot *slots, size_t slot_count,
                       struct fc_kv_scan *scan)
{
    struct {
        uint32_t hash;
        fc_version version, *cached;
    } rows[BATCH];
    size_t row_count = 0;
    for (; row_count < BATCH && fc_kv_scan_next(scan); row_count++) {
        rows[row_count].version = fc_get_be64(scan->key.data + VERSION_OFFSET);
        rows[row_count].hash = fc_get_be32(scan->key.data + KEY_HASH_OFFSET);
        __builtin_prefetch(first_slot(slots, slot_count, rows[row_count].hash));
    }

    for (size_t i = 0; i < row_count; i++) {
        const struct slot *slot = find_slot(slots, slot_count, rows[i].hash);
        rows[i].cached = slot && slot->hash ? version_of(filling, slot->doc) : nullptr;
        __builtin_prefetch(rows[i].cached);
    }

    /* join_versions has cleared the versions, so one that is set came from another row with the
     * same short hash. */
    for (size_t i = 0; i < row_count; i++)
        if (rows[i].cached)
            *rows[i].cached = *rows[i].cached ? AMBIGUOUS : rows[i].version;
    filling->columns->reads += row_count;
    return row_count == BATCH;
}

/* Reads all versions with a hash join. It first builds a table from short hash to document. It then
 * scans the feed's FC_TABLE_BYVER rows, and gives each row's version to the document with the same
 * short hash. Within one version the rows are in order of hash, and so is the table, which makes
 * the accesses sequential. After a collision, a document's version may be left 0 or AMBIGUOUS;
 * look_up_versions resolves those. */
static enum fc_err join_versions(const struct filling *filling)
{
    size_t slot_count = 2 * filling->count;
    struct slot *slots = calloc(slot_count + PROBES_MAX, sizeof *slots);
    struct fc_version_key key;
    if (!slots)
        return FC_E_NOMEM;
    /* Write to each page of memory first. Reading a fresh page before writing it would cause two
     * page faults. */
    for (size_t i = 0; i < slot_count; i += PAGE_SLOTS)
        ((volatile struct slot *)slots)[i].hash = 0;

    for (size_t i = 0; i < filling->count; i++) {
        const struct slot item = {*hash_of(filling, filling->docs[i]), filling->docs[i]};
        if (i + BATCH < filling->count)
            __builtin_prefetch(
                first_slot(slots, slot_count, *hash_of(filling, filling->docs[i + BATCH])));
        struct slot *slot = find_slot(slots, slot_count, item.hash);
        if (slot)
            *slot = item;
        *version_of(filling, item.doc) = 0;
    }

    struct fc_kv_scan scan = scan_versions(filling, 0, &key);
    for (bool more = true; more;)
        more = join_batch(filling, slots, slot_count, &scan);
    free(slots);
    return fc_kv_scan_end(&scan);
}

/* Reads the entries whose versions are still unknown. Returns FC_E_BOUND if there are more than
 * `lookups_max`. */
static enum fc_err look_up_versions(const struct filling *filling, size_t lookups_max)
{
    struct fc_index_doc location;
    struct fc_entry entry;
    for (size_t i = 0; i < filling->count; i++) {
        fc_version *version = version_of(filling, filling->docs[i]);
        if (*version != 0 && *version != AMBIGUOUS)
            continue;
        if (lookups_max == 0)
            return FC_E_BOUND;
        lookups_max--;

        enum fc_err err = fc_run_doc(filling->run, filling->docs[i], &location);
        if (err == FC_OK)
            err = fc_run_entry(filling->run, &location, &entry);
        if (err != FC_OK)
            return err;
        *version = entry.version;
        filling->columns->reads++;
    }
    return FC_OK;
}

/* Updates the versions one by one if the feed was cached before and few have changed. FC_E_BOUND
 * from that attempt means too many changes, and all versions are then read again. */
static enum fc_err read_versions(const struct filling *filling, fc_version cached_head,
                                 fc_version head, uint32_t lookups_max)
{
    if (cached_head != 0 && cached_head <= head) {
        enum fc_err err = update_changed_versions(filling, cached_head, lookups_max);
        if (err == FC_OK)
            err = look_up_versions(filling, lookups_max);
        if (err != FC_E_BOUND)
            return err;
    }
    enum fc_err err = join_versions(filling);
    if (err != FC_OK)
        return err;
    return look_up_versions(filling, SIZE_MAX);
}

enum fc_err fc_key_columns_fill(struct fc_key_columns *columns, struct fc_search_run *run,
                                uint32_t generation, fc_version head, bool with_versions,
                                uint32_t lookups_max)
{
    struct filling filling = {.columns = columns, .run = run, .generation = generation};
    struct fc_key_feed *feeds =
        grow_zeroed(columns->feeds, &columns->feed_count, (size_t)generation + 1, sizeof *feeds);
    if (!feeds)
        return FC_E_NOMEM;
    columns->feeds = feeds;
    struct fc_key_feed *feed = &feeds[generation];
    /* Nothing is to be done if the columns are complete for the commit being searched. Its number
     * is 0 if the data may still change. */
    if (run->number > 0 &&
        run->number == (with_versions ? feed->versions_commit : feed->hashes_commit))
        return FC_OK;

    enum fc_err err = list_docs(&filling);
    if (err == FC_OK)
        err = read_hashes(&filling);
    feed->hashes_commit = err == FC_OK ? run->number : 0;
    if (err == FC_OK && with_versions) {
        err = read_versions(&filling, feed->head, head, lookups_max);
        feed->head = err == FC_OK ? head : 0;
        feed->versions_commit = err == FC_OK ? run->number : 0;
    }
    free(filling.docs);
    return err;
}

enum fc_err fc_key_columns_open(struct fc_search_run *run, struct fc_key_columns **out)
{
    if (!run->memory->keys)
        run->memory->keys = calloc(1, sizeof *run->memory->keys);
    struct fc_key_columns *columns = *out = run->memory->keys;
    if (!columns)
        return FC_E_NOMEM;
    if (columns->epoch != run->index->epoch || columns->commit == 0 || run->number == 0)
        clear_columns(columns);
    columns->claim.budget = run->replica->budget;
    columns->epoch = run->index->epoch;
    columns->commit = run->number;
    drop_unused_chunks(columns, run->seen);
    return FC_OK;
}

void fc_key_columns_destroy(struct fc_key_columns *columns)
{
    if (columns)
        clear_columns(columns);
    free(columns);
}
