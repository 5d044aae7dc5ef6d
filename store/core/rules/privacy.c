#include "store/core/rules/privacy.h"

#include "store/core/rules/section.h"

struct fc_span fc_privacy_data(bool on)
{
    return fc_span_str(on ? "on\n" : "off\n");
}

/* The manifest of the four bytes is [1, 4, their hash]. It is written out so that nothing can fail.
 */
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
    /* The ledger goes by the key's hash, whatever name the tag shows. */
    return fc_hash_eq(&takedown->key, &name) &&
           fc_hash_eq(&takedown->participant, &takedown->federation) &&
           fc_rule_read(takedown->reason, &rule) && rule.kind == FC_RULE_SECTION;
}

struct fc_privacy_rule fc_privacy_rule(const struct fc_ledger *ledger,
                                       const struct fc_hash *federation, uint64_t remembered)
{
    struct fc_privacy_rule result = {.on_serial = remembered};
    const struct fc_hash name = fc_key_hash(fc_span_str(FC_PRIVACY_SECTION));
    const struct fc_ruling ruling = fc_ledger_ruling(ledger, federation, &name);
    if (ruling.next_serial == 1)
        return result;
    const struct fc_hash off = off_commitment();
    const uint64_t held = fc_ledger_last_other_section(ledger, federation, &name, &off);
    result.on_serial = held > remembered ? held : remembered;
    if (ruling.rule.kind == FC_RULE_SECTION && fc_hash_eq(&ruling.held->takedown.commitment, &off))
        result.off_serial = ruling.rule.serial;
    return result;
}
