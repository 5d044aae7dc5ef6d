#include "store/document/tree.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "store/base/date.h"
#include "store/document/text.h"
#include "store/document/tree_priv.h"

struct fc_tree *fc_tree_create_reference(const char *id)
{
    static const char name[] = "id";
    size_t size = strlen(id) + 1;
    struct fc_tree_root *root = fc_tree_root_create(2 * sizeof *root->top + size);
    if (!root)
        return NULL;
    struct fc_tree *object = (struct fc_tree *)(void *)(root + 1), *member = object + 1;
    *object = (struct fc_tree){.kind = FC_TREE_OBJECT, .arena = &root->arena};
    *member = (struct fc_tree){.kind = FC_TREE_TEXT, .arena = &root->arena};
    fc_tree_set_name(member, name, sizeof name - 1, name);
    member->text = memcpy(member + 1, id, size);
    fc_tree_put(object, member);
    return object;
}

void fc_tree_destroy(struct fc_tree *top)
{
    if (!top)
        return;
    struct fc_arena arena = *top->arena; /* which lies in one of its own blocks */
    fc_arena_finish(&arena);
}

struct fc_span fc_tree_source(const struct fc_tree *object, struct fc_span text)
{
    if (!fc_tree_is_object(object) || object->to > text.len || object->to <= object->from)
        return fc_span(NULL, 0);
    return fc_span(text.data + object->from, object->to - object->from);
}

void fc_tree_uproot(struct fc_tree *value)
{
    if (value->kind == FC_TREE_OBJECT)
        value->from = value->to = 0;
    if (value->kind == FC_TREE_OBJECT || value->kind == FC_TREE_ARRAY)
        for (struct fc_tree *within = value->first; within; within = within->next)
            fc_tree_uproot(within);
}

bool fc_tree_is_object(const struct fc_tree *value)
{
    return value && value->kind == FC_TREE_OBJECT;
}

bool fc_tree_is_array(const struct fc_tree *value)
{
    return value && value->kind == FC_TREE_ARRAY;
}

const char *fc_tree_text(const struct fc_tree *value)
{
    return value && value->kind == FC_TREE_TEXT ? value->text : NULL;
}

bool fc_tree_scalar(const struct fc_tree *value, char out[FC_TREE_SCALAR_BYTES])
{
    if (value && value->kind == FC_TREE_BOOL)
        snprintf(out, FC_TREE_SCALAR_BYTES, "%s", value->integer ? "true" : "false");
    else if (value && value->kind == FC_TREE_INTEGER)
        snprintf(out, FC_TREE_SCALAR_BYTES, "%" PRId64, value->integer);
    else if (value && value->kind == FC_TREE_REAL)
        snprintf(out, FC_TREE_SCALAR_BYTES, "%.15g", value->real);
    else
        return false;
    return true;
}

bool fc_tree_uint(const struct fc_tree *value, uint64_t *out)
{
    double number = -1; /* NumericDate may have a fraction */
    if (value && value->kind == FC_TREE_INTEGER)
        number = (double)value->integer;
    else if (value && value->kind == FC_TREE_REAL)
        number = value->real;
    if (!(number >= 0) || number >= 9e15)
        return false;
    *out = (uint64_t)number;
    return true;
}

size_t fc_tree_count(const struct fc_tree *value)
{
    return fc_tree_is_array(value) ? value->count : value != NULL;
}

const struct fc_tree *fc_tree_at(const struct fc_tree *value, size_t index)
{
    if (!fc_tree_is_array(value))
        return value;
    return index < value->count ? value->items[index] : NULL;
}

const char *fc_tree_next(const struct fc_tree *object, void **cursor, const struct fc_tree **value)
{
    const struct fc_tree *before = *cursor;
    const struct fc_tree *member = before                      ? before->next
                                   : fc_tree_is_object(object) ? object->first
                                                               : NULL;
    *cursor = (void *)(uintptr_t)member;
    *value = member;
    return member ? member->key : NULL;
}

const struct fc_tree *fc_tree_find_exact(const struct fc_tree *object, struct fc_name name)
{
    if (!fc_tree_is_object(object) || !(object->names & fc_tree_bit(name.mark)))
        return NULL;
    for (const struct fc_tree *member = object->first; member; member = member->next)
        if (member->key_mark == name.mark && strcmp(member->key, name.text) == 0)
            return member;
    return NULL;
}

const struct fc_tree *fc_tree_find(const struct fc_tree *object, struct fc_name name)
{
    const struct fc_tree *found = NULL;
    if (!fc_tree_is_object(object) || !(object->names & fc_tree_bit(name.mark)))
        return NULL;
    for (const struct fc_tree *member = object->first; member; member = member->next) {
        if (member->local_mark != name.mark || strcmp(member->local, name.text) != 0) {
            if (member->key_mark == name.mark && strcmp(member->key, name.text) == 0)
                return member; /* a name that looks like an IRI */
            continue;
        }
        if (member->key == member->local)
            return member;
        if (!found && member->key[0] != '@')
            found = member;
    }
    return found;
}

const struct fc_tree *fc_tree_find_next(const struct fc_tree *object, const struct fc_name **names)
{
    uint64_t there = fc_tree_is_object(object) ? object->names : 0;
    const struct fc_tree *found = NULL;
    while (!found && (*names)->text) {
        const struct fc_name *name = (*names)++;
        if (there & fc_tree_bit(name->mark))
            found = fc_tree_find(object, *name);
    }
    return found;
}

const struct fc_tree *fc_tree_types(const struct fc_tree *node)
{
    const struct fc_tree *types = fc_tree_exact(node, "@type");
    return types ? types : fc_tree_exact(node, "type");
}

const char *fc_tree_id(const struct fc_tree *node)
{
    const struct fc_tree *id = fc_tree_exact(node, "@id");
    return fc_tree_text(id ? id : fc_tree_exact(node, "id"));
}

bool fc_tree_has_type(const struct fc_tree *node, const char *local)
{
    const struct fc_tree *types = fc_tree_types(node);
    for (size_t i = 0; i < fc_tree_count(types); i++) {
        const char *type = fc_tree_text(fc_tree_at(types, i));
        if (type && strcmp(fc_iri_local(type), local) == 0)
            return true;
    }
    return false;
}

bool fc_tree_type_names(const struct fc_tree *node, const char *part)
{
    const struct fc_tree *types = fc_tree_types(node);
    for (size_t i = 0; i < fc_tree_count(types); i++) {
        const char *type = fc_tree_text(fc_tree_at(types, i));
        if (type && strstr(type, part))
            return true;
    }
    return false;
}

bool fc_tree_context_names(const struct fc_tree *node, const char *part)
{
    const struct fc_tree *context = fc_tree_exact(node, "@context"), *value;
    for (size_t i = 0; i < fc_tree_count(context); i++) {
        const struct fc_tree *item = fc_tree_at(context, i);
        const char *text = fc_tree_text(item);
        void *cursor = NULL;
        if (text && strstr(text, part))
            return true;
        while (fc_tree_next(item, &cursor, &value))
            if (fc_tree_text(value) && strstr(fc_tree_text(value), part))
                return true;
    }
    return false;
}

const char *fc_tree_language(const struct fc_tree *node)
{
    const struct fc_tree *context = fc_tree_exact(node, "@context");
    const char *language = NULL;
    for (size_t i = 0; i < fc_tree_count(context); i++) {
        const struct fc_tree *said = fc_tree_exact(fc_tree_at(context, i), "@language");
        language = said ? fc_tree_text(said) : language;
    }
    return language;
}

const char *fc_tree_prefix(const struct fc_tree *node, const char *prefix, size_t len)
{
    const struct fc_tree *context = fc_tree_exact(node, "@context");
    uint32_t mark = fc_name_mark(prefix, len);
    for (size_t i = 0; i < fc_tree_count(context); i++) {
        const struct fc_tree *item = fc_tree_at(context, i), *member;
        for (member = fc_tree_is_object(item) ? item->first : NULL; member; member = member->next) {
            const char *base = member->key_mark == mark ? fc_tree_text(member) : NULL;
            if (base && strlen(member->key) == len && memcmp(member->key, prefix, len) == 0 &&
                fc_iri_ok(base))
                return base;
        }
    }
    return NULL;
}

bool fc_tree_is_json_ld(const struct fc_tree *node)
{
    const struct fc_tree *value;
    const char *key;
    void *cursor = NULL;
    node = fc_tree_at(node, 0); /* expanded JSON-LD is an array, and has no context */
    while ((key = fc_tree_next(node, &cursor, &value)))
        if (key[0] == '@')
            return true;
    return false;
}

/* -- adding ------------------------------------------------------------------------------------ */

static const char *copy(struct fc_arena *arena, const char *text)
{
    size_t size = strlen(text) + 1;
    char *made = fc_arena_take(arena, size);
    return made ? memcpy(made, text, size) : NULL;
}

/* A member that shows a value of this or another tree. */
static void complete(struct fc_tree *object, const char *name, const struct fc_tree *value)
{
    struct fc_tree *member = fc_arena_take(object->arena, sizeof *member);
    const char *key = member ? copy(object->arena, name) : NULL;
    if (!key)
        return;
    *member = *value;
    fc_tree_set_name(member, key, strlen(key), fc_iri_local(key));
    member->arena = object->arena;
    member->next = NULL;
    fc_tree_put(object, member);
}

void fc_tree_complete(struct fc_tree *object, const char *name, const struct fc_tree *value)
{
    if (value && fc_tree_is_object(object) && !fc_tree_get(object, name))
        complete(object, name, value);
}

void fc_tree_replace(struct fc_tree *array, size_t index, const struct fc_tree *value)
{
    if (fc_tree_is_array(array) && index < array->count && value)
        array->items[index] = value;
}

void fc_tree_complete_time(struct fc_tree *object, const char *name, const struct fc_tree *seconds)
{
    char text[32];
    struct fc_tree value = {.kind = FC_TREE_TEXT};
    if (!seconds || seconds->kind != FC_TREE_INTEGER || !fc_tree_is_object(object) ||
        fc_tree_get(object, name))
        return;
    fc_time_text(seconds->integer, text);
    value.text = text[0] != '\0' ? copy(object->arena, text) : NULL;
    if (value.text)
        complete(object, name, &value);
}

struct fc_tree *fc_tree_own(struct fc_tree *object, const char *name)
{
    const struct fc_tree *value = fc_tree_exact(object, name);
    return fc_tree_is_object(value) ? (struct fc_tree *)(uintptr_t)value : NULL;
}
