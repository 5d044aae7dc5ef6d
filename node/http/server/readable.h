/* What one caller may read: the public replica and, for a signed-in reader, private views with the
 * decrypted restricted offers. Handlers get it from fc_http_readable (views.h). */
#ifndef FC_NODE_HTTP_SERVER_READABLE_H
#define FC_NODE_HTTP_SERVER_READABLE_H

#include "store/search/run/query.h"

struct fc_readable {
    struct fc_replica *replica;
    struct fc_replica *const *views;
    size_t view_count;
};

/* Like fc_replica_entry. `*from` is the replica that has the entry and its content: the public
 * one, or else the first view whose copy is current. */
FC_MUST_USE enum fc_err fc_readable_entry(const struct fc_readable *readable,
                                          const struct fc_hash *participant,
                                          const struct fc_hash *key_hash, struct fc_buf *hold,
                                          struct fc_entry *entry, struct fc_replica **from);

/* Like fc_precedence_holders; each participant is reported once. */
typedef enum fc_err fc_readable_holder(void *ctx, struct fc_replica *from,
                                       const struct fc_hash *participant,
                                       const struct fc_entry *entry);
FC_MUST_USE enum fc_err fc_readable_holders(const struct fc_readable *readable,
                                            const struct fc_hash *key_hash,
                                            fc_readable_holder *each, void *ctx);

/* The least key hash above `after` (NULL: the least of all) that a view has for this participant.
 * FC_E_MISSING: there is none; store errors. */
FC_MUST_USE enum fc_err fc_readable_next_restricted(const struct fc_readable *readable,
                                                    const struct fc_hash *participant,
                                                    const struct fc_hash *after,
                                                    struct fc_hash *next);

/* The stored, encrypted entry of an offer in the view `from`. FC_E_MISSING, store errors. */
FC_MUST_USE enum fc_err fc_readable_encrypted(const struct fc_readable *readable,
                                              struct fc_replica *from,
                                              const struct fc_hash *participant,
                                              const struct fc_hash *key_hash, struct fc_buf *hold,
                                              struct fc_entry *encrypted);
/* The reverse: the hash of the real key. False: the caller cannot read this entry's offer. */
bool fc_readable_decrypted(const struct fc_readable *readable, const struct fc_hash *participant,
                           const struct fc_hash *encrypted_hash, struct fc_hash *key_hash);

/* fc_query_run_with. */
FC_MUST_USE enum fc_err fc_readable_search(const struct fc_readable *readable,
                                           const struct fc_query *query,
                                           struct fc_query_result **result);

#endif
