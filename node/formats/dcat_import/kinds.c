#include "node/formats/dcat_import/kinds.h"

#include "store/core/record/part.h"
#include "store/rdf/graph/names.h"
#include "store/util/os/spill.h"

#define SKOS "http://www.w3.org/2004/02/skos/core#"

static void find_iris(const struct fc_rdf *rdf, const char *const iris[], fc_rdf_id *ids,
                      size_t count)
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
    find_iris(rdf, entries, names->entries, sizeof entries / sizeof entries[0]);
    find_iris(rdf, concepts, names->concepts, sizeof concepts / sizeof concepts[0]);
    find_iris(rdf, lists, names->lists, sizeof lists / sizeof lists[0]);
}

static bool contains_id(const fc_rdf_id *ids, size_t count, fc_rdf_id id)
{
    size_t i = 0;
    while (i < count && ids[i] != id)
        i++;
    return i < count;
}

uint8_t fc_dcat_kind_of(const struct fc_rdf *rdf, const struct fc_dcat_names *names,
                        const struct fc_rdf_triple *triples, size_t count)
{
    bool is_catalogue = false, in_catalogue = false, lists = false, has_entry_class = false;
    uint8_t kind = count > 0 ? FC_DCAT_IS_DESCRIBED : 0;
    for (size_t i = 0; i < count; i++) {
        fc_rdf_id p = triples[i].p, o = triples[i].o;
        if (p != names->type) {
            in_catalogue = in_catalogue || p == names->in_catalogue;
            lists = lists || contains_id(names->lists, sizeof names->lists / sizeof p, p);
            continue;
        }
        is_catalogue = is_catalogue || o == names->catalogue;
        has_entry_class =
            has_entry_class || contains_id(names->entries, sizeof names->entries / sizeof o, o);
        if (o == names->record)
            kind |= FC_DCAT_IS_RECORD;
        if (contains_id(names->concepts, sizeof names->concepts / sizeof o, o))
            kind |= FC_DCAT_IS_CONCEPT;
    }

    if (is_catalogue) {
        if (in_catalogue) /* a sub-catalogue (subcatalogues.h) */
            kind |= FC_DCAT_IS_ENTRY;
        if (lists)
            kind |= FC_DCAT_IS_LISTING_CATALOGUE;
        return kind | FC_DCAT_IS_CATALOGUE;
    }
    /* A very large dataset is stored in several parts, which have its class but are not entries
     * here. */
    if (has_entry_class && !fc_part_is(fc_rdf_term(rdf, triples->s).text))
        kind |= FC_DCAT_IS_ENTRY;
    return kind;
}

uint8_t *fc_dcat_kinds(const struct fc_rdf *rdf)
{
    struct fc_dcat_names names;
    size_t count, run;
    const struct fc_rdf_triple *triples = fc_rdf_all(rdf, &count);
    uint8_t *kinds = fc_spill_alloc((size_t)fc_rdf_term_count(rdf) + 1);
    fc_dcat_names_find(rdf, &names);
    for (size_t i = 0; i < count && kinds; i += run) {
        run = 1;
        while (i + run < count && triples[i + run].s == triples[i].s)
            run++;
        kinds[triples[i].s] = fc_dcat_kind_of(rdf, &names, &triples[i], run);
    }
    return kinds;
}
