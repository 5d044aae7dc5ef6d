#include "store/index/analyser/filter_values.h"

#include <assert.h>
#include <float.h>
#include <string.h>

#include "store/index/analyser/analyser.h"
#include "store/model/price/currency.h"
#include "store/util/ascii.h"
#include "store/util/crypto.h"
#include "store/util/pack.h"
#include "store/util/quick_hash.h"
#include "store/util/text.h"

struct fc_filter_item fc_filter_item(unsigned kind, struct fc_span value)
{
    struct fc_filter_item item = {.len = 1 + value.len, .bytes = {(uint8_t)kind}};
    assert(value.len <= FC_INDEX_VALUE_BYTES);
    if (value.len > 0)
        memcpy(item.bytes + 1, value.data, value.len);
    return item;
}

const struct fc_code *fc_facet_code(enum fc_facet facet, struct fc_span text)
{
    const struct fc_facet_definition *definition = &fc_facets[facet];
    return definition->has_codes ? fc_code_find(definition->codes, text) : nullptr;
}

uint64_t fc_lapse_scheme(struct fc_span value)
{
    return fc_fnv(FC_FNV_BASIS, value);
}

struct fc_filter_item fc_lapse_item(const struct fc_lapse *lapse)
{
    uint8_t bytes[16];
    const bool not_yet = lapse->first == INT32_MIN;
    fc_put_be64(bytes, lapse->scheme);
    /* Inverting the bits of the last day makes the FC_FILTER_NOT_YET lapses sort in descending
     * order. */
    fc_put_be32(bytes + 8, not_yet ? ~fc_sortable_day(lapse->last) : fc_sortable_day(lapse->first));
    fc_put_be32(bytes + 12, fc_sortable_day(lapse->last));
    return fc_filter_item(not_yet ? FC_FILTER_NOT_YET : FC_FILTER_ENDED,
                          fc_span(bytes, sizeof bytes));
}

bool fc_lapse_read(struct fc_span item, struct fc_lapse *lapse)
{
    enum { SCHEME_AT = 1, SORT_KEY_AT = FC_LAPSE_PREFIX_BYTES, LAST_AT = 13, ITEM_BYTES = 17 };
    if (item.len != ITEM_BYTES)
        return false;
    const uint8_t kind = item.data[0];
    if (kind != FC_FILTER_NOT_YET && kind != FC_FILTER_ENDED)
        return false;
    lapse->scheme = fc_get_be64(item.data + SCHEME_AT);
    lapse->first = kind == FC_FILTER_ENDED
                       ? fc_day_of_sortable(fc_get_be32(item.data + SORT_KEY_AT))
                       : INT32_MIN;
    lapse->last = fc_day_of_sortable(fc_get_be32(item.data + LAST_AT));
    return true;
}

static struct fc_span strip_prefix(struct fc_span text, const char *prefix)
{
    size_t len = fc_span_begins(text, fc_span_str(prefix)) ? strlen(prefix) : 0;
    return len > 0 ? fc_span(text.data + len, text.len - len) : text;
}

/* Reduces an HTTP URL to its last segment, and leaves other texts unchanged. In two cases the last
 * segment is not enough to identify the value, so the host and path are kept: for licences and
 * legislation, and if the segment has no letter, as in "geonames.org/2950159". */
struct fc_span fc_facet_text(enum fc_facet facet, struct fc_span text)
{
    struct fc_span rest = strip_prefix(strip_prefix(text, "http://"), "https://");
    if (rest.len == text.len || rest.len == 0)
        return text;
    rest = strip_prefix(rest, "www.");
    while (rest.len > 1 && rest.data[rest.len - 1] == '/')
        rest.len--;
    if (facet == FC_FACET_LICENSE || facet == FC_FACET_LEGISLATION)
        return rest;

    size_t start = rest.len;
    bool has_letter = false;
    for (; start > 0 && rest.data[start - 1] != '/' && rest.data[start - 1] != '#'; start--)
        has_letter = has_letter || fc_ascii_letter((char)rest.data[start - 1]);
    return has_letter ? fc_span(rest.data + start, rest.len - start) : rest;
}

struct fc_span fc_facet_shorten(struct fc_span text, char out[FC_INDEX_VALUE_BYTES])
{
    /* The result is the start of the text, '~' and the hash in hexadecimal. One byte is left for
     * fc_hex's terminator. */
    enum { HASH_BYTES = 6, KEPT_BYTES = FC_INDEX_VALUE_BYTES - 2 * HASH_BYTES - 2 };
    char folded[FC_INDEX_EQUAL_TEXT_MAX];
    if (text.len <= FC_INDEX_VALUE_BYTES)
        return text;
    struct fc_hash hash =
        fc_hash("fedcat.facet.1", fc_span(folded, fc_fold(text, folded, sizeof folded)));
    size_t len = fc_utf8_fit(text, KEPT_BYTES);
    memcpy(out, text.data, len);
    out[len++] = '~';
    fc_hex(hash.b, HASH_BYTES, out + len);
    return fc_span(out, len + (size_t)2 * HASH_BYTES);
}

uint32_t fc_column_of_degrees(double degrees)
{
    /* Adds 0.5 to round, and 1 because 0 means "not specified". */
    return (uint32_t)((degrees + 180) * (FC_COLUMN_TURN / 360.0) + 1.5);
}

/* Uses the bit pattern of the amount as a float, because floats that are not negative sort as their
 * bits do. 1 is added because 0 means "not specified". */
uint32_t fc_column_of_price(double amount)
{
    float value = 0;
    if (amount > FLT_MAX)
        value = FLT_MAX;
    else if (amount > 0)
        value = (float)amount;
    uint32_t bits;
    memcpy(&bits, &value, sizeof bits);
    return bits + 1;
}

/* Packs a price into one number that sorts by unit, then by currency, then by amount. Prices are
 * never converted, so this keeps together those that can be compared. */
uint32_t fc_column_of_price_order(enum fc_price_unit unit, const char *currency, double amount)
{
    enum { AMOUNT_BITS = 24, CURRENCY_BITS = 5 };
    const unsigned rank = fc_currency_rank(currency);
    if ((rank == 0 && currency[0]) || unit == FC_PER_OTHER)
        return 0;
    /* Prices without a currency follow those in euros, whose rank is 1. */
    const uint32_t position = rank <= 1 ? 1 - rank : rank;
    /* Bits 31-29 hold the unit plus 1, so that free offers sort first. Bits 28-24 hold the
     * currency's position. Bits 23-0 hold the top 24 of the amount's 31 bits. */
    const uint32_t group = ((uint32_t)unit + 1) << CURRENCY_BITS | position;
    return group << AMOUNT_BITS | fc_column_of_price(amount) >> (31 - AMOUNT_BITS);
}

enum fc_column fc_column_of_unit(enum fc_price_unit unit)
{
    static_assert(FC_COLUMN_PER_MONTH + FC_PRICE_UNITS == FC_COLUMN_PRICE_ORDER,
                  "a column for each unit");
    return (unsigned)unit < FC_PRICE_UNITS ? (enum fc_column)(FC_COLUMN_PER_MONTH + (unsigned)unit)
                                           : FC_COLUMN_PRICE;
}

struct fc_column_box fc_column_of_box(const struct fc_bbox *box)
{
    const bool crosses_antimeridian = box->west > box->east;
    return (struct fc_column_box){
        .west = fc_column_of_degrees(box->west),
        .south = fc_column_of_degrees(box->south),
        .east = fc_column_of_degrees(box->east) + (crosses_antimeridian ? FC_COLUMN_TURN : 0),
        .north = fc_column_of_degrees(box->north),
    };
}
