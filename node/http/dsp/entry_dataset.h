/* An entry of a replica as a dataset of the protocol, with what it says of other entries. */
#ifndef FC_NODE_HTTP_DSP_ENTRY_DATASET_H
#define FC_NODE_HTTP_DSP_ENTRY_DATASET_H

#include "node/formats/dsp/known.h"
#include "node/http/dsp/query.h"
#include "store/replica/replica.h"

struct fc_dsp_look {
    struct fc_replica *replica;
    const struct fc_dsp_query *query; /* what it has to match as well; NULL: nothing */
    struct fc_span default_policy;
    struct fc_dsp_known *known;
    struct fc_dsp_services *services; /* NULL: none are wanted */
    bool root;
    char *reason; /* FC_DSP_REASON_BYTES, or NULL: may say more where it is no dataset */
    /* Whether a policy of this entry has its identifier in common with another dataset's (struct
     * fc_dsp_own); NULL: nobody is asked. */
    bool (*shares)(void *ctx, const struct fc_entry *entry, const char *policy, bool kept);
    void *ctx;
};

/* What an entry is; the dataset is appended to `out` when it is one that is asked for. `content`
 * gets that of the entry. One that is hidden, has ended or is not here is FC_DSP_OTHER. Store
 * errors; FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_dsp_look_at(const struct fc_dsp_look *look,
                                       const struct fc_hash *participant,
                                       const struct fc_entry *entry, struct fc_buf *content,
                                       struct fc_buf *out, enum fc_dsp_outcome *outcome);
/* The same of its content alone, whether it is on offer now or not. */
FC_MUST_USE enum fc_err fc_dsp_look_into(const struct fc_dsp_look *look,
                                         const struct fc_hash *participant,
                                         const struct fc_entry *entry, struct fc_span content,
                                         struct fc_buf *out, enum fc_dsp_outcome *outcome);

#endif
