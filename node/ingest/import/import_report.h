/* What an import says at its end: what came in, and what did not with its place and the way out. */
#ifndef FC_NODE_INGEST_IMPORT_IMPORT_REPORT_H
#define FC_NODE_INGEST_IMPORT_IMPORT_REPORT_H

#include "node/control/cli/faults.h"
#include "node/formats/dcat_import/catalogue.h"
#include "node/ingest/import/harvest.h"

struct fc_import_report {
    struct fc_cli *cli;
    const struct fc_publisher *publisher;
    const struct fc_catalogue *catalogue;
    const char *name; /* of what was read, for a person */
    bool dry_run, keep;
    struct fc_faults faults; /* entries that did not go in */
    struct fc_harvest_counts counts;
};
void fc_import_report_finish(struct fc_import_report *report);
/* What it says, as members of the object that is open. */
void fc_import_report_json(struct fc_json *json, const struct fc_import_report *report);
/* Prints it, as JSON where that was asked for. FC_EXIT_OK when all went in, FC_EXIT_PARTLY when
 * some did not or pages are missing, FC_EXIT_USAGE when nothing did. */
FC_MUST_USE enum fc_exit fc_import_report_print(struct fc_import_report *report);

#endif
