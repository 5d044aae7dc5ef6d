/* Whether a credential was taken back since it was signed: by the status lists that it names (W3C's
 * "Bitstring Status List 1.0", "BSL" below, and its draft "StatusList2021"), where they are entries
 * of the catalogue. A list counts if it is signed, in force, and of the same issuer; of several the
 * newest. Nothing is fetched. */
#ifndef FC_NODE_FORMATS_VC_PROOFS_CREDENTIAL_STATUS_H
#define FC_NODE_FORMATS_VC_PROOFS_CREDENTIAL_STATUS_H

#include "node/formats/vc_jwt/credential.h"
#include "store/document/document.h"

/* Where lists are looked up; all of it is borrowed. */
struct fc_standing_source {
    void *ctx;
    /* Calls `each` with every active entry that is under a key, until it returns an error. */
    enum fc_err (*entries)(void *ctx, const char *key,
                           enum fc_err (*each)(void *to, struct fc_span document), void *to);
    const struct fc_credential_resolver *resolver; /* of those who signed lists */
    uint64_t now_ms;
};

/* Of the decompressed lists that one document names; the last one may go beyond it. The limit is
 * per document, so that no verdict depends on which other documents are in an answer. */
enum { FC_STANDING_BYTES_MAX = 16 * 1024 * 1024 };

/* A cache of lists for one answer, however many documents that shows. */
struct fc_standing_lists;
struct fc_standing_lists *fc_standing_create(const struct fc_standing_source *source);
void fc_standing_destroy(struct fc_standing_lists *lists); /* NULL is fine */

/* Sets `out->standing`, by the facts that fc_document_show found. The rest of `out` is what
 * fc_credential_check said of the document: the list of an issuer for whom nobody vouches counts
 * only if the same key signed both. All zero: that is not known. FC_E_NOMEM, the source's errors.
 */
FC_MUST_USE enum fc_err fc_standing_judge(struct fc_standing_lists *lists,
                                          const struct fc_document_fact *facts, uint32_t count,
                                          struct fc_credential *out);
/* The same of a document itself. */
FC_MUST_USE enum fc_err fc_standing_check(const struct fc_standing_source *source,
                                          struct fc_span document, struct fc_credential *out);

#endif
