#include "store/document/processor.h"

#include <pthread.h>

static pthread_once_t once = PTHREAD_ONCE_INIT;
static pthread_key_t key;
static bool has_key; /* without one, nothing is cached */

static void destroy(void *ld)
{
    fc_ld_destroy(ld);
}

static void create_key(void)
{
    has_key = pthread_key_create(&key, destroy) == 0;
}

static enum fc_err load(void *contexts, struct fc_span url, struct fc_buf *text)
{
    return fc_contexts_find(contexts, url, text);
}

static enum fc_err ignore(void *ctx, const struct fc_ld_odd *warning)
{
    (void)ctx;
    (void)warning;
    return FC_OK;
}

enum fc_err fc_processor_create(const struct fc_contexts *contexts, struct fc_ld **ld)
{
    const struct fc_ld_options options = {
        .ctx = (void *)(uintptr_t)contexts, .load = load, .odd = ignore};
    return fc_ld_create(&options, ld);
}

enum fc_err fc_processor_take(struct fc_ld **ld)
{
    (void)pthread_once(&once, create_key);
    *ld = has_key ? pthread_getspecific(key) : NULL;
    if (!*ld) {
        return fc_processor_create(NULL, ld);
    }
    (void)pthread_setspecific(key, NULL); /* cannot fail: the thread has the slot */
    return FC_OK;
}

void fc_processor_give_back(struct fc_ld *ld)
{
    if (!has_key || fc_ld_lossless_is_full(ld) || pthread_setspecific(key, ld) != 0) {
        fc_ld_destroy(ld);
    }
}
