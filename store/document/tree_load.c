/* yajl takes what others refuse: a name twice, U+0000, half a character ("\ud800", which it makes a
 * question mark). */
#include <stdio.h>
#include <string.h>
#include <yajl/yajl_parse.h>

#include "store/document/text.h"
#include "store/document/tree_priv.h"
#include "store/json/plain.h"

struct reader {
    yajl_handle parser;
    struct fc_tree_root *root;
    struct fc_tree *open[FC_TREE_DEPTH_MAX + 1];
    unsigned depth;
    const char *key;
    unsigned values;
    bool failed, bound; /* no memory; too deep, or too many */
};

static const char *copy(struct reader *reader, const void *text, size_t len)
{
    char *made = fc_arena_take(&reader->root->arena, len + 1);
    if (!made) {
        reader->failed = true;
        return NULL;
    }
    memcpy(made, text, len);
    made[len] = '\0';
    return made;
}

static struct fc_tree *add(struct reader *reader, enum fc_tree_kind kind)
{
    struct fc_arena *arena = &reader->root->arena;
    reader->bound = reader->bound || ++reader->values > FC_TREE_VALUES_MAX;
    struct fc_tree *value = reader->bound ? NULL : fc_arena_take(arena, sizeof *value);
    if (!value) {
        reader->failed = true;
        return NULL;
    }
    *value = (struct fc_tree){.kind = kind, .arena = arena};
    if (reader->depth == 0) {
        reader->root->top = value;
        return value;
    }
    struct fc_tree *within = reader->open[reader->depth - 1];
    if (within->kind == FC_TREE_OBJECT)
        fc_tree_set_name(value, reader->key, strlen(reader->key), fc_iri_local(reader->key));
    fc_tree_put(within, value);
    return value;
}

static int on_other(void *ctx)
{
    return add(ctx, FC_TREE_OTHER) != NULL;
}

static int on_bool(void *ctx, int value)
{
    struct fc_tree *made = add(ctx, FC_TREE_BOOL);
    if (made)
        made->integer = value != 0;
    return made != NULL;
}

static int on_number(void *ctx, const char *text, size_t len)
{
    struct fc_tree *value = add(ctx, FC_TREE_OTHER);
    if (value)
        fc_tree_set_number(value, text, len);
    return value != NULL;
}

static int on_text(void *ctx, const unsigned char *text, size_t len)
{
    struct reader *reader = ctx;
    struct fc_tree *value = add(reader, FC_TREE_TEXT);
    if (value)
        value->text = copy(reader, text, len);
    return !reader->failed;
}

static int on_key(void *ctx, const unsigned char *text, size_t len)
{
    struct reader *reader = ctx;
    reader->key = copy(reader, text, len);
    return !reader->failed;
}

static int on_open(struct reader *reader, enum fc_tree_kind kind)
{
    reader->bound = reader->bound || reader->depth >= FC_TREE_DEPTH_MAX;
    struct fc_tree *value = add(reader, kind);
    if (!value) {
        reader->failed = true;
        return 0;
    }
    reader->open[reader->depth++] = value;
    return 1;
}

static int on_object(void *ctx)
{
    struct reader *reader = ctx;
    int opened = on_open(reader, FC_TREE_OBJECT);
    if (opened) /* the parser is past the brace */
        reader->open[reader->depth - 1]->from =
            (uint32_t)(yajl_get_bytes_consumed(reader->parser) - 1);
    return opened;
}

static int on_array(void *ctx)
{
    return on_open(ctx, FC_TREE_ARRAY);
}

static int on_object_end(void *ctx)
{
    struct reader *reader = ctx;
    reader->open[--reader->depth]->to = (uint32_t)yajl_get_bytes_consumed(reader->parser);
    return 1;
}

static int on_array_end(void *ctx)
{
    struct reader *reader = ctx;
    struct fc_tree *array = reader->open[--reader->depth];
    reader->failed = reader->failed || !fc_tree_list_items(array, &reader->root->arena);
    return !reader->failed;
}

static const yajl_callbacks callbacks = {
    .yajl_null = on_other,
    .yajl_boolean = on_bool,
    .yajl_number = on_number,
    .yajl_string = on_text,
    .yajl_start_map = on_object,
    .yajl_map_key = on_key,
    .yajl_end_map = on_object_end,
    .yajl_start_array = on_array,
    .yajl_end_array = on_array_end,
};

static enum fc_err read_text(struct fc_span text, struct reader *reader,
                             struct fc_strict_fault *fault)
{
    yajl_handle parser = yajl_alloc(&callbacks, NULL, reader);
    if (!parser)
        return FC_E_NOMEM;
    reader->parser = parser;
    yajl_status status = yajl_parse(parser, text.data, text.len);
    if (status == yajl_status_ok)
        status = yajl_complete_parse(parser);
    yajl_free(parser);
    if (reader->failed)
        return reader->bound ? FC_E_BOUND : FC_E_NOMEM;
    const struct fc_tree *top = reader->root->top;
    if (status == yajl_status_ok && top && top->kind >= FC_TREE_ARRAY)
        return FC_OK;
    snprintf(fault->text, sizeof fault->text, "not JSON, or neither an object nor an array");
    return FC_E_JSON;
}

/* jansson takes some hundred bytes for each value, before any is counted. */
static enum fc_err check(struct fc_span text, struct fc_strict_fault *fault)
{
    struct fc_json_size size = fc_json_measure(text);
    if (size.depth <= FC_TREE_DEPTH_MAX && size.values <= FC_TREE_VALUES_MAX)
        return fc_strict_check(text, fault);
    if (size.depth > FC_TREE_DEPTH_MAX)
        snprintf(fault->text, sizeof fault->text, "JSON nested %zu deep: the limit is %d levels",
                 size.depth, FC_TREE_DEPTH_MAX);
    else
        snprintf(fault->text, sizeof fault->text, "JSON with %zu values: the limit is %d",
                 size.values, FC_TREE_VALUES_MAX);
    return FC_E_BOUND;
}

enum fc_err fc_tree_load(struct fc_span text, bool strict, struct fc_tree **root,
                         struct fc_strict_fault *fault)
{
    *fault = (struct fc_strict_fault){0};
    if ((!strict || fc_plain_json(text)) && fc_tree_read_plain(text, root))
        return FC_OK;
    *root = NULL;
    enum fc_err err = strict ? check(text, fault) : FC_OK;
    if (err != FC_OK)
        return err;
    struct reader reader = {.root = fc_tree_root_create(0)};
    if (!reader.root)
        return FC_E_NOMEM;
    err = read_text(text, &reader, fault);
    if (err == FC_OK)
        *root = reader.root->top;
    else
        fc_tree_root_destroy(reader.root);
    return err;
}
