/* Finds the code that a text names. The text is normalised to a key (table.h), and looked up whole
 * in a hash table of known phrases. If that fails, it is read as a sequence of phrases, the longest
 * first. It has a code if all of its words are known and they agree: one unknown word could be
 * "not" or "non-commercial".
 *
 * Each phrase leads to a row with a role (enum fc_code_role). "Creative Commons Attribution 3.0
 * Germany Licence" has the elements CC and BY, a version, a port (national adaptation) and a
 * filler, which combine to "CC-BY-3.0-DE". The code without a version, "CC-BY", is its family. */
#include "store/model/codes/codes.h"

#include <stdio.h>

#include "store/model/codes/phrases.h"
#include "store/model/codes/schemes.h"
#include "store/util/ascii.h"

/* Increase this when a file of this folder changes a result. */
enum { RULES_VERSION = 3 };

/* The elements of Creative Commons licences, as bits. */
enum element { CC = 1, BY = 2, NC = 4, ND = 8, SA = 16 };

/* What the phrases of a name have said so far. "CC BY 3.0 Germany" has the version "3.0" and the
 * port (national adaptation) "DE". */
struct parsed_name {
    const struct fc_code *code;
    const char *version, *port;
    unsigned elements; /* bits of enum element */
};

bool fc_code_is_in_family(const struct fc_code *code, const struct fc_code *broader)
{
    return code->family && strcmp(code->family, broader->code) == 0;
}

/* Stores the version in `*known`. Returns false if a different one was there. */
static bool merge_version(const char **known, const char *text)
{
    bool same = !*known || strcmp(*known, text) == 0;
    *known = text;
    return same;
}

/* Returns the bits of enum element that a code spells out, such as CC, BY and SA for
 * "CC-BY-SA-4.0". */
static unsigned elements_of(const char *code)
{
    return (strstr(code, "CC") ? CC : 0U) | (strstr(code, "BY") ? BY : 0U) |
           (strstr(code, "NC") ? NC : 0U) | (strstr(code, "ND") ? ND : 0U) |
           (strstr(code, "SA") ? SA : 0U);
}

/* Returns false if the phrase contradicts an earlier one. */
static bool add_phrase(struct parsed_name *parsed, const struct fc_code_row *row)
{
    switch (row->role) {
    case FC_CODE_VALUE:
        /* A family and one of its versions agree, in either order, and the version is kept. */
        if (!parsed->code || fc_code_is_in_family(&row->code, parsed->code))
            parsed->code = &row->code;
        return parsed->code == &row->code || fc_code_is_in_family(parsed->code, &row->code);
    case FC_CODE_VERSION:
        return merge_version(&parsed->version, row->code.code);
    case FC_CODE_PORT:
        parsed->port = row->code.code;
        break;
    case FC_CODE_ELEMENT:
        parsed->elements |= elements_of(row->code.code);
        break;
    case FC_CODE_FILLER:
    case FC_CODE_LEVEL:
        break;
    }
    return true;
}

/* Returns false unless the whole key consists of known phrases that agree. */
static bool read_phrases(enum fc_code_list list, const struct fc_code_key *key,
                         struct parsed_name *out)
{
    for (size_t pos = 0; pos < key->len;) {
        const struct fc_code_row *row = fc_code_next_phrase(list, key, &pos);
        if (!row || !add_phrase(out, row))
            return false;
    }
    return true;
}

/* Returns the licence "CODE-SUFFIX" if it is listed, else `code`. Either argument may be NULL. */
static const struct fc_code *find_variant(const struct fc_code *code, const char *suffix)
{
    char name[64];
    if (!code || !suffix)
        return code;
    (void)snprintf(name, sizeof name, "%s-%s", code->code, suffix);
    const struct fc_code *variant = fc_code_find_exact(FC_CODES_LICENSE, fc_span_str(name));
    return variant ? variant : code;
}

/* Returns the Creative Commons licence that has the elements of the parsed code, if any, and those
 * named separately: "CC-BY-4.0" with "NonCommercial" gives "CC-BY-NC-4.0". Returns NULL if there is
 * none. */
static const struct fc_code *find_cc_license(const struct parsed_name *parsed)
{
    const struct fc_code *code = parsed->code;
    unsigned elements = parsed->elements | (code ? elements_of(code->code) : 0);
    char name[24];
    if (code && elements == elements_of(code->code))
        return code;
    if (!(elements & BY) || (elements == BY && !parsed->version))
        return nullptr; /* "Attribution" alone names no licence */
    (void)snprintf(name, sizeof name, "CC-BY%s%s%s", elements & NC ? "-NC" : "",
                   elements & ND ? "-ND" : "", elements & SA ? "-SA" : "");
    const struct fc_code *family = fc_code_find_exact(FC_CODES_LICENSE, fc_span_str(name));
    if (!code || !code->family)
        return family;
    const char *version = code->code + strlen(code->family) + 1; /* the "4.0" of "CC-BY-4.0" */
    return find_variant(family, version);
}

/* Combines the parts of a name into the most specific licence. Returns NULL if they conflict or
 * name none. */
static const struct fc_code *license_of(const struct parsed_name *parsed)
{
    const struct fc_code *code = parsed->code;
    /* Elements such as "NonCommercial" build or modify a Creative Commons licence. Any other
     * licence must have the named restrictions already. */
    if (!code || strncmp(code->code, "CC-BY", 5) == 0)
        code = find_cc_license(parsed);
    else if (parsed->elements & (NC | ND | SA) & ~elements_of(code->code))
        return nullptr; /* a restriction that this licence does not have */
    if (code && parsed->version && strchr(code->code, '.') && !strstr(code->code, parsed->version))
        return nullptr; /* the code has a version, and the text names another */
    /* Narrow a family to the named version, and then a version to the named port. */
    if (code && !code->family)
        code = find_variant(code, parsed->version);
    return code && code->family ? find_variant(code, parsed->port) : code;
}

/* The language of a tag with a script or region: "pt-BR", "de_AT.UTF-8", "sr-Latn", "es-419". */
static const struct fc_code *find_language_tag(struct fc_span text)
{
    size_t primary_len = 0, end;
    while (primary_len < text.len && fc_ascii_letter(text.data[primary_len]))
        primary_len++;
    if (primary_len < 2 || primary_len > 3 || primary_len == text.len ||
        (text.data[primary_len] != '-' && text.data[primary_len] != '_')) {
        return nullptr;
    }

    end = primary_len + 1;
    while (end < text.len && fc_ascii_letter(text.data[end]))
        end++;
    if (end - primary_len > strlen("-Latn"))
        return nullptr; /* too long for a script or region, as in "no-language" */

    /* The tag must be the whole text, not the first of a list. */
    end = primary_len;
    while (end < text.len && text.data[end] > ' ' && text.data[end] != ',')
        end++;
    if (end != text.len)
        return nullptr;
    return fc_code_find_exact(FC_CODES_LANGUAGE, fc_span(text.data, primary_len));
}

/* Removes a media type's parameters, and what selects a translation or view of a licence. */
static struct fc_span without_parameters(enum fc_code_list list, struct fc_span text)
{
    bool is_url = fc_ascii_begins(text, "http") && !memchr(text.data, ' ', text.len);
    const uint8_t *end = nullptr;
    /* A ";" starts parameters only if a "=" follows, as in "text/csv; charset=utf-8" but not in
     * "CSV; JSON". */
    if (list == FC_CODES_FORMAT) {
        end = memchr(text.data, ';', text.len);
        end = end && memchr(end, '=', text.len - (size_t)(end - text.data)) ? end : nullptr;
    } else if (list == FC_CODES_LICENSE && is_url) {
        static const char *const tails[] = {"?", "/deed", "/legalcode"};
        for (size_t i = 0; i < sizeof tails / sizeof tails[0]; i++) {
            size_t len = end ? (size_t)(end - text.data) : text.len;
            const uint8_t *tail = memmem(text.data, len, tails[i], strlen(tails[i]));
            if (tail)
                end = tail;
        }
    }
    return end ? fc_span(text.data, (size_t)(end - text.data)) : text;
}

/* Tries three readings of the text in turn: as a language tag such as "pt-BR", as a single known
 * phrase, and as a sequence of known phrases whose meanings are combined. */
const struct fc_code *fc_code_find(enum fc_code_list list, struct fc_span text)
{
    struct fc_code_key key;
    struct parsed_name parsed = {};
    text = fc_ascii_trim(text);
    if (text.len == 0)
        return nullptr;
    if (list == FC_CODES_SCHEME)
        return fc_scheme_read(text).code;
    if (list == FC_CODES_STATUS && fc_code_has_sign(text))
        return nullptr;
    const struct fc_code *code = list == FC_CODES_LANGUAGE ? find_language_tag(text) : nullptr;
    if (code || !fc_code_key_make(without_parameters(list, text), &key))
        return code;
    code = fc_code_find_key(list, &key);
    if (code || !read_phrases(list, &key, &parsed))
        return code;
    return list == FC_CODES_LICENSE ? license_of(&parsed) : parsed.code;
}

const struct fc_code *fc_code_broader(enum fc_code_list list, const struct fc_code *code)
{
    return code->family ? fc_code_find_exact(list, fc_span_str(code->family)) : nullptr;
}

const struct fc_code *fc_code_read_license_name(const struct fc_code_key *key, size_t *end)
{
    struct parsed_name parsed = {};
    for (size_t pos = 0; pos < key->len;) {
        const struct fc_code_row *row = fc_code_next_phrase(FC_CODES_LICENSE, key, &pos);
        struct parsed_name extended = parsed;
        /* Stop before a phrase that is unknown, conflicts, or would spoil the licence found so
         * far. */
        if (!row || !add_phrase(&extended, row) || (license_of(&parsed) && !license_of(&extended)))
            break;
        parsed = extended;
        if (row->role != FC_CODE_FILLER)
            *end = pos;
    }
    return license_of(&parsed);
}

const struct fc_code *fc_code_next_with_iri(enum fc_code_list list, size_t *position)
{
    /* The rows are those of all lists. One belongs to this list if a lookup there leads back to
     * it. */
    for (const struct fc_code *code; (code = fc_code_row_at(*position));) {
        (*position)++;
        if (code->iri && fc_code_find(list, fc_span_str(code->iri)) == code)
            return code;
    }
    return nullptr;
}

const struct fc_code *fc_code_each(enum fc_code_list list, size_t *position)
{
    for (const struct fc_code *code; (code = fc_code_row_at(*position));) {
        (*position)++;
        if (code->code && fc_code_find_exact(list, fc_span_str(code->code)) == code)
            return code;
    }
    return nullptr;
}

uint64_t fc_codes_version(void)
{
    return fc_fnv_byte(fc_code_lists_hash(), RULES_VERSION);
}
