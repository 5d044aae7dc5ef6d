/* Announces a new node that replaces a dead one. The "owners" are the participants whose recovery
 * keys were given, and a "recovery" is a certificate with which such a key replaces a feed key.
 *
 * The steps depend on each other in a circle. Peers accept a node only after its operator's feed
 * key has signed a descriptor for it, and that key was lost. A recovery must state a "floor": the
 * last of the old key's versions that stays valid. But the node learns that version only by
 * catching up from those peers.
 *
 * A provisional recovery breaks the circle. Its floor, FC_PROVISIONAL_FLOOR, is so high that every
 * version stays valid. Its key signs only two descriptors: one for the new node, and one that
 * retires the dead node. Once the node has caught up, takeover.c signs the real recovery.
 *
 * The provisional key is derived from the recovery key and never stored. So the node cannot publish
 * with it, and a repeated attempt makes the same certificate instead of a conflicting one.
 *
 * These are ordinary records, which nodes of every release accept. */
#include "node/cmd/node/recovery/internal.h"

#include <string.h>

#include "node/cmd/node/descriptor.h"
#include "node/governance/governance.h"
#include "node/state/config/config.h"
#include "store/util/append.h"

/* Without current records, recoveries made after the backup are unknown. Two different recoveries
 * with the same number would freeze the participant (docs/reference/protocol.md, 11.5.6), so this
 * many numbers are skipped. */
enum { UNKNOWN_RECOVERIES = 12 };

struct plan {
    struct fc_cli *cli;
    const struct fc_announcement *announcement;
    const struct fc_ledger *ledger;
    const struct fc_config *config;
    const struct fc_owner *node_owner; /* the owner that operates the new node */
    struct fc_key dead;                /* the key of the node that is replaced */
    bool retires_dead_node;
};

/* Returns the owner that runs the node with this key, or NULL. */
static const struct fc_owner *owner_of(const struct plan *plan, const struct fc_key *node_key)
{
    struct fc_node node;
    if (fc_ledger_node(plan->ledger, node_key, &node) != FC_OK)
        return nullptr;
    return fc_owners_find(plan->announcement->owners, &node.participant);
}

static void list_nodes(const struct plan *plan)
{
    for (size_t i = 0; i < fc_ledger_node_count(plan->ledger); i++) {
        struct fc_node node;
        fc_ledger_node_at(plan->ledger, i, &node);
        const char *hex = fc_hex_of(&node.key);
        struct fc_span endpoint =
            node.endpoint_count ? node.endpoints[0] : fc_span_str("outgoing only");
        if (owner_of(plan, &node.key))
            (void)fprintf(stderr, "  %s  %.*s\n", hex, (int)endpoint.len,
                          (const char *)endpoint.data);
    }
}

/* Chooses the new node's operator when no owner has a node, as after `node drop`. It prefers
 * an owner that once had a node, as shown by a descriptor. Cut-offs are encoded as descriptors but
 * name no real node, so they do not count. */
static const struct fc_owner *former_operator(const struct plan *plan)
{
    const struct fc_owners *owners = plan->announcement->owners;
    for (size_t i = 0; i < owners->count; i++) {
        for (size_t j = 0; j < fc_ledger_record_count(plan->ledger); j++) {
            const struct fc_held *held = fc_ledger_record_at(plan->ledger, j);
            if (held->record.type == FC_RECORD_DESCRIPTOR && !fc_cut_off_is(&held->descriptor) &&
                fc_hash_eq(&held->descriptor.participant, &owners->list[i].id))
                return &owners->list[i];
        }
    }
    /* Otherwise take the first owner whose participant is known. fc_owners_identify has made sure
     * that there is one. */
    size_t first = 0;
    while (fc_hash_is_zero(&owners->list[first].id))
        first++;
    return &owners->list[first];
}

/* Whether the descriptor is signed by its participant's current key, and that is provisional. */
static bool is_provisional(const struct fc_ledger *ledger, const struct fc_held *held)
{
    struct fc_participant participant;
    if (fc_ledger_participant(ledger, &held->descriptor.participant, &participant) != FC_OK)
        return false;
    const struct fc_certificate *in_force = &participant.certificate->certificate;
    return in_force->floor == FC_PROVISIONAL_FLOOR &&
           fc_record_signed_by(&held->record, &in_force->feed_key);
}

/* Whether an unfinished restore on another machine has announced a node for one of the owners. */
static bool has_provisional_node(const struct plan *plan)
{
    for (size_t i = 0; i < fc_ledger_node_count(plan->ledger); i++) {
        struct fc_node node;
        fc_ledger_node_at(plan->ledger, i, &node);
        if (node.descriptor && owner_of(plan, &node.key) &&
            is_provisional(plan->ledger, node.descriptor))
            return true;
    }
    return false;
}

/* Records are stored one by one, so an interrupted run may have retired the dead node without
 * announcing a new one. Returns that node's operator, or NULL if there was no such run. If `dead`
 * is not NULL, only the retirement of that node counts. */
static const struct fc_owner *interrupted_operator(const struct plan *plan,
                                                   const struct fc_key *dead)
{
    if (has_provisional_node(plan))
        return nullptr;
    for (size_t i = 0; i < fc_ledger_record_count(plan->ledger); i++) {
        const struct fc_held *held = fc_ledger_record_at(plan->ledger, i);
        if (held->record.type != FC_RECORD_DESCRIPTOR || !held->descriptor.retired)
            continue;
        if (dead && !fc_key_eq(&held->descriptor.node_key, dead))
            continue;
        const struct fc_owner *owner =
            fc_owners_find(plan->announcement->owners, &held->descriptor.participant);
        if (owner && is_provisional(plan->ledger, held))
            return owner;
    }
    return nullptr;
}

/* Decides which node to retire and who operates the new one, and sets `dead`, `retires_dead_node`
 * and `node_owner` in the plan. The dead node is the one that --replaces or the backup names, or
 * else the owners' only node. If the choice is unclear, this lists the candidates and fails. */
static enum fc_exit find_dead_node(struct plan *plan)
{
    const struct fc_announcement *announcement = plan->announcement;
    bool replaces_none = announcement->replaces && strcmp(announcement->replaces, "none") == 0;
    bool has_named_node = false;
    if (!announcement->replaces)
        has_named_node =
            fc_json_get_hex32(announcement->inventory, "node_key", plan->dead.b) == FC_OK;
    else if (!replaces_none)
        has_named_node = fc_cli_key(announcement->replaces, &plan->dead) == FC_OK;
    plan->node_owner = has_named_node ? owner_of(plan, &plan->dead) : nullptr;
    plan->retires_dead_node = plan->node_owner != nullptr;
    if (plan->retires_dead_node)
        return FC_EXIT_OK;

    /* No owner's node was named. If the backup's node is in the ledger all the same, its operator
     * is not among the owners. */
    size_t count = 0;
    struct fc_node node;
    if (has_named_node && !announcement->replaces &&
        fc_ledger_node(plan->ledger, &plan->dead, &node) == FC_OK) {
        fc_cli_warn(plan->cli, "the recovery key of the backed-up node's operator is missing: add "
                               "it with --recovery");
        return FC_EXIT_USAGE;
    }

    if (!announcement->replaces)
        plan->node_owner = interrupted_operator(plan, nullptr);
    else if (has_named_node)
        plan->node_owner = interrupted_operator(plan, &plan->dead);
    if (plan->node_owner)
        return FC_EXIT_OK;

    /* Count the owners' nodes, and take the first as the candidate. */
    for (size_t i = 0; i < fc_ledger_node_count(plan->ledger); i++) {
        fc_ledger_node_at(plan->ledger, i, &node);
        const struct fc_owner *owner = owner_of(plan, &node.key);
        if (owner && count++ == 0) {
            plan->node_owner = owner;
            plan->dead = node.key;
        }
    }

    if (count == 0)
        plan->node_owner = former_operator(plan);
    /* Three cases need no choice by the operator:
     *
     * - The owners have one node, and neither the backup nor --replaces named another: retire it.
     * - --replaces none was given: retire nothing.
     * - The owners have no node, and --replaces was not given: retire nothing. */
    plan->retires_dead_node = count == 1 && !has_named_node && !announcement->replaces;
    if (replaces_none || plan->retires_dead_node || (count == 0 && !announcement->replaces))
        return FC_EXIT_OK;

    if (count == 0) {
        fc_cli_warn(plan->cli, "--replaces: the owners of these recovery keys have no node to "
                               "replace. Leave out the option, or add the recovery key of that "
                               "node's operator");
        return FC_EXIT_USAGE;
    }
    fc_cli_warn(plan->cli, "which node does this one replace? Add --replaces NODE-KEY with one of "
                           "these, or --replaces none:");
    list_nodes(plan);
    return FC_EXIT_USAGE;
}

/* Derives the provisional feed key from the secret recovery key and the incarnation (big-endian).
 * Returns its public half. */
static struct fc_key derive_provisional_key(const struct fc_owner *owner, uint16_t incarnation,
                                            struct fc_sign_key *secret)
{
    uint8_t material[sizeof owner->recovery.sign.b + 2];
    struct fc_key public_key;
    memcpy(material, owner->recovery.sign.b, sizeof owner->recovery.sign.b);
    material[sizeof material - 2] = (uint8_t)(incarnation >> 8);
    material[sizeof material - 1] = (uint8_t)incarnation;
    struct fc_hash seed = fc_hash("fedcat.restore.1", fc_span(material, sizeof material));
    fc_sign_key_from_seed(seed.b, secret, &public_key);
    fc_wipe(material, sizeof material);
    fc_wipe(&seed, sizeof seed);
    return public_key;
}

void fc_announce_fill_descriptor(const struct fc_config *config, struct fc_descriptor *descriptor)
{
    bool announced = config->announce_count > 0;
    char *const *list = announced ? config->announce : config->listen;
    uint32_t count = announced ? config->announce_count : config->listen_count;
    descriptor->region = fc_span_str(config->region);
    /* Wildcard addresses are left out, because peers cannot dial them. */
    for (uint32_t i = 0; i < count && descriptor->endpoint_count < FC_ENDPOINTS_MAX; i++)
        if (fc_endpoint_valid(fc_span_str(list[i])) && !strstr(list[i], "//0.0.0.0:") &&
            !strstr(list[i], "//[::]:"))
            descriptor->endpoints[descriptor->endpoint_count++] = fc_span_str(list[i]);
}

/* Appends the provisional recovery, the dead node's retirement and the new node's descriptor. If an
 * earlier attempt's provisional recovery is in force, its key is derived again and no new recovery
 * is signed. */
static enum fc_exit sign_records(const struct plan *plan, const struct fc_certificate *in_force,
                                 struct fc_buf *records)
{
    struct fc_certificate provisional = *in_force;
    struct fc_sign_key key;
    enum fc_exit status = FC_EXIT_OK;
    if (in_force->floor != FC_PROVISIONAL_FLOOR)
        status = fc_recovery_draft(plan->cli, plan->ledger, &plan->node_owner->id, 0,
                                   plan->announcement->records_are_current ? 0 : UNKNOWN_RECOVERIES,
                                   &provisional);
    if (status != FC_EXIT_OK)
        return status;

    provisional.floor = FC_PROVISIONAL_FLOOR;
    provisional.feed_key = derive_provisional_key(plan->node_owner, provisional.incarnation, &key);
    if (!fc_key_eq(&provisional.feed_key, &in_force->feed_key))
        status = fc_recovery_sign(plan->cli, &provisional, &plan->node_owner->recovery, records);

    struct fc_descriptor self = {.node_key = plan->announcement->node_key};
    struct fc_descriptor dead = {
        .node_key = plan->dead, .region = fc_span_str(""), .retired = true};
    fc_announce_fill_descriptor(plan->config, &self);
    /* The retirement comes first. A repeated run that finds the new node in the ledger assumes that
     * the dead one is already retired. */
    enum fc_err err = FC_OK;
    if (plan->retires_dead_node)
        err = fc_descriptor_sign(plan->ledger, &provisional, &dead, &key, records);
    if (err == FC_OK)
        err = fc_descriptor_sign(plan->ledger, &provisional, &self, &key, records);
    fc_wipe(&key, sizeof key);
    if (err == FC_OK)
        return status;
    return fc_cli_fail(plan->cli, err, "cannot sign the descriptors");
}

/* Signs and stores the records that announce the new node. If the ledger already has the node, an
 * earlier run has done that. The descriptor is then signed again in case the address was corrected,
 * but only while the provisional key is still in force. */
static enum fc_exit add_records(struct plan *plan)
{
    struct fc_participant found;
    struct fc_node self;
    struct fc_buf records = {};
    bool known = fc_ledger_node(plan->ledger, &plan->announcement->node_key, &self) == FC_OK;
    enum fc_exit status = FC_EXIT_OK;
    if (known)
        plan->node_owner = owner_of(plan, &self.key);
    else
        status = find_dead_node(plan);
    if (status != FC_EXIT_OK || !plan->node_owner ||
        fc_ledger_participant(plan->ledger, &plan->node_owner->id, &found) != FC_OK)
        return status;

    const struct fc_certificate *in_force = &found.certificate->certificate;
    if (known && in_force->floor != FC_PROVISIONAL_FLOOR)
        return FC_EXIT_OK;
    const size_t retired = plan->retires_dead_node ? 1 : 0;
    if (!known && fc_ledger_participant_node_count(plan->ledger, &found.id) - retired >=
                      in_force->quota_nodes) {
        fc_cli_warn(plan->cli,
                    "the certificate allows %u nodes: name one to retire with --replaces, or ask "
                    "the governors for more (fedcat review --quota-nodes)",
                    in_force->quota_nodes);
        return FC_EXIT_REFUSED;
    }

    status = sign_records(plan, in_force, &records);
    if (status == FC_EXIT_OK)
        status = fc_governance_submit(plan->cli, fc_buf_span(&records), nullptr);
    if (status == FC_EXIT_OK && plan->retires_dead_node)
        fc_cli_note(plan->cli, "retired the old node %.16s...", fc_hex_of(&plan->dead));
    fc_buf_finish(&records);
    return status;
}

/* Appends the records that a peer needs in order to accept the node `self`. The first is the
 * recovery (a certificate with r > 0) whose feed key signed the node's descriptor. Next come the
 * retirements that the same key has signed, and last the descriptor itself. */
static void collect_announcement(const struct fc_ledger *ledger, const struct fc_node *self,
                                 struct fc_buf *out)
{
    const struct fc_certificate *signer = nullptr;
    for (size_t i = 0; i < fc_ledger_record_count(ledger); i++) {
        const struct fc_held *held = fc_ledger_record_at(ledger, i);
        if (held->record.type == FC_RECORD_CERTIFICATE && held->certificate.r > 0 &&
            fc_hash_eq(&held->certificate.participant, &self->participant) &&
            fc_record_signed_by(&self->descriptor->record, &held->certificate.feed_key)) {
            signer = &held->certificate;
            fc_buf_put(out, held->record.bytes);
        }
    }

    for (size_t i = 0; signer && i < fc_ledger_record_count(ledger); i++) {
        const struct fc_held *held = fc_ledger_record_at(ledger, i);
        if (held->record.type == FC_RECORD_DESCRIPTOR && held->descriptor.retired &&
            fc_hash_eq(&held->descriptor.participant, &self->participant) &&
            fc_record_signed_by(&held->record, &signer->feed_key))
            fc_buf_put(out, held->record.bytes);
    }
    fc_buf_put(out, self->descriptor->record.bytes);
}

enum fc_exit fc_announce_node(struct fc_cli *cli, const struct fc_announcement *announcement,
                              struct fc_buf *records)
{
    struct fc_config *config = nullptr;
    struct fc_ledger *ledger = nullptr;
    struct fc_node self;
    struct fc_error error = {};
    enum fc_err err = fc_config_load(&cli->home, &config, &error);
    if (err != FC_OK)
        return fc_cli_fail(cli, err, "%s/fedcat.yaml: %s", cli->home.path, error.text);

    enum fc_exit status = fc_governance_open(cli, nullptr, &ledger);
    struct plan plan = {
        .cli = cli, .announcement = announcement, .ledger = ledger, .config = config};
    if (status == FC_EXIT_OK)
        status = add_records(&plan);
    fc_ledger_destroy(ledger);
    fc_config_free(config);

    /* Reload the ledger, which now has the new records. */
    if (status == FC_EXIT_OK)
        status = fc_governance_open(cli, nullptr, &ledger);
    if (status != FC_EXIT_OK)
        return status;
    if (fc_ledger_node(ledger, &announcement->node_key, &self) == FC_OK && self.descriptor)
        collect_announcement(ledger, &self, records);
    fc_ledger_destroy(ledger);
    err = fc_buf_check(records);
    if (err == FC_OK)
        return FC_EXIT_OK;
    return fc_cli_fail(cli, err, "cannot collect the records");
}
