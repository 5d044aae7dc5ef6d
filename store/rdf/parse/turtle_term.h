/* Turtle term parser: turns prefixed names, IRIs, blank nodes and literals into the terms of a
 * graph. */
#ifndef FC_STORE_RDF_PARSE_TURTLE_TERM_H
#define FC_STORE_RDF_PARSE_TURTLE_TERM_H

#include "store/rdf/parse/term_builder.h"
#include "store/rdf/parse/turtle_lexer.h"

struct fc_turtle_prefix;
enum { FC_TURTLE_NAMES = 64 };
struct fc_turtle_named { /* a cached prefixed name, valid until its prefix changes */
    struct fc_span name; /* as it is written; empty: none */
    fc_rdf_id id;
};
struct fc_turtle {
    struct fc_rdf_reader *reader;
    struct fc_turtle_text text;
    enum fc_rdf_syntax syntax;
    struct fc_turtle_prefix *prefixes; /* in order of name */
    size_t prefix_count;
    struct fc_turtle_named names[FC_TURTLE_NAMES]; /* indexed by their last bytes */
    struct fc_buf base;
    struct fc_buf word, string, full; /* scratch buffers */
    fc_rdf_id property;               /* whose value is being read */
    fc_rdf_id type, first, rest, nil; /* RDF terms that have abbreviations */
    unsigned depth;
    bool any;    /* statements since the prefixes */
    bool braced; /* inside the { } of a graph */
};
/* Starts a text; `reader` determines how strict parsing is. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_turtle_create(struct fc_turtle *r, struct fc_rdf_reader *reader,
                                         enum fc_rdf_syntax syntax, struct fc_span bytes);
void fc_turtle_finish(struct fc_turtle *r);

/* FC_E_FORMAT where abbreviations are not allowed: in N-Triples and N-Quads. */
FC_MUST_USE enum fc_err fc_turtle_only(struct fc_turtle *r);
/* After "@prefix" or "PREFIX", "@base" or "BASE"; `dot`: the "@" form. */
FC_MUST_USE enum fc_err fc_turtle_directive(struct fc_turtle *r, bool prefix, bool dot);

/* Each parses the next term, and gives FC_RDF_NONE for one that was skipped with a warning.
 * FC_E_FORMAT and FC_E_BOUND with the fault, FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_turtle_iri(struct fc_turtle *r, bool property, fc_rdf_id *id);
FC_MUST_USE enum fc_err fc_turtle_label(struct fc_turtle *r, fc_rdf_id *id);
FC_MUST_USE enum fc_err fc_turtle_literal(struct fc_turtle *r, fc_rdf_id *id);
/* A number, true or false; an IRI when it is none of them. */
FC_MUST_USE enum fc_err fc_turtle_plain(struct fc_turtle *r, fc_rdf_id *id);

#endif
