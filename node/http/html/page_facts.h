/* Lays out an entry's rows (fact_rows.h). A row is a label, such as "Licence", with one or more
 * values. A "card" is the summary of an entry in a list of search results. */
#ifndef FC_NODE_HTTP_HTML_PAGE_FACTS_H
#define FC_NODE_HTTP_HTML_PAGE_FACTS_H

#include "node/control/rows/fact_rows.h"
#include "node/http/html/parts.h"

/* Appends a row's values, and whose statement they are. */
void fc_page_row_value(struct fc_html_page *page, const struct fc_fact_row *row);

/* These append the <dt> and the <dd> of a row, or of each row of a section. */
void fc_page_fact(struct fc_html_page *page, const struct fc_fact_row *row);
void fc_page_section_facts(struct fc_html_page *page, const struct fc_fact_rows *rows,
                           enum fc_row_section section);
/* Appends the <dt> of the field with this name, and opens its <dd>. */
void fc_page_fact_begin(struct fc_html_page *page, const char *name);

/* Appends a row's values on one line, or each of its tags as a format. */
void fc_page_inline_row(struct fc_html_page *page, const struct fc_fact_row *row);

/* Appends a certificate as an item of a list. One click on an attestation shows its source. */
void fc_page_certificate(struct fc_html_page *page, const struct fc_row_item *item);

/* Appends a machine's marks, as a list. */
void fc_page_marks(struct fc_html_page *page, const struct fc_row_item *marks, uint32_t count);

/* Returns the visitor's languages and the current time, which are needed to build rows. The result
 * borrows from the page. */
struct fc_row_reader fc_page_row_reader(const struct fc_html_page *page);

#endif
