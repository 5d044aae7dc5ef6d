#include "node/state/home/certificate_expiry.h"

#include <stdio.h>

#include "node/os/clock.h"

bool fc_expiry_soon(uint64_t until_ms, uint64_t now_ms)
{
    return until_ms <= now_ms + (uint64_t)FC_EXPIRY_SOON_DAYS * 24 * 3600 * 1000;
}

char *fc_expiry_text(uint64_t until_ms, uint64_t now_ms, char out[FC_EXPIRY_TEXT_BYTES])
{
    char age[FC_CLOCK_TEXT_BYTES];
    if (until_ms > now_ms)
        snprintf(out, FC_EXPIRY_TEXT_BYTES, "expires in %s", fc_clock_age(until_ms - now_ms, age));
    else
        snprintf(out, FC_EXPIRY_TEXT_BYTES, "expired %s ago", fc_clock_age(now_ms - until_ms, age));
    return out;
}
