/* What a view sends to peers and reports to its host. */
#ifndef FC_NET_VIEW_OUTPUT_H
#define FC_NET_VIEW_OUTPUT_H

#include "net/view/message.h"
#include "net/view/view.h"

/* May close the link. When out of memory nothing is sent, and the other end times out. */
void fc_view_send(const struct fc_view_host *host, const struct fc_key *key,
                  struct fc_view_message message);

/* Calls the host's `limit` at most once in ten minutes; `*next_us` starts at 0. */
void fc_view_report(const struct fc_view_host *host, uint64_t *next_us, const char *code,
                    uint64_t value, uint64_t now_us);

#endif
