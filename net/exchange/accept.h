/* Validation and acceptance of received records, heads and deltas. */
#ifndef FC_NET_ACCEPT_H
#define FC_NET_ACCEPT_H

#include "net/session/pending.h"

/* Validates a received record and stores it. A record that cannot be accepted yet is added to the
 * session's pending list (pending.h). Returns false if the session was closed.
 *
 * The peer numbers the records that it accepts in its arrival log. `index` is a lower bound on this
 * record's number there, or 0 if the record was not read from that log. */
bool fc_accept_record(struct fc_core *core, const struct fc_pending_source *from, uint64_t index,
                      struct fc_span bytes);

/* Accepts `count` records that this node has requested. `indexes` has the `index` of each. Heads
 * are processed last, and their signatures are verified in one batch. Returns false if the session
 * was closed or core->err is set. */
bool fc_accept_records(struct fc_core *core, struct fc_session *session, const uint64_t *indexes,
                       const struct fc_span *records, uint32_t count);

/* Applies a pushed delta, or leaves its head pending if it cannot be applied yet. Returns false if
 * the session was closed or core->err is set. */
bool fc_accept_delta(struct fc_core *core, const struct fc_pending_source *from, uint64_t index,
                     const struct fc_delta *delta, const struct fc_wire_list *contents);

/* Parses the head in `bytes` into `record` and `head`, and validates it without storing it. Returns
 * FC_OK if it is valid, or FC_E_GAP if it is valid but does not directly follow the stored head. In
 * both cases the feed can be caught up to it. Any other result says why it cannot.
 *
 * `verified` is a head whose signature has been verified. If `bytes` are the same, it remains to be
 * checked only that the signer's key is still the feed's. */
enum fc_err fc_accept_judge(struct fc_core *core, struct fc_span bytes, struct fc_span verified,
                            struct fc_record *record, struct fc_head *head);

#endif
