/* A charge is one amount of a price, such as 10 EUR a month, with the conditions under which it is
 * due. Strings are NULL where the document does not say. */
#ifndef FC_STORE_MODEL_PRICE_CHARGE_H
#define FC_STORE_MODEL_PRICE_CHARGE_H

#include "store/model/price/unit.h"

enum fc_charge_type { FC_CHARGE_UNSTATED, FC_CHARGE_ONCE, FC_CHARGE_RECURRING, FC_CHARGE_USAGE };
const char *fc_charge_type_name(enum fc_charge_type type); /* NULL if unstated */

enum fc_charge_role {
    FC_CHARGE_DUE,
    FC_CHARGE_LIST_PRICE, /* due only while there is no other price of its type */
    FC_CHARGE_OPTIONAL,   /* an add-on */
    FC_CHARGE_DISCOUNT,
};

enum fc_tax { FC_TAX_UNSTATED, FC_TAX_EXCLUDED, FC_TAX_INCLUDED };
const char *fc_tax_name(enum fc_tax tax); /* NULL if unstated */

/* Days since 1970 in UTC, both included. */
struct fc_days {
    int32_t first, last;
};

#define FC_ALL_DAYS ((struct fc_days){INT32_MIN, INT32_MAX})

static inline bool fc_days_have(struct fc_days days, int32_t day)
{
    return days.first <= day && day <= days.last;
}

/* A time of 0 is unknown, and gives the last day, on which no price with an end is valid. */
int32_t fc_day_of(uint64_t now_ms);

struct fc_price_places {
    const char *const *items; /* country codes or names; none means everywhere else */
    uint32_t count;
};

/* The quantities, or the months of the contract, to which a rate applies. */
struct fc_price_band {
    enum { FC_BAND_NONE, FC_BAND_QUANTITY, FC_BAND_MONTHS } basis;
    double from, to;            /* `to` is INFINITY if it is open */
    const struct fc_code *unit; /* of a quantity; NULL means that of the charge */
};

struct fc_price_tier {
    const char *name, *amount;
    double value, from, to;
};

struct fc_price_conditions {
    const char *valid_from, *valid_until;
    int32_t first_day, last_day;      /* set where those are; see fc_charge_days */
    const char *option_name, *option; /* a choice that it depends on: "Size" and "L" */
    struct fc_price_places places;
    uint32_t min_term_months;
    double fixed_months; /* that the contract lasts, if it is not only a minimum; else 0 */
    enum fc_tax tax;
    struct fc_price_band band; /* of all its tiers together */
    bool is_trial;             /* it cannot be had for longer than its band */
    bool is_interruptible;     /* a spot price: the provider may take the machine back */
    bool is_void;              /* its type, or a date or quantity, was not understood */
    bool is_doubtful;          /* something else was not, so it gives no monthly cost */
};

/* Where the document states a charge. Each plan or bundle that it states is a group, and the prices
 * outside them are one more. Only charges of the same group can be in one plan. */
struct fc_charge_origin {
    uint32_t group, position;
    const char *plan_name;
    /* The document does not say that the group's charges add up, so those of one kind, such as
     * "10 a month" and "100 a year", are taken as alternatives. */
    bool is_loose;
};

struct fc_charge {
    const char *name;
    enum fc_charge_type type;
    enum fc_charge_role role;
    /* As written. It is the lower end of a range, and the highest rate of tiers. NULL if it is in
     * another document. */
    const char *amount;
    const char *max_amount; /* the upper end of a range */
    bool is_from;           /* `amount` is only the lowest price */
    const char *currency;
    const char *written_unit; /* its unit and period as written */
    struct fc_price_conditions conditions;
    struct fc_charge_origin origin;

    /* fc_charge_complete derives these. */
    bool is_number, on_request; /* what `amount` is; it may be neither */
    bool has_stated_type;
    double value, max_value;
    const char *unit; /* what is counted: "GB", "use", "user", or as written */
    struct fc_price_unit_parts parts;
    const char *period;     /* from "second" to "year" */
    enum fc_price_unit per; /* the unit in which the filter `price:` compares it */

    const struct fc_price_tier *tiers; /* in ascending order; set by fc_price_merge_charges */
    uint32_t tier_count;
};

/* Parses the amounts and the unit. Returns false if the arena is full. */
struct fc_arena;
bool fc_charge_complete(struct fc_arena *arena, struct fc_charge *charge);

/* Returns the amount for readers that know no ranges. One that starts at zero becomes text, such as
 * "0-499", because it is not free. */
enum { FC_CHARGE_AMOUNT_BYTES = 64 };
const char *fc_charge_amount_text(const struct fc_charge *charge, char out[FC_CHARGE_AMOUNT_BYTES]);

struct fc_days fc_charge_days(const struct fc_charge *charge);

static inline bool fc_charge_is_due(const struct fc_charge *charge)
{
    return charge->role == FC_CHARGE_DUE || charge->role == FC_CHARGE_LIST_PRICE;
}

/* Whether it is a number that is, or may be, above zero. */
static inline bool fc_charge_has_cost(const struct fc_charge *charge)
{
    return charge->is_number && (charge->value > 0 || charge->is_from);
}

/* Returns 0 for charges of one kind: they have the same role and type, and count the same thing.
 * The period is no part of the kind. Charges without an amount sort last. */
int fc_charge_compare_kinds(const struct fc_charge *a, const struct fc_charge *b);

int fc_price_compare_texts(const char *a, const char *b); /* strcmp, with NULL last */

/* Compares two numbers, flags or pointers, and gives -1, 0 or 1. */
#define FC_PRICE_ORDER(a, b) (((a) > (b)) - ((a) < (b)))

#endif
