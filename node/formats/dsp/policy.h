/* Policies that documents publish (ODRL 2.2, under odrl:hasPolicy, gx:servicePolicy, gx:policy), as
 * offers of the Dataspace Protocol 2025-1: the same statements, in the form that its schema asks
 * for. A policy that cannot be said in that form without loss, or that connectors cannot read, is
 * left out by itself. */
#ifndef FC_NODE_FORMATS_DSP_POLICY_H
#define FC_NODE_FORMATS_DSP_POLICY_H

#include "node/formats/dsp/frame.h"
#include "store/util/json/json.h"

enum {
    FC_DSP_POLICIES_MAX = 16,        /* of one document */
    FC_DSP_RULES_MAX = 64,           /* of one kind in a policy */
    FC_DSP_CONSTRAINTS_MAX = 64,     /* of one rule */
    FC_DSP_CONSTRAINT_DEPTH_MAX = 4, /* of and, or, xone within one another */
};

/* What a policy may be about without saying more than that it is the dataset's own. */
struct fc_dsp_own {
    const char *const *ids;
    size_t count;
    /* A policy that the document names and does not describe; NULL: it is not known, or nobody can
     * be asked. */
    const struct fc_dsp_value *(*find)(void *ctx, const char *id);
    /* Whether a policy of another dataset has that identifier as well; NULL: nobody can be asked.
     * `kept`: a connector gave it, so the offer keeps it whatever the answer is. */
    bool (*shares)(void *ctx, const char *id, bool kept);
    void *ctx;
    bool shared; /* the policies are for several datasets: no identifier of theirs is an offer's */
    struct fc_span seed; /* of generated offer ids; empty: the policy's statements */
};
struct fc_dsp_policies {
    size_t count;           /* that the node publishes */
    size_t written;         /* as offers */
    struct fc_buf offers;   /* a JSON array of them */
    struct fc_buf left_out; /* a JSON array: a sentence for each other one */
    const char *why;        /* the first of those sentences; lies in the scratch */
};
/* FC_E_NOMEM. An offer belongs to one dataset: one without an identifier, or with that of a policy
 * which others have or may refer to, gets one of fc_dsp_offer_id. Finish it either way. */
enum fc_err fc_dsp_policies_write(struct fc_dsp_scratch *scratch,
                                  const struct fc_dsp_value *node,
                                  const struct fc_dsp_own *own, struct fc_span key,
                                  struct fc_dsp_policies *out);
void fc_dsp_policies_finish(struct fc_dsp_policies *policies);
/* Frames a document that is a policy: the node `id` if it has one (may be NULL), else its only
 * top-level node or the only one with rules. NULL if there is none, or when out of memory. */
struct fc_dsp_value *fc_dsp_policy_frame(struct fc_dsp_scratch *scratch,
                                         const struct fc_statements *statements, const char *id);

/* -- node/formats/dsp/offer_id.c
 * ----------------------------------------------------------------- */

/* Appends the identifier of what a policy offers of the dataset `key`, which follows from that and
 * from what it `says`: urn:fedcat:offer:<32 digits>, and behind a colon the identifier that the
 * policy has itself (`own`; NULL: none). One of EDC's making gets no more than another third part,
 * so that it is good for negotiations still. FC_E_NOMEM. */
enum fc_err fc_dsp_offer_id(struct fc_span key, struct fc_span says, const char *own,
                            struct fc_buf *out);

/* -- node/formats/dsp/default_policy.c
 * ----------------------------------------------------------------- */

/* An operator's own policy out of a file, as an array with one offer, which begins with its
 * identifier. FC_E_FORMAT, FC_E_JSON with `fault`; FC_E_NOMEM. */
enum fc_err fc_dsp_policy_default(struct fc_span file, struct fc_buf *out,
                                  struct fc_error *fault);
/* The same of a file by its path; also FC_E_MISSING and FC_E_IO. */
enum fc_err fc_dsp_policy_load(const char *path, struct fc_buf *out,
                               struct fc_error *fault);
/* The same as the offers of one dataset: it has another identifier in each. FC_E_NOMEM. */
enum fc_err fc_dsp_policy_default_write(struct fc_json *json, struct fc_span policy,
                                        struct fc_span key);

#endif
