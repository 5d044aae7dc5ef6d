/* Set-aside stores: HOME/store.MILLISECONDS, the name under which a replaced store is kept until
 * erasure deletes it. */
#ifndef FC_NODE_STATE_ERASURE_SET_ASIDE_H
#define FC_NODE_STATE_ERASURE_SET_ASIDE_H

#include "node/state/home/home.h"

/* To be shown whenever a store is set aside. */
extern const char fc_set_aside_warning[];

/* When the store with this file name was set aside; 0 if it is not such a name. */
uint64_t fc_set_aside_time_ms(const char *name);
/* Their file names, oldest first; free them with fc_home_names_free. File errors. */
FC_MUST_USE enum fc_err fc_set_aside_list(const struct fc_home *home, char ***names, size_t *count);

#endif
