/* Where an entry has been. Federations that follow each other's catalogues would hand an entry back
 * and forth: what one has deleted would come back from the other, for ever. So each that takes an
 * entry from another notes whose catalogue it was in,
 *
 *     <entry> prov:wasInfluencedBy <urn:fedcat:federation:...>
 *
 * beside what was noted before, and takes none that has been in its own. It is how routes on the
 * Internet do not go in circles (RFC 4271, 9.1.2: the path of a route names each network once), and
 * holds for rings of any length. Nobody deletes for another: each follows its own source.
 *
 * A catalogue says whose it is in its records (node/formats/dcat_export/export.h), a stream of
 * itself (node/http/ldes/stream.h); entries speak for themselves alone. */
#ifndef FC_NODE_FORMATS_DCAT_IMPORT_ORIGINS_H
#define FC_NODE_FORMATS_DCAT_IMPORT_ORIGINS_H

#include "store/base/crypto.h"
#include "store/rdf/graph/rdf.h"

enum { FC_DCAT_ORIGIN_BYTES = 96 };
/* "urn:fedcat:federation:..."; returns `out`. */
char *fc_dcat_origin(const struct fc_hash *federation, char out[FC_DCAT_ORIGIN_BYTES]);
/* Whether a statement says where its subject has been. */
bool fc_dcat_is_origin(const struct fc_rdf *rdf, const struct fc_rdf_triple *triple);

/* Notes what a catalogue's records say of their entries, and takes out all that has been in this
 * federation; *own: how many entries that were. The graph is sorted. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_dcat_origins_settle(struct fc_rdf *rdf, const struct fc_hash *federation,
                                               size_t *own);

/* Whether a document that is held under an entry's key has been wherever the entry has. Else it is
 * somebody's own, and not to be replaced. */
bool fc_dcat_origins_agree(const struct fc_rdf *rdf, struct fc_span entry, struct fc_span held);

#endif
