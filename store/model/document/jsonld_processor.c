#include "store/model/document/jsonld_processor.h"

#include <pthread.h>
#include <stdlib.h>

#include "store/rdf/contexts/operator_folder.h"
#include "store/util/append.h"

struct thread_cache {
    struct fc_ld *ld; /* NULL while it is in use */
    /* A hash of the contexts that the node's operator had installed when `ld` was created. If they
     * change, `ld` is discarded, because it may have cached the old ones. */
    uint32_t fingerprint;
};

static pthread_once_t once = PTHREAD_ONCE_INIT;
static pthread_key_t key;
static bool has_key; /* false if creating `key` failed; nothing is cached then */

static void destroy_cache(void *cache)
{
    fc_ld_destroy(((struct thread_cache *)cache)->ld);
    free(cache);
}

static void create_key(void)
{
    has_key = pthread_key_create(&key, destroy_cache) == 0;
}

/* Makes up a context for a version of Gaia-X that this node does not have. Every version defines
 * "gx" as the context's own URL. Returns FC_E_MISSING for any other URL. */
static enum fc_err guess_gaia_x(struct fc_span url, struct fc_buf *text)
{
    static const char start[] = "https://w3id.org/gaia-x/";
    if (!fc_span_begins(url, fc_span_str(start)))
        return FC_E_MISSING;
    if (url.data[url.len - 1] == '#')
        url.len--;
    /* The URL goes into a JSON string unescaped. */
    for (size_t i = sizeof start - 1; i < url.len; i++)
        if (url.data[i] <= ' ' || url.data[i] == '"' || url.data[i] == '\\')
            return FC_E_MISSING;
    fc_buf_text(text, "{\"@context\":{\"gx\":\"");
    fc_buf_append(text, url.data, url.len);
    fc_buf_text(text, "#\"}}");
    return fc_buf_check(text);
}

static enum fc_err load_context(void *contexts, struct fc_span url, struct fc_buf *text)
{
    /* Even with an empty set, fc_contexts_find finds the built-in contexts and the process's
     * snapshot of the operator's contexts. */
    static const struct fc_contexts empty_set = {};
    enum fc_err err = fc_contexts_find(contexts ? contexts : &empty_set, url, text);
    if (err != FC_E_MISSING)
        return err;
    return guess_gaia_x(url, text);
}

enum fc_err fc_processor_ignore_warning(void *ctx, const struct fc_ld_odd *warning)
{
    (void)ctx;
    (void)warning;
    return FC_OK;
}

enum fc_err fc_processor_create(const struct fc_contexts *contexts, struct fc_ld **ld)
{
    const struct fc_ld_options options = {.ctx = (void *)(uintptr_t)contexts,
                                          .load = load_context,
                                          .odd = fc_processor_ignore_warning};
    return fc_ld_create(&options, ld);
}

enum fc_err fc_processor_acquire(struct fc_ld **ld)
{
    const uint32_t fingerprint = fc_contexts_snapshot_fingerprint();
    (void)pthread_once(&once, create_key);
    struct thread_cache *cache = has_key ? pthread_getspecific(key) : nullptr;
    *ld = nullptr;
    if (has_key && !cache) {
        cache = calloc(1, sizeof *cache);
        if (!cache || pthread_setspecific(key, cache) != 0) {
            free(cache);
            return FC_E_NOMEM;
        }
    }

    if (cache) {
        if (cache->fingerprint == fingerprint)
            *ld = cache->ld;
        else
            fc_ld_destroy(cache->ld);
        *cache = (struct thread_cache){nullptr, fingerprint};
    }
    if (*ld)
        return FC_OK;
    return fc_processor_create(nullptr, ld);
}

void fc_processor_release(struct fc_ld *ld)
{
    struct thread_cache *cache = has_key ? pthread_getspecific(key) : nullptr;
    /* fc_ld_lossless_end returns false if the processor has cached too much to be used again. */
    if (cache && fc_ld_lossless_end(ld))
        cache->ld = ld;
    else
        fc_ld_destroy(ld);
}
