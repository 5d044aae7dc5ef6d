/* Parses one file of a rule set. Functions that can fail return FC_E_FORMAT or FC_E_BOUND, with the
 * reason in `error`, or FC_E_NOMEM. */
#ifndef FC_STORE_DERIVED_RULES_RULESET_FILE_H
#define FC_STORE_DERIVED_RULES_RULESET_FILE_H

#include "store/derived/rules/ruleset.h"
#include "store/rdf/graph/diagnostics.h"
#include "store/rdf/parse/read.h"

const char *fc_ruleset_media_type(enum fc_rdf_syntax syntax);

/* Adds the statements of shapes or of a vocabulary to the default graph. JSON-LD may refer only to
 * built-in contexts. `diagnostics` may be NULL. */
enum fc_err fc_ruleset_file_read(const struct fc_ruleset_file *file, struct fc_rdf *graph,
                                 struct fc_rdf_diagnostics *diagnostics, struct fc_error *error);

/* Checks that a context has a URL, and is a JSON object with "@context". */
enum fc_err fc_ruleset_file_check_context(const struct fc_ruleset_file *file,
                                          struct fc_error *error);

/* Counts the statements, shapes and concepts in a sorted graph. */
struct fc_ruleset_counts fc_ruleset_file_count(const struct fc_rdf *graph);

/* Sets the file's role from its content: a context, a graph with shapes, or else a vocabulary. */
enum fc_err fc_ruleset_file_detect_role(struct fc_ruleset_file *file, struct fc_error *error);

/* Whether two URLs name the same document. The scheme (http or https), the fragment and a trailing
 * slash are ignored. */
bool fc_ruleset_same_url(struct fc_span a, struct fc_span b);

/* Sets the error to "NAME: ..." and returns FC_E_FORMAT. */
enum fc_err fc_ruleset_file_fail(const struct fc_ruleset_file *file, struct fc_error *error,
                                 const char *format, ...) __attribute__((format(printf, 3, 4)));

#endif
