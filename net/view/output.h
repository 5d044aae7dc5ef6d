/* What a view sends to peers and reports to its host. */
#ifndef FC_NET_VIEW_OUTPUT_H
#define FC_NET_VIEW_OUTPUT_H

#include "net/view/message.h"
#include "net/view/view.h"

/* Encodes a message and sends it to the peer. Sending may close the link. If memory runs out,
 * nothing is sent, and the other end times out. */
void fc_view_send(const struct fc_view_host *host, const struct fc_key *key,
                  struct fc_view_message message);

/* Tells the host, which is the core, that the limit named `code` was reached, but at most once in
 * ten minutes. `*next_us` holds the earliest time for the next report, and starts at 0. */
void fc_view_report(const struct fc_view_host *host, uint64_t *next_us, const char *code,
                    uint64_t value, uint64_t now_us);

#endif
