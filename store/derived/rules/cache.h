/* The rule set in force in a replica, compiled once and shared by all threads that ask. */
#ifndef FC_STORE_DERIVED_RULES_CACHE_H
#define FC_STORE_DERIVED_RULES_CACHE_H

#include "store/core/replica/replica.h"
#include "store/derived/rules/ruleset.h"

/* The governors' decision that puts a rule set in force. */
struct fc_ruleset_ruling {
    struct fc_hash hash;   /* of the rule set */
    struct fc_hash record; /* the hash of the governors' signed record */
    uint64_t serial;       /* a decision with a higher number supersedes this one */
    struct fc_span reason; /* borrowed from the ledger */
};

/* Finds which rule set is in force, or returns false if none is. It is cheap, as it reads only the
 * ledger. */
bool fc_ruleset_ruling(const struct fc_ledger *ledger, struct fc_ruleset_ruling *out);

/* Sets `*out` to the rule set in force, which the caller releases. The process caches the last
 * result, even if it is a failure to compile. `replica` may be a reading thread's snapshot. If
 * another thread is compiling, the call waits for it, or returns FC_E_AGAIN if `wait` is false. The
 * other errors are:
 *
 * - FC_E_MISSING if the federation has no rule set;
 * - FC_E_AGAIN if some of it has not arrived;
 * - FC_E_VERSION, FC_E_FORMAT or FC_E_BOUND if this release cannot load it, with the reason in
 *   `error` unless that is NULL;
 * - FC_E_NOMEM and the errors of the store. */
enum fc_err fc_ruleset_in_force(struct fc_replica *replica, bool wait, struct fc_ruleset **out,
                                struct fc_error *error);

/* Drops the cached result. */
void fc_ruleset_cache_clear(void);

#endif
