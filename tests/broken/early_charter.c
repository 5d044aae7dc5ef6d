/* Governors act at a node that has not yet heard of any member. */
#include "sim/world/priv.h"

#define fc_ledger_node(ledger, key, out) ((void)(out), FC_OK)
#include "sim/world/node.c" // NOLINT(bugprone-suspicious-include)
