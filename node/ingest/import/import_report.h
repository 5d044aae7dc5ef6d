/* Import report: what was imported, and what failed, with its location and remedy. */
#ifndef FC_NODE_INGEST_IMPORT_IMPORT_REPORT_H
#define FC_NODE_INGEST_IMPORT_IMPORT_REPORT_H

#include "node/control/cli/faults.h"
#include "node/formats/dcat_import/catalogue.h"
#include "node/ingest/import/import.h"

struct fc_import_report {
    struct fc_cli *cli;
    const struct fc_publisher *publisher;
    const struct fc_catalogue *catalogue;
    bool harvested;   /* from a source, which explains missing pages itself */
    const char *name; /* display name of the input */
    bool dry_run, keep;
    struct fc_faults faults; /* entries that failed */
    struct fc_harvest_counts counts;
    struct fc_harvest_names deleted, unattributed; /* as in struct fc_harvest */
};
void fc_import_report_finish(struct fc_import_report *report);
/* Writes the report as members of the open JSON object. */
void fc_import_report_json(struct fc_json *json, const struct fc_import_report *report);
/* Keys as a member of the open object, or as notes; only the first of many are printed. */
void fc_import_keys_json(struct fc_json *json, const char *name, char *const *keys, size_t count);
void fc_import_keys_print(const struct fc_cli *cli, const char *label, char *const *keys,
                          size_t count);
/* Explains that more entries would be deleted than the limit allows. */
void fc_import_report_refusal(const struct fc_import_report *report);
/* Prints the report, as JSON if requested. FC_EXIT_OK if everything was imported, FC_EXIT_PARTLY if
 * some entries failed or pages are missing, FC_EXIT_USAGE if nothing was imported. */
FC_MUST_USE enum fc_exit fc_import_report_print(struct fc_import_report *report);

#endif
