/* Loop prevention between federations. Federations that harvest each other's catalogues would pass
 * an entry back and forth, and a deleted entry would return for ever. So an importer appends the
 * source federation to the entry's origins,
 *
 *     <entry> prov:wasInfluencedBy <urn:fedcat:federation:...>
 *
 * and rejects entries whose origins include its own federation. BGP avoids routing loops in the
 * same way (RFC 4271, 9.1.2), and it works for cycles of any length. Deletions need no extra
 * handling: each federation follows its own source.
 *
 * A catalogue names its federation in its records (node/formats/dcat_export/export.h), a stream in
 * its own description (node/http/interop/ldes_stream.h). An entry can state only its own origins.
 */
#ifndef FC_NODE_FORMATS_DCAT_IMPORT_ORIGINS_H
#define FC_NODE_FORMATS_DCAT_IMPORT_ORIGINS_H

#include "store/rdf/graph/rdf.h"
#include "store/util/crypto.h"

enum { FC_DCAT_ORIGIN_BYTES = 96 };

/* Writes the federation's IRI, "urn:fedcat:federation:...", and returns `out`. */
char *fc_dcat_origin(const struct fc_hash *federation, char out[FC_DCAT_ORIGIN_BYTES]);

/* Whether a statement records an origin of its subject. */
bool fc_dcat_is_origin(const struct fc_rdf *rdf, const struct fc_rdf_triple *triple);

/* Copies the origins that the catalogue's records state to their entries. Then removes each entry
 * that has `federation`, our own, among its origins, and sets `*own` to their number. The graph is
 * sorted. May return FC_E_NOMEM. */
enum fc_err fc_dcat_origins_apply(struct fc_rdf *rdf, const struct fc_hash *federation,
                                  size_t *own);

/* Whether an imported entry may replace `stored_document`, the document that is already stored
 * under its key. That document must mention every origin that the entry has in `rdf`. If it does
 * not, it was published independently. */
bool fc_dcat_origins_agree(const struct fc_rdf *rdf, struct fc_span entry,
                           struct fc_span stored_document);

#endif
