/* Which policies several datasets have. People give the policy of all that they offer one
 * identifier, and in the protocol an offer belongs to one dataset: such an identifier is no
 * offer's, unless it is named after the dataset, as <its id>#policy is. Identifiers that one
 * dataset has alone stay what they are, since its provider may know the offer by nothing else. */
#ifndef FC_NODE_HTTP_DSP_SHARING_H
#define FC_NODE_HTTP_DSP_SHARING_H

#include "node/formats/dsp/known.h"
#include "node/http/interop/name_index.h"

struct fc_dsp_sharing {
    struct fc_name_index *index; /* fc_interop_policy_index; NULL: nobody is asked */
    struct fc_replica *replica;
    struct fc_dsp_known *known;
    uint64_t until_us; /* of the monotonic clock: for as long, what is new may be read */
    bool waits;        /* until all has been read; else what is known by then counts */

    bool read;
    enum fc_err err; /* FC_E_AGAIN: it waits, and what was written meanwhile is not right;
                      * store errors, FC_E_NOMEM */
    uint64_t policy, elsewhere; /* the last that was found, and a dataset that has it */
};

/* What struct fc_dsp_look asks, with the above as its context. */
bool fc_dsp_shares(void *sharing, const struct fc_entry *entry, const char *policy, bool kept);

#endif
