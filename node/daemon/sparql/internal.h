/* Internals of the SPARQL mirror, which copies the catalogue's entries into an external triple
 * store ("the store") as named graphs. The entries are divided into shards, and the store is
 * brought up to date one shard at a time. graphs.h describes the graphs. */
#ifndef FC_NODE_DAEMON_SPARQL_INTERNAL_H
#define FC_NODE_DAEMON_SPARQL_INTERNAL_H

#include <pthread.h>
#include <stdatomic.h>

#include "node/daemon/sparql/graphs.h"
#include "node/os/fetch.h"
#include "node/state/access/privacy_state.h"
#include "node/state/config/log.h"
#include "node/state/sparql/status.h"
#include "store/core/replica/reader.h"

/* -- client.c ---------------------------------------------------------------------------------- */

/* A connection to the triple store. */
struct fc_sparql_endpoint {
    const struct fc_config_sparql *config; /* borrowed */
    struct fc_fetch *fetch;                /* NULL: closed */
    /* The value of the Authorization header, and buffers that are reused for each request. */
    struct fc_buf authorization, url, body, response;
    struct fc_error error; /* why the last call failed */
};

/* Reads the credentials, but sends nothing. Close the endpoint even if this fails, with FC_E_IO or
 * FC_E_NOMEM. */
enum fc_err fc_sparql_open(struct fc_sparql_endpoint *endpoint,
                           const struct fc_config_sparql *config, const struct fc_home *home,
                           const atomic_bool *stop);
void fc_sparql_close(struct fc_sparql_endpoint *endpoint);

struct fc_sparql_graph {
    const char *name;       /* a valid IRI */
    struct fc_span triples; /* N-Triples without blank nodes; empty: drop the graph */
};

/* Replaces the graphs. After a failure, any of them may have changed. Returns FC_E_FORMAT if the
 * store answered with an error that the data may have caused, and otherwise FC_E_IO or
 * FC_E_NOMEM. */
enum fc_err fc_sparql_write(struct fc_sparql_endpoint *endpoint,
                            const struct fc_sparql_graph *graphs, size_t count);

/* Fetches the graph `name`. Sets `*text` to the store's unparsed response, which contains the
 * graph's literals in a format of the store's choice. The text is valid until the next call.
 * Returns the same errors as fc_sparql_write. */
enum fc_err fc_sparql_read(struct fc_sparql_endpoint *endpoint, const char *name,
                           struct fc_span *text);

/* -- shard.c ----------------------------------------------------------------------------------- */

/* The arguments and results of fc_sparql_reconcile. */
struct fc_sparql_shard_job {
    struct fc_sparql_endpoint *endpoint;
    const char *prefix; /* the beginning of every graph's name */
    unsigned shard;
    /* The entries that the store should hold for this shard: a sorted array of struct
     * fc_sparql_item, as made by fc_sparql_list. */
    struct fc_span wanted;
    void *ctx;
    /* Converts one entry to triples, with the same results as fc_sparql_render. */
    enum fc_err (*render)(void *ctx, const struct fc_sparql_item *item,
                          struct fc_sparql_rendered *out);
    /* Called for each graph that the store refuses. */
    void (*refused)(void *ctx, const char *graph, const char *key, const char *reason);

    /* Results: */
    uint64_t graphs;  /* the number of graphs that are up to date */
    uint64_t written; /* graphs replaced or dropped */
    bool unfinished;  /* some graphs were refused or are provisional: try again later */
};

/* Brings the store's graphs of one shard in line with `wanted`. Returns the errors of the endpoint
 * and of `render`. */
enum fc_err fc_sparql_reconcile(struct fc_sparql_shard_job *job);

/* -- worker.c ---------------------------------------------------------------------------------- */

/* What the event loop shares with the worker thread. */
struct fc_sparql_setup {
    const struct fc_home *home;
    const struct fc_log *log;
    struct fc_readers *readers;
    struct fc_config_sparql config; /* constant while the worker runs */
    char *contexts;                 /* the folder of JSON-LD contexts; also constant */
    atomic_bool stop;
    pthread_mutex_t mutex; /* guards `privacy` */
    struct fc_privacy_state privacy;
};

/* Takes a struct fc_sparql_setup, and returns when its `stop` is set. */
void fc_sparql_worker_main(void *setup);

#endif
