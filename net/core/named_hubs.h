/* Resolves the hubs that the operator named to node keys, for the view. */
#ifndef FC_NET_NAMED_HUBS_H
#define FC_NET_NAMED_HUBS_H

#include "net/core/core.h"

/* The view host's `named`; `ctx` is the core. Logs the names that cannot be used. */
uint32_t fc_named_hubs_resolve(void *ctx, struct fc_key keys[FC_VIEW_NAMED_MAX]);
void fc_named_hubs_destroy(struct fc_core *core);

#endif
