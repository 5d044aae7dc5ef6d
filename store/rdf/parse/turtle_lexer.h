/* Turtle and N-Triples lexer: IRIs, names, strings, language tags and numbers (RDF 1.1 Turtle,
 * section 6.5). Unless `strict`, an invalid token is accepted if its meaning is clear.
 *
 * The fc_turtle_lex_* functions consume the token at the current position. Its value points into
 * the input or, if it has escapes, into `scratch`, which is cleared first. They return FC_E_FORMAT
 * with details in `lexer->error`, or FC_E_NOMEM. */
#ifndef FC_STORE_RDF_PARSE_TURTLE_LEXER_H
#define FC_STORE_RDF_PARSE_TURTLE_LEXER_H

#include "store/rdf/parse/read.h"

struct fc_turtle_lexer {
    const uint8_t *begin, *at, *end; /* the borrowed input, and the current position */
    const uint8_t *token_start;      /* of the last token */
    bool strict;
    struct fc_error *error;
    /* The state of fc_turtle_line, which counts line breaks only on demand: the position `counted`
     * is on line number `line`. */
    const uint8_t *counted;
    unsigned line;
};

/* Returns the line of a position, counting from 1. */
unsigned fc_turtle_line(struct fc_turtle_lexer *lexer, const uint8_t *at);

/* Records a syntax error at the position `at`, and returns FC_E_FORMAT. */
enum fc_err fc_turtle_syntax_error(struct fc_turtle_lexer *lexer, const uint8_t *at,
                                   const char *message);

/* Skips white space and comments; returns the next token's first character, 0 at the end. */
uint8_t fc_turtle_peek(struct fc_turtle_lexer *lexer);

/* Consumes the character if it is the next token. */
bool fc_turtle_accept(struct fc_turtle_lexer *lexer, char c);

/* Consumes a keyword, given in lower case, if it is at the current position and is not just the
 * start of a name. */
bool fc_turtle_accept_keyword(struct fc_turtle_lexer *lexer, const char *word, bool any_case);

/* Reads an IRI in angle brackets. */
enum fc_err fc_turtle_lex_iri(struct fc_turtle_lexer *lexer, struct fc_buf *scratch,
                              struct fc_span *iri);

/* Reads a quoted string. If it tolerates a mistake, it sets `*warning` to a static message. */
enum fc_err fc_turtle_lex_string(struct fc_turtle_lexer *lexer, struct fc_buf *scratch,
                                 struct fc_span *string, const char **warning);

/* Reads a prefixed name such as "dct:title". `*prefix` excludes the colon. */
enum fc_err fc_turtle_lex_name(struct fc_turtle_lexer *lexer, struct fc_buf *scratch,
                               struct fc_span *prefix, struct fc_span *local);

/* Reads a blank node label. `*label` excludes the "_:". */
enum fc_err fc_turtle_lex_blank(struct fc_turtle_lexer *lexer, struct fc_span *label);

/* Reads a language tag, after its "@". */
enum fc_err fc_turtle_lex_language(struct fc_turtle_lexer *lexer, struct fc_span *tag);

/* Reads a number, and sets `*type` to the IRI of its datatype. */
enum fc_err fc_turtle_lex_number(struct fc_turtle_lexer *lexer, struct fc_span *number,
                                 const char **type);

#endif
