/* Counts the findings of `fedcat validate` by kind, so that a long report can end with the most
 * frequent ones. Findings are of one kind if they have the same severity, class and remedy. */
#ifndef FC_NODE_CMD_VALIDATE_FREQUENT_H
#define FC_NODE_CMD_VALIDATE_FREQUENT_H

#include "store/rdf/shacl/report/violation.h"
#include "store/util/hash_table.h"

/* A zeroed struct is empty. */
struct fc_validate_frequent {
    struct fc_validate_kind {
        char *text;
        uint64_t count;
    } *kinds;
    size_t count;
    struct fc_hash_table table; /* maps a text's hash to its index in `kinds` */
    struct fc_buf text;         /* scratch space */
};

/* Counts one finding. Fails only with FC_E_NOMEM. */
enum fc_err fc_validate_frequent_add(struct fc_validate_frequent *frequent,
                                     const struct fc_violation *violation);

/* Appends a line for each of the most frequent kinds. Nothing can be added afterwards. */
void fc_validate_frequent_put(struct fc_validate_frequent *frequent, struct fc_buf *out);

void fc_validate_frequent_finish(struct fc_validate_frequent *frequent);

#endif
