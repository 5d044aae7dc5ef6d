#include "store/util/csv.h"

static bool is_line_end(uint8_t c)
{
    return c == '\n' || c == '\r';
}

static bool ends_field(struct fc_span text, size_t at, const char *separator)
{
    if (at == text.len || is_line_end(text.data[at]))
        return true;
    if (text.data[at] == '\t' && strcmp(separator, " ") == 0)
        return true;
    return text.data[at] == (uint8_t)separator[0] &&
           (!separator[1] || fc_span_has_at(text, at, separator));
}

static size_t find_field_end(struct fc_span text, size_t at, const char *separator)
{
    const uint8_t first = (uint8_t)separator[0];
    for (; at < text.len; at++) {
        /* Line ends and tabs are control characters, so most bytes need no closer look. */
        if ((text.data[at] < ' ' || text.data[at] == first) && ends_field(text, at, separator))
            break;
    }
    return at;
}

static size_t skip_blanks(struct fc_span text, size_t at, const char *separator)
{
    while (at < text.len && (text.data[at] == ' ' || text.data[at] == '\t') &&
           !ends_field(text, at, separator))
        at++;
    return at;
}

/* Returns the offset of the quotation mark that closes the one at `opening`, or 0. */
static size_t find_closing_quote(struct fc_span text, size_t opening)
{
    size_t at = opening + 1;
    const uint8_t *quote;
    while ((quote = memchr(text.data + at, '"', text.len - at))) {
        at = (size_t)(quote - text.data);
        /* Two quotation marks in a row stand for one literal mark, and do not end the text. */
        if (at + 1 == text.len || text.data[at + 1] != '"')
            return at;
        at += 2;
    }
    return 0;
}

struct fc_csv_field fc_csv_take_field(struct fc_span *rest, const char *separator)
{
    const struct fc_span text = *rest;
    struct fc_csv_field field = {};
    size_t end = skip_blanks(text, 0, separator);
    if (end < text.len && text.data[end] == '"') {
        const size_t opening = end, closing = find_closing_quote(text, opening);
        if (closing > 0) {
            field.text = fc_span(text.data + opening + 1, closing - opening - 1);
            end = skip_blanks(text, closing + 1, separator);
            field.is_quoted = ends_field(text, end, separator);
        }
        /* If text follows a quoted part of several lines, the real closing mark is probably
         * missing, and the mark that was found opens a later field. */
        field.is_unclosed =
            closing == 0 || (!field.is_quoted && fc_span_contains(field.text, "\n"));
    }

    end = find_field_end(text, end, separator);
    if (!field.is_quoted)
        field.text = fc_span_head(text, end);
    *rest = fc_span_from(text, end);
    return field;
}

bool fc_csv_take_separator(struct fc_span *rest, const char *separator)
{
    if (rest->len == 0 || is_line_end(rest->data[0]) || !ends_field(*rest, 0, separator))
        return false;
    *rest = fc_span_from(*rest, strlen(separator));
    return true;
}

struct fc_span fc_csv_take_line(struct fc_span *rest)
{
    size_t len = 0, end_len = 1;
    while (len < rest->len && !is_line_end(rest->data[len]))
        len++;
    if (fc_span_has_at(*rest, len, "\r\n"))
        end_len = 2;
    else if (fc_span_has_at(*rest, len, "\r\r\n")) /* as some programs write it */
        end_len = 3;
    const struct fc_span line = fc_span_head(*rest, len);
    *rest = fc_span_from(*rest, len + end_len);
    return line;
}

size_t fc_csv_unquote(uint8_t *text, size_t len)
{
    const uint8_t *first_quote = len > 0 ? memchr(text, '"', len) : nullptr;
    if (!first_quote)
        return len;
    size_t kept = (size_t)(first_quote - text);
    for (size_t at = kept; at < len; at++) {
        text[kept++] = text[at];
        if (text[at] == '"')
            at++;
    }
    return kept;
}
