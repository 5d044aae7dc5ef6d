/* A list in which an issuer marks the credentials that it took back, found among the entries and
 * checked (node/formats/vc_proofs/credential_status.h says when it counts). */
#ifndef FC_NODE_FORMATS_VC_PROOFS_STATUS_LIST_H
#define FC_NODE_FORMATS_VC_PROOFS_STATUS_LIST_H

#include "node/formats/vc_proofs/credential_status.h"

struct fc_status_list {
    enum fc_standing_gap gap; /* why there is none that counts; 0: there is one */
    struct fc_buf bits;
    bool revocation, suspension; /* what it is for */
    bool vouched;                /* as fc_credential_source has it */
    struct fc_hash key;          /* that signed it */
    uint64_t since_ms;
};
void fc_status_list_finish(struct fc_status_list *list);

/* FC_OK with the newest list of the issuer's under that address, or why there is none. FC_E_NOMEM,
 * the source's errors. */
FC_MUST_USE enum fc_err fc_status_list_find(const struct fc_standing_source *source,
                                            const char *address, const char *issuer,
                                            struct fc_status_list *list);
/* False: it is for something else, or has no such place. */
bool fc_status_list_bit(const struct fc_status_list *list, bool suspension, uint64_t index,
                        bool *set);

#endif
