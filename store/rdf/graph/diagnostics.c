#include "store/rdf/graph/diagnostics.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "store/rdf/graph/parse_error.h"

enum { TEXT_BYTES = 160 }; /* of a reported value */

static const struct {
    const char *name;
    bool value;
    const char *before, *between, *after;
} kinds[] = {
#define FC_RDF_DIAGNOSTIC_ROW(name, ...) {__VA_ARGS__},
    FC_RDF_DIAGNOSTIC_TABLE(FC_RDF_DIAGNOSTIC_ROW)
#undef FC_RDF_DIAGNOSTIC_ROW
};

void fc_rdf_diagnostics_finish(struct fc_rdf_diagnostics *odds)
{
    for (size_t k = 0; k < FC_RDF_DIAGNOSTIC_KINDS; k++)
        for (size_t i = 0; i < FC_RDF_DIAGNOSTIC_KEPT; i++) {
            free(odds->kept[k][i].text);
            free(odds->kept[k][i].instead);
        }
    *odds = (struct fc_rdf_diagnostics){0};
}

/* Formats a value for display: escapes invisible white space and truncates at a character boundary.
 * The caller frees the result. */
static char *shown(struct fc_span text)
{
    struct fc_buf out = {0};
    for (size_t i = 0; i < text.len; i++) {
        uint8_t c = text.data[i];
        if (i >= TEXT_BYTES && (c & 0xc0) != 0x80) {
            fc_buf_append(&out, "…", strlen("…"));
            break;
        }
        if (c == '\t' || c == '\n' || c == '\r')
            fc_buf_format(&out, "\\%c", c == '\t' ? 't' : c == '\n' ? 'n' : 'r');
        else if (c < ' ' || c == 0x7f)
            fc_buf_format(&out, "\\x%02x", c);
        else
            fc_buf_append(&out, &c, 1);
    }
    fc_buf_append(&out, "", 1);
    if (!out.failed)
        return (char *)out.data;
    fc_buf_finish(&out);
    return NULL;
}

struct fc_rdf_diagnostic *fc_rdf_diagnostics_add(struct fc_rdf_diagnostics *odds,
                                                 enum fc_rdf_diagnostic_kind kind,
                                                 struct fc_span text, struct fc_span instead)
{
    char *as_shown = shown(text);
    for (size_t i = 0; i < FC_RDF_DIAGNOSTIC_KEPT && as_shown; i++) {
        struct fc_rdf_diagnostic *odd = &odds->kept[kind][i];
        if (odd->count == 0) {
            char *more = shown(instead);
            if (!more)
                break;
            *odd = (struct fc_rdf_diagnostic){odds->file, 0, as_shown, more, 1};
            return odd;
        }
        if (odd->file == odds->file && strcmp(odd->text, as_shown) == 0) {
            odd->count++;
            free(as_shown);
            return NULL;
        }
    }
    odds->more[kind]++;
    free(as_shown);
    return NULL;
}

uint64_t fc_rdf_diagnostics_values(const struct fc_rdf_diagnostics *odds)
{
    uint64_t count = 0;
    for (size_t k = 0; k < FC_RDF_DIAGNOSTIC_KINDS; k++) {
        count += kinds[k].value ? odds->more[k] : 0;
        for (size_t i = 0; i < FC_RDF_DIAGNOSTIC_KEPT; i++)
            count += kinds[k].value ? odds->kept[k][i].count : 0;
    }
    return count;
}

bool fc_rdf_diagnostics_any(const struct fc_rdf_diagnostics *odds)
{
    for (size_t k = 0; k < FC_RDF_DIAGNOSTIC_KINDS; k++)
        if (odds->kept[k][0].count > 0 || odds->more[k] > 0)
            return true;
    return false;
}

static void say(enum fc_rdf_diagnostic_kind kind, const char *text, const char *instead, char *out,
                size_t size)
{
    fc_rdf_format(out, size, "%s%s%s%s%s", kinds[kind].before, text, kinds[kind].between, instead,
                  kinds[kind].after);
}

void fc_rdf_diagnostic_say(enum fc_rdf_diagnostic_kind kind, struct fc_span text,
                           struct fc_span instead, char *out, size_t size)
{
    char *left = shown(text), *right = shown(instead);
    say(kind, left ? left : "", right ? right : "", out, size);
    free(left);
    free(right);
}

enum { SAID_BYTES = 8 * TEXT_BYTES + 256 };

void fc_rdf_diagnostics_print(const struct fc_rdf_diagnostics *odds, bool notes)
{
    for (size_t k = 0; k < FC_RDF_DIAGNOSTIC_KINDS; k++) {
        if (!kinds[k].value && !notes)
            continue;
        for (size_t i = 0; i < FC_RDF_DIAGNOSTIC_KEPT && odds->kept[k][i].count > 0; i++) {
            const struct fc_rdf_diagnostic *odd = &odds->kept[k][i];
            char text[SAID_BYTES], line[16] = "", times[40] = "";
            say((enum fc_rdf_diagnostic_kind)k, odd->text, odd->instead, text, sizeof text);
            if (odd->line > 0)
                fc_rdf_format(line, sizeof line, ":%u", odd->line);
            if (odd->count > 1)
                fc_rdf_format(times, sizeof times, " (%" PRIu64 " times)", odd->count);
            (void)fprintf(stderr, "%s%s: %s%s\n", odd->file ? odd->file : "", line, text, times);
        }
        if (odds->more[k] > 0)
            (void)fprintf(stderr, "and %" PRIu64 " more like these\n", odds->more[k]);
    }
}

void fc_rdf_diagnostics_json(struct fc_json *json, const struct fc_rdf_diagnostics *odds)
{
    fc_json_array(json, "values");
    for (size_t k = 0; k < FC_RDF_DIAGNOSTIC_KINDS; k++) {
        for (size_t i = 0; i < FC_RDF_DIAGNOSTIC_KEPT && odds->kept[k][i].count > 0; i++) {
            const struct fc_rdf_diagnostic *odd = &odds->kept[k][i];
            char text[SAID_BYTES];
            say((enum fc_rdf_diagnostic_kind)k, odd->text, odd->instead, text, sizeof text);
            fc_json_object(json, NULL);
            fc_json_text(json, "kind", kinds[k].name);
            fc_json_bool(json, "note", !kinds[k].value);
            fc_json_text(json, "file", odd->file);
            if (odd->line > 0)
                fc_json_uint(json, "line", odd->line);
            else
                fc_json_null(json, "line");
            fc_json_text(json, "value", odd->text);
            fc_json_text(json, "error", text);
            fc_json_uint(json, "count", odd->count);
            fc_json_end(json);
        }
        if (odds->more[k] > 0) {
            fc_json_object(json, NULL);
            fc_json_text(json, "kind", kinds[k].name);
            fc_json_bool(json, "note", !kinds[k].value);
            fc_json_text(json, "error", "more like these");
            fc_json_uint(json, "count", odds->more[k]);
            fc_json_end(json);
        }
    }
    fc_json_end(json);
}
