/* Hit cache: the fields that a list of results shows, for recently found documents. The same hits
 * recur, and parsing one costs more than finding it.
 *
 * The key is the entry's commitment, the hash that identifies its content. An entry may also take
 * statements from entries that it links to, such as its provider's; these are its "supplement". The
 * key is then a hash that covers the linked entries too. */
#ifndef FC_STORE_SEARCH_READ_HIT_CACHE_H
#define FC_STORE_SEARCH_READ_HIT_CACHE_H

#include "store/model/description/document.h"
#include "store/util/cache.h"
#include "store/util/crypto.h"

enum {
    FC_HIT_CACHE_BYTES_MAX = 16 * 1024 * 1024,
    FC_CACHED_HIT_BYTES_MAX = 32 * 1024, /* a larger document is read each time */
};

/* One of a document's searchable texts. */
struct fc_cached_text {
    enum fc_document_tier tier;           /* its field: name, keyword, and so on */
    int language;                         /* the stemmer's number for its language */
    char tag[FC_DOCUMENT_LANGUAGE_BYTES]; /* the language tag as written; may be empty */
    struct fc_span text;
};

/* A span has NULL data if the document lacks that field. */
struct fc_cached_hit {
    struct fc_span name, kind, provider, provider_name, country; /* `provider` is an identifier */
    int language;                                                /* the document's */
    char tag[FC_DOCUMENT_LANGUAGE_BYTES]; /* of that language; may be empty */
    uint64_t valid_until_ms;              /* 0 if not specified */
    const struct fc_cached_text *texts;
    uint32_t text_count;
    /* Single values of the document, each with its field: its names in all languages, and the other
     * values that results show. Prices are there for every period. */
    const struct fc_document_fact *facts;
    uint32_t fact_count;
    /* Whether `provider_name` and `country` come from the provider's own entry, and not from this
     * document. */
    bool name_is_linked, country_is_linked;
    struct fc_span card; /* its dates, licences and formats, packed (card.h) */
};

struct fc_hit_cache;

/* Returns NULL if out of memory. */
struct fc_hit_cache *fc_hit_cache_create(struct fc_cache_budget *budget);
void fc_hit_cache_destroy(struct fc_hit_cache *cache); /* NULL is fine */

/* Returns NULL on a miss. A hit is borrowed until the next call. */
const struct fc_cached_hit *fc_hit_cache_find(struct fc_hit_cache *cache,
                                              const struct fc_hash *key);
void fc_hit_cache_prefetch(const struct fc_hit_cache *cache, const struct fc_hash *key);

/* Parses the uncompressed document `plain` with its extras (or NULL), caches the fields under
 * `key`, and points `*cached` at them. An unreadable document gives empty fields. Fails with
 * FC_E_NOMEM. */
enum fc_err fc_hit_cache_read(struct fc_hit_cache *cache, const struct fc_hash *key,
                              struct fc_span plain, const struct fc_document_extras *extras,
                              const struct fc_cached_hit **cached);
size_t fc_hit_cache_bytes(const struct fc_hit_cache *cache); /* as counted against the limit */

#endif
