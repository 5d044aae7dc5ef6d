/* The rule that makes a federation private (protocol.md, "Private federations"). Its section is
 * either "on" or "off". The manifest's hash shows which, so the ledger alone decides and no node
 * waits for the data.
 *
 * In doubt, a federation stays private: an "on" rule is obeyed even after it has lapsed or was lost
 * from the store, until an "off" rule in force outranks it. */
#ifndef FC_STORE_CORE_RULES_PRIVACY_H
#define FC_STORE_CORE_RULES_PRIVACY_H

#include "store/core/ledger/rules.h"

/* The section's data. */
struct fc_span fc_privacy_data(bool on);

/* Whether the takedown is a privacy rule. Sets `*on` unless it names the data of "off". */
bool fc_privacy_rule_is(const struct fc_takedown *takedown, bool *on);

/* An "on" rule. Such rules are ordered by `version`, which is that of their charter or of its
 * nearest ancestor in the chain, and then by `serial`. */
struct fc_privacy_on {
    struct fc_hash record; /* zero if a release up to 0.4 or a bootstrap file is the source */
    /* `serial` is 0 if there is no rule, and `version` is 0 if it is unknown. */
    uint64_t version, serial;
};

/* What a node knows besides its ledger. */
struct fc_privacy_memory {
    struct fc_privacy_on on; /* the latest that it has obeyed, in case the store loses it */
    /* The settled charter version at which the node was in sync and public, or 0. An "on" rule
     * under an earlier charter must have arrived after that, so it is ignored unless it is in
     * force. */
    uint64_t public_version;
};

struct fc_privacy_rule {
    bool on;                   /* the federation is private */
    bool by_memory;            /* because of a remembered rule that is not in the ledger */
    struct fc_privacy_on last; /* the latest "on" rule, for the caller to remember */
    /* An "on" rule that is neither in force nor outranked by an "off" rule. It was obeyed only if
     * `on` is set. NULL if there is none, or if a rule in force decides. Borrowed from the
     * ledger. */
    const struct fc_held *doubtful;
};

/* Decides whether the federation is private. */
struct fc_privacy_rule fc_privacy_rule(const struct fc_ledger *ledger,
                                       const struct fc_hash *federation,
                                       const struct fc_privacy_memory *memory);

#endif
