/* A hub that the operator named in the configuration, as `status` shows it. */
#ifndef FC_NET_NAMED_HUB_H
#define FC_NET_NAMED_HUB_H

#include "store/util/crypto.h"

/* The numbers are sent to the command line: add new ones at the end. */
enum fc_named_hub_state {
    FC_NAMED_HUB_LINKED,
    FC_NAMED_HUB_CONNECTING,
    FC_NAMED_HUB_SELF,
    FC_NAMED_HUB_UNKNOWN,
    FC_NAMED_HUB_AMBIGUOUS,
    FC_NAMED_HUB_NO_ENDPOINT,
    FC_NAMED_HUB_TOO_MANY,
};
struct fc_named_hub {
    const char *name;  /* as configured; valid until the list is replaced */
    struct fc_key key; /* of the node, up to FC_NAMED_HUB_SELF */
    enum fc_named_hub_state state;
};
/* A short name for programs, and an explanation for people. */
const char *fc_named_hub_code(enum fc_named_hub_state state);
const char *fc_named_hub_text(enum fc_named_hub_state state);

#endif
