/* The rule that makes a federation private (protocol.md, "Private federations"). Its section
 * has two values, which their manifests' hashes tell apart, so the ledger alone decides and no node
 * waits for the data. */
#ifndef FC_STORE_CORE_RULES_PRIVACY_H
#define FC_STORE_CORE_RULES_PRIVACY_H

#include "store/core/ledger/rules.h"

/* The section's data. */
struct fc_span fc_privacy_data(bool on);
/* Whether the takedown is such a rule. `*on`: it names any data but that of "off". */
bool fc_privacy_rule_is(const struct fc_takedown *takedown, bool *on);

/* An "on", and its place in time: the version of its charter, or of the last charter of the chain
 * before that one, and then its serial. */
struct fc_privacy_on {
    struct fc_hash record;    /* zero if a release up to 0.4 or a bootstrap file is the source */
    uint64_t version, serial; /* serial 0: there is none; version 0: unknown */
};

/* What a node knows besides its ledger. */
struct fc_privacy_memory {
    struct fc_privacy_on on; /* the latest that it has obeyed, in case the store loses it */
    /* It was in sync and public while this version was settled; 0: never. Any "on" for an earlier
     * charter arrived after that, and so is ignored unless it counts. */
    uint64_t public_version;
};

struct fc_privacy_rule {
    bool on;
    bool by_memory;            /* on, for a rule that the ledger lacks */
    struct fc_privacy_on last; /* to be remembered */
    /* An "on" that does not count, and that no "off" outranks; NULL if there is none, or if one
     * that counts decides. Unless `on` is set, it is ignored. Borrowed from the ledger. */
    const struct fc_held *doubtful;
};
struct fc_privacy_rule fc_privacy_rule(const struct fc_ledger *ledger,
                                       const struct fc_hash *federation,
                                       const struct fc_privacy_memory *memory);

#endif
