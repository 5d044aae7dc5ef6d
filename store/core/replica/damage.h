/* Damage that a replica meets while it is read, and documents that must be fetched again.
 *
 * A damaged document keeps its bytes until a peer's copy matches the entry's commitment. Such
 * documents are listed in the writer's memory. fc_replica_wanted includes them, and
 * fc_replica_put_content replaces them. */
#ifndef FC_STORE_CORE_REPLICA_DAMAGE_H
#define FC_STORE_CORE_REPLICA_DAMAGE_H

#include "store/core/replica/replica.h"

enum { FC_DAMAGED_DOCUMENTS_MAX = 4096 };

/* Identifies an entry. */
struct fc_entry_id {
    struct fc_hash participant, key_hash;
};

/* `report` is called on the thread that met the damage. `document` is NULL if it is not known what
 * is damaged. */
struct fc_damage_listener {
    void (*report)(void *ctx, const struct fc_entry_id *document);
    void *ctx;
};

/* Set it before the first reader is opened; readers report to the same listener. */
void fc_damage_listen(struct fc_replica *replica, struct fc_damage_listener listener);
void fc_damage_report(const struct fc_replica *replica, const struct fc_entry_id *document);

/* Whether the stored document differs from the entry's size or commitment. Running out of memory is
 * not damage. */
bool fc_damage_is_in_frame(struct fc_replica *replica, const struct fc_entry *entry,
                           struct fc_span frame);

/* Checks the document, and lists it if it is damaged. Returns FC_OK if it is listed now,
 * FC_E_KNOWN if it was already, FC_E_MISSING if it is sound or gone, FC_E_BOUND if the list is
 * full, or FC_E_NOMEM. */
enum fc_err fc_damaged_documents_add(struct fc_replica *replica, const struct fc_entry_id *id);
size_t fc_damaged_documents_count(const struct fc_replica *replica);
struct fc_entry_id fc_damaged_documents_at(const struct fc_replica *replica, size_t index);

struct fc_damage_review {
    size_t healed;  /* they were replaced by a good copy */
    size_t removed; /* their entries have been changed, deleted or taken down */
};

/* Takes these documents off the list. Call it outside a transaction. */
struct fc_damage_review fc_damaged_documents_review(struct fc_replica *replica);

/* -- for content.c ----------------------------------------------------------------------------- */

/* Fills `out` with up to `max` listed documents, taking turns, and returns their number. */
uint32_t fc_damaged_documents_wanted(struct fc_replica *replica, struct fc_want *out, uint32_t max);

/* Replaces the document of an entry that is present. Needs the write transaction. Returns
 * FC_E_KNOWN unless it is listed, FC_E_WITHHELD, FC_E_SIGNATURE if the copy does not match the
 * commitment, or the store's errors. */
enum fc_err fc_damaged_documents_replace(struct fc_replica *replica, const struct fc_feed *feed,
                                         struct fc_entry entry, const struct fc_content *copy);

#endif
