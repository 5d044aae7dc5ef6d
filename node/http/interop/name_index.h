/* An in-memory index that finds entries by identifiers which the store does not index. Such an
 * identifier is called a "name" here. The caller decides what the names of an entry are, and passes
 * each one as 64 bits of its hash.
 *
 * For a look-up, first call fc_name_index_update to index the entries that have arrived since the
 * last time. Then get candidates from fc_name_index_next, and read each with
 * fc_name_index_read_candidate. Old names stay in the index when an entry changes, so the caller
 * must check that the entry still has the name. Thread-safe. */
#ifndef FC_NODE_HTTP_INTEROP_NAME_INDEX_H
#define FC_NODE_HTTP_INTEROP_NAME_INDEX_H

#include "store/core/replica/replica.h"
#include "store/index/analyser/access_marks.h"
#include "store/util/crypto.h"

/* The most names that the index holds; further ones are ignored. Each takes at most 40 bytes of
 * memory. */
enum { FC_NAMES_MAX = 8 * 1024 * 1024 };

struct fc_name_index;

/* Returns FC_E_NOMEM, or FC_E_IO if the system has no entropy. */
enum fc_err fc_name_index_create(struct fc_name_index **index);
void fc_name_index_destroy(struct fc_name_index *index); /* NULL is fine */

/* Called during an update for each new entry, to add its names with fc_name_index_add. Returns the
 * errors of that function or of the store. `content` is valid only during the call. */
typedef enum fc_err fc_name_index_extractor(void *ctx, struct fc_name_index *index,
                                            const struct fc_hash *participant,
                                            const struct fc_entry *entry, struct fc_span content);

/* Adds a name of the entry that is being indexed; only the callback above may call it. `name` is 64
 * bits of the name's hash. Returns FC_E_NOMEM on failure. */
enum fc_err fc_name_index_add(struct fc_name_index *index, uint64_t name,
                              const struct fc_hash *key_hash);

/* Indexes new entries until the monotonic time `until_us`. `names` must be the same in every call.
 * Returns FC_E_AGAIN if more remain, FC_E_NOMEM, or the store's errors. */
enum fc_err fc_name_index_update(struct fc_name_index *index, struct fc_replica *replica,
                                 uint64_t until_us, fc_name_index_extractor *names, void *ctx);

/* The same, but reads only the visible entries that have a mark in the search index, and can also
 * return the errors of a search. An index is always updated by the same one of these functions. */
enum fc_err fc_name_index_update_marked(struct fc_name_index *index, struct fc_replica *replica,
                                        enum fc_access_mark mark, uint64_t until_us,
                                        fc_name_index_extractor *names, void *ctx);

/* An entry that had a name at some time; the caller must verify it. */
struct fc_name_index_candidate {
    struct fc_hash participant;
    uint64_t key_prefix; /* the first 8 bytes of H(key), big-endian */
};

/* Gets the next candidate for a name, which may be a duplicate. Set `*cursor` to 0 before the first
 * call. Returns false when there are no more. */
bool fc_name_index_next(struct fc_name_index *index, uint64_t name, uint32_t *cursor,
                        struct fc_name_index_candidate *out);

typedef enum fc_err fc_name_index_visitor(void *ctx, const struct fc_hash *participant,
                                          const struct fc_entry *entry);

/* Calls `each` for the existing entries that match the candidate. A result other than FC_OK stops
 * the iteration and is returned, as are the store's errors. */
enum fc_err fc_name_index_read_candidate(struct fc_replica *replica,
                                         const struct fc_name_index_candidate *candidate,
                                         fc_name_index_visitor *each, void *ctx);

#endif
