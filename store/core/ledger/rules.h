/* The rules in force (store/core/record/rule.h). Of the rules that count for one subject, the
 * highest serial wins, then the lower hash. During a dispute, a rule that every rival omits is
 * suspended. Results are borrowed from the ledger until the next add. */
#ifndef FC_STORE_CORE_LEDGER_RULES_H
#define FC_STORE_CORE_LEDGER_RULES_H

#include "store/core/ledger/ledger.h"
#include "store/core/record/rule.h"

#define FC_PRIVACY_SECTION "private" /* store/core/rules/privacy.h */

/* The outcome of the rules about one participant and key. */
struct fc_ruling {
    const struct fc_held *held; /* the rule in force, or NULL */
    struct fc_rule rule;        /* its tag; zero without one */
    uint64_t last_lift;         /* highest serial of a lift that counts, or 0 */
};

struct fc_ruling fc_ledger_ruling(const struct fc_ledger *ledger, const struct fc_hash *participant,
                                  const struct fc_hash *key_hash);

/* Calls `each` for every section rule (store/core/rules/section.h) about this subject whose serial
 * is greater than `above`, in force or not. A result other than FC_OK stops the iteration and is
 * returned. */
typedef enum fc_err fc_section_visitor(void *ctx, const struct fc_held *rule, uint64_t serial);
FC_MUST_USE enum fc_err fc_ledger_each_section(const struct fc_ledger *ledger,
                                               const struct fc_hash *participant,
                                               const struct fc_hash *key_hash, uint64_t above,
                                               fc_section_visitor *each, void *ctx);

/* Whether a dispute keeps this rule out of force. */
bool fc_ledger_is_suspended(const struct fc_ledger *ledger, const struct fc_hash *record);

/* The block that covers an entry, by its own key or as a part; or NULL. */
const struct fc_held *fc_ledger_block(const struct fc_ledger *ledger,
                                      const struct fc_hash *participant, struct fc_span key,
                                      const struct fc_hash *key_hash);

/* Calls back for each of a participant's rules in force, in order of H(key). A return other than
 * FC_OK stops and is returned. */
FC_MUST_USE enum fc_err fc_ledger_rulings(
    const struct fc_ledger *ledger, const struct fc_hash *participant,
    enum fc_err (*each)(void *ctx, const struct fc_ruling *ruling), void *ctx);

/* Whether any rule about the participant is held, in force or not. */
bool fc_ledger_has_rules(const struct fc_ledger *ledger, const struct fc_hash *participant);

#endif
