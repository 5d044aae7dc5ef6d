/* The budget of bytes in flight, which all transfers share (protocol.md, "Catching up a feed").
 *
 * It is what the line has lately carried in a second. That keeps the line busy, and other messages
 * wait for about a second at most. On a faster line it doubles with each round trip, because what
 * arrives both leaves the flight and raises the budget. */
#ifndef FC_NET_EXCHANGE_CATCHUP_BUDGET_H
#define FC_NET_EXCHANGE_CATCHUP_BUDGET_H

#include "net/exchange/catchup.h"

enum {
    FC_BUDGET_START_BYTES = 256 * 1024, /* the least, unless the line is known to be slow */
    FC_BUDGET_BYTES_MAX = 32 * 1024 * 1024,
    FC_WINDOW_BYTES = 8 * 1024 * 1024, /* the most bytes in flight from one peer */
    FC_WINDOW_BLOCKS = 64,             /* the most blocks in flight of a whole feed */
    /* The same for changes, so that the small deltas behind them do not wait long. It is also the
     * most credit that a request begins with. */
    FC_CREDIT = 4,
    FC_LOADS_MAX = 256, /* while so many transfers are receiving, a peer gets only one more */
};

/* Whether a transfer from this peer may begin now. */
bool fc_budget_admits(struct fc_core *core, struct fc_session *session);

/* Returns the credit for a new request for blocks, and counts it. */
uint32_t fc_budget_open(struct fc_core *core, struct fc_catchup *load);

/* Counts a block that has arrived. */
void fc_budget_note_block(struct fc_core *core, struct fc_catchup *load,
                          const struct fc_wire_block *block);

/* Call this after a transfer's stage has changed, and with `used` cleared when it ends. */
void fc_budget_update(struct fc_core *core, struct fc_catchup *load);

/* Sends MORE for the transfers in turn, as far as the budget has room. */
void fc_budget_grant(struct fc_core *core);

#endif
