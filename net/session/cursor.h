/* Sync cursor: how far a peer's arrival log has been processed. Every node numbers the records and
 * heads that it accepts, and its pushes, announcements and pings carry a mark: the range of those
 * numbers that the message accounts for. A range that starts beyond the cursor reveals a gap.
 *
 * For example, with the cursor at 10, the mark (10, 12] moves it to 12. The mark (15, 17] then
 * starts a sync, and is remembered, so that the cursor jumps to 17 once it reaches 15. A new epoch
 * means that the peer's log has restarted, and resets the cursor.
 *
 * In struct fc_sync, `reached` is the cursor and `index` is the end of the log as far as it is
 * known. `needed` requests a sync, which reads the log page by page or, with `compare_first`,
 * compares the two nodes' sets of records. `again` says that the response in flight must not move
 * the cursor. */
#ifndef FC_NET_CURSOR_H
#define FC_NET_CURSOR_H

#include "net/session/session.h"

/* Whether this node has everything that the peer is known to have, apart from heads that it may not
 * accept yet because they are dated in the future. */
bool fc_cursor_is_synced(const struct fc_session *session);

/* Whether the peer has sent such heads. */
bool fc_cursor_has_future_heads(const struct fc_session *session);

/* The same, apart from the feeds that wait for disk space. */
bool fc_cursor_has_all_that_fits(const struct fc_core *core, const struct fc_session *session);

/* Call after anything that may have brought this node in sync with the peer. */
void fc_cursor_note_synced(struct fc_core *core, struct fc_session *session);

/* Processes the mark in a peer's message, which covers the log positions above `prev` up to
 * `index`. It advances the cursor or, if that would leave a gap, schedules a sync. */
void fc_cursor_mark(struct fc_core *core, struct fc_session *session,
                    const struct fc_wire_mark *mark);

/* Rewinds: records at `index` or above in the peer's log may be missing after all. */
void fc_cursor_rewind(struct fc_session *session, uint64_t index);

/* Resets the cursors of all peers, so that everything is compared again. This is needed if records
 * were lost here, or if the rules by which they were validated have changed. */
void fc_cursor_restart_all(struct fc_core *core);

/* Starts the timeout for the response to a sync request. */
void fc_cursor_await_answer(const struct fc_core *core, struct fc_session *session);

/* Call this when all records in the response to a sync request have been accepted. It moves the
 * cursor to `sync.page_next`, the end of that response, unless `sync.again` is set. */
void fc_cursor_answered(struct fc_core *core, struct fc_session *session);

#endif
