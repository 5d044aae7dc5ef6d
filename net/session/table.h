/* The core's table of sessions: in order of creation, indexed by link and by deadline.
 *
 * An idle session sleeps until its next timer, so the cost of a step does not grow with the number
 * of links. The session of a step's event is woken. Code that gives any other session work (sets
 * `hole`, `sync.needed` or `sync.audit`) must call fc_session_wake. */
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
