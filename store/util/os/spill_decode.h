/* Converts a text to UTF-8 that may be too large for the heap. */
#ifndef FC_STORE_UTIL_OS_SPILL_DECODE_H
#define FC_STORE_UTIL_OS_SPILL_DECODE_H

#include "store/util/os/spill.h"

/* As fc_decode_as (store/util/text_encoding.h), but appends to file-backed memory. */
enum fc_err fc_spill_decode_as(const char *encoding, struct fc_span bytes,
                               struct fc_spill_text *out);

#endif
