#include "store/rdf/parse/nquads_stream.h"

#include <string.h>
#include <strings.h>

#include "store/util/pack.h"

enum { LINE_BYTES_MAX = 4 * 1024 * 1024 };

bool fc_rdf_is_lines(struct fc_span text)
{
    const uint8_t *at = text.data, *end = at + text.len;
    if (text.len > 1 && (at[0] == 0 || at[1] == 0 || at[0] >= 0xfe)) /* UTF-16 */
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

/* Reports and blanks lines that are not valid UTF-8 or contain a zero byte. */
static void empty_lines(const struct fc_rdf_stream *stream, uint8_t *text, size_t len)
{
    unsigned line = stream->odds->lines_before;
    size_t to, ascii;
    if (fc_utf8_valid(fc_span(text, len)) && !memchr(text, 0, len))
        return;
    for (size_t from = 0; from < len; from = to + 1) {
        const uint8_t *end = memchr(text + from, '\n', len - from);
        to = end ? (size_t)(end - text) : len;
        line++;
        if (fc_utf8_valid(fc_span(text + from, to - from)) && !memchr(text + from, 0, to - from))
            continue;
        for (ascii = from; text[ascii] > 0 && text[ascii] < 0x80;)
            ascii++;
        struct fc_rdf_diagnostic *odd = fc_rdf_diagnostics_add(
            stream->odds, FC_RDF_DIAGNOSTIC_PLACE, fc_span(text + from, ascii - from),
            fc_span_str("is followed by invalid UTF-8: skipped"));
        if (odd)
            odd->line = line;
        memset(text + from, ' ', to - from);
    }
}

static enum fc_err take_piece(const struct fc_rdf_stream *stream, struct fc_span piece,
                              struct fc_error *fault)
{
    struct fc_rdf *rdf;
    const struct fc_rdf_from from = {.base = stream->base};
    enum fc_err err = fc_rdf_create(&rdf);
    if (err == FC_OK)
        err = (stream->strict ? fc_rdf_read_strictly : fc_rdf_read_from)(
            rdf, stream->syntax, piece, &from, stream->odds, fault);
    if (err == FC_OK)
        err = stream->take(stream->ctx, rdf);
    else if (fault->line > 0)
        fault->line += stream->odds->lines_before;
    for (size_t i = 0; i < piece.len; i++)
        stream->odds->lines_before += piece.data[i] == '\n';
    fc_rdf_destroy(rdf);
    return err;
}

/* Fills the buffer to the chunk size, or until it holds a whole line. */
static enum fc_err fill(const struct fc_rdf_stream *stream, struct fc_buf *text, size_t *whole)
{
    const uint8_t *last = NULL;
    while (!feof(stream->in) && !last && text->len <= LINE_BYTES_MAX) {
        size_t before = text->len;
        uint8_t *room = fc_buf_extend(text, FC_RDF_PIECE_BYTES);
        if (!room)
            return FC_E_NOMEM;
        text->len = before + fread(room, 1, FC_RDF_PIECE_BYTES, stream->in);
        if (ferror(stream->in))
            return FC_E_IO;
        last = memrchr(text->data, '\n', text->len);
    }
    *whole = last ? (size_t)(last - text->data) + 1 : text->len;
    return last || feof(stream->in) ? FC_OK : FC_E_BOUND;
}

enum fc_err fc_rdf_stream_read(const struct fc_rdf_stream *stream, struct fc_buf *text,
                               struct fc_error *fault)
{
    enum fc_err err = FC_OK;
    stream->odds->lines_alone = true;
    while (err == FC_OK && (text->len > 0 || !feof(stream->in))) {
        size_t whole = 0;
        err = fill(stream, text, &whole);
        if (feof(stream->in))
            whole = text->len;
        if (err == FC_E_BOUND)
            fc_rdf_say(fault, stream->odds->lines_before + 1, 0, "line longer than 4 MiB");
        if (err == FC_OK && whole > 0) {
            empty_lines(stream, text->data, whole);
            err = take_piece(stream, fc_span(text->data, whole), fault);
        }
        memmove(text->data, text->data + whole, text->len - whole);
        text->len -= whole;
    }
    return err;
}
