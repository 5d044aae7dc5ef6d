/* Fast scanner for the possible policy ids in a document's raw bytes, ten times faster than parsing
 * it. Ids are not expanded ("ex:1", "../1"), so a caller must look up each form of an identifier
 * and then verify the matches. */
#ifndef FC_NODE_HTTP_DSP_POLICY_ID_SCAN_H
#define FC_NODE_HTTP_DSP_POLICY_ID_SCAN_H

#include "store/util/bytes.h"

enum { FC_POLICY_ID_FORMS = 2 };

/* Computes the two hashes, or "forms", under which an id may be found. forms[0] is of the whole id,
 * and forms[1] of the suffix that every abbreviation keeps: "1" for "https://example.org/1". */
void fc_policy_id_forms(struct fc_span id, uint64_t forms[FC_POLICY_ID_FORMS]);

/* Calls `each` with a form of each policy id in the document, and possibly of ids nested in a
 * policy. Returns false if Base64, escapes or aliases may hide ids, so that the document must be
 * parsed instead. */
FC_MUST_USE bool fc_policy_id_scan(struct fc_span document, void (*each)(void *ctx, uint64_t form),
                                   void *ctx);

/* Whether a document names a remote context whose terms may differ from the ends of their IRIs, so
 * that a search of its bytes proves nothing. */
bool fc_dsp_has_foreign_context(struct fc_span document);

#endif
