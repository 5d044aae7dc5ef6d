/* systemd notifications, as in sd_notify(3). They do nothing without systemd. */
#include "node/daemon/loop/inside.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>

#include "node/os/libsystemd.h"

void fc_notify(const char *format, ...)
{
    char text[512];
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(text, sizeof text, format, arguments);
    va_end(arguments);
    sd_notify(0, text);
}

/* An hour, as for a long request (respond.c): a start that hangs must still end. */
void fc_notify_start_step(const char *step)
{
    static constexpr uint64_t hour_us = 3600ULL * 1000 * 1000;
    fc_notify("STATUS=%s\nEXTEND_TIMEOUT_USEC=%" PRIu64, step, hour_us);
}

uint64_t fc_notify_watchdog_us(void)
{
    uint64_t interval_us = 0;
    return sd_watchdog_enabled(0, &interval_us) > 0 ? interval_us : 0;
}
