/* Comparisons hide the head of a contested feed even if a revocation names it. */
#include "net/session/holding.h"
#include "tests/broken/numbered.h"

static bool is_unsaid_1(const struct fc_ledger *ledger, const struct fc_held_head *feed)
{
    return fc_ledger_contested(ledger, &feed->participant, fc_version_incarnation(feed->version));
}

#define is_unsaid NUMBERED(is_unsaid)
#include "net/session/holding.c" // NOLINT(bugprone-suspicious-include)
