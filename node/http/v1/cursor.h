/* Formats the cursor with which a client of /v1/changes continues where it left off.
 *
 * The cursor is a position in the arrival log, where the replica lists what it has received, in
 * order. The index counts those arrivals. The epoch is a random number that identifies the log. It
 * changes when the store is restored or repaired, so that outdated cursors can be recognised. */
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
