/* Validation and acceptance of received records, heads and deltas. */
#ifndef FC_NET_ACCEPT_H
#define FC_NET_ACCEPT_H

#include "net/session/pending.h"

/* Validates a received record, and stores it or adds it to the pending ones. `index` is a lower
 * bound on its position in the peer's arrival log, or 0 if it is not from there. Returns false if
 * the session was closed. */
bool fc_accept_record(struct fc_core *core, const struct fc_pending_source *from, uint64_t index,
                      struct fc_span bytes);

/* Accepts requested records: heads last, with their signatures verified in one batch. Returns false
 * if the session was closed or core->err is set. */
bool fc_accept_records(struct fc_core *core, struct fc_session *session, const uint64_t *indexes,
                       const struct fc_span *records, uint32_t count);

/* Applies a pushed delta, or leaves its head pending if it cannot be applied yet. Returns false if
 * the session was closed or core->err is set. */
bool fc_accept_delta(struct fc_core *core, const struct fc_pending_source *from, uint64_t index,
                     const struct fc_delta *delta, const struct fc_wire_list *contents);

/* Only validates: FC_OK or FC_E_GAP if the feed can be caught up to this head, else the reason. */
enum fc_err fc_accept_judge(struct fc_core *core, struct fc_span bytes, struct fc_record *record,
                            struct fc_head *head);

#endif
