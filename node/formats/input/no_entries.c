#include "node/formats/input/no_entries.h"

#include <stdlib.h>

#include "node/formats/dcat_import/listed.h"
#include "store/rdf/graph/names.h"

/* Returns the class with the most instances, other than dcat:Catalog, or FC_RDF_NONE. */
static fc_rdf_id commonest_class(const struct fc_rdf *rdf)
{
    size_t count;
    const struct fc_rdf_triple *triples = fc_rdf_all(rdf, &count);
    fc_rdf_id type = fc_rdf_find_iri(rdf, FC_RDF_TYPE), best = FC_RDF_NONE;
    fc_rdf_id catalogue = fc_rdf_find_iri(rdf, FC_DCAT "Catalog");
    uint32_t *uses = calloc((size_t)fc_rdf_term_count(rdf) + 1, sizeof *uses);
    for (size_t i = 0; i < count && uses; i++) {
        if (triples[i].p != type || triples[i].o == catalogue ||
            fc_rdf_kind(rdf, triples[i].o) != FC_RDF_IRI)
            continue;
        uses[triples[i].o]++;
        if (best == FC_RDF_NONE || uses[triples[i].o] > uses[best])
            best = triples[i].o;
    }
    free(uses);
    return best;
}

char *fc_no_entries_explain(const struct fc_catalogue *catalogue, char *out, size_t size)
{
    static const char none[] = "it contains no dcat:Dataset, DataService or DatasetSeries";
    const struct fc_rdf *rdf = catalogue->rdf;
    const struct fc_dcat_lists lists = fc_dcat_lists_in(rdf);
    fc_rdf_id class = commonest_class(rdf);
    size_t count, listed = 0;
    const struct fc_rdf_triple *triples = fc_rdf_all(rdf, &count);
    /* Count the statements with which a catalogue lists an entry, such as dcat:dataset. */
    for (size_t i = 0; i < count; i++)
        if (fc_dcat_lists(&lists, &triples[i]))
            listed++;

    /* `catalogue->odds` holds the parser's diagnostics, and its member `kept` has examples of each
     * kind. */
    if (fc_catalogue_lacks_context(catalogue))
        fc_rdf_snprintf(out, size,
                        "%s that could be read: the JSON-LD context %.120s is unavailable; save it "
                        "in the contexts folder",
                        none, catalogue->odds.kept[FC_RDF_DIAGNOSTIC_CONTEXT][0].text);
    else if (listed > 0)
        fc_rdf_snprintf(out, size,
                        "%s: it only lists the addresses of %zu, which fedcat source add fetches",
                        none, listed);
    else if (fc_rdf_diagnostics_count_lossy(&catalogue->odds) > 0 && class == FC_RDF_NONE)
        fc_rdf_snprintf(out, size, "%s that could be read: it has invalid values or records", none);
    else if (fc_rdf_find_iri(rdf, FC_DCAT "Catalog") != FC_RDF_NONE)
        fc_rdf_snprintf(out, size, "%s: its dcat:Catalog is empty", none);
    else if (class != FC_RDF_NONE)
        fc_rdf_snprintf(
            out, size,
            "%s: it mostly describes <%.100s>. Convert it to DCAT, or use fedcat publish "
            "for a single description in JSON",
            none, (const char *)fc_rdf_term(rdf, class).text.data);
    else if (count > 0)
        fc_rdf_snprintf(out, size, "%s: nothing in it has a class; add \"a dcat:Dataset\"", none);
    else
        fc_rdf_snprintf(out, size, "%s: it has no records or statements", none);
    return out;
}
