/* Findings are warnings about governance: acts of governors, retired keys and members that an
 * operator should know about. `status`, the log and the metrics all report this one list.
 *
 * Two charters with the same predecessor are "rivals", and a node chooses between them by "pinning"
 * one. A charter's "carry list" names the earlier decisions that it keeps in force. */
#ifndef FC_NODE_CONTROL_OVERSIGHT_FINDINGS_H
#define FC_NODE_CONTROL_OVERSIGHT_FINDINGS_H

#include "node/state/home/home.h"
#include "store/core/replica/replica.h"

enum fc_finding_kind {
    FC_FINDING_MISSING_CHARTER, /* a pinned charter, or its carry list, has not arrived */
    FC_FINDING_RIVAL_CHARTER,   /* retired keys have signed a rival of a settled charter */
    FC_FINDING_SPLIT,           /* other operators follow another charter */
    FC_FINDING_PRIVACY_RULE,    /* a "private on" rule does not count under the charter in force */
    FC_FINDING_IMPOSED_KEYS,    /* the governors gave a member keys that it did not choose */
    FC_FINDING_CLAIMED_NODE,    /* several members claim the same node */
};

enum { FC_FINDING_KINDS = FC_FINDING_CLAIMED_NODE + 1 };

/* The name in JSON and metrics, such as "rival_charter". */
const char *fc_finding_name(enum fc_finding_kind kind);

struct fc_finding {
    enum fc_finding_kind kind;
    struct fc_hash subject; /* a charter, a rule, a participant or a node key */
    const char *text;       /* what happened, and what to do */
};

/* The finding is valid only during the call. */
typedef void fc_finding_visitor(void *ctx, const struct fc_finding *finding);

/* Calls `visit` for each finding. `home` may be NULL. Returns the store's errors, or FC_E_NOMEM. */
enum fc_err fc_findings_each(const struct fc_home *home, struct fc_replica *replica,
                             uint64_t now_ms, fc_finding_visitor *visit, void *ctx);

/* Appends the gauge fedcat_governance_warnings. */
void fc_findings_metrics(const struct fc_home *home, struct fc_replica *replica, uint64_t now_ms,
                         struct fc_buf *out);

#endif
