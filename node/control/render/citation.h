/* Citation of a dataset, in the form that DataCite recommends:
 * "Creator (year). Title (version). Publisher. Identifier". */
#ifndef FC_NODE_CONTROL_RENDER_CITATION_H
#define FC_NODE_CONTROL_RENDER_CITATION_H

#include "store/model/description/description.h"

/* Appends plain text in the reader's language (may be NULL), else in the document's own; nothing
 * unless it is a dataset with a title. The identifier is its DOI, else its web address, else `key`.
 */
void fc_citation_write(const struct fc_description *about, const char *reader, struct fc_span key,
                       struct fc_buf *out);

#endif
