#include "net/exchange/serve_large.h"

#include "net/exchange/block_cache.h"

/* -- choosing a version ------------------------------------------------------------------------ */

/* A peer that was not linked when the feed last changed is catching up with the catalogue. A full
 * sync is much faster for it than one version after another. */
static bool was_linked_at_last_change(const struct fc_core *core, const struct fc_session *session,
                                      const struct fc_feed *feed)
{
    const uint64_t linked_ms = (core->now_us - session->opened_us) / 1000;
    return feed->accepted_ms + linked_ms + 1 >= core->wall_ms;
}

void fc_serve_large_choose(struct fc_core *core, const struct fc_session *session,
                           struct fc_served *served)
{
    struct fc_replica *replica = core->config.replica;
    struct fc_feed feed;
    struct fc_large_version large;
    enum fc_err err = fc_replica_feed(replica, &served->participant, &feed);
    if (err == FC_OK && served->since == 0 && !was_linked_at_last_change(core, session, &feed))
        return;
    if (err == FC_OK)
        err = fc_large_version_find(replica, &served->participant, served->since, &large);
    if (fc_core_store_failed(core, err) || err != FC_OK)
        return;

    /* A version with cached blocks has been checked, and its feed has not changed since. */
    const struct fc_block_id first = {
        .participant = feed.participant, .latest_head = feed.head_hash, .version = large.version};
    if (!fc_block_cache_find(core, &first))
        err = fc_large_version_check(replica, &large);
    if (fc_core_store_failed(core, err) || err != FC_OK)
        return;
    served->large = large;
}

/* -- turns ------------------------------------------------------------------------------------- */

void fc_serve_large_count_turns(struct fc_core *core)
{
    struct fc_turns *turns = &core->turns;
    const bool had_any = turns->taken != 0;
    turns->taken = 0;
    turns->first_expiry_us = FC_NEVER;
    turns->retry_at_us = FC_NEVER;
    for (uint32_t i = 0; had_any && i < core->session_count; i++) {
        const uint64_t until_us = core->sessions[i]->turn_until_us;
        if (until_us > core->now_us) {
            turns->taken++;
            turns->first_expiry_us = fc_earlier(turns->first_expiry_us, until_us);
        }
    }
}

void fc_serve_large_end_turn(struct fc_core *core, struct fc_session *session)
{
    if (session->turn_until_us == 0)
        return;
    session->turn_until_us = 0;
    core->serve_due = true;
}

static bool take_turn(struct fc_core *core, struct fc_session *session)
{
    struct fc_turns *turns = &core->turns;
    if (session->turn_until_us > core->now_us)
        return true;
    if (turns->taken >= FC_TURNS)
        return false;
    turns->taken++;
    session->turn_until_us = core->now_us + FC_TURN_US;
    turns->first_expiry_us = fc_earlier(turns->first_expiry_us, session->turn_until_us);
    core->serve_next = session->place + 1; /* the next turn goes to the peer after this one */
    return true;
}

/* -- blocks ------------------------------------------------------------------------------------ */

/* Sends a block with these entries, which may be none. Returns FC_E_STALE if the version's head is
 * no longer stored. */
static enum fc_err send_block(struct fc_core *core, struct fc_session *session,
                              struct fc_served *served, const struct fc_packed_block *entries)
{
    struct fc_wire message = {.kind = FC_WIRE_BLOCK,
                              .block = {.id = served->id,
                                        .mode = served->mode,
                                        .done = served->has_sent_entries,
                                        .items = fc_buf_span(&entries->items),
                                        .frames = fc_buf_span(&entries->frames)}};
    struct fc_buf head = {};
    enum fc_err err = FC_OK;
    if (served->first || message.block.done)
        err = fc_large_version_head(core->config.replica, &served->large, &head);
    if (err == FC_OK) {
        message.block.head = fc_buf_span(&head);
        if (served->first) {
            message.block.entries = served->large.entries;
            message.block.bytes = served->large.bytes;
        }
        served->start = served->large.version;
        served->first = false;
        served->credit--;
        served->used = !message.block.done;
        served->answered_us = core->now_us;
        fc_session_send(core, session, &message);
    }
    fc_buf_finish(&head);
    return err;
}

static enum fc_err send_empty_block(struct fc_core *core, struct fc_session *session,
                                    struct fc_served *served)
{
    return send_block(core, session, served, &(struct fc_packed_block){});
}

static enum fc_err pack_block(struct fc_core *core, const struct fc_served *served,
                              struct fc_version_block *plain, struct fc_packed_block *out)
{
    struct fc_codec *codec = fc_core_codec(core);
    if (!codec)
        return FC_E_NOMEM;
    enum fc_err err = fc_large_version_read(core->config.replica, &served->large, &served->at,
                                            served->plain_bytes, plain);
    if (err == FC_OK && plain->items.len != 0)
        err = fc_block_pack(codec, fc_buf_span(&plain->items), &out->items);
    if (err == FC_OK && plain->frames.len != 0)
        err = fc_block_pack(codec, fc_buf_span(&plain->frames), &out->frames);
    out->next = plain->next;
    out->is_last = plain->is_last;
    return err;
}

static void finish_plain_block(struct fc_version_block *plain)
{
    fc_buf_finish(&plain->items);
    fc_buf_finish(&plain->frames);
}

/* Makes the next block, and caches it unless documents are missing that may yet arrive. */
static enum fc_err make_block(struct fc_core *core, struct fc_served *served,
                              const struct fc_block_id *id, struct fc_packed_block *out)
{
    struct fc_version_block plain = {};
    enum fc_err err = pack_block(core, served, &plain, out);
    if (err == FC_OK && fc_served_shrinks(served, plain.items.len + plain.frames.len,
                                          out->items.len + out->frames.len)) {
        finish_plain_block(&plain);
        fc_packed_block_finish(out);
        err = pack_block(core, served, &plain, out);
    }
    if (err == FC_OK && !plain.lacks_documents)
        fc_block_cache_add(core, id, out);
    finish_plain_block(&plain);
    return err;
}

static enum fc_err send_entries(struct fc_core *core, struct fc_session *session,
                                struct fc_served *served)
{
    struct fc_feed feed;
    enum fc_err err = fc_replica_feed(core->config.replica, &served->participant, &feed);
    if (err != FC_OK)
        return err;
    const struct fc_block_id id = {feed.participant, feed.head_hash, served->large.version,
                                   served->at};
    struct fc_packed_block packed = {};
    const struct fc_packed_block *block = fc_block_cache_find(core, &id);
    if (!block) {
        err = make_block(core, served, &id, &packed);
        block = &packed;
    }
    const struct fc_resume next = block->next;
    const bool is_last = block->is_last;
    if (err == FC_OK)
        err = send_block(core, session, served, block);
    if (err == FC_OK) {
        served->at = next;
        served->has_sent_entries = is_last;
    }
    fc_packed_block_finish(&packed);
    return err;
}

bool fc_serve_large_block(struct fc_core *core, struct fc_session *session,
                          struct fc_served *served)
{
    const uint64_t keep_alive_us = served->answered_us + FC_WAITING_BLOCK_US;
    enum fc_err err;
    /* The last block is empty, because a peer acknowledges every block but that one, and the turn
     * ends when the entries are acknowledged. */
    if (!served->has_sent_entries && take_turn(core, session)) {
        err = send_entries(core, session, served);
    } else if (served->has_sent_entries || core->now_us >= keep_alive_us) {
        err = send_empty_block(core, session, served);
    } else {
        struct fc_turns *turns = &core->turns;
        turns->retry_at_us = fc_earlier(turns->retry_at_us, keep_alive_us);
        turns->retry_at_us = fc_earlier(turns->retry_at_us, turns->first_expiry_us);
        return false;
    }
    if (err != FC_OK && !fc_core_store_failed(core, err))
        served->large.version = 0;
    return true;
}
