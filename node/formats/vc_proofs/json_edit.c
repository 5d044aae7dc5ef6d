#include "node/formats/vc_proofs/json_edit.h"

#include "store/util/json/view.h"

static struct fc_json_view *copy_value(struct fc_arena *arena, const struct fc_json_view *value)
{
    struct fc_json_view *result = fc_arena_alloc(arena, sizeof *result);
    if (result) {
        *result = *value;
        result->next = nullptr;
    }
    return result;
}

static struct fc_json_view *create_value(struct fc_arena *arena, enum fc_json_kind kind)
{
    return copy_value(arena, &(struct fc_json_view){.kind = kind});
}

/* `*last` is the previous child, initially NULL. Returns false if `item` is NULL. */
static bool append_child(struct fc_json_view *list, struct fc_json_view **last,
                         struct fc_json_view *item)
{
    if (!item)
        return false;
    if (*last)
        (*last)->next = item;
    else
        list->first = item;
    *last = item;
    list->count++;
    return true;
}

/* Copies an object without the member `name`. Sets `*last` to the copy's last member, for
 * append_child(). */
static struct fc_json_view *copy_other_members(struct fc_arena *arena,
                                               const struct fc_json_view *object,
                                               struct fc_span name, struct fc_json_view **last)
{
    struct fc_json_view *result = object ? create_value(arena, FC_JSON_OBJECT) : nullptr;
    *last = nullptr;
    if (!result)
        return nullptr;
    for (const struct fc_json_view *member = object->first; member; member = member->next)
        if (!fc_span_eq(member->name, name) &&
            !append_child(result, last, copy_value(arena, member)))
            return nullptr;
    return result;
}

struct fc_json_view *fc_json_edit_without(struct fc_arena *arena, const struct fc_json_view *object,
                                          const char *name)
{
    struct fc_json_view *last;
    return copy_other_members(arena, object, fc_span_str(name), &last);
}

struct fc_json_view *fc_json_edit_with(struct fc_arena *arena, const struct fc_json_view *object,
                                       const char *name, const struct fc_json_view *value)
{
    struct fc_json_view *last;
    struct fc_json_view *result = copy_other_members(arena, object, fc_span_str(name), &last);
    struct fc_json_view *member = result && value ? copy_value(arena, value) : nullptr;
    if (!member)
        return nullptr;
    member->name = fc_span_str(name);
    member->hash = fc_json_view_hash(member->name);
    return append_child(result, &last, member) ? result : nullptr;
}

struct fc_json_view *fc_json_edit_list(struct fc_arena *arena,
                                       const struct fc_json_view *const *items, size_t count)
{
    struct fc_json_view *result = create_value(arena, FC_JSON_ARRAY), *last = nullptr;
    for (size_t i = 0; i < count && result; i++)
        if (!append_child(result, &last, copy_value(arena, items[i])))
            return nullptr;
    return result;
}
