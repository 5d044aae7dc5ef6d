#include "node/formats/dsp/upstream.h"

#include <stdio.h>
#include <string.h>

#include "node/formats/dsp/vocabulary.h"
#include "store/document/text.h"
#include "store/json/json.h"

bool fc_dsp_upstream_is_key(const char *id)
{
    return fc_iri_ok(id) && fc_dsp_vocabulary_is_iri(id);
}

void fc_dsp_upstream_part(const char *id, struct fc_buf *out)
{
    for (const char *c = id; *c; c++) {
        char code[4];
        bool as_is = (unsigned char)*c > ' ' && *c != 0x7f && !strchr("<>\"{}|\\^`%#", *c);
        snprintf(code, sizeof code, "%%%02X", (unsigned char)*c);
        fc_buf_append(out, as_is ? c : code, as_is ? 1 : 3);
    }
}

/* An import embeds its context in the entry, so the member always has this name. */
enum fc_err fc_dsp_upstream_id(struct fc_span document, struct fc_span key, char **id)
{
    static const char name[] = "odrl:uid";
    struct fc_json_value *value = NULL;
    *id = NULL;
    if (!memmem(document.data, document.len, name, sizeof name - 1)) {
        return FC_OK;
    }
    enum fc_err err = fc_json_parse(document, &value, NULL);
    const struct fc_json_value *nodes = fc_json_get(value, "@graph");
    for (size_t i = 0; i < fc_json_count(nodes) && err == FC_OK && !*id; i++) {
        const char *iri = fc_json_get_text(fc_json_at(nodes, i), "@id");
        const char *uid = fc_json_get_text(fc_json_at(nodes, i), name);
        if (iri && uid && fc_span_eq(fc_span_str(iri), key)) {
            *id = strdup(uid);
            err = *id ? FC_OK : FC_E_NOMEM;
        }
    }
    fc_json_free(value);
    return err == FC_E_JSON ? FC_OK : err;
}
