/* A feed that was caught up may hash to anything. */
#include "store/core/replica/priv.h"

#define FC_E_ROOT FC_OK
#include "store/core/replica/updates/load.c"
