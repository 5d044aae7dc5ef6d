#include "node/formats/dcat_import/catalogue.h"

#include "node/formats/dcat_import/generated_iris.h"
#include "node/formats/dcat_import/listed.h"
#include "node/formats/dcat_import/lost_keys.h"
#include "node/formats/dcat_import/subcatalogues.h"
#include "store/rdf/graph/rdf.h"

enum fc_err fc_catalogue_add(struct fc_catalogue *catalogue, const char *name,
                             enum fc_rdf_syntax syntax, struct fc_span bytes, const char *base,
                             struct fc_error *error)
{
    const struct fc_rdf_from from = {base, &catalogue->contexts, catalogue->lines};
    enum fc_err err = catalogue->rdf ? FC_OK : fc_rdf_create(&catalogue->rdf);
    if (!syntax)
        syntax = fc_rdf_guess(name, bytes);
    if (err == FC_OK && !syntax)
        err = FC_E_ARG;
    catalogue->odds.file = name;
    if (err != FC_OK)
        return err;

    fc_rdf_lines_begin(catalogue->lines, catalogue->rdf, name);
    if (catalogue->strict)
        return fc_rdf_read_strictly(catalogue->rdf, syntax, bytes, &from, &catalogue->odds, error);
    const struct fc_lost_keys_mark before = fc_lost_keys_mark(catalogue);
    err = fc_rdf_read_from(catalogue->rdf, syntax, bytes, &from, &catalogue->odds, error);
    if (err != FC_OK)
        return err;
    return fc_lost_keys_check(catalogue, &before, error);
}

void fc_catalogue_report_omission(struct fc_catalogue *catalogue, const char *what)
{
    (void)fc_rdf_diagnostics_add(&catalogue->odds, FC_RDF_DIAGNOSTIC_LEFT_OUT, fc_span_str(what),
                                 fc_span_str(""));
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
    /* Give listed resources the classes and IRIs that they lack. */
    err = fc_dcat_listed_classes(catalogue->rdf);
    if (err == FC_OK)
        err = fc_dcat_listed_assign_iris(catalogue->rdf);
    if (err == FC_OK)
        err = fc_dcat_generate_iris(catalogue->rdf, &catalogue->generated);
    fc_dcat_pages_read(catalogue->rdf, &catalogue->pages);
    if (err != FC_OK)
        return err;
    return fc_dcat_subcatalogues_to_entries(catalogue->rdf);
}

bool fc_catalogue_lacks_context(const struct fc_catalogue *catalogue)
{
    /* `odds.kept` has a few examples of each kind of diagnostic. Test whether the first slot for an
     * unknown context is in use. */
    return catalogue->odds.kept[FC_RDF_DIAGNOSTIC_CONTEXT][0].count > 0;
}

bool fc_catalogue_has_gaps(const struct fc_catalogue *catalogue)
{
    return fc_catalogue_lacks_context(catalogue) || catalogue->unread_files > 0;
}

void fc_catalogue_finish(struct fc_catalogue *catalogue)
{
    fc_hazard_findings_finish(&catalogue->findings);
    fc_rdf_destroy(catalogue->rdf);
    fc_rdf_diagnostics_finish(&catalogue->odds);
    fc_arena_finish(&catalogue->file_names);
    fc_inventory_finish(&catalogue->inventory);
    *catalogue = (struct fc_catalogue){.rdf = nullptr};
}
