/* Response cache: keeps expensive responses for a few seconds, for when many clients follow the
 * same link or type the same first letters. Thread-safe. */
#ifndef FC_NODE_HTTP_LIMITS_RESPONSE_CACHE_H
#define FC_NODE_HTTP_LIMITS_RESPONSE_CACHE_H

#include "store/util/cache.h"
#include "store/util/crypto.h"

enum {
    FC_RESPONSE_CACHE_BYTES_MAX = 16 * 1024 * 1024,
    FC_ANSWER_BYTES_MAX = 512 * 1024, /* larger responses are not cached */
    FC_ANSWER_KEPT_US = 10 * 1000 * 1000,
};

struct fc_response_cache;
/* `budget` may be NULL. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_response_cache_create(struct fc_cache_budget *budget,
                                                 struct fc_response_cache **answers);
void fc_response_cache_destroy(struct fc_response_cache *answers); /* NULL is fine */

/* `question` is a hash of everything that the response depends on. Records a miss and returns
 * whether it is a repeated one: a response that is requested only once is not worth caching. */
bool fc_response_cache_asked(struct fc_response_cache *answers, const struct fc_hash *question);
/* `form` is a tag that the caller defines. */
void fc_response_cache_keep(struct fc_response_cache *answers, const struct fc_hash *question,
                            uint64_t now_us, struct fc_span bytes, unsigned form);
/* Appends the cached response. False: it is not cached, or memory ran out. */
bool fc_response_cache_find(struct fc_response_cache *answers, const struct fc_hash *question,
                            uint64_t now_us, struct fc_buf *bytes, unsigned *form);
/* Call periodically to free expired responses. Returns the size of those that remain. */
size_t fc_response_cache_expire(struct fc_response_cache *answers, uint64_t now_us);

#endif
