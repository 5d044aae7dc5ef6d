/* JSON output builder for compaction. */
#include <string.h>

#include "store/rdf/jsonld/compact.h"
#include "store/rdf/jsonld/reader.h"
#include "store/util/append.h"
#include "store/util/json/quote.h"

struct fc_ld_out *fc_ld_out_new(struct fc_ld *ld, enum fc_ld_out_kind kind)
{
    struct fc_ld_out *out = fc_ld_alloc(ld, sizeof *out);
    if (out)
        out->kind = kind;
    return out;
}

struct fc_ld_out *fc_ld_out_text(struct fc_ld *ld, struct fc_span text)
{
    struct fc_ld_out *out = fc_ld_out_new(ld, FC_LD_OUT_TEXT);
    if (out)
        out->text = text;
    return out;
}

struct fc_ld_out *fc_ld_out_get(const struct fc_ld_out *object, struct fc_span name)
{
    struct fc_ld_out *member = object->kind == FC_LD_OUT_OBJECT ? object->first : nullptr;
    while (member && !fc_span_eq(member->name, name))
        member = member->next;
    return member;
}

void fc_ld_out_append(struct fc_ld_out *array, struct fc_ld_out *item)
{
    item->next = nullptr;
    if (array->last)
        array->last->next = item;
    else
        array->first = item;
    array->last = item;
    array->count++;
}

void fc_ld_out_remove(struct fc_ld_out *object, struct fc_span name)
{
    struct fc_ld_out *member = object->first;
    /* Empty the object, and then append again the members that stay. */
    object->first = object->last = nullptr;
    object->count = 0;
    for (struct fc_ld_out *next; member; member = next) {
        next = member->next;
        if (!fc_span_eq(member->name, name))
            fc_ld_out_append(object, member);
    }
}

void fc_ld_out_set(struct fc_ld_out *object, struct fc_span name, struct fc_ld_out *value)
{
    if (fc_ld_out_get(object, name))
        fc_ld_out_remove(object, name);
    value->name = name;
    fc_ld_out_append(object, value);
}

enum fc_err fc_ld_out_add(struct fc_ld *ld, struct fc_ld_out *object, struct fc_span name,
                          struct fc_ld_out *value, bool as_array)
{
    struct fc_ld_out *member = fc_ld_out_get(object, name);
    /* Charge the work budget for the linear search through the members. */
    enum fc_err err = fc_ld_spend(ld, 1 + object->count / 8);
    if (err != FC_OK)
        return err;
    if (!member && value->kind != FC_LD_OUT_ARRAY && !as_array) {
        fc_ld_out_set(object, name, value);
        return FC_OK;
    }

    /* Make sure that the member exists and is an array. */
    if (!member || member->kind != FC_LD_OUT_ARRAY) {
        struct fc_ld_out *list = fc_ld_out_new(ld, FC_LD_OUT_ARRAY);
        struct fc_ld_out *first = member ? fc_ld_alloc(ld, sizeof *first) : nullptr;
        if (!list || (member && !first))
            return fc_ld_no_memory(ld);
        /* Turn the member into an array in place, so that it keeps its position. A copy of its old
         * value becomes the first item. */
        if (member) {
            *first = *member;
            list->next = member->next;
            list->name = name;
            *member = *list;
            fc_ld_out_append(member, first);
        } else {
            fc_ld_out_set(object, name, list);
            member = list;
        }
    }

    if (value->kind != FC_LD_OUT_ARRAY) {
        fc_ld_out_append(member, value);
        return FC_OK;
    }
    for (struct fc_ld_out *item = value->first, *next; item; item = next) {
        next = item->next;
        fc_ld_out_append(member, item);
    }
    return FC_OK;
}

void fc_ld_out_write(const struct fc_ld_out *value, struct fc_buf *out)
{
    bool is_object = value->kind == FC_LD_OUT_OBJECT;
    if (value->kind == FC_LD_OUT_TEXT) {
        fc_json_quote(value->text, out);
        return;
    }
    if (value->kind == FC_LD_OUT_VIEW) {
        fc_json_view_write(value->view, out);
        return;
    }

    fc_buf_text(out, is_object ? "{" : "[");
    for (const struct fc_ld_out *item = value->first; item; item = item->next) {
        if (item != value->first)
            fc_buf_text(out, ",");
        if (is_object) {
            fc_json_quote(item->name, out);
            fc_buf_text(out, ":");
        }
        fc_ld_out_write(item, out);
    }
    fc_buf_text(out, is_object ? "}" : "]");
}
