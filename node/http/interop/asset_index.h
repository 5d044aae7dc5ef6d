/* Finds entries by the XFSC catalogue's secondary identifiers, the SHA-256 of the content and the
 * IRI of the document's subject, in the search index. */
#ifndef FC_NODE_HTTP_INTEROP_ASSET_INDEX_H
#define FC_NODE_HTTP_INTEROP_ASSET_INDEX_H

#include "node/http/server/http.h"

enum {
    FC_ASSETS_FOUND_MAX = 1000,                  /* per identifier */
    FC_ASSETS_READ_BYTES_MAX = 64 * 1024 * 1024, /* of documents, for a look-up or a list */
};

/* True: the search index is being rebuilt, the request is younger than `patience_ms`, and it goes
 * on with `again` in a moment. */
bool fc_asset_index_waits(struct fc_http_call *call, struct fc_replica *replica,
                          uint64_t patience_ms, fc_http_handler *again);

/* Look-ups call back in (participant, H(key)) order for the visible entries that have the
 * identifier, in one participant's feed (NULL: in all feeds). A result other than FC_OK from `each`
 * stops the look-up and is returned. FC_E_BOUND: only the first FC_ASSETS_FOUND_MAX of an
 * identifier were reported, or their documents were too large; FC_E_MISSING: the search index is
 * being rebuilt; store errors, FC_E_NOMEM. */
typedef enum fc_err fc_asset_found(void *ctx, const struct fc_hash *participant,
                                   const struct fc_entry *entry);
/* Reports one hash after another. */
FC_MUST_USE enum fc_err fc_asset_index_hashes(struct fc_replica *replica,
                                              const struct fc_hash *sha256, size_t count,
                                              const struct fc_hash *participant,
                                              fc_asset_found *each, void *ctx);
/* Finds the entries about `subject` whose own id differs. */
FC_MUST_USE enum fc_err fc_asset_index_subject(struct fc_replica *replica, struct fc_span subject,
                                               const struct fc_hash *participant,
                                               fc_asset_found *each, void *ctx);

#endif
