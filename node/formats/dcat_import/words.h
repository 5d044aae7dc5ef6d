/* What is said in the parts of a dataset (node/formats/dcat_import/parts.h), as words: its own
 * entry has them, so that searches find it by them. */
#ifndef FC_NODE_FORMATS_DCAT_IMPORT_WORDS_H
#define FC_NODE_FORMATS_DCAT_IMPORT_WORDS_H

#include "store/rdf/graph/rdf.h"

struct fc_dcat_words;
/* `bytes_max`: of words that are gathered. NULL: out of memory. */
struct fc_dcat_words *fc_dcat_words_create(size_t bytes_max);
void fc_dcat_words_destroy(struct fc_dcat_words *words); /* NULL is fine */

/* Words of titles, descriptions and keywords in a graph, each once for a language. Those that were
 * not met before become descriptions of `node` in `to`, in an order that follows from them alone;
 * `to` NULL: they are known from now on. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_dcat_words_gather(struct fc_dcat_words *words, const struct fc_rdf *rdf,
                                             struct fc_rdf *to, const char *node);

#endif
