/* Term construction, shared by all parsers: validates and repairs terms and adds them to a graph.
 * With a diagnostics list, a malformed value is skipped with a warning; without one it is an error.
 */
#ifndef FC_STORE_RDF_PARSE_TERM_BUILDER_H
#define FC_STORE_RDF_PARSE_TERM_BUILDER_H

#include "store/rdf/graph/diagnostics.h"
#include "store/rdf/parse/read.h"
#include "store/rdf/parse/source_locations.h"

struct fc_rdf_reader {
    struct fc_rdf *rdf;
    struct fc_error *fault;
    struct fc_rdf_diagnostics *odds; /* NULL: strict, every warning is an error */
    const struct fc_contexts *contexts;
    struct fc_span document_base; /* the document's URL; empty: unknown */
    struct fc_span base;          /* the current base IRI; empty: none */
    uint32_t document;            /* keeps the blank nodes of different documents apart */
    fc_rdf_id graph;              /* the target graph; FC_RDF_NONE: the default graph */
    bool nameless;                /* some relative IRIs became blank nodes */
    uint32_t unlabelled;          /* counts the blank nodes without a label */
    void *ctx;
    /* The line of a value that was just read; 0: unknown. */
    unsigned (*line_of)(void *ctx, struct fc_span text);
    struct fc_rdf_lines *lines; /* NULL: lines are not recorded */
    unsigned line;              /* of the next statement, if they are; 0: ask `line_of` */
};

/* Reports a warning: FC_OK, or in strict mode FC_E_FORMAT with the fault. */
FC_MUST_USE enum fc_err fc_rdf_diagnostic(struct fc_rdf_reader *reader,
                                          enum fc_rdf_diagnostic_kind kind, struct fc_span text,
                                          struct fc_span instead);

/* Appends a text as an IRI, resolved against reader->base and repaired; nothing if it is relative
 * and there is no base. In strict mode it is only resolved. */
FC_MUST_USE enum fc_err fc_rdf_make_iri(struct fc_rdf_reader *reader, struct fc_span text,
                                        struct fc_buf *iri);

/* These return FC_RDF_NONE for an invalid term, after reporting it. FC_E_FORMAT, FC_E_BOUND with
 * the fault, FC_E_NOMEM.
 *
 * A subject or object IRI. A relative one without a base is local to its document and becomes a
 * blank node, so that its statements are kept. */
FC_MUST_USE enum fc_err fc_rdf_take_node(struct fc_rdf_reader *reader, struct fc_span iri,
                                         fc_rdf_id *id);
/* An object IRI; where a file type is expected, a bare name becomes a literal. */
FC_MUST_USE enum fc_err fc_rdf_take_object(struct fc_rdf_reader *reader, fc_rdf_id property,
                                           struct fc_span iri, fc_rdf_id *id);
/* Fast path for any of these, if the IRI needs no checks; else false. */
bool fc_rdf_take_plain(struct fc_rdf_reader *reader, struct fc_span iri, fc_rdf_id *id);
/* A property. */
FC_MUST_USE enum fc_err fc_rdf_take_property(struct fc_rdf_reader *reader, struct fc_span iri,
                                             fc_rdf_id *id);
/* A node whose IRI is unknown becomes a blank node, identified by `label` in its document. */
FC_MUST_USE enum fc_err fc_rdf_take_nameless(struct fc_rdf_reader *reader, struct fc_span label,
                                             fc_rdf_id *id);
FC_MUST_USE enum fc_err fc_rdf_take_blank(struct fc_rdf_reader *reader, struct fc_span label,
                                          fc_rdf_id *id);
/* A new blank node without a label; a document's own labels have no colon. */
FC_MUST_USE enum fc_err fc_rdf_take_unlabelled(struct fc_rdf_reader *reader, fc_rdf_id *id);
/* An invalid datatype or language is dropped, and the string is kept. */
FC_MUST_USE enum fc_err fc_rdf_take_literal(struct fc_rdf_reader *reader, struct fc_span text,
                                            struct fc_span datatype, struct fc_span language,
                                            fc_rdf_id *id);
/* Adds a statement to reader->graph, unless one of its terms is FC_RDF_NONE. */
FC_MUST_USE enum fc_err fc_rdf_take_triple(struct fc_rdf_reader *reader, fc_rdf_id s, fc_rdf_id p,
                                           fc_rdf_id o);
/* Records the line on which a node's description begins. */
static inline void fc_rdf_take_start(struct fc_rdf_reader *reader, fc_rdf_id node, unsigned line)
{
    if (reader->lines)
        fc_rdf_lines_add(reader->lines, (struct fc_rdf_triple){node, FC_RDF_NONE, FC_RDF_NONE},
                         line);
}
/* After parsing: drops references to nodes without a known IRI that have no statements. */
FC_MUST_USE enum fc_err fc_rdf_take_end(struct fc_rdf_reader *reader);

/* One parser for each syntax or family; fc_rdf_read calls them. */
FC_MUST_USE enum fc_err fc_rdf_read_turtle(struct fc_rdf_reader *reader, enum fc_rdf_syntax syntax,
                                           struct fc_span bytes);
FC_MUST_USE enum fc_err fc_rdf_read_xml(struct fc_rdf_reader *reader, struct fc_span bytes);
FC_MUST_USE enum fc_err fc_rdf_read_json(struct fc_rdf_reader *reader, struct fc_span bytes);

#endif
