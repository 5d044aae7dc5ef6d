#include "node/formats/dcat_import/subcatalogues.h"

#include <stdlib.h>

#include "node/formats/dcat_import/listed.h"
#include "store/rdf/graph/names.h"
#include "store/rdf/graph/rdf.h"

struct subcatalogue_search {
    struct fc_rdf *rdf;
    /* The term ids of dcat:catalog, dct:hasPart, dcat:record and dcat:inCatalog. */
    fc_rdf_id catalog, part, record, in_catalog;
    /* Bitmaps indexed by term id: the sub-catalogues, the subjects of any statement, and the
     * subjects of dcat:inCatalog. */
    uint8_t *subcatalogues, *described, *has_in_catalog;
};

static void set_bit(uint8_t *bits, fc_rdf_id id)
{
    bits[id / 8] |= (uint8_t)(1u << (id % 8));
}

static bool has_bit(const uint8_t *bits, fc_rdf_id id)
{
    return (bits[id / 8] & (1u << (id % 8))) != 0;
}

static bool is_catalogue(const struct fc_rdf *rdf, fc_rdf_id id)
{
    return fc_rdf_has_type(rdf, id, FC_DCAT "Catalog");
}

static bool links_to_child(const struct subcatalogue_search *search,
                           const struct fc_rdf_triple *triple)
{
    return (triple->p == search->catalog || triple->p == search->part) && triple->s != triple->o;
}

/* Two catalogues that list each other are not sub-catalogues. */
static bool links_back(const struct subcatalogue_search *search, const struct fc_rdf_triple *triple)
{
    size_t count;
    const struct fc_rdf_triple *triples = fc_rdf_of(search->rdf, triple->o, &count);
    for (size_t i = 0; i < count; i++)
        if (links_to_child(search, &triples[i]) && triples[i].o == triple->s)
            return true;
    return false;
}

/* Whether the statement's object is a sub-catalogue: a catalogue with an IRI and a title, which
 * another catalogue lists without being listed by it. */
static bool lists_subcatalogue(const struct subcatalogue_search *search,
                               const struct fc_rdf_triple *triple)
{
    const struct fc_rdf *rdf = search->rdf;
    return links_to_child(search, triple) && fc_rdf_term(rdf, triple->o).kind == FC_RDF_IRI &&
           is_catalogue(rdf, triple->o) && is_catalogue(rdf, triple->s) &&
           fc_rdf_object(rdf, triple->o, FC_DCT "title") != FC_RDF_NONE &&
           !links_back(search, triple);
}

/* Whether a statement lists a resource in a sub-catalogue, and is to be replaced by dcat:inCatalog.
 * A resource that is not described stays in the list, so that it can be reported. */
static bool is_moved(const struct subcatalogue_search *search, const struct fc_rdf_triple *triple)
{
    return has_bit(search->subcatalogues, triple->s) && has_bit(search->described, triple->o) &&
           fc_dcat_listed_implied_class(search->rdf, triple);
}

/* Drops the statements with which a sub-catalogue lists its records and its moved resources. */
static bool is_kept(void *ctx, const struct fc_rdf_triple *triple)
{
    const struct subcatalogue_search *search = ctx;
    bool record = triple->p == search->record && has_bit(search->subcatalogues, triple->s);
    return !record && !is_moved(search, triple);
}

/* Adds dcat:inCatalog from each moved resource to its sub-catalogue, and from each sub-catalogue to
 * its parent unless it has one. The statements are fetched anew each time, as adding may move
 * them. */
static enum fc_err add_in_catalog(struct subcatalogue_search *search)
{
    size_t count, current_count;
    enum fc_err err = FC_OK;
    fc_rdf_all(search->rdf, &count);
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        const struct fc_rdf_triple triple = fc_rdf_all(search->rdf, &current_count)[i];
        bool is_subcatalogue_link =
            links_to_child(search, &triple) && has_bit(search->subcatalogues, triple.o);
        if ((is_subcatalogue_link && !has_bit(search->has_in_catalog, triple.o)) ||
            is_moved(search, &triple))
            err = fc_rdf_add_ids(search->rdf, triple.o, search->in_catalog, triple.s);
    }
    return err;
}

/* Fills in the bitmaps. Returns whether there is any sub-catalogue. */
static bool mark_subcatalogues(struct subcatalogue_search *search)
{
    size_t count;
    const struct fc_rdf_triple *triples = fc_rdf_all(search->rdf, &count);
    bool any = false;
    for (size_t i = 0; i < count; i++) {
        set_bit(search->described, triples[i].s);
        if (triples[i].p == search->in_catalog)
            set_bit(search->has_in_catalog, triples[i].s);
        if (lists_subcatalogue(search, &triples[i])) {
            set_bit(search->subcatalogues, triples[i].o);
            any = true;
        }
    }
    return any;
}

enum fc_err fc_dcat_subcatalogues_to_entries(struct fc_rdf *rdf)
{
    struct subcatalogue_search search = {.rdf = rdf,
                                         .catalog = fc_rdf_find_iri(rdf, FC_DCAT "catalog"),
                                         .part = fc_rdf_find_iri(rdf, FC_DCT "hasPart"),
                                         .record = fc_rdf_find_iri(rdf, FC_DCAT "record")};
    if (search.catalog == FC_RDF_NONE && search.part == FC_RDF_NONE)
        return FC_OK;
    enum fc_err err = fc_rdf_intern_iri(rdf, FC_DCAT "inCatalog", &search.in_catalog);
    size_t bytes = fc_rdf_term_count(rdf) / 8 + 1;
    search.subcatalogues = calloc(bytes, 1);
    search.described = calloc(bytes, 1);
    search.has_in_catalog = calloc(bytes, 1);
    if (err == FC_OK && (!search.subcatalogues || !search.described || !search.has_in_catalog))
        err = FC_E_NOMEM;
    if (err == FC_OK && mark_subcatalogues(&search)) {
        err = add_in_catalog(&search);
        fc_rdf_filter(rdf, is_kept, &search);
        fc_rdf_sort(rdf);
    }
    free(search.subcatalogues);
    free(search.described);
    free(search.has_in_catalog);
    return err;
}
