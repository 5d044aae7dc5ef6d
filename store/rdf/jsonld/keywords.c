/* JSON-LD expansion of the keywords whose values contain no nodes: @id, @type, @value, @language,
 * @direction and @index. Each is validated and stored in the struct fc_ld_object of the JSON object
 * that is being expanded. A warning returns FC_OK in lenient mode, and an error in strict mode. */
#include "store/rdf/jsonld/object.h"
#include "store/rdf/jsonld/reader.h"

static enum fc_err expand_id(struct fc_ld_object *object, const struct fc_json_view *member)
{
    struct fc_ld_iri iri = {};
    if (member->kind != FC_JSON_TEXT) {
        /* The caller has already recorded that the object has an @id. Undo that. */
        object->keywords &= ~FC_LD_BIT(FC_LD_AT_ID);
        return fc_ld_object_warn(object, FC_LD_ID_VALUE, member, "not a string: ignored");
    }
    enum fc_err err =
        fc_ld_expand_id(object->ld, object->context, member->text, member->at, 0, &iri);
    object->node.has_id = true;
    object->node.id = iri.text;
    return err;
}

/* Appends the types to the node's list. They are expanded in `type_context`, which does not yet
 * include the contexts that the types' own definitions carry. */
static enum fc_err expand_types(struct fc_ld_object *object, const struct fc_json_view *member)
{
    struct fc_json_view single;
    enum fc_err err = FC_OK;
    for (const struct fc_json_view *item = fc_ld_as_list(member, &single); item && err == FC_OK;
         item = item->next) {
        struct fc_ld_iri iri;
        if (item->kind != FC_JSON_TEXT) {
            err = fc_ld_object_warn(object, FC_LD_TYPE_VALUE, member,
                                    "a type is not a string: ignored");
            continue;
        }
        err = fc_ld_expand_id(object->ld, object->type_context, item->text, item->at,
                              FC_LD_USE_VOCAB, &iri);
        /* Skip a type that expands to null, or to a keyword other than @json. */
        if (err != FC_OK || (!iri.text.data && iri.keyword != FC_LD_AT_JSON))
            continue;

        struct fc_ld_name *type = fc_ld_alloc(object->ld, sizeof *type);
        if (!type)
            return fc_ld_no_memory(object->ld);
        *type =
            (struct fc_ld_name){nullptr, iri.keyword ? fc_span_str("@json") : iri.text, item->at};
        if (object->last_type)
            object->last_type->next = type;
        else
            object->node.types = type;
        object->last_type = type;
    }
    return err;
}

/* Sets `*is_json` if the object has the type @json. Through aliases, an object can have several
 * keys for @type, each with several types. As in the specification, only the last type under the
 * lexicographically first key counts. */
enum fc_err fc_ld_object_is_json(const struct fc_ld_object *object, bool *is_json)
{
    const struct fc_json_view *type_member = nullptr, *last_type = nullptr;
    struct fc_json_view single;
    struct fc_ld_iri iri = {};
    enum fc_err err = FC_OK;
    for (const struct fc_json_view *member = object->element->first; member && err == FC_OK;
         member = member->next) {
        struct fc_ld_symbol *symbol;
        err = fc_ld_expand_key(object->ld, object->context, member->name, member->hash, &symbol);
        if (err == FC_OK && symbol->iri.keyword == FC_LD_AT_TYPE &&
            (!type_member || fc_span_cmp(member->name, type_member->name) < 0))
            type_member = member;
    }
    if (type_member)
        for (const struct fc_json_view *item = fc_ld_as_list(type_member, &single); item;
             item = item->next)
            last_type = item;

    if (err == FC_OK && last_type && last_type->kind == FC_JSON_TEXT)
        err = fc_ld_expand_id(object->ld, object->type_context, last_type->text, last_type->at,
                              FC_LD_USE_VOCAB, &iri);
    *is_json = iri.keyword == FC_LD_AT_JSON;
    return err;
}

static enum fc_err store_value(struct fc_ld_object *object, const struct fc_json_view *member)
{
    bool is_json = false;
    bool is_scalar = member->kind != FC_JSON_ARRAY && member->kind != FC_JSON_OBJECT;
    enum fc_err err = FC_OK;
    /* In JSON-LD 1.1 a scalar is valid with any type, so the type need not be looked up. */
    if (!is_scalar || object->ld->options.mode_1_0)
        err = fc_ld_object_is_json(object, &is_json);
    if (err != FC_OK)
        return err;

    /* A JSON literal can have any value, but needs JSON-LD 1.1. */
    const bool allowed = is_json ? !object->ld->options.mode_1_0 : is_scalar;
    if (allowed)
        object->value = member;
    else
        err = fc_ld_warn(object->ld, FC_LD_VALUE_OBJECT_VALUE,
                         fc_ld_display_name(object->key ? object->key : member), member->at,
                         "expected a scalar value, not an object or an array: ignored");
    return err;
}

static enum fc_err store_string(struct fc_ld_object *object, const struct fc_json_view *member,
                                enum fc_ld_code code, struct fc_span *text)
{
    if (member->kind != FC_JSON_TEXT)
        return fc_ld_object_warn(object, code, member, "not a string: ignored");
    *text = member->text;
    return FC_OK;
}

static enum fc_err store_direction(struct fc_ld_object *object, const struct fc_json_view *member)
{
    if (fc_json_view_is(member, "ltr"))
        object->direction = FC_LD_LTR;
    else if (fc_json_view_is(member, "rtl"))
        object->direction = FC_LD_RTL;
    else
        return fc_ld_object_warn(object, FC_LD_BASE_DIRECTION, member,
                                 "expected \"ltr\" or \"rtl\": ignored");
    return FC_OK;
}

enum fc_err fc_ld_object_expand_keyword(struct fc_ld_object *object, enum fc_ld_keyword keyword,
                                        const struct fc_json_view *member, bool *handled)
{
    *handled = true;
    if (keyword == FC_LD_AT_ID)
        return expand_id(object, member);
    if (keyword == FC_LD_AT_TYPE)
        return expand_types(object, member);
    if (keyword == FC_LD_AT_VALUE)
        return store_value(object, member);
    if (keyword == FC_LD_AT_LANGUAGE)
        return store_string(object, member, FC_LD_LANGUAGE_TAGGED_STRING, &object->language);
    if (keyword == FC_LD_AT_DIRECTION)
        return store_direction(object, member);
    if (keyword == FC_LD_AT_INDEX)
        return store_string(object, member, FC_LD_INDEX_VALUE, &object->index);
    *handled = false;
    return FC_OK;
}
