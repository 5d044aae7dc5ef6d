/* Reads a search's documents from the store, or their display fields from the hit cache. The
 * functions are declared in search_run.h.
 *
 * A document is an entry with a number in the index. That number leads to a record in an index row
 * (a "page"), which gives the entry's location: its feed's generation and its key's hash. The
 * location is the key of both the entry and its content. The index is written with the entries, so
 * a missing row is reported as FC_E_CORRUPT.
 *
 * A search has one "part" for each replica that it covers. fc_run_locate returns a document's part,
 * and converts the number to that part's numbering. */
#include <string.h>

#include "store/search/read/joint_search.h"
#include "store/util/simd.h"
#include "store/util/text.h"

/* -- reading from the store -------------------------------------------------------------------- */

struct prefetch_request {
    /* The replica whose rows are prefetched. */
    struct fc_search_run *part;
    const uint32_t *docs; /* numbered as in `caller`; those of other parts are skipped */
    const struct fc_search_run *caller; /* the part that asked for the prefetch */
};

/* Returns the key of the index row that holds the location of document `docs[index]`. Like
 * entry_key, this is a callback for fc_kv_prefetch, and returns an empty key to skip the
 * document. */
static struct fc_span page_key(const void *ctx, size_t index, uint8_t key_buf[FC_KV_KEY_BYTES_MAX])
{
    const struct prefetch_request *request = ctx;
    uint32_t doc = request->docs[index];
    if (fc_run_locate(request->caller, &doc) != request->part)
        return (struct fc_span){};
    struct fc_index_key key = fc_index_key_page(doc);
    return fc_span(memcpy(key_buf, key.b, key.len), key.len);
}

static struct fc_span entry_key(const void *ctx, size_t index, uint8_t key_buf[FC_KV_KEY_BYTES_MAX])
{
    const struct prefetch_request *request = ctx;
    struct fc_index_doc location;
    uint32_t doc = request->docs[index];
    if (fc_run_locate(request->caller, &doc) != request->part ||
        fc_run_doc(request->part, doc, &location) != FC_OK)
        return (struct fc_span){}; /* the error is reported when it is read */
    struct fc_entry_key key = fc_entry_key(location.generation, &location.key_hash);
    return fc_span(memcpy(key_buf, key.b, sizeof key.b), sizeof key.b);
}

/* Prefetches the documents' entries, and their contents too if `contents` is set. The index rows
 * are fetched first, because they give the entries' keys. */
void fc_run_prefetch_docs(struct fc_search_run *run, const uint32_t *docs, size_t count,
                          bool contents)
{
    for (uint32_t i = 0; i < run->part_count; i++) {
        const struct prefetch_request request = {run->parts[i], docs, run};
        const struct fc_kv_keys pages = {count, &request, page_key};
        const struct fc_kv_keys entries = {count, &request, entry_key};
        fc_kv_prefetch(request.part->txn, FC_TABLE_INDEX, &pages);
        fc_kv_prefetch(request.part->txn, FC_TABLE_ENTRY, &entries);
        if (contents)
            fc_kv_prefetch(request.part->txn, FC_TABLE_CONTENT, &entries);
    }
}

enum fc_err fc_run_entry(struct fc_search_run *run, const struct fc_index_doc *location,
                         struct fc_entry *entry)
{
    struct fc_entry_key key = fc_entry_key(location->generation, &location->key_hash);
    struct fc_span row;
    enum fc_err err = fc_kv_get(run->txn, FC_TABLE_ENTRY, fc_span(key.b, sizeof key.b), &row);
    if (err != FC_OK)
        return err;
    return fc_entry_parse(&location->key_hash, row, entry);
}

/* Decompresses the entry's content into `plain`. If the content is missing or damaged, `plain` is
 * left empty, and that is no error. */
static enum fc_err read_content(struct fc_search_run *run, const struct fc_index_doc *location,
                                const struct fc_entry *entry, struct fc_buf *plain)
{
    struct fc_entry_key key = fc_entry_key(location->generation, &location->key_hash);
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

/* Reads what the node has derived for the document. That includes its supplement: the statements of
 * the other entries that it links to. */
static enum fc_err read_extras(struct fc_search_run *run, uint32_t doc,
                               const struct fc_index_doc *location, struct fc_run_text *text)
{
    return fc_offer_extras_of_doc(run->replica, run->txn, doc, location->generation,
                                  &location->key_hash, &text->extras);
}

void fc_run_text_finish(struct fc_run_text *text)
{
    fc_buf_finish(&text->plain);
    fc_offer_extras_finish(&text->extras);
}

/* Reads the document's decompressed content and its supplement into `text`. */
enum fc_err fc_run_content(struct fc_search_run *run, uint32_t doc, struct fc_run_text *text)
{
    struct fc_index_doc location;
    struct fc_entry entry;
    run = fc_run_locate(run, &doc);
    enum fc_err err = fc_run_doc(run, doc, &location);
    if (err == FC_OK)
        err = fc_run_entry(run, &location, &entry);
    if (err == FC_OK)
        err = read_content(run, &location, &entry, &text->plain);
    if (err == FC_OK)
        err = read_extras(run, doc, &location, text);
    return err == FC_E_MISSING ? FC_E_CORRUPT : err;
}

/* Parses a document that fc_run_content has read. Calls `each`, unless it is NULL, for each text in
 * it. */
enum fc_err fc_run_text_read(struct fc_search_run *part, const struct fc_run_text *text,
                             struct fc_document *out,
                             void (*each)(void *ctx, const struct fc_document_text *text),
                             void *ctx)
{
    const struct fc_document_extras extras = {.supplement = fc_buf_span(&text->extras.supplement)};
    if (text->plain.len == 0)
        return FC_E_MISSING;
    return fc_document_index_cached(&part->index->analyser->names, fc_buf_span(&text->plain),
                                    &extras, out, each, ctx);
}

/* Returns the document's key in the hit cache. This is its commitment, the hash that identifies its
 * content. Display fields also depend on the linked entries in the supplement, so if there are any,
 * their commitments are hashed in. An assembled offer without any may lack its service, so it gets
 * another key too. */
static struct fc_hash cache_key(const struct fc_entry *entry,
                                const struct fc_document_extras *extras)
{
    struct fc_span supplement = extras->supplement;
    struct fc_linked_entry linked;
    struct fc_hasher hasher;
    if (!extras->is_assembled)
        return entry->commitment;
    fc_hasher_init(&hasher, "fedcat.linked.1");
    fc_hasher_add(&hasher, fc_span(entry->commitment.b, sizeof entry->commitment.b));
    while (fc_supplement_next(&supplement, &linked)) {
        const uint32_t numbers[] = {(uint32_t)linked.iri.len, (uint32_t)linked.statements.len,
                                    linked.status};
        fc_hasher_add(&hasher, fc_span(numbers, sizeof numbers));
        fc_hasher_add(&hasher, linked.iri);
        fc_hasher_add(&hasher, fc_span(linked.commitment.b, sizeof linked.commitment.b));
    }
    return fc_hasher_end(&hasher);
}

/* Sets `*cached` to the document's display fields, or to NULL if its content is missing. On a cache
 * miss, it reads and parses the content, and adds the fields to the cache. */
enum fc_err fc_run_cached_hit(struct fc_search_run *run, uint32_t doc,
                              const struct fc_index_doc *location, const struct fc_entry *entry,
                              struct fc_run_text *text, const struct fc_cached_hit **cached)
{
    struct fc_query_memory *memory = run->memory;
    *cached = nullptr;
    if (entry->state != FC_CONTENT_PRESENT)
        return FC_OK;
    if (!memory->cache)
        memory->cache = fc_hit_cache_create(run->replica->budget);
    if (!memory->cache)
        return FC_E_NOMEM;

    enum fc_err err = read_extras(run, doc, location, text);
    if (err != FC_OK)
        return err;
    const struct fc_document_extras extras = {.supplement = fc_buf_span(&text->extras.supplement),
                                              .is_assembled = text->extras.is_assembled};
    const struct fc_hash key = cache_key(entry, &extras);
    *cached = fc_hit_cache_find(memory->cache, &key);
    if (*cached)
        return FC_OK;

    err = read_content(run, location, entry, &text->plain);
    if (err == FC_OK && text->plain.len > 0)
        err = fc_hit_cache_read(memory->cache, &key, fc_buf_span(&text->plain), &extras, cached);
    return err == FC_E_MISSING ? FC_E_CORRUPT : err;
}

/* Like fc_run_cached_hit, given only the document's number. */
static enum fc_err load_display_fields(struct fc_search_run *run, uint32_t doc,
                                       const struct fc_cached_hit **cached)
{
    struct fc_run_text text = {};
    struct fc_index_doc location;
    struct fc_entry entry;
    *cached = nullptr;
    run = fc_run_locate(run, &doc);
    enum fc_err err = fc_run_doc(run, doc, &location);
    if (err == FC_OK)
        err = fc_run_entry(run, &location, &entry);
    if (err == FC_OK)
        err = fc_run_cached_hit(run, doc, &location, &entry, &text, cached);
    fc_run_text_finish(&text);
    return err == FC_E_MISSING ? FC_E_CORRUPT : err;
}

/* -- its name ---------------------------------------------------------------------------------- */

/* The fast path of make_one_line. Returns the length, at most `max`, of a prefix that can be copied
 * unchanged. Such a prefix consists of complete words of printable ASCII, with single spaces
 * between them. */
static size_t clean_prefix_length(struct fc_span text, size_t max)
{
    enum { PRINTABLE = 0x7f - ' ' }; /* the number of characters from ' ' to '~' */
    size_t len = 0;
    if (max > text.len)
        max = text.len;
    /* Check 16 bytes at a time, and then single bytes. A byte below ' ' wraps around in the
     * subtraction. The OR of two printable bytes is ' ' only if both are spaces. */
    for (; len + 16 < max && text.data[0] != ' '; len += 16) {
        const fc_simd bytes = fc_simd_at(text.data + len), next = fc_simd_at(text.data + len + 1);
        const fc_simd unprintable = (fc_simd)(bytes - ' ' >= (uint8_t)PRINTABLE);
        const fc_simd double_space = (fc_simd)((bytes | next) == ' ');
        if (fc_simd_first(unprintable | double_space) < 16)
            break;
    }

    uint8_t previous = len > 0 ? text.data[len - 1] : ' ';
    for (; len < max; len++) {
        const bool unprintable = (uint8_t)(text.data[len] - ' ') >= PRINTABLE;
        const bool double_space = (text.data[len] | previous) == ' ';
        if (unprintable || double_space)
            break;
        previous = text.data[len];
    }

    /* Drop the last word, which may be incomplete, and the space before it. */
    while (len > 0 && text.data[len - 1] != ' ')
        len--;
    return len > 0 ? len - 1 : 0;
}

static size_t utf8_sequence_length(uint8_t first_byte)
{
    if (first_byte < 0x80)
        return 1;
    if (first_byte < 0xe0)
        return 2;
    return first_byte < 0xf0 ? 3 : 4;
}

static bool is_space_or_control(struct fc_span text, size_t at)
{
    const uint8_t byte = text.data[at];
    const bool is_c1_control = byte == 0xc2 && at + 1 < text.len && text.data[at + 1] < 0xa0;
    return byte <= ' ' || byte == 0x7f || is_c1_control;
}

/* Copies `text` into the search result's memory as one line of at most `max` bytes. Each run of
 * spaces and control characters becomes one space, and bidirectional controls are dropped. A long
 * text is cut between words, so that a user can copy it into a query. Only if the first word is too
 * long is it cut between characters. */
static struct fc_span make_one_line(struct fc_search_run *run, struct fc_span text, size_t max)
{
    uint8_t *out = fc_run_take(run, (text.len < max ? text.len : max) + 1);
    if (!out)
        return fc_span(nullptr, 0);
    size_t len = clean_prefix_length(text, max), last_word_end = 0;
    if (len > 0)
        memcpy(out, text.data, len);

    bool needs_space = false;
    for (size_t i = len; i < text.len;) {
        const size_t size = utf8_sequence_length(text.data[i]);
        if (size > text.len - i)
            break;
        if (is_space_or_control(text, i)) {
            needs_space = len > 0;
        } else if (!fc_utf8_begins_bidi_control(fc_span_from(text, i))) {
            if (needs_space)
                last_word_end = len;
            if (len + (needs_space ? 1 : 0) + size > max)
                return fc_span(out, last_word_end > 0 ? last_word_end : len);
            if (needs_space)
                out[len++] = ' ';
            memcpy(out + len, text.data + i, size);
            len += size;
            needs_space = false;
        }
        i += size;
    }
    return fc_span(out, len);
}

struct fc_span fc_run_one_line(struct fc_search_run *run, struct fc_span text)
{
    return text.data ? make_one_line(run, text, FC_QUERY_SNIPPET_BYTES) : (struct fc_span){};
}

enum fc_err fc_run_name(struct fc_search_run *run, uint32_t doc, struct fc_span *name)
{
    const struct fc_cached_hit *cached;
    enum fc_err err = load_display_fields(run, doc, &cached);
    *name = err == FC_OK && cached ? fc_run_one_line(run, cached->name) : (struct fc_span){};
    return err;
}

/* Sets `*matches` to whether the document's name, after fc_fold, equals `folded`. */
enum fc_err fc_run_is_named(struct fc_search_run *run, uint32_t doc, struct fc_span folded,
                            bool *matches)
{
    char name[FC_QUERY_TEXT_BYTES_MAX + 1];
    const struct fc_cached_hit *cached;
    enum fc_err err = load_display_fields(run, doc, &cached);
    *matches = err == FC_OK && cached && cached->name.data &&
               fc_span_eq(fc_span(name, fc_fold(cached->name, name, sizeof name)), folded);
    return err;
}
