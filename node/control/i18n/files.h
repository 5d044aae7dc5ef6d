/* Static web files (node/web), embedded in the program. */
#ifndef FC_NODE_CONTROL_I18N_FILES_H
#define FC_NODE_CONTROL_I18N_FILES_H

#include "store/util/bytes.h"
#include "store/util/json/json.h"

/* The HTML template of all pages, with "{key}" placeholders (node/http/html/page_layout.c). */
struct fc_span fc_page_document(void);

/* Calls `each` for every file except the template, with a name such as "i18n/de.json". */
void fc_page_files(void (*each)(void *ctx, const char *name, struct fc_span bytes), void *ctx);

struct fc_page_file {
    const char *name, *media_type;
    struct fc_span bytes;
};

/* Returns NULL if there is no such file. */
const struct fc_page_file *fc_page_file_find(struct fc_span name);

/* An embedded JSON file that is parsed when it is first used, so that a page reads only the files
 * of its own language. Thread-safe; the value is never freed. */
struct fc_lazy_json {
    struct fc_span bytes;
    struct fc_json_value *_Atomic value; /* NULL: not parsed yet */
};

/* Returns the parsed file, or NULL if memory ran out; the next call then tries again. */
const struct fc_json_value *fc_lazy_json_get(struct fc_lazy_json *file);

#endif
