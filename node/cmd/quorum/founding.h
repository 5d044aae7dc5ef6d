/* A federation's first charter, whose hash is the federation's id for ever. */
#ifndef FC_NODE_CMD_QUORUM_FOUNDING_H
#define FC_NODE_CMD_QUORUM_FOUNDING_H

#include "node/control/cli/cli.h"

struct fc_founding {
    const char *name;
    char *const *governors; /* "NAME,COUNTRY,KEY" each; cut up */
    uint32_t governor_count;
    uint64_t quorum, admit; /* 0: more than half; as many */
    uint64_t heartbeat_ms, entries, bytes, ops, nodes;
};
#define FC_FOUNDING_HEARTBEAT_MS ((uint64_t)6 * 3600 * 1000)
#define FC_FOUNDING_BYTES        ((uint64_t)16 << 30)
enum { FC_FOUNDING_ENTRIES = 2500000, FC_FOUNDING_NODES = 8 };

/* Appends the body. Says what no charter can say. */
enum fc_exit fc_founding_body(struct fc_cli *cli, const struct fc_founding *terms,
                              struct fc_buf *body);

#endif
