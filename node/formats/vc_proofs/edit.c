#include "node/formats/vc_proofs/edit.h"

static struct fc_json_view *copy(struct fc_arena *arena, const struct fc_json_view *value)
{
    struct fc_json_view *made = fc_arena_take(arena, sizeof *made);
    if (made) {
        *made = *value;
        made->next = NULL;
    }
    return made;
}

static struct fc_json_view *create(struct fc_arena *arena, enum fc_json_kind kind)
{
    return copy(arena, &(struct fc_json_view){.kind = kind});
}

/* `*last`: the previous element, initially NULL. */
static bool append(struct fc_json_view *list, struct fc_json_view **last, struct fc_json_view *one)
{
    if (!one)
        return false;
    if (*last)
        (*last)->next = one;
    else
        list->first = one;
    *last = one;
    list->count++;
    return true;
}

static struct fc_json_view *filter(struct fc_arena *arena, const struct fc_json_view *object,
                                   struct fc_span name, struct fc_json_view **last)
{
    struct fc_json_view *made = object ? create(arena, FC_JSON_OBJECT) : NULL;
    *last = NULL;
    if (!made)
        return NULL;
    for (const struct fc_json_view *member = object->first; member; member = member->next)
        if (!fc_span_eq(member->name, name) && !append(made, last, copy(arena, member)))
            return NULL;
    return made;
}

struct fc_json_view *fc_edit_without(struct fc_arena *arena, const struct fc_json_view *object,
                                     const char *name)
{
    struct fc_json_view *last;
    return filter(arena, object, fc_span_str(name), &last);
}

struct fc_json_view *fc_edit_with(struct fc_arena *arena, const struct fc_json_view *object,
                                  const char *name, const struct fc_json_view *value)
{
    struct fc_json_view *last;
    struct fc_json_view *made = filter(arena, object, fc_span_str(name), &last);
    struct fc_json_view *member = made && value ? copy(arena, value) : NULL;
    if (!member)
        return NULL;
    member->name = fc_span_str(name);
    member->hash = fc_json_view_hash(member->name);
    return append(made, &last, member) ? made : NULL;
}

struct fc_json_view *fc_edit_list(struct fc_arena *arena, const struct fc_json_view *const *items,
                                  size_t count)
{
    struct fc_json_view *made = create(arena, FC_JSON_ARRAY), *last = NULL;
    for (size_t i = 0; i < count && made; i++)
        if (!append(made, &last, copy(arena, items[i])))
            return NULL;
    return made;
}
