/* Imports the sheet of a register: publishes its new and changed rows, and deletes nothing. */
#ifndef FC_NODE_INGEST_REGISTER_REGISTER_IMPORT_H
#define FC_NODE_INGEST_REGISTER_REGISTER_IMPORT_H

#include "node/formats/register/register_sheet.h"
#include "node/ingest/register/own_rows.h"
#include "store/derived/offers/issuers.h"

enum fc_register_change {
    FC_REGISTER_FAILED,
    FC_REGISTER_NEW,
    FC_REGISTER_CHANGED,
    FC_REGISTER_UNCHANGED,
    FC_REGISTER_CHANGES
};

struct fc_register_import {
    struct fc_publisher *publisher;           /* its audience must be public */
    const struct fc_issuers *issuers;         /* the governors' list of trusted issuers */
    struct fc_span bytes;                     /* the spreadsheet file */
    struct fc_register_sheet_options options; /* its callback gets all errors and warnings */
    uint64_t now_ms;
    bool dry_run;
    /* Both callbacks are called at the end of the import, with `options.ctx`. This one receives the
     * outcome for each line of the sheet. A failed line may have no key. */
    void (*line)(void *ctx, const struct fc_register_line *line, enum fc_register_change change);
    /* Receives each published row that the sheet lacks, but that is still valid or will become
     * so. */
    void (*absent)(void *ctx, const struct fc_own_row *own);
};

/* Runs the import. A row with an error is left out. If the whole file is refused, `*unreadable` is
 * set and a reported problem says why. Other errors are the node's, or FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_register_import(const struct fc_register_import *import,
                                           bool *unreadable);

#endif
