/* The section "sparql" of fedcat.yaml: the triple store to which the node mirrors its catalogue. */
#ifndef FC_NODE_STATE_CONFIG_CONFIG_SPARQL_H
#define FC_NODE_STATE_CONFIG_CONFIG_SPARQL_H

#include "store/util/bytes.h"

enum { FC_CONFIG_GRAPH_PREFIX_BYTES = 200 };

/* The struct owns its texts. A text is NULL if it is not set. */
struct fc_config_sparql {
    /* The URLs of the store's SPARQL Update, Query and Graph Store endpoints. */
    char *update, *query, *graph_store;
    char *user, *password_file, *token_file;
    char *graph_prefix;     /* the start of the names of the mirrored graphs */
    unsigned allow_private; /* 1 if even a private catalogue may be mirrored */
};

/* Returns a static text that says what is wrong with the combination of keys, or NULL if nothing
 * is. */
const char *fc_config_sparql_problem(const struct fc_config_sparql *sparql);

/* Whether `text` is a valid graph prefix: an IRI that ends with ':' or '/'. */
bool fc_config_sparql_prefix_is_valid(const char *text);

/* Normalises a graph prefix so that the names made from it are valid IRIs. Returns false if the
 * result is too long. */
bool fc_config_sparql_normalise_prefix(const char *text,
                                       char out[FC_CONFIG_GRAPH_PREFIX_BYTES + 1]);
bool fc_config_sparql_equal(const struct fc_config_sparql *a, const struct fc_config_sparql *b);

/* Makes a deep copy. Finish `to` even if this fails with FC_E_NOMEM. */
enum fc_err fc_config_sparql_copy(const struct fc_config_sparql *from, struct fc_config_sparql *to);
void fc_config_sparql_finish(struct fc_config_sparql *sparql);

#endif
