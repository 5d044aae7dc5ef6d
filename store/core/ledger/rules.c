/* Rules are stored as takedowns. A party (priv.h) holds one participant's records, with its
 * takedowns sorted by key hash, so the rules about one subject are adjacent. A slot is a stored
 * record, which `counts` unless a charter has left it out or its own charter is not accepted. The
 * roll is the ledger's state. */
#include "store/core/ledger/rules.h"

#include "store/core/ledger/priv.h"
#include "store/util/sorted.h"

static const struct fc_takedown *takedown_at(const struct party *party, size_t index)
{
    return &party->takedowns.list[index]->fact->held.takedown;
}

/* Whether a dispute between rival charters suspends a rule. In general it does if every rival omits
 * the rule from its carry list. There are two exceptions:
 * - A lift is never suspended. The block that it ended would return, and delete documents.
 * - A rule of the privacy section is suspended as soon as one rival omits it. Retired governors can
 *   start a dispute, and must not be able to make a private federation public that way. A rule that
 *   turns privacy on is obeyed even while suspended (store/core/rules/privacy.h). */
static bool is_suspended(const struct roll *roll, const struct fc_held *held,
                         const struct fc_rule *rule)
{
    /* A pin resolves the dispute by choosing a rival. So "a pin may end" a rule if at least one
     * rival omits it, and "every pin ends" it if all do. */
    if (rule->kind == FC_RULE_LIFT || !fc_ledger_pin_may_end(roll, &held->record.hash))
        return false;
    const struct fc_hash privacy = fc_key_hash(fc_span_str(FC_PRIVACY_SECTION));
    return (rule->kind == FC_RULE_SECTION && fc_hash_eq(&held->takedown.key, &privacy)) ||
           fc_ledger_every_pin_ends(roll, &held->record.hash);
}

bool fc_ledger_is_suspended(const struct fc_ledger *ledger, const struct fc_hash *record)
{
    const struct fc_held *held = fc_ledger_find(ledger, record);
    struct fc_rule rule;
    return held && held->record.type == FC_RECORD_TAKEDOWN &&
           fc_rule_read(held->takedown.reason, &rule) && is_suspended(ledger->roll, held, &rule);
}

/* Makes this takedown the ruling if it is a rule in force and outranks the best so far. */
static void update_ruling(const struct roll *roll, const struct slot *slot,
                          struct fc_ruling *ruling)
{
    const struct fc_held *held = &slot->fact->held;
    struct fc_rule rule;
    if (!fc_rule_read(held->takedown.reason, &rule))
        return;
    if (!slot->counts || rule.kind == FC_RULE_UNKNOWN || is_suspended(roll, held, &rule))
        return;
    if (rule.kind == FC_RULE_LIFT && rule.serial > ruling->last_lift)
        ruling->last_lift = rule.serial;
    if (!ruling->held || rule.serial > ruling->rule.serial ||
        (rule.serial == ruling->rule.serial &&
         fc_hash_cmp(&held->record.hash, &ruling->held->record.hash) < 0)) {
        ruling->held = held;
        ruling->rule = rule;
    }
}

/* Decides among the takedowns of `key_hash` from `*at` on, and moves past them. */
static struct fc_ruling select_rule(const struct roll *roll, const struct party *party,
                                    const struct fc_hash *key_hash, size_t *at)
{
    struct fc_ruling ruling = {};
    for (; *at < party->takedowns.count && fc_hash_eq(&takedown_at(party, *at)->key, key_hash);
         ++*at)
        update_ruling(roll, party->takedowns.list[*at], &ruling);
    return ruling;
}

struct fc_ruling fc_ledger_ruling(const struct fc_ledger *ledger, const struct fc_hash *participant,
                                  const struct fc_hash *key_hash)
{
    const struct party *party = fc_ledger_party(ledger->roll, participant);
    if (!party)
        return (struct fc_ruling){};
    size_t at = fc_lower_bound(i, party->takedowns.count,
                               fc_hash_cmp(&takedown_at(party, i)->key, key_hash) < 0);
    return select_rule(ledger->roll, party, key_hash, &at);
}

enum fc_err fc_ledger_each_section(const struct fc_ledger *ledger,
                                   const struct fc_hash *participant,
                                   const struct fc_hash *key_hash, uint64_t above,
                                   fc_section_visitor *each, void *ctx)
{
    size_t count;
    struct slot *const *slots =
        fc_party_takedowns_of(fc_ledger_party(ledger->roll, participant), key_hash, &count);
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        const struct fc_held *held = &slots[i]->fact->held;
        struct fc_rule rule;
        if (fc_rule_read(held->takedown.reason, &rule) && rule.kind == FC_RULE_SECTION &&
            rule.serial > above)
            err = each(ctx, held, rule.serial);
    }
    return err;
}

const struct fc_held *fc_ledger_block(const struct fc_ledger *ledger,
                                      const struct fc_hash *participant, struct fc_span key,
                                      const struct fc_hash *key_hash)
{
    struct fc_ruling ruling = fc_ledger_ruling(ledger, participant, key_hash);
    if (ruling.rule.kind != FC_RULE_BLOCK) {
        /* If the entry is a part of a large dataset, a block of the main entry covers it too. */
        struct fc_hash subject = fc_rule_subject(key, key_hash);
        if (!fc_hash_eq(&subject, key_hash))
            ruling = fc_ledger_ruling(ledger, participant, &subject);
    }
    return ruling.rule.kind == FC_RULE_BLOCK ? ruling.held : nullptr;
}

enum fc_err fc_ledger_rulings(const struct fc_ledger *ledger, const struct fc_hash *participant,
                              enum fc_err (*each)(void *ctx, const struct fc_ruling *ruling),
                              void *ctx)
{
    const struct party *party = fc_ledger_party(ledger->roll, participant);
    enum fc_err err = FC_OK;
    for (size_t at = 0; party && at < party->takedowns.count && err == FC_OK;) {
        struct fc_ruling ruling =
            select_rule(ledger->roll, party, &takedown_at(party, at)->key, &at);
        if (ruling.held)
            err = each(ctx, &ruling);
    }
    return err;
}

bool fc_ledger_has_rules(const struct fc_ledger *ledger, const struct fc_hash *participant)
{
    const struct party *party = fc_ledger_party(ledger->roll, participant);
    struct fc_rule rule;
    for (size_t i = 0; party && i < party->takedowns.count; i++)
        if (fc_rule_read(takedown_at(party, i)->reason, &rule))
            return true;
    return false;
}
