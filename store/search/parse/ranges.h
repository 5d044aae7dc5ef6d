/* Parsers for the values of range filters: dates, prices and bounding boxes. A range is a value, a
 * value after <, <=, > or >=, or "a..b" with at least one of its ends. Each parser returns false if
 * the text is invalid. */
#ifndef FC_STORE_SEARCH_PARSE_RANGES_H
#define FC_STORE_SEARCH_PARSE_RANGES_H

#include "store/model/codes/bbox.h"
#include "store/model/price/unit.h"

struct fc_range_ends { /* an empty end is open */
    struct fc_span low, high;
    bool exclusive; /* the operator is < or > */
};

bool fc_range_split(struct fc_span text, struct fc_range_ends *out);

/* Give the lowest whole number that a lower bound admits, and the highest that an upper one does.
 * They allow for the error of binary fractions: 19.99 * 100 is slightly less than 1999. */
double fc_range_lowest_whole(double low, bool is_excluded);
double fc_range_highest_whole(double high, bool is_excluded);

/* The open ends of a range of days. */
enum { FC_DAYS_BEFORE_ALL = INT32_MIN / 2, FC_DAYS_AFTER_ALL = INT32_MAX / 2 };

/* Gives days since 1970-01-01, inclusive. A reversed range is not an error: `low` is then above
 * `high`. */
bool fc_range_days(struct fc_span text, int32_t *low, int32_t *high);

struct fc_price_range {
    /* The inclusive bounds, encoded by fc_column_of_price as integers that sort like the prices. */
    uint32_t low, high;
    char currency[4];        /* ISO 4217, or empty if none is given */
    enum fc_price_unit unit; /* FC_PER_NOTHING if none is given */
};

/* Parses "<100EUR", "10..50CHF/month" or "€9.99". A range with two currencies is invalid, as is a
 * reversed one. */
bool fc_range_price_read(struct fc_span text, struct fc_price_range *out);

struct fc_monthly_range {
    unsigned currency_rank;
    uint32_t low, high; /* inclusive values of FC_COLUMN_MONTHLY in that currency */
    bool has_zero;      /* free offers match too */
};

/* Parses a price range without a unit, or per month. Its currency must have a rank. If it names
 * none, it is in that of `default_rank`, or in euros if that is 0. */
bool fc_range_monthly_read(struct fc_span text, unsigned default_rank,
                           struct fc_monthly_range *out);

/* Parses a range of months, such as "<=1", into inclusive values of FC_COLUMN_MIN_TERM. */
bool fc_range_months_read(struct fc_span text, uint32_t *low, uint32_t *high);

/* Parses "west,south,east,north" in degrees. */
bool fc_range_bbox(struct fc_span text, struct fc_bbox *out);

#endif
