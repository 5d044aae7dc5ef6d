#include "node/cmd/validate/locate.h"

#include "node/cmd/validate/data.h"
#include "store/rdf/graph/names.h"

enum { DEPTH_MAX = 4, STEPS_MAX = 10000 }; /* of the search for a blank node */

struct search {
    const struct fc_rdf *rdf;
    const struct fc_violation *violation; /* the violation whose focus node is sought */
    fc_rdf_id property;                   /* the violation's property in `rdf`, or FC_RDF_NONE */
    unsigned steps;                       /* the links followed so far, up to STEPS_MAX */
};

/* Looks among the node's values of `search->property` for the one that the violation quotes.
 * Returns it, or FC_RDF_NONE. Sets `*values` to the number of values that the node has for that
 * property. */
static fc_rdf_id find_value(const struct search *search, fc_rdf_id node, uint64_t *values)
{
    size_t count;
    const struct fc_rdf_triple *triples = fc_rdf_of(search->rdf, node, &count);
    fc_rdf_id found = FC_RDF_NONE;
    *values = 0;
    for (size_t i = 0; i < count; i++) {
        if (triples[i].p != search->property)
            continue;
        ++*values;
        if (search->violation->value && fc_span_eq(fc_rdf_term(search->rdf, triples[i].o).text,
                                                   fc_span_str(search->violation->value)))
            found = triples[i].o;
    }
    return found;
}

/* Whether the node has the violation's class, or both have none. The class is a short name such as
 * "dcat:Distribution", so only its local part is compared with the end of the IRI. */
static bool has_focus_class(const struct search *search, fc_rdf_id node)
{
    const char *name = search->violation->focus_class;
    const fc_rdf_id type = fc_rdf_object(search->rdf, node, FC_RDF_TYPE);
    if (!name || type == FC_RDF_NONE)
        return !name && type == FC_RDF_NONE;
    const char *colon = strrchr(name, ':');
    const struct fc_span local = fc_span_str(colon ? colon + 1 : name);
    const struct fc_span iri = fc_rdf_term(search->rdf, type).text;
    return iri.len >= local.len &&
           fc_span_eq(fc_span(iri.data + iri.len - local.len, local.len), local);
}

/* Whether the node could be the violation's blank focus node. It must have the same class, and the
 * same number of values (for min_count and the like) or else the offending value. */
static bool matches_violation(const struct search *search, fc_rdf_id node)
{
    uint64_t values;
    if (fc_rdf_kind(search->rdf, node) != FC_RDF_BLANK || !has_focus_class(search, node))
        return false;
    const bool has_value = find_value(search, node, &values) != FC_RDF_NONE;
    if (strstr(search->violation->code, "_count"))
        return values == search->violation->found;
    return has_value || !search->violation->value;
}

/* Searches depth first, at most `depth` links below `node`, for a blank node that matches the
 * violation. */
static fc_rdf_id find_blank(struct search *search, fc_rdf_id node, unsigned depth)
{
    size_t count;
    if (matches_violation(search, node))
        return node;
    const struct fc_rdf_triple *triples = fc_rdf_of(search->rdf, node, &count);
    for (size_t i = 0; i < count && depth > 0 && search->steps < STEPS_MAX; i++) {
        search->steps++;
        const fc_rdf_id found = find_blank(search, triples[i].o, depth - 1);
        if (found != FC_RDF_NONE)
            return found;
    }
    return FC_RDF_NONE;
}

struct fc_rdf_location fc_validate_locate(const struct fc_validate_data *data, fc_rdf_id entry,
                                          const struct fc_violation *violation)
{
    const struct fc_rdf *rdf = data->catalogue.rdf;
    struct search search = {rdf, violation, FC_RDF_NONE, 0};
    struct fc_rdf_triple triple = {FC_RDF_NONE, FC_RDF_NONE, FC_RDF_NONE};
    uint64_t values;
    search.property = violation->path ? fc_rdf_find_iri(rdf, violation->path) : FC_RDF_NONE;
    /* A blank focus node has no name. Search with increasing depth, to find the nearest match. */
    if (violation->focus)
        triple.s = fc_rdf_find_iri(rdf, violation->focus);
    else if (entry != FC_RDF_NONE)
        for (unsigned depth = 1; depth <= DEPTH_MAX && triple.s == FC_RDF_NONE; depth++)
            triple.s = find_blank(&search, entry, depth);

    /* Point at the offending value. A missing value (min_count) has no line, so point at the focus
     * node then, or at the entry if that was not found. */
    if (triple.s == FC_RDF_NONE)
        triple.s = entry;
    else if (strcmp(violation->code, "min_count") != 0)
        triple = (struct fc_rdf_triple){triple.s, search.property,
                                        find_value(&search, triple.s, &values)};
    return fc_rdf_lines_find(&data->lines, triple);
}
