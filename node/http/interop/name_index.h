/* Entries by names that no table of the store has. They are worked out when somebody first asks,
 * kept in memory, and kept up with what arrives. For any number of threads at once. */
#ifndef FC_NODE_HTTP_INTEROP_NAME_INDEX_H
#define FC_NODE_HTTP_INTEROP_NAME_INDEX_H

#include "store/base/crypto.h"
#include "store/replica/replica.h"

enum { FC_NAMES_MAX = 8 * 1024 * 1024 }; /* 28 bytes each */

struct fc_name_index;
FC_MUST_USE enum fc_err fc_name_index_create(struct fc_name_index **index);
void fc_name_index_destroy(struct fc_name_index *index); /* NULL is fine */

/* Says what an entry is called, by fc_name_index_add; its errors, those of the store. `content` is
 * valid during the call. */
typedef enum fc_err fc_names_of(void *ctx, struct fc_name_index *index,
                                const struct fc_hash *participant, const struct fc_entry *entry,
                                struct fc_span content);
/* A name is the beginning of a hash of it. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_name_index_add(struct fc_name_index *index, uint64_t name,
                                          const struct fc_hash *key_hash);

/* Reads what is new, until `until_us` of the monotonic clock. `names` is the same each time.
 * FC_E_AGAIN: there is more; store errors, FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_name_index_update(struct fc_name_index *index,
                                             struct fc_replica *replica, uint64_t until_us,
                                             fc_names_of *names, void *ctx);
/* What is held in memory, with what entries were called before they changed. */
size_t fc_name_index_count(struct fc_name_index *index);

/* That an entry had a name once; what is found is looked at. */
struct fc_named {
    struct fc_hash participant;
    uint64_t key; /* the beginning of H(key) */
};
/* The next that had this name; `*at` is 0 before the first. One may come several times. False:
 * there are no more. */
bool fc_name_index_next(struct fc_name_index *index, uint64_t name, uint32_t *at,
                        struct fc_named *out);

/* Calls back for the entries that are there now; what it returns other than FC_OK stops and is
 * returned. Store errors. */
typedef enum fc_err fc_named_entry(void *ctx, const struct fc_hash *participant,
                                   const struct fc_entry *entry);
FC_MUST_USE enum fc_err fc_named_read(struct fc_replica *replica, const struct fc_named *named,
                                      fc_named_entry *each, void *ctx);

#endif
