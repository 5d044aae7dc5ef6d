/* Encodings of the values that searches filter by. The index and the queries must encode them
 * alike. A value is stored in one of two ways (terms.h): as a filter item, which is a byte string
 * that documents are looked up by, or in a column, which holds one 32-bit number for each
 * document. */
#ifndef FC_STORE_INDEX_ANALYSER_FILTER_VALUES_H
#define FC_STORE_INDEX_ANALYSER_FILTER_VALUES_H

#include "store/index/analyser/terms.h"
#include "store/model/codes/bbox.h"
#include "store/model/description/offer_terms.h"
#include "store/model/description/service_status.h"
#include "store/model/price/charge.h"

/* The first byte of a filter item (tag FC_TAG_FILTER) is its kind. If the kind is an enum fc_facet,
 * the rest is an alternative name for a value of that facet. Otherwise the kind is one of these,
 * and the comment says what follows it. */
enum fc_filter_term {
    FC_FILTER_PLACE_WORD = 0x40, /* a word of a place's name */
    FC_FILTER_CURRENCY,          /* of the price: three capitals, FC_ANY_CURRENCY, or nothing */
    FC_FILTER_NAMED_PROVIDER,    /* the IRI of a provider whose name the document gives too */
    FC_FILTER_GAP,               /* between two periods: its first and last day, 32 bits each */
    FC_FILTER_KEYWORD,           /* a whole keyword, as it is written */
    FC_FILTER_ISSUER,            /* the hash of a credential's issuer */
    FC_FILTER_GAIA_X,            /* no value: the document is in the Loire or Tagus format */
    /* One of several areas: its four sides, 32 bits each. Without a value, it marks an entry that
     * has several areas. */
    FC_FILTER_AREA,
    FC_FILTER_SERVED,  /* a place where a service is offered, normalised as for the facet */
    FC_FILTER_NOT_YET, /* the lapse before the first certificate starts (struct fc_lapse) */
    FC_FILTER_ENDED,   /* a lapse after a certificate has ended */
    /* No value. Marks an entry that only supports others, such as an address, a price or a
     * label. */
    FC_FILTER_SUPPORTING,
    /* No value. Marks an entry that store/derived/offers must process, for example to follow its
     * links. */
    FC_FILTER_FOLLOW_UP,
    FC_FILTER_MONTHLY,       /* the rank of the monthly cost's currency, one byte */
    FC_FILTER_EARLIER_PRICE, /* see price_values.h */
    FC_FILTER_PRICE_ENDED,
    FC_FILTER_ATTRIBUTE, /* see machine_values.h for this and the next three */
    FC_FILTER_FLAVOUR,
    FC_FILTER_POINT,
    FC_FILTER_VARIANT_OF,
    FC_FILTER_ORIGIN, /* see origin_values.h for this and the next two */
    FC_FILTER_LIST,
    FC_FILTER_LIST_CHECK,
    /* No value. The entry states when it becomes valid. Otherwise FC_COLUMN_FROM may have the day
     * on which it was issued. */
    FC_FILTER_HAS_START,
    FC_FILTER_SERVICE_STATUS, /* of a size whose service is not active: one byte */
    FC_FILTER_STATED,         /* an enum fc_stated_mark, one byte */
    FC_FILTER_ACCESS,         /* an enum fc_access_mark, one byte (access_marks.h) */
};

/* What a service states or lacks, for the counts of those that a filter cannot judge. Each mark is
 * of the rarer case, so that it costs little. */
enum fc_stated_mark {
    FC_STATES_SIZE,
    FC_LACKS_POINT,
    FC_LACKS_SITE,
    FC_LACKS_JURISDICTION,
    /* Not all are known. Further terms add the code of each country that is. */
    FC_LACKS_SOME_SITE,
    FC_LACKS_SOME_JURISDICTION,
};

#define FC_ANY_CURRENCY "*" /* the currency of a free offer */

/* A box in the units of the columns for west, south, east and north. */
struct fc_column_box {
    uint32_t west, south, east, north;
};

struct fc_column_box fc_column_of_box(const struct fc_bbox *box);

struct fc_filter_item {
    size_t len;
    uint8_t bytes[1 + FC_INDEX_VALUE_BYTES];
};

/* Makes an FC_TAG_FILTER item. `value` has at most FC_INDEX_VALUE_BYTES. */
struct fc_filter_item fc_filter_item(unsigned kind, struct fc_span value);

/* Flips the sign bit, so that days sort as unsigned numbers; and back. */
static inline uint32_t fc_sortable_day(int32_t day)
{
    return (uint32_t)day ^ 0x80000000U;
}

static inline int32_t fc_day_of_sortable(uint32_t value)
{
    return (int32_t)(value ^ 0x80000000U);
}

/* A lapse is a time in which an entry has no valid certificate of a scheme, such as ISO 27001. */
struct fc_lapse {
    uint64_t scheme;     /* fc_lapse_scheme of the facet's normalised value */
    int32_t first, last; /* days since 1970; INT32_MIN and INT32_MAX if it is open */
};

/* Hashes a scheme's normalised name. */
uint64_t fc_lapse_scheme(struct fc_span value);

/* A lapse's item is its kind (1 byte), scheme (8), sort key (4) and last day (4). The first two are
 * its prefix. A lapse with an open start is of the kind FC_FILTER_NOT_YET and sorts by its last
 * day, descending. The others are FC_FILTER_ENDED and sort by their first day. */
enum { FC_LAPSE_PREFIX_BYTES = 9 };
struct fc_filter_item fc_lapse_item(const struct fc_lapse *lapse);

/* Decodes an item. Returns false if it is not a lapse. */
bool fc_lapse_read(struct fc_span item, struct fc_lapse *lapse);

/* Looks a text up in the facet's code list. Returns NULL if it is not there, or there is no
 * list. */
const struct fc_code *fc_facet_code(enum fc_facet facet, struct fc_span text);

/* Returns the part of a text that names the value. For most IRIs, that is the last segment. */
struct fc_span fc_facet_text(enum fc_facet facet, struct fc_span text);

/* A text that is too long for the index is cut, and ends in a hash of all of it so that it stays
 * distinct. Returns `text`, or the shortened text in `out`. */
struct fc_span fc_facet_shorten(struct fc_span text, char out[FC_INDEX_VALUE_BYTES]);

/* Column values. They sort as their arguments do, and are never 0. */
enum { FC_COLUMN_TURN = 360 * 1000 * 1000 };   /* 360 degrees */
uint32_t fc_column_of_degrees(double degrees); /* -180 to 540, in millionths */
uint32_t fc_column_of_price(double amount);    /* not negative; seven significant digits */

/* Returns a value that sorts by unit, then by currency, then by amount, and after
 * fc_column_of_price(0). Returns 0 if the unit or the currency cannot be sorted. */
uint32_t fc_column_of_price_order(enum fc_price_unit unit, const char *currency, double amount);

/* Returns the column for prices in this unit, or FC_COLUMN_PRICE if the unit has none of its
 * own. */
enum fc_column fc_column_of_unit(enum fc_price_unit unit);

static inline struct fc_filter_item fc_service_status_item(enum fc_service_status status)
{
    const uint8_t value = (uint8_t)status;
    return fc_filter_item(FC_FILTER_SERVICE_STATUS, fc_span(&value, sizeof value));
}

#endif
