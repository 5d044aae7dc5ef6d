#include "node/formats/lists/drift.h"

#include <inttypes.h>
#include <stdio.h>

#include "store/util/date.h"

#define SKIPS_ADVICE                                                                               \
    "so the API may have changed: read the reasons, and correct a copy of the mapping if they "    \
    "are wrong"

static void warn(struct fc_price_list *list, const char text[FC_LIST_DRIFT_BYTES])
{
    fc_price_list_warn(list, text);
    if (!list->drift[0])
        (void)snprintf(list->drift, sizeof list->drift, "%s", text);
}

void fc_list_drift_check_machines(struct fc_price_list *list)
{
    char text[FC_LIST_DRIFT_BYTES];
    if (list->is_register || 2 * list->skipped_machines <= list->machines)
        return;
    (void)snprintf(text, sizeof text,
                   "%" PRIu64 " of its %" PRIu64 " machines were skipped, " SKIPS_ADVICE,
                   list->skipped_machines, list->machines);
    warn(list, text);
}

/* The rise is measured against what could have been published, because some lists consist mostly of
 * options that are always skipped. One or two sizes may be retired on any day. */
void fc_list_drift_check_skipped(struct fc_price_list *list, uint64_t skipped_before)
{
    enum { LEAST_RISE = 3, LEAST_PERCENT = 10 };
    char text[FC_LIST_DRIFT_BYTES];
    if (list->skipped <= skipped_before)
        return;
    const uint64_t rise = list->skipped - skipped_before;
    if (rise < LEAST_RISE || 100 * rise < LEAST_PERCENT * (list->records - skipped_before))
        return;
    (void)snprintf(text, sizeof text,
                   "%" PRIu64 " records were skipped, against %" PRIu64 " last time, " SKIPS_ADVICE,
                   list->skipped, skipped_before);
    warn(list, text);
}

void fc_list_drift_check_date(struct fc_price_list *list, uint64_t now_ms)
{
    char text[FC_LIST_DRIFT_BYTES], date[FC_DATE_TEXT_BYTES];
    const struct fc_list_check check = {.checked_ms = fc_price_list_checked_ms(list, now_ms),
                                        .max_age_days = list->settings.max_age_days};
    if (check.checked_ms == now_ms || fc_list_state(check, now_ms, nullptr) != FC_LIST_STALE)
        return;
    (void)snprintf(text, sizeof text,
                   "the list was exported on %.10s, longer ago than --max-age, so it is stale: "
                   "check whether its publisher has moved it to another URL",
                   fc_date_text(check.checked_ms, date));
    warn(list, text);
}
