/* Conversion of a replica entry to a Dataspace Protocol dataset, resolving its references to other
 * entries. */
#ifndef FC_NODE_HTTP_DSP_ENTRY_DATASET_H
#define FC_NODE_HTTP_DSP_ENTRY_DATASET_H

#include "node/http/dsp/query.h"
#include "node/http/server/readable.h"
#include "store/core/replica/replica.h"

/* The options of a conversion. Everything that they point to is borrowed. */
struct fc_dsp_look {
    struct fc_replica *replica; /* the replica that has the entry */
    /* For a restricted offer, the replicas that its references may lead to; otherwise NULL. */
    const struct fc_readable *readable;
    const struct fc_dsp_query *query; /* a filter that the dataset must match, or NULL */
    struct fc_span default_policy;    /* from fc_interop_default_policy */
    struct fc_dsp_services *services; /* collects services, or NULL */
    bool root;    /* the dataset is a message of its own, not part of a catalogue */
    char *reason; /* receives why the entry is not a dataset (FC_DSP_REASON_BYTES); may be NULL */
    /* Returns whether a policy of this entry shares its identifier with another dataset's. `kept`
     * means that a connector assigned the identifier, so that the offer keeps it whatever the
     * answer. May be NULL. */
    bool (*shares)(void *ctx, const struct fc_entry *entry, const char *policy, bool kept);
    void *ctx; /* for `shares` */
    /* Called for each entry in the same feed that the conversion looks up. May be NULL. */
    void (*refers)(void *ctx, const struct fc_entry *from, const struct fc_hash *to);
    void *refers_ctx;
    uint64_t *parsed;    /* counts the bytes of documents that were parsed, or NULL */
    uint64_t *filter_ns; /* counts the cost of `query`, and is required with one */
};

/* Classifies an entry, and appends its JSON to `out` if it is a matching dataset. `content`
 * receives the entry's content. An entry that is hidden, ended or without content is FC_DSP_OTHER.
 * Returns FC_E_NOMEM or the store's errors. */
FC_MUST_USE enum fc_err fc_dsp_look_at(const struct fc_dsp_look *options,
                                       const struct fc_hash *participant,
                                       const struct fc_entry *entry, struct fc_buf *content,
                                       struct fc_buf *out, enum fc_dsp_outcome *outcome);

/* Like fc_dsp_look_at, for content that the caller has read. It does not check whether the entry is
 * currently on offer. */
FC_MUST_USE enum fc_err fc_dsp_convert_content(const struct fc_dsp_look *options,
                                               const struct fc_hash *participant,
                                               const struct fc_entry *entry, struct fc_span content,
                                               struct fc_buf *out, enum fc_dsp_outcome *outcome);

#endif
