/* libsystemd, loaded at its first use (store/util/os/library.h). */
#ifndef FC_NODE_OS_LIBSYSTEMD_H
#define FC_NODE_OS_LIBSYSTEMD_H

#include <systemd/sd-daemon.h>

#include "store/util/os/library.h"

#define sd_notify           FC_LIBRARY_FUNCTION(FC_LIBSYSTEMD, sd_notify)
#define sd_watchdog_enabled FC_LIBRARY_FUNCTION(FC_LIBSYSTEMD, sd_watchdog_enabled)

#endif
