#include "node/formats/dcat_import/listed.h"

#include <stdlib.h>

#include "store/core/record/part.h"
#include "store/rdf/graph/names.h"
#include "store/util/list.h"
#include "store/util/os/spill.h"

bool fc_dcat_is_entry(const struct fc_rdf *rdf, fc_rdf_id id)
{
    static const char *const entries[] = {FC_DCAT "Dataset", FC_DCAT "DataService",
                                          FC_DCAT "DatasetSeries", FC_DCAT "Resource"};
    if (fc_rdf_has_type(rdf, id, FC_DCAT "Catalog")) /* only sub-catalogues are entries */
        return fc_rdf_object(rdf, id, FC_DCAT "inCatalog") != FC_RDF_NONE;
    for (size_t i = 0; i < sizeof entries / sizeof entries[0]; i++)
        if (fc_rdf_has_type(rdf, id, entries[i]))
            /* The parts of a very large dataset have its class, but do not count as entries. */
            return !fc_part_is(fc_rdf_term(rdf, id).text);
    return false;
}

struct fc_dcat_lists fc_dcat_lists_in(const struct fc_rdf *rdf)
{
    return (struct fc_dcat_lists){fc_rdf_find_iri(rdf, FC_DCAT "dataset"),
                                  fc_rdf_find_iri(rdf, FC_DCAT "service"),
                                  fc_rdf_find_iri(rdf, FC_DCAT "resource")};
}

const char *fc_dcat_listed_implied_class(const struct fc_rdf *rdf,
                                         const struct fc_rdf_triple *triple)
{
    if (fc_rdf_is(rdf, triple->p, FC_DCAT "dataset"))
        return FC_DCAT "Dataset";
    if (fc_rdf_is(rdf, triple->p, FC_DCAT "service"))
        return FC_DCAT "DataService";
    return fc_rdf_is(rdf, triple->p, FC_DCAT "resource") ? FC_DCAT "Resource" : nullptr;
}

/* Whether the node has a class that can be listed; catalogues and series are datasets too. */
static bool has_class(const struct fc_rdf *rdf, fc_rdf_id id)
{
    static const char *const classes[] = {FC_DCAT "Dataset", FC_DCAT "DataService",
                                          FC_DCAT "DatasetSeries", FC_DCAT "Resource",
                                          FC_DCAT "Catalog"};
    for (size_t i = 0; i < sizeof classes / sizeof classes[0]; i++)
        if (fc_rdf_has_type(rdf, id, classes[i]))
            return true;
    return false;
}

static bool is_described(const struct fc_rdf *rdf, fc_rdf_id id)
{
    size_t count;
    return fc_rdf_of(rdf, id, &count) != nullptr;
}

struct triple_list {
    struct fc_rdf_triple *triples; /* owned */
    size_t count;
};

static enum fc_err append_triple(struct triple_list *list, struct fc_rdf_triple triple)
{
    if (!fc_list_room_of(list->triples, list->count))
        return FC_E_NOMEM;
    list->triples[list->count++] = triple;
    return FC_OK;
}

enum fc_err fc_dcat_listed_classes(struct fc_rdf *rdf)
{
    struct triple_list missing = {};
    const struct fc_dcat_lists lists = fc_dcat_lists_in(rdf);
    fc_rdf_id in_catalogue = fc_rdf_find_iri(rdf, FC_DCAT "inCatalog");
    size_t count;
    const struct fc_rdf_triple *triples = fc_rdf_all(rdf, &count);
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        bool is_in_catalog = triples[i].p == in_catalogue;
        if (!is_in_catalog && !fc_dcat_lists(&lists, &triples[i]))
            continue;
        /* The resource is the subject of dcat:inCatalog, but the object of a listing statement. Its
         * rdf:type is added after the loop, because the lookups need a sorted graph. */
        const char *class_iri =
            is_in_catalog ? FC_DCAT "Resource" : fc_dcat_listed_implied_class(rdf, &triples[i]);
        struct fc_rdf_triple triple = {.s = is_in_catalog ? triples[i].s : triples[i].o};
        if (!is_described(rdf, triple.s) || has_class(rdf, triple.s))
            continue;
        err = fc_rdf_intern_iri(rdf, FC_RDF_TYPE, &triple.p);
        if (err == FC_OK)
            err = fc_rdf_intern_iri(rdf, class_iri, &triple.o);
        if (err == FC_OK)
            err = append_triple(&missing, triple);
    }

    for (size_t i = 0; i < missing.count && err == FC_OK; i++)
        err = fc_rdf_add_ids(rdf, missing.triples[i].s, missing.triples[i].p, missing.triples[i].o);
    if (missing.count > 0)
        fc_rdf_sort(rdf);
    free(missing.triples);
    return err;
}

enum fc_err fc_dcat_listed_assign_iris(struct fc_rdf *rdf)
{
    size_t count, named = 0;
    const struct fc_dcat_lists lists = fc_dcat_lists_in(rdf);
    uint32_t terms = fc_rdf_term_count(rdf);
    const struct fc_rdf_triple *triples = fc_rdf_all(rdf, &count);
    /* `names` maps the id of each blank node to that of its new IRI, or to FC_RDF_NONE. */
    size_t names_bytes = ((size_t)terms + 1) * sizeof(fc_rdf_id);
    fc_rdf_id *names = fc_spill_alloc(names_bytes), id;
    enum fc_err err = names ? FC_OK : FC_E_NOMEM;
    for (uint32_t i = 0; i < terms && names; i++)
        names[i] = FC_RDF_NONE;

    for (size_t i = 0; i < count && err == FC_OK; i++) {
        if (!fc_dcat_lists(&lists, &triples[i]))
            continue;
        fc_rdf_id identifier = fc_rdf_object(rdf, triples[i].o, FC_DCT "identifier");
        if (identifier == FC_RDF_NONE || fc_rdf_kind(rdf, triples[i].o) != FC_RDF_BLANK)
            continue;
        struct fc_rdf_term iri = {.kind = FC_RDF_IRI, .text = fc_rdf_term(rdf, identifier).text};
        if (!fc_rdf_iri_ok(iri.text) || fc_rdf_find(rdf, &iri) != FC_RDF_NONE)
            continue; /* not an IRI, or already in use */
        err = fc_rdf_intern(rdf, &iri, &id);
        /* An id from `terms` upwards is that of a term which this function has added. */
        if (err == FC_OK && id >= terms && names[triples[i].o] == FC_RDF_NONE) {
            names[triples[i].o] = id;
            named++;
        }
    }

    if (err == FC_OK && named > 0) {
        fc_rdf_rename(rdf, names);
        fc_rdf_sort(rdf);
    }
    fc_spill_free(names, names_bytes);
    return err;
}

static int by_iri(const void *a, const void *b, void *ctx)
{
    const struct fc_rdf *rdf = ctx;
    struct fc_rdf_term left = fc_rdf_term(rdf, ((const struct fc_rdf_triple *)a)->o);
    struct fc_rdf_term right = fc_rdf_term(rdf, ((const struct fc_rdf_triple *)b)->o);
    return fc_rdf_term_cmp(&left, &right);
}

enum fc_err fc_dcat_listed_each_undescribed(const struct fc_rdf *rdf,
                                            void (*each)(void *ctx, const char *iri), void *ctx)
{
    struct triple_list undescribed = {};
    const struct fc_dcat_lists lists = fc_dcat_lists_in(rdf);
    size_t count;
    const struct fc_rdf_triple *triples = fc_rdf_all(rdf, &count);
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < count && err == FC_OK; i++)
        if (fc_dcat_lists(&lists, &triples[i]) && !is_described(rdf, triples[i].o) &&
            fc_rdf_kind(rdf, triples[i].o) == FC_RDF_IRI)
            err = append_triple(&undescribed, triples[i]);

    if (undescribed.count > 0)
        qsort_r(undescribed.triples, undescribed.count, sizeof *undescribed.triples, by_iri,
                (void *)(uintptr_t)rdf);
    for (size_t i = 0; i < undescribed.count && err == FC_OK; i++)
        if (i == 0 || undescribed.triples[i].o != undescribed.triples[i - 1].o)
            each(ctx, (const char *)fc_rdf_term(rdf, undescribed.triples[i].o).text.data);
    free(undescribed.triples);
    return err;
}
