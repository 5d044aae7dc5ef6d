#include "node/formats/vc_proofs/graph.h"

#include "store/rdf/contexts/contexts.h"
#include "store/rdf/jsonld/jsonld.h"

/* The state of converting JSON-LD to RDF. `rdf` collects the statements, and `gap` receives the
 * name of the context or term that caused an error. The other members are copied from
 * fc_graph_options. */
struct reader {
    struct fc_rdf *rdf;
    struct fc_buf *gap, *approximation;
    bool reject_undefined, built_in_contexts;
};

/* Records the context or part that caused an error, and returns the error. */
static enum fc_err fail_with_name(const struct reader *reader, struct fc_span name, enum fc_err err)
{
    fc_buf_clear(reader->gap);
    fc_buf_append(reader->gap, name.data, name.len);
    return err;
}

/* A context determines what a signature covers, so contexts are neither fetched nor taken from
 * entries, which anyone can publish. */
static enum fc_err load_context(void *ctx, struct fc_span address, struct fc_buf *text)
{
    const struct reader *reader = ctx;
    bool approximate = false;
    enum fc_err err = reader->built_in_contexts
                          ? fc_contexts_find(nullptr, address, text)
                          : fc_contexts_find_for_proof(address, text, &approximate);
    if (err == FC_E_MISSING || err == FC_E_CORRUPT)
        return fail_with_name(reader, address, err == FC_E_MISSING ? FC_E_UNKNOWN : err);
    if (approximate && reader->approximation && reader->approximation->len == 0) {
        fc_buf_append(reader->approximation, address.data, address.len);
        return fc_buf_check(reader->approximation);
    }
    return err;
}

/* Turns any warning ("odd") of the JSON-LD processor into an error. It is FC_E_GAP for an undefined
 * key, a value that belongs to no node, or a prefix that is not declared as one. */
static enum fc_err refuse_diagnostic(void *ctx, const struct fc_ld_odd *odd)
{
    bool is_undefined_part =
        odd->code == FC_LD_KEY || odd->code == FC_LD_ALONE || odd->code == FC_LD_PREFIX;
    return fail_with_name(ctx, odd->name, is_undefined_part ? FC_E_GAP : FC_E_FORMAT);
}

/* Returns the term to blame for an invalid statement: its first invalid IRI, which is usually a
 * relative reference, or else its predicate. */
static struct fc_span invalid_term(const struct fc_ld_statement *statement)
{
    for (size_t i = 0; i < FC_LD_TERMS; i++)
        if (statement->parts[i]->term.kind == FC_RDF_IRI &&
            statement->parts[i]->term.text.len > 0 &&
            !fc_rdf_iri_ok(statement->parts[i]->term.text))
            return statement->parts[i]->term.text;
    return statement->parts[FC_LD_PREDICATE]->term.text;
}

static enum fc_err add_statement(void *ctx, const struct fc_ld_statement *statement)
{
    const struct reader *reader = ctx;
    fc_rdf_id ids[FC_LD_TERMS] = {FC_RDF_NONE, FC_RDF_NONE, FC_RDF_NONE, FC_RDF_NONE};
    enum fc_err err = FC_OK;
    if (!fc_ld_well_formed(statement, false))
        return reader->reject_undefined ? fail_with_name(reader, invalid_term(statement), FC_E_GAP)
                                        : FC_OK;
    /* An empty graph name means the default graph, whose id stays FC_RDF_NONE. */
    for (size_t i = 0; i < FC_LD_TERMS && err == FC_OK; i++)
        if (i != FC_LD_GRAPH || statement->parts[i]->term.text.len > 0)
            err = fc_rdf_intern(reader->rdf, &statement->parts[i]->term, &ids[i]);
    if (err != FC_OK)
        return err;
    return fc_rdf_add_in(reader->rdf, ids[FC_LD_GRAPH], ids[FC_LD_SUBJECT], ids[FC_LD_PREDICATE],
                         ids[FC_LD_OBJECT]);
}

static enum fc_err read_statements(struct reader *reader, struct fc_span text,
                                   struct fc_error *limit)
{
    const struct fc_ld_options options = {.ctx = reader,
                                          .load = load_context,
                                          .odd = reader->reject_undefined ? refuse_diagnostic
                                                                          : nullptr};
    struct fc_ld *ld = nullptr;
    bool more = true;
    enum fc_err err = fc_ld_create(&options, &ld);
    if (err == FC_OK)
        fc_ld_open(ld, text, nullptr);
    while (err == FC_OK && more)
        err = fc_ld_next(ld, add_statement, reader, &more);
    if (err == FC_E_BOUND && ld)
        /* Copy the processor's message to `limit`, without a line or column. */
        fc_rdf_say(limit, 0, 0, "%s", fc_ld_fault(ld)->text);
    fc_ld_destroy(ld);
    return err;
}

enum fc_err fc_graph_canonical(const struct fc_json_view *document,
                               const struct fc_graph_options *options, struct fc_buf *out,
                               struct fc_buf *gap)
{
    struct reader reader = {.gap = gap,
                            .approximation = options->approximation,
                            .reject_undefined = options->reject_undefined,
                            .built_in_contexts = options->built_in_contexts};
    struct fc_buf text = {};
    struct fc_error unused = {}, *limit = options->limit ? options->limit : &unused;
    size_t before = out->len;

    fc_json_view_write(document, &text);
    enum fc_err err = fc_buf_check(&text);
    if (err == FC_OK)
        err = fc_rdf_create(&reader.rdf);
    if (err == FC_OK)
        err = read_statements(&reader, fc_buf_span(&text), limit);
    if (err == FC_OK) {
        fc_rdf_sort(reader.rdf);
        err = fc_canon_write_nquads(reader.rdf, options->hash, options->work_max, out, nullptr,
                                    limit);
    }
    if (err == FC_OK && out->len == before)
        err = FC_E_FORMAT;
    fc_rdf_destroy(reader.rdf);
    fc_buf_finish(&text);
    return err;
}
