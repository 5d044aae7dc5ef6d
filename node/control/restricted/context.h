/* What the code of this folder needs of the request that it works for. */
#ifndef FC_NODE_CONTROL_RESTRICTED_CONTEXT_H
#define FC_NODE_CONTROL_RESTRICTED_CONTEXT_H

#include "node/control/restricted/group_check_cache.h"
#include "node/state/home/home.h"
#include "store/core/replica/replica.h"

struct fc_group_context { /* all borrowed */
    struct fc_replica *replica;
    const struct fc_home *home;           /* NULL: there are no reading keys */
    const struct fc_group_checks *checks; /* or NULL */
    uint64_t now_ms;
    char *text; /* gets the explanation of an error */
    size_t text_bytes;
};

#endif
