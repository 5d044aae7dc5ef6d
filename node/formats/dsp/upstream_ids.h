/* Upstream ids: datasets harvested from other connectors (node/ingest/harvesters/dataspace.c) keep
 * their original ids, so that a user who finds one here can negotiate for it there.
 *
 * An entry's key is an IRI, but a connector's id can be any string: an EDC asset may be "my-asset",
 * and its offer "MQ==:MQ==:M2ZmZDRh...". So in such an entry
 * - the key is the dataset's id if that is an IRI, else the connector's URL with the id as its
 *   fragment, which is unique: https://provider.example/api/dsp#my-asset;
 * - an id that differs from the IRI is stored as odrl:uid, ODRL's identifier for assets and
 *   policies. Offers and services are always stored this way, without an IRI, so it is harmless
 *   if a connector gives two of them the same id.
 * When the entry is read as a protocol dataset (node/formats/dsp/frame.h), odrl:uid becomes the
 * @id, which restores the connector's original. Searches find the entry by such an id, because it
 * ends the key and the words of keys are indexed.
 *
 * An offer keeps the order of its rules and constraints too. RDF has none, but EDC ends a
 * negotiation if the agreement lists them differently from the offer. So where a property has
 * several, each one stores its index as FC_DSP_UPSTREAM_POSITION, which is not offered. */
#ifndef FC_NODE_FORMATS_DSP_UPSTREAM_IDS_H
#define FC_NODE_FORMATS_DSP_UPSTREAM_IDS_H

#include "store/model/document/statements.h"

#define FC_DSP_UPSTREAM_POSITION "urn:fedcat:position"

/* Whether an id is globally unique and can be used as a key unchanged. */
bool fc_dsp_upstream_is_key(const char *id);

/* Appends an id, encoded as a URL fragment. */
void fc_dsp_upstream_part(const char *id, struct fc_buf *out);

/* Returns the id that the entry has at its connector, which is borrowed from its node `subject`.
 * Returns NULL if the entry has no id other than its key. */
const char *fc_dsp_upstream_id(const struct fc_stmt_node *subject, struct fc_span key);

/* Whether the order of a property's values is kept. `property` is a full IRI. */
bool fc_dsp_upstream_is_ordered(const char *property);

/* Returns the index that a rule or constraint had at its connector, or SIZE_MAX if it states none.
 * `node` may be NULL. */
size_t fc_dsp_upstream_position(const struct fc_stmt_node *node);

#endif
