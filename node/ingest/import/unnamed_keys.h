/* Keeps the keys of entries without an IRI stable between imports. The key of such an entry is an
 * IRI that is generated from its content, so an edit could otherwise change it. */
#ifndef FC_NODE_INGEST_IMPORT_UNNAMED_KEYS_H
#define FC_NODE_INGEST_IMPORT_UNNAMED_KEYS_H

#include "node/formats/dcat_import/catalogue.h"
#include "node/ingest/import/import.h"

/* Call once, before fc_harvest_run. Each entry with a generated IRI that matches one of this
 * catalogue's entries in the feed (node/formats/dcat_import/record_linkage.h) is renamed to that
 * entry's key. `is_complete` says that the catalogue has all entries that still exist. The feed is
 * the only state. Returns the node's errors, FC_E_NOMEM or FC_E_BOUND. */
enum fc_err fc_unnamed_keys_keep(const struct fc_harvest *harvest, struct fc_catalogue *catalogue,
                                 bool is_complete);

/* Looks for a dataset without an IRI that seems to be an edit of a restricted offer for another
 * audience. Writes that offer's key, or "". Errors are as for fc_unnamed_keys_keep. */
enum fc_err fc_unnamed_find_restricted(const struct fc_harvest *harvest,
                                       struct fc_catalogue *catalogue,
                                       char key[FC_DCAT_UNNAMED_BYTES]);

/* Parses the feed's entry with this key into the graph `document`, which is emptied first.
 * `lookup_err` and `content` are what the node returned for the entry. `*entry` is set to the key's
 * term in the graph. If the entry is missing, withheld or unreadable, the graph has no statements.
 * Returns any other `lookup_err`, or FC_E_NOMEM. */
enum fc_err fc_imported_read(struct fc_rdf *document, const char *key, enum fc_err lookup_err,
                             struct fc_span content, fc_rdf_id *entry);

#endif
