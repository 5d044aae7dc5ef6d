/* A node can mirror the catalogue to an external SPARQL triple store, with one graph for each
 * entry. It reports the progress in HOME/sparql.json, for `fedcat status` and the metrics. The file
 * exists only while a node with a "sparql" section runs; nothing resumes from it. */
#ifndef FC_NODE_STATE_SPARQL_STATUS_H
#define FC_NODE_STATE_SPARQL_STATUS_H

#include "node/state/config/config.h"
#include "store/util/json/json.h"

enum { FC_SPARQL_TEXT_BYTES = 320, FC_SPARQL_REFUSALS_LISTED = 20 };

/* An entry that the triple store has refused. */
struct fc_sparql_refusal {
    unsigned shard; /* the mirror's shard that has the entry */
    char key[FC_KEY_BYTES_MAX + 1], reason[FC_SPARQL_TEXT_BYTES];
};

struct fc_sparql_status {
    uint64_t percent;         /* how much of the catalogue is mirrored */
    uint64_t graphs, refused; /* entries that the store has, and that it refuses */
    /* Graphs replaced or dropped, and failed attempts, since the start. */
    uint64_t written, failures;
    char prefix[FC_CONFIG_GRAPH_PREFIX_BYTES + 1]; /* the common start of the graphs' names */
    /* `error` is the last error. `withheld` says why no entries are sent until the operator sets
     * sparql.allow_private. Each is empty if it does not apply. */
    char error[FC_SPARQL_TEXT_BYTES], withheld[FC_SPARQL_TEXT_BYTES];
    unsigned refusal_count; /* the number of items in `refusals` */
    struct fc_sparql_refusal refusals[FC_SPARQL_REFUSALS_LISTED];
};

bool fc_sparql_status_equal(const struct fc_sparql_status *a, const struct fc_sparql_status *b);

/* Fails with FC_E_IO, FC_E_FULL or FC_E_NOMEM. */
enum fc_err fc_sparql_status_save(const struct fc_home *home,
                                  const struct fc_sparql_status *status);
void fc_sparql_status_remove(const struct fc_home *home);

/* Whether the last attempt to update the triple store failed. Returns an error if its file exists
 * but cannot be read. */
enum fc_err fc_sparql_status_is_failing(const struct fc_home *home, bool *is_failing);

/* These three report the saved status: as lines of `fedcat status`, as the member "sparql" of an
 * open object, and as metrics. They write nothing if there is no file. */
void fc_sparql_status_print(const struct fc_home *home);
void fc_sparql_status_json(struct fc_json *json, const struct fc_home *home);
void fc_sparql_status_metrics(const struct fc_home *home, struct fc_buf *out);

#endif
