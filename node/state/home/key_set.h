/* The public halves of a home's key files of one kind, for questions about many participants. */
#ifndef FC_NODE_STATE_HOME_KEY_SET_H
#define FC_NODE_STATE_HOME_KEY_SET_H

#include "node/state/home/home.h"
#include "node/state/home/keyfile.h"

struct fc_key_set {          /* all zero is empty */
    struct fc_keyfile *list; /* without secrets, ascending by key; free it */
    size_t count;
};
/* Skips files that cannot be read. FC_E_IO, FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_key_set_load(const struct fc_home *home, enum fc_key_kind kind,
                                        struct fc_key_set *out);
const struct fc_keyfile *fc_key_set_find(const struct fc_key_set *set, const struct fc_key *key);

#endif
