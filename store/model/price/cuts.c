/* Cuts time into the periods in which no price starts or ends. */
#include "store/model/price/pricing.h"
#include "store/util/sorted.h"

static void add_cut(struct fc_pricing *pricing, struct fc_price_cuts *cuts, int32_t day)
{
    const size_t at = fc_lower_bound(i, cuts->count, cuts->days[i] < day);
    if (at < cuts->count && cuts->days[at] == day)
        return;
    if (cuts->count == FC_PRICE_DATES_MAX) {
        pricing->is_over_limit = true;
        return;
    }
    memmove(cuts->days + at + 1, cuts->days + at, (cuts->count - at) * sizeof *cuts->days);
    cuts->days[at] = day;
    cuts->count++;
}

void fc_price_cuts_add(struct fc_pricing *pricing, struct fc_price_cuts *cuts, struct fc_days days)
{
    if (days.first > INT32_MIN)
        add_cut(pricing, cuts, days.first);
    if (days.last < INT32_MAX)
        add_cut(pricing, cuts, days.last + 1);
}

struct fc_days fc_price_cuts_period(const struct fc_price_cuts *cuts, uint32_t number)
{
    struct fc_days days = FC_ALL_DAYS;
    if (number > 0)
        days.first = cuts->days[number - 1];
    if (number < cuts->count)
        days.last = cuts->days[number] - 1;
    return days;
}
