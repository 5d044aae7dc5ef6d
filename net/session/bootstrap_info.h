/* What a node knows about one of its bootstrap peers, for `status`. */
#ifndef FC_NET_BOOTSTRAP_INFO_H
#define FC_NET_BOOTSTRAP_INFO_H

#include "store/util/crypto.h"

/* The outcome of the last contact. */
enum fc_bootstrap_state {
    FC_BOOTSTRAP_UNTRIED,
    FC_BOOTSTRAP_UNREACHABLE,      /* no answer, or the answer came from another key */
    FC_BOOTSTRAP_NOT_ADMITTED,     /* it refused this node, which it does not know as a member */
    FC_BOOTSTRAP_REFUSED,          /* it refused this node for another reason: see `reason` */
    FC_BOOTSTRAP_OTHER_FEDERATION, /* it belongs to another federation */
    FC_BOOTSTRAP_NOT_MEMBER,       /* it was removed, or did not prove that it is a member */
    FC_BOOTSTRAP_FAULTY,           /* this node closed the link: see `reason` */
    FC_BOOTSTRAP_REACHED,          /* the last session was fine; there is none now */
    FC_BOOTSTRAP_CONNECTED,
};

struct fc_bootstrap_info {
    struct fc_key key;
    struct fc_span endpoint; /* the first listed; valid until the list is replaced */
    enum fc_bootstrap_state state;
    const char *reason;  /* static text, never the peer's own; "" if the state says it all */
    uint64_t contact_ms; /* wall time of the last outcome; 0: none */
};

#endif
