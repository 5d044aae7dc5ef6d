/* Callbacks for checking the credentials of trusted issuers. They need a signature library or zlib,
 * which `store` does not link, so the node supplies them (node/formats/vc_proofs/issuer_checks.h).
 * They read no clock, and are thread-safe. */
#ifndef FC_STORE_DERIVED_OFFERS_CHECKS_H
#define FC_STORE_DERIVED_OFFERS_CHECKS_H

#include "store/derived/offers/issuers/issuers.h"

struct fc_issuer_checks {
    /* Verifies that one of the issuer's keys signed the credential, and reads its period of
     * validity, in which 0 means unbounded. Returns FC_E_SIGNATURE or FC_E_NOMEM on failure. */
    enum fc_err (*verify)(struct fc_span credential, const struct fc_issuer *issuer,
                          uint64_t *from_ms, uint64_t *until_ms);
    /* Decodes a status list and appends its bits. Returns FC_E_FORMAT or FC_E_NOMEM on failure. */
    enum fc_err (*decode_list)(const char *encoded, struct fc_buf *bits);
    /* Returns whether the identifier `id` belongs to the participant whose certificate states the
     * DID or URL `certified`. */
    bool (*speaks_for)(struct fc_span certified, const char *id);
};

#endif
