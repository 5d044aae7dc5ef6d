/* The check takes a head that is set aside for a lost one. */
#include "sim/run/priv.h"

#define fc_replica_feed_kept fc_replica_feed
#include "sim/run/promise.c" // NOLINT(bugprone-suspicious-include)
