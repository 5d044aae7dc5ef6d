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

struct fc_privacy_rule {
    uint64_t on_serial;  /* the highest "on" that is held or remembered, lapsed or not; 0: none */
    uint64_t off_serial; /* of the rule in force if it says "off"; else 0 */
};
/* `remembered` is the highest on_serial that this node has ever seen. */
struct fc_privacy_rule fc_privacy_rule(const struct fc_ledger *ledger,
                                       const struct fc_hash *federation, uint64_t remembered);

static inline bool fc_privacy_rule_is_on(struct fc_privacy_rule rule)
{
    return rule.on_serial > 0 && rule.on_serial >= rule.off_serial;
}

#endif
