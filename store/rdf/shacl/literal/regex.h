/* XPath regular expressions, matched by ICU within a budget of steps.
 *
 * ICU's "time limit" is not a time: it counts backtracking points, in units of 10,000. A compiled
 * expression holds match state, so each thread matches with its own copy. */
#ifndef FC_STORE_RDF_SHACL_LITERAL_REGEX_H
#define FC_STORE_RDF_SHACL_LITERAL_REGEX_H

#include "store/util/bytes.h"

enum { FC_REGEX_PATTERN_BYTES_MAX = 16 * 1024, FC_REGEX_STACK_BYTES_MAX = 32 * 1024 * 1024 };

struct fc_regex;

/* Compiles a pattern. If it is invalid, returns FC_E_FORMAT and sets `*problem` to a constant
 * string. Can also fail with FC_E_NOMEM. */
enum fc_err fc_regex_create(const char *pattern, const char *flags, struct fc_regex **regex,
                            const char **problem);

/* Several threads may copy one expression at the same time. Can fail with FC_E_NOMEM. */
enum fc_err fc_regex_copy(const struct fc_regex *regex, struct fc_regex **copy);
void fc_regex_destroy(struct fc_regex *regex); /* NULL is fine */

/* Sets `*found` to whether the expression matches anywhere in UTF-8 text, and subtracts the cost
 * from `*steps_left`. Fails with FC_E_BOUND if the steps or the backtracking stack run out, or with
 * FC_E_NOMEM. */
enum fc_err fc_regex_find(struct fc_regex *regex, struct fc_span text, uint64_t *steps_left,
                          bool *found);

#endif
