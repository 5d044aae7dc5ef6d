/* Writing JSON: straight into bytes, compact. */
#include <stdlib.h>
#include <string.h>

#include "store/util/date.h"
#include "store/util/json/inside.h"
#include "store/util/json/json.h"
#include "store/util/json/quote.h"
#include "store/util/pack.h"
#include "store/util/simd.h"

enum { DEPTH_MAX = 16 };

struct fc_json {
    struct fc_buf out;
    size_t depth;
    bool array[DEPTH_MAX];
    bool any[DEPTH_MAX]; /* something stands in it already */
    bool top;            /* the top value has begun */
    bool failed;
};

struct fc_json *fc_json_create(void)
{
    return calloc(1, sizeof(struct fc_json));
}

void fc_json_destroy(struct fc_json *json)
{
    if (json) {
        fc_buf_finish(&json->out);
        free(json);
    }
}

static inline void put(struct fc_json *json, const char *text, size_t len)
{
    fc_buf_append(&json->out, text, len);
}

/* The comma and the name before a value; false when there may be none. */
static bool begin(struct fc_json *json, const char *key)
{
    if (!json || json->failed) {
        return false;
    }
    if (json->depth == 0) {
        json->failed = json->top;
        json->top = true;
        return !json->failed;
    }
    size_t at = json->depth - 1;
    if (json->array[at] ? key != NULL : key == NULL) {
        json->failed = true;
        return false;
    }
    if (json->any[at]) {
        put(json, ",", 1);
    }
    json->any[at] = true;
    if (key) {
        fc_json_quote(fc_span_str(key), &json->out);
        put(json, ":", 1);
    }
    return true;
}

static void enter(struct fc_json *json, const char *key, bool array)
{
    if (!begin(json, key)) {
        return;
    }
    if (json->depth == DEPTH_MAX) {
        json->failed = true;
        return;
    }
    put(json, array ? "[" : "{", 1);
    json->array[json->depth] = array;
    json->any[json->depth++] = false;
}

void fc_json_object(struct fc_json *json, const char *key)
{
    enter(json, key, false);
}

void fc_json_array(struct fc_json *json, const char *key)
{
    enter(json, key, true);
}

void fc_json_end(struct fc_json *json)
{
    if (json && !json->failed && json->depth > 0) {
        json->depth--;
        put(json, json->array[json->depth] ? "]" : "}", 1);
    }
}

void fc_json_fail(struct fc_json *json)
{
    if (json) {
        json->failed = true;
    }
}

struct fc_buf *fc_json_members(struct fc_json *json)
{
    if (!json) {
        return NULL;
    }
    if (json->depth == 0 || json->array[json->depth - 1] || !json->any[json->depth - 1]) {
        json->failed = true;
    }
    return json->failed ? NULL : &json->out;
}

/* Copies text, and returns whether it is ASCII that needs no escapes. */
static bool copy_plain(uint8_t *to, struct fc_span text)
{
    if (text.len < 16) {
        unsigned special = 0;
        for (size_t i = 0; i < text.len; i++) {
            uint8_t byte = to[i] = text.data[i];
            special |= ((uint8_t)(byte - ' ') >= 0x60) | (byte == '"') | (byte == '\\');
        }
        return !special;
    }
    fc_simd special = {0};
    for (size_t at = 0; at < text.len; at += 16) {
        size_t from = at + 16 <= text.len ? at : text.len - 16;
        const fc_simd bytes = fc_simd_at(text.data + from);
        memcpy(to + from, &bytes, sizeof bytes);
        special |= (fc_simd)((bytes - ' ' >= 0x60) | (bytes == '"') | (bytes == '\\'));
    }
    return fc_simd_first(special) == 16;
}

static void put_hex(struct fc_buf *out, const void *bytes, size_t len)
{
    char *room = (char *)fc_buf_extend(out, 2 * len + 2);
    if (room) {
        fc_hex(bytes, len, room + 1);
        room[0] = room[2 * len + 1] = '"';
    }
}

void fc_json_put_span(struct fc_buf *out, struct fc_span text)
{
    uint8_t *room = fc_buf_extend(out, text.len + 2);
    if (!room) {
        return;
    }
    room[0] = room[text.len + 1] = '"';
    if (copy_plain(room + 1, text)) {
        return;
    }
    out->len -= text.len + 2;
    if (fc_utf8_valid(text)) {
        fc_json_quote(text, out);
    } else {
        fc_buf_append(out, "{\"hex\":", 7);
        put_hex(out, text.data, text.len);
        fc_buf_append(out, "}", 1);
    }
}

void fc_json_span(struct fc_json *json, const char *key, struct fc_span text)
{
    if (begin(json, key)) {
        fc_json_put_span(&json->out, text);
    }
}

void fc_json_text(struct fc_json *json, const char *key, const char *text)
{
    if (text) {
        fc_json_span(json, key, fc_span_str(text));
    } else {
        fc_json_null(json, key);
    }
}

void fc_json_hex(struct fc_json *json, const char *key, const void *bytes, size_t len)
{
    if (begin(json, key)) {
        put_hex(&json->out, bytes, len);
    }
}

void fc_json_hash(struct fc_json *json, const char *key, const struct fc_hash *hash)
{
    fc_json_hex(json, key, hash->b, sizeof hash->b);
}

void fc_json_key(struct fc_json *json, const char *key, const struct fc_key *public_key)
{
    fc_json_hex(json, key, public_key->b, sizeof public_key->b);
}

void fc_json_put_uint(struct fc_buf *out, uint64_t value)
{
    char text[24];
    bool quoted = value > INT64_MAX;
    size_t at = sizeof text;
    text[--at] = '"';
    do {
        text[--at] = (char)('0' + value % 10);
        value /= 10;
    } while (value > 0);
    text[--at] = '"';
    fc_buf_append(out, text + at + !quoted, sizeof text - at - (quoted ? 0 : 2));
}

void fc_json_uint(struct fc_json *json, const char *key, uint64_t value)
{
    if (begin(json, key)) {
        fc_json_put_uint(&json->out, value);
    }
}

void fc_json_bool(struct fc_json *json, const char *key, bool value)
{
    if (begin(json, key)) {
        put(json, value ? "true" : "false", value ? 4 : 5);
    }
}

void fc_json_null(struct fc_json *json, const char *key)
{
    if (begin(json, key)) {
        put(json, "null", 4);
    }
}

void fc_json_time(struct fc_json *json, const char *key, uint64_t wall_ms)
{
    char text[FC_DATE_TEXT_BYTES];
    fc_json_text(json, key, wall_ms ? fc_date_text(wall_ms, text) : NULL);
}

void fc_json_embed(struct fc_json *json, const char *key, struct fc_span bytes)
{
    struct fc_buf compact = {0};
    enum fc_err err = fc_json_compact(bytes, &compact);
    if (err == FC_OK && begin(json, key)) {
        put(json, (const char *)compact.data, compact.len);
    } else if (err == FC_E_JSON) {
        fc_json_span(json, key, bytes);
    } else if (json && err != FC_OK) {
        json->failed = true;
    }
    fc_buf_finish(&compact);
}

void fc_json_made(struct fc_json *json, const char *key, struct fc_span bytes)
{
    if (begin(json, key)) {
        put(json, (const char *)bytes.data, bytes.len);
    }
}

static void empty(struct fc_json *json)
{
    fc_buf_finish(&json->out);
    *json = (struct fc_json){0};
}

/* All of the value, closed. */
static enum fc_err whole(struct fc_json *json)
{
    if (!json || json->failed || json->out.failed || !json->top) {
        return FC_E_NOMEM;
    }
    while (json->depth > 0) {
        fc_json_end(json);
    }
    return fc_buf_check(&json->out);
}

enum fc_err fc_json_write(struct fc_json *json, struct fc_buf *out)
{
    enum fc_err err = whole(json);
    if (err == FC_OK && out->len == 0) {
        fc_buf_finish(out);
        *out = json->out;
        json->out = (struct fc_buf){0};
    } else if (err == FC_OK) {
        fc_buf_append(out, json->out.data, json->out.len);
        err = fc_buf_check(out);
    }
    if (json) {
        empty(json);
    }
    return err;
}

enum fc_err fc_json_print(struct fc_json *json, FILE *out, bool indent)
{
    enum fc_err err = whole(json);
    if (err == FC_OK && indent) {
        struct fc_buf pretty = {0};
        err = fc_json_indent(fc_buf_span(&json->out), &pretty);
        fc_buf_finish(&json->out);
        json->out = pretty;
    }
    if (err == FC_OK && (fwrite(json->out.data, 1, json->out.len, out) != json->out.len ||
                         fputc('\n', out) == EOF)) {
        err = FC_E_IO;
    }
    if (json) {
        empty(json);
    }
    return err;
}
