/* Renders an entry's facts and warnings as HTML. The facts come as "rows" (fact_rows.h). A row is a
 * label, such as "Licence", with one or more values, and belongs to one section of the page. A
 * "card" is the summary of an entry in a list of search results.
 *
 * The functions append to the page's `main` buffer, unless they have a parameter `out`. */
#ifndef FC_NODE_HTTP_HTML_PAGE_FACTS_H
#define FC_NODE_HTTP_HTML_PAGE_FACTS_H

#include "node/control/rows/fact_rows.h"
#include "node/http/html/page_layout.h"

/* Appends the most important facts, which are the rows of the section FC_ROW_KEY. */
void fc_page_key_facts(struct fc_html_page *page, const struct fc_fact_rows *rows);

/* Appends all other rows. `provider` is the name to show if the document does not name its
 * provider, and `member` is the participant's name. */
void fc_page_facts(struct fc_html_page *page, const struct fc_description *description,
                   const struct fc_fact_rows *rows, struct fc_span provider, struct fc_span member);

/* Appends the identifiers that a connector needs to negotiate a contract for the offer.
 * `negotiation` is the JSON from fc_dsp_negotiation, or NULL. */
void fc_page_negotiation(struct fc_html_page *page, const struct fc_description *description,
                         const struct fc_json_value *negotiation);

/* Appends the certifications, such as ISO 27001, that the rows provide for a card. An attested one
 * can be expanded to show who attested it. */
void fc_page_card_certificates(struct fc_html_page *page, const struct fc_fact_rows *rows);

/* Appends a badge for each bit of `warnings` (node/control/rpc/entry_warnings.h). If `member`, the
 * name of the entry's participant, is not NULL, an explanation follows each badge. */
void fc_page_warnings(struct fc_html_page *page, uint32_t warnings, const struct fc_span *member);

/* Appends one certificate as an item of a list. One click on an attestation shows its source. */
void fc_page_certificate(struct fc_html_page *page, const struct fc_row_item *item);

/* Appends the rows of a file to `out`, on one line. */
void fc_page_file_rows(const struct fc_html_page *page, const struct fc_fact_rows *rows,
                       struct fc_buf *out);

/* Returns the visitor's languages and the current time, which are needed to build rows. The result
 * borrows from the page. */
struct fc_row_reader fc_page_row_reader(const struct fc_html_page *page);

#endif
