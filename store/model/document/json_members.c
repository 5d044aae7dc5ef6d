#include "store/model/document/json_members.h"

#include <string.h>

#include "store/model/document/text.h"

const struct fc_json_view *fc_member_named(const struct fc_json_view *object, const char *name)
{
    const size_t len = strlen(name);
    const struct fc_json_view *found = nullptr;
    if (!fc_json_view_is_object(object))
        return nullptr;
    for (const struct fc_json_view *member = object->first; member; member = member->next) {
        const char *key = (const char *)member->name.data;
        /* Skip keys that do not end with the name. `start` is where the name would begin in the
         * key, or 0 if the key is too short. A letter is tested before the length, because a branch
         * on the length is often mispredicted. */
        const size_t start = (member->name.len > len ? member->name.len : len) - len;
        if (key[start] != name[0] || member->name.len < len || memcmp(key + start, name, len) != 0)
            continue;
        if (member->name.len == len)
            return member;
        /* Accept a longer key only if all that precedes the name is a prefix or namespace. */
        if (!found && key[0] != '@' && fc_iri_local(key) == key + start)
            found = member;
    }
    return found;
}

/* The member named by a keyword, else by the same without "@". */
static const struct fc_json_view *keyword_member(const struct fc_json_view *object,
                                                 const char *keyword)
{
    const struct fc_json_view *member = fc_json_view_get(object, keyword);
    return member ? member : fc_json_view_get(object, keyword + 1);
}

const char *fc_member_id(const struct fc_json_view *object)
{
    return fc_json_view_text(keyword_member(object, "@id"));
}

const struct fc_json_view *fc_member_types(const struct fc_json_view *object)
{
    return keyword_member(object, "@type");
}

bool fc_member_has_type(const struct fc_json_view *object, const char *local)
{
    const struct fc_json_view *types = fc_member_types(object);
    for (const struct fc_json_view *item = fc_json_view_first(types); item;
         item = fc_json_view_after(types, item)) {
        const char *type = fc_json_view_text(item);
        if (type && strcmp(fc_iri_local(type), local) == 0)
            return true;
    }
    return false;
}

enum fc_err fc_member_add_if_absent(struct fc_arena *arena, const struct fc_json_view *object,
                                    const char *name, const struct fc_json_view *value)
{
    if (!value || !fc_json_view_is_object(object) || fc_member_named(object, name))
        return FC_OK;
    struct fc_json_view *member = fc_arena_alloc(arena, sizeof *member);
    if (!member)
        return FC_E_NOMEM;

    *member = *value;
    member->next = nullptr;
    member->name = fc_span_str(name);
    member->hash = fc_json_view_hash(member->name);

    struct fc_json_view *owned = (struct fc_json_view *)(uintptr_t)object;
    const struct fc_json_view **link = &owned->first;
    while (*link)
        link = &((struct fc_json_view *)(uintptr_t)*link)->next;
    *link = member;
    owned->count++;
    owned->source_len = 0; /* the object no longer matches the text that it was parsed from */
    return FC_OK;
}
