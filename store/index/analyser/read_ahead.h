/* Read-ahead for an index rebuild: copies the entries that will be indexed next and analyses them
 * on other threads, which keep working between the writer's transactions. A result is used only if
 * the entry's row is still the same, so entries may change meanwhile. */
#ifndef FC_STORE_INDEX_ANALYSER_READ_AHEAD_H
#define FC_STORE_INDEX_ANALYSER_READ_AHEAD_H

#include "store/index/analyser/team.h"
#include "store/kv/core/kv.h"

struct fc_read_ahead;
/* `own` is the analyser of the caller's thread, and outlives it. `wanted` selects entries by
 * their key. NULL without memory. */
struct fc_read_ahead *fc_read_ahead_create(struct fc_analyser *own,
                                           bool (*wanted)(struct fc_span key));
void fc_read_ahead_destroy(struct fc_read_ahead *ahead); /* NULL is fine */

/* The first generation that has not been read to its end. */
uint32_t fc_read_ahead_generation(const struct fc_read_ahead *ahead);
bool fc_read_ahead_full(const struct fc_read_ahead *ahead);
/* Reads the entries above `after` that have not been read yet, until it is full. `generation` is
 * at least fc_read_ahead_generation. Store errors, FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_read_ahead_read(struct fc_read_ahead *ahead, struct fc_txn *txn,
                                           uint32_t generation, const struct fc_hash *after);
/* The result for the entry with this row; drops those of earlier entries. Not `*known`: there is
 * none, or it was for another row. `terms` is valid until the next take. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_read_ahead_take(struct fc_read_ahead *ahead, uint32_t generation,
                                           const struct fc_hash *key_hash, struct fc_span row,
                                           struct fc_team_terms *terms, bool *known);

#endif
