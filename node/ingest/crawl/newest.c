#include "node/ingest/crawl/newest.h"

#include <stdio.h>

/* A version is stored as the triple
 *
 * <document's name> <urn:fedcat:came:0000000042> "document's bytes"
 *
 * The number is the graph's term count, which grows with every version. It has a fixed width
 * because graphs are sorted as strings, so a subject's last triple is its newest version. */
static const char arrival_prefix[] = "urn:fedcat:came:";

enum fc_err fc_newest_put(struct fc_rdf *rdf, const char *name, struct fc_span bytes)
{
    char arrival[sizeof arrival_prefix + 10];
    snprintf(arrival, sizeof arrival, "%s%010u", arrival_prefix, fc_rdf_term_count(rdf));
    const struct fc_rdf_term subject = fc_rdf_iri(name), predicate = fc_rdf_iri(arrival);
    const struct fc_rdf_term object = {.kind = FC_RDF_LITERAL, .text = bytes};
    return fc_rdf_add(rdf, &subject, &predicate, &object);
}

enum fc_err fc_newest_each(const struct fc_rdf *rdf, void *ctx,
                           enum fc_err (*each)(void *ctx, const char *name, struct fc_span bytes))
{
    size_t count;
    const struct fc_rdf_triple *triples = fc_rdf_all(rdf, &count);
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        bool last = i + 1 == count || triples[i + 1].s != triples[i].s;
        if (last)
            err = each(ctx, (const char *)fc_rdf_term(rdf, triples[i].s).text.data,
                       fc_rdf_term(rdf, triples[i].o).text);
    }
    return err;
}

bool fc_newest_has(const struct fc_rdf *rdf, const char *name, struct fc_span bytes)
{
    size_t count = 0;
    const fc_rdf_id id = fc_rdf_find_iri(rdf, name);
    const struct fc_rdf_triple *versions = id == FC_RDF_NONE ? nullptr : fc_rdf_of(rdf, id, &count);
    for (size_t i = 0; i < count; i++)
        if (fc_span_eq(fc_rdf_term(rdf, versions[i].o).text, bytes))
            return true;
    return false;
}
