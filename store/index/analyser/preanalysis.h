/* What entries of a large load say, worked out while the rest of it is still on its way: it keeps
 * the other cores busy that have nothing to do before all has come. It is kept in memory, up to a
 * bound, until the entries are indexed; what is not here by then is worked out as ever. */
#ifndef FC_STORE_INDEX_ANALYSER_PREANALYSIS_H
#define FC_STORE_INDEX_ANALYSER_PREANALYSIS_H

#include "store/index/analyser/team.h"

struct fc_preanalysis;
/* `own` is the analyser of the caller's thread, and outlives it. NULL without memory. */
struct fc_preanalysis *fc_preanalysis_create(struct fc_analyser *own);
void fc_preanalysis_destroy(struct fc_preanalysis *early); /* NULL is fine */

/* Entries of a generation come in the order of their keys' hashes. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_preanalysis_put(struct fc_preanalysis *early, uint32_t generation,
                                           const struct fc_entry *entry, struct fc_span plain);
/* Of the entry that has this row now; asked in the same order. False: it is not known, or spoke of
 * another row. `terms` is valid until the next call. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_preanalysis_take(struct fc_preanalysis *early, uint32_t generation,
                                            const struct fc_hash *key_hash, struct fc_span row,
                                            struct fc_team_terms *terms, bool *known);
void fc_preanalysis_forget(struct fc_preanalysis *early, uint32_t generation);
bool fc_preanalysis_is_idle(
    const struct fc_preanalysis *early); /* all that it knew of is forgotten */

#endif
