#include "store/util/json/members.h"

#include <stdlib.h>
#include <string.h>

#include "store/util/date.h"
#include "store/util/json/inside.h"

uint64_t fc_json_uint_of(const struct fc_json_value *object, const char *name)
{
    uint64_t number = 0;
    return fc_json_get_uint(object, name, &number) == FC_OK ? number : 0;
}

double fc_json_real_of(const struct fc_json_value *object, const char *name)
{
    return fc_json_as_real(fc_json_get(object, name));
}

bool fc_json_bool_of(const struct fc_json_value *object, const char *name)
{
    return fc_json_as_bool(fc_json_get(object, name));
}

const char *fc_json_text_of(const struct fc_json_value *object, const char *name)
{
    const char *text = fc_json_get_text(object, name);
    return text ? text : "";
}

struct fc_span fc_json_span_of(const struct fc_json_value *object, const char *name)
{
    const struct fc_json_value *member = fc_json_get(object, name);
    if (fc_json_kind(member) != FC_JSON_TEXT)
        return fc_span_str("");
    return fc_json_value_view(member)->text;
}

struct fc_hash fc_json_hash_of(const struct fc_json_value *object, const char *name)
{
    struct fc_hash hash;
    return fc_json_get_hex32(object, name, hash.b) == FC_OK ? hash : (struct fc_hash){};
}

struct fc_key fc_json_key_of(const struct fc_json_value *object, const char *name)
{
    struct fc_key key;
    return fc_json_get_hex32(object, name, key.b) == FC_OK ? key : (struct fc_key){};
}

uint64_t fc_json_time_of(const struct fc_json_value *object, const char *name)
{
    uint64_t time_ms = 0;
    const char *text = fc_json_text_of(object, name);
    if (text[0] == '@') /* see fc_date_text */
        return strtoull(text + 1, nullptr, 10);
    return fc_time_read(text, &time_ms) ? time_ms : 0;
}

bool fc_json_text_is(const struct fc_json_value *object, const char *name, const char *text)
{
    return strcmp(fc_json_text_of(object, name), text) == 0;
}

bool fc_json_has(const struct fc_json_value *object, const char *name)
{
    const enum fc_json_kind kind = fc_json_kind(fc_json_get(object, name));
    return kind != FC_JSON_NONE && kind != FC_JSON_NULL;
}

void fc_json_copy(struct fc_json *json, const char *key, const struct fc_json_value *value)
{
    struct fc_buf text = {};
    if (fc_json_dump(value, &text) == FC_OK)
        fc_json_made(json, key, fc_buf_span(&text));
    else
        fc_json_fail(json);
    fc_buf_finish(&text);
}

void fc_json_copy_members(struct fc_json *json, const struct fc_json_value *object,
                          const char *left_out)
{
    const struct fc_json_value *member;
    const char *name;
    for (void *cursor = nullptr; (name = fc_json_next(object, &cursor, &member));)
        if (!left_out || strcmp(name, left_out) != 0)
            fc_json_copy(json, name, member);
}
