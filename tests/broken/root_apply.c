/* A delta may lead to anything. */
#include "store/core/replica/priv.h"

#define FC_E_ROOT FC_OK
#include "store/core/replica/updates/apply.c"
