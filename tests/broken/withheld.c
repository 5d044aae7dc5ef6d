/* The check expects honest nodes to hold a document that a forking node never sent. */
#include "sim/run/priv.h"

#undef FC_LIE_FORK_KEY
#define FC_LIE_FORK_KEY ""
#include "sim/run/promise.c" // NOLINT(bugprone-suspicious-include)
