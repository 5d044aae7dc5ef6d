/* Deadlines, in microseconds on the monotonic clock. */
#ifndef FC_NET_WIRE_DEADLINE_H
#define FC_NET_WIRE_DEADLINE_H

#include <stdint.h>

static inline uint64_t fc_earlier(uint64_t a, uint64_t b)
{
    return a < b ? a : b;
}

#endif
