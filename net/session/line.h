/* The node's own line, as far as the core can observe it (protocol.md, "The line").
 *
 * A slow peer and a full line look the same from one link. They differ on the other links: behind a
 * full line, every peer's answers queue. So before the core blames a peer or asks for more, it
 * pings the peer that would take over. Such a ping is an "echo". No third peer can make an echo
 * slow, except by really filling the line. */
#ifndef FC_NET_SESSION_LINE_H
#define FC_NET_SESSION_LINE_H

#include "net/session/session.h"

enum {
    FC_LINE_BUSY_BYTES_PER_S = 8 * 1024, /* below this rate, the line counts as unused */
    FC_LINE_FAST_BYTES_PER_S = 256 * 1024,
    FC_LINE_MEMORY_US = 10 * FC_SECOND_US,  /* how long a measurement holds */
    FC_LINE_EXCUSE_US = 120 * FC_SECOND_US, /* the longest wait that a full line can excuse */

    FC_ECHOES = 3,                 /* prompt answers in a row show that the line has room */
    FC_ECHO_US = FC_SECOND_US / 5, /* between two echoes */
    FC_ECHO_DELAY_US = 150 * 1000, /* a prompt answer takes less, beyond the quickest one */
    FC_ECHO_QUICKEST_US = FC_SECOND_US / 2, /* a longer round trip is taken for a queue */
    FC_ECHO_IDLE_US = 2 * FC_SECOND_US,     /* on an idle line, one answer in this time is enough */
};

/* Counts a received message. Only answers to requests for bulk data measure the line, because
 * broadcasts come at their publishers' pace. */
void fc_line_note_message(struct fc_core *core, struct fc_session *session, size_t bytes,
                          bool is_bulk);

/* Counts the part of a long message that has arrived (FC_EVENT_PROGRESS). */
void fc_line_note_progress(struct fc_core *core, struct fc_session *session, uint64_t unread_bytes);

/* Call this when the node begins to wait for bulk data. The line is not idle for the next second,
 * because the data may be on its way. */
void fc_line_expect(struct fc_core *core);

/* The bytes of the last second, and those of the best second that is still remembered. */
uint64_t fc_line_rate(const struct fc_core *core);
uint64_t fc_line_peak(const struct fc_core *core);

/* Whether a message has of late taken long to arrive. */
bool fc_line_is_slow(const struct fc_core *core);

/* Whether next to nothing has arrived for a second or more. */
bool fc_line_is_idle(const struct fc_core *core);

/* Whether a message that is awaited since `since_us` may be queued behind a long one. */
bool fc_line_excuses(const struct fc_core *core, uint64_t since_us);

/* Whether the timeout at `*deadline_us` has expired. While the line excuses the wait, this
 * postpones the deadline instead. */
bool fc_line_times_out(const struct fc_core *core, uint64_t since_us, uint64_t *deadline_us);

/* Whether this peer's data would get through now. If that is not known, this sends an echo when one
 * is due, and makes the core look again (fc_core_review_at). */
bool fc_line_has_room_for(struct fc_core *core, struct fc_session *session);

/* Whether this peer's own data or echoes have come slowly within the last minute. Where the line
 * has a short queue, echoes are prompt now and then although it is full. */
bool fc_line_was_full_for(const struct fc_core *core, const struct fc_session *session);

/* Handles the nonce of a PONG, which may answer an echo. */
void fc_line_note_pong(struct fc_core *core, struct fc_session *session, uint64_t nonce);

#endif
