/* Pre-analysis: analyses the entries of a large full sync on otherwise idle cores while the rest is
 * still arriving. Results are kept in memory, up to a limit, until the entries are indexed; entries
 * without a result are analysed normally. */
#ifndef FC_STORE_INDEX_ANALYSER_PREANALYSIS_H
#define FC_STORE_INDEX_ANALYSER_PREANALYSIS_H

#include "store/index/analyser/team.h"

struct fc_preanalysis;
/* `own` is the analyser of the caller's thread, and outlives it. NULL without memory. */
struct fc_preanalysis *fc_preanalysis_create(struct fc_analyser *own);
void fc_preanalysis_destroy(struct fc_preanalysis *early); /* NULL is fine */

/* A generation's entries must be added in key hash order. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_preanalysis_put(struct fc_preanalysis *early, uint32_t generation,
                                           const struct fc_entry *entry, struct fc_span plain);
/* The result for the entry with this row; call in the same order. False: there is none, or it was
 * for another row. `terms` is valid until the next call. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_preanalysis_take(struct fc_preanalysis *early, uint32_t generation,
                                            const struct fc_hash *key_hash, struct fc_span row,
                                            struct fc_team_terms *terms, bool *known);
void fc_preanalysis_forget(struct fc_preanalysis *early, uint32_t generation);
bool fc_preanalysis_is_idle(const struct fc_preanalysis *early); /* it holds no results any more */

#endif
