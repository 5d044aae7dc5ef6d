/* Keeps the published keys of entries that have no IRI of their own. */
#ifndef FC_NODE_INGEST_IMPORT_UNNAMED_KEYS_H
#define FC_NODE_INGEST_IMPORT_UNNAMED_KEYS_H

#include "node/formats/dcat_import/catalogue.h"
#include "node/ingest/import/import.h"

/* Call once, before fc_harvest_run. Each entry with a generated IRI that matches one of this
 * catalogue's entries in the feed (node/formats/dcat_import/record_linkage.h) is renamed to that
 * entry's key. `whole`: the catalogue has all entries that still exist. The feed is the only state.
 * Errors of the node; FC_E_NOMEM, FC_E_BOUND. */
FC_MUST_USE enum fc_err fc_unnamed_keys_keep(const struct fc_harvest *harvest,
                                             struct fc_catalogue *catalogue, bool whole);
/* The key of a restricted offer outside the audience that a dataset without an IRI seems to be an
 * edit of, or "". Errors as above. */
FC_MUST_USE enum fc_err fc_unnamed_find_restricted(const struct fc_harvest *harvest,
                                                   struct fc_catalogue *catalogue,
                                                   char key[FC_DCAT_UNNAMED_BYTES]);
/* Replaces `document` with the statements of an imported entry, as fc_held_contents delivers it.
 * An entry that cannot be read has only its key. FC_E_NOMEM, or a failure in `code`. */
FC_MUST_USE enum fc_err fc_imported_read(struct fc_rdf *document, const char *key, enum fc_err code,
                                         struct fc_span content, fc_rdf_id *entry);

#endif
