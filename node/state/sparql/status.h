/* Progress of the triple store mirror, in HOME/sparql.json, for `fedcat status` and the metrics.
 * The file exists only while a node with a "sparql" section runs; nothing resumes from it. */
#ifndef FC_NODE_STATE_SPARQL_STATUS_H
#define FC_NODE_STATE_SPARQL_STATUS_H

#include "node/state/config/config.h"
#include "store/util/json/json.h"

enum { FC_SPARQL_TEXT_BYTES = 320, FC_SPARQL_REFUSALS_LISTED = 20 };

struct fc_sparql_refusal {
    unsigned shard;
    char key[FC_KEY_BYTES_MAX + 1], reason[FC_SPARQL_TEXT_BYTES];
};
struct fc_sparql_status {
    uint64_t percent;           /* of the catalogue that is in step */
    uint64_t graphs, refused;   /* entries that the store has, and that it refuses */
    uint64_t written, failures; /* since the start */
    char prefix[FC_CONFIG_GRAPH_PREFIX_BYTES + 1];
    char error[FC_SPARQL_TEXT_BYTES], withheld[FC_SPARQL_TEXT_BYTES]; /* empty: none */
    unsigned listed;
    struct fc_sparql_refusal refusals[FC_SPARQL_REFUSALS_LISTED];
};

bool fc_sparql_status_same(const struct fc_sparql_status *a, const struct fc_sparql_status *b);
/* FC_E_IO, FC_E_FULL, FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_sparql_status_save(const struct fc_home *home,
                                              const struct fc_sparql_status *status);
void fc_sparql_status_remove(const struct fc_home *home);

/* Whether the last attempt to update the triple store failed. */
bool fc_sparql_status_is_failing(const struct fc_home *home);
/* These write nothing without the file. */
void fc_sparql_status_print(const struct fc_home *home);
void fc_sparql_status_json(struct fc_json *json, const struct fc_home *home); /* "sparql" */
void fc_sparql_status_metrics(const struct fc_home *home, struct fc_buf *out);

#endif
