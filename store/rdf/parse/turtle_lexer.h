/* Turtle and N-Triples lexer: IRIs, names, strings, language tags and numbers (RDF 1.1 Turtle,
 * section 6.5). Unless `strict`, an invalid token is accepted if its meaning is clear, and *odd
 * describes the problem. */
#ifndef FC_STORE_RDF_PARSE_TURTLE_LEXER_H
#define FC_STORE_RDF_PARSE_TURTLE_LEXER_H

#include "store/rdf/parse/read.h"

struct fc_turtle_text {
    const uint8_t *begin, *at, *end;
    const uint8_t *word; /* start of the last token */
    bool strict;
    struct fc_error *fault;
    const uint8_t *counted; /* lines up to here */
    unsigned line;
};
unsigned fc_turtle_line(struct fc_turtle_text *text, const uint8_t *at); /* 1-based */
/* Returns FC_E_FORMAT and reports the position `at`. */
enum fc_err fc_turtle_fault(struct fc_turtle_text *text, const uint8_t *at, const char *what);

/* Skips white space and comments; returns the next token's first character, 0 at the end. */
uint8_t fc_turtle_next(struct fc_turtle_text *text);
/* Consumes one of these characters or keywords if it is next; a keyword ends where a name would. */
bool fc_turtle_take(struct fc_turtle_text *text, char c);
bool fc_turtle_take_word(struct fc_turtle_text *text, const char *word, bool any_case);

/* A token's value points into the text or, if it has escapes, into `room`, which is cleared first.
 * FC_E_FORMAT with the fault, FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_turtle_address(struct fc_turtle_text *text, struct fc_buf *room,
                                          struct fc_span *iri);
FC_MUST_USE enum fc_err fc_turtle_string(struct fc_turtle_text *text, struct fc_buf *room,
                                         struct fc_span *string, const char **odd);
/* "dct:title": `prefix` without the colon. */
FC_MUST_USE enum fc_err fc_turtle_name(struct fc_turtle_text *text, struct fc_buf *room,
                                       struct fc_span *prefix, struct fc_span *local);
FC_MUST_USE enum fc_err fc_turtle_blank(struct fc_turtle_text *text, struct fc_span *label);
/* After the "@". */
FC_MUST_USE enum fc_err fc_turtle_language(struct fc_turtle_text *text, struct fc_span *tag);
/* *type: the datatype's IRI. */
FC_MUST_USE enum fc_err fc_turtle_number(struct fc_turtle_text *text, struct fc_span *number,
                                         const char **type);

#endif
