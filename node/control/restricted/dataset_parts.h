/* Internal to this folder: makes a dataset and its parts (store/core/record/part.h) one unit. The
 * parts follow their dataset to another audience, take its status, and are deleted with it or when
 * its document stops naming them. All of it happens in the dataset's delta.
 *
 * A dataset that is too large for one delta moves part by part, with the dataset itself last. That
 * is why a request may put a single part. It may not delete one, or set its status. */
#ifndef FC_NODE_CONTROL_RESTRICTED_DATASET_PARTS_H
#define FC_NODE_CONTROL_RESTRICTED_DATASET_PARTS_H

#include "node/control/restricted/rewrite.h"

#define FC_DATASET_TOO_LARGE_TO_MOVE                                                               \
    "the dataset and its parts are too large to change their audience in one step: import the "    \
    "dataset's catalogue again with --for or --public"

/* An operation to add to the delta. Its spans are valid as long as the batch. */
struct fc_planned_op {
    struct fc_op op;
    struct fc_content content; /* of a put */
};

/* The operations that one requested operation expands to. */
struct fc_part_plan {
    bool is_already_deleted;     /* the operation deletes a part that has gone with its dataset */
    struct fc_planned_op entry;  /* the requested one; its document differs if it was split again */
    struct fc_planned_op *parts; /* the operations on its parts; the caller frees the array */
    size_t count;
};

/* Plans the operation in `target`, which fc_rewrite_look_up has filled in. `plan` must be zeroed.
 * Returns the errors of fc_write_decide. */
FC_MUST_USE enum fc_err fc_part_plan_make(struct fc_group_rewrite *rewrite,
                                          const struct fc_rewrite_target *target,
                                          struct fc_part_plan *plan);

#endif
