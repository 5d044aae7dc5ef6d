/* Word lists for the parts of a dataset (node/formats/dcat_import/parts.h). They are added to the
 * dataset's entry so that searches find it by the text of its parts. */
#ifndef FC_NODE_FORMATS_DCAT_IMPORT_WORDS_H
#define FC_NODE_FORMATS_DCAT_IMPORT_WORDS_H

#include "store/rdf/graph/rdf.h"

struct fc_dcat_words;
/* `bytes_max` limits the collected words. NULL: out of memory. */
struct fc_dcat_words *fc_dcat_words_create(size_t bytes_max);
void fc_dcat_words_destroy(struct fc_dcat_words *words); /* NULL is fine */

/* Collects the words of titles, descriptions and keywords in a graph, once per language. New words
 * become descriptions of `node` in `to`, in a deterministic order. With `to` NULL they are only
 * marked as known. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_dcat_words_gather(struct fc_dcat_words *words, const struct fc_rdf *rdf,
                                             struct fc_rdf *to, const char *node);

#endif
