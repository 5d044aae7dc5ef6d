/* The term dictionary stores each distinct IRI, blank node and literal of a graph once ("interns"
 * it), and gives it an id.
 *
 * `list` maps an id to the stored term, a struct fc_rdf_held. Its `texts` has two NUL-terminated
 * strings: the term's text, and the "extra", which is a literal's language or datatype.
 *
 * A hash table with linear probing maps a term to its id. It is two parallel arrays: `slots` has
 * the ids, and `tags` has a byte of each term's hash, or 0 for an empty slot. Unlike
 * store/util/hash_table.h, this takes 5 bytes a slot instead of 8. It is in memory that can be
 * backed by a file (fc_spill_*), because a graph can be larger than RAM. See table_terms_bytes in
 * tests/bench/bench_tables.c.
 *
 * Every use of a term, new or not, is charged to the "text budget", `text_left`. That stops a small
 * document from causing unlimited work by repeating a long prefix.
 *
 * The dictionary of a graph that is extracted from a larger one can "borrow" terms: it points to
 * the parent dictionary's stored terms instead of copying them. */

#include <string.h>

#include "store/rdf/graph/characters.h"
#include "store/rdf/graph/internal.h"
#include "store/rdf/graph/names.h"
#include "store/util/os/entropy.h"
#include "store/util/os/spill.h"
#include "store/util/pack.h"
#include "store/util/quick_hash.h"

enum { SLOTS_MIN = 256, CHUNK_BYTES = 64 * 1024 };

/* A term to look up, in normalised form and with its hash. */
struct lookup {
    const struct fc_rdf_term *term;
    struct fc_span extra; /* a literal's language, or else its datatype */
    bool has_language;
    uint32_t hash;
};

/* Normalises and hashes a term. The datatype is left out if it is implicit: for xsd:string, and for
 * a string with a language. */
static struct lookup prepare_lookup(const struct fc_rdf_terms *terms,
                                    const struct fc_rdf_term *term)
{
    static const char xsd_string[] = FC_XSD "string";
    struct lookup lookup = {.term = term};
    uint64_t hash = fc_quick_hash_keyed(terms->hash_key, term->text, (uint64_t)term->kind << 32);
    if (term->kind == FC_RDF_LITERAL) {
        lookup.has_language = term->language.len > 0;
        lookup.extra = lookup.has_language ? term->language : term->datatype;
        if (!lookup.has_language &&
            fc_span_eq(lookup.extra, fc_span(xsd_string, sizeof xsd_string - 1)))
            lookup.extra.len = 0;
    }
    if (lookup.extra.len > 0)
        hash = fc_quick_hash_keyed(terms->hash_key, lookup.extra, hash);
    lookup.hash = (uint32_t)(hash ^ hash >> 32);
    return lookup;
}

static bool matches(const struct fc_rdf_held *stored, const struct lookup *lookup)
{
    struct fc_span text = lookup->term->text, extra = lookup->extra;
    return stored->hash == lookup->hash && stored->kind == lookup->term->kind &&
           stored->text_len == text.len && stored->extra_len == extra.len &&
           stored->has_language == lookup->has_language &&
           (text.len == 0 || memcmp(stored->texts, text.data, text.len) == 0) &&
           (extra.len == 0 ||
            memcmp(stored->texts + stored->text_len + 1, extra.data, extra.len) == 0);
}

/* The top seven bits of the hash, with the high bit set so that a tag is never 0. */
static uint8_t tag_of(uint32_t hash)
{
    return (uint8_t)(hash >> 25 | 0x80);
}

/* Finds the term's slot, or a free slot for it. */
static size_t find_slot(const struct fc_rdf_terms *terms, const struct lookup *lookup)
{
    size_t slot = lookup->hash & (terms->slot_cap - 1);
    for (; terms->tags[slot]; slot = (slot + 1) & (terms->slot_cap - 1))
        if (terms->tags[slot] == tag_of(lookup->hash) &&
            matches(terms->list[terms->slots[slot]], lookup))
            break;
    return slot;
}

static void fill_slot(struct fc_rdf_terms *terms, size_t slot, uint32_t hash, fc_rdf_id id)
{
    terms->tags[slot] = tag_of(hash);
    terms->slots[slot] = id;
}

static void free_table(struct fc_rdf_terms *terms)
{
    fc_spill_free(terms->tags, terms->slot_cap * sizeof *terms->tags);
    fc_spill_free(terms->slots, terms->slot_cap * sizeof *terms->slots);
}

/* Inserts all terms into an empty table. */
static void insert_all(struct fc_rdf_terms *terms)
{
    for (fc_rdf_id id = 0; id < terms->count; id++) {
        size_t slot = terms->list[id]->hash & (terms->slot_cap - 1);
        while (terms->tags[slot])
            slot = (slot + 1) & (terms->slot_cap - 1);
        fill_slot(terms, slot, terms->list[id]->hash, id);
    }
}

/* Rebuilds the table with `cap` slots, which must be a power of two. */
static enum fc_err resize_table(struct fc_rdf_terms *terms, size_t cap)
{
    /* Only the tags need to be zeroed, which fc_spill_alloc does and fc_spill_grow does not. */
    uint8_t *tags = fc_spill_alloc(cap * sizeof *tags);
    fc_rdf_id *slots = tags ? fc_spill_grow(nullptr, 0, cap * sizeof *slots) : nullptr;
    if (!slots) {
        fc_spill_free(tags, cap * sizeof *tags);
        return FC_E_NOMEM;
    }
    free_table(terms);
    terms->tags = tags;
    terms->slots = slots;
    terms->slot_cap = cap;
    insert_all(terms);
    return FC_OK;
}

/* Inserts the newest term into a free slot, and doubles the table if it is more than three quarters
 * full. */
static enum fc_err insert_and_grow(struct fc_rdf_terms *terms, size_t slot, uint32_t hash,
                                   fc_rdf_id id)
{
    fill_slot(terms, slot, hash, id);
    if (terms->count * 4 > terms->slot_cap * 3)
        return resize_table(terms, 2 * terms->slot_cap);
    return FC_OK;
}

static bool is_scheme_character(uint8_t c, size_t position)
{
    if (fc_ascii_letter(c))
        return true;
    return position > 0 && (fc_ascii_digit(c) || c == '+' || c == '-' || c == '.');
}

/* Whether the text is an absolute IRI: a scheme, a colon and at least one more character, with no
 * byte that IRIs forbid. This is a faster counterpart of fc_iri_ok. */
bool fc_rdf_iri_ok(struct fc_span text)
{
    size_t colon = 0;
    while (colon < text.len && is_scheme_character(text.data[colon], colon))
        colon++;
    return colon > 0 && colon + 1 < text.len && text.data[colon] == ':' &&
           fc_char_run_length(FC_BYTE_IRI, text) == text.len;
}

/* Whether the text is a language tag: a subtag of letters, followed by any number of subtags of
 * letters and digits. */
bool fc_rdf_language_ok(struct fc_span tag)
{
    enum { SUBTAG_LEN_MAX = 8, TAG_LEN_MAX = 64 };
    size_t subtag_len = 0;
    bool in_first_subtag = true;
    for (size_t i = 0; i < tag.len; i++) {
        const uint8_t c = tag.data[i];
        if (c == '-' && subtag_len > 0) {
            subtag_len = 0;
            in_first_subtag = false;
            continue;
        }
        const bool allowed = fc_ascii_letter(c) || (fc_ascii_digit(c) && !in_first_subtag);
        if (!allowed || subtag_len == SUBTAG_LEN_MAX)
            return false;
        subtag_len++;
    }
    return subtag_len > 0 && tag.len <= TAG_LEN_MAX;
}

/* Whether the text is UTF-8 without a NUL. `terms->trusted` is a range of input that is already
 * known to be valid, so text within it is not checked again. */
static bool is_valid_text(const struct fc_rdf_terms *terms, struct fc_span text)
{
    struct fc_span trusted = terms->trusted;
    if (text.len == 0 || (trusted.len > 0 && text.data >= trusted.data &&
                          text.data + text.len <= trusted.data + trusted.len))
        return true;
    return fc_utf8_valid(text) && !memchr(text.data, 0, text.len);
}

static enum fc_err check_term(const struct fc_rdf_terms *terms, const struct lookup *lookup)
{
    struct fc_span text = lookup->term->text, extra = lookup->extra;
    if (text.len > FC_RDF_TERM_BYTES_MAX || extra.len > FC_RDF_TERM_BYTES_MAX)
        return FC_E_BOUND;
    if (!is_valid_text(terms, text))
        return FC_E_FORMAT;
    if (lookup->term->kind == FC_RDF_IRI)
        return fc_rdf_iri_ok(text) ? FC_OK : FC_E_FORMAT;
    if (lookup->term->kind == FC_RDF_BLANK)
        return text.len > 0 ? FC_OK : FC_E_FORMAT;
    if (extra.len == 0)
        return FC_OK;
    if (lookup->has_language)
        return fc_rdf_language_ok(extra) ? FC_OK : FC_E_FORMAT;
    return fc_utf8_valid(extra) && fc_rdf_iri_ok(extra) ? FC_OK : FC_E_FORMAT;
}

/* Packs small terms into chunks, because the arena's own alignment would waste a tenth of their
 * memory. The first chunks are smaller, for small graphs. Returns NULL if memory runs out. */
static void *allocate_term(struct fc_rdf_terms *terms, size_t size)
{
    size_t align = alignof(struct fc_rdf_held);
    size_t chunk_size = terms->texts.total_bytes < CHUNK_BYTES ? CHUNK_BYTES / 8 : CHUNK_BYTES;
    size = (size + align - 1) / align * align;
    /* A large term gets an allocation of its own. */
    if (size > chunk_size / 8)
        return fc_arena_alloc(&terms->texts, size);

    if (size > terms->chunk_left) {
        terms->chunk = fc_arena_alloc(&terms->texts, chunk_size);
        terms->chunk_left = terms->chunk ? chunk_size : 0;
    }
    if (!terms->chunk)
        return nullptr;
    terms->chunk += size;
    terms->chunk_left -= size;
    return terms->chunk - size;
}

/* Copies a new term and gives it the next id. The caller inserts it into the table. */
static enum fc_err store_term(struct fc_rdf_terms *terms, const struct lookup *lookup,
                              fc_rdf_id *id)
{
    struct fc_span text = lookup->term->text, extra = lookup->extra;
    size_t size = offsetof(struct fc_rdf_held, texts) + text.len + extra.len + 2;
    if (terms->count == FC_RDF_TERMS_MAX)
        return FC_E_BOUND;
    struct fc_rdf_held *stored = nullptr;
    /* fc_spill_room grows the list if it is full. */
    if (fc_spill_room(terms->list, terms->count, terms->cap))
        stored = allocate_term(terms, size);
    if (!stored)
        return FC_E_NOMEM;

    stored->hash = lookup->hash;
    stored->kind = lookup->term->kind;
    stored->text_len = (uint32_t)text.len;
    stored->extra_len = (uint32_t)extra.len;
    stored->has_language = lookup->has_language;
    if (text.len)
        memcpy(stored->texts, text.data, text.len);
    if (extra.len)
        memcpy(stored->texts + text.len + 1, extra.data, extra.len);
    stored->texts[text.len] = stored->texts[text.len + 1 + extra.len] = '\0';

    terms->list[terms->count] = stored;
    *id = (fc_rdf_id)terms->count++;
    return FC_OK;
}

enum fc_err fc_rdf_terms_init(struct fc_rdf_terms *terms, const struct fc_rdf_terms *parent)
{
    *terms = (struct fc_rdf_terms){.texts.source = &fc_spill_source, .text_left = UINT64_MAX};
    /* Borrowed terms come with their hashes, so both dictionaries must use the same key. */
    if (parent)
        memcpy(terms->hash_key, parent->hash_key, sizeof terms->hash_key);
    enum fc_err err = resize_table(terms, SLOTS_MIN);
    if (err == FC_OK && !parent)
        err = fc_entropy_fill(terms->hash_key, sizeof terms->hash_key);
    return err;
}

/* Removes all terms, so that the dictionary can be used again. */
enum fc_err fc_rdf_terms_empty(struct fc_rdf_terms *terms)
{
    enum { SLOTS_KEPT_MAX = 16 * SLOTS_MIN };
    fc_arena_finish(&terms->texts);
    terms->texts.source = &fc_spill_source;
    terms->chunk = nullptr;
    terms->chunk_left = terms->count = 0;
    memset(terms->recent, 0, sizeof terms->recent);

    /* Shrink a large table, or every later use would pay for clearing it. */
    if (terms->slot_cap > SLOTS_KEPT_MAX)
        return resize_table(terms, SLOTS_MIN);
    memset(terms->tags, 0, terms->slot_cap * sizeof *terms->tags);
    return FC_OK;
}

/* Drops all terms except those in `chosen`, and renumbers them: chosen[i] gets the id i. */
void fc_rdf_terms_choose(struct fc_rdf_terms *terms, struct fc_rdf_held **chosen, size_t count)
{
    memcpy(terms->list, chosen, count * sizeof(struct fc_rdf_held *));
    terms->count = count;
    memset(terms->recent, 0, sizeof terms->recent);
    memset(terms->tags, 0, terms->slot_cap * sizeof *terms->tags);
    insert_all(terms);
}

void fc_rdf_terms_finish(struct fc_rdf_terms *terms)
{
    fc_arena_finish(&terms->texts);
    fc_spill_free(terms->list, terms->cap * sizeof *terms->list);
    free_table(terms);
}

/* Reserves space for the terms of a typical document of `text_bytes`. */
void fc_rdf_terms_expect(struct fc_rdf_terms *terms, size_t text_bytes)
{
    enum { TEXT_BYTES_PER_TERM = 64 };
    size_t count = terms->count + text_bytes / TEXT_BYTES_PER_TERM, cap = terms->slot_cap;
    fc_spill_expect(terms->list, count, terms->cap);
    while (count * 4 > cap * 3)
        cap *= 2;
    if (cap > terms->slot_cap)
        (void)!resize_table(terms, cap); /* a failure is harmless: the table grows when needed */
}

static uint32_t last_bytes_of(struct fc_span iri)
{
    uint32_t end = 0;
    if (iri.len >= sizeof end)
        memcpy(&end, iri.data + iri.len - sizeof end, sizeof end);
    return end;
}

/* Returns an IRI's slot in the cache of recent IRIs, which saves hashing all of its text. The slot
 * is the top eight bits of a multiplicative hash of its last bytes and its length. */
static struct fc_rdf_recent *recent_slot(struct fc_rdf_terms *terms, struct fc_span iri)
{
    return &terms->recent[((last_bytes_of(iri) + (uint32_t)iri.len) * 0x9e3779b1u) >> 24];
}

static_assert(FC_RDF_RECENT_SLOTS == 1 << 8, "eight bits are left");

/* For a caller that remembers a term's id and uses it again without interning it. The use is still
 * charged to the text budget. Returns false if the budget is too small. */
bool fc_rdf_again(struct fc_rdf *rdf, fc_rdf_id id)
{
    uint32_t len = rdf->terms.list[id]->text_len;
    if (len > rdf->terms.text_left)
        return false;
    rdf->terms.text_left -= len;
    return true;
}

/* A fast path to try before fc_rdf_intern. If the IRI is in the cache of recent IRIs, this sets
 * `*id`, charges the text budget and returns true. False does not mean that the graph lacks the
 * IRI. */
bool fc_rdf_recall(struct fc_rdf *rdf, struct fc_span iri, fc_rdf_id *id)
{
    struct fc_rdf_terms *terms = &rdf->terms;
    const struct fc_rdf_recent *recent = recent_slot(terms, iri);
    if (recent->len != iri.len || recent->last_bytes != last_bytes_of(iri) || iri.len == 0 ||
        iri.len > terms->text_left ||
        memcmp(terms->list[recent->id]->texts, iri.data, iri.len) != 0)
        return false;
    terms->text_left -= iri.len;
    *id = recent->id;
    return true;
}

enum fc_err fc_rdf_intern(struct fc_rdf *rdf, const struct fc_rdf_term *term, fc_rdf_id *id)
{
    struct fc_rdf_terms *terms = &rdf->terms;
    const struct lookup lookup = prepare_lookup(terms, term);
    size_t len = term->text.len + lookup.extra.len;
    if (len > terms->text_left)
        return FC_E_BOUND;
    terms->text_left -= len;

    size_t slot = find_slot(terms, &lookup);
    enum fc_err err = FC_OK;
    if (terms->tags[slot]) {
        *id = terms->slots[slot];
    } else {
        err = check_term(terms, &lookup);
        if (err == FC_OK)
            err = store_term(terms, &lookup, id);
        if (err != FC_OK)
            return err;
        err = insert_and_grow(terms, slot, lookup.hash, *id);
    }

    if (term->kind == FC_RDF_IRI)
        *recent_slot(terms, term->text) =
            (struct fc_rdf_recent){last_bytes_of(term->text), (uint32_t)term->text.len, *id};
    return err;
}

/* Compares contents as well as addresses: a dictionary that borrows may have its own copy of a
 * term. */
static bool is_same_term(const struct fc_rdf_held *a, const struct fc_rdf_held *b)
{
    return a == b || (a->hash == b->hash && a->kind == b->kind && a->text_len == b->text_len &&
                      a->extra_len == b->extra_len && a->has_language == b->has_language &&
                      memcmp(a->texts, b->texts, (size_t)a->text_len + 1 + a->extra_len) == 0);
}

/* Returns true and sets `*id` if the term is in the table. Otherwise `*slot` is a free slot for
 * it. */
static bool find_stored(const struct fc_rdf_terms *terms, const struct fc_rdf_held *stored,
                        size_t *slot, fc_rdf_id *id)
{
    for (*slot = stored->hash & (terms->slot_cap - 1); terms->tags[*slot];
         *slot = (*slot + 1) & (terms->slot_cap - 1)) {
        *id = terms->slots[*slot];
        if (terms->tags[*slot] == tag_of(stored->hash) && is_same_term(terms->list[*id], stored))
            return true;
    }
    return false;
}

/* Finds or adds a term of the parent dictionary. Only the pointer is stored, so the parent must
 * keep the term alive. */
enum fc_err fc_rdf_terms_borrow(struct fc_rdf_terms *terms, struct fc_rdf_held *stored,
                                fc_rdf_id *id)
{
    size_t slot;
    if (find_stored(terms, stored, &slot, id))
        return FC_OK;
    if (!fc_spill_room(terms->list, terms->count, terms->cap))
        return FC_E_NOMEM;
    terms->list[terms->count] = stored;
    *id = (fc_rdf_id)terms->count++;
    return insert_and_grow(terms, slot, stored->hash, *id);
}

/* Prefetches the slot of a term that will soon be interned. */
void fc_rdf_foresee(const struct fc_rdf *rdf, const struct fc_rdf_term *term)
{
    const struct fc_rdf_terms *terms = &rdf->terms;
    size_t slot = prepare_lookup(terms, term).hash & (terms->slot_cap - 1);
    __builtin_prefetch(&terms->tags[slot], 1);
    __builtin_prefetch(&terms->slots[slot], 1);
}

fc_rdf_id fc_rdf_find(const struct fc_rdf *rdf, const struct fc_rdf_term *term)
{
    const struct fc_rdf_terms *terms = &rdf->terms;
    const struct lookup lookup = prepare_lookup(terms, term);
    size_t slot = find_slot(terms, &lookup);
    return terms->tags[slot] ? terms->slots[slot] : FC_RDF_NONE;
}
