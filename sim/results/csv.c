#include "sim/results/csv.h"

#include <inttypes.h>
#include <math.h>

/* A field begins: a comma before it unless it is the first of its row. */
static void begin(struct fc_buf *out)
{
    if (out->len > 0 && out->data[out->len - 1] != '\n')
        fc_buf_append(out, ",", 1);
}

void fc_csv_span(struct fc_buf *out, struct fc_span text)
{
    bool first = out->len == 0 || out->data[out->len - 1] == '\n';
    bool quoted = first && text.len == 0; /* a row is never an empty line */
    begin(out);
    for (size_t i = 0; i < text.len; i++)
        quoted = quoted || text.data[i] == ',' || text.data[i] == '"';
    if (quoted)
        fc_buf_append(out, "\"", 1);
    for (size_t i = 0; i < text.len; i++) {
        uint8_t byte = text.data[i];
        if (byte == '"')
            fc_buf_append(out, "\"", 1);
        if (byte < 0x20 || byte == 0x7f)
            byte = ' ';
        fc_buf_append(out, &byte, 1);
    }
    if (quoted)
        fc_buf_append(out, "\"", 1);
}

void fc_csv_text(struct fc_buf *out, const char *text)
{
    fc_csv_span(out, fc_span_str(text));
}

void fc_csv_uint(struct fc_buf *out, uint64_t value)
{
    begin(out);
    fc_buf_format(out, "%" PRIu64, value);
}

void fc_csv_uint_if(struct fc_buf *out, bool known, uint64_t value)
{
    if (known)
        fc_csv_uint(out, value);
    else
        fc_csv_text(out, "");
}

void fc_csv_real(struct fc_buf *out, double value, unsigned decimals)
{
    begin(out);
    if (isfinite(value))
        fc_buf_format(out, "%.*f", (int)decimals, value);
}

void fc_csv_micro(struct fc_buf *out, int64_t millionths)
{
    int64_t whole = millionths / 1000000, part = millionths % 1000000;
    begin(out);
    fc_buf_format(out, "%s%" PRId64 ".%06" PRId64, millionths < 0 ? "-" : "",
                  whole < 0 ? -whole : whole, part < 0 ? -part : part);
}

void fc_csv_end(struct fc_buf *out)
{
    fc_buf_append(out, "\n", 1);
}
