/* Normalises the values of documents, so that different spellings give the same index term.
 * analyser.h declares these functions. The two caches here are direct-mapped: a hash of the input
 * picks one slot, and a miss overwrites it. */
#include <string.h>

#include "store/index/analyser/analyser.h"
#include "store/index/analyser/filter_values.h"
#include "store/index/thesaurus/concepts.h"
#include "store/model/document/country.h"
#include "store/util/date.h"
#include "store/util/quick_hash.h"
#include "store/util/text/theme.h"

void fc_index_equal_term(struct fc_span value, uint8_t out[FC_INDEX_EQUAL_BYTES])
{
    char folded[FC_INDEX_EQUAL_TEXT_MAX];
    size_t len = fc_fold(value, folded, sizeof folded);
    struct fc_hash hash = fc_hash("fedcat.equal.1", fc_span(folded, len));
    out[0] = FC_TERM_EQUAL;
    memcpy(out + 1, hash.b, FC_INDEX_EQUAL_BYTES - 1);
}

void fc_equal_terms_get(struct fc_equal_terms *terms, struct fc_span value,
                        uint8_t out[FC_INDEX_EQUAL_BYTES])
{
    if (value.len == 0 || value.len > FC_EQUAL_INPUT_BYTES) {
        fc_index_equal_term(value, out);
        return;
    }
    struct fc_equal_term *slot = &terms->slots[fc_quick_hash(0, value) % FC_EQUAL_TERM_SLOTS];
    if (!fc_span_eq(fc_span(slot->input, slot->input_len), value)) {
        slot->input_len = (uint8_t)value.len;
        memcpy(slot->input, value.data, value.len);
        fc_index_equal_term(value, slot->term);
    }
    memcpy(out, slot->term, FC_INDEX_EQUAL_BYTES);
}

/* A text that is in the facet's code list becomes that code. Countries and EU themes are recognised
 * by name too. Anything else is folded: put in lower case, without accents. Countries are then
 * stored in capitals. */
size_t fc_index_facet_value(enum fc_facet facet, struct fc_span text,
                            char out[FC_INDEX_VALUE_BYTES])
{
    char shortened[FC_INDEX_VALUE_BYTES];
    const struct fc_code *listed = fc_facet_code(facet, text);
    const char *code = nullptr;
    if (listed) {
        size_t len = strnlen(listed->code, FC_INDEX_VALUE_BYTES);
        memcpy(out, listed->code, len);
        return len;
    }

    if (fc_facets[facet].form != FC_FACET_AS_FOLDED)
        text = fc_facet_text(facet, text);
    else if (facet == FC_FACET_COUNTRY)
        code = fc_country_find(text);
    else if (facet == FC_FACET_THEME && fc_concepts_may_name_value(text))
        code = fc_theme_find(text);
    size_t len = fc_fold(code ? fc_span_str(code) : fc_facet_shorten(text, shortened), out,
                         FC_INDEX_VALUE_BYTES);
    if (facet == FC_FACET_COUNTRY)
        for (size_t i = 0; i < len; i++)
            if (out[i] >= 'a' && out[i] <= 'z')
                out[i] = (char)(out[i] - 'a' + 'A');
    return len;
}

bool fc_index_day(struct fc_span text, int32_t *day)
{
    struct fc_date date;
    if (!fc_date_parse(text, FC_DATE_PREFIX, &date))
        return false;
    *day = fc_date_days((int32_t)date.year, (int32_t)date.month, (int32_t)date.day);
    return true;
}

size_t fc_facet_normalise_cached(struct fc_facet_values *values, enum fc_facet facet,
                                 struct fc_span text, char out[FC_INDEX_VALUE_BYTES])
{
    if (text.len == 0 || text.len > FC_FACET_INPUT_BYTES)
        return fc_index_facet_value(facet, text, out);
    struct fc_facet_value *slot = &values->slots[fc_quick_hash(facet, text) % FC_FACET_VALUE_SLOTS];
    if (slot->facet != (uint8_t)facet || slot->input_len != text.len ||
        memcmp(slot->input, text.data, text.len) != 0) {
        slot->facet = (uint8_t)facet;
        slot->input_len = (uint8_t)text.len;
        memcpy(slot->input, text.data, text.len);
        slot->len = (uint8_t)fc_index_facet_value(facet, text, slot->value);
    }
    memcpy(out, slot->value, FC_INDEX_VALUE_BYTES);
    return slot->len;
}
