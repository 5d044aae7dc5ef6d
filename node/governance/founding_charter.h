/* Founding charter: a federation's first charter, whose hash is its permanent id. */
#ifndef FC_NODE_GOVERNANCE_FOUNDING_CHARTER_H
#define FC_NODE_GOVERNANCE_FOUNDING_CHARTER_H

#include "node/control/cli/cli.h"

/* The terms of the first charter, as the user gave them. */
struct fc_founding {
    const char *name;
    char *const *governors; /* "NAME,COUNTRY,KEY" each; split in place */
    uint32_t governor_count;
    uint64_t quorum; /* signatures for the next charter; 0 means more than half of the governors */
    uint64_t admit;  /* signatures for an admission; 0 means the same as `quorum` */
    uint64_t heartbeat_ms;
    uint64_t entries, bytes, ops, nodes; /* the default quotas */
};

/* The default heartbeat interval and quotas. */
static constexpr uint64_t FC_FOUNDING_HEARTBEAT_MS = (uint64_t)6 * 3600 * 1000;
static constexpr uint64_t FC_FOUNDING_BYTES = (uint64_t)16 << 30;
enum { FC_FOUNDING_ENTRIES = 2500000, FC_FOUNDING_NODES = 8 };

/* Appends the charter's body. Prints an error if the terms are invalid. */
enum fc_exit fc_founding_body(struct fc_cli *cli, const struct fc_founding *terms,
                              struct fc_buf *body);

#endif
