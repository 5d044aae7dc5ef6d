/* Finds entries by the SHA-256 of their content, or by the IRI of the subject that their document
 * describes. The API of the Eclipse XFSC catalogue, which fedcat also serves, calls entries
 * "assets" and identifies them in these two ways. The look-ups use the search index. */
#ifndef FC_NODE_HTTP_INTEROP_ASSET_INDEX_H
#define FC_NODE_HTTP_INTEROP_ASSET_INDEX_H

#include "node/http/server/http.h"

enum {
    FC_ASSETS_FOUND_MAX = 1000,                  /* per identifier */
    FC_ASSETS_READ_BYTES_MAX = 64 * 1024 * 1024, /* document bytes read for one look-up or list */
};

/* Suspends the request while the search index is being rebuilt. If it returns true, the handler
 * must return, and `resume` runs in a moment. Returns false if the index is ready, the server is
 * stopping, or the request is older than `timeout_ms`. */
bool fc_asset_index_waits(struct fc_http_call *call, struct fc_replica *replica,
                          uint64_t timeout_ms, fc_http_handler *resume);

/* The look-ups below call `each` for the visible entries that have the identifier, in order of
 * (participant, H(key)). They search the feed of `participant`, or all feeds if it is NULL. The
 * entry is valid only during the call. A result other than FC_OK stops the look-up and is returned.
 *
 * They return FC_E_BOUND if one of the limits above cut the results short, FC_E_MISSING while the
 * search index is being rebuilt, FC_E_NOMEM, or the store's errors. */
typedef enum fc_err fc_asset_found(void *ctx, const struct fc_hash *participant,
                                   const struct fc_entry *entry);

/* Finds the entries whose content has one of the `count` hashes, in the order of the hashes. */
enum fc_err fc_asset_index_hashes(struct fc_replica *replica, const struct fc_hash *sha256,
                                  size_t count, const struct fc_hash *participant,
                                  fc_asset_found *each, void *ctx);

/* Finds the entries whose document is about `subject`, except those that have it as their key. */
enum fc_err fc_asset_index_subject(struct fc_replica *replica, struct fc_span subject,
                                   const struct fc_hash *participant, fc_asset_found *each,
                                   void *ctx);

#endif
