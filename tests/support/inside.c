#include "tests/support/inside.h"

#include <assert.h>
#include <string.h>

#include "sim/world/priv.h"

static void must(enum fc_err err)
{
    assert(err == FC_OK);
}

struct fc_session *fc_test_session(const struct fc_world *world, uint32_t at, uint32_t peer)
{
    struct fc_core *core = fc_world_core(world, at);
    struct fc_key key = fc_world_node_key(world, peer);
    for (uint32_t i = 0; i < core->session_count; i++)
        if (fc_key_eq(&core->sessions[i]->key, &key))
            return core->sessions[i];
    return nullptr;
}

/* `wire` may point into the message. */
void fc_test_replace(struct fc_buf *message, const struct fc_wire *wire)
{
    struct fc_buf out = {};
    must(fc_wire_encode(wire, &out));
    fc_buf_finish(message);
    *message = out;
}

bool fc_test_holds(const struct fc_world *world, uint32_t node, uint32_t owner)
{
    struct fc_feed feed;
    struct fc_hash participant = fc_world_participant(world, owner);
    return fc_replica_feed(fc_world_replica(world, node), &participant, &feed) == FC_OK;
}

void fc_test_lose_row(struct fc_world *world, uint32_t node, enum fc_table table)
{
    struct fc_kv *kv = fc_replica_kv(fc_world_replica(world, node));
    struct fc_kv_cursor *cursor;
    struct fc_txn *txn;
    struct fc_span key, value;
    uint8_t copy[FC_KV_KEY_BYTES_MAX];
    must(fc_kv_begin(kv, true, &txn));
    must(fc_kv_cursor_open(txn, table, &cursor));
    must(fc_kv_seek(cursor, (struct fc_span){}, &key, &value));
    memcpy(copy, key.data, key.len);
    size_t len = key.len;
    fc_kv_cursor_close(cursor);
    must(fc_kv_del(txn, table, fc_span(copy, len)));
    must(fc_kv_commit(txn));
}

static void count_damage(void *ctx, const struct fc_damage *damage)
{
    uint32_t *count = ctx;
    (void)damage;
    (*count)++;
}

static enum fc_err repair(void *ctx, struct fc_replica *replica)
{
    return fc_replica_verify(replica, true, count_damage, nullptr, ctx);
}

uint32_t fc_test_repair(struct fc_world *world, uint32_t node)
{
    uint32_t damages = 0;
    must(fc_world_local(world, node, repair, &damages));
    return damages;
}
