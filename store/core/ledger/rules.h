/* Finds the rules that are in force.
 *
 * A rule is a takedown record with a serial number and a statement (store/core/record/rule.h). Its
 * "subject" is a participant and the hash of a key. A "block" withholds every version of that key,
 * and a "lift" ends a block. A "section" rule names the data for one of the federation's settings.
 *
 * Among the valid rules about one subject, the highest serial wins, and the lower record hash
 * breaks a tie. While rival charters are in dispute, a rule that none of them keeps in force is
 * suspended.
 *
 * Results are borrowed from the ledger until the next record is added. */
#ifndef FC_STORE_CORE_LEDGER_RULES_H
#define FC_STORE_CORE_LEDGER_RULES_H

#include "store/core/ledger/ledger.h"
#include "store/core/record/rule.h"

/* The name of the section that makes a federation private (store/core/rules/privacy.h). */
#define FC_PRIVACY_SECTION "private"

/* The outcome of the rules about one participant and key. */
struct fc_ruling {
    const struct fc_held *held; /* the rule in force, or NULL */
    struct fc_rule rule;        /* its kind and serial; zero if `held` is NULL */
    uint64_t last_lift;         /* the highest serial of a valid lift, or 0 */
};

struct fc_ruling fc_ledger_ruling(const struct fc_ledger *ledger, const struct fc_hash *participant,
                                  const struct fc_hash *key_hash);

/* Calls `each` for every section rule (store/core/rules/section.h) about this subject whose serial
 * is greater than `above`, in force or not. A result other than FC_OK stops the iteration and is
 * returned. */
typedef enum fc_err fc_section_visitor(void *ctx, const struct fc_held *rule, uint64_t serial);
enum fc_err fc_ledger_each_section(const struct fc_ledger *ledger,
                                   const struct fc_hash *participant,
                                   const struct fc_hash *key_hash, uint64_t above,
                                   fc_section_visitor *each, void *ctx);

/* Whether a dispute keeps this rule out of force. */
bool fc_ledger_is_suspended(const struct fc_ledger *ledger, const struct fc_hash *record);

/* Returns the block that covers an entry, or NULL. An entry that is a part of a large dataset is
 * also covered by a block of the dataset's main entry. */
const struct fc_held *fc_ledger_block(const struct fc_ledger *ledger,
                                      const struct fc_hash *participant, struct fc_span key,
                                      const struct fc_hash *key_hash);

/* Calls back for each of a participant's rules in force, in order of H(key). A return other than
 * FC_OK stops and is returned. */
enum fc_err fc_ledger_rulings(const struct fc_ledger *ledger, const struct fc_hash *participant,
                              enum fc_err (*each)(void *ctx, const struct fc_ruling *ruling),
                              void *ctx);

/* Whether any rule about the participant is held, in force or not. */
bool fc_ledger_has_rules(const struct fc_ledger *ledger, const struct fc_hash *participant);

#endif
