#include "store/model/document/country.h"

#include <pthread.h>
#include <string.h>

#include "store/model/document/text.h"
#include "store/util/ascii.h"
#include "store/util/quick_hash.h"
#include "store/util/text/words.h"

/* `names` has the form "|allemagne|germany|", in any order. They are folded (fc_fold): in lower
 * case and without accents. */
struct country {
    char alpha2[3], alpha3[4];
    const char *names;
};

static const struct country countries[] = {
#include "countries.inc"
};

enum { COUNTRIES = sizeof countries / sizeof countries[0], NAME_BYTES_MAX = 120 };

/* Codes in use besides the standard's: the EU's own, informal ones, and those of
 * metropolitan France. */
static const char *const code_aliases[][2] = {{"EL", "GR"},  {"UK", "GB"},  {"ROM", "RO"},
                                              {"KOS", "XK"}, {"FXX", "FR"}, {"FX", "FR"},
                                              {"XKX", "XK"}};

static const struct {
    unsigned number;
    const char *alpha2;
} numbers[] = {
#include "country_numbers.inc"
};

/* Subdivisions that have a country code of their own, and lie outside the EU and the EEA. */
static const char *const territories[][2] = {
    {"FR-BL", "BL"},  {"FR-977", "BL"}, {"FR-NC", "NC"},  {"FR-988", "NC"}, {"FR-PF", "PF"},
    {"FR-987", "PF"}, {"FR-PM", "PM"},  {"FR-975", "PM"}, {"FR-TF", "TF"},  {"FR-984", "TF"},
    {"FR-CP", "TF"},  {"FR-WF", "WF"},  {"FR-986", "WF"}, {"NL-AW", "AW"},  {"NL-CW", "CW"},
    {"NL-SX", "SX"},  {"NL-BQ", "BQ"},  {"NL-BQ1", "BQ"}, {"NL-BQ2", "BQ"}, {"NL-BQ3", "BQ"},
    {"DK-FO", "FO"},  {"DK-GL", "GL"},  {"NO-21", "SJ"}};

const char *fc_country_alpha3(const char *alpha2)
{
    for (size_t i = 0; i < COUNTRIES; i++)
        if (strcmp(countries[i].alpha2, alpha2) == 0)
            return countries[i].alpha3;
    return nullptr;
}

const char *fc_country_names(size_t number)
{
    return number < COUNTRIES ? countries[number].names : nullptr;
}

/* There are two indexes of `countries`: `slots` is a hash table of all names, and `by_letters` is
 * indexed by the two letters of a code. Both are built on first use and are constant afterwards. */
enum { SLOTS = 16384 };
static pthread_once_t once = PTHREAD_ONCE_INIT;

static struct slot {
    /* The name is at `offset` in countries[country].names. An offset of 0 marks a free slot. */
    uint16_t country, offset;
} slots[SLOTS];

static const char *by_letters[26][26];

/* Returns the slot that has this name, or else the free slot where it belongs. `name` and `len`
 * include the "|" after the name, so that the start of a longer name does not match. */
static struct slot *find_slot(const char *name, size_t len)
{
    size_t at = fc_quick_hash(0, fc_span(name, len)) % SLOTS;
    while (slots[at].offset &&
           strncmp(countries[slots[at].country].names + slots[at].offset, name, len) != 0)
        at = (at + 1) % SLOTS;
    return &slots[at];
}

static void build_indexes(void)
{
    for (size_t i = 0; i < COUNTRIES; i++) {
        const char *names = countries[i].names, *alpha2 = countries[i].alpha2, *bar;
        by_letters[alpha2[0] - 'A'][alpha2[1] - 'A'] = alpha2;
        for (const char *name = names + 1; (bar = strchr(name, '|')); name = bar + 1) {
            struct slot *slot = find_slot(name, (size_t)(bar - name) + 1);
            if (!slot->offset)
                *slot = (struct slot){(uint16_t)i, (uint16_t)(name - names)};
        }
    }
}

/* The common case: two capitals. */
static const char *by_alpha2(struct fc_span text)
{
    if (text.len != 2 || !fc_ascii_upper(text.data[0]) || !fc_ascii_upper(text.data[1]))
        return nullptr;
    pthread_once(&once, build_indexes);
    return by_letters[text.data[0] - 'A'][text.data[1] - 'A'];
}

static const char *by_code(const char *code)
{
    size_t len = strlen(code);
    for (size_t i = 0; i < sizeof code_aliases / sizeof code_aliases[0]; i++)
        if (strcmp(code_aliases[i][0], code) == 0)
            return code_aliases[i][1];
    for (size_t i = 0; i < COUNTRIES && len == 3; i++)
        if (strcmp(countries[i].alpha3, code) == 0)
            return countries[i].alpha2;
    return by_alpha2(fc_span(code, len));
}

const char *fc_country_find_by_name(struct fc_span text)
{
    /* Put the name in the table's form: folded, and between bars. A text of fewer than three bytes
     * is never taken for a name. */
    char name[NAME_BYTES_MAX + 3] = "|";
    size_t len = fc_fold(text, name + 1, NAME_BYTES_MAX);
    if (len < 3 || memchr(name + 1, '|', len))
        return nullptr;
    name[len + 1] = '|';
    pthread_once(&once, build_indexes);
    const struct slot *slot = find_slot(name + 1, len + 1);
    return slot->offset ? countries[slot->country].alpha2 : nullptr;
}

static const char *find_territory(const char *text)
{
    const struct fc_span code = fc_span_str(fc_iri_ok(text) ? fc_iri_local(text) : text);
    if (code.len < strlen("FR-PF") || code.data[2] != '-')
        return nullptr;
    for (size_t i = 0; i < sizeof territories / sizeof territories[0]; i++)
        if (fc_ascii_eq(code, territories[i][0]))
            return territories[i][1];
    return nullptr;
}

const char *fc_country_find_by_number(struct fc_span text)
{
    unsigned number = 0;
    if (text.len < 2 || text.len > 3) /* a JSON number has lost its leading zero */
        return nullptr;
    for (size_t i = 0; i < text.len; i++) {
        if (!fc_ascii_digit(text.data[i]))
            return nullptr;
        number = (10 * number) + (text.data[i] - '0');
    }
    for (size_t i = 0; i < sizeof numbers / sizeof numbers[0]; i++)
        if (numbers[i].number == number)
            return numbers[i].alpha2;
    return nullptr;
}

static bool is_blank(uint8_t c)
{
    return c <= ' ';
}

const char *fc_country_find(struct fc_span text)
{
    char copy[256], code[4];
    if (by_alpha2(text))
        return by_alpha2(text);

    while (text.len > 0 && is_blank(text.data[0]))
        text = fc_span(text.data + 1, text.len - 1);
    while (text.len > 0 && is_blank(text.data[text.len - 1]))
        text.len--;
    if (text.len == 0 || text.len >= sizeof copy || memchr(text.data, '\0', text.len))
        return nullptr;
    memcpy(copy, text.data, text.len);
    copy[text.len] = '\0';

    /* fc_country_code extracts what looks like a code, such as "DE" from "DE-BY". If no country has
     * that code, the text may still be a name, like the Estonian "Tai". */
    const char *alpha2 = find_territory(copy);
    if (!alpha2 && fc_country_code(copy, code))
        alpha2 = by_code(code);
    if (alpha2)
        return alpha2;
    return fc_country_find_by_name(fc_span_str(fc_iri_ok(copy) ? fc_iri_local(copy) : copy));
}

static bool is_one_of(struct fc_span text, const char *const *words)
{
    for (; *words; words++)
        if (fc_ascii_eq(text, *words))
            return true;
    return false;
}

bool fc_country_is_continent(struct fc_span text)
{
    static const char *const names[] = {"Europe", "Europa", nullptr};
    size_t start = text.len;
    while (start > 0 && text.data[start - 1] != '/' && text.data[start - 1] != '#')
        start--;
    return is_one_of(fc_ascii_trim(fc_span_from(text, start)), names);
}

const char *fc_country_of_site(struct fc_span text)
{
    static const char *const eea_names[] = {
        "EEA",  "EEE", "EWR", "EU/EEA", "European Economic Area", "European Economic Area (EEA)",
        nullptr};
    text = fc_ascii_trim(text);
    if (by_alpha2(text))
        return by_alpha2(text);
    if (is_one_of(text, eea_names))
        return "EEA";
    /* The table has "Europe" as a name of the EU, but a site in Europe may be outside it. */
    if (fc_country_is_continent(text))
        return nullptr;
    if (fc_ascii_eq(text, "USA"))
        return "US";
    /* Site codes can look like country codes. So three letters ("BHS") count only as a name, with
     * "USA" above as the exception. "XX-..." counts as a code only if it is shaped like an ISO
     * 3166-2 subdivision ("DE-BY"), unlike "de-fra" or "EU-W1". */
    const bool has_suffix = text.len > 3 && text.data[2] == '-';
    const bool is_subdivision =
        has_suffix && fc_ascii_upper(text.data[0]) && text.len <= 6 && !fc_ascii_begins(text, "EU");
    if (text.len == 3 || (has_suffix && !is_subdivision))
        return fc_country_find_by_name(text);
    return fc_country_find(text);
}
