/* Who has published an entry and when, and what the document's own signature is worth. */
#ifndef FC_NODE_HTTP_HTML_ENTRY_PROVENANCE_H
#define FC_NODE_HTTP_HTML_ENTRY_PROVENANCE_H

#include "node/http/html/entry/shown_entry.h"

/* `signed_entry` is the one in the feed: the encrypted entry of a restricted offer. */
void fc_page_provenance(const struct fc_shown_entry *shown, const struct fc_entry *signed_entry);

/* Returns the check of the signature as the API has it, or NULL. The caller frees it. */
struct fc_json_value *fc_shown_entry_signature(const struct fc_shown_entry *shown);

#endif
