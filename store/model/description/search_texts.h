/* Lists the texts of a description for the search index. Each has a tier, which says how much a
 * match in it counts: names most, then keywords, providers, descriptions and details. */
#ifndef FC_STORE_MODEL_DESCRIPTION_SEARCH_TEXTS_H
#define FC_STORE_MODEL_DESCRIPTION_SEARCH_TEXTS_H

#include "store/model/description/document.h"

/* Calls `each` for at most FC_DOCUMENT_TEXT_BYTES_MAX of text, the most important first. */
void fc_desc_each_search_text(const struct fc_description *about,
                              void (*each)(void *ctx, const struct fc_document_text *text),
                              void *ctx);

#endif
