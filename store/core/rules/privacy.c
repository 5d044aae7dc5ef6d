/* A privacy rule is stored as a takedown record (store/core/record/rule.h), whose `commitment` is
 * the hash of the manifest of "on" or "off". The decision has three steps: find the "off" rule in
 * force, if any; look for a stored "on" rule that it does not outrank; and do the same for the "on"
 * rule that the node remembers, if the ledger has lost it. */
#include "store/core/rules/privacy.h"

#include "store/core/ledger/pins.h"
#include "store/core/rules/section.h"

struct fc_span fc_privacy_data(bool on)
{
    return fc_span_str(on ? "on\n" : "off\n");
}

/* Returns the hash of the manifest of "off". That is the MessagePack array [format 1, size 4, hash
 * of the data], spelled out so that nothing can fail. */
static struct fc_hash off_commitment(void)
{
    enum { PREFIX_BYTES = 5 };
    const struct fc_hash piece = fc_piece_hash(fc_privacy_data(false));
    uint8_t manifest[PREFIX_BYTES + sizeof piece.b] = {0x93, 1, 4, 0xc4, sizeof piece.b};
    memcpy(manifest + PREFIX_BYTES, piece.b, sizeof piece.b);
    return fc_piece_hash(fc_span(manifest, sizeof manifest));
}

bool fc_privacy_rule_is(const struct fc_takedown *takedown, bool *on)
{
    const struct fc_hash name = fc_key_hash(fc_span_str(FC_PRIVACY_SECTION));
    const struct fc_hash off = off_commitment();
    struct fc_rule rule;
    *on = !fc_hash_eq(&takedown->commitment, &off);
    /* The rule must be about the federation itself and about the privacy section. The record's
     * `reason` also names a section, but the ledger goes by the hash in `key`, so this does too. */
    return fc_hash_eq(&takedown->key, &name) &&
           fc_hash_eq(&takedown->participant, &takedown->federation) &&
           fc_rule_read(takedown->reason, &rule) && rule.kind == FC_RULE_SECTION;
}

/* The state of a pass over all stored privacy rules. */
struct scan {
    const struct fc_ledger *ledger;
    const struct fc_privacy_memory *memory;
    struct fc_hash off_commitment;
    uint64_t off_version, off_serial; /* of the rule in force if it says "off"; else 0 */
    /* `found_remembered` means that the ledger has the rule in `memory->on`. `has_on_in_force`
     * means that an "on" rule is in force and is not outranked. */
    bool found_remembered, has_on_in_force;
    struct fc_privacy_rule result;
};

static bool is_later(const struct fc_privacy_on *a, const struct fc_privacy_on *b)
{
    return a->version != b->version ? a->version > b->version : a->serial > b->serial;
}

/* Whether the "off" rule in force overrides this "on" rule. Normally the higher serial number wins.
 * But retired governors could sign an "on" rule with the highest possible serial, under their old
 * charter. So an "on" rule that is not in force also loses to an "off" rule of a later charter. */
static bool is_outranked(const struct scan *scan, const struct fc_privacy_on *on, bool in_force)
{
    return scan->off_serial > on->serial ||
           (!in_force && on->version > 0 && scan->off_version > on->version);
}

/* Called for each stored privacy rule, whether or not it is in force. Adds the effect of an "on"
 * rule to the result, and skips an "off" rule. */
static enum fc_err visit_rule(void *ctx, const struct fc_held *held, uint64_t serial)
{
    struct scan *scan = ctx;
    const struct fc_privacy_on *remembered = &scan->memory->on;
    if (fc_hash_eq(&held->takedown.commitment, &scan->off_commitment))
        return FC_OK;

    const struct fc_privacy_on on = {
        held->record.hash, fc_ledger_chain_version(scan->ledger, &held->takedown.charter), serial};
    const bool in_force = fc_ledger_in_force(scan->ledger, &on.record);
    /* Ignore a rule that is not in force if the node has found the federation public under a later
     * charter. */
    const bool ignored = !in_force && on.version < scan->memory->public_version;

    /* If the remembered rule's hash is unknown, any "on" rule with at least its serial stands for
     * it. */
    if (fc_hash_is_zero(&remembered->record))
        scan->found_remembered |= serial >= remembered->serial;
    else
        scan->found_remembered |= fc_hash_eq(&remembered->record, &on.record);
    if (!ignored && is_later(&on, &scan->result.last))
        scan->result.last = on;

    if (is_outranked(scan, &on, in_force))
        return FC_OK;
    scan->result.on |= !ignored;
    scan->has_on_in_force |= in_force;
    /* Report a rule that is not in force, preferring one that is obeyed to one that is ignored. */
    if (!in_force && (!ignored || !scan->result.doubtful))
        scan->result.doubtful = held;
    return FC_OK;
}

struct fc_privacy_rule fc_privacy_rule(const struct fc_ledger *ledger,
                                       const struct fc_hash *federation,
                                       const struct fc_privacy_memory *memory)
{
    if (memory->on.serial == 0 && !fc_ledger_has_rules(ledger, federation))
        return (struct fc_privacy_rule){};

    const struct fc_hash name = fc_key_hash(fc_span_str(FC_PRIVACY_SECTION));
    const struct fc_ruling ruling = fc_ledger_ruling(ledger, federation, &name);
    struct scan scan = {.ledger = ledger, .memory = memory, .off_commitment = off_commitment()};
    struct fc_privacy_rule *result = &scan.result;
    if (ruling.rule.kind == FC_RULE_SECTION &&
        fc_hash_eq(&ruling.held->takedown.commitment, &scan.off_commitment)) {
        scan.off_version = fc_ledger_chain_version(ledger, &ruling.held->takedown.charter);
        scan.off_serial = ruling.rule.serial;
    }

    /* The 0 selects all serial numbers. The call cannot fail, because visit_rule never does. */
    (void)!fc_ledger_each_section(ledger, federation, &name, 0, visit_rule, &scan);

    /* The ledger has lost the rule that this node obeyed last. Treat it like a stored rule that is
     * not in force. */
    if (memory->on.serial > 0 && !scan.found_remembered) {
        result->by_memory = !is_outranked(&scan, &memory->on, false);
        result->on |= result->by_memory;
        if (result->by_memory || is_later(&memory->on, &result->last))
            result->last = memory->on;
    }
    if (scan.has_on_in_force)
        result->doubtful = nullptr;
    return *result;
}
