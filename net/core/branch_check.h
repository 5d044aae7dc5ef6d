/* Finds out what a recovery would undo. The first head of a new incarnation stands on the entries
 * that this node holds, and replaces whatever other nodes hold. If the feed has forked, a peer may
 * hold a different branch. This walks that peer's state tree, and lists the entries that differ.
 *
 * Nothing is stored. The peer's head must be signed by the feed's key, but its entries are taken on
 * its word, because they only lead to a warning. Nodes of every release answer. */
#ifndef FC_NET_CORE_BRANCH_CHECK_H
#define FC_NET_CORE_BRANCH_CHECK_H

#include "net/core/core.h"
#include "store/core/replica/updates/load_differences.h"

struct fc_session;
struct fc_wire_nodes;

enum { FC_BRANCH_LISTED_MAX = 1000 };

/* The numbers are sent over the control socket. */
enum fc_branch_state {
    FC_BRANCH_ASKED,
    FC_BRANCH_COMPARED,
    FC_BRANCH_UNANSWERED, /* the peer is not connected, or its answer was of no use */
    FC_BRANCH_TOO_DIFFERENT,
};

struct fc_branch_result {
    enum fc_branch_state state;
    uint64_t count; /* of differences */
    /* The first `listed` differences, each packed as [enum fc_difference, key]. */
    uint32_t listed;
    struct fc_buf items;
};

/* Starts a check with one peer, in place of any other. Call it between steps. Returns
 * FC_E_NOMEM. */
enum fc_err fc_core_check_branch(struct fc_core *core, const struct fc_key *peer,
                                 const struct fc_hash *participant);

/* The state of the last check, until the next step; NULL if that was about something else. */
const struct fc_branch_result *fc_core_branch_result(const struct fc_core *core,
                                                     const struct fc_key *peer,
                                                     const struct fc_hash *participant);

/* -- for core.c and dispatch.c ----------------------------------------------------------------- */

void fc_branch_check_run(struct fc_core *core);
uint64_t fc_branch_check_deadline_us(const struct fc_core *core);
void fc_branch_check_nodes(struct fc_core *core, struct fc_session *session,
                           const struct fc_wire_nodes *nodes);
void fc_branch_check_closed(struct fc_core *core, const struct fc_session *session);
void fc_branch_check_destroy(struct fc_core *core);

#endif
