/* Takedowns are kept, and nothing comes of them. */
#include "store/core/replica/priv.h"

#define FC_RECORD_TAKEDOWN 0
#include "store/core/replica/record.c" // NOLINT(bugprone-suspicious-include): another build of it
