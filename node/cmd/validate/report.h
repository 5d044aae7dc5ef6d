/* The report of `fedcat validate`. Findings are printed as they come, so it can be of any length.
 * Notices go to standard error, and also into a JSON or Turtle report. */
#ifndef FC_NODE_CMD_VALIDATE_REPORT_H
#define FC_NODE_CMD_VALIDATE_REPORT_H

#include "node/cmd/validate/frequent.h"
#include "node/cmd/validate/outcome.h"
#include "node/control/cli/cli.h"
#include "store/rdf/shacl/report/phrases.h"
#include "store/rdf/shacl/report/violation.h"
#include "store/util/hash_table.h"

enum fc_validate_format { FC_VALIDATE_TEXT, FC_VALIDATE_TURTLE, FC_VALIDATE_JSON };

struct fc_validate_report { /* set the first members, and zero the others */
    struct fc_cli *cli;
    enum fc_validate_format format;
    bool allow_warnings; /* only violations make the data fail */
    bool strict;         /* any notice makes the data fail */
    bool rules;          /* the federation's rules are used, not shapes */

    /* Findings by severity, entries with findings, what was checked, and notices by kind. */
    uint64_t counts[3], entries, checked, notice_counts[FC_VALIDATE_NOTICE_KINDS];
    struct fc_validate_outcome shown; /* holds the notices that were printed */
    struct fc_validate_frequent frequent;
    /* Buffers for the output that is not yet written, and for a finding's location. */
    struct fc_violation_phrase out, place;
    struct fc_json *json;
    bool begun;
    enum fc_err err; /* the first failure */
};

/* Prints one finding. It can serve as an outcome's `direct`; `report` is a struct
 * fc_validate_report. */
void fc_validate_report_finding(void *report, const struct fc_validate_finding *finding);

/* Adds an outcome and finishes it. Returns the report's first failure: FC_E_IO, FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_validate_report_add_outcome(struct fc_validate_report *report,
                                                       struct fc_validate_outcome *outcome);

/* Prints the end, and returns the command's exit status. */
enum fc_exit fc_validate_report_end(struct fc_validate_report *report, uint64_t files);
void fc_validate_report_finish(struct fc_validate_report *report);

#endif
