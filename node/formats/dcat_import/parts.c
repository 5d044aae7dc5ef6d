/* Terms used here: an item is a statement of the entry that may move into a part, with the nodes
 * that it reaches. The main document is the one that keeps the entry's key. `cut` is the subgraph
 * extractor (subgraph.h): fc_dcat_cut_statement copies an item into the graph `cut->to`, and
 * fc_dcat_cut_next ends that document. The fc_dcat_say_* functions add one statement to a graph.
 *
 * emit_all sorts the items by hash, puts the first ones into the main document, divides the rest
 * among parts, and emits the main document last. Throughout, FC_E_BOUND means "too large". */
#include "node/formats/dcat_import/parts.h"

#include <stdlib.h>
#include <string.h>

#include "node/formats/dcat_export/entry.h"
#include "node/formats/dcat_import/part_words.h"
#include "store/core/record/part.h"
#include "store/model/codes/codes.h"
#include "store/model/document/text.h"
#include "store/model/vocabulary/vocabulary.h"
#include "store/rdf/graph/names.h"
#include "store/rdf/graph/parse_error.h"
#include "store/rdf/graph/rdf.h"
#include "store/util/crypto.h"
#include "store/util/limits.h"
#include "store/util/list.h"

enum {
    FEW_VALUES_MAX = 64,              /* up to this many values of a property stay in the entry */
    MAIN_ITEMS_MAX = 512,             /* other items kept in the entry, whose text is indexed */
    MAIN_ITEM_BYTES_MAX = 256 * 1024, /* the total size of those items */
    WORDS_BYTES_MAX = 256 * 1024,     /* the word lists of all parts together */
    /* Leaves space for the word lists, and 128 KiB for the list of parts. */
    MAIN_BYTES_MAX = FC_CONTENT_BYTES_MAX - WORDS_BYTES_MAX - 128 * 1024,
    /* Items are tried as one part if their estimated size is at most this. */
    PART_BYTES = FC_CONTENT_BYTES_MAX / 4 * 3,
    HASH_BYTES = 16, /* of a part's hash, as listed in the main document */
};

struct item { /* a statement of the entry, with the nodes it reaches */
    struct fc_rdf_triple triple;
    uint64_t sort_hash, bytes;
};

struct partitioner {
    struct fc_dcat_cut *cut;
    /* The size limit, and the callbacks for documents and failures. */
    const struct fc_dcat_split *split;
    fc_rdf_id entry;
    struct fc_span iri; /* NUL-terminated */
    struct item *items; /* ordered by `sort_hash` */
    size_t count;
    struct fc_rdf *main_graph; /* the main document; NULL until begin_main */
    struct fc_part_words words;
};

/* The sizes above are for documents of FC_CONTENT_BYTES_MAX, and shrink with a lower limit. */
static size_t scaled(const struct fc_dcat_split *split, uint64_t bytes)
{
    return (size_t)(bytes * fc_dcat_split_bytes(split) / FC_CONTENT_BYTES_MAX);
}

static const char *entry_iri(const struct partitioner *state)
{
    return (const char *)state->iri.data;
}

static void report_too_large(const struct partitioner *state, const char *what, const char *result)
{
    const size_t kib = fc_dcat_split_bytes(state->split) / 1024;
    const bool whole_mib = kib % 1024 == 0;
    char text[128];
    fc_rdf_snprintf(text, sizeof text, "%s is larger than %zu %s%s", what,
                    whole_mib ? kib / 1024 : kib, whole_mib ? "MiB" : "KiB", result);
    state->split->fault(state->split->ctx, entry_iri(state), text);
}

/* -- items that may move into parts ------------------------------------------------------------ */

/* Whether the `count` values of one property may move into parts. */
static bool is_movable(const struct fc_rdf *rdf, const struct fc_rdf_triple *triples, size_t count)
{
    return count > FEW_VALUES_MAX || fc_rdf_is(rdf, triples->p, FC_DCAT "distribution");
}

/* Number of leading statements with the same property. */
static size_t run_length(const struct fc_rdf_triple *triples, size_t count)
{
    size_t run = 1;
    while (run < count && triples[run].p == triples->p)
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

static uint64_t item_hash(const struct fc_rdf *rdf, const struct fc_rdf_triple *triple)
{
    struct fc_rdf_term o = fc_rdf_term(rdf, triple->o);
    struct fc_span text = o.kind == FC_RDF_BLANK ? address_of(rdf, triple->o) : o.text;
    struct fc_hash hash = fc_hash2("fedcat.part.at", fc_rdf_term(rdf, triple->p).text, text);
    return fc_get_be64(hash.b);
}

static enum fc_err add_items(struct partitioner *state, const struct fc_rdf_triple *triples,
                             size_t run)
{
    struct fc_dcat_cut *cut = state->cut;
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < run && err == FC_OK; i++) {
        if (!fc_list_room_of(state->items, state->count))
            return FC_E_NOMEM;
        cut->to = nullptr; /* only measure the item */
        err = fc_dcat_cut_statement(cut, &triples[i]);
        if (err == FC_E_BOUND) { /* reported when it is written */
            cut->bytes = FC_CONTENT_BYTES_MAX;
            err = FC_OK;
        }
        state->items[state->count++] =
            (struct item){triples[i], item_hash(cut->from, &triples[i]), cut->bytes};
        fc_dcat_cut_next(cut);
    }
    return err;
}

static int by_sort_hash(const void *a, const void *b)
{
    uint64_t left = ((const struct item *)a)->sort_hash,
             right = ((const struct item *)b)->sort_hash;
    return left < right ? -1 : left > right;
}

/* Items whose blank nodes have the same URL, or none, get the same hash and could never be
 * separated. This gives each of them a new hash, taken from its serialised statements. */
static enum fc_err rehash_collisions(struct partitioner *state)
{
    struct fc_dcat_cut *cut = state->cut;
    struct item *items = state->items;
    enum fc_err err = FC_OK;
    for (size_t i = 0, end; i < state->count && err == FC_OK; i = end) {
        uint64_t sort_hash = items[i].sort_hash;
        end = i + 1;
        while (end < state->count && items[end].sort_hash == sort_hash)
            end++;
        if (end == i + 1) /* no collision */
            continue;

        for (size_t k = i; k < end && err == FC_OK; k++) {
            char *text = nullptr;
            size_t len = 0;
            /* This creates an empty graph that borrows the catalogue's terms; it is unrelated to an
             * entry's parts. */
            err = fc_rdf_create_part(cut->from, &cut->to);
            if (err == FC_OK)
                err = fc_dcat_cut_statement(cut, &items[k].triple);
            if (err == FC_OK)
                err = fc_dcat_cut_write(cut, cut->to, entry_iri(state), &text, &len);
            fc_dcat_cut_next(cut);
            fc_rdf_destroy(cut->to);
            struct fc_hash hash = fc_hash("fedcat.part.at", fc_span(text, len));
            items[k].sort_hash = fc_get_be64(hash.b);
            free(text);
        }
    }
    return err;
}

static enum fc_err list_items(struct partitioner *state)
{
    size_t count;
    const struct fc_rdf *rdf = state->cut->from;
    const struct fc_rdf_triple *triples = fc_rdf_of(rdf, state->entry, &count);
    enum fc_err err = FC_OK;
    for (size_t i = 0, run; i < count && err == FC_OK; i += run) {
        run = run_length(&triples[i], count - i);
        if (is_movable(rdf, &triples[i], run))
            err = add_items(state, &triples[i], run);
    }
    if (err != FC_OK || state->count <= 1)
        return err;

    qsort(state->items, state->count, sizeof *state->items, by_sort_hash);
    err = rehash_collisions(state);
    if (err == FC_OK)
        qsort(state->items, state->count, sizeof *state->items, by_sort_hash);
    return err;
}

/* -- the entry's own document ------------------------------------------------------------------ */

/* Copies the entry's statements that are not items, and so always stay in the main document. */
static enum fc_err copy_fixed_statements(struct partitioner *state)
{
    size_t count;
    struct fc_dcat_cut *cut = state->cut;
    const struct fc_rdf_triple *triples = fc_rdf_of(cut->from, state->entry, &count);
    enum fc_err err = FC_OK;
    for (size_t i = 0, run; i < count && err == FC_OK; i += run) {
        run = run_length(&triples[i], count - i);
        if (is_movable(cut->from, &triples[i], run))
            continue;
        for (size_t k = 0; k < run && err == FC_OK; k++)
            err = fc_dcat_cut_statement(cut, &triples[i + k]);
    }
    return err;
}

/* Starts the main document with some of the items. Returns FC_E_BOUND if it is already too
 * large. */
static enum fc_err begin_main(struct partitioner *state, const struct item *items, size_t count)
{
    struct fc_dcat_cut *cut = state->cut;
    char *text = nullptr;
    size_t len = 0;
    enum fc_err err = fc_rdf_create_part(cut->from, &state->main_graph);
    cut->to = state->main_graph;
    if (err == FC_OK)
        err = copy_fixed_statements(state);
    for (size_t i = 0; i < count && err == FC_OK; i++)
        err = fc_dcat_cut_statement(cut, &items[i].triple);
    fc_dcat_cut_next(cut);
    if (err == FC_OK)
        err = fc_dcat_cut_write(cut, state->main_graph, entry_iri(state), &text, &len);
    free(text);
    if (err == FC_OK && len > scaled(state->split, MAIN_BYTES_MAX))
        err = FC_E_BOUND;
    if (err != FC_OK)
        return err;
    /* Mark the main document's words as known, so that the parts' word lists omit them. */
    return fc_part_words_collect(&state->words, state->main_graph, nullptr, nullptr);
}

/* A part's word list is the dct:description that the main document states about the part's key. */
static bool is_not_word_list(void *ctx, const struct fc_rdf_triple *triple)
{
    const struct fc_rdf *main_graph = ctx;
    struct fc_rdf_term s = fc_rdf_term(main_graph, triple->s);
    return s.kind != FC_RDF_IRI || !fc_part_is(s.text) ||
           !fc_rdf_is(main_graph, triple->p, FC_DCT "description");
}

/* Emits the main document, without the parts' word lists if they make it too large. */
static enum fc_err emit_main(struct partitioner *state)
{
    const struct fc_dcat_split *split = state->split;
    char *text = nullptr;
    size_t len = 0;
    enum fc_err err =
        fc_dcat_cut_write(state->cut, state->main_graph, entry_iri(state), &text, &len);
    if (err == FC_OK && len > fc_dcat_split_bytes(split)) {
        free(text);
        fc_rdf_filter(state->main_graph, is_not_word_list, state->main_graph);
        err = fc_dcat_cut_write(state->cut, state->main_graph, entry_iri(state), &text, &len);
    }
    if (err == FC_OK && len > fc_dcat_split_bytes(split))
        err = FC_E_BOUND;
    if (err == FC_OK)
        err = split->each(split->ctx, entry_iri(state), fc_span(text, len));
    free(text);
    return err;
}

/* -- parts ------------------------------------------------------------------------------------- */

/* Gives a part a class and a title, for fedcat versions that show it as an ordinary entry. */
static enum fc_err describe_part(struct partitioner *state, struct fc_rdf *part, const char *key)
{
    char title[256];
    /* A part's key ends with "-" and its binary digits. */
    fc_rdf_snprintf(title, sizeof title, "Part %s of %s", strrchr(key, '-') + 1, entry_iri(state));
    enum fc_err err = fc_dcat_say_iri(part, key, FC_RDF_TYPE, FC_DCAT "Dataset");
    if (err == FC_OK)
        err = fc_dcat_say_iri(part, key, FC_DCT "isPartOf", entry_iri(state));
    if (err != FC_OK)
        return err;
    return fc_dcat_say_text(part, key, FC_DCT "title", fc_span_str(title), nullptr, "en");
}

/* The entry must not appear openly licensed if a file in one of its parts is not. So the part's
 * first closed or unknown licence is also stated in the main document. */
static enum fc_err add_closed_license(struct partitioner *state, const struct fc_rdf *part,
                                      const char *key)
{
    size_t count;
    const struct fc_rdf_triple *triples = fc_rdf_all(part, &count);
    for (size_t i = 0; i < count; i++) {
        const char *property = (const char *)fc_rdf_term(part, triples[i].p).text.data;
        const struct fc_stmt_name name = {property, fc_iri_local(property)};
        if (fc_vocabulary_property(&name).property != FC_PROP_LICENSE)
            continue;
        const struct fc_rdf_term license = fc_rdf_term(part, triples[i].o);
        const struct fc_code *code =
            license.kind == FC_RDF_BLANK ? nullptr : fc_code_find(FC_CODES_LICENSE, license.text);
        if (!code || !code->open)
            return fc_dcat_say_text(state->main_graph, key, FC_DCT "license",
                                    fc_span_str(code ? code->code : "see the files"), nullptr,
                                    nullptr);
    }
    return FC_OK;
}

static enum fc_err list_part_in_main(struct partitioner *state, const struct fc_rdf *part,
                                     const char *key, struct fc_span document)
{
    char digits[2 * HASH_BYTES + 1];
    struct fc_hash hash = fc_hash("fedcat.part.1", document);
    fc_hex(hash.b, HASH_BYTES, digits);
    enum fc_err err = fc_dcat_say_iri(state->main_graph, entry_iri(state), FC_DCT "hasPart", key);
    if (err == FC_OK)
        err = fc_dcat_say_text(state->main_graph, key, FC_DCT "identifier", fc_span_str(digits),
                               nullptr, nullptr);
    if (err == FC_OK)
        err = add_closed_license(state, part, key);
    if (err != FC_OK)
        return err;
    return fc_part_words_collect(&state->words, part, state->main_graph, key);
}

/* Emits one part and lists it in the main document. Returns FC_E_BOUND if the part is too large. */
static enum fc_err write_part(struct partitioner *state, const struct item *items, size_t count,
                              const char *key)
{
    struct fc_dcat_cut *cut = state->cut;
    const struct fc_dcat_split *split = state->split;
    struct fc_rdf *part = nullptr;
    char *text = nullptr;
    size_t len = 0;
    enum fc_err err = fc_rdf_create_part(cut->from, &part);
    cut->to = part;
    if (err == FC_OK)
        err = describe_part(state, part, key);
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
        err = list_part_in_main(state, part, key, fc_span(text, len));
    free(text);
    fc_rdf_destroy(part);
    return err;
}

/* Emits a range of items whose hashes share the first `depth` bits: as one part if they fit, and
 * otherwise as two ranges divided by the next bit. */
static enum fc_err emit_range(struct partitioner *state, size_t from, size_t to, unsigned depth)
{
    uint64_t bytes = 0;
    size_t middle = from;
    for (size_t i = from; i < to; i++)
        bytes += state->items[i].bytes;
    bool indivisible = to - from == 1 || depth == FC_PART_DIGITS_MAX;
    if (from == to)
        return FC_OK;

    /* A part's key needs at least one bit. The size is only an estimate, so a part that turns out
     * too large is divided as well. */
    if (depth > 0 && (bytes <= scaled(state->split, PART_BYTES) || indivisible)) {
        char *key = fc_part_key(state->iri, state->items[from].sort_hash, depth);
        enum fc_err err = key ? write_part(state, &state->items[from], to - from, key) : FC_E_NOMEM;
        free(key);
        if (err == FC_E_BOUND && indivisible) {
            report_too_large(state, "one of its distributions", " and was left out");
            return FC_OK;
        }
        if (err != FC_E_BOUND)
            return err;
    }

    /* Find the first item whose next bit is 1. */
    while (middle < to && !(state->items[middle].sort_hash >> (63 - depth) & 1))
        middle++;
    enum fc_err err = emit_range(state, from, middle, depth + 1);
    if (err != FC_OK)
        return err;
    return emit_range(state, middle, to, depth + 1);
}

static int leading_zeros(uint64_t hash)
{
    return __builtin_clzll(hash | 1); /* the builtin is undefined for 0 */
}

/* Returns how many of the sorted items stay in the main document. If they do not all fit, the
 * boundary is rounded down to a power of two in the range of hashes, so that it rarely moves when
 * items change. For example, if the hash of the first item that does not fit starts with the bits
 * 001, only the items that start with 000 stay. */
static size_t count_main_items(const struct partitioner *state)
{
    size_t count = 0;
    uint64_t bytes = 0, sort_hash = 0;
    const size_t bytes_max = scaled(state->split, MAIN_ITEM_BYTES_MAX);
    while (count < state->count && count <= MAIN_ITEMS_MAX && bytes <= bytes_max) {
        bytes += state->items[count].bytes;
        sort_hash = state->items[count].sort_hash;
        count++;
    }
    if (count <= MAIN_ITEMS_MAX && bytes <= bytes_max)
        return count;

    /* The loop ended on the first item that does not fit, and `sort_hash` is that item's. */
    while (count > 0 &&
           leading_zeros(state->items[count - 1].sort_hash) <= leading_zeros(sort_hash))
        count--;
    /* Keep at least one item: dataspace connectors see only the main document, and leave out a
     * dataset that has no file. */
    if (count == 0 && state->items[0].bytes <= bytes_max)
        return 1;
    return count;
}

/* Returns FC_E_BOUND if the parts would exceed FC_DCAT_WHOLE_BYTES_MAX together. The sum of the
 * items' sizes is only an upper bound, since a part has one copy of a node that its items share. So
 * if that sum is too large, the items are measured again in groups of a part's size. */
static enum fc_err check_whole_size(struct partitioner *state)
{
    struct fc_dcat_cut *cut = state->cut;
    uint64_t upper_bound = 0, bytes = 0, group_bytes = 0;
    for (size_t i = 0; i < state->count; i++)
        upper_bound += state->items[i].bytes;
    if (upper_bound <= FC_DCAT_WHOLE_BYTES_MAX)
        return FC_OK;

    enum fc_err err = FC_OK;
    cut->to = nullptr;
    for (size_t i = 0; i < state->count && err == FC_OK; i++) {
        const struct item *item = &state->items[i];
        if (group_bytes + item->bytes > scaled(state->split, PART_BYTES)) {
            bytes += cut->bytes;
            group_bytes = 0;
            fc_dcat_cut_next(cut);
        }
        group_bytes += item->bytes;
        err = fc_dcat_cut_statement(cut, &item->triple);
    }
    bytes += cut->bytes;
    fc_dcat_cut_next(cut);
    if (err == FC_OK && bytes > FC_DCAT_WHOLE_BYTES_MAX)
        return FC_E_BOUND;
    return err;
}

/* Emits the entry's parts, and then its main document, which comes last because it lists their
 * hashes. Returns FC_E_BOUND if splitting cannot make the entry fit. The size check runs even if
 * listing the items has failed, and its error then takes precedence. */
static enum fc_err emit_all(struct partitioner *state)
{
    enum fc_err err = list_items(state);
    /* Without items, nothing can move into a part. */
    if (err == FC_OK && state->count == 0)
        return FC_E_BOUND;
    const enum fc_err size_err = check_whole_size(state);
    if (size_err != FC_OK)
        return size_err;

    size_t main_count = count_main_items(state);
    if (err == FC_OK)
        err = begin_main(state, state->items, main_count);
    /* If it is too large, try again with every item in a part. */
    if (err == FC_E_BOUND && main_count > 0) {
        fc_rdf_destroy(state->main_graph);
        state->main_graph = nullptr;
        main_count = 0;
        err = begin_main(state, nullptr, 0);
    }

    if (err == FC_OK)
        err = emit_range(state, main_count, state->count, 0);
    if (err != FC_OK)
        return err;
    return emit_main(state);
}

/* Splits one entry and passes its documents to `split->each`. An entry that is still too large is
 * reported to `split->fault`, and does not count as an error. */
enum fc_err fc_dcat_parts_give(struct fc_dcat_cut *cut, fc_rdf_id entry,
                               const struct fc_dcat_split *split)
{
    struct partitioner state = {.cut = cut,
                                .split = split,
                                .entry = entry,
                                .iri = fc_rdf_term(cut->from, entry).text,
                                .words.bytes_left = scaled(split, WORDS_BYTES_MAX)};
    enum fc_err err = emit_all(&state);
    if (err == FC_E_BOUND) {
        if (state.count > 0)
            split->fault(split->ctx, entry_iri(&state),
                         "its description is too large even when split into parts");
        else
            report_too_large(&state, "its description", "");
        err = FC_OK;
    }
    fc_rdf_destroy(state.main_graph);
    fc_part_words_finish(&state.words);
    free(state.items);
    cut->to = nullptr;
    return err;
}
