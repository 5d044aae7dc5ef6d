#include "store/util/json/json.h"

#include <stdlib.h>
#include <string.h>

#include "store/util/json/inside.h"
#include "store/util/json/numbers.h"
#include "store/util/json/strict.h"
#include "store/util/sorted.h"
#include "store/util/text_encoding.h"

struct tree {
    struct fc_json_view top; /* first, so that its address is the tree's */
    struct fc_arena arena;
    uint8_t text[]; /* a copy, with a NUL after it */
};

static const struct fc_json_view *view_if(const struct fc_json_value *value, enum fc_json_kind kind)
{
    return fc_json_kind(value) == kind ? fc_json_value_view(value) : NULL;
}

static enum fc_err load_tree(struct fc_span bytes, enum fc_json_duplicates duplicates,
                             struct fc_json_value **value, bool *oversized)
{
    struct tree *tree = malloc(sizeof *tree + bytes.len + 1);
    if (!tree)
        return FC_E_NOMEM;
    tree->arena = (struct fc_arena){0};
    if (bytes.len > 0)
        memcpy(tree->text, bytes.data, bytes.len);
    tree->text[bytes.len] = '\0';
    struct fc_json_loader loader = {
        .parser = {.at = tree->text, .end = tree->text + bytes.len, .arena = &tree->arena},
        .tree = FC_JSON_TREE_VALUE,
        .duplicates = duplicates,
        .depth_max = FC_JSON_VALUE_DEPTH_MAX,
        .values_max = UINT32_MAX,
    };
    if (fc_json_loader_read(&loader, &tree->top) && !fc_json_parser_peek(&loader.parser) &&
        loader.parser.at == loader.parser.end) {
        *value = (void *)tree;
        return FC_OK;
    }
    *oversized = loader.has_oversized;
    fc_json_free((void *)tree);
    return loader.parser.err == FC_E_NOMEM ? FC_E_NOMEM : FC_E_JSON;
}

static enum fc_err load(struct fc_span bytes, enum fc_json_duplicates duplicates,
                        struct fc_json_value **value)
{
    struct fc_buf within = {0};
    bool oversized = false;
    *value = NULL;
    enum fc_err err = load_tree(bytes, duplicates, value, &oversized);
    if (oversized && (err = fc_numbers_bring_in(bytes, &within)) == FC_OK)
        err = load_tree(fc_buf_span(&within), duplicates, value, &oversized);
    fc_buf_finish(&within);
    return err == FC_E_MISSING ? FC_E_JSON : err;
}

enum fc_err fc_json_parse(struct fc_span bytes, struct fc_json_value **value,
                          struct fc_error *fault)
{
    struct fc_buf hold = {0};
    *value = NULL;
    enum fc_err err = fc_decode(bytes, &hold, &bytes);
    if (err == FC_OK)
        err = load(bytes, FC_JSON_REFUSE, value);
    if (err == FC_OK && !view_if(*value, FC_JSON_OBJECT) && !view_if(*value, FC_JSON_ARRAY)) {
        fc_json_free(*value);
        *value = NULL;
        err = FC_E_JSON;
    }
    if (err == FC_E_JSON && fault) { /* read once more, for what there is to say */
        err = fc_strict_check(bytes, fault) == FC_E_NOMEM ? FC_E_NOMEM : err;
    }
    fc_buf_finish(&hold);
    return err;
}

enum fc_err fc_json_load(struct fc_span bytes, struct fc_json_value **value)
{
    return load(bytes, FC_JSON_KEEP_LAST, value);
}

void fc_json_free(struct fc_json_value *value)
{
    struct tree *tree = (void *)value;
    if (tree)
        fc_arena_finish(&tree->arena);
    free(tree);
}

const struct fc_json_value *fc_json_get(const struct fc_json_value *value, const char *key)
{
    const struct fc_json_view *object = view_if(value, FC_JSON_OBJECT);
    if (!object || !key)
        return NULL;
    const struct fc_span name = fc_span_str(key);
    const uint32_t hash = fc_json_view_hash(name);
    if (object->index) {
        size_t at = fc_lower_bound(i, object->count, object->index[i]->hash < hash);
        for (; at < object->count && object->index[at]->hash == hash; at++)
            if (fc_span_eq(object->index[at]->name, name))
                return (const void *)object->index[at];
        return NULL;
    }
    const struct fc_json_view *member = object->first;
    while (member && !(member->hash == hash && fc_span_eq(member->name, name)))
        member = member->next;
    return (const void *)member;
}

size_t fc_json_count(const struct fc_json_value *value)
{
    const struct fc_json_view *array = view_if(value, FC_JSON_ARRAY);
    return array ? array->count : 0;
}

const struct fc_json_value *fc_json_at(const struct fc_json_value *value, size_t index)
{
    const struct fc_json_view *array = view_if(value, FC_JSON_ARRAY);
    return array && index < array->count ? (const void *)array->index[index] : NULL;
}

enum fc_json_kind fc_json_kind(const struct fc_json_value *value)
{
    return value ? fc_json_value_view(value)->kind : FC_JSON_NONE;
}

bool fc_json_as_bool(const struct fc_json_value *value)
{
    const struct fc_json_view *view = view_if(value, FC_JSON_BOOL);
    return view && view->truth;
}

int64_t fc_json_as_int(const struct fc_json_value *value)
{
    const struct fc_json_view *view = view_if(value, FC_JSON_INT);
    return view ? strtoll((const char *)view->text.data, NULL, 10) : 0;
}

double fc_json_as_real(const struct fc_json_value *value)
{
    const struct fc_json_view *view = view_if(value, FC_JSON_REAL);
    return view ? fc_json_view_real(view) : (double)fc_json_as_int(value);
}

const char *fc_json_next(const struct fc_json_value *object, void **cursor,
                         const struct fc_json_value **value)
{
    const struct fc_json_view *parent = view_if(object, FC_JSON_OBJECT), *member = *cursor;
    member = !parent ? NULL : member ? member->next : parent->first;
    *cursor = (void *)(uintptr_t)member;
    *value = (const void *)member;
    return member ? (const char *)member->name.data : NULL;
}

const char *fc_json_as_text(const struct fc_json_value *value)
{
    const struct fc_json_view *view = view_if(value, FC_JSON_TEXT);
    return view ? (const char *)view->text.data : NULL;
}

const char *fc_json_get_text(const struct fc_json_value *value, const char *key)
{
    return fc_json_as_text(fc_json_get(value, key));
}

enum fc_err fc_json_get_uint(const struct fc_json_value *value, const char *key, uint64_t *out)
{
    const struct fc_json_value *member = fc_json_get(value, key);
    if (!member) {
        return FC_E_MISSING;
    }
    int64_t number = fc_json_as_int(member);
    if (fc_json_kind(member) != FC_JSON_INT || number < 0) {
        return FC_E_FORMAT;
    }
    *out = (uint64_t)number;
    return FC_OK;
}

enum fc_err fc_json_get_hex32(const struct fc_json_value *value, const char *key, uint8_t out[32])
{
    if (!fc_json_get(value, key)) {
        return FC_E_MISSING;
    }
    const char *text = fc_json_get_text(value, key);
    return text && strlen(text) == 64 ? fc_unhex(text, out, 32) : FC_E_FORMAT;
}
