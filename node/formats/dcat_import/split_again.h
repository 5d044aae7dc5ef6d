/* Splits a published dataset into parts of another size, as an import of its catalogue would. */
#ifndef FC_NODE_FORMATS_DCAT_IMPORT_SPLIT_AGAIN_H
#define FC_NODE_FORMATS_DCAT_IMPORT_SPLIT_AGAIN_H

#include "node/formats/dcat_import/split.h"

/* `documents` are the current documents of the dataset `key` and of its parts. The new ones are
 * passed to `split->each`. Of `split`, only `ctx`, `each` and `bytes_max` are used.
 *
 * Returns FC_E_FORMAT if the new documents would lose any statement. The caller must then discard
 * those that it has received. May also return FC_E_NOMEM or the error of `each`. */
enum fc_err fc_dcat_split_again(struct fc_span key, const struct fc_span *documents, size_t count,
                                const struct fc_dcat_split *split);

#endif
