#include "node/formats/hazards/hazard.h"

#include "store/util/ascii.h"

/* By the hazard's bit. */
static const char *const names[] = {"price",    "loses",    "unread",     "duplicate",
                                    "replaces", "conflict", "orphans",    "exposes",
                                    "exposes",  "deletes",  "unconfirmed"};
static_assert(1 << (sizeof names / sizeof names[0] - 1) == FC_HAZARD_LAST, "a name for each");

const char *fc_hazard_name(enum fc_hazard hazard)
{
    return names[__builtin_ctz(hazard)];
}

bool fc_hazards_parse(struct fc_span list, fc_hazards *set)
{
    do {
        const struct fc_span name = fc_ascii_strip(fc_span_take(&list, ','));
        fc_hazards named = 0;
        for (enum fc_hazard hazard = 1; hazard <= FC_HAZARD_LAST; hazard <<= 1)
            if (fc_span_eq(name, fc_span_str(fc_hazard_name(hazard))))
                named |= hazard;
        if (!named)
            return false;
        *set |= named;
    } while (list.len > 0);
    return true;
}
