/* Splitting of entries that exceed the document limit (1 MiB), such as a dataset with thousands of
 * distributions.
 *
 * The entry keeps the properties with few values (title, publisher, licence...) and, of the rest,
 * the items with the lowest hashes. The remaining items are partitioned by hash prefix: those
 * starting with the bits 01 go into part "01", or into "010" and "011" if there are too many.
 * Adding, changing or removing a distribution therefore affects only its own part. The entry lists
 * all parts (dct:hasPart), each with the hash of its document, so that the entry changes with them,
 * and with the words it contains, so that searches find the entry. See store/core/record/part.h for
 * how parts are identified. */
#ifndef FC_NODE_FORMATS_DCAT_IMPORT_PARTS_H
#define FC_NODE_FORMATS_DCAT_IMPORT_PARTS_H

#include "node/formats/dcat_import/split.h"
#include "node/formats/dcat_import/subgraph.h"

/* The size above which a document is split. */
static inline size_t fc_dcat_split_bytes(const struct fc_dcat_split *split)
{
    return split->bytes_max ? split->bytes_max : FC_CONTENT_BYTES_MAX;
}

/* Emits the parts of an entry, then the entry itself. Anything that cannot be emitted is reported
 * through the fault callback. May return FC_E_NOMEM or the error from `each`. */
FC_MUST_USE enum fc_err fc_dcat_parts_give(struct fc_dcat_cut *cut, fc_rdf_id entry,
                                           const struct fc_dcat_split *split);

#endif
