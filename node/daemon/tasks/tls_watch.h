/* Notices when the TLS certificate's files change, and when the certificate in use ends soon. */
#ifndef FC_NODE_DAEMON_TASKS_TLS_WATCH_H
#define FC_NODE_DAEMON_TASKS_TLS_WATCH_H

#include "node/http/sockets/tls_files.h"
#include "node/state/config/log.h"

struct fc_tls_watch { /* set `log`, and zero the rest */
    const struct fc_log *log;
    uint64_t next_us;
    struct fc_hash last_seen; /* the files' hash at the last poll; zero if they were unreadable */
    bool has_warned;          /* a problem with the files of that hash has been logged */
};

/* Polls the certificate and key files. Returns true if they differ from `served`, the pair in use,
 * and form a valid pair. The caller then makes the server load them, and reports the outcome with
 * one of the functions below. */
bool fc_tls_watch_run(struct fc_tls_watch *watch, const struct fc_config_http *config,
                      const struct fc_tls_files *served, uint64_t now_us);

/* The server has read its files again. */
void fc_tls_watch_reset(struct fc_tls_watch *watch);

/* The server could not use the new files. */
void fc_tls_watch_fail(struct fc_tls_watch *watch, const char *problem);

#endif
