/* What stands around every page's content: the header with its menu, and the footer. */
#ifndef FC_NODE_HTTP_HTML_FRAME_H
#define FC_NODE_HTTP_HTML_FRAME_H

#include "node/http/html/page_layout.h"

void fc_frame_header(struct fc_buf *out, struct fc_html_page *page);

/* Also appends the bar that leads to the comparison of the ticked offers. */
void fc_frame_footer(struct fc_buf *out, struct fc_html_page *page);

#endif
