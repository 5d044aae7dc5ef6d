/* Detection of policy ids that several datasets share. Publishers often use one policy id for
 * everything, but in the protocol an offer belongs to one dataset. A shared id is therefore not
 * used as an offer id, unless it is derived from the dataset's, like <id>#policy. An id that only
 * one dataset uses is kept, since the provider may know the offer by no other. */
#ifndef FC_NODE_HTTP_DSP_SHARED_POLICY_IDS_H
#define FC_NODE_HTTP_DSP_SHARED_POLICY_IDS_H

#include "node/http/interop/name_index.h"
#include "node/http/server/readable.h"

struct fc_dsp_sharing {
    struct fc_name_index *index; /* fc_interop_policy_index; NULL: no detection */
    struct fc_replica *replica;
    uint64_t until_us;               /* monotonic deadline for updating the index */
    bool waits;                      /* wait for a complete index; else use it as it is */
    struct fc_replica *const *views; /* a reader's, as in struct fc_readable */
    size_t view_count;

    bool read;
    enum fc_err err; /* FC_E_AGAIN: still waiting, discard the output; store errors, FC_E_NOMEM */
    uint64_t policy, elsewhere; /* the last shared id found, and a dataset that has it */
    struct {
        struct fc_name_index *index; /* for this request only */
        bool read;
    } of_views[FC_QUERY_VIEWS_MAX];
};
/* Sets `replica` and the views. */
void fc_dsp_sharing_use(struct fc_dsp_sharing *sharing, const struct fc_readable *readable);
struct fc_readable fc_dsp_sharing_readable(const struct fc_dsp_sharing *sharing);
/* Needed only after it had views. */
void fc_dsp_sharing_finish(struct fc_dsp_sharing *sharing);

/* Indexes new entries until `until_us`. Errors of fc_name_index_update. */
FC_MUST_USE enum fc_err fc_dsp_sharing_update(struct fc_dsp_sharing *sharing);

/* The `shares` callback of struct fc_dsp_look; its context is the struct above. */
bool fc_dsp_shares(void *sharing, const struct fc_entry *entry, const char *policy, bool kept);
/* The same for a restricted offer, which is compared with the reader's views as well. A public
 * dataset is not, so that it is the same for everyone. */
bool fc_dsp_restricted_shares(void *sharing, const struct fc_entry *entry, const char *policy,
                              bool kept);

#endif
