/* The core's table of sessions. It is in order of creation, and is also indexed by link and by
 * deadline (the "agenda"). A session's `place` is its index in the table.
 *
 * In each step the core handles one event, and then visits only the sessions that are awake. An
 * idle session sleeps until its next timer, so the cost of a step does not grow with the number of
 * links. The session that the event belongs to is woken automatically. Code that gives any other
 * session work must call fc_session_wake. Such work is a ping (`hole`), a sync (`sync.needed`) or a
 * comparison (`sync.audit`). */
#ifndef FC_NET_SESSION_TABLE_H
#define FC_NET_SESSION_TABLE_H

#include "net/session/session.h"

/* Returns false if out of memory. */
bool fc_sessions_add(struct fc_core *core, struct fc_session *session);

/* Removes the closed sessions, and passes each to `release`. */
void fc_sessions_sweep(struct fc_core *core, void (*release)(struct fc_session *session));
void fc_sessions_finish(struct fc_core *core); /* frees the table, not the sessions */

/* The first session at or after this place that is awake or whose timer has expired; or NULL. It
 * stays awake until the step ends. */
struct fc_session *fc_sessions_next_awake(struct fc_core *core, uint32_t place);

/* Ends a step: puts idle sessions to sleep, and returns the earliest deadline of any session. */
uint64_t fc_sessions_schedule(struct fc_core *core);

#endif
