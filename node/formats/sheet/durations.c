#include "node/formats/sheet/durations.h"

#include <stdio.h>
#include <stdlib.h>

#include "node/formats/sheet/service.h"
#include "node/formats/sheet/words/partial_match.h"
#include "store/util/ascii.h"

enum { COUNT_DIGITS = 4, PHRASE_BYTES = 96 };

static const char *const periods[] = {"day", "week", "month", "year", nullptr};
static const char designators[] = "DWMY";

static void write_duration(unsigned long count, int period, char out[FC_LOCAL_BYTES])
{
    (void)snprintf(out, FC_LOCAL_BYTES, "%lu %s%s", count, periods[period], count == 1 ? "" : "s");
}

static bool split_duration(struct fc_span text, unsigned long *count, int *period)
{
    char unit[FC_LOCAL_BYTES];
    size_t digits = 0;
    *count = 0;
    for (; digits < text.len && digits <= COUNT_DIGITS && fc_ascii_digit(text.data[digits]);
         digits++)
        *count = (*count * 10) + (unsigned long)(text.data[digits] - '0');
    if (*count == 0 || digits > COUNT_DIGITS ||
        !fc_sheet_normalise_unit(fc_span_from(text, digits), unit))
        return false;
    *period = fc_span_index(fc_span_str(unit), periods);
    return *period >= 0;
}

bool fc_sheet_read_duration(struct fc_span text, char out[FC_LOCAL_BYTES])
{
    unsigned long count;
    int period;
    if (!split_duration(fc_ascii_strip(text), &count, &period))
        return false;
    write_duration(count, period, out);
    return true;
}

bool fc_sheet_read_term(struct fc_span text, char out[FC_LOCAL_BYTES])
{
    if (text.len > PHRASE_BYTES || fc_sheet_from_first_sign(text).len > 0)
        return false;
    for (size_t at = 1; at < text.len; at++) {
        const struct fc_span before = fc_span(text.data, at), after = fc_span_from(text, at + 1);
        if (text.data[at] == ' ' &&
            ((fc_price_word_is(before, "term") && fc_sheet_read_duration(after, out)) ||
             (fc_price_word_is(after, "term") && fc_sheet_read_duration(before, out))))
            return true;
    }
    return false;
}

bool fc_sheet_duration_to_iso(const char *duration, char out[FC_LOCAL_BYTES])
{
    unsigned long count;
    int period;
    if (!split_duration(fc_span_str(duration), &count, &period))
        return false;
    (void)snprintf(out, FC_LOCAL_BYTES, "P%lu%c", count, designators[period]);
    return true;
}

bool fc_sheet_duration_from_iso(const char *iso, char out[FC_LOCAL_BYTES])
{
    const size_t digits = iso[0] == 'P' ? strspn(iso + 1, "0123456789") : 0;
    if (digits == 0 || digits > COUNT_DIGITS || strlen(iso) != digits + 2)
        return false;
    const char *designator = strchr(designators, iso[digits + 1]);
    const unsigned long count = strtoul(iso + 1, nullptr, 10);
    if (!designator || count == 0)
        return false;
    write_duration(count, (int)(designator - designators), out);
    return true;
}
