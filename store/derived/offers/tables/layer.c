/* The index holds a document's terms in one of two places (store/index/README.md). Those of a
 * recent document are in a single PENDING row. Later they are merged into bitmaps, such as the set
 * of visible ("seen") documents, and into columns. A layer combines both.
 *
 * Subjects have no bitmaps, only a column of hashes. A lookup by subject scans that column, until a
 * feed has had enough lookups to justify a hash table. */
#include "store/derived/offers/tables/layer.h"

#include "store/index/analyser/filter_values.h"
#include "store/index/postings/column_pages.h"
#include "store/util/sorted.h"

/* A visible document whose terms are not in the bitmaps and columns yet. */
struct unmerged {
    uint32_t doc, generation, subject;
};

/* A table of a feed's subjects costs about as much as this many scans of their column. */
enum { SCANS_BEFORE_TABLE = 32 };

/* The cache for lookups by subject in one feed. `layer->subjects` is an array of these. */
struct feed_subjects {
    uint32_t generation, lookups;
    struct fc_docs *visible;   /* the feed's visible documents */
    struct fc_hash_table docs; /* by subject, once there have been many lookups */
};

static const struct unmerged *unmerged_of(const struct fc_offer_layer *layer, size_t *count)
{
    *count = layer->unmerged.len / sizeof(struct unmerged);
    return (const struct unmerged *)(const void *)layer->unmerged.data;
}

/* Adds a document to the layer's sets from its PENDING row, if it is visible. */
static enum fc_err add_unmerged(struct fc_offer_layer *layer, uint32_t doc, struct fc_span row)
{
    struct fc_index_generation feed;
    struct fc_terms terms;
    uint32_t columns[FC_COLUMNS] = {};
    struct fc_span bytes;
    uint8_t tag;
    enum fc_err err = fc_terms_parse(row, &terms);
    if (err == FC_OK)
        err = fc_index_generation_get(layer->txn, terms.generation, &feed);
    if (err != FC_OK || !fc_index_seen(&feed, terms.version))
        return err == FC_E_MISSING ? FC_E_CORRUPT : err;

    fc_docs_add(layer->visible, doc);
    if (terms.status == FC_STATUS_ACTIVE)
        fc_docs_add(layer->active, doc);
    else if (terms.status == FC_STATUS_ENDED)
        fc_docs_add(layer->ended, doc);
    else if (terms.status == FC_STATUS_REVOKED)
        fc_docs_add(layer->revoked, doc);
    while (fc_terms_next(&terms.items, &tag, &bytes)) {
        /* The two marks are filter terms of a single byte. */
        const unsigned mark = tag == FC_TAG_FILTER && bytes.len == 1 ? bytes.data[0] : 0;
        if (mark == FC_FILTER_FOLLOW_UP)
            fc_docs_add(layer->follow_up, doc);
        else if (mark == FC_FILTER_SUPPORTING)
            fc_docs_add(layer->supporting, doc);
        else if (tag == FC_TAG_NUMBER)
            fc_terms_number(bytes, columns);
    }

    const struct unmerged item = {doc, terms.generation, columns[FC_COLUMN_SUBJECT]};
    fc_buf_append(&layer->unmerged, &item, sizeof item);
    return fc_buf_check(&layer->unmerged);
}

/* Reads the visible documents that have a facet or filter value, from the merged bitmaps. A bitmap
 * has one row for each chunk of 65,536 document numbers. Only chunks with visible documents are
 * read. */
static enum fc_err read_merged(struct fc_offer_layer *layer, uint8_t tag, struct fc_span value,
                               struct fc_docs *docs)
{
    enum fc_err err = FC_OK;
    for (uint32_t chunk = fc_docs_chunk(layer->visible, 0); chunk != UINT32_MAX && err == FC_OK;
         chunk = fc_docs_chunk(layer->visible, chunk + 1)) {
        const struct fc_index_key key = fc_index_key_item(tag, chunk, value);
        err = fc_index_docs_get(layer->txn, &key, chunk, docs);
    }
    fc_docs_and(docs, layer->visible);
    return err;
}

static enum fc_err read_status(struct fc_offer_layer *layer, enum fc_status status,
                               struct fc_docs *docs)
{
    return read_merged(layer, FC_TAG_FACET + FC_FACET_STATE, fc_span_str(fc_status_name(status)),
                       docs);
}

/* Fills the layer's sets: first from the merged bitmaps, and then from the PENDING rows. */
static enum fc_err read_sets(struct fc_offer_layer *layer)
{
    static const uint8_t seen[] = {FC_INDEX_SET, FC_SET_SEEN}, pending = FC_INDEX_PENDING;
    static constexpr uint8_t follow_up = FC_FILTER_FOLLOW_UP;
    static constexpr uint8_t supporting = FC_FILTER_SUPPORTING;
    enum fc_err err = fc_index_docs_all(layer->txn, fc_span(seen, sizeof seen), layer->visible);
    if (err == FC_OK)
        err = read_status(layer, FC_STATUS_ACTIVE, layer->active);
    if (err == FC_OK)
        err = read_status(layer, FC_STATUS_ENDED, layer->ended);
    if (err == FC_OK)
        err = read_status(layer, FC_STATUS_REVOKED, layer->revoked);
    if (err == FC_OK)
        err = read_merged(layer, FC_TAG_FILTER, fc_span(&follow_up, 1), layer->follow_up);
    if (err == FC_OK)
        err = read_merged(layer, FC_TAG_FILTER, fc_span(&supporting, 1), layer->supporting);
    if (err != FC_OK)
        return err;

    /* A PENDING row's key is one byte for its kind, followed by the document number. */
    struct fc_kv_scan scan = fc_kv_scan(layer->txn, FC_TABLE_INDEX, fc_span(&pending, 1));
    while (fc_kv_scan_next(&scan) && scan.key.len == 1 + sizeof(uint32_t))
        scan.err = add_unmerged(layer, fc_get_be32(scan.key.data + 1), scan.value);
    return fc_kv_scan_end(&scan);
}

enum fc_err fc_layer_open(struct fc_offer_layer *layer, struct fc_replica *replica)
{
    *layer = (struct fc_offer_layer){.replica = replica,
                                     .visible = fc_docs_create(),
                                     .active = fc_docs_create(),
                                     .ended = fc_docs_create(),
                                     .revoked = fc_docs_create(),
                                     .follow_up = fc_docs_create(),
                                     .supporting = fc_docs_create()};
    if (!layer->visible || !layer->active || !layer->ended || !layer->revoked ||
        !layer->follow_up || !layer->supporting)
        return FC_E_NOMEM;
    const enum fc_err err = fc_replica_read_begin(replica, &layer->read);
    if (err != FC_OK)
        return err;
    layer->txn = fc_index_view(replica->index, layer->read.txn, &layer->side);
    return read_sets(layer);
}

void fc_layer_close(struct fc_offer_layer *layer)
{
    struct feed_subjects *feeds = (struct feed_subjects *)(void *)layer->subjects.data;
    for (size_t i = 0; i < layer->subjects.len / sizeof *feeds; i++) {
        fc_docs_destroy(feeds[i].visible);
        fc_hash_table_finish(&feeds[i].docs);
    }
    if (layer->txn)
        fc_replica_read_end(&layer->read);
    fc_docs_destroy(layer->visible);
    fc_docs_destroy(layer->active);
    fc_docs_destroy(layer->ended);
    fc_docs_destroy(layer->revoked);
    fc_docs_destroy(layer->follow_up);
    fc_docs_destroy(layer->supporting);
    fc_buf_finish(&layer->unmerged);
    fc_buf_finish(&layer->subjects);
    fc_buf_finish(&layer->scratch);
    *layer = (struct fc_offer_layer){};
}

/* -- entries ----------------------------------------------------------------------------------- */

enum fc_err fc_layer_locate(struct fc_offer_layer *layer, uint32_t doc, struct fc_stored_entry *out)
{
    struct fc_index_doc location;
    struct fc_index_generation feed;
    enum fc_err err = fc_index_doc_get(layer->txn, doc, &location);
    if (err == FC_OK)
        err = fc_index_generation_get(layer->txn, location.generation, &feed);
    if (err != FC_OK)
        return err == FC_E_MISSING ? FC_E_CORRUPT : err;
    *out = (struct fc_stored_entry){.doc = doc,
                                    .generation = location.generation,
                                    .participant = feed.participant,
                                    .entry.key_hash = location.key_hash};
    return FC_OK;
}

/* A damaged content counts as none: `verify` reports it. */
static enum fc_err read_content(struct fc_offer_layer *layer, struct fc_arena *arena,
                                struct fc_stored_entry *out)
{
    struct fc_codec *codec;
    struct fc_span frame;
    enum fc_err err = fc_replica_codec(layer->replica, &codec);
    if (err == FC_OK)
        err = fc_entry_frame(layer->txn, out->generation, &out->entry, &frame);
    if (err != FC_OK || frame.len == 0)
        return err;

    fc_buf_clear(&layer->scratch);
    err = fc_content_unpack(codec, frame, (size_t)out->entry.size, &layer->scratch);
    if (err != FC_OK || layer->scratch.len == 0)
        return err == FC_E_NOMEM ? err : FC_OK;
    const char *copy = fc_arena_copy(arena, fc_buf_span(&layer->scratch));
    out->content = fc_span(copy, copy ? layer->scratch.len : 0);
    return copy ? FC_OK : FC_E_NOMEM;
}

enum fc_err fc_layer_read(struct fc_offer_layer *layer, uint32_t doc, size_t bytes_max,
                          struct fc_arena *arena, struct fc_stored_entry *out)
{
    enum fc_err err = fc_layer_locate(layer, doc, out);
    if (err != FC_OK)
        return err;

    const struct fc_hash key_hash = out->entry.key_hash;
    fc_buf_clear(&layer->scratch);
    err = fc_entry_get(layer->txn, out->generation, &key_hash, &layer->scratch, &out->entry);
    if (err != FC_OK)
        return err == FC_E_MISSING ? FC_E_CORRUPT : err;

    out->key = fc_arena_copy(arena, out->entry.key);
    out->entry.key.data = (const uint8_t *)out->key;
    out->entry.media_type.data = (const uint8_t *)fc_arena_copy(arena, out->entry.media_type);
    if (!out->key || !out->entry.media_type.data)
        return FC_E_NOMEM;
    if (out->entry.size <= bytes_max)
        return read_content(layer, arena, out);
    return FC_OK;
}

enum fc_err fc_layer_generation(struct fc_offer_layer *layer, const struct fc_hash *participant,
                                uint32_t *generation)
{
    struct fc_replica_row row;
    const enum fc_err err = fc_replica_row_get(layer->replica, participant, &row);
    *generation = err == FC_OK ? row.feed.generation : 0;
    return err == FC_E_MISSING ? FC_OK : err;
}

enum fc_err fc_layer_find(struct fc_offer_layer *layer, uint32_t generation,
                          const struct fc_hash *key_hash, uint32_t *doc)
{
    const enum fc_err err = fc_index_doc_find(layer->txn, generation, key_hash, doc);
    return err == FC_OK && !fc_docs_has(layer->visible, *doc) ? FC_E_MISSING : err;
}

enum fc_err fc_layer_feed_docs(struct fc_offer_layer *layer, uint32_t generation,
                               struct fc_docs **docs)
{
    const struct fc_index_key prefix = fc_index_key_doc(FC_INDEX_MERGED, generation);
    size_t count;
    const struct unmerged *unmerged = unmerged_of(layer, &count);
    *docs = fc_docs_create();
    if (!*docs)
        return FC_E_NOMEM;
    const enum fc_err err = fc_index_docs_all(layer->txn, fc_index_span(&prefix), *docs);
    fc_docs_and(*docs, layer->visible);
    for (size_t i = 0; i < count; i++)
        if (unmerged[i].generation == generation)
            fc_docs_add(*docs, unmerged[i].doc);
    return err;
}

/* -- subjects ---------------------------------------------------------------------------------- */

/* Caches the page of the subject column that was read last. */
struct column_page {
    uint32_t number; /* the page's number plus 1, or 0 if none has been read */
    struct fc_span values;
};

/* Reads the hash of a document's subject. Looks among the unmerged documents first, which are
 * sorted by number, and then in the column. */
static enum fc_err read_subject(struct fc_offer_layer *layer, struct column_page *page,
                                uint32_t doc, uint32_t *subject)
{
    size_t count;
    const struct unmerged *unmerged = unmerged_of(layer, &count);
    size_t at = count;
    if (count > 0 && doc >= unmerged[0].doc)
        at = fc_lower_bound(i, count, unmerged[i].doc < doc);
    *subject = 0;
    if (at < count && unmerged[at].doc == doc) {
        *subject = unmerged[at].subject;
        return FC_OK;
    }

    enum fc_err err = FC_OK;
    if (page->number != (doc / FC_COLUMN_PAGE) + 1) {
        page->number = (doc / FC_COLUMN_PAGE) + 1;
        err = fc_offer_row_get(layer->txn, fc_index_key_column(FC_COLUMN_SUBJECT, page->number - 1),
                               &page->values);
    }
    if (page->values.len > 0)
        return fc_column_page_value(page->values, doc, subject);
    return err;
}

enum fc_err fc_layer_subject(struct fc_offer_layer *layer, uint32_t doc, uint32_t *subject)
{
    return read_subject(layer, &(struct column_page){}, doc, subject);
}

static uint32_t find_in_table(const struct fc_hash_table *table, uint32_t subject,
                              uint32_t docs[FC_SAME_SUBJECT_MAX])
{
    struct fc_hash_probe probe = fc_hash_table_probe(table, subject);
    uint32_t count = 0;
    while (count < FC_SAME_SUBJECT_MAX && fc_hash_probe_next(&probe))
        docs[count++] = probe.value;
    return count;
}

static enum fc_err build_subject_table(struct fc_offer_layer *layer, struct feed_subjects *feed)
{
    struct column_page page = {};
    enum fc_err err = fc_hash_table_reserve(&feed->docs, fc_docs_count(feed->visible));
    for (struct fc_doc_walk walk = {.docs = feed->visible};
         err == FC_OK && fc_doc_walk_next(&walk);) {
        uint32_t subject, same[FC_SAME_SUBJECT_MAX];
        err = read_subject(layer, &page, walk.doc, &subject);
        if (subject != 0 && find_in_table(&feed->docs, subject, same) < FC_SAME_SUBJECT_MAX)
            fc_hash_table_add(&feed->docs, subject, walk.doc);
    }
    return err;
}

/* Adds the documents of one column page that have this subject. */
static enum fc_err scan_page(struct fc_offer_layer *layer, uint32_t page, uint32_t subject,
                             struct fc_docs *found)
{
    uint8_t scratch[FC_COLUMN_PAGE_BYTES];
    struct fc_span row;
    const enum fc_err err =
        fc_offer_row_get(layer->txn, fc_index_key_column(FC_COLUMN_SUBJECT, page), &row);
    if (row.len == 0)
        return err;
    const uint8_t *values = fc_column_page_values(row, scratch);
    if (!values)
        return FC_E_CORRUPT;
    /* Looking for the value's last byte with memchr is much faster than comparing every value. */
    const uint8_t *end = values + FC_COLUMN_PAGE_BYTES;
    for (const uint8_t *at = values; (at = memchr(at, (uint8_t)subject, (size_t)(end - at)));
         at++) {
        const size_t slot = (size_t)(at - values) / sizeof subject;
        if (fc_get_be32(values + (slot * sizeof subject)) == subject)
            fc_docs_add(found, (page * FC_COLUMN_PAGE) + (uint32_t)slot);
    }
    return FC_OK;
}

static enum fc_err scan_subjects(struct fc_offer_layer *layer, const struct feed_subjects *feed,
                                 uint32_t subject, uint32_t docs[FC_SAME_SUBJECT_MAX],
                                 uint32_t *count)
{
    struct fc_docs *found = fc_docs_create();
    size_t unmerged_count;
    const struct unmerged *unmerged = unmerged_of(layer, &unmerged_count);
    enum fc_err err = FC_OK;
    if (!found)
        return FC_E_NOMEM;

    /* Scan only the pages that hold a document of the feed. fc_docs_up advances `doc` to the feed's
     * first document at or after it. */
    uint32_t doc = 0;
    while (err == FC_OK && fc_docs_up(feed->visible, doc, &doc, 1) > 0) {
        const uint32_t page = doc / FC_COLUMN_PAGE;
        err = scan_page(layer, page, subject, found);
        doc = (page + 1) * FC_COLUMN_PAGE;
    }

    for (size_t i = 0; i < unmerged_count; i++)
        if (unmerged[i].subject == subject)
            fc_docs_add(found, unmerged[i].doc);
    fc_docs_and(found, feed->visible);
    *count = (uint32_t)fc_docs_up(found, 0, docs, FC_SAME_SUBJECT_MAX);
    fc_docs_destroy(found);
    return err;
}

/* Finds or creates a feed's cache entry. `*out` is valid until the next call. */
static enum fc_err get_feed_subjects(struct fc_offer_layer *layer, uint32_t generation,
                                     struct feed_subjects **out)
{
    struct feed_subjects *feeds = (struct feed_subjects *)(void *)layer->subjects.data;
    for (size_t i = 0; i < layer->subjects.len / sizeof *feeds; i++) {
        if (feeds[i].generation == generation) {
            *out = &feeds[i];
            return FC_OK;
        }
    }
    *out = (void *)fc_buf_extend(&layer->subjects, sizeof **out);
    if (!*out)
        return FC_E_NOMEM;
    **out = (struct feed_subjects){.generation = generation};
    return fc_layer_feed_docs(layer, generation, &(*out)->visible);
}

enum fc_err fc_layer_find_by_subject(struct fc_offer_layer *layer, uint32_t generation,
                                     uint32_t subject, uint32_t docs[FC_SAME_SUBJECT_MAX],
                                     uint32_t *count)
{
    struct feed_subjects *feed;
    enum fc_err err = get_feed_subjects(layer, generation, &feed);
    *count = 0;
    if (err != FC_OK || subject == 0)
        return err;
    if (++feed->lookups < SCANS_BEFORE_TABLE)
        return scan_subjects(layer, feed, subject, docs, count);
    if (feed->lookups == SCANS_BEFORE_TABLE)
        err = build_subject_table(layer, feed);
    *count = find_in_table(&feed->docs, subject, docs);
    return err;
}
