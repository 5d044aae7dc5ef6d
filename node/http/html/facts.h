/* An entry's facts and warnings on the server-rendered pages. */
#ifndef FC_NODE_HTTP_HTML_FACTS_H
#define FC_NODE_HTTP_HTML_FACTS_H

#include "node/http/html/layout.h"
#include "node/http/rows/rows.h"

/* These append to the page's main part. */

/* The facts that a reader decides by. */
void fc_page_key_facts(struct fc_html_page *page, const struct fc_fact_rows *rows);
/* All the others. `provider` is the name to show for a provider that the document does not name,
 * and `member` that of the participant. */
void fc_page_facts(struct fc_html_page *page, const struct fc_description *about,
                   const struct fc_fact_rows *rows, struct fc_span provider, struct fc_span member);
/* What a connector needs to negotiate for it. `negotiation` may be NULL. */
void fc_page_negotiation(struct fc_html_page *page, const struct fc_description *about,
                         const struct fc_json_value *negotiation);
/* The texts for a search result's card. */
void fc_page_card_rows(struct fc_html_page *page, const struct fc_fact_rows *rows);
/* The certificates on that card. One click on an attestation shows its source. */
void fc_page_card_certificates(struct fc_html_page *page, const struct fc_fact_rows *rows);
/* A badge for each warning (node/control/rpc/entry_warnings.h) and, if the name of the entry's
 * participant is given, its explanation. */
void fc_page_warnings(struct fc_html_page *page, uint32_t warnings, const struct fc_span *member);

/* Appends the rows of a file to `out`, on one line. */
void fc_page_file_rows(const struct fc_html_page *page, const struct fc_fact_rows *rows,
                       struct fc_buf *out);

#endif
