/* A home that never runs a node can hand its signed versions to hubs with `fedcat submit --to`. It
 * then remembers in HOME/submitted.json which version they have confirmed.
 *
 * The file marks such a home. `fedcat run` removes it, because peers then fetch what they lack. */
#ifndef FC_NODE_STATE_HOME_SUBMISSIONS_H
#define FC_NODE_STATE_HOME_SUBMISSIONS_H

#include "node/state/home/home.h"
#include "store/core/replica/replica.h"

struct fc_submissions {
    struct fc_hash participant;
    fc_version confirmed; /* the last version that all hubs had; 0: none */
    bool is_rolled_back;  /* a hub has proved a version that this home does not know */
};

#define FC_ROLLED_BACK_REMEDY "continue in the newest copy of the home, or run fedcat repair"

/* Returns false if this home does not submit to hubs. */
bool fc_submissions_read(const struct fc_home *home, struct fc_submissions *out);
enum fc_err fc_submissions_write(const struct fc_home *home,
                                 const struct fc_submissions *submissions);
enum fc_err fc_submissions_forget(const struct fc_home *home);

/* Returns why this home must not sign the participant's next version, or NULL if it may. `group` is
 * the audience of its offers, or NULL. */
const char *fc_submissions_refusal(const struct fc_home *home, struct fc_replica *replica,
                                   const struct fc_hash *participant, const char *group);

/* The same, but only for a rollback, which also stops the node that `repair` starts. */
const char *fc_submissions_rollback_refusal(const struct fc_home *home,
                                            const struct fc_hash *participant);

#endif
