/* Reassembly of entries that were split into parts (node/formats/dcat_import/parts.h). */
#ifndef FC_NODE_FORMATS_DCAT_EXPORT_REASSEMBLE_H
#define FC_NODE_FORMATS_DCAT_EXPORT_REASSEMBLE_H

#include "node/formats/dcat_export/export.h"

enum { FC_DCAT_WHOLE_BYTES_MAX = 128 * 1024 * 1024 }; /* including all parts */

/* Replaces the references to parts in `rdf`, the sorted graph of an entry, with the parts'
 * statements. Parts are looked up like the contexts that the entry's publisher has published; a
 * missing part is skipped. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_dcat_whole_read(struct fc_rdf *rdf, const struct fc_dcat_entry *entry,
                                           const struct fc_contexts *contexts);

#endif
