/* Types and limits that restricted offers and groups share (protocol.md, "Restricted offers").
 *
 * All functions of this folder are pure and thread-safe. Those that encrypt take a seed of fresh,
 * secret random bytes, and append to `out` only on success. Those that open an entry return:
 * - FC_E_DENIED if it is not encrypted to the given keys (the normal case for a non-reader);
 * - FC_E_FORMAT if it is malformed;
 * - FC_E_SIGNATURE if it is damaged, or was copied from another participant or entry;
 * - FC_E_NOMEM, the only error that may not recur for the same input.
 *
 * Error texts contain nothing that was decrypted, and `error` may be NULL everywhere. */
#ifndef FC_NODE_FORMATS_RESTRICTED_RESTRICTED_H
#define FC_NODE_FORMATS_RESTRICTED_RESTRICTED_H

#include "store/core/record/restricted.h"
#include "store/util/crypto.h"

enum {
    FC_RESTRICTED_MEMBERS_MAX = 4096, /* of a group, including its provider */
    FC_RESTRICTED_KEYS_MAX = 4096,    /* current and older keys of a group */
    FC_RESTRICTED_NAME_BYTES_MAX = 128,
    FC_RESTRICTED_DOCUMENT_BYTES_MAX = 512 * 1024,
};

/* Each of these three is made by filling it with random bytes. Wipe it after use. */
struct fc_restricted_seed {
    uint8_t b[32];
};

struct fc_naming_secret { /* a provider's secret from which its entry keys are derived */
    uint8_t b[32];
};

struct fc_group_key {
    uint8_t wrap[32]; /* wraps each offer's content key (A256KW) */
    uint8_t hint[16]; /* keys the hash that gives each offer's key id (`kid`) */
};

/* Where an encrypted entry is stored. A copy of it in any other place cannot be opened. */
struct fc_restricted_place {
    struct fc_hash participant;
    struct fc_span key;
};

/* The key of an encrypted entry, NUL-terminated. */
struct fc_restricted_id {
    char text[sizeof FC_RESTRICTED_OFFER_PREFIX + FC_RESTRICTED_ID_CHARS];
};

/* These derive the key under which an encrypted offer or group is published. The result is stable,
 * but looks random to anybody without the secret. `key_hash` is the 32 bytes that fc_key_hash
 * returns for the offer's real key.
 *
 * An offer's id does not depend on its group. So if a provider uses one secret for all groups,
 * publishing an offer for another group replaces the earlier entry. */
struct fc_restricted_id fc_restricted_offer_id(const struct fc_naming_secret *secret,
                                               struct fc_span key_hash);
struct fc_restricted_id fc_restricted_group_id(const struct fc_naming_secret *secret,
                                               struct fc_span name);

#endif
