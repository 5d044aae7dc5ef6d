/* Detection of policy ids that several datasets share. Publishers often use one policy id for
 * everything, but in the protocol an offer belongs to one dataset. A shared id is therefore not
 * used as an offer id, unless it is derived from the dataset's, like <id>#policy. An id that only
 * one dataset uses is kept, since the provider may know the offer by no other. */
#ifndef FC_NODE_HTTP_DSP_SHARED_POLICY_IDS_H
#define FC_NODE_HTTP_DSP_SHARED_POLICY_IDS_H

#include "node/http/interop/name_index.h"
#include "node/http/server/readable.h"

/* The state of the detection during one request. The caller sets the first group of members, which
 * are borrowed, and zeroes the rest. */
struct fc_dsp_sharing {
    struct fc_name_index *index; /* from fc_interop_policy_index; NULL disables detection */
    struct fc_replica *replica;
    uint64_t until_us; /* monotonic deadline for updating the index */
    bool waits;        /* whether to wait for a complete index, or use it as it is */
    /* Extra replicas that hold the restricted offers which the client may read. */
    struct fc_replica *const *views;
    size_t view_count;

    bool read; /* the index has been updated far enough to be used */
    /* The callbacks' error, to check after a conversion: FC_E_NOMEM, the store's errors, or
     * FC_E_AGAIN if the index is not complete yet and the output must be discarded. */
    enum fc_err err;
    /* Caches the last id that was found to be shared: its hash, and the key hash prefix of a
     * dataset that has it. */
    uint64_t last_shared_id, last_shared_key;
    struct {
        struct fc_name_index *index; /* for this request only */
        bool read;
    } view_indexes[FC_QUERY_VIEWS_MAX];
};

/* Sets `replica` and the views. */
void fc_dsp_sharing_use(struct fc_dsp_sharing *sharing, const struct fc_readable *readable);
struct fc_readable fc_dsp_sharing_readable(const struct fc_dsp_sharing *sharing);

/* Frees the indexes of the views. It is not needed if there were no views. */
void fc_dsp_sharing_finish(struct fc_dsp_sharing *sharing);

/* Indexes new entries until `until_us`. Errors of fc_name_index_update. */
FC_MUST_USE enum fc_err fc_dsp_sharing_update(struct fc_dsp_sharing *sharing);

/* The `shares` callback of struct fc_dsp_look: returns whether another dataset has a policy with
 * the id `policy`. `sharing` is a struct fc_dsp_sharing. An id that is `kept`, because a connector
 * assigned it, never counts as shared. */
bool fc_dsp_shares(void *sharing, const struct fc_entry *entry, const char *policy, bool kept);

/* The same for a restricted offer, which is compared with the reader's views as well. A public
 * dataset is not, so that it is the same for everyone. */
bool fc_dsp_restricted_shares(void *sharing, const struct fc_entry *entry, const char *policy,
                              bool kept);

#endif
