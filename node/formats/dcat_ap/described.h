/* Which nodes an export has described, so that each is described once: by whose word counts. That
 * of an entry is of those who have it under its key, that of a participant its own; of any other
 * node whoever came first. What one feed says of a node in several entries is joined. */
#ifndef FC_NODE_FORMATS_DCAT_AP_DESCRIBED_H
#define FC_NODE_FORMATS_DCAT_AP_DESCRIBED_H

#include "node/formats/dcat_ap/members.h"
#include "store/rdf/graph/rdf.h"

/* What is known of other entries. */
struct fc_dcat_others {
    struct fc_dcat_members *members; /* NULL: nobody is known */
    /* Whose entry counts of those under a key, as fc_dcat_members_before has it. FC_E_MISSING:
     * there is none. NULL: no other entries are at hand. */
    enum fc_err (*holder)(void *ctx, const char *key, struct fc_hash *participant);
    void *ctx;
};

struct fc_dcat_described;
/* `others` stays. `once`: a node is described by one entry alone. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_dcat_described_create(const struct fc_dcat_others *others, bool once,
                                                 struct fc_dcat_described **described);
void fc_dcat_described_destroy(struct fc_dcat_described *described); /* NULL is fine */

/* Nobody may describe it from now on. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_dcat_described_reserve(struct fc_dcat_described *described,
                                                  const char *iri);
/* Whether `iri` comes for the first time in a list of this name, which has nothing to do with the
 * nodes. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_dcat_described_first(struct fc_dcat_described *described,
                                                const char *list, const char *iri, bool *first);
/* Whether anybody has described it. */
bool fc_dcat_described_has(const struct fc_dcat_described *described, const char *iri);
/* Takes out of a sorted graph, which is what a participant says, all that is not its to say or was
 * said already; notes what is left. Store errors; FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_dcat_described_take(struct fc_dcat_described *described,
                                               struct fc_rdf *rdf,
                                               const struct fc_hash *participant);

#endif
