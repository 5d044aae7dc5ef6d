#include "store/rdf/graph/diagnostics.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "store/rdf/graph/parse_error.h"

enum { TEXT_BYTES = 160 }; /* a reported value is truncated after this many bytes */

static const struct {
    const char *name;
    bool lossy;
    const char *before, *between, *after;
} kinds[] = {
#define FC_RDF_DIAGNOSTIC_ROW(name, ...) {__VA_ARGS__},
    FC_RDF_DIAGNOSTIC_TABLE(FC_RDF_DIAGNOSTIC_ROW)
#undef FC_RDF_DIAGNOSTIC_ROW
};

void fc_rdf_diagnostics_finish(struct fc_rdf_diagnostics *diagnostics)
{
    for (size_t kind = 0; kind < FC_RDF_DIAGNOSTIC_KINDS; kind++)
        for (size_t i = 0; i < FC_RDF_DIAGNOSTIC_KEPT; i++) {
            free(diagnostics->kept[kind][i].text);
            free(diagnostics->kept[kind][i].instead);
        }
    *diagnostics = (struct fc_rdf_diagnostics){};
}

/* Formats a value for display: escapes invisible white space and truncates at a character boundary.
 * The caller frees the result. */
static char *escape_value(struct fc_span text)
{
    struct fc_buf out = {};
    for (size_t i = 0; i < text.len; i++) {
        uint8_t c = text.data[i];
        /* Never cut before a UTF-8 continuation byte, 10xxxxxx. */
        if (i >= TEXT_BYTES && (c & 0xc0) != 0x80) {
            fc_buf_append(&out, "…", strlen("…"));
            break;
        }
        if (c == '\t')
            fc_buf_format(&out, "\\%c", 't');
        else if (c == '\n' || c == '\r')
            fc_buf_format(&out, "\\%c", c == '\n' ? 'n' : 'r');
        else if (c < ' ' || c == 0x7f)
            fc_buf_format(&out, "\\x%02x", c);
        else
            fc_buf_append(&out, &c, 1);
    }
    fc_buf_append(&out, "", 1);
    if (!out.failed)
        return (char *)out.data;
    fc_buf_finish(&out);
    return nullptr;
}

struct fc_rdf_diagnostic *fc_rdf_diagnostics_add(struct fc_rdf_diagnostics *diagnostics,
                                                 enum fc_rdf_diagnostic_kind kind,
                                                 struct fc_span text, struct fc_span detail)
{
    char *escaped = escape_value(text);
    /* Slots are filled in order, so reaching an unused one means that the diagnostic is new. If all
     * slots are taken or memory runs out, it only counts as omitted. */
    for (size_t i = 0; i < FC_RDF_DIAGNOSTIC_KEPT && escaped; i++) {
        struct fc_rdf_diagnostic *diagnostic = &diagnostics->kept[kind][i];
        if (diagnostic->count == 0) {
            char *escaped_detail = escape_value(detail);
            if (!escaped_detail)
                break;
            *diagnostic =
                (struct fc_rdf_diagnostic){diagnostics->file, 0, escaped, escaped_detail, 1};
            return diagnostic;
        }
        if (diagnostic->file == diagnostics->file && strcmp(diagnostic->text, escaped) == 0) {
            diagnostic->count++;
            free(escaped);
            return nullptr;
        }
    }
    diagnostics->omitted[kind]++;
    free(escaped);
    return nullptr;
}

uint64_t fc_rdf_diagnostics_count_lossy(const struct fc_rdf_diagnostics *diagnostics)
{
    uint64_t count = 0;
    for (size_t kind = 0; kind < FC_RDF_DIAGNOSTIC_KINDS; kind++) {
        if (!kinds[kind].lossy)
            continue;
        count += diagnostics->omitted[kind];
        for (size_t i = 0; i < FC_RDF_DIAGNOSTIC_KEPT; i++)
            count += diagnostics->kept[kind][i].count;
    }
    return count;
}

bool fc_rdf_diagnostics_any(const struct fc_rdf_diagnostics *diagnostics)
{
    for (size_t kind = 0; kind < FC_RDF_DIAGNOSTIC_KINDS; kind++)
        if (diagnostics->kept[kind][0].count > 0 || diagnostics->omitted[kind] > 0)
            return true;
    return false;
}

/* Joins the fixed parts of a kind's message with a value and a detail, truncating as snprintf
 * does. */
static void format_message(enum fc_rdf_diagnostic_kind kind, const char *text, const char *detail,
                           char *out, size_t size)
{
    fc_rdf_snprintf(out, size, "%s%s%s%s%s", kinds[kind].before, text, kinds[kind].between, detail,
                    kinds[kind].after);
}

void fc_rdf_diagnostic_format(enum fc_rdf_diagnostic_kind kind, struct fc_span text,
                              struct fc_span detail, char *out, size_t size)
{
    char *escaped_text = escape_value(text), *escaped_detail = escape_value(detail);
    format_message(kind, escaped_text ? escaped_text : "", escaped_detail ? escaped_detail : "",
                   out, size);
    free(escaped_text);
    free(escaped_detail);
}

/* Enough for a value and a detail in which every byte is escaped as four, plus the fixed text. */
enum { MESSAGE_BYTES = 8 * TEXT_BYTES + 256 };

void fc_rdf_diagnostics_print(const struct fc_rdf_diagnostics *diagnostics, bool with_notes)
{
    for (size_t kind = 0; kind < FC_RDF_DIAGNOSTIC_KINDS; kind++) {
        if (!kinds[kind].lossy && !with_notes)
            continue;
        for (size_t i = 0; i < FC_RDF_DIAGNOSTIC_KEPT && diagnostics->kept[kind][i].count > 0;
             i++) {
            const struct fc_rdf_diagnostic *diagnostic = &diagnostics->kept[kind][i];
            char text[MESSAGE_BYTES], line[16] = "", times[40] = "";
            format_message((enum fc_rdf_diagnostic_kind)kind, diagnostic->text, diagnostic->instead,
                           text, sizeof text);
            if (diagnostic->line > 0)
                fc_rdf_snprintf(line, sizeof line, ":%u", diagnostic->line);
            if (diagnostic->count > 1)
                fc_rdf_snprintf(times, sizeof times, " (%" PRIu64 " times)", diagnostic->count);
            (void)fprintf(stderr, "%s%s: %s%s\n", diagnostic->file ? diagnostic->file : "", line,
                          text, times);
        }
        if (diagnostics->omitted[kind] > 0)
            (void)fprintf(stderr, "and %" PRIu64 " more like these\n", diagnostics->omitted[kind]);
    }
}

void fc_rdf_diagnostics_json(struct fc_json *json, const struct fc_rdf_diagnostics *diagnostics)
{
    fc_json_array(json, "values");
    for (size_t kind = 0; kind < FC_RDF_DIAGNOSTIC_KINDS; kind++) {
        for (size_t i = 0; i < FC_RDF_DIAGNOSTIC_KEPT && diagnostics->kept[kind][i].count > 0;
             i++) {
            const struct fc_rdf_diagnostic *diagnostic = &diagnostics->kept[kind][i];
            char text[MESSAGE_BYTES];
            format_message((enum fc_rdf_diagnostic_kind)kind, diagnostic->text, diagnostic->instead,
                           text, sizeof text);
            fc_json_object(json, nullptr);
            fc_json_text(json, "kind", kinds[kind].name);
            fc_json_bool(json, "note", !kinds[kind].lossy);
            fc_json_text(json, "file", diagnostic->file);
            if (diagnostic->line > 0)
                fc_json_uint(json, "line", diagnostic->line);
            else
                fc_json_null(json, "line");
            fc_json_text(json, "value", diagnostic->text);
            fc_json_text(json, "error", text);
            fc_json_uint(json, "count", diagnostic->count);
            fc_json_end(json);
        }
        if (diagnostics->omitted[kind] > 0) {
            fc_json_object(json, nullptr);
            fc_json_text(json, "kind", kinds[kind].name);
            fc_json_bool(json, "note", !kinds[kind].lossy);
            fc_json_text(json, "error", "more like these");
            fc_json_uint(json, "count", diagnostics->omitted[kind]);
            fc_json_end(json);
        }
    }
    fc_json_end(json);
}
