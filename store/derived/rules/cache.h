/* The rule set in force in a replica, compiled once and shared by all threads that ask. */
#ifndef FC_STORE_DERIVED_RULES_CACHE_H
#define FC_STORE_DERIVED_RULES_CACHE_H

#include "store/core/replica/replica.h"
#include "store/derived/rules/ruleset.h"

/* The governors' decision that puts a rule set in force. */
struct fc_ruleset_ruling {
    struct fc_hash hash;   /* of the rule set */
    struct fc_hash record; /* of the rule that names it */
    uint64_t serial;
    struct fc_span reason; /* borrowed from the ledger */
};

/* Finds which rule set is in force, or returns false if none is. It is cheap, as it reads only the
 * ledger. */
bool fc_ruleset_ruling(const struct fc_ledger *ledger, struct fc_ruleset_ruling *out);

/* Gives a reference to the rule set in force; release it. The process keeps the last result by
 * hash, failures included. Works on readers' replicas too. While one thread compiles, others wait
 * for it, or with `wait` false get FC_E_AGAIN.
 *   FC_E_MISSING   the federation has no rule set
 *   FC_E_AGAIN     some of it has not arrived
 *   FC_E_VERSION, FC_E_FORMAT, FC_E_BOUND   this release cannot load it; `error` (or NULL) says why
 *   FC_E_NOMEM and errors of the store */
FC_MUST_USE enum fc_err fc_ruleset_in_force(struct fc_replica *replica, bool wait,
                                            struct fc_ruleset **out, struct fc_error *error);

/* Drops the cached result. */
void fc_ruleset_cache_clear(void);

#endif
