/* The plan of an uploaded spreadsheet, and its preview. Both are made on a job thread. */
#ifndef FC_NODE_HTTP_OFFERS_UPLOAD_PLAN_H
#define FC_NODE_HTTP_OFFERS_UPLOAD_PLAN_H

#include "node/control/change/sheet_plan.h"
#include "node/http/server/job_feed.h"
#include "store/derived/rules/document_validator.h"

enum {
    FC_UPLOAD_OFFERS_MAX = 5000,
    FC_UPLOAD_BYTES_MAX = 32 * 1024 * 1024, /* of the documents, old and new */
};

struct fc_upload_plan {
    /* The caller sets these and `sheets.options`, and zeroes the rest. */
    struct fc_job_feed job;
    struct fc_hash participant;
    struct fc_plan_options options;
    struct fc_sheet_file file;
    struct fc_sheet_plan sheets;

    struct fc_hazard_findings findings; /* of the reader */
    struct fc_json *problems;           /* an open array with the first problems */
    size_t problem_count, offer_count, bytes;
    size_t added, changed; /* of the released changes */
    bool is_refused;       /* the whole file is; a problem says why */
    /* Of all released changes and of the documents that they replace. It shows whether a later
     * upload would still do what its preview showed. */
    struct fc_hash hash;
};

/* Reads and reviews the sheet. Returns FC_E_BOUND if it exceeds the limits above, FC_E_DENIED if it
 * has a restricted offer that the caller may not read, or the store's errors. */
enum fc_err fc_upload_plan_read(struct fc_upload_plan *upload);

/* Writes the preview, with verdicts unless `rules` is NULL. May be called only once. Returns the
 * store's errors. */
enum fc_err fc_upload_plan_json(struct fc_json *json, struct fc_upload_plan *upload,
                                struct fc_ruleset *rules);

void fc_upload_plan_finish(struct fc_upload_plan *upload);

#endif
