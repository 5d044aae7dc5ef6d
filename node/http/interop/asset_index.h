/* Asset index: finds entries by the XFSC catalogue's secondary identifiers, the SHA-256 of the
 * content and the IRI of the document's subject (node/http/interop/name_index.h). Thread-safe. */
#ifndef FC_NODE_HTTP_INTEROP_ASSET_INDEX_H
#define FC_NODE_HTTP_INTEROP_ASSET_INDEX_H

#include "store/base/crypto.h"
#include "store/replica/replica.h"

enum { FC_ASSETS_FOUND_MAX = 1000 }; /* per name */

struct fc_asset_index;
FC_MUST_USE enum fc_err fc_asset_index_create(struct fc_asset_index **index);
void fc_asset_index_destroy(struct fc_asset_index *index); /* NULL is fine */

/* Indexes new entries until the monotonic time `until_us`. FC_E_AGAIN: more remain; store errors,
 * FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_asset_index_update(struct fc_asset_index *index,
                                              struct fc_replica *replica, uint64_t until_us);

/* The number of names in memory, including outdated ones. */
size_t fc_asset_index_names(struct fc_asset_index *index);

/* Look-ups call back in (participant, H(key)) order for the entries that currently have the name,
 * as far as the index is up to date. A result other than FC_OK from `each` stops the look-up and is
 * returned. FC_E_BOUND: only the first FC_ASSETS_FOUND_MAX were reported; store errors, FC_E_NOMEM.
 */
typedef enum fc_err fc_asset_found(void *ctx, const struct fc_hash *participant,
                                   const struct fc_entry *entry);
FC_MUST_USE enum fc_err fc_asset_index_hash(struct fc_asset_index *index,
                                            struct fc_replica *replica,
                                            const struct fc_hash *sha256, fc_asset_found *each,
                                            void *ctx);
/* Likewise in one participant's feed (NULL: in all feeds). */
FC_MUST_USE enum fc_err fc_asset_index_hash_in(struct fc_asset_index *index,
                                               struct fc_replica *replica,
                                               const struct fc_hash *sha256,
                                               const struct fc_hash *participant,
                                               fc_asset_found *each, void *ctx);
/* Finds the entries about `subject` whose own id differs, in one participant's feed (NULL: in all
 * feeds). */
FC_MUST_USE enum fc_err fc_asset_index_subject(struct fc_asset_index *index,
                                               struct fc_replica *replica, struct fc_span subject,
                                               const struct fc_hash *participant,
                                               fc_asset_found *each, void *ctx);

#endif
