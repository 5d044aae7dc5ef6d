/* JSON serialisation of parsed values. Numbers keep their form: 19.99 does not become
 * 19.989999999999998, although both are the same double. */
#include <string.h>

#include "store/util/append.h"
#include "store/util/json/inside.h"
#include "store/util/json/jcs.h"
#include "store/util/json/quote.h"
#include "store/util/json/view.h"

enum { FLAT = -1, INDENT = 2 };

static void new_line(int depth, struct fc_buf *out)
{
    if (depth != FLAT) {
        fc_buf_text(out, "\n");
        for (int i = 0; i < depth * INDENT; i++)
            fc_buf_text(out, " ");
    }
}

/* Writes a number in its shortest form. An integer is copied, since JSON has only one way to write
 * it; the exception is -0. */
static void put_shortest(const struct fc_json_view *number, struct fc_buf *out)
{
    char text[FC_JCS_NUMBER_BYTES];
    if (number->kind == FC_JSON_REAL || fc_span_eq(number->text, fc_span_str("-0")))
        fc_buf_text(out, fc_jcs_number(fc_json_view_real(number), text));
    else
        fc_buf_append(out, number->text.data, number->text.len);
}

/* `depth` is the value's nesting level, or FLAT to write it on one line. Without `shortest`,
 * numbers stay as they are written. */
static void dump(const struct fc_json_view *value, int depth, bool shortest, struct fc_buf *out)
{
    const bool is_object = value->kind == FC_JSON_OBJECT;
    const int inner_depth = depth == FLAT ? FLAT : depth + 1;
    if (value->kind == FC_JSON_TEXT) {
        fc_json_quote(value->text, out);
    } else if (value->kind == FC_JSON_INT || value->kind == FC_JSON_REAL) {
        if (shortest)
            put_shortest(value, out);
        else
            fc_buf_append(out, value->text.data, value->text.len);
    } else if (value->kind == FC_JSON_BOOL) {
        fc_buf_text(out, value->truth ? "true" : "false");
    } else if (value->kind != FC_JSON_ARRAY && !is_object) {
        fc_buf_text(out, "null");
    } else {
        fc_buf_text(out, is_object ? "{" : "[");
        for (const struct fc_json_view *item = value->first; item; item = item->next) {
            if (item != value->first)
                fc_buf_text(out, ",");
            new_line(inner_depth, out);
            if (is_object) {
                fc_json_quote(item->name, out);
                fc_buf_append(out, ": ", depth == FLAT ? 1 : 2); /* no space if flat */
            }
            dump(item, inner_depth, shortest, out);
        }
        if (value->first)
            new_line(depth, out);
        fc_buf_text(out, is_object ? "}" : "]");
    }
}

void fc_json_view_write(const struct fc_json_view *value, struct fc_buf *out)
{
    dump(value, FLAT, false, out);
}

enum fc_err fc_json_dump(const struct fc_json_value *value, struct fc_buf *out)
{
    if (value)
        dump(fc_json_value_view(value), FLAT, true, out);
    else
        fc_buf_text(out, "null");
    return fc_buf_check(out);
}

static enum fc_err reformat(struct fc_span bytes, int depth, struct fc_buf *out)
{
    struct fc_json_value *value;
    enum fc_err err = fc_json_load(bytes, &value);
    if (err == FC_OK) {
        dump(fc_json_value_view(value), depth, true, out);
        err = fc_buf_check(out);
    }
    fc_json_free(value);
    return err;
}

enum fc_err fc_json_compact(struct fc_span bytes, struct fc_buf *out)
{
    /* Most stored documents are compact already, and can be copied. fc_json_regular_len sets `len`
     * to the text's length if it is valid and has no white space between tokens, no number and no
     * optional escape. Otherwise `len` is 0. */
    const unsigned needs_rewrite = FC_JSON_SEEN_SPACE | FC_JSON_SEEN_NUMBER | FC_JSON_SEEN_ESCAPE;
    size_t len;
    enum fc_err err = fc_json_regular_len(bytes, needs_rewrite, &len);
    if (len == 0)
        return err == FC_OK ? reformat(bytes, FLAT, out) : err;
    fc_buf_append(out, bytes.data, len);
    return fc_buf_check(out);
}

enum fc_err fc_json_indent(struct fc_span bytes, struct fc_buf *out)
{
    return reformat(bytes, 0, out);
}
