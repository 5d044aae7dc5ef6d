/* systemd notifications, as in sd_notify(3). They do nothing without systemd. */
#ifndef FC_NODE_DAEMON_LOOP_NOTIFY_H
#define FC_NODE_DAEMON_LOOP_NOTIFY_H

#include <stdint.h>

void fc_notify(const char *format, ...) __attribute__((format(printf, 1, 2)));
/* The watchdog timeout; 0: none. */
uint64_t fc_notify_watchdog_us(void);

#endif
