/* Filter terms: the facet values, dates and numbers that an entry is counted and filtered by. */

#include <stdlib.h>
#include <string.h>

#include "store/index/analyser/analyser.h"
#include "store/index/analyser/filter_values.h"
#include "store/model/codes/gazetteer.h"
#include "store/model/description/description.h"
#include "store/model/document/country.h"
#include "store/model/document/text.h"
#include "store/util/ascii.h"
#include "store/util/date.h"
#include "store/util/pack.h"
#include "store/util/url.h"

static bool add_value(struct fc_analyser *analyser, enum fc_facet facet, struct fc_span value)
{
    return fc_analyser_add_once(analyser, (uint8_t)(FC_TAG_FACET + facet), value);
}

static bool add_filter(struct fc_analyser *analyser, unsigned kind, struct fc_span value)
{
    struct fc_filter_item item = fc_filter_item(kind, value);
    return value.len > 0 &&
           fc_analyser_add_once(analyser, FC_TAG_FILTER, fc_span(item.bytes, item.len));
}

/* Another name that the entry is found by, but not counted under. Returns whether it was new. */
static bool add_alias(struct fc_analyser *analyser, enum fc_facet facet, struct fc_span text)
{
    char key[FC_INDEX_VALUE_BYTES];
    size_t len = fc_facet_values_get(&analyser->values, facet, text, key);
    return add_filter(analyser, facet, fc_span(key, len));
}

/* For the facets whose values are counted in folded form. */
static void add_folded(struct fc_analyser *analyser, enum fc_facet facet, const char *text)
{
    char value[FC_INDEX_VALUE_BYTES];
    if (!text)
        return;
    if (fc_iri_ok(text))
        text = fc_iri_local(text);
    size_t len = fc_facet_values_get(&analyser->values, facet, fc_span_str(text), value);
    add_value(analyser, facet, fc_span(value, len));
}

static void add_summarised(struct fc_analyser *analyser, enum fc_facet facet, char *const *texts,
                           uint32_t count)
{
    for (uint32_t i = 0; i < count; i++)
        add_folded(analyser, facet, texts[i]);
}

/* An entry that declares no language is in those of its titles. */
static void add_languages(struct fc_analyser *analyser, const struct fc_document *document)
{
    const struct fc_description *about = &document->about;
    add_folded(analyser, FC_FACET_LANGUAGE, document->language);
    for (uint32_t i = 0; i < about->languages.count; i++) {
        const struct fc_desc_value *value = &about->languages.items[i];
        add_folded(analyser, FC_FACET_LANGUAGE,
                   value->code ? value->code->code : fc_desc_value_name(value, NULL, NULL));
    }
    for (uint32_t i = 0; about->languages.count == 0 && i < about->titles.count; i++)
        add_folded(analyser, FC_FACET_LANGUAGE, about->titles.items[i].language);
}

static void add_place_words(struct fc_analyser *analyser, struct fc_span name)
{
    struct fc_word_reader reader = fc_word_reader(name);
    struct fc_word word;
    while (fc_word_next(&reader, &word))
        add_filter(analyser, FC_FILTER_PLACE_WORD, fc_span(word.text, word.len));
}

/* A name without a code is found in folded form and, if `counted`, counted as it is written. */
static void add_name(struct fc_analyser *analyser, enum fc_facet facet, const char *text,
                     bool counted)
{
    char shortened[FC_INDEX_VALUE_BYTES];
    struct fc_span whole = fc_span_str(text), name = fc_facet_text(facet, whole);
    struct fc_buf decoded = {0};
    bool is_url = name.len < whole.len;
    if (is_url && memchr(name.data, '%', name.len)) {
        enum fc_err err = fc_percent_decode(name, false, &decoded);
        analyser->terms.failed |= err == FC_E_NOMEM;
        if (err == FC_OK && fc_utf8_valid(fc_buf_span(&decoded))) {
            add_alias(analyser, facet, name);
            name = fc_buf_span(&decoded);
        }
    }
    if (add_alias(analyser, facet, name) && counted)
        add_value(analyser, facet, fc_facet_shorten(name, shortened));
    if (facet == FC_FACET_PLACE && !(is_url && memchr(name.data, '/', name.len)))
        add_place_words(analyser, name);
    fc_buf_finish(&decoded);
}

static void add_names(struct fc_analyser *analyser, enum fc_facet facet,
                      const struct fc_desc_value *value, const char *language, bool counted)
{
    const struct fc_desc_text *label = fc_desc_text_for(value->labels, NULL, language);
    if (label)
        add_name(analyser, facet, label->text, counted);
    for (uint32_t i = 0; i < value->labels.count; i++)
        if (&value->labels.items[i] != label)
            add_name(analyser, facet, value->labels.items[i].text, false);
    if (value->iri)
        add_name(analyser, facet, value->iri, counted && !label);
}

static void add_coded(struct fc_analyser *analyser, enum fc_facet facet,
                      struct fc_desc_values values, const char *language)
{
    bool closed = facet == FC_FACET_ACCESS || facet == FC_FACET_HVD;
    for (uint32_t i = 0; i < values.count; i++) {
        const struct fc_code *code = values.items[i].code;
        /* A high-value subcategory is counted under its category. */
        bool broader = facet == FC_FACET_HVD && code && code->family;
        if (code)
            add_value(analyser, facet, fc_span_str(broader ? code->family : code->code));
        else if (closed)
            add_value(analyser, facet, fc_span_str("other"));
        else
            add_names(analyser, facet, &values.items[i], language, true);
        if (code && code->family)
            add_alias(analyser, facet, fc_span_str(broader ? code->code : code->family));
    }
}

/* A file without any licence is not open, whatever the other files are. */
static void add_open(struct fc_analyser *analyser, const struct fc_description *about)
{
    uint32_t open = 0;
    for (uint32_t i = 0; i < about->licenses.count; i++)
        open += about->licenses.items[i].code && about->licenses.items[i].code->open;
    bool all = open == about->licenses.count;
    for (uint32_t i = 0; about->own_licenses.count == 0 && i < about->distribution_count; i++)
        all =
            all && (about->distributions[i].service || about->distributions[i].licenses.count > 0);
    if (about->licenses.count > 0)
        add_value(analyser, FC_FACET_OPEN, fc_span_str(all ? "yes" : open > 0 ? "partly" : "no"));
}

/* Adds a text that is a country's code; false: it is none. */
static bool add_country(struct fc_analyser *analyser, enum fc_facet facet, struct fc_span text)
{
    const char *code = text.len == 2 && fc_ascii_upper(text.data[0]) && fc_ascii_upper(text.data[1])
                           ? fc_country_find(text)
                           : NULL;
    if (code)
        add_value(analyser, facet, fc_span_str(code));
    return code != NULL;
}

/* A city or region counts for its country too, where its IRI tells which that is. */
static void add_known_place(struct fc_analyser *analyser, const char *iri)
{
    struct fc_gazetteer_place known = fc_gazetteer_find(iri);
    if (known.country)
        add_country(analyser, FC_FACET_PLACE, fc_span_str(known.country));
    if (known.name)
        add_name(analyser, FC_FACET_PLACE, known.name, false);
}

static void add_places(struct fc_analyser *analyser, const struct fc_description *about)
{
    for (uint32_t i = 0; i < about->places.count; i++) {
        const struct fc_desc_value *place = &about->places.items[i];
        struct fc_desc_value named = *place;
        bool is_country =
            place->labels.count > 0 &&
            add_country(analyser, FC_FACET_PLACE, fc_span_str(place->labels.items[0].text));
        if (is_country)
            named.labels = (struct fc_desc_texts){place->labels.items + 1, place->labels.count - 1};
        add_names(analyser, FC_FACET_PLACE, &named, about->language, !is_country);
        if (place->iri)
            add_known_place(analyser, place->iri);
    }
    for (uint32_t i = 0; i < about->hosting.count; i++)
        if (!add_country(analyser, FC_FACET_HOSTING, fc_span_str(about->hosting.items[i])))
            add_name(analyser, FC_FACET_HOSTING, about->hosting.items[i], true);
}

/* Range terms: an entry's dates, bounding box and price, as values of the index's columns. */

struct days { /* + FC_DAY_ZERO, both included */
    uint32_t first, last;
};

static bool read_date(const char *text, struct fc_date *date, struct days *days)
{
    if (!text || !fc_date_parse(fc_span_str(text), FC_DATE_ISO8601, date))
        return false;
    int32_t year = (int32_t)date->year;
    int32_t month = date->precision >= FC_DATE_MONTH ? (int32_t)date->month : 1;
    int32_t first =
        fc_date_days(year, month, date->precision >= FC_DATE_DAY ? (int32_t)date->day : 1);
    int32_t next = date->precision >= FC_DATE_DAY ? first + 1
                   : date->precision == FC_DATE_YEAR || month == 12
                       ? fc_date_days(year + 1, 1, 1)
                       : fc_date_days(year, month + 1, 1);
    *days = (struct days){(uint32_t)(first + FC_DAY_ZERO), (uint32_t)(next - 1 + FC_DAY_ZERO)};
    return true;
}

/* Filters take the day as the document writes it; the order is that of the instants. */
static void add_dates(struct fc_buf *terms, const struct fc_description *about)
{
    struct fc_date date;
    struct days days;
    if (read_date(about->issued, &date, &days))
        fc_terms_add_number(terms, FC_COLUMN_ISSUED, days.first);
    if (!read_date(about->modified, &date, &days))
        return;
    int64_t seconds = ((int64_t)days.first - FC_DAY_ZERO) * 86400;
    if (date.precision == FC_DATE_TIME) {
        int64_t zone = 3600 * (int64_t)date.zone_hours + 60 * (int64_t)date.zone_minutes;
        seconds += 3600 * date.hour + 60 * date.minute + date.second;
        seconds -= date.zone == '+' ? zone : date.zone == '-' ? -zone : 0;
    }
    seconds = seconds < 1 ? 1 : seconds > UINT32_MAX - 1 ? UINT32_MAX - 1 : seconds;
    fc_terms_add_number(terms, FC_COLUMN_MODIFIED, days.first);
    fc_terms_add_number(terms, FC_COLUMN_MODIFIED_AT, (uint32_t)seconds);
}

static bool read_period(const struct fc_desc_period *period, struct days *out)
{
    struct fc_date date;
    struct days start = {1, 1}, end = {UINT32_MAX - 1, UINT32_MAX - 1};
    bool starts = read_date(period->start, &date, &start);
    bool ends = read_date(period->end, &date, &end);
    *out = start.first <= end.last ? (struct days){start.first, end.last}
                                   : (struct days){end.first, start.last};
    return starts || ends;
}

static int compare_days(const void *a, const void *b)
{
    const struct days *left = a, *right = b;
    return (left->first > right->first) - (left->first < right->first);
}

/* The columns hold the span of all periods. The few entries with gaps have a term for each. */
static void add_periods(struct fc_buf *terms, const struct fc_description *about)
{
    struct days one;
    struct days *list = about->period_count > 1 ? calloc(about->period_count, sizeof *list) : &one;
    size_t count = 0;
    terms->failed |= !list;
    for (uint32_t i = 0; list && i < about->period_count; i++)
        count += read_period(&about->periods[i], &list[count]);
    if (count > 1)
        qsort(list, count, sizeof *list, compare_days);
    uint32_t last = 0;
    for (size_t i = 0; i < count; i++) {
        uint8_t gap[9] = {FC_FILTER_GAP};
        if (i > 0 && list[i].first > last + 1) {
            fc_put_be32(gap + 1, last + 1);
            fc_put_be32(gap + 5, list[i].first - 1);
            fc_terms_add_item(terms, FC_TAG_FILTER, gap, sizeof gap);
        }
        last = list[i].last > last ? list[i].last : last;
    }
    if (count > 0) {
        fc_terms_add_number(terms, FC_COLUMN_START, list[0].first);
        fc_terms_add_number(terms, FC_COLUMN_END, last);
    }
    if (list != &one)
        free(list);
}

/* The columns hold the box around all areas. The few entries with several have a term for each. */
static void add_areas(struct fc_analyser *analyser, const struct fc_description *about)
{
    static const uint8_t several = FC_FILTER_AREA;
    struct fc_buf *terms = &analyser->terms;
    struct fc_column_box box = fc_column_of_box(about->bbox);
    fc_terms_add_number(terms, FC_COLUMN_WEST, box.west);
    fc_terms_add_number(terms, FC_COLUMN_SOUTH, box.south);
    fc_terms_add_number(terms, FC_COLUMN_EAST, box.east);
    fc_terms_add_number(terms, FC_COLUMN_NORTH, box.north);
    if (about->area_count == 1)
        return;
    fc_terms_add_item(terms, FC_TAG_FILTER, &several, 1);
    for (uint32_t i = 0; i < about->area_count; i++) {
        uint8_t sides[16];
        box = fc_column_of_box(&about->areas[i]);
        fc_put_be32(sides, box.west);
        fc_put_be32(sides + 4, box.south);
        fc_put_be32(sides + 8, box.east);
        fc_put_be32(sides + 12, box.north);
        add_filter(analyser, FC_FILTER_AREA, fc_span(sides, sizeof sides));
    }
}

/* False if the description gives no price as a number. What is free costs 0. */
static bool range_price(const struct fc_description *about, double *amount)
{
    if (about->price.amount && fc_decimal_read(fc_span_str(about->price.amount), amount))
        return *amount >= 0;
    *amount = 0;
    return about->free == FC_DESC_YES;
}

static void terms_add_price(struct fc_buf *terms, const struct fc_description *about)
{
    double amount;
    if (!range_price(about, &amount))
        return;
    const char *currency = about->price.currency ? about->price.currency : "";
    struct fc_filter_item item =
        fc_filter_item(FC_FILTER_CURRENCY, fc_span(currency, strnlen(currency, 4)));
    for (size_t i = 1; i < item.len; i++)
        if (item.bytes[i] >= 'a' && item.bytes[i] <= 'z')
            item.bytes[i] &= (uint8_t)~0x20;
    fc_terms_add_number(terms, FC_COLUMN_PRICE, fc_column_of_price(amount));
    if (amount > 0)
        fc_terms_add_item(terms, FC_TAG_FILTER, item.bytes, item.len);
}

static void add_price(struct fc_analyser *analyser, const struct fc_description *about)
{
    double amount;
    bool priced = range_price(about, &amount);
    if (priced || about->free == FC_DESC_NO)
        add_value(analyser, FC_FACET_PRICE, fc_span_str(priced && amount <= 0 ? "free" : "paid"));
}

/* Lets facet counts find a provider's name without reading documents that have none. */
static void add_named_provider(struct fc_analyser *analyser, const struct fc_document *document)
{
    char shortened[FC_INDEX_VALUE_BYTES];
    if (document->provider && document->provider_name)
        add_filter(analyser, FC_FILTER_NAMED_PROVIDER,
                   fc_facet_shorten(fc_span_str(document->provider), shortened));
}

static void add_keywords(struct fc_analyser *analyser, struct fc_desc_texts keywords)
{
    char shortened[FC_INDEX_VALUE_BYTES];
    for (uint32_t i = 0; i < keywords.count; i++)
        add_filter(analyser, FC_FILTER_KEYWORD,
                   fc_facet_shorten(fc_span_str(keywords.items[i].text), shortened));
}

void fc_filter_terms_add(struct fc_analyser *analyser, const struct fc_document *document)
{
    const struct fc_description *about = &document->about;
    add_folded(analyser, FC_FACET_KIND, document->kind);
    add_folded(analyser, FC_FACET_COUNTRY, document->country);
    add_summarised(analyser, FC_FACET_THEME, document->themes, document->theme_count);
    add_summarised(analyser, FC_FACET_LABEL, document->labels, document->label_count);
    add_named_provider(analyser, document);
    add_keywords(analyser, about->keywords);
    add_languages(analyser, document);
    add_coded(analyser, FC_FACET_LICENSE, about->licenses, about->language);
    add_open(analyser, about);
    add_coded(analyser, FC_FACET_FORMAT, about->formats, about->language);
    add_coded(analyser, FC_FACET_ACCESS, about->access_rights, about->language);
    add_coded(analyser, FC_FACET_LEGISLATION, about->legislation, about->language);
    add_coded(analyser, FC_FACET_HVD, about->hvd_categories, about->language);
    add_places(analyser, about);
    add_price(analyser, about);
    add_dates(&analyser->terms, about);
    add_periods(&analyser->terms, about);
    if (about->bbox)
        add_areas(analyser, about);
    terms_add_price(&analyser->terms, about);
}
