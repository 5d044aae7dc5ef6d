/* The keys of restricted offers, groups and reading keys (protocol.md, "Restricted offers").
 * They are ordinary entries to the store; the key alone tells them from all others. */
#ifndef FC_STORE_CORE_RECORD_RESTRICTED_H
#define FC_STORE_CORE_RECORD_RESTRICTED_H

#include "store/util/bytes.h"

/* Each prefix is followed by exactly FC_RESTRICTED_ID_CHARS characters of base64url. */
#define FC_RESTRICTED_OFFER_PREFIX "urn:fedcat:restricted:"
#define FC_RESTRICTED_GROUP_PREFIX "urn:fedcat:group:"
#define FC_READING_KEY_ENTRY       "urn:fedcat:reading-key"
enum { FC_RESTRICTED_ID_CHARS = 22 };

#define FC_RESTRICTED_MEDIA_TYPE  "application/jose+json" /* of offers and groups */
#define FC_READING_KEY_MEDIA_TYPE "application/jwk+json"

enum fc_restricted_kind {
    FC_RESTRICTED_NONE, /* any other entry */
    FC_RESTRICTED_OFFER,
    FC_RESTRICTED_GROUP,
    FC_RESTRICTED_READING_KEY,
};

enum fc_restricted_kind fc_restricted_kind(struct fc_span key);

/* "offer", "group" or "reading-key"; NULL for FC_RESTRICTED_NONE. */
const char *fc_restricted_kind_name(enum fc_restricted_kind kind);

/* Whether the key is of any of the three kinds, none of which is a public offer. */
static inline bool fc_restricted_is(struct fc_span key)
{
    return fc_restricted_kind(key) != FC_RESTRICTED_NONE;
}

#endif
