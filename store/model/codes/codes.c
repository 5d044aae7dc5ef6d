/* A text is read as a sequence of known phrases, the longest first. It has a code if all of its
 * words are known and they agree: one unknown word could be "not" or "non-commercial". */
#include "store/model/codes/codes.h"

#include <stdio.h>

#include "store/model/codes/table.h"
#include "store/util/ascii.h"
#include "store/util/text/words.h"

#include FC_CODES_TABLE /* rows, slots, keys and lists_hash */

enum { RULES_VERSION = 2 }; /* increase it when this file or lookup_key.c changes a result */

enum element { CC = 1, BY = 2, NC = 4, ND = 8, SA = 16 };

struct reading {
    const struct fc_code *code;
    const char *version, *port;
    unsigned elements;
};

static const struct fc_code_slot *probe(enum fc_code_list list, uint64_t hash, const char *key,
                                        size_t len)
{
    for (size_t at = fc_code_slot_of(hash, list); slots[at].key; at = (at + 1) % FC_CODE_SLOTS) {
        const char *stored = keys + slots[at].key;
        if (slots[at].list == list && strncmp(stored, key, len) == 0 && stored[len] == 0)
            return &slots[at];
    }
    return NULL;
}

static const struct fc_code *find_key(enum fc_code_list list, const struct fc_code_key *key)
{
    uint64_t hash = fc_fnv(FC_FNV_BASIS, fc_span(key->text, key->len));
    const struct fc_code_slot *slot = probe(list, hash, key->text, key->len);
    bool found = slot && rows[slot->row].role == FC_CODE_VALUE;
    return found ? &rows[slot->row].code : NULL;
}

static const struct fc_code *find_exact(enum fc_code_list list, struct fc_span text)
{
    struct fc_code_key key;
    return fc_code_key_make(text, &key) ? find_key(list, &key) : NULL;
}

/* The longest phrase that starts at `*pos`, which moves past it. */
static const struct fc_code_row *next_phrase(enum fc_code_list list, const struct fc_code_key *key,
                                             size_t *pos)
{
    const struct fc_code_row *row = NULL;
    uint64_t hash = FC_FNV_BASIS;
    size_t start = *pos;
    for (size_t at = start; at < key->len; at++) {
        hash = fc_fnv_byte(hash, (uint8_t)key->text[at]);
        const struct fc_code_slot *slot =
            key->ends[at] ? probe(list, hash, key->text + start, at + 1 - start) : NULL;
        if (slot) {
            row = &rows[slot->row];
            *pos = at + 1;
        }
    }
    return row;
}

bool fc_code_narrows(const struct fc_code *code, const struct fc_code *broader)
{
    return code->family && strcmp(code->family, broader->code) == 0;
}

static bool agree(const char **known, const char *text)
{
    bool same = !*known || strcmp(*known, text) == 0;
    *known = text;
    return same;
}

static unsigned elements_of(const char *code)
{
    return (strstr(code, "CC") ? CC : 0U) | (strstr(code, "BY") ? BY : 0U) |
           (strstr(code, "NC") ? NC : 0U) | (strstr(code, "ND") ? ND : 0U) |
           (strstr(code, "SA") ? SA : 0U);
}

/* False: the phrase contradicts an earlier one. */
static bool add_phrase(struct reading *reading, const struct fc_code_row *row)
{
    switch (row->role) {
    case FC_CODE_VALUE:
        if (!reading->code || fc_code_narrows(&row->code, reading->code))
            reading->code = &row->code;
        return reading->code == &row->code || fc_code_narrows(reading->code, &row->code);
    case FC_CODE_VERSION:
        return agree(&reading->version, row->code.code);
    case FC_CODE_PORT:
        reading->port = row->code.code;
        break;
    case FC_CODE_ELEMENT:
        reading->elements |= elements_of(row->code.code);
        break;
    case FC_CODE_FILLER:
        break;
    }
    return true;
}

static bool read_phrases(enum fc_code_list list, const struct fc_code_key *key, struct reading *out)
{
    for (size_t pos = 0; pos < key->len;) {
        const struct fc_code_row *row = next_phrase(list, key, &pos);
        const bool is_digit = !row && key->ends[pos] && fc_ascii_digit(key->text[pos]);
        if (is_digit && list == FC_CODES_SCHEME && out->code) { /* of an unlisted edition */
            pos++;
            continue;
        }
        if (!row || !add_phrase(out, row))
            return false;
    }
    return true;
}

static const struct fc_code *find_variant(const struct fc_code *code, const char *suffix)
{
    char name[64];
    if (!code || !suffix)
        return code;
    (void)snprintf(name, sizeof name, "%s-%s", code->code, suffix);
    const struct fc_code *variant = find_exact(FC_CODES_LICENSE, fc_span_str(name));
    return variant ? variant : code;
}

/* The Creative Commons licence with the elements that were spelled out. */
static const struct fc_code *find_elements(const struct reading *reading)
{
    const struct fc_code *code = reading->code;
    unsigned elements = reading->elements | (code ? elements_of(code->code) : 0);
    char name[24];
    if (code && elements == elements_of(code->code))
        return code;
    if (!(elements & BY) || (elements == BY && !reading->version))
        return NULL; /* "Attribution" alone names no licence */
    (void)snprintf(name, sizeof name, "CC-BY%s%s%s", elements & NC ? "-NC" : "",
                   elements & ND ? "-ND" : "", elements & SA ? "-SA" : "");
    const struct fc_code *family = find_exact(FC_CODES_LICENSE, fc_span_str(name));
    return code && code->family ? find_variant(family, code->code + strlen(code->family) + 1)
                                : family;
}

static const struct fc_code *license_of(const struct reading *reading)
{
    const struct fc_code *code = reading->code;
    if (!code || strncmp(code->code, "CC-BY", 5) == 0)
        code = find_elements(reading);
    else if (reading->elements & (NC | ND | SA) & ~elements_of(code->code))
        return NULL; /* a restriction that this licence does not have */
    if (code && reading->version && strchr(code->code, '.') &&
        !strstr(code->code, reading->version)) {
        return NULL; /* two versions */
    }
    if (code && !code->family)
        code = find_variant(code, reading->version);
    return code && code->family ? find_variant(code, reading->port) : code;
}

/* A scheme, or its edition if the list has that. */
static const struct fc_code *scheme_of(const struct reading *reading)
{
    char name[64];
    if (!reading->code || !reading->version)
        return reading->code;
    (void)snprintf(name, sizeof name, "%s:%s", reading->code->code, reading->version);
    const struct fc_code *edition = find_exact(FC_CODES_SCHEME, fc_span_str(name));
    return edition ? edition : reading->code;
}

/* The language of a tag with a script or region: "pt-BR", "de_AT.UTF-8", "sr-Latn", "es-419". */
static const struct fc_code *find_tag(struct fc_span text)
{
    size_t primary = 0, end;
    while (primary < text.len && fc_ascii_letter(text.data[primary]))
        primary++;
    if (primary < 2 || primary > 3 || primary == text.len ||
        (text.data[primary] != '-' && text.data[primary] != '_')) {
        return NULL;
    }
    for (end = primary + 1; end < text.len && fc_ascii_letter(text.data[end]);)
        end++;
    if (end - primary > sizeof "Latn")
        return NULL; /* "no-language" */
    for (end = primary; end < text.len && text.data[end] > ' ' && text.data[end] != ',';)
        end++;
    return end == text.len ? find_exact(FC_CODES_LANGUAGE, fc_span(text.data, primary)) : NULL;
}

/* Removes a media type's parameters, and what selects a translation or view of a licence. */
static struct fc_span without_parameters(enum fc_code_list list, struct fc_span text)
{
    bool address = fc_ascii_begins(text, "http") && !memchr(text.data, ' ', text.len);
    const uint8_t *end = NULL;
    if (list == FC_CODES_FORMAT) {
        end = memchr(text.data, ';', text.len);
        end = end && memchr(end, '=', text.len - (size_t)(end - text.data)) ? end : NULL;
    } else if (list == FC_CODES_LICENSE && address) {
        static const char *const tails[] = {"?", "/deed", "/legalcode"};
        for (size_t i = 0; i < sizeof tails / sizeof tails[0]; i++) {
            size_t len = end ? (size_t)(end - text.data) : text.len;
            const uint8_t *tail = memmem(text.data, len, tails[i], strlen(tails[i]));
            end = tail ? tail : end;
        }
    }
    return end ? fc_span(text.data, (size_t)(end - text.data)) : text;
}

const struct fc_code *fc_code_find(enum fc_code_list list, struct fc_span text)
{
    struct fc_code_key key;
    struct reading reading = {0};
    text = fc_ascii_trim(text);
    if (text.len == 0)
        return NULL;
    const struct fc_code *code = list == FC_CODES_LANGUAGE ? find_tag(text) : NULL;
    if (code || !fc_code_key_make(without_parameters(list, text), &key))
        return code;
    code = find_key(list, &key);
    if (code || !read_phrases(list, &key, &reading))
        return code;
    if (list == FC_CODES_SCHEME)
        return scheme_of(&reading);
    return list == FC_CODES_LICENSE ? license_of(&reading) : reading.code;
}

const struct fc_code *fc_code_broader(enum fc_code_list list, const struct fc_code *code)
{
    return code->family ? find_exact(list, fc_span_str(code->family)) : NULL;
}

const struct fc_code *fc_code_without_edition(const struct fc_code *scheme)
{
    return strchr(scheme->code, ':') ? fc_code_broader(FC_CODES_SCHEME, scheme) : scheme;
}

/* Licences in sentences. */

enum {
    WINDOW_BYTES = 200, /* of text that a name or phrase can span */
    NEGATED_WORDS = 7,  /* after a negation */
};

static bool is_address(struct fc_span text)
{
    return fc_ascii_begins(text, "http:") || fc_ascii_begins(text, "https:") ||
           fc_ascii_begins(text, "www.");
}

/* The start of a text, up to the end of its sentence or to a URL. */
static struct fc_span window_of(struct fc_span text)
{
    size_t len = 1;
    while (len < text.len && len < WINDOW_BYTES && text.data[len] != ';' &&
           !(text.data[len - 1] == '.' && fc_ascii_space(text.data[len])) &&
           !is_address(fc_span(text.data + len, text.len - len)))
        len++;
    return fc_span(text.data, len);
}

/* Reads the phrases at the start of the key for as long as they agree. `*end`: after the last one
 * that has a meaning. */
static const struct fc_code *read_name(const struct fc_code_key *key, size_t *end)
{
    struct reading reading = {0};
    for (size_t pos = 0; pos < key->len;) {
        const struct fc_code_row *row = next_phrase(FC_CODES_LICENSE, key, &pos);
        struct reading more = reading;
        if (!row || !add_phrase(&more, row) || (license_of(&reading) && !license_of(&more)))
            break;
        reading = more;
        *end = row->role == FC_CODE_FILLER ? *end : pos;
    }
    return license_of(&reading);
}

static void mention(struct fc_license_mentions *found, const struct fc_code *code)
{
    enum { CAPACITY = sizeof found->codes / sizeof found->codes[0] };
    for (unsigned i = 0; i < found->count; i++) {
        if (fc_code_narrows(code, found->codes[i]))
            found->codes[i] = code;
        if (found->codes[i] == code || fc_code_narrows(found->codes[i], code))
            return;
    }
    if (found->count < CAPACITY)
        found->codes[found->count++] = code;
    else if (!code->open)
        found->codes[CAPACITY - 1] = code;
}

/* Moves the reader past the words that make up the first `len` bytes of the key from `start` on. */
static void skip_words(struct fc_word_reader *reader, size_t start, size_t len)
{
    struct fc_code_key key;
    struct fc_word word;
    while (fc_code_key_make(fc_span(reader->text.data + start, reader->pos - start), &key) &&
           key.len < len && fc_word_next(reader, &word))
        continue;
}

/* Reads the URL, name or phrase at a word. Returns its licence or its row of license_words.txt. */
static const struct fc_code *read_mention(struct fc_word_reader *reader, size_t start)
{
    struct fc_span rest = fc_span(reader->text.data + start, reader->text.len - start);
    struct fc_code_key key;
    size_t len = 0;
    if (is_address(rest)) {
        while (len < rest.len && rest.data[len] > ' ' && !strchr("\"'<>()[],;", rest.data[len]))
            len++;
        reader->pos = start + len - (rest.data[len - 1] == '.');
        return fc_code_find(FC_CODES_LICENSE, fc_span(rest.data, reader->pos - start));
    }
    (void)fc_code_key_make(window_of(rest), &key);
    const struct fc_code_row *row = next_phrase(FC_CODES_LICENSE_WORD, &key, &len);
    const struct fc_code *code = row ? &row->code : NULL;
    if (code && strcmp(code->code, "name") == 0)
        code = read_name(&key, &len);
    if (row)
        skip_words(reader, start, len);
    return code;
}

static bool is_row(const struct fc_code *code, const char *prefix)
{
    return code && strncmp(code->code, prefix, strlen(prefix)) == 0;
}

static bool has_pause(struct fc_span text, size_t from, size_t to)
{
    while (from < to && !strchr(".,;:()", text.data[from]))
        from++;
    return from < to;
}

/* "CC BY does not apply". */
static bool is_negated_after(struct fc_word_reader reader)
{
    struct fc_word word;
    for (size_t i = 0, end = reader.pos; i < 2 && fc_word_next(&reader, &word);
         i++, end = word.end) {
        if (has_pause(reader.text, end, word.at))
            return false;
        const struct fc_code *code = read_mention(&reader, word.at);
        if (code)
            return is_row(code, "negation");
    }
    return false;
}

void fc_licenses_in(struct fc_span text, struct fc_license_mentions *found)
{
    const struct fc_code *code = fc_code_find(FC_CODES_LICENSE, text);
    if (code) {
        mention(found, code);
        return;
    }
    struct fc_word_reader reader = fc_word_reader(text);
    unsigned negated = 0; /* words that the last negation still applies to */
    struct fc_word word;
    for (size_t end = 0; fc_word_next(&reader, &word); end = reader.pos) {
        const bool listing = code && code->open && text.data[end] == ','; /* "not CC0, ODbL" */
        negated = negated == 0 || (has_pause(text, end, word.at) && !listing) ? 0 : negated - 1;
        code = read_mention(&reader, word.at);
        if (is_row(code, "negation"))
            negated = NEGATED_WORDS + 1;
        else if (is_row(code, "other-"))
            found->restriction = find_exact(FC_CODES_LICENSE, fc_span_str(code->code));
        else if (code && !is_row(code, "neutral") &&
                 (!code->open || (negated == 0 && !is_negated_after(reader))))
            mention(found, code);
    }
}

const struct fc_code *fc_code_next(enum fc_code_list list, size_t *position)
{
    while (*position < sizeof rows / sizeof rows[0]) {
        const struct fc_code *code = &rows[(*position)++].code;
        if (code->iri && fc_code_find(list, fc_span_str(code->iri)) == code)
            return code;
    }
    return NULL;
}

const struct fc_code *fc_code_each(enum fc_code_list list, size_t *position)
{
    while (*position < sizeof rows / sizeof rows[0]) {
        const struct fc_code *code = &rows[(*position)++].code;
        if (code->code && find_exact(list, fc_span_str(code->code)) == code)
            return code;
    }
    return NULL;
}

uint64_t fc_codes_version(void)
{
    return fc_fnv_byte(lists_hash, RULES_VERSION);
}
