/* A member's copy of the day's exchange rates. It is a list entry with a fixed key and two further
 * members. The rates' own date is that of the list's check. */
#ifndef FC_STORE_MODEL_DESCRIPTION_RATES_ENTRY_H
#define FC_STORE_MODEL_DESCRIPTION_RATES_ENTRY_H

#include "store/model/description/list_entry.h"
#include "store/model/price/currency.h"

#define FC_RATES_KEY FC_LIST_KEY_PREFIX "rates"
#define FC_RATES_URL "https://www.ecb.europa.eu/stats/eurofxref/eurofxref-daily.xml"
/* What the governors name as a mirror's scheme, to trust it with the rates. */
#define FC_RATES_SCHEME "exchange-rates"

enum { FC_RATES_SENDER_BYTES = 81 };

struct fc_rates {
    double per_euro[FC_CURRENCIES_MAX + 1]; /* by the currency's rank; 0 if it has no rate */
    char sender[FC_RATES_SENDER_BYTES];     /* who the file says has set them; may be empty */
};

/* Reads a rate, which is a decimal number from 0.000001 to 1,000,000,000. */
bool fc_rate_read(struct fc_span text, double *rate);

/* Returns false if the content is no such entry, or if any of its rates is invalid. */
bool fc_rates_entry_read(struct fc_span content, struct fc_list_entry *list,
                         struct fc_rates *rates);
void fc_rates_entry_write(const struct fc_list_entry *list, const struct fc_rates *rates,
                          struct fc_buf *out);

#endif
