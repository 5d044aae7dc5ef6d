#include "node/http/i18n/price.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/http/i18n/locale.h"

/* UN/CEFACT unit codes and their common aliases, as in the page's facts_text.js. */
static const struct {
    const char *message, *units;
} units[] = {
    {"price.per.month", "|MON|month|monthly|P1M|Monat|monatlich|mois|mensuel|"},
    {"price.per.year", "|ANN|year|yearly|P1Y|Jahr|jährlich|an|annuel|"},
    {"price.per.hour", "|HUR|hour|hourly|PT1H|Stunde|heure|"},
    {"price.per.day", "|DAY|daily|P1D|Tag|jour|"},
    {"price.per.use", "|C62|H87|EA|each|unit|call|request|"},
    {"price.per.gigabyte", "|E34|GB|gigabyte|"},
};

static const char *message_of(const char *unit)
{
    char wanted[32];
    snprintf(wanted, sizeof wanted, "|%s|", unit);
    for (size_t i = 0; i < sizeof units / sizeof units[0]; i++)
        if (strlen(unit) < sizeof wanted - 2 && strcasestr(units[i].units, wanted))
            return units[i].message;
    return "price.per.other";
}

/* Parses "2.40" or "2,40". False: not a number, or too many digits for a price. */
static bool read_amount(const char *text, double *amount)
{
    char number[16];
    size_t whole = strspn(text, "0123456789"), rest = whole;
    if (whole > 0 && (text[whole] == '.' || text[whole] == ','))
        rest += 1 + strspn(text + whole + 1, "0123456789");
    if (whole == 0 || text[rest] != '\0' || rest == whole + 1 || rest >= sizeof number)
        return false;
    memcpy(number, text, rest + 1);
    number[whole] = (char)(number[whole] == ',' ? '.' : number[whole]);
    *amount = strtod(number, NULL);
    return true;
}

/* "{price} per month", "{price} ({unit})". */
static void put_form(struct fc_buf *out, const char *form, struct fc_span price, const char *unit)
{
    while (*form) {
        size_t plain = strcspn(form, "{");
        fc_markup(out, NULL, "%.*s", (int)plain, form);
        form += plain;
        if (strncmp(form, "{price}", 7) == 0)
            fc_markup(out, NULL, "%.*s", (int)price.len, (const char *)price.data);
        else if (*form)
            fc_markup(out, NULL, "%s", unit);
        form += strcspn(form, "}") + (*form != '\0');
    }
}

void fc_page_price(const struct fc_desc_price *of, const struct fc_words *words, struct fc_buf *out)
{
    const char *price = of->amount, *form = NULL;
    const char *unit = of->unit;
    struct fc_buf sum = {0};
    double amount = -1;
    if (!price)
        return;
    if (read_amount(price, &amount))
        fc_name_sum(words, amount, of->currency, &sum);
    else
        fc_buf_append(&sum, price, strlen(price));
    if (amount == 0)
        form = fc_word(words, "price.free");
    else if (unit)
        form = fc_word(words, message_of(unit));
    put_form(out, form ? form : "{price}", fc_buf_span(&sum), unit ? unit : "");
    fc_buf_finish(&sum);
}
