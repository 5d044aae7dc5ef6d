#include "node/formats/vc_proofs/graph.h"

#include "store/rdf/contexts/contexts.h"
#include "store/rdf/jsonld/jsonld.h"

struct reading {
    struct fc_rdf *rdf;
    struct fc_buf *gap, *approximation;
    bool whole, built_in_contexts;
};

static enum fc_err tell_gap(const struct reading *r, struct fc_span name, enum fc_err err)
{
    fc_buf_clear(r->gap);
    fc_buf_append(r->gap, name.data, name.len);
    return err;
}

/* A context determines what a signature covers, so contexts are neither fetched nor taken from
 * entries, which anyone can publish. */
static enum fc_err load(void *ctx, struct fc_span address, struct fc_buf *text)
{
    const struct reading *r = ctx;
    bool approximate = false;
    enum fc_err err = r->built_in_contexts
                          ? fc_contexts_find(NULL, address, text)
                          : fc_contexts_find_for_proof(address, text, &approximate);
    if (err == FC_E_MISSING || err == FC_E_CORRUPT)
        return tell_gap(r, address, err == FC_E_MISSING ? FC_E_UNKNOWN : err);
    if (approximate && r->approximation && r->approximation->len == 0) {
        fc_buf_append(r->approximation, address.data, address.len);
        return fc_buf_check(r->approximation);
    }
    return err;
}

static enum fc_err refuse_odd(void *ctx, const struct fc_ld_odd *odd)
{
    bool silent = odd->code == FC_LD_KEY || odd->code == FC_LD_ALONE || odd->code == FC_LD_PREFIX;
    return tell_gap(ctx, odd->name, silent ? FC_E_GAP : FC_E_FORMAT);
}

/* The first term that makes a statement invalid, usually a relative reference. */
static struct fc_span culprit(const struct fc_ld_statement *statement)
{
    for (size_t i = 0; i < FC_LD_TERMS; i++)
        if (statement->parts[i]->term.kind == FC_RDF_IRI &&
            statement->parts[i]->term.text.len > 0 &&
            !fc_rdf_iri_ok(statement->parts[i]->term.text))
            return statement->parts[i]->term.text;
    return statement->parts[FC_LD_PREDICATE]->term.text;
}

static enum fc_err take(void *ctx, const struct fc_ld_statement *statement)
{
    const struct reading *r = ctx;
    fc_rdf_id ids[FC_LD_TERMS] = {FC_RDF_NONE, FC_RDF_NONE, FC_RDF_NONE, FC_RDF_NONE};
    enum fc_err err = FC_OK;
    if (!fc_ld_well_formed(statement, false))
        return r->whole ? tell_gap(r, culprit(statement), FC_E_GAP) : FC_OK;
    for (size_t i = 0; i < FC_LD_TERMS && err == FC_OK; i++)
        if (i != FC_LD_GRAPH || statement->parts[i]->term.text.len > 0)
            err = fc_rdf_intern(r->rdf, &statement->parts[i]->term, &ids[i]);
    return err == FC_OK ? fc_rdf_add_in(r->rdf, ids[FC_LD_GRAPH], ids[FC_LD_SUBJECT],
                                        ids[FC_LD_PREDICATE], ids[FC_LD_OBJECT])
                        : err;
}

static enum fc_err read(struct reading *r, struct fc_span text, struct fc_error *limit)
{
    const struct fc_ld_options options = {
        .ctx = r, .load = load, .odd = r->whole ? refuse_odd : NULL};
    struct fc_ld *ld = NULL;
    bool more = true;
    enum fc_err err = fc_ld_create(&options, &ld);
    if (err == FC_OK)
        fc_ld_open(ld, text, NULL);
    while (err == FC_OK && more)
        err = fc_ld_next(ld, take, r, &more);
    if (err == FC_E_BOUND && ld)
        fc_rdf_say(limit, 0, 0, "%s", fc_ld_fault(ld)->text);
    fc_ld_destroy(ld);
    return err;
}

enum fc_err fc_graph_canonical(const struct fc_json_view *document,
                               const struct fc_graph_options *options, struct fc_buf *out,
                               struct fc_buf *gap)
{
    struct reading r = {.gap = gap,
                        .approximation = options->approximation,
                        .whole = options->whole,
                        .built_in_contexts = options->built_in_contexts};
    struct fc_buf text = {0};
    struct fc_error unused = {0}, *limit = options->limit ? options->limit : &unused;
    size_t before = out->len;
    fc_json_view_write(document, &text);
    enum fc_err err = fc_buf_check(&text);
    if (err == FC_OK)
        err = fc_rdf_create(&r.rdf);
    if (err == FC_OK)
        err = read(&r, fc_buf_span(&text), limit);
    if (err == FC_OK) {
        fc_rdf_sort(r.rdf);
        err = fc_canon_explained(r.rdf, options->hash, options->work_max, out, NULL, limit);
    }
    if (err == FC_OK && out->len == before)
        err = FC_E_FORMAT;
    fc_rdf_destroy(r.rdf);
    fc_buf_finish(&text);
    return err;
}
