#include "store/rdf/parse/nquads_stream.h"

#include <string.h>
#include <strings.h>

#include "store/util/pack.h"

enum { LINE_BYTES_MAX = 4 * 1024 * 1024 };

bool fc_rdf_stream_is_line_based(struct fc_span text)
{
    const uint8_t *at = text.data, *end = at + text.len;
    /* UTF-16 starts with a byte order mark (FE FF or FF FE), or has a zero byte in its first
     * character. */
    if (text.len > 1 && (at[0] == 0 || at[1] == 0 || at[0] >= 0xfe))
        return false;
    while (at < end) {
        size_t left = (size_t)(end - at);
        if (*at == '@' || (left >= 6 && strncasecmp((const char *)at, "prefix", 6) == 0) ||
            (left >= 4 && strncasecmp((const char *)at, "base", 4) == 0))
            return false;
        const uint8_t *next = memchr(at, '\n', left);
        at = next ? next + 1 : end;
    }
    return true;
}

/* Reports each line that is not valid UTF-8 or contains a zero byte, and overwrites it with spaces,
 * so that the rest of the chunk can be parsed with the same line numbers. */
static void blank_invalid_lines(const struct fc_rdf_stream *stream, uint8_t *text, size_t len)
{
    unsigned line = stream->diagnostics->lines_before;
    size_t to, ascii_end;
    if (fc_utf8_valid(fc_span(text, len)) && !memchr(text, 0, len))
        return;

    for (size_t from = 0; from < len; from = to + 1) {
        const uint8_t *end = memchr(text + from, '\n', len - from);
        to = end ? (size_t)(end - text) : len;
        line++;
        if (fc_utf8_valid(fc_span(text + from, to - from)) && !memchr(text + from, 0, to - from))
            continue;

        /* Quote only the line's ASCII start, which is safe to print. */
        ascii_end = from;
        while (text[ascii_end] > 0 && text[ascii_end] < 0x80)
            ascii_end++;
        struct fc_rdf_diagnostic *diagnostic = fc_rdf_diagnostics_add(
            stream->diagnostics, FC_RDF_DIAGNOSTIC_PLACE, fc_span(text + from, ascii_end - from),
            fc_span_str("is followed by invalid UTF-8: skipped"));
        if (diagnostic)
            diagnostic->line = line;
        memset(text + from, ' ', to - from);
    }
}

/* Parses whole lines into a new graph, and passes that to the callback. The parser counts lines
 * from the start of the chunk, so `lines_before` keeps the number of lines in earlier chunks. */
static enum fc_err parse_chunk(const struct fc_rdf_stream *stream, struct fc_span chunk,
                               struct fc_error *error)
{
    struct fc_rdf *rdf;
    const struct fc_rdf_from from = {.base = stream->base};
    enum fc_err err = fc_rdf_create(&rdf);
    if (err == FC_OK && stream->strict)
        err = fc_rdf_read_strictly(rdf, stream->syntax, chunk, &from, stream->diagnostics, error);
    else if (err == FC_OK)
        err = fc_rdf_read_from(rdf, stream->syntax, chunk, &from, stream->diagnostics, error);
    if (err == FC_OK)
        err = stream->on_chunk(stream->ctx, rdf);
    else if (error->line > 0)
        error->line += stream->diagnostics->lines_before;

    for (size_t i = 0; i < chunk.len; i++)
        stream->diagnostics->lines_before += chunk.data[i] == '\n';
    fc_rdf_destroy(rdf);
    return err;
}

/* Reads one chunk, or more until the buffer holds a whole line. `*complete_len` is the length up to
 * the last line break. Returns FC_E_BOUND if the line is too long. */
static enum fc_err fill_buffer(const struct fc_rdf_stream *stream, struct fc_buf *text,
                               size_t *complete_len)
{
    const uint8_t *last_newline = nullptr;
    while (!feof(stream->in) && !last_newline && text->len <= LINE_BYTES_MAX) {
        size_t before = text->len;
        uint8_t *space = fc_buf_extend(text, FC_RDF_CHUNK_BYTES);
        if (!space)
            return FC_E_NOMEM;
        text->len = before + fread(space, 1, FC_RDF_CHUNK_BYTES, stream->in);
        if (ferror(stream->in))
            return FC_E_IO;
        last_newline = memrchr(text->data, '\n', text->len);
    }
    *complete_len = last_newline ? (size_t)(last_newline - text->data) + 1 : text->len;
    return last_newline || feof(stream->in) ? FC_OK : FC_E_BOUND;
}

enum fc_err fc_rdf_stream_read(const struct fc_rdf_stream *stream, struct fc_buf *text,
                               struct fc_error *error)
{
    enum fc_err err = FC_OK;
    stream->diagnostics->skip_bad_lines = true;
    while (err == FC_OK && (text->len > 0 || !feof(stream->in))) {
        size_t complete_len = 0;
        err = fill_buffer(stream, text, &complete_len);
        /* The file's last line needs no line break. */
        if (feof(stream->in))
            complete_len = text->len;
        if (err == FC_E_BOUND)
            fc_rdf_say(error, stream->diagnostics->lines_before + 1, 0, "line longer than 4 MiB");
        if (err == FC_OK && complete_len > 0) {
            blank_invalid_lines(stream, text->data, complete_len);
            err = parse_chunk(stream, fc_span(text->data, complete_len), error);
        }
        /* Keep the incomplete last line for the next round. */
        memmove(text->data, text->data + complete_len, text->len - complete_len);
        text->len -= complete_len;
    }
    return err;
}
