/* Fault table: one row for each fault that a run can inject. It drives scenario parsing and
 * validation, `fedcat-sim list --keys`, docs/simulate/scenarios.md and execution. */
#ifndef FC_SIM_FAULTS_H
#define FC_SIM_FAULTS_H

enum fc_fault_trait {
    /* The keys that a fault accepts besides `at`. */
    FC_WITH_FOR = 1 << 0,      /* it has a duration; otherwise it is instantaneous */
    FC_WITH_PICK = 1 << 1,     /* share, count, nodes or countries: the affected nodes */
    FC_WITH_COUNT = 1 << 2,    /* the number of nodes that join or leave */
    FC_WITH_PARTS = 1 << 3,    /* `parts`, which may replace a node selection */
    FC_WITH_SKEW = 1 << 4,     /* the offset of the nodes' clocks */
    FC_WITH_FACTOR = 1 << 5,   /* the factor on latencies */
    FC_WITH_LOSS = 1 << 6,     /* the share of messages lost */
    FC_WITH_TURNOVER = 1 << 7, /* `rate`, at which nodes crash */
    FC_WITH_RATE = 1 << 8,     /* `rate`, at which faults occur */
    FC_WITH_DOWN = 1 << 9,     /* how long a crashed node stays down */
    FC_WITH_PATH = 1 << 10,    /* a file to read */
    /* Other traits. */
    FC_FAULT_OF_SOME = 1 << 11, /* a node selection is required */
    FC_FAULT_OF_FULL = 1 << 12, /* not supported by light nodes */
    /* Even if the fault has no duration, it is undone at the end of the run. */
    FC_FAULT_MENDED = 1 << 13,
    FC_FAULT_OF_UNDERLAY = 1 << 14, /* it selects sites or edges, not nodes */
    /* The fault sets a state of each node, and its end resets that state. Where faults of one kind
     * overlap, a node stays affected until the last of them ends. */
    FC_FAULT_NESTS = 1 << 15,
    FC_FAULT_GATED = 1 << 16,    /* in a run that has it, nodes use the signing gate */
    FC_FAULT_DECIDES = 1 << 17,  /* the spread of the records that it submits is measured */
    FC_FAULT_OF_EDGES = 1 << 18, /* of the underlay, it selects edges; it accepts the key `edges` */
    FC_WITH_QUALITY = 1 << 19,   /* it accepts the keys `latency`, `jitter` and `loss` */
};

/* Each row is X(with, id, name, word, traits, description). `with` is an argument of the caller's,
 * passed on to X. `id` gives the enumerator FC_FAULT_id, `name` the function fc_fault_name in
 * sim/run/faults, and `word` is how a scenario spells the fault. */
#define FC_FAULT_TABLE(X, with)                                                                    \
    X(with, CRASH, crash, "crash", FC_WITH_FOR | FC_WITH_PICK,                                     \
      "The nodes stop and lose unsynced data. They restart after `for`")                           \
    X(with, RESTART, restart, "restart", FC_WITH_PICK, "The nodes restart immediately")            \
    X(with, PARTITION, partition, "partition",                                                     \
      FC_WITH_FOR | FC_WITH_PICK | FC_WITH_PARTS | FC_FAULT_OF_SOME | FC_FAULT_MENDED,             \
      "The nodes are cut off from the rest, or the network splits into `parts` random parts")      \
    X(with, HEAL, heal, "heal", 0, "Partitions, isolation and outages of sites and edges end")     \
    X(with, ISOLATE, isolate, "isolate",                                                           \
      FC_WITH_FOR | FC_WITH_PICK | FC_FAULT_MENDED | FC_FAULT_NESTS,                               \
      "Each of the nodes is cut off from all others")                                              \
    X(with, FREEZE, freeze, "freeze",                                                              \
      FC_WITH_FOR | FC_WITH_PICK | FC_FAULT_MENDED | FC_FAULT_NESTS,                               \
      "Running nodes hang with their connections open. After `for`, they continue where they "     \
      "stopped")                                                                                   \
    X(with, CUT, cut, "cut", FC_WITH_PICK,                                                         \
      "The nodes' links are reset once, losing messages in flight")                                \
    X(with, SITE_DOWN, site_down, "site-down",                                                     \
      FC_WITH_FOR | FC_WITH_PICK | FC_FAULT_OF_SOME | FC_FAULT_MENDED | FC_FAULT_OF_UNDERLAY,      \
      "Sites fail, and routes are recomputed. Name them in `sites`, or give a `share` or "         \
      "`count` of all sites. `countries` and `nodes` select the sites of those countries or "      \
      "nodes")                                                                                     \
    X(with, EDGE_DOWN, edge_down, "edge-down",                                                     \
      FC_WITH_FOR | FC_WITH_PICK | FC_FAULT_OF_EDGES | FC_FAULT_OF_SOME | FC_FAULT_MENDED |        \
          FC_FAULT_OF_UNDERLAY,                                                                    \
      "Edges fail, and routes are recomputed. Name them in `edges`, or give a `share` or "         \
      "`count` of all edges. `sites`, `countries` and `nodes` select the edges that connect "      \
      "those places to the rest of the topology")                                                  \
    X(with, DISK_FULL, disk_full, "disk-full",                                                     \
      FC_WITH_FOR | FC_WITH_PICK | FC_FAULT_OF_FULL | FC_FAULT_MENDED | FC_FAULT_NESTS,            \
      "The nodes cannot write to their databases")                                                 \
    X(with, SKEW, skew, "skew",                                                                    \
      FC_WITH_FOR | FC_WITH_PICK | FC_WITH_SKEW | FC_FAULT_OF_FULL | FC_FAULT_NESTS,               \
      "The nodes' clocks are off by `skew`")                                                       \
    X(with, SLOW, slow, "slow",                                                                    \
      FC_WITH_FOR | FC_WITH_PICK | FC_WITH_FACTOR | FC_FAULT_MENDED | FC_FAULT_NESTS,              \
      "Messages to and from the nodes take `factor` times as long")                                \
    X(with, LOSS, loss, "loss",                                                                    \
      FC_WITH_FOR | FC_WITH_PICK | FC_WITH_LOSS | FC_FAULT_MENDED | FC_FAULT_NESTS,                \
      "The nodes' links lose the share of messages given in `loss`, which overrides links.loss")   \
    X(with, CHURN, churn, "churn", FC_WITH_FOR | FC_WITH_PICK | FC_WITH_TURNOVER | FC_WITH_DOWN,   \
      "The nodes crash at a `rate` or after each `session`, and restart after `down`")             \
    X(with, TRACE, trace, "trace", FC_WITH_FOR | FC_WITH_PATH,                                     \
      "The nodes go down and come up as listed in a file")                                         \
    X(with, JOIN, join, "join", FC_WITH_COUNT | FC_FAULT_DECIDES,                                  \
      "`count` new participants are admitted, with one node each")                                 \
    X(with, LEAVE, leave, "leave", FC_WITH_COUNT | FC_FAULT_OF_FULL | FC_FAULT_DECIDES,            \
      "The first `count` participants that joined during the run leave. Governors remove them, "   \
      "and their nodes stop")                                                                      \
    X(with, REVOKE, revoke, "revoke",                                                              \
      FC_WITH_PICK | FC_FAULT_OF_SOME | FC_FAULT_OF_FULL | FC_FAULT_DECIDES,                       \
      "Governors revoke the nodes' operators")                                                     \
    X(with, REMOVE, remove, "remove",                                                              \
      FC_WITH_PICK | FC_FAULT_OF_SOME | FC_FAULT_OF_FULL | FC_FAULT_DECIDES,                       \
      "Governors remove the operators' feeds")                                                     \
    X(with, READMIT, readmit, "readmit",                                                           \
      FC_WITH_PICK | FC_FAULT_OF_SOME | FC_FAULT_OF_FULL | FC_FAULT_DECIDES,                       \
      "Governors renew the operators' certificates, which ends a revocation")                      \
    X(with, RENEW, renew, "renew", FC_WITH_PICK | FC_FAULT_OF_FULL | FC_FAULT_DECIDES,             \
      "Governors renew the certificates of operators that are not revoked")                        \
    X(with, EXPIRE, expire, "expire",                                                              \
      FC_WITH_FOR | FC_WITH_PICK | FC_FAULT_OF_FULL | FC_FAULT_DECIDES,                            \
      "The operators' certificates expire. Governors renew them after `for`")                      \
    X(with, TAKEDOWN, takedown, "takedown",                                                        \
      FC_WITH_PICK | FC_FAULT_OF_SOME | FC_FAULT_OF_FULL | FC_FAULT_DECIDES,                       \
      "Governors take down one document of each operator")                                         \
    X(with, RECOVER, recover, "recover",                                                           \
      FC_WITH_PICK | FC_FAULT_OF_SOME | FC_FAULT_OF_FULL | FC_FAULT_DECIDES,                       \
      "The operators use their recovery keys to replace their feed keys")                          \
    X(with, ROTATE, rotate, "rotate", FC_FAULT_OF_FULL | FC_FAULT_DECIDES,                         \
      "Governors sign a new charter, which replaces one governor")                                 \
    X(with, RIVALS, rivals, "rivals",                                                              \
      FC_WITH_FOR | FC_FAULT_OF_FULL | FC_FAULT_MENDED | FC_FAULT_DECIDES,                         \
      "Governors sign two rival charters with the same predecessor. When the fault ends, all "     \
      "operators choose (pin) the same one")                                                       \
    X(with, GOVERN, govern, "govern", FC_WITH_FOR | FC_WITH_RATE | FC_FAULT_OF_FULL,               \
      "Random governance actions happen at the given `rate`. Each is a `rotate`, a `rivals`, or "  \
      "one of these for one operator: `revoke`, `remove`, `readmit`, `renew`, `expire`, "          \
      "`takedown` or `recover`")                                                                   \
    X(with, STRAY_LIST, stray_list, "stray-list", FC_FAULT_OF_FULL,                                \
      "A non-member submits a carry list that belongs to no charter. A carry list names the "      \
      "decisions that stay in force under a new charter")                                          \
    X(with, RETIRED_KEY, retired_key, "retired-key",                                               \
      FC_WITH_PICK | FC_FAULT_OF_SOME | FC_FAULT_OF_FULL,                                          \
      "After a `rotate`, the former governors try to block the operators' future certificates, "   \
      "by signing certificates with the highest possible sequence numbers")                        \
    X(with, LATE_RIVAL, late_rival, "late-rival",                                                  \
      FC_WITH_FOR | FC_FAULT_OF_FULL | FC_FAULT_MENDED,                                            \
      "After a `rotate`, the running nodes pin the new charter. The former governors then try "    \
      "to undo it with a chain of rival charters. When the fault ends, the other nodes pin the "   \
      "new charter too")                                                                           \
    X(with, IMPOSE_KEY, impose_key, "impose-key",                                                  \
      FC_WITH_PICK | FC_FAULT_OF_SOME | FC_FAULT_OF_FULL,                                          \
      "Governors replace the operators' feed keys with keys that the governors hold. The "         \
      "operators take their feeds back with their recovery keys")                                  \
    X(with, CLAIM_NODE, claim_node, "claim-node",                                                  \
      FC_WITH_PICK | FC_FAULT_OF_SOME | FC_FAULT_OF_FULL,                                          \
      "Another member claims each selected node's key as its own")                                 \
    X(with, ABUSE, abuse, "abuse", FC_WITH_FOR | FC_WITH_RATE | FC_FAULT_OF_FULL,                  \
      "Random abuses of governance happen at the given `rate`. Each is one of `stray-list`, "      \
      "`retired-key`, `late-rival`, `impose-key`, `claim-node` and `rotate`")                      \
    X(with, RANDOM, random, "random", FC_WITH_FOR | FC_WITH_RATE,                                  \
      "Short random faults hit a few nodes at the given `rate`. Each is one of `crash`, "          \
      "`partition`, `isolate`, `cut`, `loss` and `slow`. With full nodes, it can also be "         \
      "`disk-full`, `skew`, `join`, `recover` or `rotate`")                                        \
    X(with, CLOCK_JUMP, clock_jump, "clock-jump",                                                  \
      FC_WITH_FOR | FC_WITH_PICK | FC_WITH_SKEW | FC_FAULT_OF_FULL | FC_FAULT_MENDED |             \
          FC_FAULT_NESTS | FC_FAULT_GATED,                                                         \
      "The nodes' clocks jump by `skew`, and jump back after `for`. In such a run, all nodes "     \
      "check with their peers before they sign (the signing gate)")                                \
    X(with, ROLLBACK, rollback, "rollback",                                                        \
      FC_WITH_FOR | FC_WITH_PICK | FC_FAULT_OF_FULL | FC_FAULT_GATED,                              \
      "Snapshots of the nodes' disks are taken. After `for`, the nodes restart from these "        \
      "snapshots. As with `clock-jump`, all nodes use the signing gate")                           \
    X(with, EDGE_CHANGE, edge_change, "edge-change",                                               \
      FC_WITH_FOR | FC_WITH_PICK | FC_WITH_QUALITY | FC_FAULT_OF_SOME | FC_FAULT_MENDED |          \
          FC_FAULT_OF_UNDERLAY | FC_FAULT_OF_EDGES,                                                \
      "Edges get a different `latency`, `jitter` or `loss`, but routes do not change. Select "     \
      "the edges as for `edge-down`")

enum fc_fault_kind {
#define FC_FAULT_ENUM(with, id, name, word, traits, text) FC_FAULT_##id,
    FC_FAULT_TABLE(FC_FAULT_ENUM, )
#undef FC_FAULT_ENUM
        FC_FAULT_KINDS
};

/* X(id, word, description) of Byzantine behaviours; sim/run/lie.c implements them. */
#define FC_DISHONESTY_TABLE(X)                                                                     \
    X(FORK, "fork",                                                                                \
      "Sign two different changes with the same version number, and show them to different "       \
      "peers")                                                                                     \
    X(WITHHOLD, "withhold", "Neither forward nor serve other participants' data")                  \
    X(STALE, "stale", "Respond with stale state")                                                  \
    X(FLOOD, "flood", "Flood peers with useless messages")                                         \
    X(SIGNATURE, "signature", "Send records with invalid signatures")                              \
    X(ROOT, "root",                                                                                \
      "Sign a version of their feed whose root hash matches no data that they can serve")          \
    X(ANNOUNCE, "announce", "Announce data that they do not have")                                 \
    X(GARBAGE, "garbage", "Send messages with randomly corrupted bytes")                           \
    X(ECLIPSE, "eclipse",                                                                          \
      "Collude to isolate new nodes: tell them only about other attackers, and occupy their "      \
      "links")

enum fc_dishonesty {
#define FC_DISHONESTY_ENUM(id, word, text) FC_DISHONEST_##id,
    FC_DISHONESTY_TABLE(FC_DISHONESTY_ENUM)
#undef FC_DISHONESTY_ENUM
        FC_DISHONEST_KINDS
};

#endif
