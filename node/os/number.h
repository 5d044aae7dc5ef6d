/* Numbers as people write them, on a command line and in files. Each is read whole or refused. */
#ifndef FC_NODE_OS_NUMBER_H
#define FC_NODE_OS_NUMBER_H

#include <stdbool.h>
#include <stdint.h>

#include "store/base/err.h"

/* A whole decimal number. FC_E_FORMAT, FC_E_BOUND. */
FC_MUST_USE enum fc_err fc_number_read(const char *text, uint64_t max, uint64_t *out);
/* "90d", "12h", "30min", "10s", "20ms" or "0": only nothing needs no unit. FC_E_FORMAT. */
FC_MUST_USE enum fc_err fc_number_duration(const char *text, uint64_t *out_ms);
/* "500MB", "4GiB" or plain bytes. FC_E_FORMAT, FC_E_BOUND. */
FC_MUST_USE enum fc_err fc_number_size(const char *text, uint64_t max, uint64_t *out);
/* "20", or a share of some whole: "20%". FC_E_FORMAT, FC_E_BOUND. */
FC_MUST_USE enum fc_err fc_number_share(const char *text, uint64_t *out, bool *percent);

#endif
