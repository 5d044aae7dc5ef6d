/* Host interface: the core's services for membership (view) and broadcast (spread) modules. */
#ifndef FC_NET_HOST_H
#define FC_NET_HOST_H

#include "net/session/inside.h"

struct fc_view_host fc_host_view(struct fc_core *core);
struct fc_spread_host fc_host_spread(struct fc_core *core);

/* Callbacks that both hosts use. `ctx` is the core. */
uint64_t fc_host_random(void *ctx, uint64_t below);
uint64_t fc_host_round_trip_us(void *ctx, const struct fc_key *key);
size_t fc_host_node_count(void *ctx);
void fc_host_punish(void *ctx, const struct fc_key *key, const char *why);

#endif
