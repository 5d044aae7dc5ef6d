/* Detects policy ids that several datasets share.
 *
 * The Dataspace Protocol presents each policy of a dataset as an "offer", whose id must belong to
 * that dataset alone. But publishers often use one policy id for everything, so a shared id is not
 * used as an offer id. An id that only one dataset has is used, since the provider may know the
 * offer by no other. So is an id that is derived from the dataset's own, such as <id>#policy.
 *
 * The detection uses an index from policy ids to entries, which requests update as they need it. */
#ifndef FC_NODE_HTTP_DSP_SHARED_POLICY_IDS_H
#define FC_NODE_HTTP_DSP_SHARED_POLICY_IDS_H

#include "node/http/interop/name_index.h"
#include "node/state/restricted/readable.h"

/* The state of the detection during one request. The caller sets the first group of members, which
 * are borrowed, and zeroes the rest. */
struct fc_dsp_sharing {
    struct fc_name_index *index; /* from fc_interop_policy_index; NULL disables detection */
    struct fc_replica *replica;  /* the public replica */
    uint64_t until_us;           /* monotonic deadline for updating the index */
    /* What happens if the index is still incomplete at the deadline. If this is set, `err` becomes
     * FC_E_AGAIN and the caller tries again later. Otherwise the partial index is used. */
    bool waits;
    /* Here a "view" is an extra replica with decrypted restricted offers that the client may
     * read. */
    struct fc_replica *const *views;
    size_t view_count;

    bool read; /* the index has been updated far enough to be used */
    /* The two callbacks below cannot return an error, so they store it here, for the caller to
     * check after converting an entry. It is FC_E_NOMEM, an error of the store, or FC_E_AGAIN if
     * the index is not complete yet and the output must be discarded. */
    enum fc_err err;
    /* A cache of the last positive answer, since consecutive datasets often have the same policy.
     * `last_shared_id` is the hash of the policy id. `last_shared_key` identifies a dataset that
     * has this id, by the first 8 bytes of its key hash. */
    uint64_t last_shared_id, last_shared_key;
    /* The equivalents of `index` and `read` for each of `views`. */
    struct {
        struct fc_name_index *index; /* for this request only */
        bool read;
    } view_indexes[FC_QUERY_VIEWS_MAX];
};

/* Copies `replica`, `views` and `view_count` from `readable`, the replicas that a client may
 * read. */
void fc_dsp_sharing_use(struct fc_dsp_sharing *sharing, const struct fc_readable *readable);
/* Returns those three members as a struct fc_readable again. */
struct fc_readable fc_dsp_sharing_readable(const struct fc_dsp_sharing *sharing);

/* Frees the indexes of the views. It is not needed if there were no views. */
void fc_dsp_sharing_finish(struct fc_dsp_sharing *sharing);

/* Adds new entries to the index. Returns FC_E_AGAIN if `until_us` comes first, or another error of
 * fc_name_index_update. */
enum fc_err fc_dsp_sharing_update(struct fc_dsp_sharing *sharing);

/* Returns whether a dataset other than `entry` has a policy with the id `policy`. This is the
 * `shares` callback for converting a public entry (entry_dataset.h), and `sharing` is a struct
 * fc_dsp_sharing. `kept` is true if the provider's own server assigned the id; such an id never
 * counts as shared. */
bool fc_dsp_shares(void *sharing, const struct fc_entry *entry, const char *policy, bool kept);

/* The same callback for a restricted offer. It searches `views` as well as the public replica.
 * fc_dsp_shares ignores `views`, so that a public dataset looks the same to every client. */
bool fc_dsp_restricted_shares(void *sharing, const struct fc_entry *entry, const char *policy,
                              bool kept);

#endif
