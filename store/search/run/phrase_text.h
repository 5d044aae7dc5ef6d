/* Looks for a phrase in a document's texts. */
#ifndef FC_STORE_SEARCH_RUN_PHRASE_TEXT_H
#define FC_STORE_SEARCH_RUN_PHRASE_TEXT_H

#include "store/search/read/search_run.h"

/* Whether a query on `field` searches the texts of this tier. */
bool fc_field_covers_tier(enum fc_query_field field, enum fc_document_tier tier);

/* Tests whether `doc`, whose content is `text`, has the phrase. An unreadable one does not. */
enum fc_err fc_text_has_phrase(struct fc_search_run *run, uint32_t doc,
                               const struct fc_run_text *text, const struct fc_phrase *phrase,
                               bool *has);

#endif
