#include "store/index/analyser/filter_values.h"

#include <assert.h>
#include <float.h>
#include <string.h>

#include "store/index/analyser/analyser.h"
#include "store/util/ascii.h"
#include "store/util/crypto.h"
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
    static const struct {
        bool coded;
        enum fc_code_list list;
    } lists[FC_FACETS] = {
        [FC_FACET_LANGUAGE] = {true, FC_CODES_LANGUAGE},
        [FC_FACET_LICENSE] = {true, FC_CODES_LICENSE},
        [FC_FACET_FORMAT] = {true, FC_CODES_FORMAT},
        [FC_FACET_ACCESS] = {true, FC_CODES_ACCESS},
        [FC_FACET_LEGISLATION] = {true, FC_CODES_LEGISLATION},
        [FC_FACET_HVD] = {true, FC_CODES_HVD_CATEGORY},
    };
    return lists[facet].coded ? fc_code_find(lists[facet].list, text) : NULL;
}

static struct fc_span without(struct fc_span text, const char *prefix)
{
    size_t len = fc_span_begins(text, fc_span_str(prefix)) ? strlen(prefix) : 0;
    return len > 0 ? fc_span(text.data + len, text.len - len) : text;
}

/* The last segment of a licence's or an act's URL says little, and so does a gazetteer's number. */
struct fc_span fc_facet_text(enum fc_facet facet, struct fc_span text)
{
    struct fc_span rest = without(without(text, "http://"), "https://");
    if (rest.len == text.len || rest.len == 0)
        return text;
    rest = without(rest, "www.");
    while (rest.len > 1 && rest.data[rest.len - 1] == '/')
        rest.len--;
    if (facet == FC_FACET_LICENSE || facet == FC_FACET_LEGISLATION)
        return rest;
    size_t start = rest.len;
    bool named = false;
    for (; start > 0 && rest.data[start - 1] != '/' && rest.data[start - 1] != '#'; start--)
        named = named || fc_ascii_letter((char)rest.data[start - 1]);
    return named ? fc_span(rest.data + start, rest.len - start) : rest;
}

struct fc_span fc_facet_shorten(struct fc_span text, char out[FC_INDEX_VALUE_BYTES])
{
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

/* Appends the digits at `*at` to `*value`; returns how many there were. */
static int read_digits(struct fc_span text, size_t *at, double *value)
{
    enum { DIGITS = 40 };
    int count = 0;
    for (; *at < text.len && count < DIGITS && text.data[*at] >= '0' && text.data[*at] <= '9';
         count++)
        *value = 10 * *value + (text.data[(*at)++] - '0');
    return count;
}

static bool skip(struct fc_span text, size_t *at, char c)
{
    bool there = *at < text.len && text.data[*at] == (uint8_t)c;
    *at += there;
    return there;
}

bool fc_decimal_read(struct fc_span text, double *out)
{
    enum { EXPONENT = 40 };
    size_t at = 0;
    double value = 0, exponent = 0, scale = 1;
    bool negative = skip(text, &at, '-');
    int digits = read_digits(text, &at, &value);
    int decimals = skip(text, &at, '.') ? read_digits(text, &at, &value) : 0;
    if (skip(text, &at, 'e') || skip(text, &at, 'E')) {
        bool small = !skip(text, &at, '+') && skip(text, &at, '-');
        if (read_digits(text, &at, &exponent) == 0 || exponent > EXPONENT)
            return false;
        exponent = small ? -exponent : exponent;
    }
    int shift = (int)exponent - decimals;
    for (int i = 0; i < shift || i < -shift; i++)
        scale *= 10;
    value = shift < 0 ? value / scale : value * scale;
    *out = negative ? -value : value;
    return digits + decimals > 0 && at == text.len;
}

uint32_t fc_column_of_degrees(double degrees)
{
    return (uint32_t)((degrees + 180) * (FC_COLUMN_TURN / 360.0) + 1.5);
}

/* The bits of floating-point numbers that are not negative sort as the numbers do. */
uint32_t fc_column_of_price(double amount)
{
    float value = amount > FLT_MAX ? FLT_MAX : amount > 0 ? (float)amount : 0;
    uint32_t bits;
    memcpy(&bits, &value, sizeof bits);
    return bits + 1;
}

struct fc_column_box fc_column_of_box(const struct fc_bbox *box)
{
    return (struct fc_column_box){fc_column_of_degrees(box->west), fc_column_of_degrees(box->south),
                                  fc_column_of_degrees(box->east) +
                                      (box->west > box->east ? FC_COLUMN_TURN : 0),
                                  fc_column_of_degrees(box->north)};
}
