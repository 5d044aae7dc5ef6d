/* Datasets of other connectors (node/ingest/harvest/dataspace.h) keep the ids that they have there,
 * so that who finds one here can negotiate for it there.
 *
 * An entry is known by an IRI; a connector may call a thing by any text. An asset of EDC's is
 * "my-asset", and its offer "MQ==:MQ==:M2ZmZDRh...". So in the bytes of such an entry
 *   - the key is the dataset's own id where that is an IRI, else the address of its connector with
 * the id behind a "#": https://provider.example/api/dsp#my-asset, which no other connector has;
 *   - a thing that is known by another id than its IRI says so as odrl:uid, the identifier that
 * ODRL has for assets and policies. Offers and services are always written so, without an IRI: it
 *     costs nothing that a connector gives two things the same one.
 * Whoever reads the entry as a dataset of the protocol (node/formats/dsp/meaning.h) takes odrl:uid
 * for the
 * @id, and what it says is again what the connector said. As an id of that kind ends the key, and
 * the index has the words of keys, the entry is found by it. */
#ifndef FC_NODE_FORMATS_DSP_UPSTREAM_H
#define FC_NODE_FORMATS_DSP_UPSTREAM_H

#include "store/base/bytes.h"

/* Whether an id can be a key as it is: one that means the same whoever says it. */
bool fc_dsp_upstream_is_key(const char *id);
/* Appends an id as it stands behind the "#". */
void fc_dsp_upstream_part(const char *id, struct fc_buf *out);
/* By which id a document's connector knows the entry; NULL in `*id`: by its key. Free it.
 * FC_E_NOMEM.
 */
FC_MUST_USE enum fc_err fc_dsp_upstream_id(struct fc_span document, struct fc_span key, char **id);

#endif
