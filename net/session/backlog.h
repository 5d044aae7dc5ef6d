/* Backlogs: long stretches of a peer's arrival log that this node has yet to read (protocol.md,
 * "Backlogs").
 *
 * All peers hold nearly the same records, so a node that read their logs at once would receive each
 * record several times. Instead one peer, the "reader", has the turn. The others wait, serve the
 * feeds that the reader reports, and compare afterwards. A reader that is slow loses its turn. */
#ifndef FC_NET_SESSION_BACKLOG_H
#define FC_NET_SESSION_BACKLOG_H

#include "net/session/session.h"

enum {
    FC_BACKLOG_ROWS = 64,                   /* more unread records than this are a backlog */
    FC_BACKLOG_LEASE_US = FC_SECOND_US,     /* the most that a reader's lease can last ahead */
    FC_BACKLOG_BYTES_PER_S = 512 * 1024,    /* new records at this rate keep the lease */
    FC_BACKLOG_WAIT_US = 30 * FC_SECOND_US, /* no lease holds a waiting peer back for longer */
    /* A peer that has tried, and was no faster, tries again when so much more has arrived. */
    FC_BACKLOG_RETRY_BYTES = 4 * 1024 * 1024,
};

/* Whether this peer may be asked for its backlog now. If not, it becomes a waiting peer. */
bool fc_backlog_may_ask(struct fc_core *core, struct fc_session *session);

/* Gives the turn to this peer, unless another has it. Call this when asking for a backlog. */
void fc_backlog_claim(struct fc_core *core, struct fc_session *session);

/* Counts the bytes of requested records from this peer that were new. */
void fc_backlog_note_records(struct fc_core *core, struct fc_session *session, uint64_t bytes);

/* Call this for each block of entries, from whichever peer. */
void fc_backlog_note_block(struct fc_core *core);

/* Whether a backlog is being read, and this peer is its reader or waits. Such a peer is ahead of
 * this node, and need not hear of each record that is fetched. */
static inline bool fc_backlog_involves(const struct fc_core *core, const struct fc_session *session)
{
    return core->backlog.reader &&
           (core->backlog.reader == session || session->sync.wait.is_waiting);
}

/* Ends the turn if the reader has little left, or nothing that can be fetched. */
void fc_backlog_review(struct fc_core *core);
void fc_backlog_closed(struct fc_core *core, const struct fc_session *session);

#endif
