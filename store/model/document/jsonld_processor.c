#include "store/model/document/jsonld_processor.h"

#include <pthread.h>
#include <stdlib.h>

#include "store/rdf/contexts/operator_folder.h"
#include "store/util/append.h"

struct kept {
    struct fc_ld *ld;     /* NULL while it is in use */
    uint32_t fingerprint; /* of the operator's contexts that it knows */
};

static pthread_once_t once = PTHREAD_ONCE_INIT;
static pthread_key_t key;
static bool has_key; /* without one, nothing is cached */

static void destroy(void *kept)
{
    fc_ld_destroy(((struct kept *)kept)->ld);
    free(kept);
}

static void create_key(void)
{
    has_key = pthread_key_create(&key, destroy) == 0;
}

/* Every version of the Gaia-X context defines "gx" as its own URL. */
static enum fc_err guess_gaia_x(struct fc_span url, struct fc_buf *text)
{
    static const char start[] = "https://w3id.org/gaia-x/";
    if (!fc_span_begins(url, fc_span_str(start)))
        return FC_E_MISSING;
    url.len -= url.data[url.len - 1] == '#';
    for (size_t i = sizeof start - 1; i < url.len; i++)
        if (url.data[i] <= ' ' || url.data[i] == '"' || url.data[i] == '\\')
            return FC_E_MISSING;
    fc_buf_text(text, "{\"@context\":{\"gx\":\"");
    fc_buf_append(text, url.data, url.len);
    fc_buf_text(text, "#\"}}");
    return fc_buf_check(text);
}

static enum fc_err load(void *contexts, struct fc_span url, struct fc_buf *text)
{
    static const struct fc_contexts only_snapshot = {0};
    enum fc_err err = fc_contexts_find(contexts ? contexts : &only_snapshot, url, text);
    return err == FC_E_MISSING ? guess_gaia_x(url, text) : err;
}

enum fc_err fc_processor_ignore(void *ctx, const struct fc_ld_odd *warning)
{
    (void)ctx;
    (void)warning;
    return FC_OK;
}

enum fc_err fc_processor_create(const struct fc_contexts *contexts, struct fc_ld **ld)
{
    const struct fc_ld_options options = {
        .ctx = (void *)(uintptr_t)contexts, .load = load, .odd = fc_processor_ignore};
    return fc_ld_create(&options, ld);
}

enum fc_err fc_processor_take(struct fc_ld **ld)
{
    const uint32_t fingerprint = fc_contexts_snapshot_fingerprint();
    (void)pthread_once(&once, create_key);
    struct kept *kept = has_key ? pthread_getspecific(key) : NULL;
    *ld = NULL;
    if (has_key && !kept) {
        kept = calloc(1, sizeof *kept);
        if (!kept || pthread_setspecific(key, kept) != 0) {
            free(kept);
            return FC_E_NOMEM;
        }
    }
    if (kept && kept->fingerprint == fingerprint)
        *ld = kept->ld;
    else if (kept)
        fc_ld_destroy(kept->ld);
    if (kept)
        *kept = (struct kept){NULL, fingerprint};
    return *ld ? FC_OK : fc_processor_create(NULL, ld);
}

void fc_processor_give_back(struct fc_ld *ld)
{
    struct kept *kept = has_key ? pthread_getspecific(key) : NULL;
    if (kept && fc_ld_lossless_end(ld))
        kept->ld = ld;
    else
        fc_ld_destroy(ld);
}
