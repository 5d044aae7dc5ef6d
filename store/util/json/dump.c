/* JSON serialisation of parsed values. Numbers keep their form: 19.99 does not become
 * 19.989999999999998, although both are the same double. */
#include <inttypes.h>
#include <string.h>

#include "store/util/json/inside.h"
#include "store/util/json/jcs.h"
#include "store/util/json/view.h"

enum { FLAT = -1, INDENT = 2 };

/* `depth` is the value's nesting level; FLAT: all on one line. */
static void dump(const struct fc_json_value *value, int depth, struct fc_buf *out);

static void put(const char *text, struct fc_buf *out)
{
    fc_buf_append(out, text, strlen(text));
}

static void new_line(int depth, struct fc_buf *out)
{
    if (depth != FLAT) {
        put("\n", out);
        for (int i = 0; i < depth * INDENT; i++)
            put(" ", out);
    }
}

static void dump_object(const struct fc_json_value *object, int depth, struct fc_buf *out)
{
    const struct fc_json_value *value;
    int within = depth == FLAT ? FLAT : depth + 1;
    void *cursor = NULL;
    bool any = false;
    put("{", out);
    for (const char *name; (name = fc_json_next(object, &cursor, &value)); any = true) {
        put(any ? "," : "", out);
        new_line(within, out);
        fc_json_quote(fc_span_str(name), out);
        put(depth == FLAT ? ":" : ": ", out);
        dump(value, within, out);
    }
    new_line(any ? depth : FLAT, out);
    put("}", out);
}

static void dump_array(const struct fc_json_value *array, int depth, struct fc_buf *out)
{
    int within = depth == FLAT ? FLAT : depth + 1;
    size_t count = fc_json_count(array);
    put("[", out);
    for (size_t i = 0; i < count; i++) {
        put(i > 0 ? "," : "", out);
        new_line(within, out);
        dump(fc_json_at(array, i), within, out);
    }
    new_line(count > 0 ? depth : FLAT, out);
    put("]", out);
}

static void dump(const struct fc_json_value *value, int depth, struct fc_buf *out)
{
    char number[FC_JCS_NUMBER_BYTES];
    switch (fc_json_kind(value)) {
    case FC_JSON_NONE:
    case FC_JSON_NULL:
        put("null", out);
        break;
    case FC_JSON_BOOL:
        put(fc_json_as_bool(value) ? "true" : "false", out);
        break;
    case FC_JSON_INT:
        snprintf(number, sizeof number, "%" PRId64, fc_json_as_int(value));
        put(number, out);
        break;
    case FC_JSON_REAL:
        put(fc_jcs_number(fc_json_as_real(value), number), out);
        break;
    case FC_JSON_TEXT:
        fc_json_quote(fc_span_str(fc_json_as_text(value)), out);
        break;
    case FC_JSON_ARRAY:
        dump_array(value, depth, out);
        break;
    case FC_JSON_OBJECT:
        dump_object(value, depth, out);
        break;
    }
}

enum fc_err fc_json_dump(const struct fc_json_value *value, struct fc_buf *out)
{
    dump(value, FLAT, out);
    return fc_buf_check(out);
}

static enum fc_err rewrite(struct fc_span bytes, int depth, struct fc_buf *out)
{
    struct fc_json_value *value;
    enum fc_err err = fc_json_load(bytes, &value);
    if (err == FC_OK) {
        dump(value, depth, out);
        err = fc_buf_check(out);
    }
    fc_json_free(value);
    return err;
}

enum fc_err fc_json_compact(struct fc_span bytes, struct fc_buf *out)
{
    /* Most stored documents are compact already, and can be copied. */
    const unsigned rewritten = FC_JSON_SEEN_SPACE | FC_JSON_SEEN_NUMBER | FC_JSON_SEEN_ESCAPE;
    size_t len;
    enum fc_err err = fc_json_regular_len(bytes, rewritten, &len);
    if (len == 0)
        return err == FC_OK ? rewrite(bytes, FLAT, out) : err;
    fc_buf_append(out, bytes.data, len);
    return fc_buf_check(out);
}

enum fc_err fc_json_indent(struct fc_span bytes, struct fc_buf *out)
{
    return rewrite(bytes, 0, out);
}

/* -- of a view --------------------------------------------------------------------------------- */

void fc_json_view_write(const struct fc_json_view *value, struct fc_buf *out)
{
    bool object = value->kind == FC_JSON_OBJECT;
    if (value->kind == FC_JSON_TEXT) {
        fc_json_quote(value->text, out);
    } else if (value->kind == FC_JSON_INT || value->kind == FC_JSON_REAL) {
        fc_buf_append(out, value->text.data, value->text.len);
    } else if (value->kind == FC_JSON_BOOL) {
        put(value->truth ? "true" : "false", out);
    } else if (value->kind != FC_JSON_ARRAY && !object) {
        put("null", out);
    } else {
        put(object ? "{" : "[", out);
        for (const struct fc_json_view *item = value->first; item; item = item->next) {
            put(item == value->first ? "" : ",", out);
            if (object) {
                fc_json_quote(item->name, out);
                put(":", out);
            }
            fc_json_view_write(item, out);
        }
        put(object ? "}" : "]", out);
    }
}
