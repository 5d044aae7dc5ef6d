#include "store/util/json/json.h"

#include <jansson.h>
#include <string.h>

#include "store/util/decode.h"
#include "store/util/json/inside.h"
#include "store/util/json/numbers.h"
#include "store/util/json/strict.h"

/* A value handed out is jansson's own; the name is only a veil over its type. */
static json_t *unveil(const struct fc_json_value *value)
{
    union {
        const struct fc_json_value *veiled;
        json_t *plain;
    } u = {.veiled = value};
    return u.plain;
}

static struct fc_json_value *veil(json_t *value)
{
    return (struct fc_json_value *)(void *)value;
}

static json_t *load(struct fc_span bytes, size_t flags, json_error_t *error)
{
    struct fc_buf within = {0};
    json_t *top = json_loadb((const char *)bytes.data, bytes.len, flags, error);
    if (!top && json_error_code(error) == json_error_numeric_overflow &&
        fc_numbers_bring_in(bytes, &within) == FC_OK) {
        top = json_loadb((const char *)within.data, within.len, flags, error);
    }
    fc_buf_finish(&within);
    return top;
}

enum fc_err fc_json_parse(struct fc_span bytes, struct fc_json_value **value,
                          struct fc_json_fault *fault)
{
    json_error_t error = {0};
    struct fc_buf hold = {0};
    *value = NULL;
    if (fc_decode(bytes, &hold, &bytes) != FC_OK) {
        fc_buf_finish(&hold);
        return FC_E_NOMEM;
    }
    json_t *top = load(bytes, JSON_REJECT_DUPLICATES, &error);
    enum fc_err err = top                                                   ? FC_OK
                      : json_error_code(&error) == json_error_out_of_memory ? FC_E_NOMEM
                                                                            : FC_E_JSON;
    if (err == FC_E_JSON && fault) { /* read once more, for what there is to say */
        struct fc_strict_fault said;
        err = fc_strict_check(bytes, &said);
        fault->line = said.line;
        fault->column = said.column;
        snprintf(fault->text, sizeof fault->text, "%s", said.text);
    }
    fc_buf_finish(&hold);
    *value = veil(top);
    return err;
}

enum fc_err fc_json_load(struct fc_span bytes, struct fc_json_value **value)
{
    json_error_t error = {0};
    json_t *top = load(bytes, JSON_DECODE_ANY, &error);
    *value = veil(top);
    return top                                                   ? FC_OK
           : json_error_code(&error) == json_error_out_of_memory ? FC_E_NOMEM
                                                                 : FC_E_JSON;
}

void fc_json_free(struct fc_json_value *value)
{
    json_decref(unveil(value));
}

const struct fc_json_value *fc_json_get(const struct fc_json_value *value, const char *key)
{
    return veil(json_object_get(unveil(value), key));
}

size_t fc_json_count(const struct fc_json_value *value)
{
    return json_array_size(unveil(value));
}

const struct fc_json_value *fc_json_at(const struct fc_json_value *value, size_t index)
{
    return veil(json_array_get(unveil(value), index));
}

enum fc_json_kind fc_json_kind(const struct fc_json_value *value)
{
    static const enum fc_json_kind kinds[] = {
        [JSON_OBJECT] = FC_JSON_OBJECT, [JSON_ARRAY] = FC_JSON_ARRAY, [JSON_STRING] = FC_JSON_TEXT,
        [JSON_INTEGER] = FC_JSON_INT,   [JSON_REAL] = FC_JSON_REAL,   [JSON_TRUE] = FC_JSON_BOOL,
        [JSON_FALSE] = FC_JSON_BOOL,    [JSON_NULL] = FC_JSON_NULL,
    };
    return value ? kinds[json_typeof(unveil(value))] : FC_JSON_NONE;
}

bool fc_json_as_bool(const struct fc_json_value *value)
{
    return json_is_true(unveil(value));
}

int64_t fc_json_as_int(const struct fc_json_value *value)
{
    return json_integer_value(unveil(value));
}

double fc_json_as_real(const struct fc_json_value *value)
{
    return json_number_value(unveil(value));
}

const char *fc_json_next(const struct fc_json_value *object, void **cursor,
                         const struct fc_json_value **value)
{
    json_t *plain = unveil(object);
    *cursor = *cursor ? json_object_iter_next(plain, *cursor) : json_object_iter(plain);
    *value = veil(json_object_iter_value(*cursor));
    return json_object_iter_key(*cursor);
}

const char *fc_json_as_text(const struct fc_json_value *value)
{
    return json_string_value(unveil(value));
}

const char *fc_json_get_text(const struct fc_json_value *value, const char *key)
{
    return fc_json_as_text(fc_json_get(value, key));
}

enum fc_err fc_json_get_uint(const struct fc_json_value *value, const char *key, uint64_t *out)
{
    json_t *member = unveil(fc_json_get(value, key));
    if (!member) {
        return FC_E_MISSING;
    }
    if (!json_is_integer(member) || json_integer_value(member) < 0) {
        return FC_E_FORMAT;
    }
    *out = (uint64_t)json_integer_value(member);
    return FC_OK;
}

enum fc_err fc_json_get_hex32(const struct fc_json_value *value, const char *key, uint8_t out[32])
{
    if (!fc_json_get(value, key)) {
        return FC_E_MISSING;
    }
    const char *text = fc_json_get_text(value, key);
    return text && strlen(text) == 64 ? fc_unhex(text, out, 32) : FC_E_FORMAT;
}
