#include "store/index/analyser/facet_terms.h"

#include <string.h>

#include "store/util/pack.h"
#include "store/util/url.h"

bool fc_terms_add_value(struct fc_analyser *analyser, enum fc_facet facet, struct fc_span value)
{
    return fc_analyser_add_once(analyser, (uint8_t)(FC_TAG_FACET + facet), value);
}

bool fc_terms_add_filter(struct fc_analyser *analyser, unsigned kind, struct fc_span value)
{
    struct fc_filter_item item = fc_filter_item(kind, value);
    return value.len > 0 &&
           fc_analyser_add_once(analyser, FC_TAG_FILTER, fc_span(item.bytes, item.len));
}

bool fc_terms_add_alias(struct fc_analyser *analyser, enum fc_facet facet, struct fc_span text)
{
    char key[FC_INDEX_VALUE_BYTES];
    size_t len = fc_facet_normalise_cached(&analyser->values, facet, text, key);
    return fc_terms_add_filter(analyser, facet, fc_span(key, len));
}

static void add_place_words(struct fc_analyser *analyser, struct fc_span name)
{
    struct fc_word_reader reader = fc_word_reader(name);
    struct fc_word word;
    while (fc_word_next(&reader, &word))
        fc_terms_add_filter(analyser, FC_FILTER_PLACE_WORD, fc_span(word.text, word.len));
}

void fc_terms_add_name(struct fc_analyser *analyser, enum fc_facet facet, const char *text,
                       bool counted)
{
    char shortened[FC_INDEX_VALUE_BYTES];
    struct fc_span full_text = fc_span_str(text), name = fc_facet_text(facet, full_text);
    struct fc_buf decoded = {};
    /* fc_facet_text cuts a URL down to the part that names the value, and leaves other texts alone,
     * so a shorter result means a URL. A URL with percent escapes is indexed in both its encoded
     * and its decoded form. */
    bool is_url = name.len < full_text.len;
    if (is_url && memchr(name.data, '%', name.len)) {
        enum fc_err err = fc_percent_decode(name, false, &decoded);
        analyser->terms.failed |= err == FC_E_NOMEM;
        if (err == FC_OK && fc_utf8_valid(fc_buf_span(&decoded))) {
            fc_terms_add_alias(analyser, facet, name);
            name = fc_buf_span(&decoded);
        }
    }

    /* Count the name only if its folded form is new, so that two spellings count once. */
    if (fc_terms_add_alias(analyser, facet, name) && counted)
        fc_terms_add_value(analyser, facet, fc_facet_shorten(name, shortened));

    /* A place is also found by each word of its name, unless that name is still a host and a
     * path. */
    const bool is_url_path = is_url && memchr(name.data, '/', name.len);
    if (facet == FC_FACET_PLACE && !is_url_path)
        add_place_words(analyser, name);
    fc_buf_finish(&decoded);
}

void fc_terms_add_names(struct fc_analyser *analyser, enum fc_facet facet,
                        const struct fc_desc_value *value, const char *language, bool counted)
{
    const struct fc_desc_text *label = fc_desc_text_for(value->labels, nullptr, language);
    if (label)
        fc_terms_add_name(analyser, facet, label->text, counted);
    for (uint32_t i = 0; i < value->labels.count; i++)
        if (&value->labels.items[i] != label)
            fc_terms_add_name(analyser, facet, value->labels.items[i].text, false);
    if (value->iri)
        fc_terms_add_name(analyser, facet, value->iri, counted && !label);
}
