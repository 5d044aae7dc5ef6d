/* Compares a peer's copy of a feed with the stored one, without changing anything. */
#ifndef FC_STORE_CORE_REPLICA_UPDATES_LOAD_DIFFERENCES_H
#define FC_STORE_CORE_REPLICA_UPDATES_LOAD_DIFFERENCES_H

#include "store/core/replica/replica.h"

/* The numbers are sent over the control socket. */
enum fc_difference {
    FC_DIFFERENCE_ONLY_THERE,
    FC_DIFFERENCE_CHANGED, /* its document or its status differs */
    FC_DIFFERENCE_ONLY_HERE,
};

/* `version` is that of the stored entry, or 0. `key` is valid during the call. */
typedef void fc_difference_visitor(void *ctx, enum fc_difference kind, struct fc_span key,
                                   fc_version version);

/* Visits the differences that a walk (fc_load_walk) has found. Returns the store's errors. */
enum fc_err fc_load_differences(const struct fc_load *load, fc_difference_visitor *visit,
                                void *ctx);

#endif
