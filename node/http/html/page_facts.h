/* Renders an entry's facts and warnings on the server-rendered pages. Unless they have an `out`,
 * the functions append to the page's `main`. */
#ifndef FC_NODE_HTTP_HTML_PAGE_FACTS_H
#define FC_NODE_HTTP_HTML_PAGE_FACTS_H

#include "node/http/html/page_layout.h"
#include "node/http/rows/fact_rows.h"

/* Appends the key facts: the rows of the section FC_ROW_KEY. */
void fc_page_key_facts(struct fc_html_page *page, const struct fc_fact_rows *rows);

/* Appends all other rows. `provider` is the name to show if the document does not name its
 * provider, and `member` is the participant's name. */
void fc_page_facts(struct fc_html_page *page, const struct fc_description *description,
                   const struct fc_fact_rows *rows, struct fc_span provider, struct fc_span member);

/* Appends the identifiers that a connector needs to negotiate a contract for the offer.
 * `negotiation` is the JSON from fc_dsp_negotiation, or NULL. */
void fc_page_negotiation(struct fc_html_page *page, const struct fc_description *description,
                         const struct fc_json_value *negotiation);

/* Appends the texts of a search result's card. */
void fc_page_card_rows(struct fc_html_page *page, const struct fc_fact_rows *rows);

/* Appends the certificates of a search result's card. An attestation expands to show its source. */
void fc_page_card_certificates(struct fc_html_page *page, const struct fc_fact_rows *rows);

/* Appends a badge for each bit of `warnings` (node/control/rpc/entry_warnings.h). If `member`, the
 * name of the entry's participant, is not NULL, an explanation follows each badge. */
void fc_page_warnings(struct fc_html_page *page, uint32_t warnings, const struct fc_span *member);

/* Appends the rows of a file to `out`, on one line. */
void fc_page_file_rows(const struct fc_html_page *page, const struct fc_fact_rows *rows,
                       struct fc_buf *out);

/* Returns the reader for whom the page's rows are built. It borrows from the page. */
struct fc_row_reader fc_page_row_reader(const struct fc_html_page *page);

#endif
