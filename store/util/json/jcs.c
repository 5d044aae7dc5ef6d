#include "store/util/json/jcs.h"

#include <errno.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "store/util/json/inside.h"
#include "store/util/json/quote.h"
#include "store/util/text_encoding.h"

/* Below 2^53 every integer is a double, and above it those that are. */
static bool is_exact(struct fc_span digits)
{
    char *end;
    long long value;
    double nearest;
    errno = 0;
    value = strtoll((const char *)digits.data, &end, 10);
    nearest = (double)value;
    return errno == 0 && nearest >= -0x1p63 && nearest < 0x1p63 && (long long)nearest == value;
}

/* -- values ------------------------------------------------------------------------------------ */

struct writer {
    struct fc_buf *out;
    struct fc_error *fault;
};

static enum fc_err write_value(struct writer *writer, const struct fc_json_view *value);

static void put(struct writer *writer, const char *text)
{
    fc_buf_append(writer->out, text, strlen(text));
}

/* By UTF-16 code units (RFC 8785, 3.2.3). UTF-8 has the order of code points, which differs for
 * those above U+FFFF: their surrogates come before U+E000 to U+FFFF. */
static int compare_names(const void *a, const void *b)
{
    struct fc_span x = (*(const struct fc_json_view *const *)a)->name;
    struct fc_span y = (*(const struct fc_json_view *const *)b)->name;
    size_t at = 0;
    while (at < x.len && at < y.len && x.data[at] == y.data[at])
        at++;
    if (at == x.len || at == y.len)
        return (x.len > y.len) - (x.len < y.len);
    uint8_t left = x.data[at], right = y.data[at];
    if (left >= 0xee && right >= 0xee && (left >= 0xf0) != (right >= 0xf0))
        return left >= 0xf0 ? -1 : 1;
    return left < right ? -1 : 1;
}

static enum fc_err write_text(struct writer *writer, struct fc_span text)
{
    if (text.len > 0 && memchr(text.data, 0, text.len))
        return fc_error_set(writer->fault, FC_E_FORMAT,
                            "a string contains a null character (\\u0000): remove it");
    fc_json_quote(text, writer->out);
    return FC_OK;
}

static enum fc_err write_members(struct writer *writer, const struct fc_json_view **members,
                                 size_t count)
{
    enum fc_err err = FC_OK;
    put(writer, "{");
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        put(writer, i > 0 ? "," : "");
        err = write_text(writer, members[i]->name);
        put(writer, ":");
        if (err == FC_OK)
            err = write_value(writer, members[i]);
    }
    put(writer, "}");
    return err;
}

static enum fc_err write_object(struct writer *writer, const struct fc_json_view *object)
{
    const struct fc_json_view **members = calloc(object->count + 1, sizeof *members);
    size_t count = 0;
    if (!members)
        return FC_E_NOMEM;
    for (const struct fc_json_view *member = object->first; member; member = member->next)
        members[count++] = member;
    qsort(members, count, sizeof *members, compare_names);
    enum fc_err err = write_members(writer, members, count);
    free(members);
    return err;
}

static enum fc_err write_array(struct writer *writer, const struct fc_json_view *array)
{
    enum fc_err err = FC_OK;
    put(writer, "[");
    for (const struct fc_json_view *item = array->first; item && err == FC_OK; item = item->next) {
        put(writer, item == array->first ? "" : ",");
        err = write_value(writer, item);
    }
    put(writer, "]");
    return err;
}

static enum fc_err write_number(struct writer *writer, const struct fc_json_view *value)
{
    char text[FC_JCS_NUMBER_BYTES];
    double real = fc_json_view_real(value);
    if (value->kind == FC_JSON_INT && !is_exact(value->text))
        return fc_error_set(writer->fault, FC_E_FORMAT,
                            "an integer cannot be represented exactly as a double");
    if (!isfinite(real))
        return fc_error_set(writer->fault, FC_E_FORMAT, "a number is too large for a double");
    put(writer, fc_jcs_number(real, text));
    return FC_OK;
}

static enum fc_err write_value(struct writer *writer, const struct fc_json_view *value)
{
    switch (value->kind) {
    case FC_JSON_NONE:
    case FC_JSON_NULL:
        put(writer, "null");
        break;
    case FC_JSON_BOOL:
        put(writer, value->truth ? "true" : "false");
        break;
    case FC_JSON_INT:
    case FC_JSON_REAL:
        return write_number(writer, value);
    case FC_JSON_TEXT:
        return write_text(writer, value->text);
    case FC_JSON_ARRAY:
        return write_array(writer, value);
    case FC_JSON_OBJECT:
        return write_object(writer, value);
    }
    return FC_OK;
}

enum fc_err fc_jcs_write_view(const struct fc_json_view *value, struct fc_buf *out,
                              struct fc_error *fault)
{
    struct writer writer = {.out = out, .fault = fault};
    size_t before = out->len;
    fc_error_clear(fault);
    enum fc_err err = write_value(&writer, value);
    if (err == FC_OK)
        return fc_buf_check(out);
    if (!out->failed)
        out->len = before;
    return err;
}

enum fc_err fc_jcs_write(struct fc_span bytes, struct fc_buf *out, struct fc_error *fault)
{
    struct fc_arena arena = {0};
    const struct fc_json_view *value;
    struct fc_error at = {0};
    struct fc_buf hold = {0};
    fc_error_clear(fault);
    enum fc_err err = fc_decode(bytes, &hold, &bytes);
    if (err == FC_OK)
        err = fc_json_view_read(&arena, bytes, NULL, &value, &at);
    if (err == FC_OK) {
        err = fc_jcs_write_view(value, out, fault);
    } else if (err == FC_E_BOUND) {
        err = fc_error_set(fault, FC_E_FORMAT, "nested too deeply to canonicalize");
    } else if (err == FC_E_JSON) {
        err = fc_error_set(fault, FC_E_FORMAT, "cannot canonicalize invalid JSON: line %u: %s",
                           at.line, at.text);
    }
    fc_arena_finish(&arena);
    fc_buf_finish(&hold);
    return err;
}
