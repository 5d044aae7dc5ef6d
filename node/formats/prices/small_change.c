/* A monthly cost is made of sums, minima and maxima of amounts. So if no amount more than doubles
 * or halves, and nothing else changes, the cost stays far from a tenfold change. */
#include "node/formats/prices/small_change.h"

#include <stdlib.h>

enum { SMALL_FACTOR = 2 };

static const char amount_start[] = "\"schema:price\":{\"@value\":\"";
static const char tax_statement[] = "\"schema:valueAddedTaxIncluded\"";

/* Removes and returns all up to the end of the first `mark`. It is empty if there is none. */
static struct fc_span take_through(struct fc_span *text, const char *mark)
{
    const uint8_t *found =
        text->len > 0 ? memmem(text->data, text->len, mark, strlen(mark)) : nullptr;
    if (!found)
        return fc_span(text->data, 0);
    const struct fc_span taken = fc_span(text->data, (size_t)(found - text->data) + strlen(mark));
    *text = fc_span_from(*text, taken.len);
    return taken;
}

/* Removes an amount and its closing quotation mark. Returns false unless it is a plain decimal. */
static bool take_amount(struct fc_span *text, double *value)
{
    const struct fc_span quoted = take_through(text, "\"");
    char *end;
    if (quoted.len < 2 || !fc_span_is_made_of(fc_span(quoted.data, quoted.len - 1), "0123456789."))
        return false;
    *value = strtod((const char *)quoted.data, &end);
    return *end == '"';
}

static size_t count_tax_statements(struct fc_span text)
{
    size_t count = 0;
    while (take_through(&text, tax_statement).len > 0)
        count++;
    return count;
}

bool fc_small_change_is(struct fc_span before, struct fc_span after)
{
    const size_t tax_count = count_tax_statements(before);
    size_t amount_count = 0;
    for (;; amount_count++) {
        const struct fc_span lead = take_through(&before, amount_start);
        double old, new;
        if (!fc_span_eq(lead, take_through(&after, amount_start)))
            return false;
        if (lead.len == 0)
            break;
        if (!take_amount(&before, &old) || !take_amount(&after, &new) || new > old * SMALL_FACTOR ||
            old > new * SMALL_FACTOR)
            return false;
    }
    /* If only some plans state their tax, one that does not may have become the cheapest. */
    return fc_span_eq(before, after) && (tax_count == 0 || tax_count == amount_count);
}
