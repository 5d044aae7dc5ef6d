/* The report of `fedcat validate`. Findings (broken constraints) are printed as they come, so the
 * report can be of any length. Notices, which say what could not be read or checked, go to standard
 * error, and also into a JSON or Turtle report. */
#ifndef FC_NODE_CMD_VALIDATE_REPORT_H
#define FC_NODE_CMD_VALIDATE_REPORT_H

#include "node/cmd/validate/frequent.h"
#include "node/cmd/validate/outcome.h"
#include "node/control/cli/cli.h"
#include "store/rdf/shacl/report/phrases.h"
#include "store/rdf/shacl/report/violation.h"
#include "store/util/hash_table.h"

enum fc_validate_format { FC_VALIDATE_TEXT, FC_VALIDATE_TURTLE, FC_VALIDATE_JSON };

/* The caller sets the members up to `rules`, and zeroes the others. */
struct fc_validate_report {
    struct fc_cli *cli;
    enum fc_validate_format format;
    bool allow_warnings; /* only violations make the data fail */
    bool strict;         /* any notice makes the data fail */
    bool rules;          /* the federation's rules are used, not shapes */

    bool lacks_constraints; /* the shapes have a mistake or a missing import */
    /* Totals for the summary. `counts` has the findings by SHACL severity, `entries` is the number
     * of entries with findings, and `checked` is the number of resources or entries that were
     * checked. */
    uint64_t counts[3], entries, checked, notice_counts[FC_VALIDATE_NOTICE_KINDS];
    struct fc_validate_outcome shown; /* holds the notices that were printed */
    struct fc_validate_frequent frequent;
    /* Buffers for the output that is not yet written, and for a finding's location. */
    struct fc_violation_phrase out, place;
    struct fc_json *json;
    bool begun;      /* the opening of the report has been written */
    enum fc_err err; /* the first failure */
};

/* Prints one finding. It can serve as an outcome's `direct`; `report` is a struct
 * fc_validate_report. */
void fc_validate_report_finding(void *report, const struct fc_validate_finding *finding);

/* Prints the findings and notices of one unit of input, adds them to the totals, and frees the
 * outcome's contents. Returns the report's first failure, which is FC_E_IO or FC_E_NOMEM. */
enum fc_err fc_validate_report_add_outcome(struct fc_validate_report *report,
                                           struct fc_validate_outcome *outcome);

/* Prints the end, and returns the command's exit status. */
enum fc_exit fc_validate_report_end(struct fc_validate_report *report, uint64_t files);
void fc_validate_report_finish(struct fc_validate_report *report);

#endif
