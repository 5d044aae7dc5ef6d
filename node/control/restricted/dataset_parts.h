/* Internal to this folder: applies an operation on a dataset to its parts as well.
 *
 * A dataset that is too large for one entry keeps the rest of its description in further entries,
 * called parts (store/core/record/part.h). The parts get the same status as their dataset, and the
 * same audience, which is either the public or one group. They are deleted with the dataset, or
 * when its document no longer refers to them. These changes go into the same delta as the change to
 * the dataset.
 *
 * If a dataset is too large for one delta, its audience is changed part by part, and the dataset
 * itself comes last. That is why a request may put a single part. It may not delete one, or set its
 * status. */
#ifndef FC_NODE_CONTROL_RESTRICTED_DATASET_PARTS_H
#define FC_NODE_CONTROL_RESTRICTED_DATASET_PARTS_H

#include "node/control/restricted/rewrite.h"

#define FC_DATASET_TOO_LARGE_TO_MOVE                                                               \
    "the dataset and its parts are too large to change their audience in one step: import the "    \
    "dataset's catalogue again with --for or --public"

/* An operation to add to the delta. Its spans are valid as long as `rewrite->out`. */
struct fc_planned_op {
    struct fc_op op;
    struct fc_content content; /* of a put */
};

/* The operations that one requested operation expands to. */
struct fc_part_plan {
    /* The request deletes a part that does not exist, perhaps because it was deleted with its
     * dataset. There is nothing to do. */
    bool is_already_deleted;
    /* The requested operation. It has a new document if the dataset had to be split into smaller
     * parts. */
    struct fc_planned_op entry;
    struct fc_planned_op *parts; /* the operations on its parts; the caller frees the array */
    size_t count;                /* of `parts` */
};

/* Plans the operation in `target`, which fc_rewrite_look_up has filled in. `plan` must be zeroed.
 * Returns the errors of fc_write_decide. */
enum fc_err fc_part_plan_make(struct fc_group_rewrite *rewrite,
                              const struct fc_rewrite_target *target, struct fc_part_plan *plan);

#endif
