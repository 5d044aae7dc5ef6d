/* Filters on an entry's description: licence, format, place, dates and the like. The keep_
 * functions narrow `docs` to those that match; the others add their matches to it.
 *
 * Named values are looked up as index terms. Dates and coordinates are stored in columns of
 * one number per document, and fc_run_narrow keeps the documents whose number is in a range. For an
 * entry with several periods or areas, the columns hold only their overall extent. Extra terms for
 * its gaps or single areas then refine the result. */
#include <string.h>

#include "store/index/analyser/filter_values.h"
#include "store/model/codes/schemes.h"
#include "store/search/parse/ranges.h"
#include "store/search/run/priv.h"

/* Adds the documents that claim, or are attested for, the certification scheme that `text` names.
 * Any spelling in the code list of schemes is recognised. Other texts match nothing. */
enum fc_err fc_run_label_scheme(struct fc_search_run *run, struct fc_span text,
                                struct fc_docs *docs)
{
    const struct fc_code *scheme = fc_scheme_find_exact(text);
    if (!scheme)
        return FC_OK;
    const enum fc_err err =
        fc_run_filter_term(run, FC_FACET_LABEL, fc_span_str(scheme->code), docs);
    if (err != FC_OK)
        return err;
    return fc_run_attested(run, FC_FACET_ATTESTED, text, docs);
}

/* Adds the documents with a valid certificate of this name, whether claimed or attested. An edition
 * or level that is not listed matches nothing. */
static enum fc_err add_certified(struct fc_search_run *run, struct fc_span text,
                                 struct fc_docs *docs)
{
    const struct fc_scheme_name scheme = fc_scheme_read(text);
    if (scheme.code && !scheme.is_exact)
        return FC_OK;
    struct fc_docs *valid = fc_docs_create();
    if (!valid)
        return FC_E_NOMEM;
    enum fc_err err = fc_run_named_value(run, FC_FACET_CERTIFIED, text, valid);
    if (err == FC_OK)
        err = fc_run_drop_lapsed(run, text, valid);
    if (err == FC_OK)
        fc_docs_or(docs, valid);
    fc_docs_destroy(valid);
    if (err != FC_OK)
        return err;
    return fc_run_attested(run, FC_FACET_ATTESTED, text, docs);
}

/* Keeps the documents whose place names contain every word of `text`. */
static enum fc_err keep_place_words(struct fc_search_run *run, struct fc_span text,
                                    struct fc_docs *docs)
{
    struct fc_word_reader reader = fc_word_reader(text);
    struct fc_word word;
    enum fc_err err = FC_OK;
    while (err == FC_OK && fc_word_next(&reader, &word)) {
        struct fc_docs *with_word = fc_docs_create();
        if (with_word)
            err = fc_run_filter_term(run, FC_FILTER_PLACE_WORD, fc_span(word.text, word.len),
                                     with_word);
        else
            err = FC_E_NOMEM;
        fc_docs_and(docs, with_word);
        fc_docs_destroy(with_word);
    }
    return err;
}

/* Whether a gap between an entry's periods contains the range whose first and last day are in
 * `ctx`. A gap is stored as its first and last day, in four big-endian bytes each. */
static bool gap_contains(struct fc_span gap, const void *ctx)
{
    const uint32_t *days = ctx;
    return gap.len == 8 && fc_get_be32(gap.data) <= days[0] && fc_get_be32(gap.data + 4) >= days[1];
}

/* Keeps the documents with a period that overlaps low..high: their overall span does, and the range
 * does not fall into one of their gaps. */
static enum fc_err keep_covering(struct fc_search_run *run, uint32_t low, uint32_t high,
                                 struct fc_docs *docs)
{
    struct fc_docs *gaps = fc_docs_create();
    if (!gaps)
        return FC_E_NOMEM;
    enum fc_err err = fc_run_narrow(run, FC_COLUMN_START, 0, high, docs);
    if (err == FC_OK)
        err = fc_run_narrow(run, FC_COLUMN_END, low, UINT32_MAX, docs);
    if (err == FC_OK)
        err = fc_run_tested_terms(run, FC_FILTER_GAP, gap_contains, (uint32_t[]){low, high}, gaps);
    fc_docs_minus(docs, gaps);
    fc_docs_destroy(gaps);
    return err;
}

/* Encodes days since 1970 as a column value. That is at least 1, because 0 means no value. */
static uint32_t column_of_day(int32_t day)
{
    int64_t value = (int64_t)day + FC_DAY_ZERO;
    return value < 1 ? 1 : (uint32_t)value;
}

/* Applies a date filter. The term has either a ready range of days, or a text that is parsed into
 * one. */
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
    /* FC_QUERY_TIME has no column in the table. It falls through only with a reversed range, which
     * matches nothing in any column. */
    if (term->field == FC_QUERY_TIME && low <= high)
        return keep_covering(run, column_of_day(low), column_of_day(high), docs);
    return fc_run_narrow(run, columns[term->field], column_of_day(low), column_of_day(high), docs);
}

/* Adds those of `candidates` whose longitudes overlap west..east. */
static enum fc_err add_overlapping(struct fc_search_run *run, const struct fc_docs *candidates,
                                   int64_t west, int64_t east, struct fc_docs *docs)
{
    /* Column values start at 1, so a range that was shifted below that overlaps nothing. */
    if (east < 1)
        return FC_OK;
    struct fc_docs *overlapping = fc_docs_copy(candidates);
    if (!overlapping)
        return FC_E_NOMEM;
    enum fc_err err =
        fc_run_narrow(run, FC_COLUMN_EAST, west < 0 ? 0 : (uint32_t)west, UINT32_MAX, overlapping);
    if (err == FC_OK)
        err = fc_run_narrow(run, FC_COLUMN_WEST, 0, (uint32_t)east, overlapping);
    fc_docs_or(docs, overlapping);
    fc_docs_destroy(overlapping);
    return err;
}

/* Whether an FC_FILTER_AREA value intersects the box in `ctx`. */
static bool area_intersects(struct fc_span area, const void *ctx)
{
    const struct fc_column_box *box = ctx;
    if (area.len != 4 * sizeof(uint32_t))
        return false;
    const uint32_t west = fc_get_be32(area.data), south = fc_get_be32(area.data + 4);
    const uint32_t east = fc_get_be32(area.data + 8), north = fc_get_be32(area.data + 12);
    if (south > box->north || north < box->south)
        return false;
    /* FC_COLUMN_TURN is 360 degrees. See keep_intersecting for why the box is shifted. */
    for (int64_t turn = -FC_COLUMN_TURN; turn <= FC_COLUMN_TURN; turn += FC_COLUMN_TURN)
        if (west <= box->east + turn && east >= box->west + turn)
            return true;
    return false;
}

/* Corrects the test by overall extent, for documents with several areas. A box over France lies
 * within the extent of a dataset on Portugal and Poland, but touches neither of its areas. This
 * removes such documents from `docs`. */
static enum fc_err keep_with_area(struct fc_search_run *run, const struct fc_column_box *box,
                                  struct fc_docs *docs)
{
    struct fc_docs *unconfirmed = fc_docs_create();
    if (!unconfirmed)
        return FC_E_NOMEM;
    struct fc_docs *intersecting = fc_docs_create();
    enum fc_err err = FC_E_NOMEM;
    /* The area term without a value marks the documents that have several areas. */
    if (intersecting)
        err = fc_run_filter_term(run, FC_FILTER_AREA, (struct fc_span){}, unconfirmed);
    fc_docs_and(unconfirmed, docs);
    if (err == FC_OK && fc_docs_count(unconfirmed) > 0)
        err = fc_run_tested_terms(run, FC_FILTER_AREA, area_intersects, box, intersecting);
    fc_docs_minus(unconfirmed, intersecting);
    fc_docs_minus(docs, unconfirmed);
    fc_docs_destroy(unconfirmed);
    fc_docs_destroy(intersecting);
    return err;
}

/* Keeps the documents whose area intersects the bounding box in `text`. A box that crosses the
 * antimeridian ends beyond 180 degrees, so the query's box is also tried 360 degrees
 * (FC_COLUMN_TURN) to either side. */
static enum fc_err keep_intersecting(struct fc_search_run *run, struct fc_span text,
                                     struct fc_docs *docs)
{
    struct fc_bbox degrees;
    if (!fc_range_bbox(text, &degrees))
        return FC_E_ARG;
    const struct fc_column_box box = fc_column_of_box(&degrees);
    struct fc_docs *found = fc_docs_create();
    enum fc_err err = FC_E_NOMEM;
    if (found)
        err = fc_run_narrow(run, FC_COLUMN_SOUTH, 0, box.north, docs);
    if (err == FC_OK)
        err = fc_run_narrow(run, FC_COLUMN_NORTH, box.south, UINT32_MAX, docs);
    for (int64_t turn = -FC_COLUMN_TURN; turn <= FC_COLUMN_TURN && err == FC_OK;
         turn += FC_COLUMN_TURN)
        err = add_overlapping(run, docs, box.west + turn, box.east + turn, found);
    fc_docs_and(docs, found);
    fc_docs_destroy(found);
    if (err != FC_OK)
        return err;
    return keep_with_area(run, &box, docs);
}

static enum fc_err keep_matching(struct fc_search_run *run, const struct fc_query_term *term,
                                 struct fc_docs *docs)
{
    const struct fc_span value = fc_run_value(run, term);
    if (term->field == FC_QUERY_PLACE) {
        if (!fc_query_has_word(value))
            return FC_E_ARG;
        return keep_place_words(run, value, docs);
    }
    if (term->field == FC_QUERY_BBOX)
        return keep_intersecting(run, value, docs);
    return keep_dated(run, term, docs);
}

/* Adapts the keep_ functions to callers that add matches: applies the term to a copy of all visible
 * documents (`run->seen`), and adds those that remain. */
static enum fc_err add_by_narrowing(struct fc_search_run *run, const struct fc_query_term *term,
                                    struct fc_docs *docs)
{
    struct fc_docs *kept = fc_docs_copy(run->seen);
    if (!kept)
        return FC_E_NOMEM;
    enum fc_err err = keep_matching(run, term, kept);
    fc_docs_or(docs, kept);
    fc_docs_destroy(kept);
    return err;
}

/* Adds the documents that have one value of a facet. The licence "open" stands for any open
 * licence. */
enum fc_err fc_run_filter_value(struct fc_search_run *run, enum fc_facet facet,
                                struct fc_span value, struct fc_docs *docs)
{
    if (facet == FC_FACET_LICENSE && fc_span_eq(value, fc_span_str("open")))
        return fc_run_named_value(run, FC_FACET_OPEN, fc_span_str("yes"), docs);
    if (facet == FC_FACET_PLACE || facet == FC_FACET_HOSTING || facet == FC_FACET_JURISDICTION)
        return fc_run_any_place(run, facet, value, docs);
    if (facet == FC_FACET_PRICE)
        return fc_run_price_class(run, value, docs);
    if (facet == FC_FACET_LIFECYCLE)
        return fc_run_lifecycle(run, value, docs);
    if (facet == FC_FACET_CERTIFIED)
        return add_certified(run, value, docs);
    if (fc_facet_is_attested(facet))
        return fc_run_attested(run, facet, value, docs);
    return fc_run_named_value(run, facet, value, docs);
}

static enum fc_err add_facet_matches(struct fc_search_run *run, const struct fc_query_term *term,
                                     struct fc_docs *docs)
{
    struct fc_span value = fc_run_value(run, term);
    enum fc_facet facet = fc_field_facet(term->field);
    if (facet == FC_FACET_PRICE)
        return fc_run_price_filter(run, term, docs);
    /* A "set" field asks that all of an entry's countries lie in the set that the term names. */
    if (fc_query_is_set(term->field))
        return fc_run_only_places(run, term, 1, docs);
    /* A place that was typed, rather than chosen, also matches by the words of its name. */
    bool by_words =
        (facet == FC_FACET_PLACE || facet == FC_FACET_HOSTING) && term->match == FC_QUERY_WORD;
    enum fc_err err = fc_run_filter_value(run, facet, value, docs);
    if (err == FC_OK && by_words)
        return add_by_narrowing(run, term, docs);
    return err;
}

typedef enum fc_err term_matcher(struct fc_search_run *run, const struct fc_query_term *term,
                                 struct fc_docs *docs);

#define FILTER(id, name, alias, description, syntax, matcher) [FC_QUERY_##id] = (matcher),
#define ATTRIBUTE(id, ...) [FC_QUERY_##id] = fc_run_machine_filter,
#define FACET(id, ...)     [FC_QUERY_##id] = add_facet_matches,

/* clang-format off */
static term_matcher *const matchers[FC_QUERY_FIELDS] = {
    FC_FIELD_TABLE(FILTER)
    FC_FILTER_DATE_TABLE(FILTER)
    FC_FILTER_VALUE_TABLE(FILTER, ATTRIBUTE)
    FC_FACET_TABLE(FACET)
};
/* clang-format on */

/* Adds the documents that match one filter term of a query. */
enum fc_err fc_run_filter(struct fc_search_run *run, const struct fc_query_term *term,
                          struct fc_docs *docs)
{
    if (!matchers[term->field])
        return FC_E_ARG;
    return matchers[term->field](run, term, docs);
}
