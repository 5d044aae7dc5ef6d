/* The review (node/control/change/plan.h) as routes use it. Only these functions ask the daemon to
 * change a feed's entries. */
#ifndef FC_NODE_HTTP_SERVER_REVIEW_H
#define FC_NODE_HTTP_SERVER_REVIEW_H

#include "node/control/change/plan.h"
#include "node/http/server/write.h"

/* Sets the options that follow from the request: its caller, its audience, and its parameters
 * "force" and "with_sizes". `plain` is what "force=true" accepts. The options borrow from the call.
 * Returns false if it has answered with 400. */
bool fc_http_plan_options(struct fc_http_call *call, const struct fc_hash *participant,
                          fc_hazards plain, struct fc_plan_options *options);

/* Reviews a write, asks the daemon to make it as one delta, and calls `then` with the response. The
 * write is copied. Its documents are their author's exact statements, unless the request says
 * "review=true". If anything is held, nothing is written, and `then` gets FC_E_DENIED.
 *
 * In `write.audience`, the handler sets only `otherwise`, which says what happens if the request
 * names no audience. */
void fc_http_write(struct fc_http_call *call, struct fc_write write, fc_http_then *then);

/* These three are for a `then` that got FC_OK. The first writes "hazards" into an open object, if
 * there are any. An error response has them by itself. */
void fc_http_hazards_json(struct fc_json *json, const struct fc_http_call *call);
/* The labels that it ends, and how many sizes it has taken along. */
struct fc_label_losses *fc_http_label_losses(const struct fc_http_call *call);
uint64_t fc_http_sizes_written(const struct fc_http_call *call);

/* The progress of signing a plan that may need several deltas. Set `plan`, and zero the rest. */
struct fc_http_release {
    const struct fc_plan *plan;
    struct fc_plan_cursor cursor;
    const struct fc_hash *except; /* a key that the caller writes itself; may be NULL */
    uint32_t sent;                /* changes in the latest write */
};

/* Asks the daemon for the next changes, and calls `then` with the response. Returns false, and does
 * nothing, if none are left. */
bool fc_http_release_next(struct fc_http_call *call, struct fc_http_release *release,
                          fc_http_then *then);

struct fc_http_review;                                      /* of fc_http_write; the call owns it */
void fc_http_review_destroy(struct fc_http_review *review); /* NULL is fine */

#endif
