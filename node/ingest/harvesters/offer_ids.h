/* Keeps the ids of a dataspace connector's offers stable. Some connectors, such as the Eclipse
 * Dataspace Connector, change them in every response. Such an id has three colon-separated Base64
 * parts. The first two are its "stable prefix", and the last is random and unused. Each offer keeps
 * the first id that was seen, because every harvest would otherwise sign every dataset again. The
 * ids are stored one per line in the file `offers` in the source's folder. */
#ifndef FC_NODE_INGEST_HARVESTERS_OFFER_IDS_H
#define FC_NODE_INGEST_HARVESTERS_OFFER_IDS_H

#include "store/rdf/graph/rdf.h"

/* Restores the earlier ids of the offers in a graph. Returns file errors. */
enum fc_err fc_offer_ids_restore(struct fc_rdf *rdf, const char *folder);

/* Saves the graph's ids. Stored ids that it lacks are kept in case their offers return, unless
 * `forget_others` is set. */
enum fc_err fc_offer_ids_save(const struct fc_rdf *rdf, const char *folder, bool forget_others);

/* The length of an id's stable prefix; 0 if the whole id is stable. Exposed for tests. */
size_t fc_offer_id_stable_length(struct fc_span id);

/* Restores the earlier ids of restricted offers, and saves the graph's ids if `save` is set. These
 * use the file `restricted_offers`. A stable prefix would reveal the name of the offered asset, so
 * that file has only a hash of it. The graph is sorted afterwards. */
enum fc_err fc_offer_ids_keep_hashed(struct fc_rdf *rdf, const char *folder, bool save);

#endif
