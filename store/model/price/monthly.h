/* The monthly cost: what a month of continuous use costs, as one figure by which offers can be
 * ranked. docs/use/searching.md states the rules. */
#ifndef FC_STORE_MODEL_PRICE_MONTHLY_H
#define FC_STORE_MODEL_PRICE_MONTHLY_H

#include "store/model/price/plan.h"

enum { FC_MONTHLY_GIGABYTES = 1000 }; /* of storage that it assumes */

/* What a figure may assume: X(id, text in the API). */
#define FC_ASSUMPTION_TABLE(X)                                                                     \
    X(HOURS, "730 hours")                                                                          \
    X(STORAGE, "1000 GB")                                                                          \
    X(USER, "one user")                                                                            \
    X(SETUP_FEE, "a twelfth of the set-up fee")                                                    \
    X(HIGHEST_RATE, "the highest rate")                                                            \
    X(UPPER_END, "the upper end of the range")                                                     \
    X(DEAREST_PLACE, "the dearest place")

enum fc_assumption {
#define FC_ASSUMPTION_ID(id, text) FC_ASSUMES_##id,
    FC_ASSUMPTION_TABLE(FC_ASSUMPTION_ID)
#undef FC_ASSUMPTION_ID
};

enum { FC_ASSUMPTIONS = FC_ASSUMES_DEAREST_PLACE + 1 };

struct fc_monthly {
    bool is_known;
    const struct fc_price_plan *plan; /* NULL if the offer only calls itself free */
    uint64_t cents;                   /* rounded, and at least 1 unless it is free */
    const char *currency;             /* one of currency.h; NULL if it is free */
    enum fc_tax tax;
    uint32_t min_term_months; /* that is stated, or else the billing period */
    unsigned assumptions;     /* a bit for each enum fc_assumption */
    bool counts_storage;
    bool lacks_disk; /* the machine has none, so a usable one costs more */
};

/* The cost of one plan (plan_cost.c). */
struct fc_monthly fc_monthly_of_plan(const struct fc_price_plan *plan, bool sells_storage);

/* Whether a charge of the figure's plan may be payable, but is not in the figure. */
bool fc_monthly_excludes(const struct fc_monthly *monthly, const struct fc_charge *charge);

/* Writes a known figure as the schema "Monthly" of openapi.json (monthly_json.c). */
struct fc_json;
void fc_monthly_json(struct fc_json *json, const char *key, const struct fc_monthly *monthly);

#endif
