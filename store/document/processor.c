#include "store/document/processor.h"

#include <pthread.h>

#include "store/base/append.h"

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

/* Every version of the Gaia-X context defines "gx" as its own URL. */
static enum fc_err guess_gaia_x(struct fc_span url, struct fc_buf *text)
{
    static const char start[] = "https://w3id.org/gaia-x/";
    if (!fc_span_begins(url, fc_span_str(start))) {
        return FC_E_MISSING;
    }
    url.len -= url.data[url.len - 1] == '#';
    for (size_t i = sizeof start - 1; i < url.len; i++) {
        if (url.data[i] <= ' ' || url.data[i] == '"' || url.data[i] == '\\') {
            return FC_E_MISSING;
        }
    }
    fc_buf_text(text, "{\"@context\":{\"gx\":\"");
    fc_buf_append(text, url.data, url.len);
    fc_buf_text(text, "#\"}}");
    return fc_buf_check(text);
}

static enum fc_err load(void *contexts, struct fc_span url, struct fc_buf *text)
{
    enum fc_err err = fc_contexts_find(contexts, url, text);
    return err == FC_E_MISSING ? guess_gaia_x(url, text) : err;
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
