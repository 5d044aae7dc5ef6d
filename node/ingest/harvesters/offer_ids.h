/* Stable offer ids for connectors that change them in every response, as EDC does: such an id has
 * three colon-separated Base64 parts, and the last is random and unused. Each offer keeps the first
 * id that was seen; otherwise every harvest would sign every dataset again. The ids are stored one
 * per line in the file `offers` in the source's folder. */
#ifndef FC_NODE_INGEST_HARVESTERS_OFFER_IDS_H
#define FC_NODE_INGEST_HARVESTERS_OFFER_IDS_H

#include "store/rdf/graph/rdf.h"

/* Restores the earlier ids of the offers in a graph. Returns file errors. */
FC_MUST_USE enum fc_err fc_offer_ids_restore(struct fc_rdf *rdf, const char *folder);

/* Saves the graph's ids. Stored ids that it lacks are kept in case their offers return, unless
 * `forget_others` is set. */
FC_MUST_USE enum fc_err fc_offer_ids_save(const struct fc_rdf *rdf, const char *folder,
                                          bool forget_others);

/* The length of an id's stable prefix; 0 if the whole id is stable. Exposed for tests. */
size_t fc_offer_id_stable_length(struct fc_span id);

/* Restores the ids of restricted offers, and saves them if `save` is set. Their stable prefixes
 * name the assets, so the file has only hashes of them. The graph is sorted afterwards. */
FC_MUST_USE enum fc_err fc_offer_ids_keep_hashed(struct fc_rdf *rdf, const char *folder, bool save);

#endif
