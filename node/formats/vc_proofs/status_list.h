/* Status lists: an issuer's bitmap of revoked or suspended credentials, found among the entries and
 * verified. credential_status.h says when a list counts. */
#ifndef FC_NODE_FORMATS_VC_PROOFS_STATUS_LIST_H
#define FC_NODE_FORMATS_VC_PROOFS_STATUS_LIST_H

#include "node/formats/vc_jwt/credential.h"

/* A status list that was found among the entries and verified. */
struct fc_status_list {
    enum fc_standing_gap gap; /* why no valid list was found; 0: one was */
    struct fc_buf bits;
    bool revocation, suspension; /* its purposes */
    bool vouched;                /* the signing key is known to belong to the issuer */
    struct fc_hash key;          /* the hash of the signing key */
    uint64_t since_ms;           /* the start of its validity */
};

/* Where lists are looked up; all members are borrowed. */
struct fc_standing_source {
    void *ctx;
    /* Calls `each` for every active entry with this key, until it returns an error. */
    enum fc_err (*entries)(void *ctx, const char *key,
                           enum fc_err (*each)(void *each_ctx, struct fc_span document),
                           void *each_ctx);
    const struct fc_credential_resolver *resolver; /* for the signers of lists */
    uint64_t now_ms;
};

/* Decodes a list's "encodedList" into an empty buffer, with or without (as in the draft) a
 * Multibase prefix. May return FC_E_FORMAT or FC_E_NOMEM. */
enum fc_err fc_status_list_decode(const char *text, struct fc_buf *bits);

/* Returns the start of a list's validity, or 0 if it states none or the document is no status list.
 * The signature is not checked. */
uint64_t fc_status_list_since_ms(struct fc_span document);

void fc_status_list_finish(struct fc_status_list *list);

/* Finds the issuer's newest list under that URL; if there is none, `list->gap` says why. The caller
 * finishes `list`. May return FC_E_NOMEM or the source's errors. */
enum fc_err fc_status_list_find(const struct fc_standing_source *source, const char *address,
                                const char *issuer, struct fc_status_list *list);

/* Sets `*set` to the bit at `index`, counting from each byte's most significant bit. `suspension`
 * says whether the caller asks about suspension or about revocation. Returns false if the list is
 * not for that purpose, or the index is out of range. */
bool fc_status_list_bit(const struct fc_status_list *list, bool suspension, uint64_t index,
                        bool *set);

#endif
