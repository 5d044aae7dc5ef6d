/* Pre-analysis: analyses the entries of a large full sync on otherwise idle cores while the rest is
 * still arriving. Results are kept in memory, up to a limit, until the entries are indexed; entries
 * without a result are analysed normally. */
#ifndef FC_STORE_INDEX_ANALYSER_PREANALYSIS_H
#define FC_STORE_INDEX_ANALYSER_PREANALYSIS_H

#include "store/index/analyser/team.h"

struct fc_preanalysis;

/* `analyser` belongs to the caller's thread, and must outlive the result. Returns NULL if out of
 * memory. */
struct fc_preanalysis *fc_preanalysis_create(struct fc_analyser *analyser);
void fc_preanalysis_destroy(struct fc_preanalysis *preanalysis); /* NULL is fine */

/* Submits a copy of an entry and its decompressed content. A generation's entries must be added in
 * key hash order. Fails with FC_E_NOMEM. */
enum fc_err fc_preanalysis_put(struct fc_preanalysis *preanalysis, uint32_t generation,
                               const struct fc_entry *entry, struct fc_span plain);

/* Takes the result for an entry. Entries must be asked for in key hash order. `row` is the entry's
 * encoded row as it is now stored. `*found` is false if there is no result, or if the row has
 * changed since the entry was submitted. `terms` is valid until the next call. Fails with
 * FC_E_NOMEM. */
enum fc_err fc_preanalysis_take(struct fc_preanalysis *preanalysis, uint32_t generation,
                                const struct fc_hash *key_hash, struct fc_span row,
                                struct fc_team_terms *terms, bool *found);

/* Discards the results of a generation. */
void fc_preanalysis_forget(struct fc_preanalysis *preanalysis, uint32_t generation);

/* Whether all generations have been discarded. */
bool fc_preanalysis_is_idle(const struct fc_preanalysis *preanalysis);

#endif
