/* Filters on an entry's description: licence, format, place, dates, price and the like. */
#include <string.h>

#include "store/index/analyser/filter_values.h"
#include "store/model/document/country.h"
#include "store/search/parse/ranges.h"
#include "store/search/run/priv.h"

const char *fc_country_part(const char *code, size_t index)
{
    static const char members[][3] = {"AT", "BE", "BG", "CY", "CZ", "DE", "DK", "EE", "ES",
                                      "FI", "FR", "GR", "HR", "HU", "IE", "IT", "LT", "LU",
                                      "LV", "MT", "NL", "PL", "PT", "RO", "SE", "SI", "SK"};
    if (index == 0)
        return code;
    return strcmp(code, "EU") == 0 && index <= sizeof members / sizeof members[0]
               ? members[index - 1]
               : NULL;
}

static enum fc_err filter_docs(struct fc_search_run *run, unsigned kind, struct fc_span value,
                               struct fc_docs *docs)
{
    struct fc_filter_item item = fc_filter_item(kind, value);
    return fc_run_item(run, FC_TAG_FILTER, fc_span(item.bytes, item.len), docs);
}

static enum fc_err named_docs(struct fc_search_run *run, enum fc_facet facet, struct fc_span text,
                              struct fc_docs *docs)
{
    char key[FC_INDEX_VALUE_BYTES];
    struct fc_span value = fc_span(key, fc_index_facet_value(facet, text, key));
    if (value.len == 0)
        return FC_OK;
    enum fc_err err = fc_run_item(run, (uint8_t)(FC_TAG_FACET + facet), value, docs);
    return err == FC_OK ? filter_docs(run, facet, value, docs) : err;
}

/* A name may be both a country's and a town's. A region's code does not stand for its country. */
static enum fc_err place_docs(struct fc_search_run *run, enum fc_facet facet, struct fc_span text,
                              struct fc_docs *docs)
{
    struct fc_span name = fc_facet_text(facet, text);
    const char *country = name.len <= 3 ? fc_country_find(name) : fc_country_named(name), *part;
    enum fc_err err = named_docs(run, facet, text, docs);
    for (size_t i = 0; err == FC_OK && country && (part = fc_country_part(country, i)); i++)
        err = fc_run_item(run, (uint8_t)(FC_TAG_FACET + facet), fc_span_str(part), docs);
    return err;
}

/* The functions below keep those of `docs` that match. */

static enum fc_err keep_place_words(struct fc_search_run *run, struct fc_span text,
                                    struct fc_docs *docs)
{
    struct fc_word_reader reader = fc_word_reader(text);
    struct fc_word word;
    enum fc_err err = FC_OK;
    while (err == FC_OK && fc_word_next(&reader, &word)) {
        struct fc_docs *having = fc_docs_create();
        err = having ? filter_docs(run, FC_FILTER_PLACE_WORD, fc_span(word.text, word.len), having)
                     : FC_E_NOMEM;
        fc_docs_and(docs, having);
        fc_docs_destroy(having);
    }
    return err;
}

/* Adds the documents with a filter term of this kind whose value passes the test. */
static enum fc_err tested_docs(struct fc_search_run *run, uint8_t kind,
                               bool (*test)(struct fc_span value, const void *ctx), const void *ctx,
                               struct fc_docs *docs)
{
    enum fc_err err = FC_OK;
    for (uint32_t chunk = 0; chunk < run->chunks && err == FC_OK; chunk++) {
        struct fc_index_key from = fc_index_key_item(FC_TAG_FILTER, chunk, fc_span(&kind, 1));
        struct fc_kv_scan scan = fc_kv_scan_with(run->cursor, fc_index_span(&from));
        while (fc_kv_scan_next(&scan))
            if (test(fc_span(scan.key.data + from.len, scan.key.len - from.len), ctx))
                scan.err = fc_docs_unpack(docs, chunk, scan.value);
        err = fc_kv_scan_end(&scan);
    }
    for (uint32_t i = 0; i < run->pending_count; i++) {
        struct fc_span items = run->pending[i].terms.items, bytes;
        uint8_t tag;
        while (fc_terms_next(&items, &tag, &bytes))
            if (tag == FC_TAG_FILTER && bytes.len > 0 && bytes.data[0] == kind &&
                test(fc_span(bytes.data + 1, bytes.len - 1), ctx))
                fc_docs_add(docs, run->pending[i].doc);
    }
    return err;
}

static bool gap_contains(struct fc_span gap, const void *ctx)
{
    const uint32_t *days = ctx;
    return gap.len == 8 && fc_get_be32(gap.data) <= days[0] && fc_get_be32(gap.data + 4) >= days[1];
}

static enum fc_err keep_covering(struct fc_search_run *run, uint32_t low, uint32_t high,
                                 struct fc_docs *docs)
{
    struct fc_docs *gaps = fc_docs_create();
    enum fc_err err = gaps ? fc_run_narrow(run, FC_COLUMN_START, 0, high, docs) : FC_E_NOMEM;
    if (err == FC_OK)
        err = fc_run_narrow(run, FC_COLUMN_END, low, UINT32_MAX, docs);
    if (err == FC_OK)
        err = tested_docs(run, FC_FILTER_GAP, gap_contains, (uint32_t[]){low, high}, gaps);
    fc_docs_minus(docs, gaps);
    fc_docs_destroy(gaps);
    return err;
}

static uint32_t column_of_day(int32_t day)
{
    int64_t value = (int64_t)day + FC_DAY_ZERO;
    return value < 1 ? 1 : (uint32_t)value;
}

static enum fc_err keep_dated(struct fc_search_run *run, const struct fc_query_term *term,
                              struct fc_docs *docs)
{
    static const enum fc_column columns[FC_QUERY_FIELDS] = {
        [FC_QUERY_VALID_FROM] = FC_COLUMN_FROM,
        [FC_QUERY_VALID_UNTIL] = FC_COLUMN_UNTIL,
        [FC_QUERY_MODIFIED] = FC_COLUMN_MODIFIED,
        [FC_QUERY_ISSUED] = FC_COLUMN_ISSUED,
    };
    int32_t low = term->low, high = term->high;
    if (term->match != FC_QUERY_RANGE && !fc_range_days(fc_run_value(run, term), &low, &high))
        return FC_E_ARG;
    if (term->field == FC_QUERY_TIME && low <= high)
        return keep_covering(run, column_of_day(low), column_of_day(high), docs);
    return fc_run_narrow(run, columns[term->field], column_of_day(low), column_of_day(high), docs);
}

/* Adds those of `candidates` whose longitudes overlap west..east. */
static enum fc_err add_overlapping(struct fc_search_run *run, const struct fc_docs *candidates,
                                   int64_t west, int64_t east, struct fc_docs *docs)
{
    if (east < 1)
        return FC_OK;
    struct fc_docs *some = fc_docs_copy(candidates);
    enum fc_err err =
        some ? fc_run_narrow(run, FC_COLUMN_EAST, west < 0 ? 0 : (uint32_t)west, UINT32_MAX, some)
             : FC_E_NOMEM;
    if (err == FC_OK)
        err = fc_run_narrow(run, FC_COLUMN_WEST, 0, (uint32_t)east, some);
    fc_docs_or(docs, some);
    fc_docs_destroy(some);
    return err;
}

static bool area_intersects(struct fc_span area, const void *ctx)
{
    const struct fc_column_box *box = ctx;
    if (area.len != 16 || fc_get_be32(area.data + 4) > box->north ||
        fc_get_be32(area.data + 12) < box->south)
        return false;
    for (int64_t turn = -FC_COLUMN_TURN; turn <= FC_COLUMN_TURN; turn += FC_COLUMN_TURN)
        if (fc_get_be32(area.data) <= box->east + turn &&
            fc_get_be32(area.data + 8) >= box->west + turn)
            return true;
    return false;
}

/* Removes the documents that have the box only between their areas. */
static enum fc_err keep_with_area(struct fc_search_run *run, const struct fc_column_box *box,
                                  struct fc_docs *docs)
{
    struct fc_docs *doubtful = fc_docs_create(), *covering = fc_docs_create();
    enum fc_err err = doubtful && covering
                          ? filter_docs(run, FC_FILTER_AREA, (struct fc_span){0}, doubtful)
                          : FC_E_NOMEM;
    fc_docs_and(doubtful, docs);
    if (err == FC_OK && fc_docs_count(doubtful) > 0)
        err = tested_docs(run, FC_FILTER_AREA, area_intersects, box, covering);
    fc_docs_minus(doubtful, covering);
    fc_docs_minus(docs, doubtful);
    fc_docs_destroy(doubtful);
    fc_docs_destroy(covering);
    return err;
}

/* A box that crosses the antimeridian ends beyond 180 degrees, so the query is also tried a full
 * turn to either side. */
static enum fc_err keep_intersecting(struct fc_search_run *run, struct fc_span text,
                                     struct fc_docs *docs)
{
    struct fc_bbox degrees;
    if (!fc_range_bbox(text, &degrees))
        return FC_E_ARG;
    const struct fc_column_box box = fc_column_of_box(&degrees);
    struct fc_docs *found = fc_docs_create();
    enum fc_err err = found ? fc_run_narrow(run, FC_COLUMN_SOUTH, 0, box.north, docs) : FC_E_NOMEM;
    if (err == FC_OK)
        err = fc_run_narrow(run, FC_COLUMN_NORTH, box.south, UINT32_MAX, docs);
    for (int64_t turn = -FC_COLUMN_TURN; turn <= FC_COLUMN_TURN && err == FC_OK;
         turn += FC_COLUMN_TURN)
        err = add_overlapping(run, docs, box.west + turn, box.east + turn, found);
    fc_docs_and(docs, found);
    fc_docs_destroy(found);
    return err == FC_OK ? keep_with_area(run, &box, docs) : err;
}

/* Amounts are never converted. A range without a currency is in euros, and also takes the prices
 * that name none. What is free is so in every currency. */
static enum fc_err keep_priced(struct fc_search_run *run, const struct fc_price_range *range,
                               struct fc_docs *docs)
{
    struct fc_docs *comparable = fc_docs_create();
    if (!comparable)
        return FC_E_NOMEM;
    enum fc_err err =
        filter_docs(run, FC_FILTER_CURRENCY,
                    fc_span_str(range->currency[0] ? range->currency : "EUR"), comparable);
    if (err == FC_OK && !range->currency[0])
        err = filter_docs(run, FC_FILTER_CURRENCY, (struct fc_span){0}, comparable);
    if (err == FC_OK)
        err = named_docs(run, FC_FACET_PRICE, fc_span_str("free"), comparable);
    fc_docs_and(docs, comparable);
    fc_docs_destroy(comparable);
    return err == FC_OK ? fc_run_narrow(run, FC_COLUMN_PRICE, range->low, range->high, docs) : err;
}

static enum fc_err narrowed_docs(struct fc_search_run *run, const struct fc_query_term *term,
                                 struct fc_docs *docs)
{
    struct fc_span value = fc_run_value(run, term);
    struct fc_price_range range;
    struct fc_docs *kept = fc_docs_copy(run->seen);
    enum fc_err err;
    if (!kept)
        return FC_E_NOMEM;
    if (term->field == FC_QUERY_PLACE)
        err = fc_query_has_word(value) ? keep_place_words(run, value, kept) : FC_E_ARG;
    else if (term->field == FC_QUERY_BBOX)
        err = keep_intersecting(run, value, kept);
    else if (term->field == FC_QUERY_PRICE)
        err = fc_range_price_read(value, &range) ? keep_priced(run, &range, kept) : FC_E_ARG;
    else
        err = keep_dated(run, term, kept);
    fc_docs_or(docs, kept);
    fc_docs_destroy(kept);
    return err;
}

enum fc_err fc_run_filter_value(struct fc_search_run *run, enum fc_facet facet,
                                struct fc_span value, struct fc_docs *docs)
{
    if (facet == FC_FACET_LICENSE && fc_span_eq(value, fc_span_str("open")))
        return named_docs(run, FC_FACET_OPEN, fc_span_str("yes"), docs);
    return facet == FC_FACET_PLACE || facet == FC_FACET_HOSTING
               ? place_docs(run, facet, value, docs)
               : named_docs(run, facet, value, docs);
}

enum fc_err fc_run_filter(struct fc_search_run *run, const struct fc_query_term *term,
                          struct fc_docs *docs)
{
    struct fc_span value = fc_run_value(run, term);
    struct fc_price_range range;
    enum fc_facet facet = fc_field_facet(term->field);
    if ((unsigned)facet == FC_FACETS ||
        (facet == FC_FACET_PRICE && fc_range_price_read(value, &range)))
        return narrowed_docs(run, term, docs);
    bool words =
        (facet == FC_FACET_PLACE || facet == FC_FACET_HOSTING) && term->match == FC_QUERY_WORD;
    enum fc_err err = fc_run_filter_value(run, facet, value, docs);
    return err == FC_OK && words ? narrowed_docs(run, term, docs) : err;
}
