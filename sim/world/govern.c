#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "sim/world/gate.h"
#include "sim/world/priv.h"
#include "store/core/ledger/decisions/feed_restart.h"
#include "store/core/ledger/decisions/numbers.h"
#include "store/core/replica/checkpoint.h"
#include "store/util/list.h"
#include "store/util/merkle.h"

enum { FAR_MS = 10 };

static int compare_keys(const void *a, const void *b)
{
    struct fc_key left = fc_sign_key_public(a);
    struct fc_key right = fc_sign_key_public(b);
    return fc_key_cmp(&left, &right);
}

static struct fc_sign_key make_governor(struct fc_world *world)
{
    uint8_t seed[32];
    struct fc_sign_key secret;
    struct fc_key pub;
    fc_world_derive(world, "governor", world->governors_made++, 0, seed);
    fc_sign_key_from_seed(seed, &secret, &pub);
    return secret;
}

static void fill_governors(struct fc_world *world)
{
    static const char *const countries[] = {"FR", "DE", "IT", "ES", "NL", "BE", "PL", "SE"};
    qsort(world->governors, world->governor_count, sizeof world->governors[0], compare_keys);
    world->charter.governor_count = world->governor_count;
    for (uint32_t i = 0; i < world->governor_count; i++)
        world->charter.governors[i] =
            (struct fc_governor){.name = fc_span_str("Governor"),
                                 .country = fc_span_str(countries[i % 8]),
                                 .key = fc_sign_key_public(&world->governors[i])};
}

/* Signs a body by many; appends the record. Of those in every store from the start it is known that
 * they verify; all others are checked once. */
void fc_world_sign(struct fc_world *world, enum fc_record_type type, const struct fc_buf *body,
                   const struct fc_sign_key *secrets, uint32_t count, struct fc_buf *out)
{
    struct fc_signature signatures[2 * FC_GOVERNORS_MAX];
    struct fc_hash hash = fc_record_hash(type, fc_buf_span(body));
    for (uint32_t i = 0; i < count; i++) {
        signatures[i] = (struct fc_signature){.signer = fc_sign_key_public(&secrets[i]),
                                              .sig = fc_sign(&secrets[i], &hash)};
        if (world->seeding)
            fc_memo_note(&world->memo, &signatures[i].signer, &hash, &signatures[i].sig);
    }
    enum fc_err err = fc_record_write(type, fc_buf_span(body), signatures, count, out);
    assert(err == FC_OK);
}

static void adopt(struct fc_world *world, const struct fc_sign_key *signers, uint32_t count)
{
    struct fc_buf body = {0};
    enum fc_err err = fc_charter_body(&world->charter, &body);
    assert(err == FC_OK);
    fc_buf_clear(&world->charter_record);
    fc_world_sign(world, FC_RECORD_CHARTER, &body, signers, count, &world->charter_record);
    world->charter_hash = fc_record_hash(FC_RECORD_CHARTER, fc_buf_span(&body));
    fc_buf_finish(&body);
}

void fc_world_found(struct fc_world *world)
{
    struct fc_charter *charter = &world->charter;
    assert(world->config.governors <= FC_GOVERNORS_MAX);
    world->governor_count = world->config.governors;
    for (uint32_t i = 0; i < world->governor_count; i++)
        world->governors[i] = make_governor(world);
    charter->version = 1;
    charter->name = fc_span_str("Simulated federation");
    charter->quorum = world->governor_count / 2 + 1;
    charter->admit = world->governor_count > 1 ? 2 : 1;
    charter->format = FC_FORMAT;
    charter->heartbeat_ms = 24u * 3600u * 1000u;
    charter->quota_entries = 1000000;
    charter->quota_bytes = 4000000000u;
    charter->quota_ops = FC_OPS_MAX;
    charter->quota_nodes = world->config.quota_nodes ? world->config.quota_nodes : 4;
    fill_governors(world);
    adopt(world, world->governors, world->governor_count);
    world->federation = world->charter_hash;
}

struct handed {
    struct fc_span record;
};

static enum fc_err hand_in(void *ctx, struct fc_replica *replica)
{
    const struct handed *handed = ctx;
    return fc_replica_add_record(replica, handed->record);
}

enum fc_err fc_world_hand_in(struct fc_world *world, uint32_t at, struct fc_span record)
{
    const struct fc_world_observer *observer = &world->config.observer;
    struct handed handed = {record};
    struct fc_record parsed;
    enum fc_err err = fc_world_local(world, at, hand_in, &handed);
    if (err == FC_OK && observer->handed_in && fc_record_parse(record, &parsed) == FC_OK)
        observer->handed_in(observer->ctx, at, parsed.type, &parsed.hash);
    return err;
}

static void must_hand_in(struct fc_world *world, uint32_t at, const struct fc_buf *record)
{
    enum fc_err err = fc_world_hand_in(world, at, fc_buf_span(record));
    assert(err == FC_OK || err == FC_E_KNOWN);
}

enum fc_err fc_world_checkpoint(struct fc_world *world, uint32_t at)
{
    const struct fc_world_node *node = world->nodes[at];
    struct fc_buf body = {0}, record = {0};
    enum fc_err err = node->up ? FC_OK : FC_E_CLOSED;
    if (err == FC_OK)
        err = fc_replica_checkpoint(node->replica, &node->participant, &node->node_key,
                                    fc_world_wall_ms(world, node), &body);
    if (err == FC_OK)
        err = fc_record_sign(FC_RECORD_CHECKPOINT, fc_buf_span(&body), &node->feed_key, &record);
    if (err == FC_OK)
        err = fc_world_hand_in(world, at, fc_buf_span(&record));
    if (err == FC_OK && world->config.observer.dated)
        world->config.observer.dated(world->config.observer.ctx, at, FC_RECORD_CHECKPOINT,
                                     fc_world_wall_ms(world, node));
    fc_buf_finish(&body);
    fc_buf_finish(&record);
    return err;
}

/* For a participant that has none yet. */
static struct fc_certificate certificate_of(const struct fc_world *world,
                                            const struct fc_world_node *node)
{
    struct fc_certificate certificate = {.federation = world->federation,
                                         .participant = node->participant,
                                         .g = node->g,
                                         .charter = world->charter_hash,
                                         .name = fc_span_str(node->name),
                                         .country = fc_span_str(node->country),
                                         .url = fc_span_str("did:web:simulated.example"),
                                         .feed_key = node->feed_public,
                                         .recovery_key = node->recovery_public,
                                         .incarnation = 1,
                                         .quota_entries = world->charter.quota_entries,
                                         .quota_bytes = world->charter.quota_bytes,
                                         .quota_ops = world->charter.quota_ops,
                                         .quota_nodes = world->charter.quota_nodes,
                                         .heartbeat_ms = world->charter.heartbeat_ms,
                                         .node_key = node->node_key,
                                         .not_before_ms = 0,
                                         .not_after_ms = FC_WORLD_EPOCH_MS * FAR_MS};
    if (node->hosted)
        memset(&certificate.node_key, 0, sizeof certificate.node_key);
    if (node->endpoint[0] != 0) {
        certificate.endpoint_count = 1;
        certificate.endpoints[0] = fc_span_str(node->endpoint);
    }
    return certificate;
}

static void write_certificate(struct fc_world *world, const struct fc_certificate *certificate,
                              const struct fc_sign_key *signers, uint32_t count,
                              struct fc_buf *record)
{
    struct fc_buf body = {0};
    enum fc_err err = fc_certificate_body(certificate, &body);
    assert(err == FC_OK);
    fc_world_sign(world, FC_RECORD_CERTIFICATE, &body, signers, count, record);
    fc_buf_finish(&body);
}

void fc_world_certificate(struct fc_world *world, const struct fc_world_node *node,
                          struct fc_buf *record)
{
    struct fc_certificate certificate = certificate_of(world, node);
    write_certificate(world, &certificate, world->governors, world->charter.admit, record);
}

static enum fc_err certify(struct fc_world *world, const struct fc_certificate *certificate,
                           const struct fc_sign_key *signers, uint32_t count, uint32_t at)
{
    struct fc_buf record = {0};
    write_certificate(world, certificate, signers, count, &record);
    enum fc_err err = fc_world_hand_in(world, at, fc_buf_span(&record));
    fc_buf_finish(&record);
    return err;
}

/* What `fedcat admit` writes, by what is known at that node and not by what is so. */
static struct fc_certificate next_certificate(const struct fc_world *world,
                                              const struct fc_world_node *node,
                                              const struct fc_ledger *ledger)
{
    struct fc_certificate next = certificate_of(world, node);
    struct fc_participant before;
    uint64_t g = fc_ledger_last_g(ledger, &node->participant);
    uint16_t last =
        fc_ledger_last_incarnation(ledger, &node->participant, FC_SKIPPED_INCARNATIONS_MAX);
    next.g = g + 1;
    if (fc_ledger_participant(ledger, &node->participant, &before) != FC_OK)
        return next;
    next.feed_key = before.certificate->certificate.feed_key;
    next.floor = before.certificate->certificate.floor;
    next.incarnation = before.certificate->certificate.incarnation;
    if (before.recovery_frozen)
        next.feed_key = node->feed_public;
    if (before.recovery_frozen ||
        (before.revocation && before.revocation->revocation.mode == FC_REVOKE_REMOVE))
        next.incarnation = (uint16_t)(last + 1);
    return next;
}

void fc_world_admit_for(struct fc_world *world, uint32_t index, uint32_t at, uint64_t valid_ms)
{
    struct fc_world_node *node = world->nodes[index];
    struct fc_certificate next =
        next_certificate(world, node, fc_replica_ledger(world->nodes[at]->replica));
    fc_world_say(world, "governors admit %s, at %s", node->name, world->nodes[at]->name);
    if (valid_ms != 0) {
        next.not_before_ms = fc_world_wall_ms(world, world->nodes[at]);
        next.not_after_ms = next.not_before_ms + valid_ms;
    }
    node->g = next.g;
    enum fc_err err = certify(world, &next, world->governors, world->charter.admit, at);
    assert(err == FC_OK);
    fc_world_describe(world, at);
}

void fc_world_admit(struct fc_world *world, uint32_t index, uint32_t at)
{
    fc_world_admit_for(world, index, at, 0);
}

/* As `fedcat recover`: it follows the certificate that stands at that node. The owner remembers
 * which incarnations it has opened. */
enum fc_err fc_world_recover(struct fc_world *world, uint32_t owner, uint32_t at)
{
    struct fc_world_node *node = world->nodes[owner];
    struct fc_replica *replica = world->nodes[at]->replica;
    struct fc_participant known;
    uint8_t seed[32];
    struct fc_feed feed = {0};
    struct fc_sign_key secret;
    fc_world_say(world, "%s recovers with a new feed key, at %s", node->name,
                 world->nodes[at]->name);
    if (fc_ledger_participant(fc_replica_ledger(replica), &node->participant, &known) != FC_OK)
        return FC_E_UNKNOWN;
    struct fc_certificate next = known.certificate->certificate;
    enum fc_err err = fc_replica_feed_kept(replica, &node->participant, &feed);
    if (err == FC_OK || err == FC_E_MISSING)
        err = fc_certificate_recover(fc_replica_ledger(replica), feed.version, &next);
    if (err != FC_OK)
        return err;
    for (; next.incarnation <= node->opened; next.incarnation++)
        next.r++;
    fc_world_derive(world, "feed", owner, node->keys_made + 1u, seed);
    fc_sign_key_from_seed(seed, &secret, &next.feed_key);
    err = certify(world, &next, &node->recovery_key, 1, at);
    if (err != FC_OK)
        return err;
    node->opened = next.incarnation;
    node->keys_made++;
    node->feed_key = secret;
    node->feed_public = next.feed_key;
    return FC_OK;
}

void fc_world_revoke(struct fc_world *world, uint32_t owner, uint32_t at, fc_version last_valid,
                     enum fc_revocation_mode mode)
{
    const struct fc_world_node *node = world->nodes[owner];
    struct fc_replica *replica = world->nodes[at]->replica;
    struct fc_feed held = {0};
    uint64_t g = fc_ledger_last_g(fc_replica_ledger(replica), &node->participant);
    if (fc_replica_feed_kept(replica, &node->participant, &held) != FC_OK)
        held.version = 0;
    struct fc_revocation revocation = {
        .federation = world->federation,
        .charter = world->charter_hash,
        .participant = node->participant,
        .g = g,
        .last_valid = last_valid,
        .last_head = held.version == last_valid ? held.head_hash : (struct fc_hash){{0}},
        .mode = mode,
        .reason = fc_span_str("left the federation")};
    struct fc_buf body = {0}, record = {0};
    fc_world_say(world, "governors revoke %s, at %s", node->name, world->nodes[at]->name);
    enum fc_err err = fc_revocation_body(&revocation, &body);
    assert(err == FC_OK);
    fc_world_sign(world, FC_RECORD_REVOCATION, &body, world->governors, world->charter.admit,
                  &record);
    must_hand_in(world, at, &record);
    fc_buf_finish(&body);
    fc_buf_finish(&record);
}

bool fc_world_open_incarnation(struct fc_world *world, uint32_t owner)
{
    const struct fc_world_node *node = world->nodes[owner];
    struct fc_participant known;
    struct fc_feed feed = {0};
    if (!node->up ||
        fc_ledger_participant(fc_replica_ledger(node->replica), &node->participant, &known) !=
            FC_OK ||
        known.certificate->certificate.g < node->g)
        return false;
    if (known.revocation)
        return true; /* whoever readmits it looks again */
    if (fc_replica_feed_kept(node->replica, &node->participant, &feed) != FC_OK)
        feed.version = 0;
    if (fc_version_incarnation(feed.version) == known.certificate->certificate.incarnation)
        return true;
    enum fc_err err = fc_world_publish_as(world, FC_GATE_UNATTENDED, owner, owner, NULL, 0);
    if ((err == FC_E_COUNTER || err == FC_E_STALE) &&
        fc_world_recover(world, owner, owner) == FC_OK)
        err = fc_world_publish(world, owner, owner, NULL, 0);
    return err == FC_OK;
}

static enum fc_err first_entry(void *ctx, const struct fc_entry *entry)
{
    struct fc_takedown *takedown = ctx;
    takedown->key = entry->key_hash;
    takedown->commitment = entry->commitment;
    return FC_E_AGAIN; /* enough */
}

void fc_world_takedown(struct fc_world *world, uint32_t owner, uint32_t at)
{
    const struct fc_world_node *node = world->nodes[owner];
    struct fc_takedown takedown = {.federation = world->federation,
                                   .charter = world->charter_hash,
                                   .participant = node->participant,
                                   .reason = fc_span_str("a court's order")};
    struct fc_buf body = {0}, record = {0};
    if (fc_replica_entries(world->nodes[at]->replica, &node->participant, NULL, first_entry,
                           &takedown) != FC_E_AGAIN)
        return;
    fc_world_say(world, "governors take down a document of %s, at %s", node->name,
                 world->nodes[at]->name);
    enum fc_err err = fc_takedown_body(&takedown, &body);
    assert(err == FC_OK);
    fc_world_sign(world, FC_RECORD_TAKEDOWN, &body, world->governors, world->charter.admit,
                  &record);
    must_hand_in(world, at, &record);
    fc_buf_finish(&body);
    fc_buf_finish(&record);
}

static void make_carry(struct fc_world *world, struct fc_span hashes, uint32_t count,
                       struct fc_buf *record)
{
    struct fc_carry carry = {.federation = world->federation,
                             .version = world->charter.version,
                             .count = count,
                             .hashes = hashes};
    struct fc_buf body = {0};
    enum fc_err err = fc_carry_body(&carry, &body);
    if (err == FC_OK)
        err = fc_record_write(FC_RECORD_CARRY, fc_buf_span(&body), NULL, 0, record);
    assert(err == FC_OK);
    fc_buf_finish(&body);
}

static void rotate(struct fc_world *world, uint32_t at)
{
    const struct fc_ledger *ledger = fc_replica_ledger(world->nodes[at]->replica);
    struct fc_sign_key signers[2 * FC_GOVERNORS_MAX];
    struct fc_buf hashes = {0}, carry = {0};
    enum fc_err err = fc_ledger_carry_over(ledger, FC_CARRIED_MAX, &hashes);
    assert(err == FC_OK);
    uint32_t count = (uint32_t)(hashes.len / sizeof(struct fc_hash));
    uint32_t signer_count = world->governor_count;
    memcpy(signers, world->governors, signer_count * sizeof *signers);
    signers[signer_count] = world->governors[0] = make_governor(world);
    signer_count++;
    world->charter.federation = world->federation;
    world->charter.previous = world->charter_hash;
    world->charter.version++;
    world->charter.carried_count = count;
    world->charter.carried = fc_merkle_root(fc_buf_span(&hashes));
    fill_governors(world);
    adopt(world, signers, signer_count);
    make_carry(world, fc_buf_span(&hashes), count, &carry);
    fc_world_say(world, "governors adopt charter %llu, at %s",
                 (unsigned long long)world->charter.version, world->nodes[at]->name);
    must_hand_in(world, at, &world->charter_record);
    must_hand_in(world, at, &carry);
    fc_buf_finish(&carry);
    fc_buf_finish(&hashes);
}

void fc_world_rotate(struct fc_world *world, uint32_t at)
{
    struct fc_world_retired *retired = &world->retired;
    memcpy(retired->governors, world->governors, sizeof retired->governors);
    retired->charter = world->charter;
    retired->charter_hash = world->charter_hash;
    rotate(world, at);
    retired->successor = world->charter_hash;
}

void fc_world_rotate_twice(struct fc_world *world, uint32_t at, uint32_t other)
{
    struct fc_sign_key governors[FC_GOVERNORS_MAX];
    struct fc_charter charter = world->charter;
    struct fc_hash hash = world->charter_hash;
    memcpy(governors, world->governors, sizeof governors);
    rotate(world, other);
    memcpy(world->governors, governors, sizeof governors);
    world->charter = charter;
    world->charter_hash = hash;
    rotate(world, at);
    if (!fc_list_room_of(world->chosen, world->chosen_count))
        abort();
    world->chosen[world->chosen_count++] = world->charter_hash;
}

/* Each of the charters that were chosen among rivals: one that came later may follow another. */
static enum fc_err pin(void *ctx, struct fc_replica *replica)
{
    const struct fc_world *world = ctx;
    enum fc_err err = FC_OK;
    for (uint32_t i = 0; i < world->chosen_count && err == FC_OK; i++)
        if (fc_ledger_find(fc_replica_ledger(replica), &world->chosen[i]))
            err = fc_replica_pin(replica, &world->chosen[i]);
    return err;
}

void fc_world_pin(struct fc_world *world, uint32_t at)
{
    fc_world_say(world, "%s pins charter %llu", world->nodes[at]->name,
                 (unsigned long long)world->charter.version);
    enum fc_err err = fc_world_local(world, at, pin, world);
    assert(err == FC_OK);
}

void fc_world_pin_all(struct fc_world *world)
{
    for (uint32_t i = 0; i < world->node_count; i++) {
        const struct fc_world_node *node = world->nodes[i];
        const struct fc_ledger *ledger = node->up ? fc_replica_ledger(node->replica) : NULL;
        bool disputed = false;
        if (ledger)
            fc_ledger_charter(ledger, &disputed);
        if (disputed && !node->disk_full)
            fc_world_pin(world, i);
    }
}

void fc_world_descriptor(struct fc_world *world, const struct fc_world_node *node,
                         struct fc_buf *record)
{
    const uint64_t time_ms = fc_world_gate_check(world, node->index, FC_GATE_LOCAL).time_ms;
    struct fc_descriptor descriptor = {.federation = world->federation,
                                       .participant = node->participant,
                                       .node_key = node->node_key,
                                       .region = fc_span_str("eu"),
                                       .seq = 1 + node->descriptors_kept,
                                       .time_ms = time_ms};
    if (node->endpoint[0] != 0) {
        descriptor.endpoint_count = 1;
        descriptor.endpoints[0] = fc_span_str(node->endpoint);
    }
    struct fc_buf body = {0};
    enum fc_err err = fc_descriptor_body(&descriptor, &body);
    assert(err == FC_OK);
    fc_world_sign(world, FC_RECORD_DESCRIPTOR, &body, &node->feed_key, 1, record);
    fc_buf_finish(&body);
}

void fc_world_next_descriptor(struct fc_world *world, uint32_t index, struct fc_buf *record)
{
    world->nodes[index]->descriptors_kept++;
    fc_world_descriptor(world, world->nodes[index], record);
}

void fc_world_describe(struct fc_world *world, uint32_t index)
{
    struct fc_world_node *node = world->nodes[index];
    struct fc_node known;
    if (!node->up || node->described || node->disk_full ||
        fc_ledger_node(fc_replica_ledger(node->replica), &node->node_key, &known) != FC_OK)
        return;
    node->described = true;
    struct fc_buf record = {0};
    fc_world_descriptor(world, node, &record);
    must_hand_in(world, index, &record);
    fc_buf_finish(&record);
    if (index < world->config.feeds && node->counter == 0)
        /* refused if it is revoked already; a closed gate leaves it to periodic_signing.h */
        (void)fc_world_publish_as(world, FC_GATE_UNATTENDED, index, index, NULL, 0);
}
