/* Browser sessions, in memory: they outlive a reload of the configuration, but not a restart. Only
 * hashes of their secrets are kept. Thread-safe. */
#ifndef FC_NODE_STATE_ACCESS_SESSIONS_H
#define FC_NODE_STATE_ACCESS_SESSIONS_H

#include "node/state/access/caller.h"

enum { FC_SESSIONS_MAX = 4096, FC_SESSIONS_PER_USER_MAX = 16 };

struct fc_web_session {
    struct fc_caller caller; /* without grants, which are read on every request */
    /* The hash of the session's token, or of the identity provider's settings. The session is valid
     * only while that token or those settings are. */
    struct fc_hash credential_hash;
};

struct fc_session_limits {
    uint64_t idle_ms, lifetime_ms;
};

struct fc_sessions;

/* Creates an empty table with one reference. Fails with FC_E_NOMEM or FC_E_IO. */
enum fc_err fc_sessions_create(struct fc_sessions **sessions);

/* Adds a reference, and returns `sessions`. */
struct fc_sessions *fc_sessions_share(struct fc_sessions *sessions);

/* Drops a reference, and frees the table with the last one. Accepts NULL. */
void fc_sessions_destroy(struct fc_sessions *sessions);

/* Returns a hash of `bytes` that is keyed with the table's random secret, so that no client can
 * compute it. `purpose` separates different uses. */
struct fc_hash fc_sessions_derive(const struct fc_sessions *sessions, const char *purpose,
                                  struct fc_span bytes);

/* Starts a session, and sets `*secret` to the random value with which the browser identifies it. If
 * the user is at the limit, their least recently used session is evicted. If the table is full, the
 * least recently used session is evicted, preferably one of a user without a role. Fails with
 * FC_E_NOMEM or FC_E_IO. */
enum fc_err fc_sessions_start(struct fc_sessions *sessions, const struct fc_web_session *session,
                              uint64_t now_ms, struct fc_hash *secret);

/* Copies a session to `out` and resets its idle time. Returns false if it is unknown or has
 * expired. */
bool fc_sessions_find(struct fc_sessions *sessions, const struct fc_hash *secret,
                      struct fc_session_limits limits, uint64_t now_ms, struct fc_web_session *out);
void fc_sessions_end(struct fc_sessions *sessions, const struct fc_hash *secret);

#endif
