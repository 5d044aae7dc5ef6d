#include "sim/world/abuse.h"

#include <stdlib.h>

#include "sim/world/priv.h"
#include "store/core/ledger/decisions/numbers.h"
#include "store/util/list.h"

enum { RIVAL_SUCCESSORS = 3 };

/* Signs and submits a record, and frees `body`. The node may refuse it; the run's invariants check
 * the outcome. */
static void submit_record(struct fc_world *world, uint32_t via, enum fc_record_type type,
                          struct fc_buf *body, const struct fc_sign_key *signers, uint32_t count)
{
    struct fc_buf record = {};
    fc_world_sign(world, type, body, signers, count, &record);
    const enum fc_err err = fc_world_hand_in(world, via, fc_buf_span(&record));
    if (err != FC_OK)
        fc_world_say(world, "%s refuses it: %s", world->nodes[via]->name, fc_err_text(err));
    fc_buf_finish(&record);
    fc_buf_finish(body);
}

void fc_world_stray_list(struct fc_world *world, uint32_t via)
{
    /* The text takes the place of one 32-byte hash. */
    static const char text[32] = "a stranger's text";
    const struct fc_carry carry = {.federation = world->federation,
                                   .version = world->charter.version + 1,
                                   .count = 1,
                                   .hashes = fc_span(text, sizeof text)};
    struct fc_buf body = {};
    if (fc_carry_body(&carry, &body) != FC_OK)
        abort();
    fc_world_say(world, "a stranger submits a carry list, at %s", world->nodes[via]->name);
    submit_record(world, via, FC_RECORD_CARRY, &body, nullptr, 0);
}

static struct fc_key imposed_key(const struct fc_world *world)
{
    uint8_t seed[32];
    struct fc_sign_key secret;
    struct fc_key key;
    fc_world_derive(world, "imposed", 0, 0, seed);
    fc_sign_key_from_seed(seed, &secret, &key);
    return key;
}

bool fc_world_is_imposed_key(const struct fc_world *world, const struct fc_key *key)
{
    const struct fc_key imposed = imposed_key(world);
    return fc_key_eq(key, &imposed);
}

/* Copies the owner's current certificate at `via`, and puts in the governors' imposed key. Returns
 * false if the owner has none there. */
static bool draft_certificate(const struct fc_world *world, uint32_t owner, uint32_t via,
                              struct fc_certificate *out)
{
    struct fc_participant known;
    if (fc_ledger_participant(fc_replica_ledger(world->nodes[via]->replica),
                              &world->nodes[owner]->participant, &known) != FC_OK)
        return false;
    *out = known.certificate->certificate;
    out->r = 0; /* `r` counts the owner's recoveries; it is 0 when governors sign */
    out->feed_key = imposed_key(world);
    return true;
}

static void submit_certificate(struct fc_world *world, uint32_t via,
                               const struct fc_certificate *certificate,
                               const struct fc_sign_key *governors)
{
    struct fc_buf body = {};
    if (fc_certificate_body(certificate, &body) != FC_OK)
        abort();
    /* `admit` is the number of governors who must sign a certificate. */
    submit_record(world, via, FC_RECORD_CERTIFICATE, &body, governors, world->charter.admit);
}

void fc_world_exhaust_numbers(struct fc_world *world, uint32_t owner, uint32_t via)
{
    /* `retired` holds the previous charter and its governors. Its version is 0 before the first
     * rotation. */
    const struct fc_world_retired *retired = &world->retired;
    struct fc_certificate certificate;
    if (retired->charter.version == 0 || !draft_certificate(world, owner, via, &certificate))
        return;
    certificate.charter = retired->charter_hash;
    certificate.g = FC_NUMBER_MAX;
    certificate.incarnation = UINT16_MAX;
    fc_world_say(world, "retired governors certify %s with the highest numbers, at %s",
                 world->nodes[owner]->name, world->nodes[via]->name);
    submit_certificate(world, via, &certificate, retired->governors);
}

void fc_world_impose_key(struct fc_world *world, uint32_t owner, uint32_t via)
{
    struct fc_world_node *node = world->nodes[owner];
    struct fc_replica *replica = world->nodes[via]->replica;
    const struct fc_ledger *ledger = fc_replica_ledger(replica);
    struct fc_certificate certificate;
    struct fc_feed feed;
    if (!draft_certificate(world, owner, via, &certificate))
        return;

    /* Supersede the owner's certificate: take the governors' next sequence number (`g`) and the
     * feed's next incarnation. `floor` is the sequence number that the feed has reached. */
    certificate.charter = world->charter_hash;
    certificate.g = node->g = fc_ledger_last_g(ledger, &node->participant) + 1;
    certificate.incarnation =
        fc_ledger_last_incarnation(ledger, &node->participant, FC_SKIPPED_INCARNATIONS_MAX) + 1;
    if (fc_replica_feed_kept(replica, &node->participant, &feed) == FC_OK)
        certificate.floor = fc_version_seq(feed.version);

    fc_world_say(world, "governors give %s a key of their own, at %s", node->name,
                 world->nodes[via]->name);
    submit_certificate(world, via, &certificate, world->governors);
}

static enum fc_err pin_charter(void *ctx, struct fc_replica *replica)
{
    return fc_replica_pin(replica, ctx);
}

void fc_world_late_rival(struct fc_world *world, uint32_t via)
{
    struct fc_world_retired *retired = &world->retired;
    struct fc_charter rival = retired->charter;
    if (rival.version == 0)
        return;

    fc_world_say(world, "operators pin charter %llu; retired governors sign a rival, at %s",
                 (unsigned long long)rival.version + 1, world->nodes[via]->name);
    for (uint32_t i = 0; i < world->node_count; i++)
        if (fc_world_can_govern(world, i) &&
            fc_world_local(world, i, pin_charter, &retired->successor) != FC_OK)
            abort();
    /* Record the pinned charter as the one that operators choose over its rival. */
    if (!fc_list_room_of(world->chosen, world->chosen_count))
        abort();
    world->chosen[world->chosen_count++] = retired->successor;

    /* The rival has the same predecessor as the pinned charter, and each successor follows the one
     * before. */
    rival.federation = world->federation;
    rival.previous = retired->charter_hash;
    rival.carried_count = 0;
    rival.carried = (struct fc_hash){{0}};
    for (int i = 0; i <= RIVAL_SUCCESSORS; i++) {
        struct fc_buf body = {};
        rival.version++;
        if (fc_charter_body(&rival, &body) != FC_OK)
            abort();
        /* The body is encoded already, so this sets the predecessor for the next round. */
        rival.previous = fc_record_hash(FC_RECORD_CHARTER, fc_buf_span(&body));
        submit_record(world, via, FC_RECORD_CHARTER, &body, retired->governors,
                      world->governor_count);
    }
}

void fc_world_claim_node(struct fc_world *world, uint32_t owner, uint32_t via)
{
    const struct fc_world_node *claimant = world->nodes[via];
    const struct fc_descriptor claim = {.federation = world->federation,
                                        .participant = claimant->participant,
                                        .node_key = world->nodes[owner]->node_key,
                                        .seq = 1,
                                        .time_ms = fc_world_wall_ms(world, claimant)};
    struct fc_buf body = {};
    if (owner == via)
        return;
    if (fc_descriptor_body(&claim, &body) != FC_OK)
        abort();
    fc_world_say(world, "%s claims the node of %s", claimant->name, world->nodes[owner]->name);
    submit_record(world, via, FC_RECORD_DESCRIPTOR, &body, &claimant->feed_key, 1);
}
