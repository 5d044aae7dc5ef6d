/* Conversion of a replica entry to a Dataspace Protocol dataset, resolving its references to other
 * entries. */
#ifndef FC_NODE_HTTP_DSP_ENTRY_DATASET_H
#define FC_NODE_HTTP_DSP_ENTRY_DATASET_H

#include "node/http/dsp/query.h"
#include "node/state/restricted/readable.h"
#include "store/core/replica/replica.h"

/* The options for converting an entry to a dataset. Everything that they point to is borrowed. */
struct fc_dsp_look {
    struct fc_replica *replica; /* the replica that has the entry */
    /* Where to look for the entries that a restricted offer refers to: the public replica, and the
     * decrypted offers that the client may read. If NULL, only `replica` is searched. */
    const struct fc_readable *readable;
    const struct fc_dsp_query *query; /* a filter that the dataset must match, or NULL */
    /* The operator's policy for datasets that state none (fc_interop_default_policy). May be
     * empty. */
    struct fc_span default_policy;
    /* Collects the data services that the dataset names. May be NULL. */
    struct fc_dsp_services *services;
    /* Set if the dataset is a whole response and not part of a catalogue. It then gets an
     * "@context". */
    bool root;
    char *reason; /* receives why the entry is not a dataset (FC_DSP_REASON_BYTES); may be NULL */
    /* Called with the id of each of the entry's policies. Returns whether another dataset uses the
     * same policy id, in which case the output must not use it as an offer id. `kept` is true if
     * the id was assigned by the provider's connector (its Dataspace Protocol server); such an id
     * is used whatever the callback returns. May be NULL. */
    bool (*shares)(void *ctx, const struct fc_entry *entry, const char *policy, bool kept);
    void *ctx; /* for `shares` */
    /* Called whenever the conversion of `from` looks up another entry of the same feed, whose key
     * hash is `to`. A cache learns from this which entries depend on which. May be NULL. */
    void (*refers)(void *ctx, const struct fc_entry *from, const struct fc_hash *to);
    void *refers_ctx;
    /* If not NULL, the size in bytes of each document that is parsed is added to this counter. */
    uint64_t *parsed;
    /* The estimated time of evaluating `query` is added to this counter. Required if `query` is
     * set. */
    uint64_t *filter_ns;
};

/* Reads an entry's document into `content`, and converts it. If the entry is a dataset and matches
 * options->query, its JSON is appended to `out` and `*outcome` is FC_DSP_DATASET. Otherwise
 * `*outcome` says why not. It is FC_DSP_OTHER for an entry that does not match, or is hidden, ended
 * or without content. Returns FC_E_NOMEM or the store's errors. */
enum fc_err fc_dsp_look_at(const struct fc_dsp_look *options, const struct fc_hash *participant,
                           const struct fc_entry *entry, struct fc_buf *content, struct fc_buf *out,
                           enum fc_dsp_outcome *outcome);

/* Like fc_dsp_look_at, for content that the caller has read. It does not check whether the entry is
 * currently on offer. */
enum fc_err fc_dsp_convert_content(const struct fc_dsp_look *options,
                                   const struct fc_hash *participant, const struct fc_entry *entry,
                                   struct fc_span content, struct fc_buf *out,
                                   enum fc_dsp_outcome *outcome);

#endif
