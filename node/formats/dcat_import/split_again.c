#include "node/formats/dcat_import/split_again.h"

#include "node/formats/dcat_export/entry.h"
#include "store/core/record/part.h"
#include "store/rdf/graph/diagnostics.h"
#include "store/rdf/parse/read.h"

struct splitting {
    struct fc_span key;
    const struct fc_dcat_split *split;
    struct fc_rdf *result; /* the statements of the new documents */
    bool has_failed;
};

static enum fc_err read_document(struct fc_rdf *rdf, struct fc_span document)
{
    const struct fc_rdf_from from = {};
    struct fc_rdf_diagnostics diagnostics = {};
    struct fc_error error;
    enum fc_err err =
        fc_rdf_read_strictly(rdf, FC_RDF_JSON_LD, document, &from, &diagnostics, &error);
    fc_rdf_diagnostics_finish(&diagnostics);
    return err == FC_OK || err == FC_E_NOMEM ? err : FC_E_FORMAT;
}

static enum fc_err on_document(void *ctx, const char *iri, struct fc_span document)
{
    struct splitting *splitting = ctx;
    const struct fc_span key = fc_span_str(iri);
    /* Accept only the dataset and its parts. fc_part_whole gives the dataset's key for a part's
     * key. */
    if (!fc_span_eq(key, splitting->key) && !fc_span_eq(fc_part_whole(key), splitting->key))
        return FC_E_FORMAT; /* a node of the document would become an entry of its own */
    enum fc_err err = read_document(splitting->result, document);
    if (err != FC_OK)
        return err;
    return splitting->split->each(splitting->split->ctx, iri, document);
}

static void on_failure(void *ctx, const char *name, const char *text)
{
    struct splitting *splitting = ctx;
    (void)name, (void)text;
    splitting->has_failed = true;
}

struct statement_counts {
    size_t all, without_blank_nodes;
};

static struct statement_counts count_statements(const struct fc_rdf *rdf)
{
    struct statement_counts counts = {};
    const struct fc_rdf_triple *all = fc_rdf_all(rdf, &counts.all);
    for (size_t i = 0; i < counts.all; i++)
        if (fc_rdf_kind(rdf, all[i].s) != FC_RDF_BLANK &&
            fc_rdf_kind(rdf, all[i].o) != FC_RDF_BLANK)
            counts.without_blank_nodes++;
    return counts;
}

/* Whether no statement was lost. Splitting invents none, so comparing counts is enough. The total
 * may grow, because a blank node that several parts share is repeated in each. */
static bool keeps_statements(const struct fc_rdf *original, const struct fc_rdf *result)
{
    const struct statement_counts before = count_statements(original);
    const struct statement_counts after = count_statements(result);
    return after.all >= before.all && after.without_blank_nodes == before.without_blank_nodes;
}

enum fc_err fc_dcat_split_again(struct fc_span key, const struct fc_span *documents, size_t count,
                                const struct fc_dcat_split *split)
{
    struct splitting splitting = {.key = key, .split = split};
    struct fc_rdf *original = nullptr;
    enum fc_err err = fc_rdf_create(&original);
    if (err == FC_OK)
        err = fc_rdf_create(&splitting.result);
    for (size_t i = 0; i < count && err == FC_OK; i++)
        err = read_document(original, documents[i]);
    if (err == FC_OK) {
        fc_dcat_entry_drop_part_references(original);
        err = fc_dcat_split(original, &(struct fc_dcat_split){.ctx = &splitting,
                                                              .each = on_document,
                                                              .fault = on_failure,
                                                              .bytes_max = split->bytes_max});
    }
    if (err == FC_OK) {
        fc_dcat_entry_drop_part_references(splitting.result);
        if (splitting.has_failed || !keeps_statements(original, splitting.result))
            err = FC_E_FORMAT;
    }
    fc_rdf_destroy(original);
    fc_rdf_destroy(splitting.result);
    return err;
}
