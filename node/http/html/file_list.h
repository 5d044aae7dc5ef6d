/* The list of files on an entry's page. */
#ifndef FC_NODE_HTTP_HTML_FILE_LIST_H
#define FC_NODE_HTTP_HTML_FILE_LIST_H

#include "node/control/render/dataset_files.h"
#include "node/http/html/page_layout.h"

/* Appends one page of files to the page's main part, with a link to the next; nothing if there are
 * none. The query parameter "files" selects the page. */
void fc_page_file_list(struct fc_html_page *page, struct fc_files files);

#endif
