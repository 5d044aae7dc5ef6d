/* Citation of a dataset, in the form that DataCite recommends:
 * "Creator (year). Title (version). Publisher. Identifier". */
#ifndef FC_NODE_CONTROL_RENDER_CITATION_H
#define FC_NODE_CONTROL_RENDER_CITATION_H

#include "store/model/description/description.h"

/* Appends the citation as plain text; appends nothing unless the entry is a dataset with a title.
 * Texts in `language` (which may be NULL) are preferred, then those in the document's own. The
 * identifier is the dataset's DOI, failing that its web address, and failing that `key`. */
void fc_citation_write(const struct fc_description *description, const char *language,
                       struct fc_span key, struct fc_buf *out);

#endif
