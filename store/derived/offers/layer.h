/* One replica as a batch reads it: its visible documents, found by number, key or subject. A
 * private view's batch has two layers, the view and the public replica. */
#ifndef FC_STORE_DERIVED_OFFERS_LAYER_H
#define FC_STORE_DERIVED_OFFERS_LAYER_H

#include "store/core/replica/priv.h"
#include "store/derived/offers/rows.h"

enum { FC_SAME_SUBJECT_MAX = 16 }; /* entries of a feed that are found by one subject */

struct fc_offer_layer { /* all zero: closed */
    struct fc_replica *replica;
    struct fc_txn *txn; /* as the index sees it */
    struct fc_docs *seen;
    struct fc_docs *active, *follow_up, *supporting; /* of those */
    /* Private: */
    struct fc_replica_read read;
    struct fc_kv_prefix_view side;
    struct fc_buf unmerged, subjects, hold;
};
/* The index is ready. Close the layer also after an error. */
FC_MUST_USE enum fc_err fc_layer_open(struct fc_offer_layer *layer, struct fc_replica *replica);
void fc_layer_close(struct fc_offer_layer *layer);

struct fc_stored_entry {
    uint32_t doc, generation;
    struct fc_hash participant;
    struct fc_entry entry;
    const char *key;
    struct fc_span content; /* empty: it is not here, or damaged */
};
/* Sets the numbers, the participant and `entry.key_hash` of a visible document. */
FC_MUST_USE enum fc_err fc_layer_locate(struct fc_offer_layer *layer, uint32_t doc,
                                        struct fc_stored_entry *out);
/* Sets all of it, in the arena. A content above `bytes_max` is left out. */
FC_MUST_USE enum fc_err fc_layer_read(struct fc_offer_layer *layer, uint32_t doc, size_t bytes_max,
                                      struct fc_arena *arena, struct fc_stored_entry *out);

/* The generation of a participant's feed; 0: it has none here. */
FC_MUST_USE enum fc_err fc_layer_generation(struct fc_offer_layer *layer,
                                            const struct fc_hash *participant,
                                            uint32_t *generation);
/* FC_E_MISSING: the feed has no such visible entry. */
FC_MUST_USE enum fc_err fc_layer_find(struct fc_offer_layer *layer, uint32_t generation,
                                      const struct fc_hash *key_hash, uint32_t *doc);
/* The visible documents of a feed; the caller destroys them. */
FC_MUST_USE enum fc_err fc_layer_feed(struct fc_offer_layer *layer, uint32_t generation,
                                      struct fc_docs **docs);
/* fc_column_of_subject of a document's subject; 0 if that is its key, or it has none. */
FC_MUST_USE enum fc_err fc_layer_subject(struct fc_offer_layer *layer, uint32_t doc,
                                         uint32_t *subject);
/* The visible documents of a feed with that value. There may be more if the list is full. */
FC_MUST_USE enum fc_err fc_layer_by_subject(struct fc_offer_layer *layer, uint32_t generation,
                                            uint32_t subject, uint32_t docs[FC_SAME_SUBJECT_MAX],
                                            uint32_t *count);

#endif
