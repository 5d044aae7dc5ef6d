/* Entries that were given in parts (node/formats/dcat_import/parts.h), put together again. */
#ifndef FC_NODE_FORMATS_DCAT_EXPORT_WHOLE_H
#define FC_NODE_FORMATS_DCAT_EXPORT_WHOLE_H

#include "node/formats/dcat_export/export.h"

enum { FC_DCAT_WHOLE_BYTES_MAX = 128 * 1024 * 1024 }; /* with all parts */

/* `rdf` is the sorted graph of an entry's document, and gets what its parts say in place of what
 * leads to them. They are found as contexts are that its publisher has published; one that is not
 * there is left out. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_dcat_whole_read(struct fc_rdf *rdf, const struct fc_dcat_entry *entry,
                                           const struct fc_contexts *contexts);

#endif
