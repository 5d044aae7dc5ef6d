/* Entries by what the XFSC catalogue calls them beside their own id: the SHA-256 of the content,
 * and the IRI of what the document is about (node/http/interop/name_index.h). For any number of
 * threads at once. */
#ifndef FC_NODE_HTTP_INTEROP_ASSET_INDEX_H
#define FC_NODE_HTTP_INTEROP_ASSET_INDEX_H

#include "store/base/crypto.h"
#include "store/replica/replica.h"

enum { FC_ASSETS_FOUND_MAX = 1000 }; /* by one name */

struct fc_asset_index;
FC_MUST_USE enum fc_err fc_asset_index_create(struct fc_asset_index **index);
void fc_asset_index_destroy(struct fc_asset_index *index); /* NULL is fine */

/* Reads what is new, until `until_us` of the monotonic clock. FC_E_AGAIN: there is more; store
 * errors, FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_asset_index_update(struct fc_asset_index *index,
                                              struct fc_replica *replica, uint64_t until_us);

/* What is held in memory, with what entries were called before they changed. */
size_t fc_asset_index_names(struct fc_asset_index *index);

/* Both call back in the order of (participant, H(key)) for what has that name now, as far as the
 * index is up to date; what `each` returns other than FC_OK stops and is returned. FC_E_BOUND:
 * there are more than FC_ASSETS_FOUND_MAX, and those were shown; store errors, FC_E_NOMEM. */
typedef enum fc_err fc_asset_found(void *ctx, const struct fc_hash *participant,
                                   const struct fc_entry *entry);
FC_MUST_USE enum fc_err fc_asset_index_hash(struct fc_asset_index *index,
                                            struct fc_replica *replica,
                                            const struct fc_hash *sha256, fc_asset_found *each,
                                            void *ctx);
/* The same in the feed of one participant (NULL: of all). */
FC_MUST_USE enum fc_err fc_asset_index_hash_in(struct fc_asset_index *index,
                                               struct fc_replica *replica,
                                               const struct fc_hash *sha256,
                                               const struct fc_hash *participant,
                                               fc_asset_found *each, void *ctx);
/* Those about `subject` that have another id of their own; of one participant, or of all (NULL). */
FC_MUST_USE enum fc_err fc_asset_index_subject(struct fc_asset_index *index,
                                               struct fc_replica *replica, struct fc_span subject,
                                               const struct fc_hash *participant,
                                               fc_asset_found *each, void *ctx);

#endif
