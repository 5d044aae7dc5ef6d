/* Thesaurus slot: holds the thesaurus that a replica's searches use. It can be replaced while other
 * threads search; each search keeps the one that it started with. */
#ifndef FC_STORE_SEARCH_THESAURUS_SLOT_H
#define FC_STORE_SEARCH_THESAURUS_SLOT_H

#include "store/core/replica/replica.h"
#include "store/search/thesaurus/thesaurus.h"

struct fc_thesaurus_slot;

/* Creates an empty slot for the replica and for readers opened from now on. Destroy it after their
 * last search. Fails with FC_E_NOMEM. */
enum fc_err fc_thesaurus_slot_create(struct fc_replica *replica, struct fc_thesaurus_slot **slot);
void fc_thesaurus_slot_destroy(struct fc_thesaurus_slot *slot); /* accepts NULL */

/* Installs `thesaurus`, which may be NULL, and returns the previous one once the searches that use
 * it have ended. The slot owns what it holds. */
struct fc_thesaurus *fc_thesaurus_slot_swap(struct fc_thesaurus_slot *slot,
                                            struct fc_thesaurus *thesaurus);

/* Arranges for the slot to be filled by `load` when a search first needs the thesaurus. This is not
 * thread-safe: use it only if a single thread searches. */
void fc_thesaurus_slot_defer(struct fc_thesaurus_slot *slot,
                             struct fc_thesaurus *(*load)(void *ctx), void *ctx);

/* Borrows the current thesaurus for one search. Returns NULL if `slot` is NULL or empty. Pass any
 * other result to fc_thesaurus_slot_release. */
const struct fc_thesaurus *fc_thesaurus_slot_acquire(struct fc_thesaurus_slot *slot);
void fc_thesaurus_slot_release(struct fc_thesaurus_slot *slot,
                               const struct fc_thesaurus *thesaurus);

#endif
