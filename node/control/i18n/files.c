#include "node/control/i18n/files.h"

#include <pthread.h>

#include FC_WEB_VERSION_FILE

/* The build lists the files of node/web. */
static const struct fc_page_file assets[] = {
#include FC_WEB_FILES
};

struct fc_span fc_page_document(void)
{
    static const uint8_t bytes[] = {
#embed FC_WEB_PAGE
    };
    return fc_span(bytes, sizeof bytes);
}

void fc_page_files(void (*each)(void *ctx, const char *name, struct fc_span bytes), void *ctx)
{
    for (size_t i = 0; i < sizeof assets / sizeof assets[0]; i++) {
        each(ctx, assets[i].name, assets[i].bytes);
    }
}

const struct fc_page_file *fc_page_file_find(struct fc_span name)
{
    for (size_t i = 0; i < sizeof assets / sizeof assets[0]; i++)
        if (fc_span_eq(name, fc_span_str(assets[i].name)))
            return &assets[i];
    return NULL;
}

/* -- lazy json --------------------------------------------------------------------------------- */

static pthread_mutex_t parsing = PTHREAD_MUTEX_INITIALIZER; /* guards changes of each `value` */

const struct fc_json_value *fc_lazy_json_get(struct fc_lazy_json *file)
{
    if (!file->value) {
        struct fc_json_value *parsed;
        pthread_mutex_lock(&parsing);
        if (!file->value && fc_json_parse(file->bytes, &parsed, NULL) == FC_OK)
            file->value = parsed;
        pthread_mutex_unlock(&parsing);
    }
    return file->value;
}
