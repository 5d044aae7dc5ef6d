/* Decides which attestations an offer has, and why others that concern it do not count. */
#ifndef FC_STORE_DERIVED_OFFERS_ATTEST_H
#define FC_STORE_DERIVED_OFFERS_ATTEST_H

#include "store/derived/offers/evidence.h"

enum {
    FC_ATTESTATIONS_MAX = 64,        /* kept for one offer, those that count first */
    FC_EVIDENCE_EXAMINED_MAX = 1024, /* trusted labels, and rows of registers, for one offer */
    FC_FAILED_LABELS_MAX = 8,        /* untrusted labels that are shown under one identifier */
};

struct fc_attester {
    struct fc_offer_run *run;
    struct fc_offer_job *job;
    const struct fc_stored_entry *stored;
    const struct fc_document *document; /* assembled */
    struct fc_arena *arena;
    struct fc_buf found; /* struct fc_attestation */
};

/* Sets the job's attestations, and records what it looked up. */
FC_MUST_USE enum fc_err fc_attest(struct fc_attester *attester);
/* Appends, packed, the rows of registers that are about a participant itself. */
FC_MUST_USE enum fc_err fc_attest_holder(struct fc_offer_run *run, const struct fc_hash *holder,
                                         struct fc_buf *out);

/* attest_label.c and attest_register.c. Each adds to `found`, unless the evidence turns out to be
 * about something else. `carrier` is the entry that has it. */
FC_MUST_USE enum fc_err fc_attest_label(struct fc_attester *attester,
                                        const struct fc_evidence_row *evidence,
                                        const struct fc_stored_entry *carrier);
FC_MUST_USE enum fc_err fc_attest_register(struct fc_attester *attester,
                                           const struct fc_evidence_row *evidence,
                                           const struct fc_stored_entry *carrier);

#endif
