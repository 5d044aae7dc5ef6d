/* Date parser for queries: 2026-12-31, 31.12.2026, 31/12/2026, a month (2026-12, 12/2026) or a
 * year. If the year is last, the day comes before the month, as in Europe. */
#ifndef FC_STORE_SEARCH_PARSE_DATES_H
#define FC_STORE_SEARCH_PARSE_DATES_H

#include "store/util/bytes.h"

/* The first and last day of the period, since 1970-01-01; a time after an ISO date is ignored.
 * False: not a date. */
bool fc_days_read(struct fc_span text, int32_t *first, int32_t *last);

#endif
