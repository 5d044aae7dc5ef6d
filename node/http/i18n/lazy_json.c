#include "node/http/i18n/lazy_json.h"

#include <pthread.h>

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
