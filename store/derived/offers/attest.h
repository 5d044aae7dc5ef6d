/* Decides which attestations an offer has, and why others that concern it do not count.
 *
 * An attestation rests on a piece of evidence (evidence.h), which is a signed label or a row of a
 * register. The evidence is in an entry of some feed, which is called its carrier. The participant
 * that a register's row certifies is called the holder. */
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
    struct fc_offer_run *run;             /* the replicas and the trusted issuers */
    struct fc_offer_job *job;             /* receives the results */
    const struct fc_stored_entry *stored; /* the offer's entry */
    /* The parsed offer, including the statements of the entries that it links. It is NULL when a
     * participant is attested instead of an offer. */
    const struct fc_document *document;
    struct fc_arena *arena;
    struct fc_span inherited; /* for a size: the packed attestations of its service; may be empty */
    bool differs_from_service; /* so the size inherits only what has been withdrawn */
    struct fc_buf found;       /* an array of struct fc_attestation */
};

/* Finds the offer's attestations, and packs them into `job->attestations`, and the claims that they
 * contradict into `job->withdrawn_claims`. Also records in
 * `job->watched` what they depend on, so that the job is repeated when any of that changes. */
enum fc_err fc_attest_offer(struct fc_attester *attester);

/* Makes none of the job's attestations count, because it cannot watch all that they depend on. */
enum fc_err fc_attest_as_unknown(struct fc_offer_job *job, struct fc_arena *arena);

/* Appends to `out` the packed attestations that registers make about a participant itself. */
enum fc_err fc_attest_holder(struct fc_offer_run *run, const struct fc_hash *holder,
                             struct fc_buf *out);

/* These two functions check one label, or one row of a register. They add an attestation to
 * `attester->found`, with its `problem` set if it does not count. They add nothing if the evidence
 * turns out to be about another offer. */
enum fc_err fc_attest_label(struct fc_attester *attester, const struct fc_evidence_row *evidence,
                            const struct fc_stored_entry *carrier);
enum fc_err fc_attest_register(struct fc_attester *attester, const struct fc_evidence_row *evidence,
                               const struct fc_stored_entry *carrier);

#endif
