/* Locale data: country and language names, and date and currency formats (node/web/names). The
 * `words` argument selects the language. */
#ifndef FC_NODE_CONTROL_I18N_LOCALE_H
#define FC_NODE_CONTROL_I18N_LOCALE_H

#include "node/control/i18n/messages.h"

/* These return "Deutschland" for "DE" and "Französisch" for "fr". An unknown code is returned
 * unchanged. The result is static or points into `code`. */
struct fc_span fc_locale_country_name(const struct fc_words *words, struct fc_span code);
struct fc_span fc_locale_language_name(const struct fc_words *words, struct fc_span code);

/* Appends a timestamp such as "2026-11-03T10:00:00Z" as "3. November 2026"; anything else is
 * appended unchanged. The format follows the region in the reader's `languages` ("en-GB,en"). */
void fc_locale_append_date(const struct fc_words *words, const char *languages, struct fc_span time,
                           struct fc_buf *out);

/* Appends an amount below 10^15: 2.4 EUR as "2,40 €". Small amounts, such as prices per hour or
 * gigabyte, keep all their digits. Currencies other than the euro are shown by code. If `currency`
 * is NULL, only the number is appended. */
void fc_locale_append_money(const struct fc_words *words, double amount, const char *currency,
                            struct fc_buf *out);

/* The same with exactly this many decimals, so that the amounts of a column are aligned. */
void fc_locale_append_aligned(const struct fc_words *words, double amount, int decimals,
                              const char *currency, struct fc_buf *out);

/* Appends a number of at most six digits: 2.5 as "2,5". */
void fc_locale_append_number(const struct fc_words *words, double number, struct fc_buf *out);

/* Appends an ISO 8601 duration of one part, such as "P2M", as "2 months"; anything else is appended
 * unchanged. */
void fc_locale_append_duration(const struct fc_words *words, const char *text, struct fc_buf *out);

/* Appends how long ago something was: "3 days ago". */
void fc_locale_append_age(const struct fc_words *words, uint64_t seconds, struct fc_buf *out);

/* The plural category of a number, as CLDR names it: "one", "few", "other". */
const char *fc_locale_plural(const struct fc_words *words, uint64_t count);

/* What the language calls itself: "Suomi". */
const char *fc_locale_own_name(const struct fc_words *words);

bool fc_locale_has_decimal_comma(const struct fc_words *words);

/* The conjunction before the last item of a list: " und ". */
const char *fc_locale_conjunction(const struct fc_words *words);

#endif
