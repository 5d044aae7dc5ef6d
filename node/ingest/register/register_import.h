/* Imports the sheet of a register: publishes its new and changed rows, and deletes nothing. */
#ifndef FC_NODE_INGEST_REGISTER_REGISTER_IMPORT_H
#define FC_NODE_INGEST_REGISTER_REGISTER_IMPORT_H

#include "node/formats/register/register_sheet.h"
#include "node/ingest/import/import.h"
#include "node/ingest/register/own_rows.h"
#include "store/derived/offers/issuers/issuers.h"

enum fc_register_change {
    FC_REGISTER_FAILED,
    FC_REGISTER_NEW,
    FC_REGISTER_CHANGED,
    FC_REGISTER_UNCHANGED,
    FC_REGISTER_SKIPPED, /* in a mirror: nothing identifies its holder */
    FC_REGISTER_CHANGES
};

struct fc_register_import {
    struct fc_publisher *publisher; /* its audience must be public */
    /* Set one of these two: the governors' list of trusted issuers, or for a mirror the URL of the
     * register. */
    const struct fc_issuers *issuers;
    const char *mirror_url;
    struct fc_span bytes;                     /* the spreadsheet file */
    struct fc_register_sheet_options options; /* its callback gets all errors and warnings */
    uint64_t now_ms;
    bool dry_run;
    /* For a complete list, whose absent rows end: how many may, as for a catalogue's deletions.
     * Otherwise NULL. */
    const struct fc_deletion_limit *limit;
    bool has_gaps; /* records were lost before the sheet was made, so no row may end */
    /* Both callbacks are called at the end of the import, with `options.ctx`. This one receives the
     * outcome for each line of the sheet. A failed or skipped line may have no key. */
    void (*line)(void *ctx, const struct fc_register_line *line, enum fc_register_change change);
    /* Receives each published row that the sheet lacks, but that is still valid or will become
     * so. */
    void (*absent)(void *ctx, const struct fc_own_row *own);
};

struct fc_register_result {
    bool is_unreadable; /* the whole file was refused, and a reported problem says why */
    uint64_t waiting;   /* valid rows whose holder is no member yet */
    /* Rows that the sheet lacks: those that were ended, and those that still count. */
    uint64_t ended, kept;
    bool too_many; /* the limit is why they were kept */
};

/* Runs the import. A row with an error is left out. Errors are the node's, FC_E_NOMEM, or those of
 * an unreadable file. */
enum fc_err fc_register_import(const struct fc_register_import *import,
                               struct fc_register_result *out);

#endif
