/* What searches show of documents, kept for the next search: the same ones are found again and
 * again, and to read one costs more than to find it. By commitment, which says what a content is;
 * within a bound of memory, in which those looked at last stay. */
#ifndef FC_STORE_SEARCH_READ_HIT_CACHE_H
#define FC_STORE_SEARCH_READ_HIT_CACHE_H

#include "store/base/crypto.h"
#include "store/document/document.h"

enum {
    FC_HIT_CACHE_BYTES_MAX = 8 * 1024 * 1024,
    FC_CACHED_HIT_BYTES_MAX = 32 * 1024, /* a larger document is read each time */
};

struct fc_cached_text { /* not the name */
    enum fc_document_tier tier;
    int language;                         /* as of fc_stem */
    char tag[FC_DOCUMENT_LANGUAGE_BYTES]; /* as it is said; may be empty */
    struct fc_span text;
};
struct fc_cached_hit { /* spans with NULL data: the document says nothing */
    struct fc_span name, kind, provider, provider_name, country; /* provider: its identifier */
    int language;                                                /* the document's */
    uint64_t valid_until_ms;                                     /* 0: it does not say */
    const struct fc_cached_text *texts;
    uint32_t text_count;
    const struct fc_document_fact *facts; /* its names in all languages, and what results tell */
    uint32_t fact_count;
};

struct fc_hit_cache;
struct fc_hit_cache *fc_hit_cache_create(void);        /* NULL without memory */
void fc_hit_cache_destroy(struct fc_hit_cache *cache); /* NULL is fine */
/* Borrowed until the next call; NULL: it is not here. */
const struct fc_cached_hit *fc_hit_cache_find(struct fc_hit_cache *cache,
                                              const struct fc_hash *commitment);
/* Reads a document and keeps what it says; one that cannot be read says nothing. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_hit_cache_read(struct fc_hit_cache *cache,
                                          const struct fc_hash *commitment, struct fc_span plain,
                                          const struct fc_cached_hit **cached);
size_t fc_hit_cache_bytes(
    const struct fc_hit_cache *cache); /* what is kept, as counted for the bound */

#endif
