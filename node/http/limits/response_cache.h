/* Response cache: keeps expensive responses for a few seconds, for when many clients follow the
 * same link or type the same first letters. Thread-safe. */
#ifndef FC_NODE_HTTP_LIMITS_RESPONSE_CACHE_H
#define FC_NODE_HTTP_LIMITS_RESPONSE_CACHE_H

#include "store/util/cache.h"
#include "store/util/crypto.h"

enum {
    FC_RESPONSE_CACHE_BYTES_MAX = 16 * 1024 * 1024,
    FC_ANSWER_BYTES_MAX = 512 * 1024,     /* larger responses are not cached */
    FC_ANSWER_KEPT_US = 10 * 1000 * 1000, /* how long a response stays cached */
};

struct fc_response_cache;

/* `budget` is a memory limit shared with other caches, and may be NULL. Fails only with
 * FC_E_NOMEM. */
enum fc_err fc_response_cache_create(struct fc_cache_budget *budget,
                                     struct fc_response_cache **responses);
void fc_response_cache_destroy(struct fc_response_cache *responses); /* accepts NULL */

/* Records a miss, and returns true if the same key was missed before: a response that is requested
 * only once is not worth caching. `key` is a hash of everything that the response depends on. */
bool fc_response_cache_record_miss(struct fc_response_cache *responses, const struct fc_hash *key);

/* Stores a copy of a response, unless it is empty or too large. `tag` is opaque to the cache, and
 * fc_response_cache_find returns it. */
void fc_response_cache_store(struct fc_response_cache *responses, const struct fc_hash *key,
                             uint64_t now_us, struct fc_span bytes, unsigned tag);

/* Appends the cached response to `bytes`. Returns false if it is not cached, or if memory ran
 * out. */
bool fc_response_cache_find(struct fc_response_cache *responses, const struct fc_hash *key,
                            uint64_t now_us, struct fc_buf *bytes, unsigned *tag);

/* Call periodically to free expired responses. Returns the size of those that remain. */
size_t fc_response_cache_expire(struct fc_response_cache *responses, uint64_t now_us);

#endif
