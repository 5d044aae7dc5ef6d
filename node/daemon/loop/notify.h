/* What the daemon tells systemd, as sd_notify(3) has it; nothing where there is none. */
#ifndef FC_NODE_DAEMON_LOOP_NOTIFY_H
#define FC_NODE_DAEMON_LOOP_NOTIFY_H

#include <stdint.h>

void fc_notify(const char *format, ...) __attribute__((format(printf, 1, 2)));
/* How long it waits for a sign of life; 0: for ever. */
uint64_t fc_notify_watchdog_us(void);

#endif
