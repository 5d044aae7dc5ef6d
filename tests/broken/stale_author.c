/* The check expects an owner to publish although its head is of an abandoned incarnation. */
#include "sim/run/priv.h"
#include "tests/broken/numbered.h"

static bool may_refuse_1(enum fc_err err);

#define may_refuse NUMBERED(may_refuse)
#include "sim/run/work.c" // NOLINT(bugprone-suspicious-include)

static bool may_refuse_1(enum fc_err err)
{
    return err != FC_E_STALE && may_refuse_0(err);
}
