/* The participants that a home has a key for. Checks of a node's own keys look only at these, so
 * that they take no longer in a large federation. */
#ifndef FC_NODE_STATE_HOME_LOCAL_MEMBERS_H
#define FC_NODE_STATE_HOME_LOCAL_MEMBERS_H

#include "node/state/home/key_set.h"
#include "store/core/ledger/ledger.h"

struct fc_local_members {        /* all zero is empty */
    struct fc_participant *list; /* in order of id; valid until the ledger changes */
    size_t count, cap;
};

/* Adds the participants with a certificate, also an earlier one, that has one of the keys. Fails
 * with FC_E_NOMEM. The caller frees `members->list`, even then. */
enum fc_err fc_local_members_add(struct fc_local_members *members, const struct fc_ledger *ledger,
                                 const struct fc_key_set *keys);

/* The same for the participants that the home has a reading key for. May also fail with FC_E_IO. */
enum fc_err fc_local_members_add_readers(struct fc_local_members *members,
                                         const struct fc_ledger *ledger,
                                         const struct fc_home *home);

/* Lists the participants whose current feed key is in the home, revoked ones too. A folder that
 * cannot be read has none. */
enum fc_err fc_local_members_hosted(const struct fc_home *home, const struct fc_ledger *ledger,
                                    struct fc_local_members *out);

#endif
