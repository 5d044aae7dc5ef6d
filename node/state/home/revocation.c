#include "node/state/home/revocation.h"

#include <string.h>
#include <strings.h>

#include "store/util/crypto.h"

enum { PREFIX_DIGITS_MIN = 8 }; /* to name a key or id in `hubs` */

/* If the ledger's record at `index` assigns a node key to a revoked participant, returns that key
 * and sets `owner` to the participant. Otherwise returns NULL. */
static const struct fc_key *revoked_key(const struct fc_ledger *ledger, size_t index,
                                        struct fc_participant *owner)
{
    const struct fc_held *held = fc_ledger_record_at(ledger, index);
    bool is_certificate = held->record.type == FC_RECORD_CERTIFICATE;
    if (!is_certificate && held->record.type != FC_RECORD_DESCRIPTOR)
        return nullptr;
    const struct fc_hash *id =
        is_certificate ? &held->certificate.participant : &held->descriptor.participant;
    if (fc_ledger_participant(ledger, id, owner) != FC_OK || !owner->revocation)
        return nullptr;
    return is_certificate ? &held->certificate.node_key : &held->descriptor.node_key;
}

const struct fc_revocation *fc_revocation_of_node(const struct fc_ledger *ledger,
                                                  const struct fc_key *key)
{
    struct fc_node node;
    if (fc_key_is_zero(key) || fc_ledger_node(ledger, key, &node) == FC_OK)
        return nullptr;

    for (size_t i = 0; i < fc_ledger_record_count(ledger); i++) {
        struct fc_participant owner;
        const struct fc_key *found = revoked_key(ledger, i, &owner);
        if (found && fc_key_eq(found, key))
            return &owner.revocation->revocation;
    }
    return nullptr;
}

static void count_node(void *ctx, const struct fc_node *node)
{
    size_t *count = ctx;
    (void)node;
    (*count)++;
}

bool fc_revocation_operator_has_left(const struct fc_ledger *ledger, const struct fc_key *key)
{
    const struct fc_descriptor *retired_descriptor = nullptr;
    struct fc_node node;
    /* The ledger lists only nodes that are still active. */
    if (fc_ledger_node(ledger, key, &node) == FC_OK)
        return false;

    /* Find the descriptor that retired this node. */
    for (size_t i = 0; i < fc_ledger_record_count(ledger) && !retired_descriptor; i++) {
        const struct fc_held *held = fc_ledger_record_at(ledger, i);
        if (held->record.type == FC_RECORD_DESCRIPTOR && held->descriptor.retired &&
            fc_key_eq(&held->descriptor.node_key, key))
            retired_descriptor = &held->descriptor;
    }

    if (!retired_descriptor)
        return false;

    /* Its operator has not left while it claims another node. The ledger also keeps descriptors
     * that a recovery has voided, so the records alone do not tell. */
    size_t claimed = 0;
    const enum fc_err err =
        fc_ledger_claimed_nodes(ledger, &retired_descriptor->participant, count_node, &claimed);
    return err == FC_OK && claimed == 0;
}

static bool has_hex_prefix(const uint8_t id[32], const char *prefix)
{
    char hex[65];
    fc_hex(id, 32, hex);
    return strlen(prefix) >= PREFIX_DIGITS_MIN && strncasecmp(hex, prefix, strlen(prefix)) == 0;
}

bool fc_revocation_matches_hub(const struct fc_ledger *ledger, const char *name)
{
    bool revoked = false;
    /* First try `name` as a participant. A match that is not revoked takes precedence. */
    for (size_t i = 0; i < fc_ledger_participant_count(ledger); i++) {
        struct fc_participant member;
        fc_ledger_participant_at(ledger, i, &member);
        if (!has_hex_prefix(member.id.b, name) &&
            !fc_span_eq(member.certificate->certificate.name, fc_span_str(name)))
            continue;
        if (!member.revocation)
            return false;
        revoked = true;
    }

    /* Then try it as a node key. */
    for (size_t i = 0; i < fc_ledger_record_count(ledger) && !revoked; i++) {
        struct fc_participant owner;
        const struct fc_key *key = revoked_key(ledger, i, &owner);
        revoked = key && has_hex_prefix(key->b, name) && fc_revocation_of_node(ledger, key);
    }
    return revoked;
}
