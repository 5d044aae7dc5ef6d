#include "node/formats/dcat_import/kinds.h"

#include "store/core/record/part.h"
#include "store/rdf/graph/names.h"
#include "store/util/os/spill.h"

#define SKOS "http://www.w3.org/2004/02/skos/core#"

static void find(const struct fc_rdf *rdf, const char *const iris[], fc_rdf_id *ids, size_t count)
{
    for (size_t i = 0; i < count; i++)
        ids[i] = fc_rdf_find_iri(rdf, iris[i]);
}

void fc_dcat_names_find(const struct fc_rdf *rdf, struct fc_dcat_names *names)
{
    static const char *const entries[] = {FC_DCAT "Dataset", FC_DCAT "DataService",
                                          FC_DCAT "DatasetSeries", FC_DCAT "Resource"};
    static const char *const concepts[] = {SKOS "Concept", SKOS "ConceptScheme"};
    static const char *const lists[] = {FC_DCAT "dataset", FC_DCAT "service", FC_DCAT "resource",
                                        FC_DCAT "catalog", FC_DCAT "record"};
    names->type = fc_rdf_find_iri(rdf, FC_RDF_TYPE);
    names->in_catalogue = fc_rdf_find_iri(rdf, FC_DCAT "inCatalog");
    names->catalogue = fc_rdf_find_iri(rdf, FC_DCAT "Catalog");
    names->record = fc_rdf_find_iri(rdf, FC_DCAT "CatalogRecord");
    find(rdf, entries, names->entries, sizeof entries / sizeof entries[0]);
    find(rdf, concepts, names->concepts, sizeof concepts / sizeof concepts[0]);
    find(rdf, lists, names->lists, sizeof lists / sizeof lists[0]);
}

static bool is_one(const fc_rdf_id *ids, size_t count, fc_rdf_id id)
{
    size_t i = 0;
    while (i < count && ids[i] != id)
        i++;
    return i < count;
}

uint8_t fc_dcat_kind_of(const struct fc_rdf *rdf, const struct fc_dcat_names *names,
                        const struct fc_rdf_triple *of, size_t count)
{
    bool catalogue = false, within = false, lists = false, entry = false;
    uint8_t kind = count > 0 ? FC_DCAT_IS_DESCRIBED : 0;
    for (size_t i = 0; i < count; i++) {
        fc_rdf_id p = of[i].p, o = of[i].o;
        if (p != names->type) {
            within = within || p == names->in_catalogue;
            lists = lists || is_one(names->lists, 5, p);
            continue;
        }
        catalogue = catalogue || o == names->catalogue;
        entry = entry || is_one(names->entries, 4, o);
        kind |= o == names->record ? FC_DCAT_IS_RECORD : 0;
        kind |= is_one(names->concepts, 2, o) ? FC_DCAT_IS_CONCEPT : 0;
    }
    if (catalogue) /* may be a sub-catalogue (node/formats/dcat_import/catalogue.c) */
        return kind | FC_DCAT_IS_CATALOGUE | (within ? FC_DCAT_IS_ENTRY : 0) |
               (lists ? FC_DCAT_IS_FRAME : 0);
    if (entry && !fc_part_is(fc_rdf_term(rdf, of->s).text)) /* a part is not a separate entry */
        kind |= FC_DCAT_IS_ENTRY;
    return kind;
}

uint8_t *fc_dcat_kinds(const struct fc_rdf *rdf)
{
    struct fc_dcat_names names;
    size_t count, run;
    const struct fc_rdf_triple *all = fc_rdf_all(rdf, &count);
    uint8_t *kinds = fc_spill_alloc((size_t)fc_rdf_term_count(rdf) + 1);
    fc_dcat_names_find(rdf, &names);
    for (size_t i = 0; i < count && kinds; i += run) {
        for (run = 1; i + run < count && all[i + run].s == all[i].s;)
            run++;
        kinds[all[i].s] = fc_dcat_kind_of(rdf, &names, &all[i], run);
    }
    return kinds;
}
