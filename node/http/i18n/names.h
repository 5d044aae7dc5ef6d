/* What a language calls countries and languages, and how it says days and sums (node/web/names). */
#ifndef FC_NODE_HTTP_I18N_NAMES_H
#define FC_NODE_HTTP_I18N_NAMES_H

#include "node/http/i18n/words.h"

/* "Deutschland" for "DE", "Französisch" for "fr"; what is no code as it is. Lives for good, or as
 * long as `code`. */
struct fc_span fc_name_of_country(const struct fc_words *words, struct fc_span code);
struct fc_span fc_name_of_language(const struct fc_words *words, struct fc_span code);
/* Appends a time as documents have it, "2026-11-03T10:00:00Z", as "3. November 2026"; what is none
 * as it is. */
void fc_name_day(const struct fc_words *words, struct fc_span time, struct fc_buf *out);
/* Appends 2.4 EUR, which is less than 10^15, as "2,40 €"; small sums, as for an hour or a gigabyte,
 * in full. Another currency than the euro by its code; NULL: none. */
void fc_name_sum(const struct fc_words *words, double amount, const char *currency,
                 struct fc_buf *out);
/* What stands between the last two of several: " und ". */
const char *fc_name_and(const struct fc_words *words);

#endif
