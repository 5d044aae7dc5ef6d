/* Static web files (node/web), embedded in the program. */
#ifndef FC_NODE_HTTP_I18N_FILES_H
#define FC_NODE_HTTP_I18N_FILES_H

#include "store/util/bytes.h"

/* The HTML template of all pages, with "{key}" placeholders (node/http/html/layout.c). */
struct fc_span fc_page_document(void);
/* Calls back for each of the other files, such as "i18n/de.json". */
void fc_page_files(void (*each)(void *ctx, const char *name, struct fc_span bytes), void *ctx);

#endif
