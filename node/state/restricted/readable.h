/* Lookups across everything that one caller may read: the public replica and, for a signed-in
 * reader, private views. Handlers get a struct fc_readable from fc_http_readable (views.h).
 *
 * The public replica holds a restricted offer only as an encrypted ("outer") entry, whose entry key
 * hides the real one. A private view is a separate replica that holds the decrypted ("inner")
 * offers under their real entry keys. It is unrelated to a node's view of its peers. A view can lag
 * behind, so its copy of an offer counts only while the encrypted entry is unchanged. */
#ifndef FC_NODE_STATE_RESTRICTED_READABLE_H
#define FC_NODE_STATE_RESTRICTED_READABLE_H

#include "store/search/run/query.h"

struct fc_readable {
    struct fc_replica *replica; /* the public replica */
    struct fc_replica *const *views;
    size_t view_count;
};

/* Looks up an entry like fc_replica_entry; `*entry` points into `entry_buf`. `*from` is set to the
 * replica that has the entry and its content: the public one, or else the first view whose copy is
 * current. */
enum fc_err fc_readable_entry(const struct fc_readable *readable, const struct fc_hash *participant,
                              const struct fc_hash *key_hash, struct fc_buf *entry_buf,
                              struct fc_entry *entry, struct fc_replica **from);

/* Receives one participant's entry. `from` is the replica that contains it. */
typedef enum fc_err fc_readable_holder_fn(void *ctx, struct fc_replica *from,
                                          const struct fc_hash *participant,
                                          const struct fc_entry *entry);

/* Calls `each` once for every participant that has an entry with this key, like
 * fc_precedence_holders, but including the views. */
enum fc_err fc_readable_holders(const struct fc_readable *readable, const struct fc_hash *key_hash,
                                fc_readable_holder_fn *each, void *ctx);

/* For listing a participant's restricted offers in order: finds the smallest key hash above `after`
 * in any view. Pass NULL to get the first. Returns FC_E_MISSING if there is none, or the store's
 * errors. */
enum fc_err fc_readable_next_restricted(const struct fc_readable *readable,
                                        const struct fc_hash *participant,
                                        const struct fc_hash *after, struct fc_hash *next);

/* Finds the encrypted entry in the public replica that an offer in the view `from` was decrypted
 * from. Returns FC_E_MISSING or the store's errors. */
enum fc_err fc_readable_encrypted(const struct fc_readable *readable, struct fc_replica *from,
                                  const struct fc_hash *participant, const struct fc_hash *key_hash,
                                  struct fc_buf *entry_buf, struct fc_entry *encrypted);

/* The reverse: finds the hash of an offer's real key from that of its encrypted entry. Returns
 * false if the caller cannot read the offer. */
bool fc_readable_decrypted(const struct fc_readable *readable, const struct fc_hash *participant,
                           const struct fc_hash *encrypted_hash, struct fc_hash *key_hash);

/* Searches the public replica and the views together; see fc_query_run_with. */
enum fc_err fc_readable_search(const struct fc_readable *readable, const struct fc_query *query,
                               struct fc_query_result **result);

#endif
