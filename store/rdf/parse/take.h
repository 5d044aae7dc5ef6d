/* What the readers of all syntaxes share: terms as people write them become terms of a graph. With
 * a place to tell what is odd, one odd value costs that value; without one it is a fault. */
#ifndef FC_STORE_RDF_PARSE_TAKE_H
#define FC_STORE_RDF_PARSE_TAKE_H

#include "store/rdf/graph/diagnostics.h"
#include "store/rdf/parse/read.h"

struct fc_rdf_reader {
    struct fc_rdf *rdf;
    struct fc_rdf_fault *fault;
    struct fc_rdf_diagnostics *odds; /* NULL: what is odd is a fault */
    const struct fc_contexts *contexts;
    struct fc_span document_base; /* where the text is from; empty: nobody said */
    struct fc_span base;          /* what is relative is relative to it now; empty: to nothing */
    uint32_t document;            /* blank nodes of one are not those of another */
    fc_rdf_id graph;              /* that statements go to; FC_RDF_NONE: the default one */
    bool nameless;                /* some relative IRIs became blank nodes */
    void *ctx;
    /* The line on which a value stands that was just read; 0: not known. */
    unsigned (*line_of)(void *ctx, struct fc_span text);
};

/* Tells what is odd: FC_OK, or FC_E_FORMAT with the fault. */
FC_MUST_USE enum fc_err fc_rdf_diagnostic(struct fc_rdf_reader *reader,
                                          enum fc_rdf_diagnostic_kind kind, struct fc_span text,
                                          struct fc_span instead);

/* Appends the IRI that a text means at reader->base, absolute and well formed; nothing when it is
 * relative to nothing. Without a place to tell what is odd it is only made absolute. */
FC_MUST_USE enum fc_err fc_rdf_make_iri(struct fc_rdf_reader *reader, struct fc_span text,
                                        struct fc_buf *iri);

/* Each gives FC_RDF_NONE for a term that cannot be made and was told. FC_E_FORMAT, FC_E_BOUND with
 * the fault, FC_E_NOMEM.
 *
 * A subject or an object by its IRI. One that is relative to nothing is known in its document alone
 * and becomes a blank node, so that what the document says of it is kept. */
FC_MUST_USE enum fc_err fc_rdf_take_node(struct fc_rdf_reader *reader, struct fc_span iri,
                                         fc_rdf_id *id);
/* An object that is written as an address; where a file type is wanted, its name alone is a text.
 */
FC_MUST_USE enum fc_err fc_rdf_take_object(struct fc_rdf_reader *reader, fc_rdf_id property,
                                           struct fc_span iri, fc_rdf_id *id);
/* Any of them, if nothing can be odd about it; else false. */
bool fc_rdf_take_plain(struct fc_rdf_reader *reader, struct fc_span iri, fc_rdf_id *id);
/* A property. */
FC_MUST_USE enum fc_err fc_rdf_take_property(struct fc_rdf_reader *reader, struct fc_span iri,
                                             fc_rdf_id *id);
/* One whose name cannot be told is as good as a blank node, by `label` in its document. */
FC_MUST_USE enum fc_err fc_rdf_take_nameless(struct fc_rdf_reader *reader, struct fc_span label,
                                             fc_rdf_id *id);
FC_MUST_USE enum fc_err fc_rdf_take_blank(struct fc_rdf_reader *reader, struct fc_span label,
                                          fc_rdf_id *id);
/* A datatype or language that is none is left out, and the text kept. */
FC_MUST_USE enum fc_err fc_rdf_take_literal(struct fc_rdf_reader *reader, struct fc_span text,
                                            struct fc_span datatype, struct fc_span language,
                                            fc_rdf_id *id);
/* A statement in reader->graph, unless a term of it is FC_RDF_NONE. */
FC_MUST_USE enum fc_err fc_rdf_take_triple(struct fc_rdf_reader *reader, fc_rdf_id s, fc_rdf_id p,
                                           fc_rdf_id o);
/* Once all is read: what leads to a nameless node of which nothing is said leads nowhere. */
FC_MUST_USE enum fc_err fc_rdf_take_end(struct fc_rdf_reader *reader);

/* One syntax each, or a family; fc_rdf_read calls them. */
FC_MUST_USE enum fc_err fc_rdf_read_turtle(struct fc_rdf_reader *reader, enum fc_rdf_syntax syntax,
                                           struct fc_span bytes);
FC_MUST_USE enum fc_err fc_rdf_read_xml(struct fc_rdf_reader *reader, struct fc_span bytes);
FC_MUST_USE enum fc_err fc_rdf_read_json(struct fc_rdf_reader *reader, struct fc_span bytes);

#endif
