/* A round trip that was measured on a full link fades only slowly. */
#include "net/core/ping.h"
#include "tests/broken/numbered.h"

static uint64_t smooth_1(uint64_t usual_us, uint64_t sample_us)
{
    return usual_us == 0 ? sample_us : (7 * usual_us + sample_us) / 8;
}

#define smooth NUMBERED(smooth)
#include "net/core/ping.c" // NOLINT(bugprone-suspicious-include)
