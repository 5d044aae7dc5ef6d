/* Status list: an issuer's bitmap of revoked or suspended credentials, found among the entries and
 * verified (see node/formats/vc_proofs/credential_status.h for when it counts). */
#ifndef FC_NODE_FORMATS_VC_PROOFS_STATUS_LIST_H
#define FC_NODE_FORMATS_VC_PROOFS_STATUS_LIST_H

#include "node/formats/vc_proofs/credential_status.h"

struct fc_status_list {
    enum fc_standing_gap gap; /* why no valid list was found; 0: one was */
    struct fc_buf bits;
    bool revocation, suspension; /* its purposes */
    bool vouched;                /* as in fc_credential_source */
    struct fc_hash key;          /* the signing key */
    uint64_t since_ms;
};
void fc_status_list_finish(struct fc_status_list *list);

/* FC_OK with the issuer's newest list under that URL, or the reason why there is none. FC_E_NOMEM,
 * the source's errors. */
FC_MUST_USE enum fc_err fc_status_list_find(const struct fc_standing_source *source,
                                            const char *address, const char *issuer,
                                            struct fc_status_list *list);
/* False: the list has another purpose, or the index is out of range. */
bool fc_status_list_bit(const struct fc_status_list *list, bool suspension, uint64_t index,
                        bool *set);

#endif
