/* An entry as a dataset of the Dataspace Protocol 2025-1: bytes in, JSON out. Only what its schema
 * can hold becomes one, and nothing is made up: rules come from the document or from the operator's
 * default, addresses from the document. A distribution that names no format has the scheme of its
 * address ("https"). */
#ifndef FC_NODE_FORMATS_DSP_DATASET_H
#define FC_NODE_FORMATS_DSP_DATASET_H

#include "node/formats/dsp/policy.h"
#include "node/formats/dsp/services.h"
#include "store/model/description/document.h"

enum fc_dsp_outcome {
    FC_DSP_DATASET,     /* it is one */
    FC_DSP_OTHER,       /* about something else: a participant, a credential */
    FC_DSP_NO_POLICY,   /* without one, and there is no default */
    FC_DSP_FOREIGN,     /* the protocol's form cannot hold any of its policies, or its id */
    FC_DSP_NO_ENDPOINT, /* it says nowhere where it is to be had */
};
enum { FC_DSP_OUTCOMES = FC_DSP_NO_ENDPOINT + 1 };

/* Other entries: what a document names and does not describe, because it is one of them
 * (FC_E_MISSING: there is none; store errors). */
struct fc_dsp_entries {
    enum fc_err (*endpoint)(void *ctx, const char *id, struct fc_buf *endpoint); /* of a service */
    enum fc_err (*content)(void *ctx, const char *id, struct fc_buf *content);
    /* Whether another dataset gives a policy this identifier as well; NULL: nobody knows. `kept` as
     * in struct fc_dsp_own. */
    bool (*shares)(void *ctx, const char *policy, bool kept);
    void *ctx;
};
enum { FC_DSP_REASON_BYTES = 480 };

/* What an entry offers, before its terms are looked at. */
struct fc_dsp_offer {
    struct fc_span key; /* the entry's; borrowed */
    struct fc_hash participant;
    struct fc_document document;
    bool has_parts; /* which are not read */
    const char
        *id; /* what the dataset is called; NULL: as its key (node/formats/dsp/upstream_ids.h) */
    /* set by who wants them, after reading */
    const struct fc_dsp_entries *entries;
    struct fc_dsp_services *services; /* gets those that the dataset names */
    char *reason; /* FC_DSP_REASON_BYTES: why the protocol's form cannot hold it, as a sentence */
};
/* FC_DSP_OTHER, or FC_DSP_DATASET: it may be one. FC_E_NOMEM. Finish it either way. */
enum fc_err fc_dsp_offer_read(struct fc_span key, const struct fc_hash *participant,
                              struct fc_span content, struct fc_dsp_offer *out,
                              enum fc_dsp_outcome *outcome);
void fc_dsp_offer_finish(struct fc_dsp_offer *offer);

/* Appends the dataset as a JSON object when the outcome is FC_DSP_DATASET. `default_policy` is an
 * array of fc_dsp_policy_default, or empty; `root`: with the @context that an answer of its own
 * needs. FC_E_NOMEM; errors of the services. */
enum fc_err fc_dsp_dataset_write(const struct fc_dsp_offer *offer,
                                 struct fc_span default_policy, bool root,
                                 struct fc_buf *out, enum fc_dsp_outcome *outcome);

/* "@context": [the protocol's own]. */
void fc_dsp_context(struct fc_json *json);

#endif
