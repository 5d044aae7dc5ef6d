/* The parts of a control request's environment that the code for groups and restricted offers
 * needs. */
#ifndef FC_NODE_CONTROL_RESTRICTED_CONTEXT_H
#define FC_NODE_CONTROL_RESTRICTED_CONTEXT_H

#include "node/control/restricted/group_check_cache.h"
#include "node/state/home/home.h"
#include "store/core/replica/replica.h"

struct fc_board;

/* All pointers are borrowed. */
struct fc_group_context {
    struct fc_replica *replica;
    const struct fc_home *home;           /* holds the reading keys; may be NULL */
    struct fc_board *board;               /* NULL if the node is stopped */
    const struct fc_group_checks *checks; /* the cache of up-to-date groups; may be NULL */
    uint64_t now_ms;
    char *text; /* a buffer that receives the error message */
    size_t text_bytes;
};

#endif
