/* The words of Turtle and N-Triples: addresses, names, texts, languages and numbers (RDF 1.1
 * Turtle, section 6.5). Unless `strict`, one that the grammar forbids is read where it is plain
 * what is meant, and *odd says what is wrong with it. */
#ifndef FC_STORE_RDF_PARSE_TURTLE_WORD_H
#define FC_STORE_RDF_PARSE_TURTLE_WORD_H

#include "store/rdf/parse/read.h"

struct fc_turtle_text {
    const uint8_t *begin, *at, *end;
    const uint8_t *word; /* where the one begins that was read last */
    bool strict;
    struct fc_rdf_fault *fault;
    const uint8_t *counted; /* lines up to here */
    unsigned line;
};
void fc_turtle_start(struct fc_turtle_text *text, struct fc_span bytes);
unsigned fc_turtle_line(struct fc_turtle_text *text, const uint8_t *at); /* from 1 on */
/* FC_E_FORMAT, told with the place `at`. */
enum fc_err fc_turtle_fault(struct fc_turtle_text *text, const uint8_t *at, const char *what);

/* To the next word, over white space and comments; its first character, 0 at the end. */
uint8_t fc_turtle_next(struct fc_turtle_text *text);
/* Steps over one of these characters or words if it is what comes; a word ends where a name would.
 */
bool fc_turtle_take(struct fc_turtle_text *text, char c);
bool fc_turtle_take_word(struct fc_turtle_text *text, const char *word, bool any_case);

/* What a word says lies in the text or, where it has escapes, in `room`, which is cleared first.
 * FC_E_FORMAT with the fault, FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_turtle_address(struct fc_turtle_text *text, struct fc_buf *room,
                                          struct fc_span *iri);
FC_MUST_USE enum fc_err fc_turtle_string(struct fc_turtle_text *text, struct fc_buf *room,
                                         struct fc_span *string, const char **odd);
/* "dct:title": `prefix` without the colon. */
FC_MUST_USE enum fc_err fc_turtle_name(struct fc_turtle_text *text, struct fc_buf *room,
                                       struct fc_span *prefix, struct fc_span *local);
FC_MUST_USE enum fc_err fc_turtle_blank(struct fc_turtle_text *text, struct fc_span *label);
/* Behind the "@". */
FC_MUST_USE enum fc_err fc_turtle_language(struct fc_turtle_text *text, struct fc_span *tag);
/* *type: the datatype's IRI. */
FC_MUST_USE enum fc_err fc_turtle_number(struct fc_turtle_text *text, struct fc_span *number,
                                         const char **type);

#endif
