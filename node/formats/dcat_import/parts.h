/* Splits an entry that exceeds the document limit (1 MiB), such as a dataset with thousands of
 * distributions, into a main document and several parts.
 *
 * Properties with few values, such as the title, stay in the main document. Each distribution, and
 * each value of a property with many values, is an "item" and gets a hash. The items with the
 * lowest hashes stay too. The others are partitioned by the leading bits of their hashes: those
 * that start with 01 go into part "01", or into "010" and "011" if there are too many. Adding,
 * changing or removing a distribution therefore affects no other part.
 *
 * The main document lists all parts with dct:hasPart. It gives the hash of each part, so that it
 * changes whenever a part does. It also gives the words in each part, so that searches find the
 * entry. store/core/record/part.h describes the keys of parts. */
#ifndef FC_NODE_FORMATS_DCAT_IMPORT_PARTS_H
#define FC_NODE_FORMATS_DCAT_IMPORT_PARTS_H

#include "node/formats/dcat_import/split.h"
#include "node/formats/dcat_import/subgraph.h"

/* The size above which a document is split. */
static inline size_t fc_dcat_split_bytes(const struct fc_dcat_split *split)
{
    return split->bytes_max ? split->bytes_max : FC_CONTENT_BYTES_MAX;
}

/* Passes the documents of an entry's parts to `split->each`, and then its main document. `cut`
 * extracts them from the catalogue's graph. Whatever is still too large is reported to
 * `split->fault`. May return FC_E_NOMEM or the error from `each`. */
enum fc_err fc_dcat_parts_give(struct fc_dcat_cut *cut, fc_rdf_id entry,
                               const struct fc_dcat_split *split);

#endif
