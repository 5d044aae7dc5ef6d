/* Builds a tree of struct fc_json_view by recursive descent. `loader->tree` selects one of three
 * kinds:
 * - FC_JSON_TREE_IN_PLACE (view.h) points into the caller's text, and does not change it.
 * - FC_JSON_TREE_DOCUMENT (view_load.h) is built on a copy of the text, in which strings are
 *   NUL-terminated. Arrays and objects record their length in the text.
 * - FC_JSON_TREE_VALUE (json.h) is built on such a copy too. Strings and numbers are validated,
 *   arrays get an index, and a scalar counts as a level of nesting.
 *
 * Duplicate names are found while an object is read, or by sorting afterwards if it is large.
 * `loader->duplicates` says whether the first or the last is kept, or the text is refused.
 * Functions that return false have stored the error in the loader's parser. */
#include <stdlib.h>
#include <string.h>

#include "store/util/json/inside.h"
#include "store/util/json/numbers.h"
#include "store/util/pack.h"
#include "store/util/quick_hash.h"

enum { LINEAR_SEARCH_MEMBERS = 64 }; /* larger objects are sorted to find duplicate names */

static bool fail(struct fc_json_loader *loader, enum fc_err err)
{
    loader->parser.err = err;
    return false;
}

/* Casts away const: the tree's links are const for its readers, but this file owns the nodes. */
static struct fc_json_view *writable(const struct fc_json_view *value)
{
    return (struct fc_json_view *)(uintptr_t)value;
}

uint32_t fc_json_view_hash(struct fc_span name)
{
    return (uint32_t)fc_quick_hash(0, name);
}

/* -- duplicate names --------------------------------------------------------------------------- */

static bool same_name(const struct fc_json_view *a, const struct fc_json_view *b)
{
    return a->hash == b->hash && fc_span_eq(a->name, b->name);
}

static int by_hash_name_position(const void *a, const void *b)
{
    const struct fc_json_view *x = *(const struct fc_json_view *const *)a;
    const struct fc_json_view *y = *(const struct fc_json_view *const *)b;
    if (x->hash != y->hash)
        return x->hash < y->hash ? -1 : 1;
    int order = fc_span_cmp(x->name, y->name);
    return order != 0 ? order : (x->at > y->at) - (x->at < y->at);
}

/* Resolves two members with the same name. If the last value is to be kept, `later` is copied over
 * `earlier`. In either case `later` is then marked as dropped, with the kind FC_JSON_NONE. */
static void drop_duplicate(struct fc_json_loader *loader, const struct fc_json_view *earlier,
                           struct fc_json_view *later)
{
    loader->last_duplicate = later;
    if (loader->duplicates == FC_JSON_KEEP_LAST) {
        const struct fc_json_view *next = earlier->next;
        *writable(earlier) = *later;
        writable(earlier)->next = next;
    }
    later->kind = FC_JSON_NONE;
}

static bool allocate_index(struct fc_json_loader *loader, struct fc_json_view *parent)
{
    struct fc_arena *arena = loader->parser.arena;
    parent->index = fc_arena_alloc(arena, parent->count * sizeof(const struct fc_json_view *));
    if (!parent->index)
        return fail(loader, fc_arena_error(arena));
    return true;
}

static bool index_items(struct fc_json_loader *loader, struct fc_json_view *array)
{
    size_t count = 0;
    if (!allocate_index(loader, array))
        return false;
    for (const struct fc_json_view *item = array->first; item; item = item->next)
        array->index[count++] = item;
    return true;
}

/* Scales a hash to the range [0, buckets), preserving order. */
static uint64_t bucket_of(uint32_t hash, uint64_t buckets)
{
    return (hash * buckets) >> 32;
}

/* Fills the object's index with its members, sorted by hash. This is a bucket sort: it takes linear
 * time, and is no worse than qsort if the hashes were made to collide. */
static bool index_members(struct fc_json_loader *loader, struct fc_json_view *object)
{
    const uint64_t count = object->count;
    if (!allocate_index(loader, object))
        return false;
    uint32_t *ends = calloc(count + 1, sizeof *ends);
    if (!ends)
        return fail(loader, FC_E_NOMEM);

    /* ends[b] first becomes the start of bucket b, and advances to its end as it is filled. */
    for (const struct fc_json_view *member = object->first; member; member = member->next)
        ends[bucket_of(member->hash, count) + 1]++;
    for (size_t bucket = 1; bucket < count; bucket++)
        ends[bucket] += ends[bucket - 1];
    for (const struct fc_json_view *member = object->first; member; member = member->next)
        object->index[ends[bucket_of(member->hash, count)]++] = member;

    size_t start = 0;
    for (size_t bucket = 0; bucket < count; bucket++) {
        if (ends[bucket] - start > 1)
            qsort(object->index + start, ends[bucket] - start, sizeof(const struct fc_json_view *),
                  by_hash_name_position);
        start = ends[bucket];
    }
    free(ends);
    return true;
}

/* Removes the duplicate names of a large object. Sorting its members into `index` puts equal names
 * next to each other, the earliest first. */
static bool drop_duplicates_by_sorting(struct fc_json_loader *loader, struct fc_json_view *object)
{
    if (!index_members(loader, object))
        return false;
    const struct fc_json_view **members = object->index;
    uint32_t kept = 1;
    for (uint32_t i = 1; i < object->count; i++)
        if (same_name(members[kept - 1], members[i]))
            drop_duplicate(loader, members[kept - 1], writable(members[i]));
        else
            members[kept++] = members[i];

    /* Unlink the members that were dropped. */
    for (const struct fc_json_view *member = object->first; member && kept < object->count;
         member = member->next)
        while (member->next && member->next->kind == FC_JSON_NONE)
            writable(member)->next = member->next->next;
    object->count = kept;
    return true;
}

/* Returns an earlier member with the same name, or NULL. Large objects are left to
 * drop_duplicates_by_sorting. `name_filter` is a 64-bit Bloom filter of the names so far, which
 * saves most searches. */
static const struct fc_json_view *find_earlier(const struct fc_json_view *object,
                                               const struct fc_json_view *member,
                                               uint64_t *name_filter)
{
    const uint64_t bit = (uint64_t)1 << (member->hash % 64);
    const bool maybe_seen = *name_filter & bit;
    *name_filter |= bit;
    if (!maybe_seen || object->count >= LINEAR_SEARCH_MEMBERS)
        return nullptr;

    const struct fc_json_view *other = object->first;
    while (other && !same_name(other, member))
        other = other->next;
    return other;
}

/* -- values ------------------------------------------------------------------------------------ */

/* NUL-terminates a string, unless the input is read in place: the NUL replaces the closing quote.
 * For FC_JSON_TREE_DOCUMENT, a string also ends at its first U+0000. It can have one only if the
 * parser has set FC_JSON_SEEN_IRREGULAR. */
static inline bool finish_string(struct fc_json_loader *loader, struct fc_span *text)
{
    char *string = (char *)(uintptr_t)text->data;
    if (loader->tree == FC_JSON_TREE_IN_PLACE)
        return true;
    string[text->len] = '\0';
    if (loader->tree == FC_JSON_TREE_VALUE) {
        if (!fc_utf8_valid(*text))
            return fail(loader, FC_E_JSON);
    } else if (loader->parser.seen & FC_JSON_SEEN_IRREGULAR) {
        text->len = strlen(string);
    }
    return true;
}

/* Finishes a number or literal. For FC_JSON_TREE_VALUE, it rejects oversized numbers and ignores
 * one NUL after the token. */
static bool finish_scalar(struct fc_json_loader *loader, struct fc_json_view *value)
{
    struct fc_json_parser *parser = &loader->parser;
    const bool is_number = value->kind == FC_JSON_INT || value->kind == FC_JSON_REAL;
    if (!is_number)
        value->truth = *value->at == 't';
    if (loader->tree != FC_JSON_TREE_VALUE)
        return true;
    if (parser->at < parser->end && *parser->at == '\0')
        parser->at++;
    loader->has_oversized = is_number && fc_numbers_is_oversized(value->text);
    if (loader->has_oversized)
        return fail(loader, FC_E_JSON);
    return true;
}

static inline bool read_value(struct fc_json_loader *loader, struct fc_json_view *value,
                              unsigned depth);

/* Reads the elements of an array or object after its opening bracket. */
static bool read_elements(struct fc_json_loader *loader, struct fc_json_view *parent,
                          unsigned depth)
{
    struct fc_json_parser *parser = &loader->parser;
    const bool is_object = parent->kind == FC_JSON_OBJECT;
    const struct fc_json_view **tail = &parent->first;
    uint64_t name_filter = 0;
    size_t parsed = 0; /* including duplicates */
    for (; fc_json_parser_more(parser, is_object, parsed); parsed++) {
        struct fc_json_view *value = fc_arena_alloc(parser->arena, sizeof *value);
        const struct fc_json_view *earlier = nullptr;
        if (!value)
            return fail(loader, fc_arena_error(parser->arena));
        *value = (struct fc_json_view){};
        if (is_object) {
            if (!fc_json_parser_name(parser, &value->name) || !finish_string(loader, &value->name))
                return false;
            value->hash = fc_json_view_hash(value->name);
            earlier = find_earlier(parent, value, &name_filter);
        }
        if (!read_value(loader, value, depth))
            return false;
        if (earlier) {
            drop_duplicate(loader, earlier, value);
            continue;
        }
        *tail = value;
        tail = &value->next;
        parent->count++;
    }

    if (parser->err != FC_OK)
        return false;
    if (is_object && parent->count > LINEAR_SEARCH_MEMBERS &&
        !drop_duplicates_by_sorting(loader, parent))
        return false;
    /* If fewer elements were kept than parsed, there were duplicate names. */
    if (parent->count < parsed && loader->duplicates == FC_JSON_REFUSE) {
        parser->at = loader->last_duplicate->at;
        parser->duplicate = loader->last_duplicate->name;
        return fc_json_parser_fail(parser, FC_JSON_DUPLICATE_NAME);
    }

    if (loader->tree == FC_JSON_TREE_DOCUMENT)
        parent->source_len = (uint32_t)(parser->at - parent->at);
    if (loader->tree != FC_JSON_TREE_VALUE || parsed == 0)
        return true;
    /* The rest applies to a non-empty array or object of FC_JSON_TREE_VALUE. Scalars count as a
     * level there, so at the depth limit any element is too deep. */
    if (depth == loader->depth_max)
        return fail(loader, FC_E_BOUND);
    return is_object || index_items(loader, parent);
}

__attribute__((always_inline)) static inline bool read_value(struct fc_json_loader *loader,
                                                             struct fc_json_view *value,
                                                             unsigned depth)
{
    /* Skip white space, so that `at` is the value's first byte. */
    (void)fc_json_parser_peek(&loader->parser);
    value->at = loader->parser.at;
    value->kind = fc_json_parser_value(&loader->parser, &value->text);
    if (value->kind == FC_JSON_NONE)
        return false;
    if (++loader->values > loader->values_max)
        return fail(loader, FC_E_BOUND);
    if (value->kind == FC_JSON_TEXT)
        return finish_string(loader, &value->text);
    if (value->kind != FC_JSON_ARRAY && value->kind != FC_JSON_OBJECT)
        return finish_scalar(loader, value);
    if (depth < loader->depth_max)
        return read_elements(loader, value, depth + 1);
    loader->parser.at = value->at;
    return fail(loader, FC_E_BOUND);
}

bool fc_json_loader_read(struct fc_json_loader *loader, struct fc_json_view *top)
{
    *top = (struct fc_json_view){};
    return read_value(loader, top, 0);
}

const struct fc_json_view *fc_json_view_build(struct fc_json_parser *parser)
{
    uint8_t first = fc_json_parser_peek(parser);
    if (first != '{' && first != '[') {
        (void)fc_json_parser_fail(parser, FC_JSON_EXPECTED_CONTAINER);
        return nullptr;
    }
    /* The zero defaults select FC_JSON_TREE_IN_PLACE, and refuse duplicate names. */
    struct fc_json_loader loader = {
        .parser = *parser, .depth_max = FC_JSON_VIEW_DEPTH_MAX, .values_max = SIZE_MAX};
    struct fc_json_view *top = fc_arena_alloc(parser->arena, sizeof *top);
    if (!top) {
        parser->err = fc_arena_error(parser->arena);
        return nullptr;
    }
    bool ok = fc_json_loader_read(&loader, top);
    *parser = loader.parser;
    return ok ? top : nullptr;
}

/* Sets `*len` to the length of the text without trailing white space, if it is certainly strict
 * JSON and has none of the `unwanted` features (enum fc_json_seen). Otherwise sets it to 0. */
enum fc_err fc_json_regular_len(struct fc_span text, unsigned unwanted, size_t *len)
{
    *len = 0;
    if (text.len == 0)
        return FC_OK;
    struct fc_arena arena = {};
    struct fc_json_parser parser = {.at = text.data, .end = text.data + text.len, .arena = &arena};
    bool regular =
        fc_json_view_build(&parser) && !(parser.seen & (unwanted | FC_JSON_SEEN_IRREGULAR));
    const uint8_t *value_end = parser.at;
    fc_arena_finish(&arena);
    (void)fc_json_parser_peek(&parser);
    if (regular && parser.at == parser.end && fc_utf8_valid(text))
        *len = (size_t)(value_end - text.data);
    return parser.err == FC_E_NOMEM ? FC_E_NOMEM : FC_OK;
}
