/* Finds the ids of ODRL policies in the raw bytes of a JSON-LD document, ten times faster than
 * parsing it. The results fill an index from policy ids to entries (shared_policy_ids.h).
 *
 * A document may abbreviate "https://example.org/1" as "ex:1" or "../1", and the scanner does not
 * expand that. So an id is indexed under a hash of its whole text, of its last segment, or both.
 * These two hashes are called the id's "forms". A caller must look up both, and verify what it
 * finds. */
#ifndef FC_NODE_HTTP_DSP_POLICY_ID_SCAN_H
#define FC_NODE_HTTP_DSP_POLICY_ID_SCAN_H

#include "store/util/bytes.h"

enum { FC_POLICY_ID_FORMS = 2 };

/* Computes the two forms of a full id. forms[0] is the hash of the whole id. forms[1] is the hash
 * of the last segment, which every abbreviation keeps: "1" for "https://example.org/1". */
void fc_policy_id_forms(struct fc_span id, uint64_t forms[FC_POLICY_ID_FORMS]);

/* Calls `each` with at least one form of every policy id in the document. It may also report other
 * ids that are nested in a policy. Returns false if Base64, escapes or JSON-LD aliases may hide
 * ids; the caller must then parse the document instead. */
[[nodiscard]] bool fc_policy_id_scan(struct fc_span document,
                                     void (*each)(void *ctx, uint64_t form), void *ctx);

/* Whether a document uses a remote JSON-LD context other than a few well-known ones. Such a context
 * can give any name to any property, so a search of the bytes for a property's usual name proves
 * nothing. */
bool fc_dsp_has_unknown_context(struct fc_span document);

#endif
