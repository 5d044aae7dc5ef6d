/* The Turtle parser's state, and the parsing of directives and terms.
 *
 * The functions with an `id` parameter read the next term and intern it. They give FC_RDF_NONE for
 * one that was skipped with a warning, and return FC_E_FORMAT or FC_E_BOUND with details in the
 * reader, or FC_E_NOMEM. */
#ifndef FC_STORE_RDF_PARSE_TURTLE_TERM_H
#define FC_STORE_RDF_PARSE_TURTLE_TERM_H

#include "store/rdf/parse/term_builder.h"
#include "store/rdf/parse/turtle_lexer.h"

struct fc_turtle_prefix;
enum { FC_TURTLE_CACHE_SLOTS = 64 };

/* Maps a prefixed name such as "dct:title" to the id of its IRI in the graph. Every prefix
 * declaration clears the cache. */
struct fc_turtle_cached_name {
    struct fc_span name; /* as it is written; empty in an unused slot */
    fc_rdf_id id;
};

struct fc_turtle {
    struct fc_rdf_reader *reader;
    struct fc_turtle_lexer lexer;
    enum fc_rdf_syntax syntax;
    struct fc_turtle_prefix *prefixes; /* in order of name */
    size_t prefix_count;
    struct fc_turtle_cached_name name_cache[FC_TURTLE_CACHE_SLOTS]; /* a direct-mapped cache */
    struct fc_buf base; /* holds the IRI of the last base directive */
    /* Scratch buffers: for an unescaped IRI or local name, for an unescaped string, and for the
     * full IRI of a prefixed name. */
    struct fc_buf token, string, expanded;
    fc_rdf_id property;               /* whose value is being read */
    fc_rdf_id type, first, rest, nil; /* the ids of rdf:type, rdf:first, rdf:rest and rdf:nil */
    unsigned depth;                   /* the nesting of [ ] and ( ) */
    /* A statement was read since the last prefix declaration. Lenient mode uses this to notice
     * concatenated files. */
    bool seen_statement;
    bool in_graph; /* inside the { } of a graph */
};

/* Starts parsing `bytes`, which it borrows. `reader` determines how strict parsing is. Returns
 * FC_E_NOMEM on failure; call fc_turtle_finish even then. */
enum fc_err fc_turtle_init(struct fc_turtle *parser, struct fc_rdf_reader *reader,
                           enum fc_rdf_syntax syntax, struct fc_span bytes);
void fc_turtle_finish(struct fc_turtle *parser);

/* Call this for syntax that only Turtle and TriG have. It returns FC_E_FORMAT in strict N-Triples
 * and N-Quads. */
enum fc_err fc_turtle_check_abbreviation(struct fc_turtle *parser);

/* Reads the rest of a prefix or base directive. `has_at_sign` is true for "@prefix" and "@base",
 * which end with a full stop, and false for "PREFIX" and "BASE". */
enum fc_err fc_turtle_read_directive(struct fc_turtle *parser, bool is_prefix, bool has_at_sign);

/* Reads an IRI in angle brackets, or a prefixed name. If it cannot be resolved, lenient mode skips
 * a property (`is_property`), and turns any other into a blank node. */
enum fc_err fc_turtle_read_iri(struct fc_turtle *parser, bool is_property, fc_rdf_id *id);
enum fc_err fc_turtle_read_blank(struct fc_turtle *parser, fc_rdf_id *id);
enum fc_err fc_turtle_read_literal(struct fc_turtle *parser, fc_rdf_id *id);

/* Reads a number, true or false, or else an IRI. */
enum fc_err fc_turtle_read_bare_term(struct fc_turtle *parser, fc_rdf_id *id);

#endif
