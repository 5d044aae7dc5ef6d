/* Builds RDF terms (IRIs, blank nodes and literals) for all parsers: validates and repairs them,
 * and adds them to a graph. With a diagnostics list (lenient mode), a malformed value is repaired
 * or skipped with a warning; without one (strict mode) it is an error.
 *
 * The fc_rdf_take_* functions take what a parser has read into the graph. Those with an `id`
 * parameter intern a term and give its id, or FC_RDF_NONE after reporting an invalid one. They
 * return FC_E_FORMAT or FC_E_BOUND with details in `reader->fault`, or FC_E_NOMEM.
 *
 * A node is "unresolved" if its IRI is relative without a base, or has an unknown prefix. Lenient
 * mode replaces it with a blank node, so that its statements are kept. */
#ifndef FC_STORE_RDF_PARSE_TERM_BUILDER_H
#define FC_STORE_RDF_PARSE_TERM_BUILDER_H

#include "store/rdf/graph/diagnostics.h"
#include "store/rdf/parse/read.h"
#include "store/rdf/parse/source_locations.h"

/* The state that all parsers share. All pointers are borrowed. */
struct fc_rdf_reader {
    struct fc_rdf *rdf;
    struct fc_error *fault;             /* receives the error that ends parsing */
    struct fc_rdf_diagnostics *odds;    /* collects the warnings; NULL in strict mode */
    const struct fc_contexts *contexts; /* extra JSON-LD contexts; may be NULL */
    struct fc_span document_base;       /* the document's URL, or empty if unknown */
    struct fc_span base;                /* the current base IRI; may be empty */
    /* The number of this document among those read into the graph. It keeps their blank nodes
     * apart. */
    uint32_t document;
    fc_rdf_id graph;           /* the target graph, or FC_RDF_NONE for the default graph */
    bool has_unresolved;       /* some unresolved IRIs became blank nodes */
    uint32_t unlabelled_count; /* counts the blank nodes without a label */
    void *ctx;                 /* the parser's state, for `line_of` */
    /* Returns the line of a value that was just read, or 0 if it is unknown. */
    unsigned (*line_of)(void *ctx, struct fc_span text);
    struct fc_rdf_lines *lines; /* records the line of each statement; may be NULL */
    unsigned line;              /* the line to record next, or 0 to ask `line_of` */
};

static inline bool fc_rdf_is_strict(const struct fc_rdf_reader *reader)
{
    return reader->odds == nullptr;
}

/* Reports a warning about `text`. In strict mode, sets `reader->fault` and returns FC_E_FORMAT
 * instead. */
enum fc_err fc_rdf_diagnostic(struct fc_rdf_reader *reader, enum fc_rdf_diagnostic_kind kind,
                              struct fc_span text, struct fc_span detail);

/* Resolves `text` against `reader->base`, and appends the result to `iri`. Lenient mode also
 * repairs it, with a warning. Appends nothing if the text is relative and there is no base. */
enum fc_err fc_rdf_make_iri(struct fc_rdf_reader *reader, struct fc_span text, struct fc_buf *iri);

/* Interns a subject or object IRI. A relative one without a base is local to its document and
 * becomes a blank node, so that its statements are kept. */
enum fc_err fc_rdf_take_node(struct fc_rdf_reader *reader, struct fc_span iri, fc_rdf_id *id);

/* Interns an object IRI, like fc_rdf_take_node. In lenient mode, a bare word such as <CSV> becomes
 * a literal if `property` expects a file type, as dct:format does. */
enum fc_err fc_rdf_take_object(struct fc_rdf_reader *reader, fc_rdf_id property, struct fc_span iri,
                               fc_rdf_id *id);

/* Fast path: interns an IRI that needs no resolution or repair. Otherwise returns false and reports
 * nothing. */
bool fc_rdf_take_plain(struct fc_rdf_reader *reader, struct fc_span iri, fc_rdf_id *id);

/* Interns a property's IRI. */
enum fc_err fc_rdf_take_property(struct fc_rdf_reader *reader, struct fc_span iri, fc_rdf_id *id);

/* Interns a blank node for a node whose IRI cannot be resolved. `label` identifies it in its
 * document. */
enum fc_err fc_rdf_take_unresolved(struct fc_rdf_reader *reader, struct fc_span label,
                                   fc_rdf_id *id);

/* Interns a blank node. After the first document, labels get the document's number as a prefix:
 * "2/label". */
enum fc_err fc_rdf_take_blank(struct fc_rdf_reader *reader, struct fc_span label, fc_rdf_id *id);

/* Creates a fresh blank node. Its label has a colon, unlike a document's own labels. */
enum fc_err fc_rdf_take_unlabelled(struct fc_rdf_reader *reader, fc_rdf_id *id);

/* Interns a literal. A datatype or language that cannot be repaired is dropped, and the string is
 * kept. */
enum fc_err fc_rdf_take_literal(struct fc_rdf_reader *reader, struct fc_span text,
                                struct fc_span datatype, struct fc_span language, fc_rdf_id *id);

/* Adds a statement to reader->graph, unless one of its terms is FC_RDF_NONE. */
enum fc_err fc_rdf_take_triple(struct fc_rdf_reader *reader, fc_rdf_id s, fc_rdf_id p, fc_rdf_id o);

/* Records the line on which a node's description begins. */
static inline void fc_rdf_take_start(struct fc_rdf_reader *reader, fc_rdf_id node, unsigned line)
{
    if (reader->lines)
        fc_rdf_lines_add(reader->lines, (struct fc_rdf_triple){node, FC_RDF_NONE, FC_RDF_NONE},
                         line);
}

/* Call after parsing. Drops references to unresolved nodes that have no statements of their own. */
enum fc_err fc_rdf_take_end(struct fc_rdf_reader *reader);

/* One parser for each syntax or family; fc_rdf_read calls them. */
enum fc_err fc_rdf_read_turtle(struct fc_rdf_reader *reader, enum fc_rdf_syntax syntax,
                               struct fc_span bytes);
enum fc_err fc_rdf_read_xml(struct fc_rdf_reader *reader, struct fc_span bytes);
enum fc_err fc_rdf_read_json(struct fc_rdf_reader *reader, struct fc_span bytes);

#endif
