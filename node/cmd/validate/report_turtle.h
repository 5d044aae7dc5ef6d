/* The validation report of SHACL (section 3.6), written as Turtle one result at a time. */
#ifndef FC_NODE_CMD_VALIDATE_REPORT_TURTLE_H
#define FC_NODE_CMD_VALIDATE_REPORT_TURTLE_H

#include "node/cmd/validate/outcome.h"

/* The standard properties of a result, for a finding's `turtle`; in the outcome's arena. */
const char *fc_validate_turtle_result(const struct fc_shacl_result *result,
                                      struct fc_validate_outcome *outcome);

void fc_validate_turtle_begin(struct fc_buf *out);
/* `place` is its file and line. */
void fc_validate_turtle_finding(struct fc_buf *out, const struct fc_validate_finding *finding,
                                struct fc_span place);
void fc_validate_turtle_comment(struct fc_buf *out, const char *text);
void fc_validate_turtle_end(struct fc_buf *out, bool conforms);

#endif
