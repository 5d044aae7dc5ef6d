/* The graphs that a triple store should have: one named graph for each public entry. Entries are
 * divided into 256 shards by the first byte of their key's hash.
 *
 * A large dataset is stored as a main entry and further entries, its "parts", which all go into one
 * graph. A takedown of a part therefore changes the main entry's graph. */
#ifndef FC_NODE_DAEMON_SPARQL_GRAPHS_H
#define FC_NODE_DAEMON_SPARQL_GRAPHS_H

#include "node/state/config/config.h"
#include "store/core/replica/replica.h"

/* A graph's name is a prefix and two hashes in hex (fc_sparql_name); 160 bytes cover the hashes. */
enum { FC_SPARQL_SHARDS = 256, FC_SPARQL_NAME_BYTES = FC_CONFIG_GRAPH_PREFIX_BYTES + 160 };

/* Identifies one entry's graph and its version. Lists of items are sorted by their bytes. */
struct fc_sparql_item {
    struct fc_hash participant, key_hash;
    uint8_t stamp[8]; /* changes with the graph's content; all zero: the content is unknown */
};

/* Lists what takedowns have removed, as input for fc_sparql_list and fc_sparql_render. Appends one
 * struct fc_sparql_item for each entry or part that is taken down, and sorts them.
 *
 * These items use their members in a special way. `key_hash` is always that of the main entry, so
 * it identifies the affected graph. `stamp` identifies what was taken down: it holds the first
 * bytes of that entry's or part's own key hash.
 *
 * May fail with a store error or FC_E_NOMEM. */
enum fc_err fc_sparql_takedowns(struct fc_replica *replica, struct fc_buf *items);

/* Appends the sorted items of a shard's public entries. `takedowns` comes from fc_sparql_takedowns,
 * on the same snapshot. Fails in the same ways. */
enum fc_err fc_sparql_list(struct fc_replica *replica, struct fc_span takedowns, unsigned shard,
                           struct fc_buf *items);

/* Writes the IRI of the item's graph. */
void fc_sparql_name(const char *prefix, const struct fc_sparql_item *item,
                    char name[FC_SPARQL_NAME_BYTES]);

struct fc_sparql_rendered {     /* all zero at first; the caller frees the buffers */
    struct fc_buf key, triples; /* the entry's key, ending in a NUL, and its N-Triples */
    size_t triple_count;
    /* The triples do not match the item's stamp, because the entry has changed since it was listed
     * or a part has not arrived. The graph must be rendered again later. */
    bool provisional;
};

/* Renders an entry's graph as N-Triples; it is empty if the entry is no longer public. `contexts`
 * is the operator's folder of JSON-LD contexts. May fail with a store error or FC_E_NOMEM. */
enum fc_err fc_sparql_render(struct fc_replica *replica, struct fc_span takedowns,
                             const char *prefix, const char *contexts,
                             const struct fc_sparql_item *item, struct fc_sparql_rendered *out);

#endif
