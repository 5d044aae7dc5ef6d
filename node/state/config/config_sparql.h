/* The section "sparql" of fedcat.yaml: the triple store that the node keeps in step. */
#ifndef FC_NODE_STATE_CONFIG_CONFIG_SPARQL_H
#define FC_NODE_STATE_CONFIG_CONFIG_SPARQL_H

#include "store/util/bytes.h"

enum { FC_CONFIG_GRAPH_PREFIX_BYTES = 200 };

struct fc_config_sparql {               /* NULL: not set */
    char *update, *query, *graph_store; /* URLs */
    char *user, *password_file, *token_file;
    char *graph_prefix;
    unsigned allow_private; /* 0 or 1 */
};

/* What is wrong with the combination of keys; NULL: nothing. */
const char *fc_config_sparql_problem(const struct fc_config_sparql *sparql);
bool fc_config_sparql_prefix_fits(const char *text);
/* Writes the prefix so that the names made from it are valid IRIs. False: it gets too long. */
bool fc_config_sparql_prefix(const char *text, char out[FC_CONFIG_GRAPH_PREFIX_BYTES + 1]);
bool fc_config_sparql_same(const struct fc_config_sparql *a, const struct fc_config_sparql *b);
/* Finish the copy even if this fails. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_config_sparql_copy(const struct fc_config_sparql *from,
                                              struct fc_config_sparql *to);
void fc_config_sparql_finish(struct fc_config_sparql *sparql);

#endif
