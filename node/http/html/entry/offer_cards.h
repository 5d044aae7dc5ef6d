/* What an entry says, who provides it and how to get it: the part of its page that a draft has too.
 */
#ifndef FC_NODE_HTTP_HTML_ENTRY_OFFER_CARDS_H
#define FC_NODE_HTTP_HTML_ENTRY_OFFER_CARDS_H

#include "node/http/html/entry/shown_entry.h"

/* The three blocks of the page: what is read first, what stands beside it, and the rest. */
void fc_page_entry_first(const struct fc_shown_entry *shown);
void fc_page_entry_beside(const struct fc_shown_entry *shown);
void fc_page_entry_rest(const struct fc_shown_entry *shown);

/* Appends the markup of a document that is not published yet, as its page would show it. */
void fc_entry_preview(struct fc_http_call *call, struct fc_replica *replica,
                      const struct fc_hash *participant, const struct fc_files *files,
                      struct fc_buf *out);

#endif
