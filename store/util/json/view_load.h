/* Loads a catalogue document as a view (store/util/json/view.h) of a copy of its text. Names and
 * strings are NUL-terminated, and arrays and objects know their length in the text. */
#ifndef FC_STORE_UTIL_JSON_VIEW_LOAD_H
#define FC_STORE_UTIL_JSON_VIEW_LOAD_H

#include "store/util/json/strict.h"
#include "store/util/json/view.h"

enum {
    FC_JSON_LOAD_DEPTH_MAX = 64,
    FC_JSON_LOAD_VALUES_MAX = 1024 * 1024, /* one per byte of a document, so that any fits */
};

/* Parses an object or array into the arena. Without `strict`, the first of two members with the
 * same name is kept, and a string ends at U+0000; with it, both are errors. Fails with FC_E_NOMEM,
 * or with FC_E_JSON or FC_E_BOUND and a description in `error`, which may be NULL. */
enum fc_err fc_json_view_load(struct fc_arena *arena, struct fc_span text, bool strict,
                              const struct fc_json_view **value, struct fc_error *error);

/* The functions below accept NULL. */

/* Returns the text of a string, or NULL for any other value. */
static inline const char *fc_json_view_text(const struct fc_json_view *value)
{
    return value && value->kind == FC_JSON_TEXT ? (const char *)value->text.data : nullptr;
}

static inline bool fc_json_view_is_object(const struct fc_json_view *value)
{
    return value && value->kind == FC_JSON_OBJECT;
}

static inline bool fc_json_view_is_array(const struct fc_json_view *value)
{
    return value && value->kind == FC_JSON_ARRAY;
}

/* Returns the source text of the array or object `value`, as a part of the `text` that `root` was
 * loaded from. The result is empty if `value` comes from another text, or was changed after
 * loading. */
struct fc_span fc_json_view_source(const struct fc_json_view *root, struct fc_span text,
                                   const struct fc_json_view *value);

/* The number of items that the next two functions give. */
static inline size_t fc_json_view_count(const struct fc_json_view *list)
{
    if (!list)
        return 0;
    return fc_json_view_is_array(list) ? list->count : 1;
}

/* Iterates over the items of an array; any other value counts as one item. */
static inline const struct fc_json_view *fc_json_view_first(const struct fc_json_view *list)
{
    return list && list->kind == FC_JSON_ARRAY ? list->first : list;
}

/* Returns the item of `list` that follows `item`, or NULL after the last. */
static inline const struct fc_json_view *fc_json_view_after(const struct fc_json_view *list,
                                                            const struct fc_json_view *item)
{
    return item == list ? nullptr : item->next;
}

#endif
