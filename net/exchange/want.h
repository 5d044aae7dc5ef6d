/* Requests missing documents from peers. */
#ifndef FC_NET_WANT_H
#define FC_NET_WANT_H

#include "net/session/session.h"

enum {
    FC_WANTS_MAX = 2, /* document requests in flight */
    /* the wait after a failed request; further failures double it */
    FC_WANT_BACKOFF_US = FC_SECOND_US / 2,
    FC_WANT_DOUBLINGS_MAX = 7,
};

/* Handles CONTENTS, the answer to a WANT request. */
void fc_want_contents(struct fc_core *core, struct fc_session *session,
                      const struct fc_wire_contents *contents);

/* Times out old requests, and sends new ones if they are due. */
void fc_want_run(struct fc_core *core);
uint64_t fc_want_deadline_us(const struct fc_core *core);

/* Abandons the requests to this session. */
void fc_want_closed(struct fc_core *core, const struct fc_session *session);
void fc_want_finish(struct fc_core *core);

/* Schedules a request, because `from` has sent entries without their documents. */
void fc_want_soon(struct fc_core *core, const struct fc_session *from);

/* Schedules a request. A document that a repair has dropped does not wait for the pause after
 * requests for others that nobody has. */
void fc_want_after_local_change(struct fc_core *core);

#endif
