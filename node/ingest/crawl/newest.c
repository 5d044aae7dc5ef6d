#include "node/ingest/crawl/newest.h"

#include <stdio.h>

/* Followed by a fixed-width number, because graphs are sorted as strings. */
static const char came[] = "urn:fedcat:came:";

enum fc_err fc_newest_put(struct fc_rdf *rdf, const char *name, struct fc_span bytes)
{
    char when[sizeof came + 10];
    snprintf(when, sizeof when, "%s%010u", came, fc_rdf_term_count(rdf));
    const struct fc_rdf_term s = fc_rdf_iri(name), p = fc_rdf_iri(when);
    const struct fc_rdf_term o = {.kind = FC_RDF_LITERAL, .text = bytes};
    return fc_rdf_add(rdf, &s, &p, &o);
}

enum fc_err fc_newest_each(const struct fc_rdf *rdf, void *ctx,
                           enum fc_err (*each)(void *ctx, const char *name, struct fc_span bytes))
{
    size_t count;
    const struct fc_rdf_triple *all = fc_rdf_all(rdf, &count);
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        bool last = i + 1 == count || all[i + 1].s != all[i].s;
        if (last)
            err = each(ctx, (const char *)fc_rdf_term(rdf, all[i].s).text.data,
                       fc_rdf_term(rdf, all[i].o).text);
    }
    return err;
}
