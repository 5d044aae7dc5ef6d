/* Restricted offers: an entry, padded and encrypted under a group's key. */
#ifndef FC_NODE_FORMATS_RESTRICTED_OFFER_H
#define FC_NODE_FORMATS_RESTRICTED_OFFER_H

#include "node/formats/restricted/restricted.h"
#include "store/core/record/delta.h"

/* The entry that readers see. Its document is not examined here. */
struct fc_restricted_offer {
    struct fc_span key; /* the real key; never one for which fc_restricted_is() holds */
    struct fc_span media_type;
    enum fc_status status;
    struct fc_span document;
};

/* Appends the document of the outer entry. FC_E_BOUND; FC_E_ARG (an invalid key, media type or
 * status, a place that is not an offer's); FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_restricted_offer_seal(const struct fc_restricted_offer *offer,
                                                 const struct fc_restricted_place *place,
                                                 const struct fc_group_key *key,
                                                 const struct fc_restricted_seed *seed,
                                                 struct fc_buf *out, struct fc_error *error);

struct fc_restricted_opened {
    struct fc_restricted_offer offer; /* borrows from `plain` */
    size_t key_index;                 /* the key that opened it */
    struct fc_buf plain;
};

/* `keys` are those of all groups of the entry's participant that the reader has opened; ruling one
 * out costs one SipHash. `opened` is zero after an error. */
FC_MUST_USE enum fc_err fc_restricted_offer_open(struct fc_span document,
                                                 const struct fc_restricted_place *place,
                                                 const struct fc_group_key *keys, size_t key_count,
                                                 struct fc_restricted_opened *opened,
                                                 struct fc_error *error);

/* Wipes and frees the text. */
void fc_restricted_opened_finish(struct fc_restricted_opened *opened);

/* Which of `keys` the offer is encrypted under, without decrypting it. Errors as for opening. */
FC_MUST_USE enum fc_err fc_restricted_offer_find_key(struct fc_span document,
                                                     const struct fc_restricted_place *place,
                                                     const struct fc_group_key *keys,
                                                     size_t key_count, size_t *key_index);

#endif
