/* In-memory secondary index: finds entries by names that the store does not index. It is built on
 * first use and updated as entries arrive. Thread-safe. */
#ifndef FC_NODE_HTTP_INTEROP_NAME_INDEX_H
#define FC_NODE_HTTP_INTEROP_NAME_INDEX_H

#include "store/core/replica/replica.h"
#include "store/util/crypto.h"

enum { FC_NAMES_MAX = 8 * 1024 * 1024 }; /* at most 40 bytes each */

struct fc_name_index;
/* FC_E_NOMEM, FC_E_IO: no entropy. */
FC_MUST_USE enum fc_err fc_name_index_create(struct fc_name_index **index);
void fc_name_index_destroy(struct fc_name_index *index); /* NULL is fine */

/* Reports an entry's names with fc_name_index_add, and returns its errors or store errors.
 * `content` is valid during the call. */
typedef enum fc_err fc_names_of(void *ctx, struct fc_name_index *index,
                                const struct fc_hash *participant, const struct fc_entry *entry,
                                struct fc_span content);
/* A name is given as a hash prefix. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_name_index_add(struct fc_name_index *index, uint64_t name,
                                          const struct fc_hash *key_hash);

/* Indexes new entries until the monotonic time `until_us`. `names` must be the same in every call.
 * FC_E_AGAIN: more remain; store errors, FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_name_index_update(struct fc_name_index *index,
                                             struct fc_replica *replica, uint64_t until_us,
                                             fc_names_of *names, void *ctx);

/* An entry that had a name at some time; the caller must verify it. */
struct fc_named {
    struct fc_hash participant;
    uint64_t key; /* prefix of H(key) */
};
/* The next candidate for this name, possibly a duplicate; start with `*at` 0. False: there are no
 * more. */
bool fc_name_index_next(struct fc_name_index *index, uint64_t name, uint32_t *at,
                        struct fc_named *out);

/* Calls back for the matching entries that still exist. A result other than FC_OK stops and is
 * returned. Store errors. */
typedef enum fc_err fc_named_entry(void *ctx, const struct fc_hash *participant,
                                   const struct fc_entry *entry);
FC_MUST_USE enum fc_err fc_named_read(struct fc_replica *replica, const struct fc_named *named,
                                      fc_named_entry *each, void *ctx);

#endif
