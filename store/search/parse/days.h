/* Days as people write them: 2026-12-31, 31.12.2026, 31/12/2026, a month (2026-12, 12/2026) or a
 * year. Day before month, as in all of Europe, where the year stands last. */
#ifndef FC_STORE_SEARCH_PARSE_DAYS_H
#define FC_STORE_SEARCH_PARSE_DAYS_H

#include "store/base/bytes.h"

/* The first and the last day that are meant, since 1970-01-01; a time behind an ISO date does not
 * count. False: it is no such text. */
bool fc_days_read(struct fc_span text, int32_t *first, int32_t *last);

#endif
