#include "node/formats/dcat_import/catalogue.h"

#include <stdlib.h>

#include "node/formats/dcat_import/generated_iris.h"
#include "node/formats/dcat_import/listed.h"
#include "store/rdf/graph/names.h"
#include "store/rdf/graph/rdf.h"

enum fc_err fc_catalogue_add(struct fc_catalogue *catalogue, const char *name,
                             enum fc_rdf_syntax syntax, struct fc_span bytes, const char *base,
                             struct fc_error *fault)
{
    const struct fc_rdf_from from = {base, &catalogue->contexts, catalogue->lines};
    enum fc_err err = catalogue->rdf ? FC_OK : fc_rdf_create(&catalogue->rdf);
    syntax = syntax ? syntax : fc_rdf_guess(name, bytes);
    if (err == FC_OK && !syntax)
        err = FC_E_ARG;
    catalogue->odds.file = name;
    if (err == FC_OK)
        fc_rdf_lines_begin(catalogue->lines, catalogue->rdf, name);
    if (err == FC_OK)
        err = (catalogue->strict ? fc_rdf_read_strictly : fc_rdf_read_from)(
            catalogue->rdf, syntax, bytes, &from, &catalogue->odds, fault);
    return err;
}

void fc_catalogue_leave_out(struct fc_catalogue *catalogue, const char *what)
{
    (void)fc_rdf_diagnostics_add(&catalogue->odds, FC_RDF_DIAGNOSTIC_LEFT_OUT, fc_span_str(what),
                                 fc_span_str(""));
}

/* Sub-catalogues, such as the sections of a portal or the catalogues of its members. */

struct finding {
    struct fc_rdf *rdf;
    fc_rdf_id catalog, part, record, in_catalog; /* dcat:catalog, dct:hasPart... */
    /* Bitmaps by term: it is a sub-catalogue; it is described; it states its catalogue. */
    uint8_t *within, *described, *placed;
};

static void set(uint8_t *bits, fc_rdf_id id)
{
    bits[id / 8] |= (uint8_t)(1u << (id % 8));
}

static bool has(const uint8_t *bits, fc_rdf_id id)
{
    return (bits[id / 8] & (1u << (id % 8))) != 0;
}

static bool is_catalogue(const struct fc_rdf *rdf, fc_rdf_id id)
{
    return fc_rdf_has_type(rdf, id, FC_DCAT "Catalog");
}

static bool leads_to_part(const struct finding *finding, const struct fc_rdf_triple *triple)
{
    return (triple->p == finding->catalog || triple->p == finding->part) && triple->s != triple->o;
}

/* Two catalogues that list each other are not sub-catalogues. */
static bool leads_back(const struct finding *finding, const struct fc_rdf_triple *triple)
{
    size_t count;
    const struct fc_rdf_triple *of = fc_rdf_of(finding->rdf, triple->o, &count);
    for (size_t i = 0; i < count; i++)
        if (leads_to_part(finding, &of[i]) && of[i].o == triple->s)
            return true;
    return false;
}

/* Whether this is a sub-catalogue with more statements than its list of resources. */
static bool is_found(const struct finding *finding, const struct fc_rdf_triple *triple)
{
    const struct fc_rdf *rdf = finding->rdf;
    return leads_to_part(finding, triple) && fc_rdf_term(rdf, triple->o).kind == FC_RDF_IRI &&
           is_catalogue(rdf, triple->o) && is_catalogue(rdf, triple->s) &&
           fc_rdf_object(rdf, triple->o, FC_DCT "title") != FC_RDF_NONE &&
           !leads_back(finding, triple);
}

/* A resource that is listed but not described stays in the list, so that it can be reported. */
static bool is_moved(const struct finding *finding, const struct fc_rdf_triple *triple)
{
    return has(finding->within, triple->s) && has(finding->described, triple->o) &&
           fc_dcat_listed_as(finding->rdf, triple);
}

static bool is_kept(void *ctx, const struct fc_rdf_triple *triple)
{
    const struct finding *finding = ctx;
    bool record = triple->p == finding->record && has(finding->within, triple->s);
    return !record && !is_moved(finding, triple);
}

/* Replaces the lists with dcat:inCatalog statements. */
static enum fc_err say_where(struct finding *finding)
{
    size_t count, more;
    enum fc_err err = FC_OK;
    fc_rdf_all(finding->rdf, &count);
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        const struct fc_rdf_triple triple = fc_rdf_all(finding->rdf, &more)[i];
        bool part = leads_to_part(finding, &triple) && has(finding->within, triple.o);
        if ((part && !has(finding->placed, triple.o)) || is_moved(finding, &triple))
            err = fc_rdf_add_ids(finding->rdf, triple.o, finding->in_catalog, triple.s);
    }
    return err;
}

static bool find(struct finding *finding)
{
    size_t count;
    const struct fc_rdf_triple *all = fc_rdf_all(finding->rdf, &count);
    bool any = false;
    for (size_t i = 0; i < count; i++) {
        set(finding->described, all[i].s);
        if (all[i].p == finding->in_catalog)
            set(finding->placed, all[i].s);
        if (is_found(finding, &all[i])) {
            set(finding->within, all[i].o);
            any = true;
        }
    }
    return any;
}

/* Turns each sub-catalogue with an IRI into an entry. Its resources get dcat:inCatalog instead of
 * being listed, so its description stays short however many there are. The graph is sorted before
 * and after; listed resources must already have classes and names
 * (node/formats/dcat_import/listed.h). FC_E_BOUND, FC_E_NOMEM. */
static enum fc_err dcat_subcatalogues(struct fc_rdf *rdf)
{
    struct finding finding = {.rdf = rdf,
                              .catalog = fc_rdf_find_iri(rdf, FC_DCAT "catalog"),
                              .part = fc_rdf_find_iri(rdf, FC_DCT "hasPart"),
                              .record = fc_rdf_find_iri(rdf, FC_DCAT "record")};
    if (finding.catalog == FC_RDF_NONE && finding.part == FC_RDF_NONE)
        return FC_OK;
    enum fc_err err = fc_rdf_intern_iri(rdf, FC_DCAT "inCatalog", &finding.in_catalog);
    size_t bytes = fc_rdf_term_count(rdf) / 8 + 1;
    finding.within = calloc(bytes, 1);
    finding.described = calloc(bytes, 1);
    finding.placed = calloc(bytes, 1);
    if (err == FC_OK && (!finding.within || !finding.described || !finding.placed))
        err = FC_E_NOMEM;
    if (err == FC_OK && find(&finding)) {
        err = say_where(&finding);
        fc_rdf_filter(rdf, is_kept, &finding);
        fc_rdf_sort(rdf);
    }
    free(finding.within);
    free(finding.described);
    free(finding.placed);
    return err;
}

enum fc_err fc_catalogue_close(struct fc_catalogue *catalogue)
{
    enum fc_err err = catalogue->rdf ? FC_OK : fc_rdf_create(&catalogue->rdf);
    if (catalogue->inventory.failed)
        err = FC_E_NOMEM;
    if (err == FC_OK)
        err = fc_rdf_join_graphs(catalogue->rdf); /* offers may be in any named graph */
    if (err != FC_OK)
        return err;
    fc_rdf_sort(catalogue->rdf);
    err = fc_dcat_listed_classes(catalogue->rdf);
    if (err == FC_OK)
        err = fc_dcat_listed_names(catalogue->rdf);
    if (err == FC_OK)
        err = fc_dcat_unnamed(catalogue->rdf, &catalogue->generated);
    fc_dcat_pages_read(catalogue->rdf, &catalogue->pages);
    return err == FC_OK ? dcat_subcatalogues(catalogue->rdf) : err;
}

bool fc_catalogue_lacks_context(const struct fc_catalogue *catalogue)
{
    return catalogue->odds.kept[FC_RDF_DIAGNOSTIC_CONTEXT][0].count > 0;
}

bool fc_catalogue_has_gaps(const struct fc_catalogue *catalogue)
{
    return fc_catalogue_lacks_context(catalogue) || catalogue->unread_files > 0;
}

void fc_catalogue_finish(struct fc_catalogue *catalogue)
{
    fc_rdf_destroy(catalogue->rdf);
    fc_rdf_diagnostics_finish(&catalogue->odds);
    fc_arena_finish(&catalogue->file_names);
    fc_inventory_finish(&catalogue->inventory);
    *catalogue = (struct fc_catalogue){.rdf = NULL};
}
