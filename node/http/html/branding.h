/* The operator's part of every page: the logo, the federation's name and the footer's links. */
#ifndef FC_NODE_HTTP_HTML_BRANDING_H
#define FC_NODE_HTTP_HTML_BRANDING_H

#include "node/http/html/layout.h"

void fc_page_brand(struct fc_buf *out, const struct fc_page *page);
void fc_page_site_links(struct fc_buf *out, const struct fc_page *page);
fc_http_handler fc_page_logo; /* GET /logo */

#endif
