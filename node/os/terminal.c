#include "node/os/terminal.h"

#include <limits.h>
#include <stdlib.h>
#include <unistd.h>

#include "store/util/text.h"

/* Length in bytes of the UTF-8 character at `at`; 0 if it is invalid or a control character. */
static size_t printable_len(const uint8_t *at, size_t left)
{
    if (at[0] < 0x80)
        return at[0] >= 0x20 && at[0] != 0x7f ? 1 : 0;
    size_t len = 2;
    if (at[0] >= 0xf0)
        len = 4;
    else if (at[0] >= 0xe0)
        len = 3;
    if (at[0] < 0xc2 || at[0] > 0xf4 || len > left)
        return 0;
    if (at[0] == 0xc2 && at[1] < 0xa0) /* a C1 control character */
        return 0;
    for (size_t i = 1; i < len; i++)
        if ((at[i] & 0xc0) != 0x80)
            return 0;
    return len;
}

/* Whether the text has more than `columns` characters to show. */
static bool is_longer(struct fc_span text, unsigned columns)
{
    unsigned count = 0;
    for (size_t at = 0, len; at < text.len && count <= columns; at += len ? len : 1) {
        len = printable_len(text.data + at, text.len - at);
        if (!fc_utf8_begins_bidi_control(fc_span(text.data + at, len)))
            count++;
    }
    return count > columns;
}

void fc_terminal_put(FILE *out, struct fc_span text, unsigned columns, bool pad)
{
    enum { ELLIPSIS_COLUMNS_MIN = 4 }; /* narrower fields hold codes, which get no ellipsis */
    unsigned shown = 0;
    size_t at = 0;
    bool truncated = columns >= ELLIPSIS_COLUMNS_MIN && is_longer(text, columns);
    const unsigned text_columns = truncated ? columns - 1 : columns;
    while (at < text.len && shown < text_columns) {
        size_t len = printable_len(text.data + at, text.len - at);
        if (fc_utf8_begins_bidi_control(fc_span(text.data + at, len))) {
            at += len;
            continue;
        }
        if (len)
            fwrite(text.data + at, 1, len, out);
        else
            fputc('?', out);
        at += len ? len : 1;
        shown++;
    }
    if (truncated) {
        fputs("\xe2\x80\xa6", out); /* an ellipsis */
        shown++;
    }
    for (; pad && shown < columns; shown++)
        fputc(' ', out);
}

static bool is_break(uint8_t byte)
{
    return byte == '\n' || byte == '\r' || byte == '\t';
}

void fc_terminal_put_unwrapped(FILE *out, struct fc_span text)
{
    for (size_t at = 0; at < text.len;) {
        size_t start = at;
        while (at < text.len && !is_break(text.data[at]))
            at++;
        fc_terminal_put(out, fc_span(text.data + start, at - start), UINT_MAX, false);
        while (at < text.len && (is_break(text.data[at]) || text.data[at] == ' '))
            at++;
        if (at < text.len)
            fputc(' ', out);
    }
}

/* The state of a stream that sanitises text on its way to `out`. */
struct filter {
    FILE *out;
    bool standard; /* it is the static filter of stdout or stderr */
    bool colours;  /* translate the FC_TERMINAL_* bytes into escape sequences */
    /* The `len` bytes so far of the current UTF-8 character, which may span two writes. */
    uint8_t character[4];
    size_t len;
};

static void flush_character(struct filter *filter)
{
    fc_terminal_put(filter->out, fc_span(filter->character, filter->len), UINT_MAX, false);
    filter->len = 0;
}

/* Collects bytes until they form a whole character, or cannot become one, and passes that to
 * fc_terminal_put.
 *
 * The four colour bytes are consecutive, so subtracting FC_TERMINAL_PLAIN gives an index into
 * `colours`. For any other byte, the unsigned result lies beyond that table. */
static ssize_t filter_write(void *cookie, const char *bytes, size_t count)
{
    static const char *const colours[] = {"\033[0m", "\033[1m", "\033[31m", "\033[32m"};
    struct filter *filter = cookie;
    for (size_t i = 0; i < count; i++) {
        const uint8_t byte = (uint8_t)bytes[i], colour = byte - (uint8_t)FC_TERMINAL_PLAIN[0];
        if ((byte & 0xc0) != 0x80) /* not a UTF-8 continuation byte */
            flush_character(filter);
        if (filter->colours && colour < sizeof colours / sizeof colours[0])
            fputs(colours[colour], filter->out);
        else if (byte == '\n' || byte == '\t')
            fputc(byte, filter->out);
        else if (byte != '\r')
            filter->character[filter->len++] = byte;
        if (filter->len == sizeof filter->character ||
            (filter->len > 0 && printable_len(filter->character, filter->len)))
            flush_character(filter);
    }
    return fflush(filter->out) == 0 && !ferror(filter->out) ? (ssize_t)count : 0;
}

static int filter_close(void *cookie)
{
    struct filter *filter = cookie;
    flush_character(filter);
    int result = fclose(filter->out);
    if (!filter->standard)
        free(filter);
    return result;
}

/* Returns the stream that writes through `filter`, or filter->out if that needs none. */
static FILE *open_filter(struct filter *filter)
{
    const cookie_io_functions_t functions = {.write = filter_write, .close = filter_close};
    FILE *stream = isatty(fileno(filter->out)) ? fopencookie(filter, "w", functions) : nullptr;
    if (!stream)
        return filter->out;
    setvbuf(filter->out, nullptr, _IOLBF, BUFSIZ);
    setvbuf(stream, nullptr, filter->out == stderr ? _IONBF : _IOLBF, BUFSIZ);
    return stream;
}

FILE *fc_terminal_filter(FILE *out)
{
    struct filter *filter = malloc(sizeof *filter);
    if (!filter)
        return out;
    *filter = (struct filter){.out = out};
    FILE *stream = open_filter(filter);
    if (stream == out)
        free(filter);
    return stream;
}

bool fc_terminal_filter_standard(void)
{
    static struct filter out, err; /* these streams stay open until the program ends */
    if (!out.out) {
        out = (struct filter){.out = stdout, .standard = true, .colours = true};
        err = (struct filter){.out = stderr, .standard = true};
        stdout = open_filter(&out);
        stderr = open_filter(&err);
    }
    return stdout != out.out;
}
