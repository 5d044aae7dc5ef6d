/* Blocks of a long text that other threads read ahead of whoever reads it, each from a place where
 * a statement seems to begin. When the reader comes to just that place, and nothing was odd in the
 * block, he takes over what it says; else he reads it himself. What comes of a text is the same
 * either way, down to the numbers of its terms. */
#ifndef FC_STORE_RDF_PARSE_TURTLE_PARALLEL_H
#define FC_STORE_RDF_PARSE_TURTLE_PARALLEL_H

#include "store/rdf/parse/turtle_term.h"

struct fc_turtle_parallel;
/* From where `r` is, behind its prefixes; `read` reads a statement. *ahead NULL: it is not worth
 * it. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_turtle_parallel_create(const struct fc_turtle *r,
                                                  enum fc_err (*read)(struct fc_turtle *r),
                                                  struct fc_turtle_parallel **ahead);
void fc_turtle_parallel_destroy(struct fc_turtle_parallel *ahead); /* NULL is fine */
/* Takes over what begins where `r` is. *taken false: nothing, read on. FC_E_BOUND, FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_turtle_parallel_take(struct fc_turtle_parallel *ahead,
                                                struct fc_turtle *r, bool *taken);

#endif
