/* Internal interfaces of `fedcat validate`. A "unit" is a file or document that is validated on its
 * own (inputs.h). Its "outcome" collects the "findings", which are the constraints that it breaks
 * (outcome.h). */
#ifndef FC_NODE_CMD_VALIDATE_INTERNAL_H
#define FC_NODE_CMD_VALIDATE_INTERNAL_H

#include "node/cmd/validate/data.h"
#include "node/cmd/validate/outcome.h"
#include "store/derived/rules/document_validator.h"

/* -- report_turtle.c --------------------------------------------------------------------------- */

/* Returns the standard properties of a result as Turtle, for a finding's `turtle`. The text is in
 * the outcome's arena. */
const char *fc_validate_turtle_result(const struct fc_shacl_result *result,
                                      struct fc_validate_outcome *outcome);

/* These four append the pieces of a SHACL validation report in Turtle: its start, each finding, any
 * comments, and its end. */
void fc_validate_turtle_begin(struct fc_buf *out);

/* `place` is the finding's file and line, as text. */
void fc_validate_turtle_finding(struct fc_buf *out, const struct fc_validate_finding *finding,
                                struct fc_span place);
void fc_validate_turtle_comment(struct fc_buf *out, const char *text);
void fc_validate_turtle_end(struct fc_buf *out, bool conforms);

/* -- with_rules.c ------------------------------------------------------------------------------ */

/* Validates one unit against the federation's rules. `validator` belongs to the calling thread. */
void fc_validate_unit_with_rules(struct fc_document_validator *validator,
                                 const struct fc_validate_read_options *reading,
                                 const struct fc_validate_unit *unit,
                                 struct fc_validate_outcome *outcome);

/* Validates a catalogue that has already been parsed against the federation's rules. */
void fc_validate_with_rules(struct fc_document_validator *validator, struct fc_validate_data *data,
                            struct fc_validate_outcome *outcome);

/* -- with_shapes.c ----------------------------------------------------------------------------- */

struct fc_validate_shapes {
    const struct fc_shacl_shapes *shapes;
    const struct fc_short_names *names; /* prefixes for abbreviating IRIs in messages */
    bool turtle; /* the report is in Turtle, so findings need their `turtle` */
};

/* Validates the graph against the shapes. `validator` belongs to the calling thread. A large graph
 * is shared among all cores. */
void fc_validate_with_shapes(const struct fc_validate_shapes *shapes,
                             struct fc_shacl_validator *validator, struct fc_validate_data *data,
                             struct fc_validate_outcome *outcome);

#endif
