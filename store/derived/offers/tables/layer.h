/* A layer is a read-only snapshot of one replica and its search index, for finding entries by
 * number, key or subject. The index gives each entry a document number (`doc`), and identifies each
 * feed by its generation number. An entry's subject is the IRI of the thing that it describes.
 *
 * Offers in the public replica are processed with one layer. Decrypted restricted offers are in a
 * separate replica, a private view, and need the public replica as a second layer. */
#ifndef FC_STORE_DERIVED_OFFERS_TABLES_LAYER_H
#define FC_STORE_DERIVED_OFFERS_TABLES_LAYER_H

#include "store/core/replica/state.h"
#include "store/derived/offers/tables/rows.h"

enum { FC_SAME_SUBJECT_MAX = 16 }; /* entries of a feed that are found by one subject */

struct fc_offer_layer { /* a zeroed layer is closed */
    struct fc_replica *replica;
    struct fc_txn *txn;      /* a read transaction, through fc_index_view */
    struct fc_docs *visible; /* the visible documents */
    /* Subsets of the visible documents. `active`, `ended` and `revoked` hold those with that
     * status. `follow_up` holds those that indexing marked for further processing by this folder.
     * `supporting` holds those that only add details to others, such as addresses, prices and
     * labels. */
    struct fc_docs *active, *ended, *revoked, *follow_up, *supporting;
    /* Private: */
    struct fc_replica_read read;
    struct fc_kv_prefix_view side; /* backs `txn` */
    /* `unmerged` lists the documents that are not yet in the index's bitmaps, and `subjects` caches
     * the lookups by subject for each feed. See layer.c. */
    struct fc_buf unmerged, subjects, scratch;
};

/* Opens a snapshot of a replica, whose index must be ready. Close the layer even after a
 * failure. */
enum fc_err fc_layer_open(struct fc_offer_layer *layer, struct fc_replica *replica);
void fc_layer_close(struct fc_offer_layer *layer);

struct fc_stored_entry {
    uint32_t doc, generation;
    struct fc_hash participant;
    struct fc_entry entry;
    const char *key;        /* the entry's key, NUL-terminated */
    struct fc_span content; /* empty if it is absent, damaged or left out */
};

/* Sets only `doc`, `generation`, `participant` and `entry.key_hash`, for a visible document. */
enum fc_err fc_layer_locate(struct fc_offer_layer *layer, uint32_t doc,
                            struct fc_stored_entry *out);

/* Reads a whole entry into the arena. A content larger than `bytes_max` is left out. */
enum fc_err fc_layer_read(struct fc_offer_layer *layer, uint32_t doc, size_t bytes_max,
                          struct fc_arena *arena, struct fc_stored_entry *out);

/* Finds the generation of a participant's feed, or 0 if this layer has no such feed. */
enum fc_err fc_layer_generation(struct fc_offer_layer *layer, const struct fc_hash *participant,
                                uint32_t *generation);

/* Finds an entry's document. Returns FC_E_MISSING if the feed has no such visible entry. */
enum fc_err fc_layer_find(struct fc_offer_layer *layer, uint32_t generation,
                          const struct fc_hash *key_hash, uint32_t *doc);

/* Creates the set of a feed's visible documents. The caller destroys it, even after a failure. */
enum fc_err fc_layer_feed_docs(struct fc_offer_layer *layer, uint32_t generation,
                               struct fc_docs **docs);

/* Reads the hash (fc_column_of_subject) of a document's subject. It is 0 if the document has no
 * subject, or that is its key. */
enum fc_err fc_layer_subject(struct fc_offer_layer *layer, uint32_t doc, uint32_t *subject);

/* Lists a feed's visible documents with this subject hash. There may be more if the list is
 * full. */
enum fc_err fc_layer_find_by_subject(struct fc_offer_layer *layer, uint32_t generation,
                                     uint32_t subject, uint32_t docs[FC_SAME_SUBJECT_MAX],
                                     uint32_t *count);

#endif
