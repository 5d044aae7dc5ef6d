/* Evidence: the rows by which an offer's job finds the labels, status lists and register rows that
 * concern it. A row points to a document and records the outcome of its checks, but holds none of
 * its text. */
#ifndef FC_STORE_DERIVED_OFFERS_EVIDENCE_H
#define FC_STORE_DERIVED_OFFERS_EVIDENCE_H

#include "store/derived/offers/run.h"

enum fc_evidence_kind { FC_EVIDENCE_LABEL, FC_EVIDENCE_LIST, FC_EVIDENCE_REGISTER };

struct fc_evidence_row {
    struct fc_offer_name name;
    struct fc_hash digest; /* of the credential, or of a register's row with its participant */
    enum fc_evidence_kind kind;
    enum fc_attestation_problem problem;
    uint64_t from_ms, until_ms;
    uint32_t listed; /* of a label: how the digest that it lists under the name begins */
    /* When it is read: */
    struct fc_offer_layer *layer;
    uint32_t doc;
};

/* A job's evidence is a list of these. */
void fc_evidence_append(struct fc_buf *list, const struct fc_evidence_row *one);
/* Reads the first and moves past it. False at the end. */
bool fc_evidence_next(struct fc_span *rest, struct fc_evidence_row *out);
/* Writes or deletes the rows for a document's list; needs the write transaction. */
FC_MUST_USE enum fc_err fc_evidence_write(struct fc_index *index, uint32_t doc, struct fc_span list,
                                          bool remove);

/* Whether any layer has a row under the name; with NULL, any row at all. */
FC_MUST_USE enum fc_err fc_evidence_exists(struct fc_offer_run *run,
                                           const struct fc_offer_name *name, bool *exists);
/* Appends a struct fc_evidence_row for each visible piece of evidence under the name, in the order
 * of their digests, up to `max` from each layer. Of the carriers of one credential it takes that in
 * the feed of `preferred`, else the first by participant and key, so every node takes the same. */
FC_MUST_USE enum fc_err fc_evidence_find(struct fc_offer_run *run, struct fc_offer_name name,
                                         const struct fc_hash *preferred, size_t max,
                                         struct fc_buf *out);

#endif
