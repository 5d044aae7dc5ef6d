/* Helpers that inspect term definitions, in source and in processed form. */
#include "store/rdf/jsonld/internal.h"

void fc_ld_read_parts(const struct fc_json_view *value, struct fc_ld_parts *parts)
{
    static const unsigned known =
        FC_LD_BIT(FC_LD_AT_ID) | FC_LD_BIT(FC_LD_AT_REVERSE) | FC_LD_BIT(FC_LD_AT_CONTAINER) |
        FC_LD_BIT(FC_LD_AT_CONTEXT) | FC_LD_BIT(FC_LD_AT_DIRECTION) | FC_LD_BIT(FC_LD_AT_INDEX) |
        FC_LD_BIT(FC_LD_AT_LANGUAGE) | FC_LD_BIT(FC_LD_AT_NEST) | FC_LD_BIT(FC_LD_AT_PREFIX) |
        FC_LD_BIT(FC_LD_AT_PROTECTED) | FC_LD_BIT(FC_LD_AT_TYPE);
    *parts = (struct fc_ld_parts){.simple = value->kind == FC_JSON_TEXT};
    if (value->kind != FC_JSON_OBJECT) {
        parts->is[FC_LD_AT_ID] = value;
        return;
    }
    for (const struct fc_json_view *member = value->first; member; member = member->next) {
        enum fc_ld_keyword keyword = fc_ld_keyword(member->name);
        parts->is[keyword] = member;
        if (!(known & FC_LD_BIT(keyword)))
            parts->other = member;
    }
}

bool fc_ld_is_container(unsigned bits)
{
    unsigned others = bits & ~FC_LD_BIT(FC_LD_AT_SET) & ~FC_LD_BIT(FC_LD_AT_GRAPH);
    if (others & FC_LD_BIT(FC_LD_AT_LIST))
        return bits == FC_LD_BIT(FC_LD_AT_LIST);
    if (bits & FC_LD_BIT(FC_LD_AT_GRAPH))
        return others == 0 || others == FC_LD_BIT(FC_LD_AT_ID) ||
               others == FC_LD_BIT(FC_LD_AT_INDEX);
    return bits != 0 && (others & (others - 1)) == 0;
}

static bool same_view(const struct fc_json_view *a, const struct fc_json_view *b)
{
    if (a == b || !a || !b || a->kind != b->kind)
        return a == b;
    if (a->kind == FC_JSON_BOOL)
        return a->truth == b->truth;
    if (a->kind != FC_JSON_ARRAY && a->kind != FC_JSON_OBJECT)
        return a->kind == FC_JSON_NULL || fc_span_eq(a->text, b->text);
    const struct fc_json_view *x = a->first, *y = b->first;
    for (; x && y && fc_span_eq(x->name, y->name) && same_view(x, y); x = x->next)
        y = y->next;
    return !x && !y;
}

static bool same_iri(const struct fc_ld_iri *a, const struct fc_ld_iri *b)
{
    return a->keyword == b->keyword && fc_span_eq(a->text, b->text);
}

bool fc_ld_same_term(const struct fc_ld_term *a, const struct fc_ld_term *b)
{
    return same_iri(&a->iri, &b->iri) && same_iri(&a->type, &b->type) &&
           fc_span_eq(a->language, b->language) && fc_span_eq(a->index, b->index) &&
           fc_span_eq(a->nest, b->nest) && a->direction == b->direction &&
           a->has_language == b->has_language && a->has_direction == b->has_direction &&
           a->prefix == b->prefix && a->reverse == b->reverse && a->container == b->container &&
           same_view(a->context, b->context);
}

bool fc_ld_is_type_definition(const struct fc_ld_parts *parts, const struct fc_json_view *value)
{
    const struct fc_json_view *container = parts->is[FC_LD_AT_CONTAINER];
    uint32_t known = (container != NULL) + (parts->is[FC_LD_AT_PROTECTED] != NULL);
    return value->kind == FC_JSON_OBJECT && value->count > 0 && value->count == known &&
           (!container || fc_json_view_is(container, "@set"));
}
