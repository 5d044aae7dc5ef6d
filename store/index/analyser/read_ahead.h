/* Read-ahead for an index rebuild: copies the entries that will be indexed next and analyses them
 * on other threads, which keep working between the writer's transactions. A result is used only if
 * the entry's row is still the same, so entries may change meanwhile. */
#ifndef FC_STORE_INDEX_ANALYSER_READ_AHEAD_H
#define FC_STORE_INDEX_ANALYSER_READ_AHEAD_H

#include "store/index/analyser/team.h"
#include "store/kv/core/kv.h"

struct fc_read_ahead;

/* Completes what is to be analysed of an entry. Returns FC_E_MISSING if it is not wanted. */
typedef enum fc_err fc_read_ahead_prepare(void *ctx, const struct fc_entry *entry,
                                          struct fc_team_entry *job);

/* `analyser` belongs to the caller's thread, and must outlive the result. Returns NULL if out of
 * memory. */
struct fc_read_ahead *fc_read_ahead_create(struct fc_analyser *analyser,
                                           fc_read_ahead_prepare *prepare, void *ctx);
void fc_read_ahead_destroy(struct fc_read_ahead *ahead); /* NULL is fine */

/* Entries are read in order of generation (the number of a feed's stored copy), and then of key
 * hash. Returns the first generation that has not been read to its end. */
uint32_t fc_read_ahead_generation(const struct fc_read_ahead *ahead);
bool fc_read_ahead_is_full(const struct fc_read_ahead *ahead);

/* Submits the entries above `after` that have not been read yet, until the queue is full.
 * `generation` is at least fc_read_ahead_generation. Returns the store's errors, or FC_E_NOMEM. */
enum fc_err fc_read_ahead_read(struct fc_read_ahead *ahead, struct fc_txn *txn, uint32_t generation,
                               const struct fc_hash *after);

/* Takes the result for an entry, and drops those of earlier entries. `row` is the entry's encoded
 * row as it is now stored. `*found` is false if there is no result, or if the row has changed since
 * it was read. `terms` is valid until the next call. Fails with FC_E_NOMEM. */
enum fc_err fc_read_ahead_take(struct fc_read_ahead *ahead, uint32_t generation,
                               const struct fc_hash *key_hash, struct fc_span row,
                               struct fc_team_terms *terms, bool *found);

#endif
