/* Validates a data graph against shapes that the user named, as SHACL defines it. */
#ifndef FC_NODE_CMD_VALIDATE_WITH_SHAPES_H
#define FC_NODE_CMD_VALIDATE_WITH_SHAPES_H

#include "node/cmd/validate/data.h"

struct fc_validate_shapes {
    const struct fc_shacl_shapes *shapes;
    const struct fc_short_names *names;
    bool turtle; /* findings are for a SHACL report */
};
/* `validator` belongs to the calling thread. A large graph is shared among all cores. */
void fc_validate_with_shapes(const struct fc_validate_shapes *shapes,
                             struct fc_shacl_validator *validator, struct fc_validate_data *data,
                             struct fc_validate_outcome *outcome);

#endif
