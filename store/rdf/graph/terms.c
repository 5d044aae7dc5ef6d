/* Term dictionary: interns the terms of a graph and numbers them. */

#include <stdalign.h>
#include <string.h>

#include "store/rdf/graph/characters.h"
#include "store/rdf/graph/internal.h"
#include "store/rdf/graph/names.h"
#include "store/util/os/entropy.h"
#include "store/util/os/spill.h"
#include "store/util/pack.h"
#include "store/util/quick_hash.h"

enum { SLOTS_MIN = 256, CHUNK_BYTES = 64 * 1024 };

/* -- hashes ------------------------------------------------------------------------------------ */

/* A term in normalised form. */
struct sought {
    const struct fc_rdf_term *term;
    struct fc_span extra; /* a literal's language, or else its datatype */
    bool has_language;
    uint32_t hash;
};

/* xsd:string is implicit, and so is the datatype of a language-tagged string. */
static struct sought seek(const struct fc_rdf_terms *terms, const struct fc_rdf_term *term)
{
    static const char string[] = FC_XSD "string";
    struct sought sought = {.term = term};
    uint64_t hash = fc_quick_hash_keyed(terms->key, term->text, (uint64_t)term->kind << 32);
    if (term->kind == FC_RDF_LITERAL) {
        sought.has_language = term->language.len > 0;
        sought.extra = sought.has_language ? term->language : term->datatype;
        if (!sought.has_language && fc_span_eq(sought.extra, fc_span(string, sizeof string - 1)))
            sought.extra.len = 0;
    }
    if (sought.extra.len > 0)
        hash = fc_quick_hash_keyed(terms->key, sought.extra, hash);
    sought.hash = (uint32_t)(hash ^ hash >> 32);
    return sought;
}

/* -- the table --------------------------------------------------------------------------------- */

/* This table is not store/util/hash_table.h: it takes 5 bytes a slot instead of 8, in file-backed
 * memory, because a graph can be larger than RAM. See table_terms_bytes in
 * tests/bench/bench_tables.c. */

static bool is(const struct fc_rdf_held *held, const struct sought *sought)
{
    struct fc_span text = sought->term->text, extra = sought->extra;
    return held->hash == sought->hash && held->kind == sought->term->kind &&
           held->text_len == text.len && held->extra_len == extra.len &&
           held->has_language == sought->has_language &&
           (text.len == 0 || memcmp(held->texts, text.data, text.len) == 0) &&
           (extra.len == 0 || memcmp(held->texts + held->text_len + 1, extra.data, extra.len) == 0);
}

static uint8_t mark_of(uint32_t hash)
{
    return (uint8_t)(hash >> 25 | 0x80);
}

/* Finds the term's slot, or a free slot for it. */
static size_t slot_of(const struct fc_rdf_terms *terms, const struct sought *sought)
{
    size_t at = sought->hash & (terms->slot_cap - 1);
    for (; terms->marks[at]; at = (at + 1) & (terms->slot_cap - 1))
        if (terms->marks[at] == mark_of(sought->hash) && is(terms->list[terms->slots[at]], sought))
            break;
    return at;
}

static void put(struct fc_rdf_terms *terms, size_t at, uint32_t hash, fc_rdf_id id)
{
    terms->marks[at] = mark_of(hash);
    terms->slots[at] = id;
}

static void give_slots(struct fc_rdf_terms *terms)
{
    fc_spill_free(terms->marks, terms->slot_cap * sizeof *terms->marks);
    fc_spill_free(terms->slots, terms->slot_cap * sizeof *terms->slots);
}

/* Inserts all terms into an empty table. */
static void enter_all(struct fc_rdf_terms *terms)
{
    for (fc_rdf_id id = 0; id < terms->count; id++) {
        size_t at = terms->list[id]->hash & (terms->slot_cap - 1);
        while (terms->marks[at])
            at = (at + 1) & (terms->slot_cap - 1);
        put(terms, at, terms->list[id]->hash, id);
    }
}

/* Replaces the table with a larger one. */
static enum fc_err make_slots(struct fc_rdf_terms *terms, size_t cap)
{
    uint8_t *marks = fc_spill_alloc(cap * sizeof *marks);
    fc_rdf_id *slots = marks ? fc_spill_grow(NULL, 0, cap * sizeof *slots) : NULL;
    if (!slots) {
        fc_spill_free(marks, cap * sizeof *marks);
        return FC_E_NOMEM;
    }
    give_slots(terms);
    terms->marks = marks;
    terms->slots = slots;
    terms->slot_cap = cap;
    enter_all(terms);
    return FC_OK;
}

/* Inserts the newest term into a free slot. */
static enum fc_err enter(struct fc_rdf_terms *terms, size_t at, uint32_t hash, fc_rdf_id id)
{
    put(terms, at, hash, id);
    return terms->count * 4 > terms->slot_cap * 3 ? make_slots(terms, 2 * terms->slot_cap) : FC_OK;
}

/* -- term validation --------------------------------------------------------------------------- */

/* Fast path for fc_iri_ok: a scheme, a colon and at least one more character. */
bool fc_rdf_iri_ok(struct fc_span text)
{
    size_t colon = 0;
    while (colon < text.len &&
           (fc_ascii_letter(text.data[colon]) ||
            (colon > 0 && (fc_ascii_digit(text.data[colon]) || text.data[colon] == '+' ||
                           text.data[colon] == '-' || text.data[colon] == '.'))))
        colon++;
    return colon > 0 && colon + 1 < text.len && text.data[colon] == ':' &&
           fc_bytes_of(FC_BYTE_IRI, text) == text.len;
}

/* Letters, then subtags of letters and digits. */
bool fc_rdf_language_ok(struct fc_span tag)
{
    size_t part = 0;
    bool first = true;
    for (size_t i = 0; i < tag.len; i++) {
        uint8_t c = tag.data[i] | 0x20;
        bool letter = c >= 'a' && c <= 'z', digit = tag.data[i] >= '0' && tag.data[i] <= '9';
        if (tag.data[i] == '-' && part > 0) {
            part = 0;
            first = false;
        } else if ((!letter && (!digit || first)) || ++part > 8) {
            return false;
        }
    }
    return part > 0 && tag.len <= 64;
}

static bool is_text(const struct fc_rdf_terms *terms, struct fc_span text)
{
    struct fc_span trusted = terms->trusted;
    if (text.len == 0 || (trusted.len > 0 && text.data >= trusted.data &&
                          text.data + text.len <= trusted.data + trusted.len))
        return true;
    return fc_utf8_valid(text) && !memchr(text.data, 0, text.len);
}

static enum fc_err check_term(const struct fc_rdf_terms *terms, const struct sought *sought)
{
    struct fc_span text = sought->term->text, extra = sought->extra;
    if (text.len > FC_RDF_TERM_BYTES_MAX || extra.len > FC_RDF_TERM_BYTES_MAX)
        return FC_E_BOUND;
    if (!is_text(terms, text))
        return FC_E_FORMAT;
    if (sought->term->kind == FC_RDF_IRI)
        return fc_rdf_iri_ok(text) ? FC_OK : FC_E_FORMAT;
    if (sought->term->kind == FC_RDF_BLANK)
        return text.len > 0 ? FC_OK : FC_E_FORMAT;
    bool fine =
        extra.len == 0 || (sought->has_language ? fc_rdf_language_ok(extra)
                                                : fc_utf8_valid(extra) && fc_rdf_iri_ok(extra));
    return fine ? FC_OK : FC_E_FORMAT;
}

/* -- adding terms ------------------------------------------------------------------------------ */

/* Arena alignment would waste a tenth of the memory of short strings. */
static void *take(struct fc_rdf_terms *terms, size_t size)
{
    size_t align = alignof(struct fc_rdf_held);
    size_t chunk = terms->texts.held < CHUNK_BYTES ? CHUNK_BYTES / 8 : CHUNK_BYTES;
    size = (size + align - 1) / align * align;
    if (size > chunk / 8)
        return fc_arena_take(&terms->texts, size);
    if (size > terms->chunk_left) {
        terms->chunk = fc_arena_take(&terms->texts, chunk);
        terms->chunk_left = terms->chunk ? chunk : 0;
    }
    if (!terms->chunk)
        return NULL;
    terms->chunk += size;
    terms->chunk_left -= size;
    return terms->chunk - size;
}

static enum fc_err add(struct fc_rdf_terms *terms, const struct sought *sought, fc_rdf_id *id)
{
    struct fc_span text = sought->term->text, extra = sought->extra;
    size_t size = offsetof(struct fc_rdf_held, texts) + text.len + extra.len + 2;
    if (terms->count == FC_RDF_TERMS_MAX)
        return FC_E_BOUND;
    struct fc_rdf_held *held = NULL;
    if (fc_spill_room(terms->list, terms->count, terms->cap))
        held = take(terms, size);
    if (!held)
        return FC_E_NOMEM;
    held->hash = sought->hash;
    held->kind = sought->term->kind;
    held->text_len = (uint32_t)text.len;
    held->extra_len = (uint32_t)extra.len;
    held->has_language = sought->has_language;
    if (text.len)
        memcpy(held->texts, text.data, text.len);
    if (extra.len)
        memcpy(held->texts + text.len + 1, extra.data, extra.len);
    held->texts[text.len] = held->texts[text.len + 1 + extra.len] = '\0';
    terms->list[terms->count] = held;
    *id = (fc_rdf_id)terms->count++;
    return FC_OK;
}

/* -- public interface -------------------------------------------------------------------------- */

enum fc_err fc_rdf_terms_init(struct fc_rdf_terms *terms, const struct fc_rdf_terms *whole)
{
    *terms = (struct fc_rdf_terms){.texts.source = &fc_spill_source, .text_left = UINT64_MAX};
    if (whole)
        memcpy(terms->key, whole->key, sizeof terms->key);
    enum fc_err err = make_slots(terms, SLOTS_MIN);
    return err == FC_OK && !whole ? fc_entropy_fill(terms->key, sizeof terms->key) : err;
}

/* Otherwise each part after a large one would pay for clearing a large table. */
enum fc_err fc_rdf_terms_empty(struct fc_rdf_terms *terms)
{
    enum { KEPT = 16 * SLOTS_MIN };
    fc_arena_finish(&terms->texts);
    terms->texts.source = &fc_spill_source;
    terms->chunk = NULL;
    terms->chunk_left = terms->count = 0;
    memset(terms->recent, 0, sizeof terms->recent);
    if (terms->slot_cap > KEPT)
        return make_slots(terms, SLOTS_MIN);
    memset(terms->marks, 0, terms->slot_cap * sizeof *terms->marks);
    return FC_OK;
}

void fc_rdf_terms_choose(struct fc_rdf_terms *terms, struct fc_rdf_held **chosen, size_t count)
{
    memcpy(terms->list, chosen, count * sizeof(struct fc_rdf_held *));
    terms->count = count;
    memset(terms->recent, 0, sizeof terms->recent);
    memset(terms->marks, 0, terms->slot_cap * sizeof *terms->marks);
    enter_all(terms);
}

void fc_rdf_terms_finish(struct fc_rdf_terms *terms)
{
    fc_arena_finish(&terms->texts);
    fc_spill_free(terms->list, terms->cap * sizeof *terms->list);
    give_slots(terms);
}

void fc_rdf_terms_expect(struct fc_rdf_terms *terms, size_t text_bytes)
{
    enum { BYTES_EACH = 64 };
    size_t count = terms->count + text_bytes / BYTES_EACH, cap = terms->slot_cap;
    fc_spill_expect(terms->list, count, terms->cap);
    while (count * 4 > cap * 3)
        cap *= 2;
    if (cap > terms->slot_cap)
        (void)!make_slots(terms, cap); /* it grows when needed */
}

static uint32_t end_of(struct fc_span iri)
{
    uint32_t end = 0;
    if (iri.len >= sizeof end)
        memcpy(&end, iri.data + iri.len - sizeof end, sizeof end);
    return end;
}

/* A cache slot that finds a frequent IRI without hashing it. */
static struct fc_rdf_recent *recent_of(struct fc_rdf_terms *terms, struct fc_span iri)
{
    return &terms->recent[((end_of(iri) + (uint32_t)iri.len) * 0x9e3779b1u) >> 24];
}
_Static_assert(FC_RDF_RECENT == 1 << 8, "eight bits are left");

bool fc_rdf_again(struct fc_rdf *rdf, fc_rdf_id id)
{
    uint32_t len = rdf->terms.list[id]->text_len;
    if (len > rdf->terms.text_left)
        return false;
    rdf->terms.text_left -= len;
    return true;
}

bool fc_rdf_recall(struct fc_rdf *rdf, struct fc_span iri, fc_rdf_id *id)
{
    struct fc_rdf_terms *terms = &rdf->terms;
    const struct fc_rdf_recent *recent = recent_of(terms, iri);
    if (recent->len != iri.len || recent->end != end_of(iri) || iri.len == 0 ||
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
    const struct sought sought = seek(terms, term);
    size_t len = term->text.len + sought.extra.len;
    if (len > terms->text_left)
        return FC_E_BOUND;
    terms->text_left -= len;
    size_t at = slot_of(terms, &sought);
    enum fc_err err = FC_OK;
    if (terms->marks[at]) {
        *id = terms->slots[at];
    } else {
        err = check_term(terms, &sought);
        if (err == FC_OK)
            err = add(terms, &sought, id);
        if (err != FC_OK)
            return err;
        err = enter(terms, at, sought.hash, *id);
    }
    if (term->kind == FC_RDF_IRI)
        *recent_of(terms, term->text) =
            (struct fc_rdf_recent){end_of(term->text), (uint32_t)term->text.len, *id};
    return err;
}

/* The part may already have an equal term of its own. */
static bool is_same(const struct fc_rdf_held *a, const struct fc_rdf_held *b)
{
    return a == b || (a->hash == b->hash && a->kind == b->kind && a->text_len == b->text_len &&
                      a->extra_len == b->extra_len && a->has_language == b->has_language &&
                      memcmp(a->texts, b->texts, (size_t)a->text_len + 1 + a->extra_len) == 0);
}

/* Whether it exists; if not, the slot for it. */
static bool find_held(const struct fc_rdf_terms *terms, const struct fc_rdf_held *held, size_t *at,
                      fc_rdf_id *id)
{
    for (*at = held->hash & (terms->slot_cap - 1); terms->marks[*at];
         *at = (*at + 1) & (terms->slot_cap - 1)) {
        *id = terms->slots[*at];
        if (terms->marks[*at] == mark_of(held->hash) && is_same(terms->list[*id], held))
            return true;
    }
    return false;
}

enum fc_err fc_rdf_terms_borrow(struct fc_rdf_terms *terms, struct fc_rdf_held *held, fc_rdf_id *id)
{
    size_t at;
    if (find_held(terms, held, &at, id))
        return FC_OK;
    if (!fc_spill_room(terms->list, terms->count, terms->cap))
        return FC_E_NOMEM;
    terms->list[terms->count] = held;
    *id = (fc_rdf_id)terms->count++;
    return enter(terms, at, held->hash, *id);
}

void fc_rdf_foresee(const struct fc_rdf *rdf, const struct fc_rdf_term *term)
{
    const struct fc_rdf_terms *terms = &rdf->terms;
    size_t at = seek(terms, term).hash & (terms->slot_cap - 1);
    __builtin_prefetch(&terms->marks[at], 1);
    __builtin_prefetch(&terms->slots[at], 1);
}

fc_rdf_id fc_rdf_find(const struct fc_rdf *rdf, const struct fc_rdf_term *term)
{
    const struct fc_rdf_terms *terms = &rdf->terms;
    const struct sought sought = seek(terms, term);
    size_t at = slot_of(terms, &sought);
    return terms->marks[at] ? terms->slots[at] : FC_RDF_NONE;
}
