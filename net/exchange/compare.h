/* Set reconciliation: compares all held records with a peer's and fetches the missing ones. */
#ifndef FC_NET_COMPARE_H
#define FC_NET_COMPARE_H

#include "net/session/session.h"

enum {
    FC_AUDIT_REST_US = 60 * FC_SECOND_US, /* before comparing again with a peer that compared */
    FC_AUDIT_WAIT_US = 2 * FC_SECOND_US,  /* wait for missing records to arrive on their own */
    FC_AUDIT_WAIT_MAX = 64,               /* if at most this many are missing */
    FC_COMPARE_GUESS = 12,      /* symbols an audit asks for: most of the time nothing differs */
    FC_COMPARE_ROUNDS_MAX = 16, /* of symbols; then all items are requested */
    FC_COMPARE_LISTS_MAX = 64,
};

void fc_compare_ask(struct fc_core *core, struct fc_session *session);
void fc_compare_sketch(struct fc_core *core, struct fc_session *session,
                       const struct fc_wire_sketch *sketch);
void fc_compare_records(struct fc_core *core, struct fc_session *session,
                        const struct fc_wire_records *records);
void fc_compare_waited(struct fc_core *core, struct fc_session *session);
void fc_compare_drop(struct fc_session *session);
/* A comparison has ended: `lacking` are missing here, `ahead` are missing at the peer. */
void fc_compare_note(struct fc_core *core, struct fc_session *session, uint32_t lacking,
                     uint32_t ahead);

#endif
