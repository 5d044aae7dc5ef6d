/* Expansion of keywords whose values contain no nodes. */
#include "store/rdf/jsonld/object.h"
#include "store/rdf/jsonld/reader.h"

static enum fc_err take_id(struct fc_ld_object *o, const struct fc_json_view *member)
{
    struct fc_ld_iri iri = {0};
    if (member->kind != FC_JSON_TEXT) {
        o->has &= ~FC_LD_BIT(FC_LD_AT_ID);
        return fc_ld_object_odd(o, FC_LD_ID_VALUE, member, "not a string: ignored");
    }
    enum fc_err err = fc_ld_expand_id(o->ld, o->context, member->text, member->at, 0, &iri);
    o->node.has_id = true;
    o->node.id = iri.text;
    return err;
}

static enum fc_err take_types(struct fc_ld_object *o, const struct fc_json_view *member)
{
    struct fc_json_view one;
    enum fc_err err = FC_OK;
    for (const struct fc_json_view *v = fc_ld_listed(member, &one); v && err == FC_OK;
         v = v->next) {
        struct fc_ld_iri iri;
        if (v->kind != FC_JSON_TEXT) {
            err = fc_ld_object_odd(o, FC_LD_TYPE_VALUE, member, "a type is not a string: ignored");
            continue;
        }
        err = fc_ld_expand_id(o->ld, o->type_context, v->text, v->at, FC_LD_AS_WORD, &iri);
        if (err != FC_OK || (!iri.text.data && iri.keyword != FC_LD_AT_JSON))
            continue;
        struct fc_ld_name *type = fc_ld_new(o->ld, sizeof *type);
        if (!type)
            return fc_ld_no_memory(o->ld);
        *type = (struct fc_ld_name){NULL, iri.keyword ? fc_span_str("@json") : iri.text, v->at};
        if (o->last_type)
            o->last_type->next = type;
        else
            o->node.types = type;
        o->last_type = type;
    }
    return err;
}

/* Whether the object is a JSON literal, going by the last type in its first @type key. */
enum fc_err fc_ld_object_is_json(const struct fc_ld_object *o, bool *json)
{
    const struct fc_json_view *first = NULL, *last = NULL;
    struct fc_json_view one;
    struct fc_ld_iri iri = {0};
    enum fc_err err = FC_OK;
    for (const struct fc_json_view *m = o->element->first; m && err == FC_OK; m = m->next) {
        struct fc_ld_word *word;
        err = fc_ld_expand_key(o->ld, o->context, m->name, m->hash, &word);
        if (err == FC_OK && word->iri.keyword == FC_LD_AT_TYPE &&
            (!first || fc_span_cmp(m->name, first->name) < 0))
            first = m;
    }
    for (const struct fc_json_view *v = first ? fc_ld_listed(first, &one) : NULL; v; v = v->next)
        last = v;
    if (err == FC_OK && last && last->kind == FC_JSON_TEXT)
        err = fc_ld_expand_id(o->ld, o->type_context, last->text, last->at, FC_LD_AS_WORD, &iri);
    *json = iri.keyword == FC_LD_AT_JSON;
    return err;
}

static enum fc_err take_value(struct fc_ld_object *o, const struct fc_json_view *member)
{
    bool json = false;
    bool scalar = member->kind != FC_JSON_ARRAY && member->kind != FC_JSON_OBJECT;
    enum fc_err err = scalar && !o->ld->options.mode_1_0 ? FC_OK : fc_ld_object_is_json(o, &json);
    if (err != FC_OK)
        return err;
    if (json ? !o->ld->options.mode_1_0 : scalar)
        o->value = member;
    else
        err = fc_ld_odd(o->ld, FC_LD_VALUE_OBJECT_VALUE, fc_ld_named(o->key ? o->key : member),
                        member->at, "expected a scalar value, not an object or an array: ignored");
    return err;
}

static enum fc_err take_text(struct fc_ld_object *o, const struct fc_json_view *member,
                             enum fc_ld_code code, struct fc_span *text)
{
    if (member->kind != FC_JSON_TEXT)
        return fc_ld_object_odd(o, code, member, "not a string: ignored");
    *text = member->text;
    return FC_OK;
}

static enum fc_err take_direction(struct fc_ld_object *o, const struct fc_json_view *member)
{
    if (fc_json_view_is(member, "ltr"))
        o->direction = FC_LD_LTR;
    else if (fc_json_view_is(member, "rtl"))
        o->direction = FC_LD_RTL;
    else
        return fc_ld_object_odd(o, FC_LD_BASE_DIRECTION, member,
                                "expected \"ltr\" or \"rtl\": ignored");
    return FC_OK;
}

enum fc_err fc_ld_object_take(struct fc_ld_object *o, enum fc_ld_keyword keyword,
                              const struct fc_json_view *member, bool *taken)
{
    *taken = true;
    if (keyword == FC_LD_AT_ID)
        return take_id(o, member);
    if (keyword == FC_LD_AT_TYPE)
        return take_types(o, member);
    if (keyword == FC_LD_AT_VALUE)
        return take_value(o, member);
    if (keyword == FC_LD_AT_LANGUAGE)
        return take_text(o, member, FC_LD_LANGUAGE_TAGGED_STRING, &o->language);
    if (keyword == FC_LD_AT_DIRECTION)
        return take_direction(o, member);
    if (keyword == FC_LD_AT_INDEX)
        return take_text(o, member, FC_LD_INDEX_VALUE, &o->index);
    *taken = false;
    return FC_OK;
}
