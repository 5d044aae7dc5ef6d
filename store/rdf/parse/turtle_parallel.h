/* Speculative parallel Turtle parsing. Worker threads parse blocks of a long text ahead of the main
 * parser, each from a likely statement start. If the main parser arrives at exactly that position
 * and the block had no warnings, it adopts the result; otherwise it parses the block itself. The
 * outcome is identical either way, including term numbers. */
#ifndef FC_STORE_RDF_PARSE_TURTLE_PARALLEL_H
#define FC_STORE_RDF_PARSE_TURTLE_PARALLEL_H

#include "store/rdf/parse/turtle_term.h"

struct fc_turtle_parallel;
/* Starts at the position of `r`, after its prefixes; `read` parses one statement. *ahead NULL: not
 * worthwhile. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_turtle_parallel_create(const struct fc_turtle *r,
                                                  enum fc_err (*read)(struct fc_turtle *r),
                                                  struct fc_turtle_parallel **ahead);
void fc_turtle_parallel_destroy(struct fc_turtle_parallel *ahead); /* NULL is fine */
/* Adopts the block that starts at the position of `r`. *taken false: none, keep parsing.
 * FC_E_BOUND, FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_turtle_parallel_take(struct fc_turtle_parallel *ahead,
                                                struct fc_turtle *r, bool *taken);

#endif
