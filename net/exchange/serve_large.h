/* Serves a large version by itself, under its own head (protocol.md, "Large versions").
 *
 * All of a hub's peers ask for such a version at the same moment. If it answered them all at once,
 * small deltas would wait behind the blocks in its uplink's queue. So peers take turns, and only
 * those that have one are sent entries. */
#ifndef FC_NET_SERVE_LARGE_H
#define FC_NET_SERVE_LARGE_H

#include "net/exchange/serve.h"

enum {
    FC_TURNS = 64,                 /* peers that have a turn at once */
    FC_TURN_US = 5 * FC_SECOND_US, /* a turn ends with MORE, or after this time */
    /* A waiting peer is sent an empty block this often, because it gives up after FC_BLOCK_US. */
    FC_WAITING_BLOCK_US = 10 * FC_SECOND_US,
};

/* Decides whether a FEED request is answered with one large version, and sets `served->large` if
 * so. */
void fc_serve_large_choose(struct fc_core *core, const struct fc_session *session,
                           struct fc_served *served);

/* Sends the next block if the peer has or gets a turn. Returns false if it has to wait. If the
 * version has changed meanwhile, this sends nothing and makes the transfer an ordinary one. */
bool fc_serve_large_block(struct fc_core *core, struct fc_session *session,
                          struct fc_served *served);

/* Counts the turns that have not expired. Call it before each series of fc_serve_large_block. */
void fc_serve_large_count_turns(struct fc_core *core);

/* Ends the peer's turn, if it has one. */
void fc_serve_large_end_turn(struct fc_core *core, struct fc_session *session);

#endif
