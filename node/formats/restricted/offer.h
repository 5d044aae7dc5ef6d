/* Encrypts and decrypts restricted offers. The real entry, including its key and status, is padded
 * and encrypted under a group's key. The result is published as the document of an outer entry,
 * whose feed and key are given by `place`. restricted.h lists the errors of decryption. */
#ifndef FC_NODE_FORMATS_RESTRICTED_OFFER_H
#define FC_NODE_FORMATS_RESTRICTED_OFFER_H

#include "node/formats/restricted/restricted.h"
#include "store/core/record/delta.h"

/* The entry that readers see. Its document is not examined here. */
struct fc_restricted_offer {
    struct fc_span key; /* the real key, which must not be one reserved for encrypted entries */
    struct fc_span media_type;
    enum fc_status status;
    struct fc_span document;
};

/* Encrypts the offer, and appends the outer entry's document to `out`. Returns FC_E_BOUND if the
 * document is too large. Returns FC_E_ARG if the offer's key, media type or status is invalid, or
 * if `place->key` is not the key of a restricted offer. May also return FC_E_NOMEM. */
enum fc_err fc_restricted_offer_seal(const struct fc_restricted_offer *offer,
                                     const struct fc_restricted_place *place,
                                     const struct fc_group_key *key,
                                     const struct fc_restricted_seed *seed, struct fc_buf *out,
                                     struct fc_error *error);

struct fc_restricted_opened {
    struct fc_restricted_offer offer; /* borrows from `plain` */
    size_t key_index;                 /* the key that opened it */
    struct fc_buf plain;
};

/* Decrypts an offer with whichever of `keys` fits. Pass all group keys that the reader has from the
 * entry's participant: ruling one out costs only one SipHash. `opened` is zeroed after an error. */
enum fc_err fc_restricted_offer_open(struct fc_span document,
                                     const struct fc_restricted_place *place,
                                     const struct fc_group_key *keys, size_t key_count,
                                     struct fc_restricted_opened *opened, struct fc_error *error);

/* Wipes and frees the text. */
void fc_restricted_opened_finish(struct fc_restricted_opened *opened);

/* Which of `keys` the offer is encrypted under, without decrypting it. Errors as for opening. */
enum fc_err fc_restricted_offer_find_key(struct fc_span document,
                                         const struct fc_restricted_place *place,
                                         const struct fc_group_key *keys, size_t key_count,
                                         size_t *key_index);

#endif
