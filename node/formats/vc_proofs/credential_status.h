/* Revocation check for credentials, using the status lists they reference (W3C "Bitstring Status
 * List 1.0", and its draft "StatusList2021") if those are catalogue entries. A list counts if it is
 * signed, currently valid and from the same issuer; the newest one wins. Nothing is fetched.
 *
 * The result is the credential's "standing" (struct fc_standing). If it is unknown, its "gap" says
 * why. */
#ifndef FC_NODE_FORMATS_VC_PROOFS_CREDENTIAL_STATUS_H
#define FC_NODE_FORMATS_VC_PROOFS_CREDENTIAL_STATUS_H

#include "node/formats/vc_jwt/credential.h"
#include "node/formats/vc_proofs/status_list.h"
#include "store/model/description/document.h"

/* Once the lists that a document refers to add up to more than this many decompressed bytes, its
 * remaining lists are not consulted. The limit is per document, so that no verdict depends on the
 * other documents in a response. */
enum { FC_STANDING_BYTES_MAX = 16 * 1024 * 1024 };

/* A cache of lists, shared by all documents in one response. */
struct fc_standing_lists;
struct fc_standing_lists *fc_standing_create(const struct fc_standing_source *source);
void fc_standing_destroy(struct fc_standing_lists *lists); /* NULL is fine */

/* Looks up a document's revocation status and stores it in `out->standing`. `facts` are the values
 * that fc_document_show extracted from the document, which include its references to status lists.
 *
 * On entry, `out` holds the result of fc_credential_check, or is all zero if the signature was not
 * checked. That result matters when a list's signing key is not known to belong to the issuer: the
 * list then counts only if the same key also signed the credential.
 *
 * May return FC_E_NOMEM or the errors of the fc_standing_source. */
enum fc_err fc_standing_judge(struct fc_standing_lists *lists, const struct fc_document_fact *facts,
                              uint32_t count, struct fc_credential *out);

/* Sets `out->standing` in the same way, from the document itself and without a shared cache. */
enum fc_err fc_standing_check(const struct fc_standing_source *source, struct fc_span document,
                              struct fc_credential *out);

#endif
