/* The files and services of a dataset. */
#ifndef FC_NODE_HTTP_HTML_ENTRY_FILE_LIST_H
#define FC_NODE_HTTP_HTML_ENTRY_FILE_LIST_H

#include "node/http/html/entry/shown_entry.h"

/* Appends a section that lists them, or nothing if there are none. A long list is shown in
 * portions, each with a link to the next. The query parameter "files" says where the portion
 * starts. */
void fc_page_file_list(const struct fc_shown_entry *shown);

/* Appends a dataset's main button. It opens the first current file, or a service if that file is
 * only a document. Without any, it opens the dataset's web page. */
void fc_page_main_action(const struct fc_shown_entry *shown);

#endif
