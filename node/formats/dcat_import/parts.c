#include "node/formats/dcat_import/parts.h"

#include <stdlib.h>
#include <string.h>

#include "node/formats/dcat_export/entry.h"
#include "store/core/record/part.h"
#include "store/model/codes/codes.h"
#include "store/model/document/text.h"
#include "store/model/vocabulary/vocabulary.h"
#include "store/rdf/graph/names.h"
#include "store/rdf/graph/parse_error.h"
#include "store/rdf/graph/rdf.h"
#include "store/util/crypto.h"
#include "store/util/hash_map.h"
#include "store/util/limits.h"
#include "store/util/list.h"
#include "store/util/text/words.h"

enum {
    FEW = 64,            /* up to this many values of a property stay in the entry */
    OWN_ITEMS_MAX = 512, /* other items kept in the entry, whose text is indexed */
    OWN_BYTES_MAX = 256 * 1024,
    WORDS_BYTES_MAX = 256 * 1024,
    OWN_ROOM = FC_CONTENT_BYTES_MAX - WORDS_BYTES_MAX - 128 * 1024, /* 128 KiB for the list */
    PART_BYTES = FC_CONTENT_BYTES_MAX / 4 * 3,                      /* by the size estimate */
    HASH_BYTES = 16,
};

struct item { /* a statement of the entry, with the nodes it reaches */
    struct fc_rdf_triple triple;
    uint64_t place, bytes;
};

struct word {
    struct fc_span language, text; /* original spelling */
};
/* Word lists for the parts of a dataset. They are added to the dataset's entry so that searches
 * find it by the text of its parts. */
struct words {
    struct word *list; /* words of the current graph */
    size_t count, cap;
    struct fc_hash_map known; /* set of 8-byte digests of words */
    size_t left;              /* bytes of words that may still be collected */
};

/* -- known words ------------------------------------------------------------------------------- */

/* Records a word; `*first`: it was new. */
static enum fc_err learn(struct words *words, const struct word *word, bool *first)
{
    struct fc_hash hash = fc_hash2("fedcat.dcat.word", word->language, word->text);
    struct fc_span key = fc_span(hash.b, 8);
    *first = !fc_hash_map_get(&words->known, key);
    return *first ? fc_hash_map_add(&words->known, key, NULL, 0) : FC_OK;
}

/* -- the words of a graph ---------------------------------------------------------------------- */

static bool is_text(const struct fc_rdf *rdf, fc_rdf_id property)
{
    static const char *const properties[] = {FC_DCT "title", FC_DCT "description",
                                             FC_DCAT "keyword", NULL};
    return fc_span_is_one_of(fc_rdf_term(rdf, property).text, properties);
}

static enum fc_err list_words(struct words *words, const struct fc_rdf *rdf)
{
    size_t count;
    const struct fc_rdf_triple *all = fc_rdf_all(rdf, &count);
    words->count = 0;
    for (size_t i = 0; i < count; i++) {
        struct fc_rdf_term said = fc_rdf_term(rdf, all[i].o);
        struct fc_word_reader reader = fc_word_reader(said.text);
        struct fc_word word;
        if (said.kind != FC_RDF_LITERAL || !is_text(rdf, all[i].p) ||
            fc_part_is(fc_rdf_term(rdf, all[i].s).text)) /* generated text */
            continue;
        while (fc_word_next(&reader, &word)) {
            if (word.end - word.at > FC_WORD_BYTES_MAX) /* a number or hash */
                continue;
            if (!fc_list_room(words->list, words->count, words->cap))
                return FC_E_NOMEM;
            words->list[words->count++] =
                (struct word){said.language, fc_span(said.text.data + word.at, word.end - word.at)};
        }
    }
    return FC_OK;
}

static int compare(const void *a, const void *b)
{
    const struct word *left = a, *right = b;
    int order = fc_span_cmp(left->language, right->language);
    return order ? order : fc_span_cmp(left->text, right->text);
}

static enum fc_err say(struct fc_rdf *to, const char *node, struct fc_span language,
                       const struct fc_buf *text)
{
    char *tag = (char *)fc_span_dup(language);
    enum fc_err err = tag ? fc_buf_check(text) : FC_E_NOMEM;
    if (err == FC_OK && text->len > 0)
        err = fc_dcat_say_text(to, node, FC_DCT "description", fc_buf_span(text), NULL,
                               language.len > 0 ? tag : NULL);
    free(tag);
    return err;
}

/* Collects the words of titles, descriptions and keywords in a graph, once per language. New words
 * become descriptions of `node` in `to`, in a deterministic order. With `to` NULL they are only
 * marked as known. FC_E_NOMEM. */
static enum fc_err gather_words(struct words *words, const struct fc_rdf *rdf, struct fc_rdf *to,
                                const char *node)
{
    struct fc_buf text = {0}; /* in one language */
    enum fc_err err = list_words(words, rdf);
    if (err == FC_OK && words->count > 1)
        qsort(words->list, words->count, sizeof *words->list, compare);
    for (size_t i = 0; i < words->count && err == FC_OK; i++) {
        const struct word *word = &words->list[i];
        bool first, last = i + 1 == words->count || !fc_span_eq(word->language, word[1].language);
        err = learn(words, word, &first);
        if (err == FC_OK && first && to && word->text.len < words->left) {
            fc_buf_append(&text, " ", text.len > 0);
            fc_buf_append(&text, word->text.data, word->text.len);
            words->left -= word->text.len + 1;
        }
        if (err == FC_OK && last && to) {
            err = say(to, node, word->language, &text);
            fc_buf_clear(&text);
        }
    }
    fc_buf_finish(&text);
    return err;
}

struct parting {
    struct fc_dcat_cut *cut;
    const struct fc_dcat_split *split;
    fc_rdf_id entry;
    struct fc_span iri; /* NUL-terminated */
    struct item *items; /* sorted by place */
    size_t count;
    struct fc_rdf *own; /* the entry's own document; NULL: not started */
    struct words words;
};

/* The sizes above are for documents of FC_CONTENT_BYTES_MAX, and shrink with a lower limit. */
static size_t scaled(const struct fc_dcat_split *split, uint64_t bytes)
{
    return (size_t)(bytes * fc_dcat_split_bytes(split) / FC_CONTENT_BYTES_MAX);
}

static const char *name_of(const struct parting *parting)
{
    return (const char *)parting->iri.data;
}

static void report_too_large(const struct parting *parting, const char *what, const char *result)
{
    const size_t kib = fc_dcat_split_bytes(parting->split) / 1024;
    const bool whole_mib = kib % 1024 == 0;
    char text[128];
    fc_rdf_format(text, sizeof text, "%s is larger than %zu %s%s", what,
                  whole_mib ? kib / 1024 : kib, whole_mib ? "MiB" : "KiB", result);
    parting->split->fault(parting->split->ctx, name_of(parting), text);
}

/* -- items that may move into parts ------------------------------------------------------------ */

static bool is_many(const struct fc_rdf *rdf, const struct fc_rdf_triple *of, size_t count)
{
    return count > FEW || fc_rdf_is(rdf, of->p, FC_DCAT "distribution");
}

/* Number of leading statements with the same property. */
static size_t run_of(const struct fc_rdf_triple *of, size_t count)
{
    size_t run = 1;
    while (run < count && of[run].p == of->p)
        run++;
    return run;
}

/* A stable identity for a blank node: the URL it points to, if it has one. */
static struct fc_span address_of(const struct fc_rdf *rdf, fc_rdf_id node)
{
    static const char *const names[] = {FC_DCAT "downloadURL", FC_DCAT "accessURL"};
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        fc_rdf_id address = fc_rdf_object(rdf, node, names[i]);
        if (address != FC_RDF_NONE)
            return fc_rdf_term(rdf, address).text;
    }
    return fc_span("", 0);
}

static uint64_t place_of(const struct fc_rdf *rdf, const struct fc_rdf_triple *triple)
{
    struct fc_rdf_term o = fc_rdf_term(rdf, triple->o);
    struct fc_span text = o.kind == FC_RDF_BLANK ? address_of(rdf, triple->o) : o.text;
    struct fc_hash hash = fc_hash2("fedcat.part.at", fc_rdf_term(rdf, triple->p).text, text);
    return fc_get_be64(hash.b);
}

static enum fc_err add_items(struct parting *parting, const struct fc_rdf_triple *of, size_t run)
{
    struct fc_dcat_cut *cut = parting->cut;
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < run && err == FC_OK; i++) {
        if (!fc_list_room_of(parting->items, parting->count))
            return FC_E_NOMEM;
        cut->to = NULL;
        err = fc_dcat_cut_statement(cut, &of[i]);
        if (err == FC_E_BOUND) { /* reported when it is written */
            cut->bytes = FC_CONTENT_BYTES_MAX;
            err = FC_OK;
        }
        parting->items[parting->count++] =
            (struct item){of[i], place_of(cut->from, &of[i]), cut->bytes};
        fc_dcat_cut_next(cut);
    }
    return err;
}

static int by_place(const void *a, const void *b)
{
    uint64_t left = ((const struct item *)a)->place, right = ((const struct item *)b)->place;
    return left < right ? -1 : left > right;
}

/* Distinguishes blank nodes with the same URL by all their statements. */
static enum fc_err tell_apart(struct parting *parting)
{
    struct fc_dcat_cut *cut = parting->cut;
    struct item *items = parting->items;
    enum fc_err err = FC_OK;
    for (size_t i = 0, end; i < parting->count && err == FC_OK; i = end) {
        uint64_t place = items[i].place;
        for (end = i + 1; end < parting->count && items[end].place == place;)
            end++;
        for (size_t k = i; k < end && end - i > 1 && err == FC_OK; k++) {
            char *text = NULL;
            size_t len = 0;
            err = fc_rdf_create_part(cut->from, &cut->to);
            if (err == FC_OK)
                err = fc_dcat_cut_statement(cut, &items[k].triple);
            if (err == FC_OK)
                err = fc_dcat_cut_write(cut, cut->to, name_of(parting), &text, &len);
            fc_dcat_cut_next(cut);
            fc_rdf_destroy(cut->to);
            struct fc_hash hash = fc_hash("fedcat.part.at", fc_span(text, len));
            items[k].place = fc_get_be64(hash.b);
            free(text);
        }
    }
    return err;
}

static enum fc_err list_items(struct parting *parting)
{
    size_t count;
    const struct fc_rdf *rdf = parting->cut->from;
    const struct fc_rdf_triple *of = fc_rdf_of(rdf, parting->entry, &count);
    enum fc_err err = FC_OK;
    for (size_t i = 0, run; i < count && err == FC_OK; i += run) {
        run = run_of(&of[i], count - i);
        if (is_many(rdf, &of[i], run))
            err = add_items(parting, &of[i], run);
    }
    for (int pass = 0; pass < 2 && parting->count > 1 && err == FC_OK; pass++) {
        qsort(parting->items, parting->count, sizeof *parting->items, by_place);
        if (pass == 0)
            err = tell_apart(parting);
    }
    return err;
}

/* -- the entry's own document ------------------------------------------------------------------ */

static enum fc_err copy_own(struct parting *parting)
{
    size_t count;
    struct fc_dcat_cut *cut = parting->cut;
    const struct fc_rdf_triple *of = fc_rdf_of(cut->from, parting->entry, &count);
    enum fc_err err = FC_OK;
    for (size_t i = 0, run; i < count && err == FC_OK; i += run) {
        run = run_of(&of[i], count - i);
        for (size_t k = 0; k < run && !is_many(cut->from, &of[i], run) && err == FC_OK; k++)
            err = fc_dcat_cut_statement(cut, &of[i + k]);
    }
    return err;
}

/* Starts the entry's document with some of the items. FC_E_BOUND: it is already too large. */
static enum fc_err begin_own(struct parting *parting, const struct item *items, size_t count)
{
    struct fc_dcat_cut *cut = parting->cut;
    char *text = NULL;
    size_t len = 0;
    enum fc_err err = fc_rdf_create_part(cut->from, &parting->own);
    cut->to = parting->own;
    if (err == FC_OK)
        err = copy_own(parting);
    for (size_t i = 0; i < count && err == FC_OK; i++)
        err = fc_dcat_cut_statement(cut, &items[i].triple);
    fc_dcat_cut_next(cut);
    if (err == FC_OK)
        err = fc_dcat_cut_write(cut, parting->own, name_of(parting), &text, &len);
    free(text);
    if (err == FC_OK && len > scaled(parting->split, OWN_ROOM))
        err = FC_E_BOUND;
    return err == FC_OK ? gather_words(&parting->words, parting->own, NULL, NULL) : err;
}

static bool is_no_word(void *ctx, const struct fc_rdf_triple *triple)
{
    const struct fc_rdf *own = ctx;
    struct fc_rdf_term s = fc_rdf_term(own, triple->s);
    return s.kind != FC_RDF_IRI || !fc_part_is(s.text) ||
           !fc_rdf_is(own, triple->p, FC_DCT "description");
}

static enum fc_err give_own(struct parting *parting)
{
    const struct fc_dcat_split *split = parting->split;
    char *text = NULL;
    size_t len = 0;
    enum fc_err err = fc_dcat_cut_write(parting->cut, parting->own, name_of(parting), &text, &len);
    if (err == FC_OK && len > fc_dcat_split_bytes(split)) {
        free(text);
        fc_rdf_filter(parting->own, is_no_word, parting->own);
        err = fc_dcat_cut_write(parting->cut, parting->own, name_of(parting), &text, &len);
    }
    if (err == FC_OK && len > fc_dcat_split_bytes(split))
        err = FC_E_BOUND;
    if (err == FC_OK)
        err = split->each(split->ctx, name_of(parting), fc_span(text, len));
    free(text);
    return err;
}

/* -- parts ------------------------------------------------------------------------------------- */

/* Adds the description shown by nodes that do not support parts. */
static enum fc_err say_part(struct parting *parting, struct fc_rdf *part, const char *key)
{
    char title[256];
    fc_rdf_format(title, sizeof title, "Part %s of %s", strrchr(key, '-') + 1, name_of(parting));
    enum fc_err err = fc_dcat_say_iri(part, key, FC_RDF_TYPE, FC_DCAT "Dataset");
    if (err == FC_OK)
        err = fc_dcat_say_iri(part, key, FC_DCT "isPartOf", name_of(parting));
    return err == FC_OK
               ? fc_dcat_say_text(part, key, FC_DCT "title", fc_span_str(title), NULL, "en")
               : err;
}

/* The entry must not pass for open if a file in one of its parts is not. */
static enum fc_err say_closed_license(struct parting *parting, const struct fc_rdf *part,
                                      const char *key)
{
    size_t count;
    const struct fc_rdf_triple *all = fc_rdf_all(part, &count);
    for (size_t i = 0; i < count; i++) {
        const char *property = (const char *)fc_rdf_term(part, all[i].p).text.data;
        const struct fc_stmt_name name = {property, fc_iri_local(property)};
        if (fc_vocabulary_property(&name).property != FC_PROP_LICENSE)
            continue;
        const struct fc_rdf_term license = fc_rdf_term(part, all[i].o);
        const struct fc_code *code =
            license.kind == FC_RDF_BLANK ? NULL : fc_code_find(FC_CODES_LICENSE, license.text);
        if (!code || !code->open)
            return fc_dcat_say_text(parting->own, key, FC_DCT "license",
                                    fc_span_str(code ? code->code : "see the files"), NULL, NULL);
    }
    return FC_OK;
}

static enum fc_err name_part(struct parting *parting, const struct fc_rdf *part, const char *key,
                             struct fc_span document)
{
    char digits[2 * HASH_BYTES + 1];
    struct fc_hash hash = fc_hash("fedcat.part.1", document);
    fc_hex(hash.b, HASH_BYTES, digits);
    enum fc_err err = fc_dcat_say_iri(parting->own, name_of(parting), FC_DCT "hasPart", key);
    if (err == FC_OK)
        err = fc_dcat_say_text(parting->own, key, FC_DCT "identifier", fc_span_str(digits), NULL,
                               NULL);
    if (err == FC_OK)
        err = say_closed_license(parting, part, key);
    return err == FC_OK ? gather_words(&parting->words, part, parting->own, key) : err;
}

/* FC_E_BOUND: it is too large. */
static enum fc_err write_part(struct parting *parting, const struct item *items, size_t count,
                              const char *key)
{
    struct fc_dcat_cut *cut = parting->cut;
    const struct fc_dcat_split *split = parting->split;
    struct fc_rdf *part = NULL;
    char *text = NULL;
    size_t len = 0;
    enum fc_err err = fc_rdf_create_part(cut->from, &part);
    cut->to = part;
    if (err == FC_OK)
        err = say_part(parting, part, key);
    for (size_t i = 0; i < count && err == FC_OK; i++)
        err = fc_dcat_cut_statement(cut, &items[i].triple);
    fc_dcat_cut_next(cut);
    if (err == FC_OK)
        err = fc_dcat_cut_write(cut, part, key, &text, &len);
    if (err == FC_OK && len > fc_dcat_split_bytes(split))
        err = FC_E_BOUND;
    if (err == FC_OK)
        err = split->each(split->ctx, key, fc_span(text, len));
    if (err == FC_OK)
        err = name_part(parting, part, key, fc_span(text, len));
    free(text);
    fc_rdf_destroy(part);
    return err;
}

/* Emits a range of items whose places share the first `depth` bits. */
static enum fc_err give_range(struct parting *parting, size_t from, size_t to, unsigned depth)
{
    uint64_t bytes = 0;
    size_t middle = from;
    for (size_t i = from; i < to; i++)
        bytes += parting->items[i].bytes;
    bool last = to - from == 1 || depth == FC_PART_DIGITS_MAX;
    if (from == to)
        return FC_OK;
    if (depth > 0 && (bytes <= scaled(parting->split, PART_BYTES) || last)) {
        char *key = fc_part_key(parting->iri, parting->items[from].place, depth);
        enum fc_err err =
            key ? write_part(parting, &parting->items[from], to - from, key) : FC_E_NOMEM;
        free(key);
        if (err == FC_E_BOUND && last) {
            report_too_large(parting, "one of its distributions", " and was left out");
            return FC_OK;
        }
        if (err != FC_E_BOUND)
            return err;
    }
    while (middle < to && !(parting->items[middle].place >> (63 - depth) & 1))
        middle++;
    enum fc_err err = give_range(parting, from, middle, depth + 1);
    return err == FC_OK ? give_range(parting, middle, to, depth + 1) : err;
}

/* Number of items that stay in the entry: those whose places start with enough zero bits. */
static size_t count_own(const struct parting *parting)
{
    size_t count = 0;
    uint64_t bytes = 0, place = 0;
    for (; count < parting->count && count <= OWN_ITEMS_MAX &&
           bytes <= scaled(parting->split, OWN_BYTES_MAX);
         count++) {
        bytes += parting->items[count].bytes;
        place = parting->items[count].place;
    }
    if (count <= OWN_ITEMS_MAX && bytes <= scaled(parting->split, OWN_BYTES_MAX))
        return count;
    while (count > 0 &&
           __builtin_clzll(parting->items[count - 1].place | 1) <= __builtin_clzll(place | 1))
        count--;
    /* Connectors see only the entry, and leave out a dataset that has no file. */
    if (count == 0 && parting->items[0].bytes <= scaled(parting->split, OWN_BYTES_MAX))
        return 1;
    return count;
}

static enum fc_err give_all(struct parting *parting)
{
    uint64_t bytes = 0;
    enum fc_err err = list_items(parting);
    for (size_t i = 0; i < parting->count; i++)
        bytes += parting->items[i].bytes;
    if (err == FC_OK && (parting->count == 0 || bytes > FC_DCAT_WHOLE_BYTES_MAX))
        err = FC_E_BOUND;
    size_t own = count_own(parting);
    if (err == FC_OK)
        err = begin_own(parting, parting->items, own);
    if (err == FC_E_BOUND && own > 0) {
        fc_rdf_destroy(parting->own);
        parting->own = NULL;
        own = 0;
        err = begin_own(parting, NULL, 0);
    }
    if (err == FC_OK)
        err = give_range(parting, own, parting->count, 0);
    return err == FC_OK ? give_own(parting) : err;
}

enum fc_err fc_dcat_parts_give(struct fc_dcat_cut *cut, fc_rdf_id entry,
                               const struct fc_dcat_split *split)
{
    struct parting parting = {.cut = cut,
                              .split = split,
                              .entry = entry,
                              .iri = fc_rdf_term(cut->from, entry).text,
                              .words.left = scaled(split, WORDS_BYTES_MAX)};
    enum fc_err err = give_all(&parting);
    if (err == FC_E_BOUND) {
        if (parting.count > 0)
            split->fault(split->ctx, name_of(&parting),
                         "its description is too large even when split into parts");
        else
            report_too_large(&parting, "its description", "");
        err = FC_OK;
    }
    fc_rdf_destroy(parting.own);
    free(parting.words.list);
    fc_hash_map_finish(&parting.words.known);
    free(parting.items);
    cut->to = NULL;
    return err;
}
