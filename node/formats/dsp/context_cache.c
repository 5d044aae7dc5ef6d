#include "node/formats/dsp/context_cache.h"

#include <stdlib.h>
#include <string.h>

#include "store/base/list.h"
#include "store/rdf/contexts/contexts.h"

struct fc_dsp_known_context {
    char *address;
    struct fc_json_value *document; /* NULL: no context at that URL */
};

static struct fc_json_value *read(const struct fc_dsp_known *known, const char *address)
{
    const struct fc_contexts contexts = {.folder = known->folder};
    struct fc_json_value *document = NULL;
    struct fc_buf text = {0};
    if (fc_contexts_find(&contexts, fc_span_str(address), &text) != FC_OK ||
        fc_json_parse(fc_buf_span(&text), &document, NULL) != FC_OK) {
        document = NULL;
    }
    fc_buf_finish(&text);
    return document;
}

const struct fc_json_value *fc_dsp_known_find(struct fc_dsp_known *known, const char *address)
{
    for (size_t i = 0; i < known->count; i++) {
        if (strcmp(known->list[i].address, address) == 0) {
            return fc_json_get(known->list[i].document, "@context");
        }
    }
    char *copy = fc_list_room(known->list, known->count, known->cap) ? strdup(address) : NULL;
    if (!copy) {
        return NULL;
    }
    struct fc_json_value *document = read(known, address);
    known->list[known->count++] = (struct fc_dsp_known_context){copy, document};
    return fc_json_get(document, "@context");
}

void fc_dsp_known_finish(struct fc_dsp_known *known)
{
    for (size_t i = 0; i < known->count; i++) {
        free(known->list[i].address);
        fc_json_free(known->list[i].document);
    }
    free(known->list);
    *known = (struct fc_dsp_known){.folder = known->folder};
}
