#include "store/model/price/currency.h"

#include <stddef.h>
#include <strings.h>

/* Changing this list changes the index (FC_INDEX_LAYOUT). */
static const char *const codes[] = {nullptr, "EUR", "ALL", "AUD", "BAM", "BGN", "BRL", "CAD",
                                    "CHF",   "CNY", "CZK", "DKK", "GBP", "HUF", "ILS", "INR",
                                    "ISK",   "JPY", "MDL", "MKD", "NOK", "PLN", "RON", "RSD",
                                    "SEK",   "SGD", "TRY", "UAH", "USD", "ZAR"};

enum { CODES = sizeof codes / sizeof codes[0] };
static_assert((int)CODES <= (int)FC_CURRENCIES_MAX, "a rank, or the next one, fits in five bits");

unsigned fc_currency_rank(const char *code)
{
    for (unsigned rank = 1; code && rank < CODES; rank++)
        if (strcasecmp(code, codes[rank]) == 0)
            return rank;
    return 0;
}

const char *fc_currency_of_rank(unsigned rank)
{
    return rank < CODES ? codes[rank] : nullptr;
}
