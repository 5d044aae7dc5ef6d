/* A list entry says where a member's copy of a price list comes from, and when it was last checked.
 * The entries of the list name it with prov:wasDerivedFrom. Assembly does not follow that link, so
 * a check changes only the list entry. */
#ifndef FC_STORE_MODEL_DESCRIPTION_LIST_ENTRY_H
#define FC_STORE_MODEL_DESCRIPTION_LIST_ENTRY_H

#include "store/util/url.h"

#define FC_LIST_KEY_PREFIX "urn:fedcat:list:"
#define FC_LIST_MEDIA_TYPE "application/vnd.fedcat.list+json"

/* The first bytes of a document that a mapping made from a price list. The items of an OfferCatalog
 * or of TMF620 are copied as their provider wrote them, and so begin differently. */
#define FC_LIST_MAPPED_START                                                                       \
    "{\"@context\":{\"sheet\":\"urn:fedcat:sheet:\",\"listed\":\"urn:fedcat:list:\","

enum {
    FC_LIST_KEY_BYTES = sizeof FC_LIST_KEY_PREFIX + 32,
    FC_LIST_MAX_AGE_DAYS = 7, /* the default */
    FC_LIST_MAX_AGE_DAYS_MAX = 366,
    FC_LIST_CLOCK_SKEW_MS = 10 * 60 * 1000, /* a check may be dated this far ahead */
};

/* Writes the key of the list at a URL, which must have no credentials. Returns `out`. */
const char *fc_list_key(const char *url, char out[FC_LIST_KEY_BYTES]);

/* The keys of a list's offers have the same prefix, but a further colon. */
bool fc_is_list_key(const char *iri);

struct fc_list_check {
    uint64_t checked_ms; /* 0 if it has never been read in full */
    uint32_t max_age_days;
    bool is_import; /* it was imported once, and nothing keeps it current */
};

struct fc_list_entry {
    char url[FC_URL_BYTES]; /* without its query */
    struct fc_list_check check;
};

/* Returns false, and a zeroed entry, if the content is not a list entry. */
bool fc_list_entry_read(struct fc_span content, struct fc_list_entry *out);
void fc_list_entry_write(const char *key, const struct fc_list_entry *entry, struct fc_buf *out);

/* Writes the same members into an open JSON object. */
struct fc_json;
void fc_list_entry_members(struct fc_json *json, const char *key,
                           const struct fc_list_entry *entry);

enum fc_list_state { FC_LIST_STALE, FC_LIST_CURRENT, FC_LIST_IMPORTED };

/* Unless `next_change_ms` is NULL, lowers it to the time at which the state changes. */
enum fc_list_state fc_list_state(struct fc_list_check check, uint64_t now_ms,
                                 uint64_t *next_change_ms);

#endif
