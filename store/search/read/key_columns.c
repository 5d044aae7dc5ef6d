#include "store/search/read/key_columns.h"

#include <stdlib.h>

#define AMBIGUOUS UINT64_MAX /* as a version: several rows have the document's short hash */
enum {
    PROBES = 8,
    BATCH = 32,       /* cache misses that overlap */
    PAGE_SLOTS = 512, /* in 4 KB */
};

struct fc_key_feed {
    uint64_t hashed, dated; /* the commits for which the hashes and the versions are complete */
    fc_version head;        /* up to which changes of status have been noticed */
};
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

void fc_key_columns_finish(struct fc_key_columns *columns)
{
    for (size_t i = 0; i < columns->chunk_count; i++)
        free(columns->chunks[i]);
    free((void *)columns->chunks);
    free(columns->feeds);
    fc_cache_claim_set(&columns->claim, 0);
    *columns = (struct fc_key_columns){0};
}

void fc_key_columns_trim(struct fc_key_columns *columns, const struct fc_docs *seen)
{
    for (uint32_t i = 0; i < columns->chunk_count; i++) {
        if (columns->chunks[i] && fc_docs_chunk(seen, i) != i) {
            fc_cache_claim_set(&columns->claim, columns->claim.bytes - sizeof(struct fc_key_chunk));
            free(columns->chunks[i]);
            columns->chunks[i] = NULL;
        }
    }
}

/* Extends a list with zeros, to have at least `wanted` items. NULL: no memory; it is unchanged. */
static void *extend(void *list, size_t *count, size_t wanted, size_t item_bytes)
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
    void *chunks = extend((void *)columns->chunks, &columns->chunk_count, (size_t)chunk + 1,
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

static enum fc_err list_docs(struct filling *filling)
{
    struct fc_docs *own = fc_docs_create();
    enum fc_err err = own ? fc_run_generation(filling->run, filling->generation, own) : FC_E_NOMEM;
    if (err == FC_OK) {
        fc_docs_and(own, filling->run->seen);
        filling->docs = calloc(fc_docs_count(own) + 1, sizeof *filling->docs);
        err = filling->docs ? FC_OK : FC_E_NOMEM;
    }
    if (err == FC_OK)
        filling->count = fc_docs_up(own, 0, filling->docs, fc_docs_count(own));
    for (uint32_t chunk = 0; err == FC_OK && (chunk = fc_docs_chunk(own, chunk)) != UINT32_MAX;)
        err = add_chunk(filling->columns, chunk++);
    fc_docs_destroy(own);
    return err;
}

static enum fc_err read_hashes(const struct filling *filling)
{
    struct fc_span row = {0};
    struct fc_index_doc place;
    uint32_t page = UINT32_MAX;
    for (size_t i = 0; i < filling->count; i++) {
        uint32_t doc = filling->docs[i];
        if (*hash_of(filling, doc) != 0)
            continue;
        enum fc_err err = doc / FC_DOC_PAGE == page ? FC_OK : fc_run_row(filling->run, doc, &row);
        err = err == FC_OK ? fc_index_doc_parse(row, doc, &place) : err;
        if (err != FC_OK)
            return err;
        page = doc / FC_DOC_PAGE;
        *hash_of(filling, doc) = fc_get_be32(place.key_hash.b);
        filling->columns->reads++;
    }
    return FC_OK;
}

static struct fc_kv_scan scan_versions(const struct filling *filling, fc_version from,
                                       struct fc_version_key *key)
{
    *key = fc_version_key(filling->generation, from, &(struct fc_hash){{0}});
    return fc_kv_scan_from(filling->run->read.txn, FC_TABLE_BYVER, fc_span(key->b, sizeof key->b),
                           4);
}

/* A change of status gives an entry a new version, but no new document. FC_E_BOUND: too many. */
static enum fc_err note_changes(const struct filling *filling, fc_version after, uint32_t few)
{
    const struct fc_key_columns *columns = filling->columns;
    struct fc_version_key key;
    struct fc_hash key_hash;
    uint32_t doc;
    struct fc_kv_scan scan = scan_versions(filling, after + 1, &key);
    while (fc_kv_scan_next(&scan) && scan.key.len == sizeof key.b) {
        filling->columns->reads++;
        memcpy(key_hash.b, scan.key.data + 12, sizeof key_hash);
        scan.err = few-- == 0
                       ? FC_E_BOUND
                       : fc_index_doc_find(filling->run->txn, filling->generation, &key_hash, &doc);
        if (scan.err == FC_OK && doc / FC_DOCS_CHUNK < columns->chunk_count &&
            columns->chunks[doc / FC_DOCS_CHUNK])
            *version_of(filling, doc) = fc_get_be64(scan.key.data + 4);
        scan.err = scan.err == FC_E_MISSING ? FC_OK : scan.err; /* not every entry is indexed */
    }
    return fc_kv_scan_end(&scan);
}

struct slot {
    uint32_t hash, doc; /* hash 0: free */
};

static struct slot *first_slot(struct slot *slots, size_t count, uint32_t hash)
{
    return &slots[(uint64_t)hash * count >> 32];
}

/* The slot that has this hash, or a free one; NULL: neither is near. */
static struct slot *find_slot(struct slot *slots, size_t count, uint32_t hash)
{
    struct slot *slot = first_slot(slots, count, hash);
    for (unsigned i = 0; i < PROBES; i++, slot++)
        if (slot->hash == hash || slot->hash == 0)
            return slot;
    return NULL;
}

/* Joins the scan's next rows, and prefetches what each stage needs. False: they were the last. */
static bool join_batch(const struct filling *filling, struct slot *slots, size_t count,
                       struct fc_kv_scan *scan)
{
    struct {
        uint32_t hash;
        fc_version version, *cached;
    } rows[BATCH];
    size_t got = 0;
    for (; got < BATCH && fc_kv_scan_next(scan); got++) {
        rows[got].version = fc_get_be64(scan->key.data + 4);
        rows[got].hash = fc_get_be32(scan->key.data + 12);
        __builtin_prefetch(first_slot(slots, count, rows[got].hash));
    }
    for (size_t i = 0; i < got; i++) {
        const struct slot *slot = find_slot(slots, count, rows[i].hash);
        rows[i].cached = slot && slot->hash ? version_of(filling, slot->doc) : NULL;
        __builtin_prefetch(rows[i].cached);
    }
    for (size_t i = 0; i < got; i++)
        if (rows[i].cached)
            *rows[i].cached = *rows[i].cached ? AMBIGUOUS : rows[i].version;
    filling->columns->reads += got;
    return got == BATCH;
}

/* Joins the feed's rows by version with its documents, by their short hashes. Within a version the
 * rows are in order of hash, and so is the table. A document may be left without a version. */
static enum fc_err join_versions(const struct filling *filling)
{
    size_t count = 2 * filling->count;
    struct slot *slots = calloc(count + PROBES, sizeof *slots);
    struct fc_version_key key;
    if (!slots)
        return FC_E_NOMEM;
    /* Reading a fresh page before writing it would fault twice. */
    for (size_t i = 0; i < count; i += PAGE_SLOTS)
        ((volatile struct slot *)slots)[i].hash = 0;
    for (size_t i = 0; i < filling->count; i++) {
        const struct slot own = {*hash_of(filling, filling->docs[i]), filling->docs[i]};
        if (i + BATCH < filling->count)
            __builtin_prefetch(
                first_slot(slots, count, *hash_of(filling, filling->docs[i + BATCH])));
        struct slot *slot = find_slot(slots, count, own.hash);
        if (slot)
            *slot = own;
        *version_of(filling, own.doc) = 0;
    }
    struct fc_kv_scan scan = scan_versions(filling, 0, &key);
    for (bool more = true; more;)
        more = join_batch(filling, slots, count, &scan);
    free(slots);
    return fc_kv_scan_end(&scan);
}

/* FC_E_BOUND: more than `few` versions are unknown. */
static enum fc_err look_up_versions(const struct filling *filling, size_t few)
{
    struct fc_index_doc place;
    struct fc_entry entry;
    for (size_t i = 0; i < filling->count; i++) {
        fc_version *version = version_of(filling, filling->docs[i]);
        if (*version != 0 && *version != AMBIGUOUS)
            continue;
        enum fc_err err =
            few-- == 0 ? FC_E_BOUND : fc_run_doc(filling->run, filling->docs[i], &place);
        err = err == FC_OK ? fc_run_entry(filling->run, &place, &entry) : err;
        if (err != FC_OK)
            return err;
        *version = entry.version;
        filling->columns->reads++;
    }
    return FC_OK;
}

static enum fc_err read_versions(const struct filling *filling, fc_version known, fc_version head,
                                 uint32_t few)
{
    enum fc_err err = known == 0 || known > head ? FC_E_BOUND : note_changes(filling, known, few);
    err = err == FC_OK ? look_up_versions(filling, few) : err;
    if (err != FC_E_BOUND)
        return err;
    err = join_versions(filling);
    return err == FC_OK ? look_up_versions(filling, SIZE_MAX) : err;
}

enum fc_err fc_key_columns_fill(struct fc_key_columns *columns, struct fc_search_run *run,
                                uint32_t generation, fc_version head, bool versions, uint32_t few)
{
    struct filling filling = {.columns = columns, .run = run, .generation = generation};
    struct fc_key_feed *feeds =
        extend(columns->feeds, &columns->feed_count, (size_t)generation + 1, sizeof *feeds);
    if (!feeds)
        return FC_E_NOMEM;
    columns->feeds = feeds;
    struct fc_key_feed *feed = &feeds[generation];
    if (run->number > 0 && run->number == (versions ? feed->dated : feed->hashed))
        return FC_OK;
    enum fc_err err = list_docs(&filling);
    err = err == FC_OK ? read_hashes(&filling) : err;
    feed->hashed = err == FC_OK ? run->number : 0;
    if (err == FC_OK && versions) {
        err = read_versions(&filling, feed->head, head, few);
        feed->head = err == FC_OK ? head : 0;
        feed->dated = err == FC_OK ? run->number : 0;
    }
    free(filling.docs);
    return err;
}
