/* Audit log: one JSON object per line for each change over HTTP, in HOME/audit/. Changes by
 * anonymous callers have files of their own, so that they cannot displace the others. Each series
 * keeps its newest FC_AUDIT_FILES_KEPT files. No line contains text of an entry. */
#ifndef FC_NODE_STATE_ACCESS_AUDIT_LOG_H
#define FC_NODE_STATE_ACCESS_AUDIT_LOG_H

#include "node/state/access/grant.h"

enum { FC_AUDIT_FILE_BYTES_MAX = 16 * 1024 * 1024, FC_AUDIT_FILES_KEPT = 8 };

struct fc_audit_access { /* a user who gains or loses roles; without a role, there is none */
    struct fc_hash user;
    char name[FC_CALLER_TEXT_BYTES];
    bool roles[FC_GRANT_ROLES];
};
struct fc_audit_event {
    uint64_t time_ms;
    const struct fc_caller *caller; /* NULL: the operator, with a command */
    const char *method, *path;
    struct fc_hash participant, key; /* all zero: none */
    struct fc_audit_access access;
    unsigned status; /* 0: the client left before the result was known */
};
/* Thread-safe. FC_E_FULL, FC_E_IO, FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_audit_append(const struct fc_home *home,
                                        const struct fc_audit_event *event);
/* Calls `each` for every line, without its newline, oldest first. FC_E_IO, FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_audit_read(const struct fc_home *home,
                                      void (*each)(void *ctx, struct fc_span line), void *ctx);

#endif
