/* Values of documents as the index keeps and compares them. */
#include <string.h>

#include "store/base/quick_hash.h"
#include "store/document/country.h"
#include "store/index/analyser/analyser.h"
#include "store/index/thesaurus/concepts.h"
#include "store/text/theme.h"

void fc_index_equal_term(struct fc_span value, uint8_t out[FC_INDEX_EQUAL_BYTES])
{
    char folded[FC_INDEX_EQUAL_TEXT_MAX];
    size_t len = fc_fold(value, folded, sizeof folded);
    struct fc_hash hash = fc_hash("fedcat.equal.1", fc_span(folded, len));
    out[0] = FC_TERM_EQUAL;
    memcpy(out + 1, hash.b, FC_INDEX_EQUAL_BYTES - 1);
}

size_t fc_index_facet_value(enum fc_facet facet, struct fc_span text,
                            char out[FC_INDEX_VALUE_BYTES])
{
    const char *code = NULL;
    if (facet == FC_FACET_COUNTRY)
        code = fc_country_find(text);
    else if (facet == FC_FACET_THEME && fc_may_be_named(text))
        code = fc_theme_find(text);
    size_t len = fc_fold(code ? fc_span_str(code) : text, out, FC_INDEX_VALUE_BYTES);
    if (facet == FC_FACET_COUNTRY)
        for (size_t i = 0; i < len; i++)
            if (out[i] >= 'a' && out[i] <= 'z')
                out[i] = (char)(out[i] & ~0x20);
    return len;
}

static bool digits(struct fc_span text, size_t at, size_t count, int32_t *value)
{
    *value = 0;
    for (size_t i = 0; i < count; i++) {
        if (at + i >= text.len || text.data[at + i] < '0' || text.data[at + i] > '9')
            return false;
        *value = *value * 10 + (text.data[at + i] - '0');
    }
    return true;
}

bool fc_index_day(struct fc_span text, int32_t *day)
{
    static const uint8_t lengths[] = {31, 29, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31};
    int32_t year, month, date;
    if (!digits(text, 0, 4, &year) || !digits(text, 5, 2, &month) || !digits(text, 8, 2, &date) ||
        text.data[4] != '-' || text.data[7] != '-' || month < 1 || month > 12 || date < 1 ||
        date > lengths[month - 1])
        return false;
    if (text.len > 10 && text.data[10] != 'T' && text.data[10] != 't' && text.data[10] != ' ')
        return false;
    /* Howard Hinnant, "chrono-Compatible Low-Level Date Algorithms". */
    year -= month <= 2;
    int32_t era = (year >= 0 ? year : year - 399) / 400, of_era = year - era * 400;
    int32_t of_year = (153 * (month + (month > 2 ? -3 : 9)) + 2) / 5 + date - 1;
    *day = era * 146097 + of_era * 365 + of_era / 4 - of_era / 100 + of_year - 719468;
    return true;
}

size_t fc_facet_values_get(struct fc_facet_values *values, enum fc_facet facet, struct fc_span text,
                           char out[FC_INDEX_VALUE_BYTES])
{
    if (text.len == 0 || text.len > FC_FACET_SAID_BYTES)
        return fc_index_facet_value(facet, text, out);
    struct fc_facet_value *known = &values->known[fc_quick_hash(facet, text) % FC_FACET_VALUES];
    if (known->facet != (uint8_t)facet || known->said_len != text.len ||
        memcmp(known->said, text.data, text.len) != 0) {
        known->facet = (uint8_t)facet;
        known->said_len = (uint8_t)text.len;
        memcpy(known->said, text.data, text.len);
        known->len = (uint8_t)fc_index_facet_value(facet, text, known->value);
    }
    memcpy(out, known->value, FC_INDEX_VALUE_BYTES);
    return known->len;
}
