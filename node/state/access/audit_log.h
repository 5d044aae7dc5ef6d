/* The audit log, in HOME/audit/, has one line of JSON for each change over HTTP. It consists of two
 * series of rotated files. Anonymous callers have their own series, so that their changes cannot
 * displace those of others. Each series keeps its newest FC_AUDIT_FILES_KEPT files. No line
 * contains text of an entry. */
#ifndef FC_NODE_STATE_ACCESS_AUDIT_LOG_H
#define FC_NODE_STATE_ACCESS_AUDIT_LOG_H

#include "node/state/access/grant.h"

enum { FC_AUDIT_FILE_BYTES_MAX = 16 * 1024 * 1024, FC_AUDIT_FILES_KEPT = 8 };

/* A user who gains or loses roles. If no role is set, the event changed nobody's access. */
struct fc_audit_access {
    struct fc_hash user;
    char name[FC_CALLER_TEXT_BYTES];
    bool roles[FC_GRANT_ROLES];
};

struct fc_audit_event {
    uint64_t time_ms;
    const struct fc_caller *caller; /* NULL if the operator made the change with a command */
    const char *method, *path;
    struct fc_hash participant, key; /* each is all zero if it does not apply */
    struct fc_audit_access access;
    unsigned status; /* HTTP status, or 0 if the client left before the result was known */
};

/* Appends a line for the event. Thread-safe. Fails with FC_E_FULL, FC_E_IO or FC_E_NOMEM. */
enum fc_err fc_audit_append(const struct fc_home *home, const struct fc_audit_event *event);

/* Calls `visit` for every line, without its newline, oldest first. The line is valid only during
 * the call. Fails with FC_E_IO or FC_E_NOMEM. */
enum fc_err fc_audit_read(const struct fc_home *home, void (*visit)(void *ctx, struct fc_span line),
                          void *ctx);

#endif
