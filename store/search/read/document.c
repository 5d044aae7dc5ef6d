/* Reading the documents of hits, through the hit cache. */
#include <string.h>

#include "store/search/read/joint_search.h"
#include "store/util/simd.h"
#include "store/util/text.h"

/* -- reading from the store -------------------------------------------------------------------- */

struct wanted {
    struct fc_search_run *run;
    const uint32_t *docs; /* of the run that was asked; those of other parts are skipped */
    const struct fc_search_run *asked;
};

static struct fc_span page_key(const void *ctx, size_t index, uint8_t room[FC_KV_KEY_BYTES_MAX])
{
    const struct wanted *wanted = ctx;
    uint32_t doc = wanted->docs[index];
    if (fc_run_locate(wanted->asked, &doc) != wanted->run)
        return (struct fc_span){0};
    struct fc_index_key key = fc_index_key_page(doc);
    return fc_span(memcpy(room, key.b, key.len), key.len);
}

static struct fc_span entry_key(const void *ctx, size_t index, uint8_t room[FC_KV_KEY_BYTES_MAX])
{
    const struct wanted *wanted = ctx;
    struct fc_index_doc place;
    uint32_t doc = wanted->docs[index];
    if (fc_run_locate(wanted->asked, &doc) != wanted->run ||
        fc_run_doc(wanted->run, doc, &place) != FC_OK)
        return (struct fc_span){0}; /* the error is reported when it is read */
    struct fc_entry_key key = fc_entry_key(place.generation, &place.key_hash);
    return fc_span(memcpy(room, key.b, sizeof key.b), sizeof key.b);
}

void fc_run_prefetch_docs(struct fc_search_run *run, const uint32_t *docs, size_t count,
                          bool contents)
{
    for (uint32_t i = 0; i < run->part_count; i++) {
        const struct wanted wanted = {run->parts[i], docs, run};
        const struct fc_kv_keys pages = {count, &wanted, page_key};
        const struct fc_kv_keys entries = {count, &wanted, entry_key};
        fc_kv_prefetch(wanted.run->txn, FC_TABLE_INDEX, &pages);
        fc_kv_prefetch(wanted.run->txn, FC_TABLE_ENTRY, &entries);
        if (contents)
            fc_kv_prefetch(wanted.run->txn, FC_TABLE_CONTENT, &entries);
    }
}

enum fc_err fc_run_entry(struct fc_search_run *run, const struct fc_index_doc *place,
                         struct fc_entry *entry)
{
    struct fc_entry_key key = fc_entry_key(place->generation, &place->key_hash);
    struct fc_span row;
    enum fc_err err = fc_kv_get(run->txn, FC_TABLE_ENTRY, fc_span(key.b, sizeof key.b), &row);
    return err == FC_OK ? fc_entry_parse(&place->key_hash, row, entry) : err;
}

static enum fc_err read_content(struct fc_search_run *run, const struct fc_index_doc *place,
                                const struct fc_entry *entry, struct fc_buf *plain)
{
    struct fc_entry_key key = fc_entry_key(place->generation, &place->key_hash);
    struct fc_codec *codec;
    struct fc_span frame;
    fc_buf_clear(plain);
    enum fc_err err = fc_replica_codec(run->replica, &codec);
    if (err != FC_OK || entry->state != FC_CONTENT_PRESENT)
        return err;
    err = fc_kv_get(run->txn, FC_TABLE_CONTENT, fc_span(key.b, sizeof key.b), &frame);
    if (err == FC_OK)
        err = fc_content_unpack(codec, frame, (size_t)entry->size, plain);
    if (err == FC_E_NOMEM)
        return err;
    if (err != FC_OK) /* a damaged document: fc_replica_verify reports it */
        fc_buf_clear(plain);
    return FC_OK;
}

static enum fc_err read_extras(struct fc_search_run *run, uint32_t doc,
                               const struct fc_index_doc *place, struct fc_run_text *text)
{
    return fc_offer_extras_of_doc(run->replica, run->txn, doc, place->generation, &place->key_hash,
                                  &text->extras);
}

void fc_run_text_finish(struct fc_run_text *text)
{
    fc_buf_finish(&text->plain);
    fc_offer_extras_finish(&text->extras);
}

enum fc_err fc_run_content(struct fc_search_run *run, uint32_t doc, struct fc_run_text *text)
{
    struct fc_index_doc place;
    struct fc_entry entry;
    run = fc_run_locate(run, &doc);
    enum fc_err err = fc_run_doc(run, doc, &place);
    if (err == FC_OK)
        err = fc_run_entry(run, &place, &entry);
    if (err == FC_OK)
        err = read_content(run, &place, &entry, &text->plain);
    if (err == FC_OK)
        err = read_extras(run, doc, &place, text);
    return err == FC_E_MISSING ? FC_E_CORRUPT : err;
}

enum fc_err fc_run_text_read(const struct fc_run_text *text, struct fc_document *out,
                             void (*each)(void *ctx, const struct fc_document_text *text),
                             void *ctx)
{
    const struct fc_document_extras extras = {.supplement = fc_buf_span(&text->extras.supplement)};
    if (text->plain.len == 0)
        return FC_E_MISSING;
    return fc_document_index_cached(NULL, fc_buf_span(&text->plain), &extras, out, each, ctx);
}

/* The commitments of the linked entries stand for their statements. */
static struct fc_hash cache_key(const struct fc_entry *entry, struct fc_span supplement)
{
    struct fc_linked_entry linked;
    struct fc_hasher hasher;
    if (supplement.len == 0)
        return entry->commitment;
    fc_hasher_init(&hasher, "fedcat.linked.1");
    fc_hasher_add(&hasher, fc_span(entry->commitment.b, sizeof entry->commitment.b));
    while (fc_supplement_next(&supplement, &linked)) {
        const uint32_t lengths[] = {(uint32_t)linked.iri.len, (uint32_t)linked.statements.len};
        fc_hasher_add(&hasher, fc_span(lengths, sizeof lengths));
        fc_hasher_add(&hasher, linked.iri);
        fc_hasher_add(&hasher, fc_span(linked.commitment.b, sizeof linked.commitment.b));
    }
    return fc_hasher_end(&hasher);
}

enum fc_err fc_run_cached_hit(struct fc_search_run *run, uint32_t doc,
                              const struct fc_index_doc *place, const struct fc_entry *entry,
                              struct fc_run_text *text, const struct fc_cached_hit **cached)
{
    struct fc_query_memory *memory = run->memory;
    *cached = NULL;
    if (entry->state != FC_CONTENT_PRESENT)
        return FC_OK;
    if (!memory->cache)
        memory->cache = fc_hit_cache_create(run->replica->budget);
    enum fc_err err = memory->cache ? read_extras(run, doc, place, text) : FC_E_NOMEM;
    if (err != FC_OK)
        return err;
    const struct fc_span supplement = fc_buf_span(&text->extras.supplement);
    const struct fc_hash key = cache_key(entry, supplement);
    *cached = fc_hit_cache_find(memory->cache, &key);
    if (*cached)
        return FC_OK;
    err = read_content(run, place, entry, &text->plain);
    if (err == FC_OK && text->plain.len > 0)
        err = fc_hit_cache_read(memory->cache, &key, fc_buf_span(&text->plain), supplement, cached);
    return err == FC_E_MISSING ? FC_E_CORRUPT : err;
}

/* One document's display fields. */
static enum fc_err hit_at(struct fc_search_run *run, uint32_t doc,
                          const struct fc_cached_hit **cached)
{
    struct fc_run_text text = {0};
    struct fc_index_doc place;
    struct fc_entry entry;
    *cached = NULL;
    run = fc_run_locate(run, &doc);
    enum fc_err err = fc_run_doc(run, doc, &place);
    if (err == FC_OK)
        err = fc_run_entry(run, &place, &entry);
    if (err == FC_OK)
        err = fc_run_cached_hit(run, doc, &place, &entry, &text, cached);
    fc_run_text_finish(&text);
    return err == FC_E_MISSING ? FC_E_CORRUPT : err;
}

/* -- its name ---------------------------------------------------------------------------------- */

/* The length of the prefix that is already single-line ASCII, up to the end of a word. */
static size_t plain_line(struct fc_span text, size_t max)
{
    size_t len = 0;
    max = text.len < max ? text.len : max;
    for (; len + 16 < max && text.data[0] != ' '; len += 16) {
        const fc_simd bytes = fc_simd_at(text.data + len), next = fc_simd_at(text.data + len + 1);
        if (fc_simd_first((fc_simd)((bytes - ' ' >= 0x7f - ' ') | ((bytes | next) == ' '))) < 16)
            break;
    }
    for (uint8_t last = len > 0 ? text.data[len - 1] : ' '; len < max; last = text.data[len++])
        if (((uint8_t)(text.data[len] - ' ') >= 0x7f - ' ') | ((text.data[len] | last) == ' '))
            break;
    while (len > 0 && text.data[--len] != ' ') {
    }
    return len;
}

/* Makes one line without control characters, of at most `max` bytes. It is cut between words, so
 * that copied text can be searched for, or else between characters. */
static struct fc_span one_line(struct fc_search_run *run, struct fc_span text, size_t max)
{
    uint8_t *out = fc_run_take(run, (text.len < max ? text.len : max) + 1);
    size_t len = plain_line(text, max), words = 0;
    bool gap = false;
    if (out && len > 0)
        memcpy(out, text.data, len);
    for (size_t i = len; out && i < text.len;) {
        uint8_t byte = text.data[i];
        size_t size = byte < 0x80 ? 1 : byte < 0xe0 ? 2 : byte < 0xf0 ? 3 : 4;
        bool control = byte <= ' ' || byte == 0x7f ||
                       (byte == 0xc2 && i + 1 < text.len && text.data[i + 1] < 0xa0);
        if (size > text.len - i)
            break;
        if (control) {
            gap = len > 0;
        } else if (!fc_utf8_begins_bidi_control(fc_span_from(text, i))) {
            if (gap)
                words = len;
            if (len + gap + size > max)
                return fc_span(out, words > 0 ? words : len);
            if (gap)
                out[len++] = ' ';
            memcpy(out + len, text.data + i, size);
            len += size;
            gap = false;
        }
        i += size;
    }
    return fc_span(out, out ? len : 0);
}

struct fc_span fc_run_one_line(struct fc_search_run *run, struct fc_span text)
{
    return text.data ? one_line(run, text, FC_QUERY_SNIPPET_BYTES) : (struct fc_span){0};
}

enum fc_err fc_run_name(struct fc_search_run *run, uint32_t doc, struct fc_span *name)
{
    const struct fc_cached_hit *cached;
    enum fc_err err = hit_at(run, doc, &cached);
    *name = err == FC_OK && cached ? fc_run_one_line(run, cached->name) : (struct fc_span){0};
    return err;
}

enum fc_err fc_run_is_named(struct fc_search_run *run, uint32_t doc, struct fc_span folded,
                            bool *is)
{
    char name[FC_QUERY_TEXT_BYTES_MAX + 1];
    const struct fc_cached_hit *cached;
    enum fc_err err = hit_at(run, doc, &cached);
    *is = err == FC_OK && cached && cached->name.data &&
          fc_span_eq(fc_span(name, fc_fold(cached->name, name, sizeof name)), folded);
    return err;
}
