/* The page's files (node/web), which are part of the program. */
#ifndef FC_NODE_HTTP_I18N_FILES_H
#define FC_NODE_HTTP_I18N_FILES_H

#include "store/base/bytes.h"

/* The document that all addresses of the page begin with: markup with "{key}" in it
 * (node/http/html/layout.c). */
struct fc_span fc_page_document(void);
/* All others: "i18n/de.json". */
void fc_page_files(void (*each)(void *ctx, const char *name, struct fc_span bytes), void *ctx);

#endif
