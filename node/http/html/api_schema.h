/* HTML for the texts, JSON Schemas and examples of the OpenAPI description (api_reference.c). The
 * functions append to the page's `main`, and append nothing for a NULL text or value. */
#ifndef FC_NODE_HTTP_HTML_API_SCHEMA_H
#define FC_NODE_HTTP_HTML_API_SCHEMA_H

#include "node/http/html/page_layout.h"

/* Appends paragraphs. Of Markdown, only blank lines, `code` and **bold** are understood. */
void fc_api_schema_put_text(struct fc_html_page *page, const char *text);

/* Appends a schema's type on one line. A named schema becomes a link, and is not expanded. */
void fc_api_schema_put_type(struct fc_html_page *page, const struct fc_json_value *schema);

/* Appends everything about a schema but its type: description, limits, fields and alternatives. */
void fc_api_schema_put_details(struct fc_html_page *page, const struct fc_json_value *schema);

/* Appends the <dt> of a field, parameter or header. `place`, such as "query", may be NULL. */
void fc_api_schema_put_term(struct fc_html_page *page, const char *name,
                            const struct fc_json_value *schema, const char *place,
                            bool is_required);

/* Appends a labelled line with a value, or with the items of an array. */
void fc_api_schema_put_values(struct fc_html_page *page, const char *label,
                              const struct fc_json_value *values);

/* Appends the example of a body: a string as it is, any other value as indented JSON. */
void fc_api_schema_put_example(struct fc_html_page *page, const struct fc_json_value *example);

#endif
