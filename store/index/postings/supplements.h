/* The index rows that hold supplements. A supplement consists of the statements that an offer takes
 * from the entries that it links, such as its prices (store/model/description/supplement.h).
 *
 * To remove an offer from the index, or to verify it, its terms must be computed again exactly as
 * they were indexed, even if the linked entries have changed since. The supplement is therefore
 * stored when the offer is indexed, never changes, and is deleted with it.
 *
 * A row's key is FC_INDEX_SUPPLEMENT, the feed's generation and the offer's key hash. */
#ifndef FC_STORE_INDEX_POSTINGS_SUPPLEMENTS_H
#define FC_STORE_INDEX_POSTINGS_SUPPLEMENTS_H

#include "store/index/analyser/service_guess.h"
#include "store/index/postings/priv.h"

/* Reads an entry's supplement. `*out` is borrowed from the store, and is empty if there is none. */
enum fc_err fc_supplement_get(struct fc_txn *txn, uint32_t generation,
                              const struct fc_hash *key_hash, struct fc_span *out);

/* Stores a supplement, or deletes the row if it is empty. Needs the write transaction. */
enum fc_err fc_supplement_put(struct fc_index *index, uint32_t generation,
                              const struct fc_hash *key_hash, struct fc_span supplement);

/* Gives an entry that is about to be analysed the supplement that it will probably get. The caller
 * stores that with the document. */
enum fc_err fc_supplement_guess(struct fc_index *index, struct fc_service_guesser *guesser,
                                fc_version version, struct fc_team_entry *entry);

/* Verifies all rows. Returns FC_E_CORRUPT if one is malformed or has no document. */
enum fc_err fc_supplements_check(struct fc_txn *txn);

#endif
