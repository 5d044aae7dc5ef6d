/* Set reconciliation: finds the records that a peer has and this node lacks, and fetches them. Each
 * record is represented by a short id, its "item". The peer sends either a list of all its items,
 * or coded symbols (net/wire/riblt.h), from which the difference between the two sets can be
 * decoded.
 *
 * An audit is a comparison that is made as a precaution, when nothing is known to be missing. */
#ifndef FC_NET_COMPARE_H
#define FC_NET_COMPARE_H

#include "net/session/session.h"

enum {
    /* A peer's COMPARE makes this node compare in return, unless it has done so within this
     * time. */
    FC_AUDIT_REST_US = 60 * FC_SECOND_US,
    /* Missing records may already be on their way. If at most FC_AUDIT_WAIT_MAX are missing, a
     * comparison may wait this long before it requests them. */
    FC_AUDIT_WAIT_US = 2 * FC_SECOND_US,
    FC_AUDIT_WAIT_MAX = 64,
    FC_COMPARE_GUESS = 12,      /* symbols an audit asks for: most of the time nothing differs */
    FC_COMPARE_ROUNDS_MAX = 16, /* requests for symbols before the whole list is requested */
    FC_COMPARE_LISTS_MAX = 64,  /* SKETCH messages that a list of items may take */
};

/* Starts a comparison by sending COMPARE. */
void fc_compare_ask(struct fc_core *core, struct fc_session *session);

/* Handles the peer's SKETCH, the answer to COMPARE. */
void fc_compare_sketch(struct fc_core *core, struct fc_session *session,
                       const struct fc_wire_sketch *sketch);

/* Handles the peer's RECORDS, the answer to FETCH. */
void fc_compare_records(struct fc_core *core, struct fc_session *session,
                        const struct fc_wire_records *records);

/* Continues a comparison that is waiting for missing records to arrive on their own. */
void fc_compare_waited(struct fc_core *core, struct fc_session *session);

/* Continues a paused comparison, if its records may be requested now. */
void fc_compare_resume(struct fc_core *core, struct fc_session *session);

/* Frees the session's comparison, if any. */
void fc_compare_drop(struct fc_session *session);

/* Records the result of a comparison: `lacking` records are missing here, and `ahead` at the
 * peer. */
void fc_compare_note(struct fc_core *core, struct fc_session *session, uint32_t lacking,
                     uint32_t ahead);

#endif
