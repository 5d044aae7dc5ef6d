/* What a core is made with. */
#ifndef FC_NET_CONFIG_H
#define FC_NET_CONFIG_H

#include "net/spread/spread.h"
#include "net/view/view.h"
#include "store/replica/replica.h"

/* What a node takes in, for those who measure it. Called within a step; both may be NULL. */
struct fc_core_observer {
    void *ctx;
    /* A delta was pushed here by a peer; it may be held already. */
    void (*pushed)(void *ctx, const struct fc_key *from, const struct fc_hash *participant,
                   fc_version version);
    /* A head is held now; `from` is NULL for this node's own. */
    void (*accepted)(void *ctx, const struct fc_key *from, const struct fc_arrival *head);
};

struct fc_core_config {
    struct fc_replica *replica; /* borrowed */
    struct fc_verifier verifier;
    uint8_t seed[32];
    struct fc_key node_key;     /* this node's transport key */
    struct fc_hash participant; /* its operator; zero before it is admitted */
    const struct fc_bootstrap *bootstrap;
    uint32_t bootstrap_count;
    const struct fc_view_ops *view;     /* NULL: fc_view_all */
    const struct fc_spread_ops *spread; /* NULL: fc_spread_flood */
    uint32_t spread_fanout;             /* of modules that have one; 0: the module's own */
    uint32_t peers_active_max;          /* 0: the view's own */
    bool batches; /* each transaction takes many events and ends with a TICK: feeds that are through
                     wait for it, and are taken in together; the search index is not tidied */
    struct fc_core_observer observer;
};

#endif
