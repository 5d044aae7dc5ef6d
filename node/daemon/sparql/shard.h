/* Reconciles one shard of the triple store with the replica.
 *
 * The store has a manifest for each shard: a graph that lists the shard's graphs with their stamps.
 * A graph is listed without a stamp before it is touched, and gets its stamp afterwards. So the
 * manifest stays true wherever either side stops, and whichever backup of either is restored. */
#ifndef FC_NODE_DAEMON_SPARQL_SHARD_H
#define FC_NODE_DAEMON_SPARQL_SHARD_H

#include "node/daemon/sparql/endpoint.h"
#include "node/daemon/sparql/graphs.h"

struct fc_sparql_shard_job {
    struct fc_sparql_endpoint *endpoint;
    const char *prefix;
    unsigned shard;
    struct fc_span wanted; /* from fc_sparql_list */
    void *ctx;
    /* As fc_sparql_render. */
    enum fc_err (*render)(void *ctx, const struct fc_sparql_item *item,
                          struct fc_sparql_rendered *out);
    void (*refused)(void *ctx, const char *graph, const char *key, const char *reason);

    /* Results: */
    uint64_t graphs;  /* that are up to date */
    uint64_t written; /* graphs replaced or dropped */
    bool unfinished;  /* some graphs were refused or are provisional: try again later */
};
/* Errors of the endpoint and of `render`. */
FC_MUST_USE enum fc_err fc_sparql_reconcile(struct fc_sparql_shard_job *job);

#endif
