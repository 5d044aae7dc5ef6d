/* Triple store client: replaces, drops and reads named graphs, with SPARQL 1.1 Update or the Graph
 * Store Protocol. For one thread at a time. */
#ifndef FC_NODE_DAEMON_SPARQL_ENDPOINT_H
#define FC_NODE_DAEMON_SPARQL_ENDPOINT_H

#include "node/os/fetch.h"
#include "node/state/sparql/status.h"

struct fc_sparql_endpoint {
    const struct fc_config_sparql *config; /* borrowed */
    struct fc_fetch *fetch;                /* NULL: closed */
    struct fc_buf authorization, url, body, response;
    char fault[FC_SPARQL_TEXT_BYTES]; /* why the last call failed */
};

/* Reads the credentials; sends nothing. Close it even if this fails. FC_E_IO, FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_sparql_open(struct fc_sparql_endpoint *endpoint,
                                       const struct fc_config_sparql *config,
                                       const struct fc_home *home, const atomic_bool *stop);
void fc_sparql_close(struct fc_sparql_endpoint *endpoint);

struct fc_sparql_graph {
    const char *name;       /* a valid IRI */
    struct fc_span triples; /* N-Triples without blank nodes; empty: drop the graph */
};
/* Replaces the graphs. After a failure, any of them may have changed. FC_E_FORMAT: the store
 * answered with an error that the data may have caused. FC_E_IO, FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_sparql_write(struct fc_sparql_endpoint *endpoint,
                                        const struct fc_sparql_graph *graphs, size_t count);
/* A text that contains the graph's literals, in the store's choice of format; valid until the next
 * call. Errors as above. */
FC_MUST_USE enum fc_err fc_sparql_read(struct fc_sparql_endpoint *endpoint, const char *name,
                                       struct fc_span *text);

#endif
