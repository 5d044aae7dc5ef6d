/* Decides which attestations an offer has, and why others that concern it do not count. An
 * attestation comes from a signed label or from a row of a register (evidence.h). */
#ifndef FC_STORE_DERIVED_OFFERS_ATTEST_H
#define FC_STORE_DERIVED_OFFERS_ATTEST_H

#include "store/derived/offers/evidence.h"

enum {
    FC_ATTESTATIONS_MAX = 64,        /* stored per offer; valid ones take precedence */
    FC_EVIDENCE_EXAMINED_MAX = 1024, /* trusted labels, and rows of registers, for one offer */
    FC_FAILED_LABELS_MAX = 8,        /* untrusted labels that are shown under one identifier */
};

/* The state of attesting one offer. The caller sets all members but `found`, and owns what they
 * point to. */
struct fc_attester {
    struct fc_offer_run *run;
    struct fc_offer_job *job;
    const struct fc_stored_entry *stored;
    const struct fc_document *document; /* assembled; NULL when a participant is attested */
    struct fc_arena *arena;
    struct fc_buf found; /* an array of struct fc_attestation */
};

/* Sets the job's attestations, and adds the names that were looked up to its watch list. */
FC_MUST_USE enum fc_err fc_attest_offer(struct fc_attester *attester);

/* Appends to `out` the packed attestations that registers make about a participant itself. */
FC_MUST_USE enum fc_err fc_attest_holder(struct fc_offer_run *run, const struct fc_hash *holder,
                                         struct fc_buf *out);

/* These two check one piece of evidence and add the outcome to `found`, unless it turns out to be
 * about something else. `carrier` is the entry that contains it. */
FC_MUST_USE enum fc_err fc_attest_label(struct fc_attester *attester,
                                        const struct fc_evidence_row *evidence,
                                        const struct fc_stored_entry *carrier);
FC_MUST_USE enum fc_err fc_attest_register(struct fc_attester *attester,
                                           const struct fc_evidence_row *evidence,
                                           const struct fc_stored_entry *carrier);

#endif
