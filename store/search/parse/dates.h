/* Date parser for queries: 2026-12-31, 31.12.2026, 31/12/2026, a month (2026-12, 12/2026) or a
 * year. If the year is last, the day comes before the month, as in Europe. */
#ifndef FC_STORE_SEARCH_PARSE_DATES_H
#define FC_STORE_SEARCH_PARSE_DATES_H

#include "store/util/bytes.h"

/* Finds the first and last day that the text covers, in days since 1970-01-01. A time after an ISO
 * date is ignored. Returns false if it is not a date. */
bool fc_days_read(struct fc_span text, int32_t *first, int32_t *last);

#endif
