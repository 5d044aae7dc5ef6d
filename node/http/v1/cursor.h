/* A position in the arrival log as text: the cursor of /v1/changes. */
#ifndef FC_NODE_HTTP_V1_CURSOR_H
#define FC_NODE_HTTP_V1_CURSOR_H

#include <inttypes.h>
#include <stdio.h>

#include "store/core/replica/replica.h"

enum { FC_ARRIVAL_CURSOR_BYTES = 48 };

/* Writes "<epoch in hexadecimal>.<index>", and returns `out`. */
static inline char *fc_arrival_cursor_text(struct fc_arrival_mark mark,
                                           char out[FC_ARRIVAL_CURSOR_BYTES])
{
    snprintf(out, FC_ARRIVAL_CURSOR_BYTES, "%016" PRIx64 ".%" PRIu64, mark.epoch, mark.index);
    return out;
}

#endif
