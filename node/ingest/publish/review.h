/* The review (node/control/change/plan.h) as commands and harvests use it: what the user has
 * accepted, and how holds are put into words. */
#ifndef FC_NODE_INGEST_PUBLISH_REVIEW_H
#define FC_NODE_INGEST_PUBLISH_REVIEW_H

#include "node/control/change/plan.h"
#include "store/util/hash_map.h"

struct fc_publisher;

struct fc_change_review { /* all zero accepts nothing */
    fc_hazards accepted;
    bool with_sizes, is_strict;
    /* Asks whether to accept a hazard that holds changes of the plan. May be NULL. */
    bool (*confirm)(void *ctx, const struct fc_plan *plan, enum fc_hazard hazard);
    void *ctx;
    const char *source; /* the name of the source that is harvested, or NULL */

    /* The results of all plans so far. */
    uint64_t held;             /* changes */
    fc_hazards holds;          /* the hazards that held them */
    bool has_stopped;          /* one of the plans has changed nothing */
    struct fc_hash_map needed; /* the hashes of entries that held changes seem to duplicate */
    struct fc_json *findings;  /* an open array, or NULL */
    size_t finding_counts[2];  /* of holds and of warnings */
};

void fc_change_review_finish(struct fc_change_review *review);

/* Completes the options of a plan with the publisher's settings. */
void fc_change_review_fill_options(struct fc_publisher *publisher, bool is_dry_run,
                                   struct fc_plan_options *options);

/* Reviews the plan, asks the user, and reports its warnings. `hold` receives each finding that
 * holds something, with a message that has the reason and the remedy. Returns the plan's errors. */
enum fc_err fc_change_review_conclude(struct fc_publisher *publisher, struct fc_plan *plan,
                                      bool is_dry_run, fc_plan_finding_visit *hold, void *ctx);

/* Whether an entry must stay because of a hold in an earlier plan. */
bool fc_change_review_needs(const struct fc_change_review *review, const struct fc_hash *key_hash);

/* Writes the member "hazards" into an open object, unless it would be empty. Call it once. */
void fc_change_review_json(struct fc_json *json, const struct fc_change_review *review);

enum { FC_REVIEW_OPTION_BYTES = 128 };
/* Writes the options of `source run` that accept the hazards, and returns `out`. */
const char *fc_change_review_source_options(fc_hazards hazards, char out[FC_REVIEW_OPTION_BYTES]);

#endif
