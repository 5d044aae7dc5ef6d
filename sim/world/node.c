#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "net/core/bootstrap_contacts.h"
#include "sim/world/priv.h"
#include "store/kv/core/mem.h"
#include "store/kv/lmdb/lmdb.h"
#include "store/util/list.h"

/* -- making nodes ----------------------------------------------------------------------------- */

static void make_keys(struct fc_world *world, struct fc_world_node *node)
{
    uint8_t seed[32];
    struct fc_box_key box;
    fc_world_derive(world, "feed", node->index, 1, seed);
    fc_sign_key_from_seed(seed, &node->feed_key, &node->feed_public);
    fc_world_derive(world, "recovery", node->index, 0, seed);
    fc_sign_key_from_seed(seed, &node->recovery_key, &node->recovery_public);
    fc_world_derive(world, "node", node->index, 0, seed);
    fc_box_key_from_seed(seed, &box, &node->node_key);
    node->participant = fc_participant_id(&node->feed_public, &node->recovery_public);
    fc_numbers_put(&world->by_key, node->node_key.b, node->index);
    fc_numbers_put(&world->by_participant, node->participant.b, node->index);
}

static struct fc_world_node *make_node(struct fc_world *world, const char *name, bool dials_only)
{
    struct fc_world_node *node = calloc(1, sizeof *node);
    if (!node || !fc_list_room(world->nodes, world->node_count, world->node_cap))
        abort();
    node->world = world;
    node->index = world->node_count;
    world->nodes[world->node_count++] = node;
    snprintf(node->name, sizeof node->name, "%s", name);
    memcpy(node->country, "FR", 3);
    if (!dials_only)
        snprintf(node->endpoint, sizeof node->endpoint, "tcp://%s.example:7400", name);
    node->protocol = (struct fc_node_protocol){.view = world->config.view,
                                               .spread = world->config.spread,
                                               .active_max = world->config.peers_active_max,
                                               .fanout = world->config.spread_fanout};
    node->keys_made = 1;
    make_keys(world, node);
    uint32_t number = fc_network_add(world->network);
    assert(number == node->index);
    return node;
}

void fc_world_node_destroy(struct fc_world_node *node)
{
    fc_core_destroy(node->core);
    if (node->replica)
        fc_replica_close(node->replica);
    else if (node->kv)
        fc_kv_close(node->kv);
    fc_world_batch_finish(&node->batch);
    free(node->contacts);
    free(node);
}

void fc_world_set_protocol(struct fc_world *world, uint32_t index,
                           const struct fc_node_protocol *protocol)
{
    world->nodes[index]->protocol = *protocol;
}

void fc_world_country(struct fc_world *world, uint32_t index, const char country[3])
{
    memcpy(world->nodes[index]->country, country, 2);
}

void fc_world_contacts(struct fc_world *world, uint32_t index, const uint32_t *list, uint32_t count)
{
    struct fc_world_node *node = world->nodes[index];
    free(node->contacts);
    node->contacts = malloc((count ? count : 1) * sizeof *list);
    assert(node->contacts);
    if (count != 0)
        memcpy(node->contacts, list, count * sizeof *list);
    node->contact_count = count;
}

void fc_world_join_through(struct fc_world *world, uint32_t index, uint32_t at)
{
    enum { NODES_MAX = 8 }; /* as many as the command names */
    uint32_t list[NODES_MAX], count = 0, found = 0;
    struct fc_node nodes[NODES_MAX];
    const struct fc_world_node *through = world->nodes[at];
    if (through->up && through->endpoint[0] == 0) {
        enum fc_err err = fc_contacts(through->core, fc_replica_ledger(through->replica),
                                      &through->node_key, nodes, NODES_MAX, &found);
        assert(err == FC_OK);
    }
    for (uint32_t i = 0; i < found; i++) {
        uint32_t other = fc_numbers_get(&world->by_key, nodes[i].key.b);
        if (other != FC_NUMBERS_NONE && other != index)
            list[count++] = other;
    }
    if (count == 0)
        list[count++] = at;
    fc_world_contacts(world, index, list, count);
}

/* -- starting --------------------------------------------------------------------------------- */

static void observe_pushed(void *ctx, const struct fc_key *from, const struct fc_hash *participant,
                           fc_version version)
{
    const struct fc_world_node *node = ctx;
    const struct fc_world_observer *observer = &node->world->config.observer;
    observer->pushed(observer->ctx, node->index, fc_numbers_get(&node->world->by_key, from->b),
                     fc_world_owner_of(node->world, participant), version);
}

static void observe_accepted(void *ctx, const struct fc_key *from, const struct fc_arrival *head)
{
    const struct fc_world_node *node = ctx;
    const struct fc_world_observer *observer = &node->world->config.observer;
    observer->accepted(observer->ctx, node->index,
                       from ? fc_numbers_get(&node->world->by_key, from->b) : FC_WORLD_NONE,
                       fc_world_owner_of(node->world, &head->subject), head);
}

static void observe_limit(void *ctx, const char *code, uint64_t value)
{
    const struct fc_world_node *node = ctx;
    const struct fc_world_observer *observer = &node->world->config.observer;
    observer->limit(observer->ctx, code, value);
}

enum fc_err fc_world_open_store(const struct fc_world *world, struct fc_world_node *node)
{
    char path[4096];
    if (node->kv)
        return FC_OK;
    if (!world->config.lmdb_dir)
        return fc_kv_mem_clone(world->blank, &node->kv);
    if (node->rollbacks == 0)
        snprintf(path, sizeof path, "%s/%s", world->config.lmdb_dir, node->name);
    else
        snprintf(path, sizeof path, "%s/%s.%u", world->config.lmdb_dir, node->name,
                 node->rollbacks);
    struct fc_kv_lmdb_config config = {.path = path, .create = true, .unsynced = true};
    return fc_kv_lmdb_open(&config, &node->kv);
}

static enum fc_err open_replica(struct fc_world *world, struct fc_world_node *node)
{
    enum fc_err err = fc_world_open_store(world, node);
    if (err != FC_OK)
        return err;
    struct fc_replica_config config = {.kv = node->kv,
                                       .verifier = fc_memo_verifier(&world->memo),
                                       .federation = world->federation,
                                       .create = node->life == 0,
                                       .shared = world->shared};
    fc_world_derive(world, "replica", node->index, node->life, config.seed);
    return fc_replica_open(&config, &node->replica);
}

static enum fc_err name_hubs(const struct fc_world *world, struct fc_world_node *node)
{
    char keys[FC_VIEW_NAMED_MAX][2 * sizeof node->node_key + 1];
    const char *names[FC_VIEW_NAMED_MAX];
    for (uint32_t i = 0; i < node->protocol.hub_count; i++) {
        fc_hex(world->nodes[node->protocol.hubs[i]]->node_key.b, sizeof node->node_key, keys[i]);
        names[i] = keys[i];
    }
    return fc_core_set_hubs(node->core, names, node->protocol.hub_count);
}

static enum fc_err start_core(struct fc_world *world, struct fc_world_node *node)
{
    const struct fc_world_observer *observer = &world->config.observer;
    struct fc_bootstrap *bootstrap = calloc(node->contact_count + 1u, sizeof *bootstrap);
    if (!bootstrap)
        return FC_E_NOMEM;
    for (uint32_t i = 0; i < node->contact_count; i++) {
        const struct fc_world_node *contact = world->nodes[node->contacts[i]];
        bootstrap[i] = (struct fc_bootstrap){.key = contact->node_key,
                                             .endpoint = fc_span_str(contact->endpoint)};
    }
    struct fc_core_config config = {
        .replica = node->replica,
        .verifier = fc_memo_verifier(&world->memo),
        .node_key = node->node_key,
        .participant = node->participant,
        .bootstrap = bootstrap,
        .bootstrap_count = node->contact_count,
        .view = node->protocol.view,
        .spread = node->protocol.spread,
        .spread_fanout = node->protocol.fanout,
        .peers_active_max = node->protocol.active_max,
        .dial_only_max = node->protocol.dial_only_max,
        .batches = world->config.batch_us != 0,
        .observer = {.ctx = node,
                     .limit = observer->limit ? observe_limit : NULL,
                     .pushed = observer->pushed ? observe_pushed : NULL,
                     .accepted = observer->accepted ? observe_accepted : NULL}};
    fc_world_derive(world, "core", node->index, node->life, config.seed);
    enum fc_err err = fc_core_create(&config, &node->core);
    free(bootstrap);
    return err == FC_OK && node->protocol.hub_count != 0 ? name_hubs(world, node) : err;
}

static enum fc_err take_charter(struct fc_world *world, struct fc_world_node *node)
{
    enum fc_err err = fc_replica_begin(node->replica);
    if (err == FC_OK)
        err = fc_replica_add_record(node->replica, fc_buf_span(&world->charter_record));
    if (err == FC_OK)
        err = fc_replica_commit(node->replica);
    return err;
}

void fc_world_start(struct fc_world *world, uint32_t index)
{
    struct fc_world_node *node = world->nodes[index];
    if (node->up)
        return;
    enum fc_err err = open_replica(world, node);
    if (err == FC_OK && node->life == 0 && index < world->seeded_count)
        fc_replica_copy_digest(node->replica, world->seeded);
    if (err == FC_OK && node->life == 0 && node->founder)
        err = take_charter(world, node);
    if (err == FC_OK)
        err = start_core(world, node);
    assert(err == FC_OK);
    node->up = true;
    node->life++;
    node->tick_at_us = UINT64_MAX;
    node->checkpoint_due_ms = 0;
    fc_world_gate_start(world, node);
    fc_network_up(world->network, index);
    if (world->config.observer.life)
        world->config.observer.life(world->config.observer.ctx, index, true);
    fc_world_step(world, index, (struct fc_event){.kind = FC_EVENT_TICK});
}

uint32_t fc_world_prepare(struct fc_world *world, const char *name, uint32_t bootstrap,
                          bool dials_only)
{
    struct fc_world_node *node = make_node(world, name, dials_only);
    node->founder = bootstrap == FC_WORLD_NONE;
    if (!node->founder)
        fc_world_join_through(world, node->index, bootstrap);
    return node->index;
}

/* -- stores on the disk ----------------------------------------------------------------------- */

static enum fc_err copy_table(struct fc_txn *from, struct fc_txn *to, enum fc_table table)
{
    struct fc_kv_cursor *cursor = NULL;
    struct fc_span key, value;
    enum fc_err err = fc_kv_cursor_open(from, table, &cursor);
    if (err != FC_OK)
        return err;
    err = fc_kv_seek(cursor, fc_span(NULL, 0), &key, &value);
    while (err == FC_OK) {
        err = fc_kv_append(to, table, key, value);
        if (err == FC_OK)
            err = fc_kv_next(cursor, &key, &value);
    }
    fc_kv_cursor_close(cursor);
    return err == FC_E_MISSING ? FC_OK : err;
}

enum fc_err fc_world_copy_store(struct fc_kv *from, struct fc_kv *to)
{
    struct fc_kv_stat stat;
    struct fc_txn *read = NULL, *write = NULL;
    enum fc_err err = fc_kv_stat(from, &stat);
    if (err == FC_OK)
        err = fc_kv_reserve(to, 4 * stat.used_bytes);
    if (err == FC_OK)
        err = fc_kv_begin(from, false, &read);
    if (err == FC_OK)
        err = fc_kv_begin(to, true, &write);
    for (unsigned i = 0; i < FC_TABLE_COUNT && err == FC_OK; i++)
        err = copy_table(read, write, (enum fc_table)i);
    if (err == FC_OK)
        err = fc_kv_commit(write);
    else
        fc_kv_abort(write);
    fc_kv_abort(read);
    return err;
}

enum fc_err fc_world_give_store(struct fc_world *world, struct fc_world_node *node,
                                struct fc_kv *seeded)
{
    if (!world->config.lmdb_dir)
        return fc_kv_mem_clone(seeded, &node->kv);
    enum fc_err err = fc_world_open_store(world, node);
    return err == FC_OK ? fc_world_copy_store(seeded, node->kv) : err;
}

/* -- members from the start ------------------------------------------------------------------- */

static enum fc_err add_member(struct fc_world *world, struct fc_replica *replica,
                              struct fc_world_node *node)
{
    struct fc_buf record = {0};
    node->g = 1;
    fc_world_certificate(world, node, &record);
    enum fc_err err = fc_replica_add_record(replica, fc_buf_span(&record));
    fc_buf_clear(&record);
    if (err == FC_OK && !node->hosted) {
        fc_world_descriptor(world, node, &record);
        err = fc_replica_add_record(replica, fc_buf_span(&record));
    }
    node->described = true;
    fc_buf_finish(&record);
    return err;
}

static enum fc_err add_first_head(struct fc_world *world, struct fc_replica *replica,
                                  uint32_t owner)
{
    char key[64];
    struct fc_world_op op = {.key = key, .content = "{\"name\":\"The first offer\"}"};
    snprintf(key, sizeof key, "urn:example:%s:first", world->nodes[owner]->name);
    world->nodes[owner]->counter = fc_version_make(1, 1);
    return fc_world_author(world, owner, replica, &op, 1, FC_WORLD_EPOCH_MS);
}

static enum fc_err fill(struct fc_world *world, struct fc_replica *replica,
                        const struct fc_world_member *members, uint32_t feeds)
{
    const uint32_t batch = 1024;
    enum fc_err err = fc_replica_begin(replica);
    if (err == FC_OK)
        err = fc_replica_add_record(replica, fc_buf_span(&world->charter_record));
    for (uint32_t i = 0; i < world->node_count && err == FC_OK; i++) {
        err = add_member(world, replica, world->nodes[i]);
        if (err == FC_OK && i % batch == batch - 1)
            err = fc_replica_commit(replica);
        if (err == FC_OK && !fc_replica_writing(replica))
            err = fc_replica_begin(replica);
    }
    for (uint32_t i = 0; i < feeds && err == FC_OK; i++) {
        err = add_first_head(world, replica, i);
        if (err == FC_OK)
            err = fc_world_add_entries(world, replica, i, &members[i]);
    }
    return err == FC_OK ? fc_replica_commit(replica) : err;
}

void fc_world_seed(struct fc_world *world, const struct fc_world_member *members, uint32_t count,
                   uint32_t feeds)
{
    struct fc_replica *replica = NULL;
    struct fc_replica_config config = {.verifier = fc_memo_verifier(&world->memo),
                                       .federation = world->federation,
                                       .create = true,
                                       .shared = world->shared};
    assert(world->node_count == 0 && feeds <= count);
    for (uint32_t i = 0; i < count; i++) {
        struct fc_world_node *node = make_node(world, members[i].name, members[i].dials_only);
        memcpy(node->country, members[i].country, 2);
        node->hosted = members[i].hosted;
        node->host = members[i].host;
    }
    world->seeding = true;
    enum fc_err err = fc_kv_mem_clone(world->blank, &config.kv);
    fc_world_derive(world, "seeded", 0, 0, config.seed);
    if (err == FC_OK)
        err = fc_replica_open(&config, &replica);
    if (err == FC_OK)
        err = fill(world, replica, members, feeds);
    if (err == FC_OK)
        err = fc_replica_digest(replica, &(struct fc_digest){0});
    for (uint32_t i = 0; i < count && err == FC_OK; i++)
        if (!members[i].hosted)
            err = fc_world_give_store(world, world->nodes[i], config.kv);
    assert(err == FC_OK);
    world->seeding = false;
    world->seeded = replica;
    world->seeded_count = count;
}

enum fc_err fc_world_open_aside(struct fc_world *world, struct fc_kv *kv,
                                struct fc_replica **replica)
{
    struct fc_replica_config config = {.kv = kv,
                                       .verifier = fc_memo_verifier(&world->memo),
                                       .federation = world->federation,
                                       .shared = world->shared};
    fc_world_derive(world, "aside", fc_world_now_us(world), 0, config.seed);
    return fc_replica_open(&config, replica);
}

/* -- faults ----------------------------------------------------------------------------------- */

void fc_world_crash(struct fc_world *world, uint32_t index)
{
    struct fc_world_node *node = world->nodes[index];
    struct fc_kv *survives = NULL;
    if (!node->up)
        return;
    fc_world_say(world, "%s crashes", node->name);
    if (!world->config.lmdb_dir) {
        enum fc_err err = fc_kv_mem_clone(node->kv, &survives);
        assert(err == FC_OK);
    }
    fc_core_destroy(node->core);
    fc_replica_close(node->replica);
    fc_world_batch_finish(&node->batch);
    node->core = NULL;
    node->replica = NULL;
    node->kv = survives;
    node->up = false;
    fc_network_down(world->network, index);
    if (world->config.observer.life)
        world->config.observer.life(world->config.observer.ctx, index, false);
}

void fc_world_inject(struct fc_world *world, uint32_t from, uint32_t to, struct fc_span message)
{
    uint32_t link = fc_network_link(world->network, from, to);
    if (link != 0 && fc_network_send(world->network, from, link, message) == FC_OK &&
        world->config.observer.sent)
        world->config.observer.sent(world->config.observer.ctx, from, to, message);
}

void fc_world_skew(struct fc_world *world, uint32_t node, int64_t skew_ms)
{
    world->nodes[node]->skew_ms = skew_ms;
}

void fc_world_fail_commit(struct fc_world *world, uint32_t node, enum fc_err err)
{
    world->nodes[node]->fail_commit = err;
}

void fc_world_disk_full(struct fc_world *world, uint32_t node, bool full)
{
    world->nodes[node]->disk_full = full;
}

/* Not where the federation has not been heard of yet: a next charter from there carries nothing. */
bool fc_world_can_govern(const struct fc_world *world, uint32_t index)
{
    const struct fc_world_node *node = world->nodes[index];
    struct fc_node known;
    bool disputed = true;
    const struct fc_held *charter =
        node->up ? fc_ledger_charter(fc_replica_ledger(node->replica), &disputed) : NULL;
    return charter && !disputed && !node->disk_full &&
           !fc_network_is_frozen(world->network, index) &&
           fc_hash_eq(&charter->record.hash, &world->charter_hash) &&
           fc_ledger_node(fc_replica_ledger(node->replica), &node->node_key, &known) == FC_OK;
}
