/* Reads an entry's document: its statements, the description made from them, and a flat summary of
 * that. The document's bytes are never changed. */
#ifndef FC_STORE_MODEL_DESCRIPTION_DOCUMENT_H
#define FC_STORE_MODEL_DESCRIPTION_DOCUMENT_H

#include "store/model/description/description.h"
#include "store/model/description/facts.h"
#include "store/model/description/supplement.h"
#include "store/util/arena.h"
#include "store/util/bytes.h"
#include "store/util/limits.h"

enum {
    FC_DOCUMENT_SUBJECTS_MAX = 64,
    FC_DOCUMENT_LANGUAGE_BYTES = 12,
    FC_LANGUAGE_LIST_BYTES = 128, /* for the tags of a reader's languages, with commas */
    FC_DOCUMENT_TEXT_BYTES_MAX = 1024 * 1024, /* of one document that are indexed */
};

/* What a buyer asks beside the fields of a document (store/model/description/facts.h). */
struct fc_document_fact {
    int field;                                 /* enum fc_document_field */
    char language[FC_DOCUMENT_LANGUAGE_BYTES]; /* of names and descriptions, a tag; else empty */
    char *text;
    struct fc_days days; /* on which it holds; only those of prices are limited */
};

struct fc_document {  /* NUL-terminated UTF-8 owned by the document; NULL where it says nothing */
    char *key;        /* the credential's own id, else its subject's IRI */
    size_t id_bytes;  /* of its own id where that is too long for a key: this is then made of the
                         subject's IRI and the id's hash; else 0 */
    char *media_type; /* as detected: application/ld+json, application/vc+jwt, ... */
    char *kind;       /* service, participant, dataset, data service, resource, did, compliance,
                         credential, other */
    char *format;     /* loire, tagus, dcat, did, json */
    char *name, *description, *provider, *provider_name, *country, *issuer;
    char *terms, *endpoint, *language;
    char *license; /* its own, else those of all its distributions, separated by ", " */
    char *valid_from, *valid_until;
    char **keywords;
    uint32_t keyword_count;
    char **themes;
    uint32_t theme_count;
    char **labels; /* labels and certifications */
    uint32_t label_count;
    char *subjects[FC_DOCUMENT_SUBJECTS_MAX]; /* every subject's IRI */
    uint32_t subject_count;
    char *subject;                  /* the IRI of the one that the document is about */
    struct fc_document_fact *facts; /* with _describe and _show alone; those of a field together */
    uint32_t fact_count;
    const char
        *proof; /* how it is signed: "none", "jwt", "enveloped", "jws-2020", "data-integrity" */
    struct fc_statements statements;
    struct fc_description about; /* the members above are a summary of it */
    struct fc_arena arena;       /* that all of it lies in */
};

/* FC_E_JSON, FC_E_SUBJECT, FC_E_BOUND, FC_E_NOMEM; `fault`, if not NULL, says more. */
enum fc_err fc_document_read(struct fc_span bytes, struct fc_document *out,
                             struct fc_error *fault);
/* The same, but it sets only `key`, `id_bytes`, `media_type` and `proof`. They follow from the JSON
 * as written, so no context is processed and nothing is described. */
enum fc_err fc_document_identify(struct fc_span bytes, struct fc_document *out,
                                 struct fc_error *fault);
/* As fc_document_read, with its facts. */
enum fc_err fc_document_describe(struct fc_span bytes, struct fc_document *out,
                                 struct fc_error *fault);
/* The same of a stored entry, with what belongs to it. `extras` may be NULL, here and below. */
enum fc_err fc_document_describe_with(struct fc_span bytes,
                                      const struct fc_document_extras *extras,
                                      struct fc_document *out);
/* What the index reads: the same of content that is held, which was published elsewhere and may be
 * anything. Duplicate names and a missing key do not matter. `each`, if not NULL, gets the text of
 * all subjects in all languages, FC_DOCUMENT_TEXT_BYTES_MAX of it at most. FC_E_JSON: there is no
 * text in it; FC_E_BOUND, FC_E_NOMEM. */
enum fc_document_tier { /* what a text is to its document, the foremost first */
                        FC_TIER_NAME,
                        FC_TIER_KEYWORD,
                        FC_TIER_PROVIDER,
                        FC_TIER_TEXT,
                        FC_TIER_DETAIL, /* minor texts; in the index also the rest of long ones */
};
enum { FC_TIERS = FC_TIER_DETAIL + 1 };
struct fc_document_text {
    enum fc_document_tier tier;
    const char *language; /* a tag; NULL where it is not said */
    struct fc_span text;  /* valid during the callback */
};
enum fc_err fc_document_index(struct fc_span bytes, struct fc_document *out,
                              void (*each)(void *ctx,
                                           const struct fc_document_text *text),
                              void *ctx);
/* The same, with its facts: what results of searches show. */
enum fc_err fc_document_show(struct fc_span bytes, struct fc_document *out,
                             void (*each)(void *ctx,
                                          const struct fc_document_text *text),
                             void *ctx);
/* The last two again, for a caller that reads many documents (store/model/description/cache.h). Of
 * the summary, the first sets only the key, kind, subject, name, language, provider and its name,
 * format, issuer, country, validity, endpoint, themes and labels. */
struct fc_desc_cache;
enum fc_err fc_document_index_cached(
    struct fc_desc_cache *cache, struct fc_span bytes, const struct fc_document_extras *extras,
    struct fc_document *out, void (*each)(void *ctx, const struct fc_document_text *text), void *ctx);
enum fc_err fc_document_show_cached(
    struct fc_desc_cache *cache, struct fc_span bytes, const struct fc_document_extras *extras,
    struct fc_document *out, void (*each)(void *ctx, const struct fc_document_text *text), void *ctx);
/* As fc_document_read, but of the summary it sets only what fc_document_identify does. For a caller
 * that wants the warnings of many documents. */
enum fc_err fc_document_check(struct fc_desc_cache *cache, struct fc_span bytes,
                              struct fc_document *out, struct fc_error *fault);
void fc_document_finish(struct fc_document *document);

/* Whether entries of this kind have a provider. */
bool fc_document_is_offer(struct fc_span kind);

#endif
