#include "node/cmd/validate/locate.h"

#include "store/rdf/graph/names.h"

enum { LEVELS = 4, STEPS = 10000 }; /* of the search for a blank node */

struct search {
    const struct fc_rdf *rdf;
    const struct fc_violation *violation;
    fc_rdf_id property;
    unsigned steps;
};

/* The violation's value among the node's values of the property, which are counted. */
static fc_rdf_id find_value(const struct search *s, fc_rdf_id node, uint64_t *values)
{
    size_t count;
    const struct fc_rdf_triple *of = fc_rdf_of(s->rdf, node, &count);
    fc_rdf_id found = FC_RDF_NONE;
    *values = 0;
    for (size_t i = 0; i < count; i++) {
        if (of[i].p != s->property)
            continue;
        ++*values;
        if (s->violation->value &&
            fc_span_eq(fc_rdf_term(s->rdf, of[i].o).text, fc_span_str(s->violation->value)))
            found = of[i].o;
    }
    return found;
}

static bool has_focus_class(const struct search *s, fc_rdf_id node)
{
    const char *name = s->violation->focus_class;
    const fc_rdf_id type = fc_rdf_object(s->rdf, node, FC_RDF_TYPE);
    if (!name || type == FC_RDF_NONE)
        return !name && type == FC_RDF_NONE;
    const char *colon = strrchr(name, ':');
    const struct fc_span local = fc_span_str(colon ? colon + 1 : name);
    const struct fc_span iri = fc_rdf_term(s->rdf, type).text;
    return iri.len >= local.len &&
           fc_span_eq(fc_span(iri.data + iri.len - local.len, local.len), local);
}

static bool fits(const struct search *s, fc_rdf_id node)
{
    uint64_t values;
    if (fc_rdf_kind(s->rdf, node) != FC_RDF_BLANK || !has_focus_class(s, node))
        return false;
    const bool has_value = find_value(s, node, &values) != FC_RDF_NONE;
    if (strstr(s->violation->code, "_count"))
        return values == s->violation->found;
    return has_value || !s->violation->value;
}

static fc_rdf_id find_blank(struct search *s, fc_rdf_id node, unsigned level)
{
    size_t count;
    if (fits(s, node))
        return node;
    const struct fc_rdf_triple *of = fc_rdf_of(s->rdf, node, &count);
    fc_rdf_id found = FC_RDF_NONE;
    for (size_t i = 0; i < count && found == FC_RDF_NONE && level > 0 && s->steps++ < STEPS; i++)
        found = find_blank(s, of[i].o, level - 1);
    return found;
}

struct fc_rdf_location fc_validate_locate(const struct fc_validate_data *data, fc_rdf_id entry,
                                          const struct fc_violation *violation)
{
    const struct fc_rdf *rdf = data->catalogue.rdf;
    struct search s = {rdf, violation, FC_RDF_NONE, 0};
    struct fc_rdf_triple triple = {FC_RDF_NONE, FC_RDF_NONE, FC_RDF_NONE};
    uint64_t values;
    s.property = violation->path ? fc_rdf_find_iri(rdf, violation->path) : FC_RDF_NONE;
    if (violation->focus)
        triple.s = fc_rdf_find_iri(rdf, violation->focus);
    for (unsigned levels = 1;
         !violation->focus && entry != FC_RDF_NONE && triple.s == FC_RDF_NONE && levels <= LEVELS;
         levels++)
        triple.s = find_blank(&s, entry, levels);
    if (triple.s == FC_RDF_NONE)
        triple.s = entry;
    else if (strcmp(violation->code, "min_count") != 0)
        triple = (struct fc_rdf_triple){triple.s, s.property, find_value(&s, triple.s, &values)};
    return fc_rdf_lines_find(&data->lines, triple);
}
