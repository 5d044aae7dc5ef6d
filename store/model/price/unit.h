/* The unit of a price, such as "month", "GB-month" or "per user per 3 months". Its words are looked
 * up in the multilingual list codes/lists/price_terms.txt. */
#ifndef FC_STORE_MODEL_PRICE_UNIT_H
#define FC_STORE_MODEL_PRICE_UNIT_H

#include "store/model/codes/codes.h"

enum { FC_HOURS_PER_MONTH = 730 };

/* The units in which the filter `price:` compares, in the order in which they are sorted. */
enum fc_price_unit {
    FC_PER_MONTH,
    FC_PER_GB_MONTH,
    FC_PER_HOUR,
    FC_PER_YEAR,
    FC_PER_NOTHING, /* it has neither a unit nor a period */
    FC_PER_OTHER,
};

/* The number of units that a search filter can name, which are those before FC_PER_NOTHING. */
enum { FC_PRICE_UNITS = FC_PER_NOTHING };

/* What a price is charged for. The comments describe "per 10 users per 3 months". */
struct fc_price_unit_parts {
    struct fc_span counted;     /* the text without its period: "10 users" */
    struct fc_span period_text; /* "3 months" */
    const struct fc_code *term; /* what is counted: user. NULL if that is nothing, or unknown */
    double quantity;            /* 10; or 1 if there is no number */
    const char *period;         /* "month"; may be NULL */
    uint32_t periods;           /* 3 */
    bool is_fractional;         /* as in "1.5 months": `counted` then includes the period */
};

/* The period, if any, must come last. */
struct fc_price_unit_parts fc_price_unit_read(struct fc_span text);

/* An item is disregarded, so "per user per month" compares as a monthly price. */
enum fc_price_unit fc_price_unit_comparable(const struct fc_price_unit_parts *parts);

/* The factor that turns a price into one in that unit: 60 for a price by the minute, which compares
 * as an hourly one. */
double fc_price_unit_scale(const struct fc_price_unit_parts *parts);

/* fc_price_unit_read, followed by fc_price_unit_comparable. */
enum fc_price_unit fc_price_unit_find(struct fc_span text);

/* Returns the length of a period in months, or 0 if the text is anything else. */
double fc_price_unit_months(struct fc_span text);

/* Rounds a duration up to whole months. Less than about a month gives 0. */
uint32_t fc_price_whole_months(double months);

/* These three accept NULL. price_terms.txt describes the families. */
bool fc_price_term_is(const struct fc_code *term, const char *code);
bool fc_price_term_is_in(const struct fc_code *term, const char *family);
double fc_price_term_gigabytes(const struct fc_code *term); /* 0 if it is not a size */

#endif
