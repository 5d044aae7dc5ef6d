/* ICU accepts most XPath patterns, but gives some parts another meaning: the escapes for digits,
 * words and spaces, ".", "$", and punctuation in character classes. The translator copies the
 * pattern in one pass, and spells those parts out. In ICU's sets, "&&" is intersection and "--" is
 * subtraction. */
#include "store/rdf/shacl/literal/regex_syntax.h"

#include "store/util/append.h"
#include "store/util/ascii.h"

/* Categories are those of Unicode 15.0 (ICU 72), so that a newer ICU gives the same verdicts. */
#define ASSIGNED "\\p{Age=15.0}"

/* XML's NameStartChar, which \i matches. */
#define NAME_START                                                                                 \
    "\\:A-Z_a-z\\u00C0-\\u00D6\\u00D8-\\u00F6\\u00F8-\\u02FF\\u0370-\\u037D\\u037F-\\u1FFF"        \
    "\\u200C\\u200D\\u2070-\\u218F\\u2C00-\\u2FEF\\u3001-\\uD7FF\\uF900-\\uFDCF\\uFDF0-\\uFFFD"    \
    "\\U00010000-\\U000EFFFF"

enum { SUBTRACTION_LEVELS = 16 }; /* nested character class subtractions */

struct translation {
    const char *at; /* the rest of the pattern */
    struct fc_buf *out;
    const char *problem;                            /* NULL while the pattern is valid */
    bool dot_all, multiline, extended, ignore_case; /* the flags s, m, x and i */
};

/* Returns the class members that an escape such as \d stands for, or NULL for other letters.
 * Ignores the letter's case: the caller negates \D. */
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
        return nullptr;
    }
}

/* Whether the escape with this letter matches a set of characters. */
static bool is_set_escape(char letter)
{
    return letter != '\0' && strchr("sSdDwWiIcCpP", letter);
}

/* Translates a category or a block, starting at the brace. The category \p{Lu} becomes
 * [[\p{Lu}&&\p{Age=15.0}]], and the block \p{IsGreek} becomes [[\p{Block=Greek}]]. `negated` is
 * true for \P. */
static void put_property(struct translation *state, bool negated)
{
    const char *end = *state->at == '{' ? strchr(state->at, '}') : nullptr;
    if (!end) {
        state->problem = "\\p needs a category in braces";
        return;
    }

    struct fc_span name = fc_span(state->at + 1, (size_t)(end - state->at - 1));
    bool block = fc_span_begins(name, fc_span_str("Is"));
    /* A character that is newer than Unicode 15.0 counts as unassigned. So it is added to the
     * categories C and Cn, and removed from all others. */
    bool unassigned = fc_ascii_eq(name, "C") || fc_ascii_eq(name, "Cn");
    fc_buf_text(state->out, negated ? "[^[\\p{" : "[[\\p{");
    if (block) {
        fc_buf_text(state->out, "Block=");
        fc_buf_append(state->out, name.data + 2, name.len - 2);
        fc_buf_text(state->out, "}]]");
    } else {
        fc_buf_put(state->out, name);
        fc_buf_text(state->out, unassigned ? "}[^" ASSIGNED "]]]" : "}&&" ASSIGNED "]]");
    }
    state->at = end + 1;
}

/* Writes a byte so that it matches itself: ASCII other than letters and digits becomes \xHH. */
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

/* Translates an escape, starting after the backslash. */
static void put_escape(struct translation *state)
{
    char c = *state->at;
    bool letter = fc_ascii_letter((uint8_t)c);
    if (c == '\0') {
        state->problem = "it ends with a backslash";
        return;
    }
    state->at++;
    const char *members = letter ? escape_members(c) : nullptr;
    if (members)
        fc_buf_format(state->out, "[%s%s]", fc_ascii_upper((uint8_t)c) ? "^" : "", members);
    else if (c == 'p' || c == 'P')
        put_property(state, c == 'P');
    else if (strchr("nrtfbBAzZux123456789", c)) /* ICU reads these as they are */
        fc_buf_append(state->out, state->at - 2, 2);
    else if (letter || c == '0')
        state->problem = "it has an unknown escape";
    else
        put_literal(state->out, c);
}

/* Translates the members of a class, up to its "]" or the "-[" of a subtraction. */
static void put_members(struct translation *state)
{
    /* A "-" makes a range only after a single character that does not itself end a range, and not
     * at the end of the class. Any other "-" is a literal. */
    bool may_start_range = false, in_range = false;
    while (!state->problem && *state->at && *state->at != ']' && strncmp(state->at, "-[", 2) != 0) {
        char c = *state->at++;
        bool is_set = c == '\\' && is_set_escape(*state->at);
        bool is_range_dash = c == '-' && may_start_range && *state->at != ']';
        if (is_range_dash)
            fc_buf_text(state->out, "-");
        else if (c == '\\')
            put_escape(state);
        else
            put_literal(state->out, c);
        /* A UTF-8 character counts once, at its first byte. */
        if (((uint8_t)c & 0xc0) != 0x80) {
            may_start_range = !is_set && !is_range_dash && !in_range;
            in_range = is_range_dash;
        }
    }
}

/* Translates a character class, starting after the "[". For example, [a-z-[aeiou]] becomes
 * [[a-z]--[[aeiou]]]. */
static void put_class(struct translation *state, unsigned depth)
{
    bool negated = *state->at == '^';
    if (negated)
        state->at++;
    if (*state->at == ']' || *state->at == '\0' || depth > SUBTRACTION_LEVELS) {
        state->problem = "a character class is empty or nested too deeply";
        return;
    }

    fc_buf_text(state->out, negated ? "[[^" : "[[");
    put_members(state);
    fc_buf_text(state->out, "]");
    if (!state->problem && *state->at == '-') {
        state->at += 2;
        fc_buf_text(state->out, "--");
        put_class(state, depth + 1);
    }
    if (*state->at == ']') {
        state->at++;
        fc_buf_text(state->out, "]");
    } else if (!state->problem) {
        state->problem = "a character class is not closed";
    }
}

/* Call this after a "(". If inline flags such as (?s) follow, it records them in `state`, because
 * they change how "." and "$" are translated from there on. It consumes no input. */
static void apply_inline_flags(struct translation *state)
{
    size_t len = *state->at == '?' ? strspn(state->at + 1, "ism") : 0;
    if (len > 0) {
        state->dot_all |= memchr(state->at + 1, 's', len) != nullptr;
        state->ignore_case |= memchr(state->at + 1, 'i', len) != nullptr;
        state->multiline |= memchr(state->at + 1, 'm', len) != nullptr;
    }
}

/* Translates one character, escape or class. In XPath the flag i does not affect "." or categories,
 * and ICU would take long to fold their case, so the flag is switched off around them. */
static void put_next_token(struct translation *state)
{
    char c = *state->at++;
    bool case_sensitive =
        state->ignore_case && (c == '.' || (c == '\\' && is_set_escape(*state->at)));
    if (case_sensitive)
        fc_buf_text(state->out, "(?-i:");

    if (c == '\\')
        put_escape(state);
    else if (c == '[')
        put_class(state, 0);
    else if (c == '.')
        fc_buf_text(state->out, state->dot_all ? "[\\x00-\\U0010FFFF]" : "[^\\n\\r]");
    else if (c == '$')
        fc_buf_text(state->out, state->multiline ? "$" : "\\z");
    else if (!state->extended || !fc_ascii_space((uint8_t)c))
        fc_buf_append(state->out, &c, 1);

    if (case_sensitive)
        fc_buf_text(state->out, ")");
    if (c == '(')
        apply_inline_flags(state);
}

const char *fc_regex_translate(const char *pattern, const char *flags, struct fc_buf *out)
{
    struct translation state = {.at = pattern,
                                .out = out,
                                .dot_all = strchr(flags, 's') != nullptr,
                                .multiline = strchr(flags, 'm') != nullptr,
                                .ignore_case = strchr(flags, 'i') != nullptr,
                                .extended = strchr(flags, 'x') != nullptr};
    bool quoted = strchr(flags, 'q') != nullptr;
    if (flags[strspn(flags, "smixq")] != '\0')
        return "sh:flags may only contain s, m, i, x and q";

    fc_buf_text(out, "(?d"); /* only \n ends a line */
    fc_buf_text(out, state.ignore_case ? "i" : "");
    fc_buf_text(out, state.multiline ? "m)" : ")");
    while (*state.at && !state.problem)
        if (quoted)
            put_literal(out, *state.at++);
        else
            put_next_token(&state);
    return state.problem;
}

uint64_t fc_regex_compile_cost(const char *pattern, const char *flags)
{
    /* ICU builds categories and case-insensitive classes from its Unicode tables, which is slow. */
    enum { CATEGORY_COST = 100, FOLDED_CLASS_COST = 1000 };
    struct translation state = {.at = pattern, .ignore_case = strchr(flags, 'i') != nullptr};
    uint64_t cost = strlen(pattern);
    while (*state.at) {
        char c = *state.at++;
        if (c == '\\' && *state.at) {
            if (is_set_escape(*state.at))
                cost += CATEGORY_COST;
            state.at++;
        } else if (c == '(') {
            apply_inline_flags(&state);
        } else if (c == '[' && state.ignore_case) {
            cost += FOLDED_CLASS_COST;
        }
    }
    return cost;
}
