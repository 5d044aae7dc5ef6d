#include "store/rdf/shacl/literal/regex_syntax.h"

#include "store/util/append.h"
#include "store/util/ascii.h"

/* Categories are those of Unicode 15.0 (ICU 72), so that a newer ICU gives the same verdicts. */
#define ASSIGNED "\\p{Age=15.0}"
#define NAME_START                                                                                 \
    "\\:A-Z_a-z\\u00C0-\\u00D6\\u00D8-\\u00F6\\u00F8-\\u02FF\\u0370-\\u037D\\u037F-\\u1FFF"        \
    "\\u200C\\u200D\\u2070-\\u218F\\u2C00-\\u2FEF\\u3001-\\uD7FF\\uF900-\\uFDCF\\uFDF0-\\uFFFD"    \
    "\\U00010000-\\U000EFFFF"

enum { SUBTRACTIONS = 16 }; /* nested character class subtractions */

struct translation {
    const char *at;
    struct fc_buf *out;
    const char *problem;
    bool dot_all, multiline, extended, ignore_case;
};

/* The members of a multi-character escape; NULL: it is none. */
static const char *escape_members(char letter)
{
    switch (letter | 0x20) {
    case 's':
        return "\\u0020\\t\\n\\r";
    case 'd':
        return "[\\p{Nd}&&" ASSIGNED "]";
    case 'w':
        return "[[\\p{L}\\p{M}\\p{N}\\p{S}]&&" ASSIGNED "]";
    case 'i':
        return NAME_START;
    case 'c':
        return NAME_START "\\-.0-9\\u00B7\\u0300-\\u036F\\u203F\\u2040";
    default:
        return NULL;
    }
}

static bool is_set_escape(char letter)
{
    return letter != '\0' && strchr("sSdDwWiIcCpP", letter);
}

/* At the brace of \p{Lu} or \p{IsGreek}. */
static void put_property(struct translation *t, bool negated)
{
    const char *end = *t->at == '{' ? strchr(t->at, '}') : NULL;
    if (!end) {
        t->problem = "\\p needs a category in braces";
        return;
    }
    struct fc_span name = fc_span(t->at + 1, (size_t)(end - t->at - 1));
    bool block = fc_span_begins(name, fc_span_str("Is"));
    bool unassigned = fc_ascii_eq(name, "C") || fc_ascii_eq(name, "Cn");
    fc_buf_text(t->out, negated ? "[^[\\p{" : "[[\\p{");
    if (block) {
        fc_buf_text(t->out, "Block=");
        fc_buf_append(t->out, name.data + 2, name.len - 2);
        fc_buf_text(t->out, "}]]");
    } else {
        fc_buf_put(t->out, name);
        fc_buf_text(t->out, unassigned ? "}[^" ASSIGNED "]]]" : "}&&" ASSIGNED "]]");
    }
    t->at = end + 1;
}

static void put_literal(struct fc_buf *out, char c)
{
    uint8_t byte = (uint8_t)c;
    char escaped[5] = "\\x";
    if (byte >= 0x80 || fc_ascii_letter(byte) || fc_ascii_digit(byte)) {
        fc_buf_append(out, &c, 1);
    } else {
        fc_hex(&byte, 1, escaped + 2);
        fc_buf_text(out, escaped);
    }
}

/* After the backslash. */
static void put_escape(struct translation *t)
{
    char c = *t->at;
    bool letter = fc_ascii_letter((uint8_t)c);
    if (c == '\0') {
        t->problem = "it ends with a backslash";
        return;
    }
    t->at++;
    const char *members = letter ? escape_members(c) : NULL;
    if (members)
        fc_buf_format(t->out, "[%s%s]", fc_ascii_upper((uint8_t)c) ? "^" : "", members);
    else if (c == 'p' || c == 'P')
        put_property(t, c == 'P');
    else if (strchr("nrtfbBAzZux123456789", c))
        fc_buf_append(t->out, t->at - 2, 2);
    else if (letter || c == '0')
        t->problem = "it has an unknown escape";
    else
        put_literal(t->out, c);
}

/* Translates the members of a class, up to its "]" or the "-[" of a subtraction. */
static void put_members(struct translation *t)
{
    bool may_start_range = false, in_range = false;
    while (!t->problem && *t->at && *t->at != ']' && strncmp(t->at, "-[", 2) != 0) {
        char c = *t->at++;
        bool is_set = c == '\\' && is_set_escape(*t->at);
        bool is_dash = c == '-' && may_start_range && *t->at != ']';
        if (is_dash)
            fc_buf_text(t->out, "-");
        else if (c == '\\')
            put_escape(t);
        else
            put_literal(t->out, c);
        if (((uint8_t)c & 0xc0) != 0x80) { /* not a continuation byte */
            may_start_range = !is_set && !is_dash && !in_range;
            in_range = is_dash;
        }
    }
}

/* After the "[". [a-z-[aeiou]] becomes [[a-z]--[[aeiou]]]. */
static void put_class(struct translation *t, unsigned depth)
{
    bool negated = *t->at == '^';
    t->at += negated;
    if (*t->at == ']' || *t->at == '\0' || depth > SUBTRACTIONS) {
        t->problem = "a character class is empty or nested too deeply";
        return;
    }
    fc_buf_text(t->out, negated ? "[[^" : "[[");
    put_members(t);
    fc_buf_text(t->out, "]");
    if (!t->problem && *t->at == '-') {
        t->at += 2;
        fc_buf_text(t->out, "--");
        put_class(t, depth + 1);
    }
    if (*t->at == ']') {
        t->at++;
        fc_buf_text(t->out, "]");
    } else if (!t->problem) {
        t->problem = "a character class is not closed";
    }
}

/* Inline flags such as (?s) also change how "." and "$" are translated from there on. */
static void note_inline_flags(struct translation *t)
{
    size_t len = *t->at == '?' ? strspn(t->at + 1, "ism") : 0;
    if (len > 0) {
        t->dot_all |= memchr(t->at + 1, 's', len) != NULL;
        t->ignore_case |= memchr(t->at + 1, 'i', len) != NULL;
        t->multiline |= memchr(t->at + 1, 'm', len) != NULL;
    }
}

/* In XPath the flag i does not affect "." or categories; ICU would also take long to fold them. */
static void put_next(struct translation *t)
{
    char c = *t->at++;
    bool exact = t->ignore_case && (c == '.' || (c == '\\' && is_set_escape(*t->at)));
    fc_buf_text(t->out, exact ? "(?-i:" : "");
    if (c == '\\')
        put_escape(t);
    else if (c == '[')
        put_class(t, 0);
    else if (c == '.')
        fc_buf_text(t->out, t->dot_all ? "[\\x00-\\U0010FFFF]" : "[^\\n\\r]");
    else if (c == '$')
        fc_buf_text(t->out, t->multiline ? "$" : "\\z");
    else if (!t->extended || !fc_ascii_space((uint8_t)c))
        fc_buf_append(t->out, &c, 1);
    fc_buf_text(t->out, exact ? ")" : "");
    if (c == '(')
        note_inline_flags(t);
}

const char *fc_regex_translate(const char *pattern, const char *flags, struct fc_buf *out)
{
    struct translation t = {.at = pattern,
                            .out = out,
                            .dot_all = strchr(flags, 's') != NULL,
                            .multiline = strchr(flags, 'm') != NULL,
                            .ignore_case = strchr(flags, 'i') != NULL,
                            .extended = strchr(flags, 'x') != NULL};
    bool quoted = strchr(flags, 'q') != NULL;
    if (flags[strspn(flags, "smixq")] != '\0')
        return "sh:flags may only contain s, m, i, x and q";
    fc_buf_text(out, "(?d"); /* only \n ends a line */
    fc_buf_text(out, t.ignore_case ? "i" : "");
    fc_buf_text(out, t.multiline ? "m)" : ")");
    while (*t.at && !t.problem)
        if (quoted)
            put_literal(out, *t.at++);
        else
            put_next(&t);
    return t.problem;
}

uint64_t fc_regex_compile_cost(const char *pattern, const char *flags)
{
    enum { CATEGORY = 100, FOLDED_CLASS = 1000 }; /* ICU builds these from its Unicode tables */
    struct translation t = {.at = pattern, .ignore_case = strchr(flags, 'i') != NULL};
    uint64_t cost = strlen(pattern);
    while (*t.at) {
        char c = *t.at++;
        if (c == '\\' && *t.at)
            cost += is_set_escape(*t.at++) ? CATEGORY : 0;
        else if (c == '(')
            note_inline_flags(&t);
        cost += c == '[' && t.ignore_case ? FOLDED_CLASS : 0;
    }
    return cost;
}
