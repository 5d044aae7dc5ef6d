/* An index of evidence, that is, of the labels, status lists and register rows in the catalogue. It
 * lets an offer find the evidence that concerns it.
 *
 * Each row is filed under a name (names.h), which is a hash of something that an offer looks up,
 * such as its key. The row gives the number of the document that contains the evidence, and the
 * outcome of its checks. It holds none of the document's text. Lookups search all layers of a run,
 * which are the one or two replicas that it reads (run.h). */
#ifndef FC_STORE_DERIVED_OFFERS_EVIDENCE_H
#define FC_STORE_DERIVED_OFFERS_EVIDENCE_H

#include "store/derived/offers/run.h"

enum fc_evidence_kind { FC_EVIDENCE_LABEL, FC_EVIDENCE_LIST, FC_EVIDENCE_REGISTER };

struct fc_evidence_row {
    struct fc_offer_name name; /* what it is filed under */
    struct fc_hash digest;     /* of the credential, or see fc_row_evidence_digest */
    enum fc_evidence_kind kind;
    enum fc_attestation_problem problem; /* why it does not count, or FC_PROBLEM_NONE */
    uint64_t from_ms, until_ms;          /* its period of validity; 0 means unbounded */
    /* A label lists an offer's credential by id and digest. These are the first 4 bytes of that
     * digest. For a mirror's row it is the end of the copy in seconds, so that a new check changes
     * the evidence. */
    uint32_t listed;
    /* The carrier, which is the document that contains the evidence. fc_evidence_find sets
     * these. */
    struct fc_offer_layer *layer;
    uint32_t doc;
};

/* Encodes a row and appends it to `list`, which collects the rows of one document. */
void fc_evidence_append(struct fc_buf *list, const struct fc_evidence_row *row);

/* Decodes the first row of such a list and advances `rest`. Returns false at the end. */
bool fc_evidence_next(struct fc_span *rest, struct fc_evidence_row *out);

/* Stores the rows in `list` for the document `doc` or, if `remove` is set, deletes them. Needs the
 * write transaction. */
enum fc_err fc_evidence_write(struct fc_index *index, uint32_t doc, struct fc_span list,
                              bool remove);

/* Sets `*exists` if any layer has a row under the name, or any row at all if `name` is NULL. */
enum fc_err fc_evidence_exists(struct fc_offer_run *run, const struct fc_offer_name *name,
                               bool *exists);

/* Appends a struct fc_evidence_row for each visible piece of evidence under the name, in the order
 * of their digests, up to `max` from each layer. If several entries carry the same credential, it
 * chooses the one in the feed of `preferred`, or else the first by participant and key hash, so
 * that all nodes agree. */
enum fc_err fc_evidence_find(struct fc_offer_run *run, struct fc_offer_name name,
                             const struct fc_hash *preferred, size_t max, struct fc_buf *out);

#endif
