/* Heads are refused if a charter did not carry over the renewal that they name. */
#include "store/core/ledger/priv.h"
#include "tests/broken/numbered.h"

static const struct slot *counting_1(const struct party *party, const struct slot *named)
{
    (void)party;
    return named;
}

#define counting NUMBERED(counting)
#include "store/core/ledger/evidence.c" // NOLINT(bugprone-suspicious-include)
