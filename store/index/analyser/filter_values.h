/* Encodings of filter values, which the index and the queries share. */
#ifndef FC_STORE_INDEX_ANALYSER_FILTER_VALUES_H
#define FC_STORE_INDEX_ANALYSER_FILTER_VALUES_H

#include "store/index/analyser/terms.h"
#include "store/model/description/offer_terms.h"

/* The first byte of an FC_TAG_FILTER item is a facet, followed by another name for one of its
 * values, or one of these. */
enum fc_filter_term {
    FC_FILTER_PLACE_WORD = 0x40, /* a word of a place's name */
    FC_FILTER_CURRENCY,          /* of the price: three capitals, FC_ANY_CURRENCY, or nothing */
    FC_FILTER_NAMED_PROVIDER,    /* the IRI of a provider whose name the document gives too */
    FC_FILTER_GAP,               /* between two periods: its first and last day, 32 bits each */
    FC_FILTER_KEYWORD,           /* a whole keyword, as it is written */
    FC_FILTER_ISSUER,            /* the hash of a credential's issuer */
    FC_FILTER_GAIA_X,            /* no value: the document is in the Loire or Tagus format */
    FC_FILTER_AREA,    /* no value: it has several areas; else one's four sides, 32 bits each */
    FC_FILTER_SERVED,  /* a place that a service states, as a value of the facet */
    FC_FILTER_NOT_YET, /* these two are lapses */
    FC_FILTER_ENDED,
    FC_FILTER_SUPPORTING, /* no value: an address, a price, a label or the like */
    FC_FILTER_FOLLOW_UP,  /* no value: store/derived/offers has to read it */
};
#define FC_ANY_CURRENCY "*" /* of what is free */
/* A box in the units of the columns for west, south, east and north. */
struct fc_column_box {
    uint32_t west, south, east, north;
};
struct fc_column_box fc_column_of_box(const struct fc_bbox *box);
struct fc_filter_item {
    size_t len;
    uint8_t bytes[1 + FC_INDEX_VALUE_BYTES];
};
/* `value` has at most FC_INDEX_VALUE_BYTES. */
struct fc_filter_item fc_filter_item(unsigned kind, struct fc_span value);

/* A time in which an entry has no valid certificate of a scheme. */
struct fc_lapse {
    uint64_t scheme;     /* fc_lapse_scheme of the facet's normalised value */
    int32_t first, last; /* days since 1970; INT32_MIN and INT32_MAX if it is open */
};
uint64_t fc_lapse_scheme(struct fc_span value);
/* The items of a scheme share a prefix if both or neither have an open start. The former are sorted
 * by their last day, descending, and the latter by their first. */
enum { FC_LAPSE_PREFIX_BYTES = 9 };
struct fc_filter_item fc_lapse_item(const struct fc_lapse *lapse);
bool fc_lapse_read(struct fc_span item, struct fc_lapse *lapse); /* false: it is another term */

/* The entry of the facet's code list; NULL: it has no list, or the text is not in it. */
const struct fc_code *fc_facet_code(enum fc_facet facet, struct fc_span text);
/* The part of a text that names the value: of most IRIs, the last segment. */
struct fc_span fc_facet_text(enum fc_facet facet, struct fc_span text);
/* A text that is too long for the index is cut, and ends in a hash of all of it so that it stays
 * distinct. Returns `text`, or the shortened text in `out`. */
struct fc_span fc_facet_shorten(struct fc_span text, char out[FC_INDEX_VALUE_BYTES]);

/* Column values. They sort as their arguments do, and are never 0. */
enum { FC_COLUMN_TURN = 360 * 1000 * 1000 };   /* 360 degrees */
uint32_t fc_column_of_degrees(double degrees); /* -180 to 540, in millionths */
uint32_t fc_column_of_price(double amount);    /* not negative; seven significant digits */
/* Sorts by unit, then by currency, then by amount, and after fc_column_of_price(0). 0: the unit or
 * the currency is not among those that are sorted. */
uint32_t fc_column_of_price_order(enum fc_price_unit unit, const char *currency, double amount);
/* The column with the prices in one of the FC_PRICE_UNITS; else that of the main price. */
enum fc_column fc_column_of_unit(enum fc_price_unit unit);

#endif
