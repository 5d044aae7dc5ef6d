/* Answers that were dear to make, kept for whoever asks the same in the next seconds: a crowd
 * follows one link, or types the same first letters.
 *
 * Those that were kept first go first. Safe across threads. */
#ifndef FC_NODE_HTTP_LIMITS_RESPONSE_CACHE_H
#define FC_NODE_HTTP_LIMITS_RESPONSE_CACHE_H

#include "store/base/crypto.h"

enum {
    FC_RESPONSE_CACHE_BYTES_MAX = 16 * 1024 * 1024,
    FC_ANSWER_BYTES_MAX = 512 * 1024, /* a larger one is made each time */
    FC_ANSWER_KEPT_US = 10 * 1000 * 1000,
};

struct fc_response_cache;
FC_MUST_USE enum fc_err fc_response_cache_create(
    struct fc_response_cache **answers);                           /* FC_E_NOMEM */
void fc_response_cache_destroy(struct fc_response_cache *answers); /* NULL is fine */

/* A `question` is a hash of all that its answer follows from. Notes that one was not found, and
 * says whether that is so not for the first time: what is asked once is not worth keeping. */
bool fc_response_cache_asked(struct fc_response_cache *answers, const struct fc_hash *question);
/* `form` is the caller's. */
void fc_response_cache_keep(struct fc_response_cache *answers, const struct fc_hash *question,
                            uint64_t now_us, struct fc_span bytes, unsigned form);
/* Appends it. False: it is not kept, or there is no memory for it. */
bool fc_response_cache_find(struct fc_response_cache *answers, const struct fc_hash *question,
                            uint64_t now_us, struct fc_buf *bytes, unsigned *form);
/* Now and then, for the memory of those that are too old. Returns how much is held still. */
size_t fc_response_cache_expire(struct fc_response_cache *answers, uint64_t now_us);

#endif
