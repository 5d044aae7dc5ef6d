/* The compiled inline context that each thread keeps between its readers. A reader takes it out and
 * owns it until it is destroyed, so a second reader on the same thread cannot free it. */
#include <pthread.h>
#include <stdlib.h>

#include "store/rdf/jsonld/internal.h"

static pthread_once_t once = PTHREAD_ONCE_INIT;
static pthread_key_t key;
static bool has_key; /* false if creating `key` failed; nothing is kept then */

void fc_ld_inline_context_destroy(struct fc_ld_inline_context *cached)
{
    if (cached)
        fc_arena_finish(&cached->arena);
    free(cached);
}

static void destroy_at_thread_exit(void *cached)
{
    fc_ld_inline_context_destroy(cached);
}

static void create_key(void)
{
    has_key = pthread_key_create(&key, destroy_at_thread_exit) == 0;
}

/* Makes `cached`, which may be NULL, the thread's context, and returns the previous one. If that
 * fails, it returns `cached`. */
static struct fc_ld_inline_context *exchange(struct fc_ld_inline_context *cached)
{
    (void)pthread_once(&once, create_key);
    if (!has_key)
        return cached;
    struct fc_ld_inline_context *previous = pthread_getspecific(key);
    return pthread_setspecific(key, cached) == 0 ? previous : cached;
}

struct fc_ld_inline_context *fc_ld_thread_context_take(void)
{
    return exchange(nullptr);
}

void fc_ld_thread_context_put(struct fc_ld_inline_context *cached)
{
    if (cached)
        fc_ld_inline_context_destroy(exchange(cached));
}
