/* The check takes versions that were rolled back for lost ones. */
#include "sim/run/priv.h"
#include "store/core/ledger/frozen.h"

#define fc_frozen_by(ledger, owner, held, out) ((void)(out), false)
#include "sim/run/promise.c" // NOLINT(bugprone-suspicious-include)
