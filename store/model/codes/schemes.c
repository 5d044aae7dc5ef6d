#include "store/model/codes/schemes.h"

#include <stdio.h>

#include "store/model/codes/phrases.h"
#include "store/util/ascii.h"

enum { CODE_BYTES = 64, NUMBER_DIGITS = 4 };

static const struct fc_code *find_code(const char *code)
{
    return fc_code_find_exact(FC_CODES_SCHEME, fc_span_str(code));
}

/* Returns the code "CODE:PART" if it is listed. */
static const struct fc_code *find_with(const struct fc_code *code, const char *part)
{
    char name[CODE_BYTES];
    (void)snprintf(name, sizeof name, "%s:%s", code->code, part);
    const struct fc_code *found = find_code(name);
    /* The lookup ignores punctuation, and also knows other spellings. */
    return found && strcmp(found->code, name) == 0 ? found : nullptr;
}

const struct fc_code *fc_code_without_edition(const struct fc_code *scheme)
{
    return strchr(scheme->code, ':') ? find_code(scheme->family) : scheme;
}

/* An edition is a number. */
const char *fc_scheme_level(const struct fc_code *scheme)
{
    const char *colon = strrchr(scheme->code, ':');
    return colon && !fc_ascii_digit(colon[1]) ? colon + 1 : nullptr;
}

const struct fc_code *fc_scheme_without_level(const struct fc_code *scheme)
{
    const char *level = fc_scheme_level(scheme);
    if (!level)
        return scheme;
    return fc_code_find_exact(FC_CODES_SCHEME,
                              fc_span(scheme->code, (size_t)(level - 1 - scheme->code)));
}

const struct fc_code *fc_scheme_with_level(const struct fc_code *scheme, const char *level)
{
    return find_with(scheme, level);
}

static void add_match(struct fc_scheme_matches *matches, const struct fc_code *code)
{
    for (size_t i = 0; i < matches->count; i++)
        if (matches->items[i] == code)
            return;
    if (code)
        matches->items[matches->count++] = code;
}

struct fc_scheme_matches fc_scheme_matches(const struct fc_code *scheme)
{
    struct fc_scheme_matches matches = {};
    add_match(&matches, scheme);
    if (!scheme || !scheme->family)
        return matches;
    const struct fc_code *family = find_code(scheme->family);
    const char *level = fc_scheme_level(scheme);
    if (level) {
        add_match(&matches, fc_scheme_without_level(scheme));
        add_match(&matches, find_with(family, level));
    }
    add_match(&matches, family);
    return matches;
}

bool fc_scheme_satisfies(const struct fc_code *scheme, const struct fc_code *wanted)
{
    const struct fc_scheme_matches matches = fc_scheme_matches(scheme);
    for (size_t i = 0; i < matches.count; i++)
        if (matches.items[i] == wanted)
            return true;
    return false;
}

/* -- reading a name ---------------------------------------------------------------------------- */

/* What the phrases of a name have said so far. */
struct parts {
    const struct fc_code *code; /* without its level */
    const char *edition, *level;
    bool has_unlisted;    /* a number or second edition, such as that of an amendment */
    bool has_two_levels;  /* which leaves none */
    bool is_inconsistent; /* an unknown word, or a second scheme */
};

static void add_level(struct parts *parts, const char *level)
{
    if (level && parts->level && strcmp(parts->level, level) != 0)
        parts->has_two_levels = true;
    else if (level)
        parts->level = level;
}

static void add_code(struct parts *parts, const struct fc_code *code)
{
    add_level(parts, fc_scheme_level(code));
    code = fc_scheme_without_level(code);
    if (!parts->code || fc_scheme_satisfies(code, parts->code))
        parts->code = code;
    else if (!fc_scheme_satisfies(parts->code, code))
        parts->is_inconsistent = true;
}

static void add_phrase(struct parts *parts, const struct fc_code_row *row)
{
    if (row->role == FC_CODE_VALUE)
        add_code(parts, &row->code);
    else if (row->role == FC_CODE_LEVEL)
        add_level(parts, row->code.code);
    else if (row->role == FC_CODE_VERSION && !parts->edition)
        parts->edition = row->code.code;
    else if (row->role == FC_CODE_VERSION)
        parts->has_unlisted |= strcmp(parts->edition, row->code.code) != 0;
}

/* A short number after a scheme is an edition, a month or a level. */
static void skip_unknown_word(const struct fc_code_key *key, size_t *pos, struct parts *parts)
{
    const size_t start = (*pos)++;
    while (!key->ends[*pos - 1])
        (*pos)++;
    if (parts->code && fc_ascii_digit(key->text[start]) && *pos - start <= NUMBER_DIGITS)
        parts->has_unlisted = true;
    else
        parts->is_inconsistent = true;
}

static struct fc_scheme_name combine(const struct parts *parts)
{
    struct fc_scheme_name name = {parts->code, !parts->has_unlisted && !parts->has_two_levels,
                                  true};
    if (parts->edition) {
        const struct fc_code *edition =
            find_with(fc_code_without_edition(name.code), parts->edition);
        if (edition && fc_scheme_satisfies(edition, name.code))
            name.code = edition;
        else
            name.is_exact = false;
    }
    if (parts->level && !parts->has_two_levels) {
        const struct fc_code *level = find_with(name.code, parts->level);
        name.is_exact = name.is_exact && level;
        /* If only one of them can be kept, the level matters more than the edition. */
        if (!level)
            level = find_with(fc_code_without_edition(name.code), parts->level);
        if (level)
            name.code = level;
    }
    return name;
}

/* Whether the text has a day, as in "31.12.2030" or "2030-12-31". That is no edition, and may be
 * the day on which the certificate ended. */
static bool has_day(struct fc_span text)
{
    size_t numbers = 0, digits = 0, digits_max = 0;
    for (size_t at = 0; at <= text.len; at++) {
        if (at < text.len && fc_ascii_digit(text.data[at])) {
            digits++;
            continue;
        }
        if (digits > 0 && digits <= NUMBER_DIGITS)
            numbers++;
        if (digits > digits_max && digits <= NUMBER_DIGITS)
            digits_max = digits;
        if (numbers == 3 && digits_max == NUMBER_DIGITS)
            return true;
        if (digits == 0 || at == text.len || !strchr("./-", text.data[at]))
            numbers = digits_max = 0;
        digits = 0;
    }
    return false;
}

struct fc_scheme_name fc_scheme_read(struct fc_span text)
{
    struct fc_code_key key;
    struct parts parts = {.is_inconsistent = fc_code_has_sign(text) || has_day(text)};
    if (!fc_code_key_make(text, &key))
        return (struct fc_scheme_name){};
    for (size_t pos = 0; pos < key.len;) {
        const struct fc_code_row *row = fc_code_next_phrase(FC_CODES_SCHEME, &key, &pos);
        if (row)
            add_phrase(&parts, row);
        else
            skip_unknown_word(&key, &pos, &parts);
    }
    if (!parts.code || parts.is_inconsistent)
        return (struct fc_scheme_name){.is_mentioned = parts.code != nullptr};
    return combine(&parts);
}

const struct fc_code *fc_scheme_find_exact(struct fc_span text)
{
    const struct fc_scheme_name name = fc_scheme_read(text);
    return name.is_exact ? name.code : nullptr;
}
