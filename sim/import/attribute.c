/* Decides from an attribute's name what it means, and parses units and values such as "10 ms". */
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/import/builder.h"
#include "store/util/ascii.h"

#define COUNT(array) (sizeof(array) / sizeof(array)[0])
enum { WORDS_SIZE = 200 };

/* -- units and values ------------------------------------------------------------------------- */

/* Whether `word` is in a list of words that are each followed by a space. Ignores case. */
static bool is_in_list(struct fc_span word, const char *list)
{
    for (const char *end; (end = strchr(list, ' ')); list = end + 1)
        if ((size_t)(end - list) == word.len &&
            strncasecmp(list, (const char *)word.data, word.len) == 0)
            return true;
    return false;
}

/* Returns the bits per second of a unit such as "Mbps", "KiB/s", "GbE" or "G", or 0 if it is
 * none. */
static double parse_speed_unit(const char *text)
{
    static const char prefixes[] = "kmgt";
    const char *prefix = fc_ascii_letter((uint8_t)*text) ? strchr(prefixes, *text | 0x20) : nullptr;
    double unit = 1;
    if (prefix) {
        bool binary = text[1] == 'i';
        for (const char *at = prefixes; at <= prefix; at++)
            unit *= binary ? 1024 : 1000;
        text += binary ? 2 : 1;
    }

    struct fc_span rest = fc_span_str(text);
    /* Only the case of the B tells bytes ("MB/s") from bits ("Mb/s"). */
    if (is_in_list(rest, "byte bytes byte/s bytes/s ") ||
        (*text == 'B' && is_in_list(rest, "b/s bps ")))
        return 8 * unit;
    /* After a prefix, short forms mean bits per second too: "10G", "10Gb", "10GbE" and "10GE". */
    if (prefix && (!*text || is_in_list(rest, "b be e ")))
        return unit;
    return is_in_list(rest, "bit bits bit/s bits/s bitps bps b/s bitpersec ") ? unit : 0;
}

double fc_attribute_parse_unit(enum fc_role role, const char *text)
{
    static const struct {
        enum fc_role role;
        double unit;
        const char *names;
    } units[] = {
        {FC_ROLE_LATENCY, 1e-3, "ns nsec nanosecond nanoseconds "},
        {FC_ROLE_LATENCY, 1, "us \u00b5s \u03bcs usec microsecond microseconds "},
        {FC_ROLE_LATENCY, 1e3, "ms msec millis millisecond milliseconds "},
        {FC_ROLE_LATENCY, 1e6, "s sec second seconds "},
        {FC_ROLE_LENGTH, 1, "m metres meters "},
        {FC_ROLE_LENGTH, 1e3, "km kilometres kilometers "},
        {FC_ROLE_LENGTH, 1609.344, "mi miles "},
    };
    if (role == FC_ROLE_BANDWIDTH)
        return parse_speed_unit(text);
    for (size_t i = 0; i < COUNT(units); i++)
        if (units[i].role == role && is_in_list(fc_span_str(text), units[i].names))
            return units[i].unit;
    return 0;
}

bool fc_attribute_is_missing(struct fc_span text)
{
    return text.len == 0 ||
           is_in_list(text, "- -- ? * na n/a #n/a nan null none inf \u2013 \u2014 ");
}

/* Parses the SONET and SDH rates, such as "OC-192" and "STM64", as multiples of OC-1 and STM-1. */
static bool parse_carrier(const char *text, double *number, double *unit)
{
    if (strncmp(text, "OC", 2) == 0) {
        *unit = 51.84e6;
        text += 2;
    } else if (strncmp(text, "STM", 3) == 0) {
        *unit = 155.52e6;
        text += 3;
    } else {
        return false;
    }
    if (*text == '-' || *text == ' ')
        text++;
    *number = fc_ascii_digit((uint8_t)*text) ? (double)strtoul(text, nullptr, 10) : 0;
    return *number > 0;
}

bool fc_attribute_parse_measure(enum fc_role role, struct fc_span text, double *number,
                                double *unit)
{
    char copy[64], *end;
    text = fc_ascii_trim(text);
    if (text.len == 0 || text.len >= sizeof copy)
        return false;
    memcpy(copy, text.data, text.len);
    copy[text.len] = 0;

    if (role == FC_ROLE_BANDWIDTH && parse_carrier(copy, number, unit))
        return true;

    *number = strtod(copy, &end);
    /* strtod also accepts hexadecimal numbers, "inf" and "nan". */
    bool is_decimal = strspn(copy, "0123456789+-.eE") >= (size_t)(end - copy);
    if (end == copy || !is_decimal || !isfinite(*number))
        return false;
    end += strspn(end, " ");
    *unit = *end ? fc_attribute_parse_unit(role, end) : 0;
    return !*end || *unit > 0;
}

bool fc_attribute_parse_number(struct fc_span text, double *number)
{
    double unit;
    return fc_attribute_parse_measure(FC_ROLE_UNUSED, text, number, &unit);
}

/* -- names ------------------------------------------------------------------------------------ */

void fc_attribute_snake_case(struct fc_span text, char *out, size_t size)
{
    size_t len = 0;
    bool after_separator = false, after_lower_case = false;
    for (size_t i = 0; i < text.len && len + 2 < size; i++) {
        uint8_t c = text.data[i];
        if (!fc_ascii_letter(c) && !fc_ascii_digit(c) && c < 0x80) {
            after_separator = true;
            continue;
        }
        if (len > 0 && (after_separator || (after_lower_case && fc_ascii_upper(c))))
            out[len++] = '_';
        out[len++] = (char)(fc_ascii_upper(c) ? c | 0x20 : c);
        after_lower_case = fc_ascii_letter(c) && !fc_ascii_upper(c);
        after_separator = false;
    }
    out[len] = 0;
}

/* Whether any word of the snake_case name `words` is in the list. */
static bool has_word(const char *words, const char *list)
{
    while (*words) {
        size_t len = strcspn(words, "_");
        if (is_in_list(fc_span(words, len), list))
            return true;
        words += len;
        if (*words == '_')
            words++;
    }
    return false;
}

/* Returns the size of the first unit that is a word of the snake_case name, such as the "ms" in
 * "avg_rtt_ms". Returns 0 if no word is a unit. */
static double find_unit_in_words(enum fc_role role, const char *words)
{
    while (*words) {
        char word[WORDS_SIZE];
        size_t len = strcspn(words, "_");
        snprintf(word, sizeof word, "%.*s", (int)len, words);
        words += len;
        if (*words == '_')
            words++;
        /* A single letter is a unit only at the end: "delay_s". */
        if ((len > 1 || !*words) && fc_attribute_parse_unit(role, word) > 0)
            return fc_attribute_parse_unit(role, word);
    }
    return 0;
}

static bool mentions_round_trip(const char *words)
{
    return has_word(words, "rtt rtts ping pings roundtrip ") || strstr(words, "round_trip");
}

void fc_attribute_infer_unit(struct fc_attribute *attribute, const char *text)
{
    char words[WORDS_SIZE];
    fc_attribute_snake_case(fc_span_str(text), words, sizeof words);
    if (attribute->unit == 0)
        attribute->unit = find_unit_in_words(attribute->role, words);
    attribute->round_trip |= mentions_round_trip(words);
}

/* Attribute names with a fixed meaning. `names` is a list for is_in_list. The other members are
 * copied to the attribute; see struct fc_attribute. */
static const struct known_names {
    enum fc_graph_element element;
    enum fc_role role;
    uint8_t rank;
    const char *names;
    double unit;
    bool lenient;
} known_names[] = {
    {FC_GRAPH_NODES, FC_ROLE_NAME, 0, "name "},
    {FC_GRAPH_NODES, FC_ROLE_NAME, 1, "label "},
    {FC_GRAPH_NODES, FC_ROLE_NAME, 2, "city "},
    {FC_GRAPH_NODES, FC_ROLE_ID, 0, "id "},
    {FC_GRAPH_NODES, FC_ROLE_COUNTRY, 0, "country "},
    {FC_GRAPH_NODES, FC_ROLE_COUNTRY, 1, "country_code countrycode country_name cc "},
    {FC_GRAPH_NODES, FC_ROLE_COUNTRY, 2, "geocode geocode_country "},
    {FC_GRAPH_NODES, FC_ROLE_HUB, 0, "hub "},
    {FC_GRAPH_NODES, FC_ROLE_LATITUDE, 0, "lat latitude "},
    {FC_GRAPH_NODES, FC_ROLE_LONGITUDE, 0, "lon lng long longitude "},
    {FC_GRAPH_EDGES, FC_ROLE_LATENCY, 0, "latency_us "},
    {FC_GRAPH_EDGES, FC_ROLE_LATENCY, 1, "latency_ms "},
    {FC_GRAPH_EDGES, FC_ROLE_LATENCY, 2, "latency delay ms us time_ms "},
    /* "column_3" is the name that an edge list's third column gets if there is no header. */
    {FC_GRAPH_EDGES, FC_ROLE_LATENCY, 9, "weight column_3 "},
    /* The Internet Topology Zoo gives a speed in up to three ways: in bits per second (unit 1), as
     * a number with a separate prefix, and as free text. The last two are read leniently. */
    {FC_GRAPH_EDGES, FC_ROLE_BANDWIDTH, 0, "bandwidth_bps link_speed_raw ", 1},
    {FC_GRAPH_EDGES, FC_ROLE_BANDWIDTH, 8, "link_speed ", 0, true},
    {FC_GRAPH_EDGES, FC_ROLE_BANDWIDTH, 9, "link_label ", 0, true},
    {FC_GRAPH_EDGES, FC_ROLE_SPEED_PREFIX, 0, "link_speed_units "},
    {FC_GRAPH_EDGES, FC_ROLE_IGNORED, 0, "id key "},
};

/* Classifies an edge attribute such as "avg_rtt_ms" or "Capacity (Gbps)" by the words in its name.
 * Its rank falls between the reliable names in known_names (0 to 2) and the last resorts (8 and 9).
 * A minimum or maximum ranks behind other statistics. */
static void classify_by_words(struct fc_attribute *attribute, const char *words)
{
    attribute->rank = has_word(words, "min max ") ? 6 : 4;
    /* These words describe a measure without being it, as in "rtt_stddev" or "speed_unit". */
    if (has_word(words, "jitter std stddev mdev var variance unit units cost loss "))
        return;
    if (has_word(words, "latency delay ") || mentions_round_trip(words))
        attribute->role = FC_ROLE_LATENCY;
    else if (has_word(words, "bandwidth capacity speed bw datarate "))
        attribute->role = FC_ROLE_BANDWIDTH;
    else if (has_word(words, "dist distance length km "))
        attribute->role = FC_ROLE_LENGTH;
    attribute->lenient = attribute->role == FC_ROLE_LENGTH;
}

/* Whether the user's choice names this attribute. The choice "3" also matches "column_3". */
static bool is_chosen(const char *words, const char *choice)
{
    char wanted[WORDS_SIZE];
    fc_attribute_snake_case(fc_span_str(choice), wanted, sizeof wanted);
    return strcmp(words, wanted) == 0 ||
           (strncmp(words, "column_", 7) == 0 && strcmp(words + 7, wanted) == 0);
}

void fc_attribute_classify(struct fc_attribute *attribute,
                           const struct fc_import_settings *settings)
{
    char words[WORDS_SIZE];
    const struct known_names *row = known_names;
    fc_attribute_snake_case(fc_span_str(attribute->name), words, sizeof words);
    attribute->role = FC_ROLE_UNUSED;

    /* Look the whole name up first, and fall back on its single words. */
    while (row < known_names + COUNT(known_names) &&
           !(row->element == attribute->element && is_in_list(fc_span_str(words), row->names)))
        row++;
    if (row < known_names + COUNT(known_names)) {
        attribute->role = row->role;
        attribute->rank = row->rank;
        attribute->unit = row->unit;
        attribute->lenient = row->lenient;
    } else if (attribute->element == FC_GRAPH_EDGES) {
        classify_by_words(attribute, words);
    }

    if (attribute->element != FC_GRAPH_EDGES)
        return;
    /* The attribute that the user chose takes the role, and all others lose it. */
    for (enum fc_role role = FC_ROLE_LATENCY; role <= FC_ROLE_BANDWIDTH; role++) {
        const char *choice = settings->attribute[role];
        if (choice && is_chosen(words, choice)) {
            if (attribute->role != role)
                attribute->unit = 0;
            attribute->role = role;
        } else if (choice && attribute->role == role) {
            attribute->role = FC_ROLE_UNUSED;
        }
    }

    /* Only the measures (latency, bandwidth and length) have units. */
    if (attribute->role <= FC_ROLE_LENGTH)
        fc_attribute_infer_unit(attribute, attribute->name);
}
