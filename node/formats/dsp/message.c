#include "node/formats/dsp/message.h"

#include <string.h>

#include "store/model/document/text.h"

const struct fc_json_value *fc_dsp_member(const struct fc_json_value *object, const char *name)
{
    const struct fc_json_value *value = fc_json_get(object, name);
    void *cursor = nullptr;
    if (value || fc_json_kind(object) != FC_JSON_OBJECT)
        return value;
    for (const char *key = fc_json_next(object, &cursor, &value); key;
         key = fc_json_next(object, &cursor, &value))
        if (key[0] != '@' && strcmp(fc_iri_local(key), name) == 0)
            return value;
    return nullptr;
}

size_t fc_dsp_item_count(const struct fc_json_value *value)
{
    if (fc_json_kind(value) == FC_JSON_ARRAY)
        return fc_json_count(value);
    return value ? 1 : 0;
}

const struct fc_json_value *fc_dsp_item(const struct fc_json_value *value, size_t index)
{
    return fc_json_kind(value) == FC_JSON_ARRAY ? fc_json_at(value, index) : value;
}

bool fc_dsp_has_type(const struct fc_json_value *object, const char *type)
{
    const struct fc_json_value *types = fc_json_get(object, "@type");
    if (!types)
        types = fc_json_get(object, "type");
    for (size_t i = 0; i < fc_dsp_item_count(types); i++) {
        const char *text = fc_json_as_text(fc_dsp_item(types, i));
        if (text && strcmp(fc_iri_local(text), type) == 0)
            return true;
    }
    return false;
}
