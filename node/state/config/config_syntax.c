#include "node/state/config/config_syntax.h"

#include <stdio.h>
#include <string.h>

char *fc_config_show(struct fc_span written, char out[FC_CONFIG_SHOWN_BYTES])
{
    const uint8_t *value = written.data;
    size_t at = 0;
    for (; at < written.len && at < FC_CONFIG_SHOWN_BYTES - 4; at++) {
        out[at] = (char)(value[at] < ' ' || value[at] == 0x7f ? '?' : value[at]);
    }
    while (at < written.len && at > 0 && (value[at] & 0xc0) == 0x80) {
        at--; /* no part of a letter */
    }
    for (unsigned dots = at < written.len ? 3 : 0; dots > 0; dots--) {
        out[at++] = '.';
    }
    out[at] = 0;
    return out;
}

/* A line ends with LF, CR, or both. */
static bool ends_line(struct fc_span text, size_t at)
{
    return text.data[at] == '\n' ||
           (text.data[at] == '\r' && (at + 1 == text.len || text.data[at + 1] != '\n'));
}

static size_t line_of(struct fc_span text, size_t offset)
{
    size_t line = 1;
    for (size_t i = 0; i < offset && i < text.len; i++) {
        line += ends_line(text, i);
    }
    return line;
}

static struct fc_span line_at(struct fc_span text, size_t line)
{
    size_t from = 0, to;
    for (; line > 1 && from < text.len; from++) {
        line -= ends_line(text, from);
    }
    for (to = from; to < text.len && text.data[to] != '\n' && text.data[to] != '\r';) {
        to++;
    }
    return fc_span(text.data + from, to - from);
}

static size_t say_letter(const struct fc_config_syntax_error *unread, struct fc_span text,
                         char out[FC_CONFIG_SYNTAX_ERROR_BYTES])
{
    snprintf(out, FC_CONFIG_SYNTAX_ERROR_BYTES,
             unread->value >= 0 && unread->value < ' '
                 ? "a control character (byte 0x%02x), which no text has: delete it"
                 : "a letter that is not UTF-8 (byte 0x%02x): save the file as UTF-8, not as "
                   "Windows-1252 or Latin-1",
             (unsigned)unread->value & 0xff);
    return line_of(text, unread->offset);
}

/* The parser's words, and ours. It notices some faults only lines after they were made. */
static const struct {
    const char *problem, *text;
    bool at_context;
} rows[] = {
    {"mapping values are not allowed",
     "a colon too many, or indented further than the line before; a text with a colon stands in "
     "quotes",
     false},
    {"did not find expected key",
     "indented unlike the lines around it, or something follows the value", false},
    {"could not find expected ':'", "there is no colon after the key, as in region: 'DE'", true},
    {"found unexpected end of stream", "a quote that begins here does not end", true},
    {"did not find expected ',' or", "a bracket that opens here is not closed", true},
    {"did not find expected node content", "a value is missing, or a bracket is not closed", false},
    {"<document start>", "a line of ... ended the file before this: take that out", false},
    {"undefined alias", "a text that begins with * stands in quotes", false},
    {"cannot start any token", "a value that begins with such a sign stands in quotes", false},
};

static size_t say_fault(const struct fc_config_syntax_error *unread, struct fc_span text,
                        char out[FC_CONFIG_SYNTAX_ERROR_BYTES])
{
    char shown[FC_CONFIG_SHOWN_BYTES];
    size_t line = unread->line;
    const char *why = unread->problem ? unread->problem : "it cannot be read";
    for (size_t i = 0; unread->problem && i < sizeof rows / sizeof rows[0]; i++) {
        if (strstr(unread->problem, rows[i].problem)) {
            why = rows[i].text;
            line = rows[i].at_context && unread->context ? unread->context_line : line;
        }
    }
    struct fc_span there = line_at(text, line);
    for (; there.len == 0 && line > 1; line--) { /* the end of the file */
        there = line_at(text, line - 1);
    }
    while (there.len > 0 && there.data[0] == ' ') {
        there = fc_span(there.data + 1, there.len - 1);
    }
    if (there.len > 0 && there.data[0] == '\t') {
        snprintf(out, FC_CONFIG_SYNTAX_ERROR_BYTES, "a tab: lines are indented with blanks");
    } else {
        snprintf(out, FC_CONFIG_SYNTAX_ERROR_BYTES, "\"%s\" is not YAML: %s",
                 fc_config_show(there, shown), why);
    }
    return line;
}

size_t fc_config_syntax_error(const struct fc_config_syntax_error *unread, struct fc_span text,
                              char out[FC_CONFIG_SYNTAX_ERROR_BYTES])
{
    return (unread->letter ? say_letter : say_fault)(unread, text, out);
}
