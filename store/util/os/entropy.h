/* Entropy from the kernel: the only source of it in the program. */
#ifndef FC_STORE_UTIL_OS_ENTROPY_H
#define FC_STORE_UTIL_OS_ENTROPY_H

#include "store/util/bytes.h"

/* Fills `out` with `len` random bytes. FC_E_IO when the kernel has none to give. */
enum fc_err fc_entropy_fill(void *out, size_t len);

#endif
