#include "store/rdf/graph/date.h"

#include "store/rdf/graph/characters.h"

/* Takes so many digits, as a number. */
static bool take(struct fc_span *text, size_t digits, unsigned *number)
{
    *number = 0;
    for (size_t i = 0; i < digits; i++) {
        if (i == text->len || !fc_ascii_digit(text->data[i]))
            return false;
        *number = *number * 10 + (text->data[i] - '0');
    }
    *text = fc_span(text->data + digits, text->len - digits);
    return true;
}

static bool skip(struct fc_span *text, char mark)
{
    if (text->len == 0 || text->data[0] != (uint8_t)mark)
        return false;
    *text = fc_span(text->data + 1, text->len - 1);
    return true;
}

/* Of four digits at least, and none that could be left out. */
static bool take_year(struct fc_span *text, unsigned *year)
{
    size_t digits = 0;
    (void)skip(text, '-');
    while (digits < text->len && fc_ascii_digit(text->data[digits]))
        digits++;
    if (digits < 4 || digits > 9 || (digits > 4 && text->data[0] == '0'))
        return false;
    return take(text, digits, year);
}

static bool is_day(unsigned year, unsigned month, unsigned day)
{
    static const uint8_t days[] = {31, 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31};
    bool leap = year % 4 == 0 && (year % 100 != 0 || year % 400 == 0);
    return month >= 1 && month <= 12 && day >= 1 &&
           day <= (month == 2 && leap ? 29u : days[month - 1]);
}

static bool take_time(struct fc_span *text)
{
    unsigned hour, minute, second, digit;
    if (!skip(text, 'T') || !take(text, 2, &hour) || !skip(text, ':') || !take(text, 2, &minute) ||
        !skip(text, ':') || !take(text, 2, &second))
        return false;
    bool midnight = hour == 24 && minute == 0 && second == 0;
    if (skip(text, '.')) {
        if (!take(text, 1, &digit))
            return false;
        do
            midnight = midnight && digit == 0;
        while (take(text, 1, &digit));
    }
    return midnight || (hour < 24 && minute < 60 && second < 60);
}

static bool is_offset(struct fc_span text)
{
    unsigned hours, minutes;
    if (text.len == 0 || (text.len == 1 && text.data[0] == 'Z'))
        return true;
    if ((!skip(&text, '+') && !skip(&text, '-')) || !take(&text, 2, &hours) || !skip(&text, ':') ||
        !take(&text, 2, &minutes))
        return false;
    return text.len == 0 && ((hours < 14 && minutes < 60) || (hours == 14 && minutes == 0));
}

bool fc_rdf_date_ok(struct fc_span text, bool with_time)
{
    unsigned year, month, day;
    return take_year(&text, &year) && skip(&text, '-') && take(&text, 2, &month) &&
           skip(&text, '-') && take(&text, 2, &day) && is_day(year, month, day) &&
           (!with_time || take_time(&text)) && is_offset(text);
}
