/* The list of files on an entry's page. */
#ifndef FC_NODE_HTTP_HTML_FILE_LIST_H
#define FC_NODE_HTTP_HTML_FILE_LIST_H

#include "node/control/render/dataset_files.h"
#include "node/http/html/page_layout.h"

/* Appends a section that lists a dataset's files, or nothing if it has none. A long list is shown
 * in portions, each with a link to the next. The query parameter "files" says where the portion
 * starts. */
void fc_page_file_list(struct fc_html_page *page, struct fc_files files);

#endif
