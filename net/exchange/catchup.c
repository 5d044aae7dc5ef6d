#include "net/exchange/catchup.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "net/exchange/accept.h"
#include "net/exchange/arrivals.h"
#include "net/exchange/best_head.h"
#include "net/exchange/catchup_budget.h"
#include "net/exchange/want.h"
#include "net/session/backlog.h"
#include "net/session/peer.h"
#include "store/core/replica/load_saved.h"

enum {
    RESTARTS_MAX = 4,                       /* of a walk, when the feed moves on meanwhile */
    GATHERED_BYTES_MAX = 256 * 1024 * 1024, /* of all changes that are held in memory */
};

static struct fc_catchup *find(struct fc_core *core, const struct fc_session *session, uint64_t id)
{
    for (uint32_t i = 0; i < core->load_count; i++)
        if (core->loads[i]->session == session && core->loads[i]->id == id)
            return core->loads[i];
    return NULL;
}

/* The peer is still sending, and need not. It serves only so many feeds at once. */
static void stop(struct fc_core *core, const struct fc_catchup *load)
{
    struct fc_wire message = {.kind = FC_WIRE_MORE, .more = {.id = load->id}};
    if (load->session->state == FC_SESSION_OPEN && load->stage != FC_STAGE_WALK &&
        load->stage != FC_STAGE_THROUGH)
        fc_session_send(core, load->session, &message);
}

static void end(struct fc_core *core, struct fc_catchup *load)
{
    stop(core, load);
    if (!load->used) /* its session could not take the message */
        return;
    fc_paused_keep(core, load);
    fc_load_abort(load->load);
    fc_buf_finish(&load->head);
    free(load->queue);
    load->used = false;
    fc_budget_update(core, load);
    fc_catchup_table_remove(core, load);
    core->catchup_due = true;
    core->tidy_due = true;
}

void fc_catchup_failed(struct fc_core *core, struct fc_catchup *load, const char *why)
{
    fc_effects_log(core->effects, FC_LOG_INFO, "feed %s: catch-up from %s failed: %s",
                   fc_short_hash(&load->participant).text, fc_short_key(&load->session->key).text,
                   why);
    load->session->peer->load_failed_us = core->now_us;
    fc_backoff_add(core, &load->participant);
    end(core, load);
}

void fc_catchup_move(struct fc_core *core, struct fc_catchup *load)
{
    fc_effects_log(core->effects, FC_LOG_INFO, "feed %s: catch-up from %s has stalled",
                   fc_short_hash(&load->participant).text, fc_short_key(&load->session->key).text);
    load->session->peer->load_failed_us = core->now_us;
    fc_backoff_add_move(core, &load->participant);
    end(core, load);
}

void fc_catchup_closed(struct fc_core *core, const struct fc_session *session)
{
    for (uint32_t i = 0; i < core->load_count; i++) {
        struct fc_catchup *load = core->loads[i];
        if (!load->used || load->session != session)
            continue;
        if (fc_catchup_is_slow(core, load)) /* hanging up is no way around that */
            session->peer->load_failed_us = core->now_us;
        end(core, load);
    }
}

void fc_catchup_reset(struct fc_core *core)
{
    for (uint32_t i = 0; i < core->load_count; i++)
        if (core->loads[i]->used)
            end(core, core->loads[i]);
    fc_paused_expire(core, FC_NEVER);
}

/* Before a question for blocks. Returns its credit. */
static uint32_t expect(struct fc_core *core, struct fc_catchup *load, bool whole, bool rest)
{
    load->stage = FC_STAGE_ASKED;
    load->id = core->next_id++;
    load->whole = whole;
    load->rest = load->sound = rest;
    load->head_hash = (struct fc_hash){{0}};
    load->items_bytes = load->frames_bytes = 0;
    fc_catchup_await_block(core, load);
    return fc_budget_open(core, load);
}

static void ask(struct fc_core *core, struct fc_catchup *load, bool whole)
{
    struct fc_feed feed = {0};
    enum fc_err err = fc_replica_feed_kept(core->config.replica, &load->participant, &feed);
    if (fc_core_store_failed(core, err))
        return;
    uint32_t credit = expect(core, load, whole, false);
    struct fc_wire message = {.kind = FC_WIRE_FEED,
                              .feed = {.id = load->id,
                                       .participant = load->participant,
                                       .since = err == FC_OK ? feed.version : 0,
                                       .whole = whole,
                                       .credit = credit}};
    fc_load_abort(load->load);
    load->load = NULL;
    fc_session_send(core, load->session, &message);
}

static void ask_rest(struct fc_core *core, struct fc_catchup *load)
{
    uint32_t credit = expect(core, load, true, true);
    struct fc_wire message = {.kind = FC_WIRE_REST,
                              .rest = {.id = load->id,
                                       .participant = load->participant,
                                       .since = load->since,
                                       .after = fc_load_at(load->load).key_hash,
                                       .credit = credit}};
    fc_session_send(core, load->session, &message);
}

/* Asks for the whole feed instead. What came before a rest may be what is wrong with it: that is
 * not held against this peer. */
static void start_over(struct fc_core *core, struct fc_catchup *load)
{
    load->sound = false;
    stop(core, load);
    core->tidy_due = true;
    if (load->used)
        ask(core, load, true);
}

/* Most of it is right: fetch only what is not. */
static void walk(struct fc_core *core, struct fc_catchup *load)
{
    enum fc_err err = fc_walk_begin(core, load);
    if (!fc_core_store_failed(core, err) && err != FC_OK)
        fc_catchup_failed(core, load, fc_err_text(err));
}

void fc_catchup_begin(struct fc_core *core, struct fc_catchup *load, struct fc_session *session,
                      const struct fc_pending *pending)
{
    const fc_version version = pending->version;
    load->begun_us = core->now_us;
    load->session = session;
    fc_buf_append(&load->head, pending->bytes.data, pending->bytes.len);
    if (load->head.failed)
        core->err = FC_E_NOMEM;
    struct fc_feed feed;
    enum fc_err err = fc_replica_feed_kept(core->config.replica, &load->participant, &feed);
    load->is_update = pending->is_pushed || err == FC_OK;
    load->session_bytes_before = session->bytes_in;
    fc_paused_take(core, load);
    if (fc_core_store_failed(core, err))
        return;
    if (load->load && version >= load->since &&
        (err != FC_OK || feed.version < load->since))
        ask_rest(core, load);
    else if (err == FC_OK && (feed.damaged || version <= feed.version))
        walk(core, load); /* what changed since does not lead there */
    else
        ask(core, load, false);
}

/* -- what comes ------------------------------------------------------------------------------- */

/* What a feed under this certificate can take at most, deletes and overlap included. */
static void set_limits(struct fc_core *core, struct fc_catchup *load)
{
    struct fc_participant participant;
    const uint64_t item_bytes_max = FC_KEY_BYTES_MAX + FC_MEDIA_TYPE_BYTES_MAX + 256;
    load->items_max = load->frames_max = 64 * 1024 * 1024;
    if (fc_ledger_participant(fc_replica_ledger(core->config.replica), &load->participant,
                              &participant) != FC_OK)
        return;
    uint64_t entries = participant.certificate->certificate.quota_entries + FC_DELETES_KEPT;
    load->items_max += entries < UINT32_MAX ? 2 * entries * item_bytes_max : UINT64_MAX / 4;
    uint64_t bytes = participant.certificate->certificate.quota_bytes;
    load->frames_max += bytes < UINT64_MAX / 8 ? 2 * bytes : UINT64_MAX / 4;
}

/* Takes the head the peer leads to. False: it was refused, and the load has ended. */
static bool take_head(struct fc_core *core, struct fc_catchup *load, struct fc_span bytes)
{
    struct fc_record record;
    struct fc_head head;
    if (bytes.len == 0) {
        fc_session_punish(core, load->session, "a feed without its head");
        return false;
    }
    enum fc_err err = fc_accept_judge(core, bytes, fc_buf_span(&load->head), &record, &head);
    if (fc_core_store_failed(core, err))
        return false;
    if (err == FC_E_FORMAT || err == FC_E_BOUND || err == FC_E_SIGNATURE ||
        !fc_hash_eq(&head.participant, &load->participant)) {
        fc_session_punish(core, load->session, "an invalid head");
        return false;
    }
    if (err == FC_E_KNOWN || err == FC_E_STALE) {
        struct fc_hash participant = load->participant;
        struct fc_session *session = load->session;
        load->sound = false;
        session->loans_left -= load->is_borrowed && session->loans_left != 0;
        end(core, load);
        fc_pending_drop_here(core, session, &participant);
        return false;
    }
    if (err != FC_OK && err != FC_E_GAP) {
        fc_catchup_failed(core, load, fc_err_text(err));
        return false;
    }
    if (load->stage == FC_STAGE_ASKED && !load->rest)
        load->since = head.version;
    load->head_hash = record.hash;
    fc_buf_clear(&load->head);
    fc_buf_append(&load->head, bytes.data, bytes.len);
    if (load->head.failed)
        core->err = FC_E_NOMEM;
    return core->err == FC_OK;
}

static fc_version kept_version(const struct fc_core *core, const struct fc_catchup *load)
{
    struct fc_feed feed;
    return fc_replica_feed_kept(core->config.replica, &load->participant, &feed) == FC_OK
               ? feed.version
               : 0;
}

static void finished(struct fc_core *core, struct fc_catchup *load, const struct fc_record *record,
                     fc_version before)
{
    struct fc_session *session = load->session;
    const struct fc_pending_source from = {.session = session};
    struct fc_hash participant = load->participant;
    struct fc_hash hash = record->hash;
    struct fc_feed feed;
    load->load = NULL;
    if (!load->whole)
        fc_space_spend(core, load->needed_bytes > load->bytes_in ? load->needed_bytes : load->bytes_in);
    session->loads_lost = 0;
    end(core, load);
    fc_backoff_forget(core, &participant);
    enum fc_err err = fc_replica_feed_kept(core->config.replica, &participant, &feed);
    if (fc_core_store_failed(core, err) || err != FC_OK)
        return;
    fc_effects_log(core->effects, FC_LOG_DEBUG, "feed %s caught up from %s to %u.%llu",
                   fc_short_hash(&participant).text, fc_short_key(&session->key).text,
                   fc_version_incarnation(feed.version),
                   (unsigned long long)fc_version_seq(feed.version));
    fc_space_caught_up(core, &participant, feed.version);
    fc_best_head_moved(core, &participant, before, feed.version);
    fc_pending_drop_feed(core, &participant, feed.version);
    fc_arrivals_tell(core, &from, &hash);
    if (feed.missing != 0)
        fc_want_soon(core, session);
}

/* First only changes are asked for, then the trees are walked, then the whole feed comes. If even
 * that does not hash to the root it came with, the peer claims what it cannot serve. */
static void wrong_root(struct fc_core *core, struct fc_catchup *load)
{
    if (load->rest) {
        start_over(core, load);
    } else if (load->whole) {
        fc_backoff_add(core, &load->participant);
        fc_session_punish(core, load->session, "claims a root it cannot serve");
    } else if (!load->walked) {
        walk(core, load);
    } else {
        ask(core, load, true);
    }
}

static void finish(struct fc_core *core, struct fc_catchup *load)
{
    struct fc_record record;
    enum fc_err err = fc_record_parse(fc_buf_span(&load->head), &record);
    assert(err == FC_OK); /* it was judged */
    fc_version before = kept_version(core, load);
    err = fc_load_finish(load->load, &record, core->wall_ms);
    if (fc_core_store_failed(core, err))
        return;
    if (err == FC_OK)
        finished(core, load, &record, before);
    else if (err == FC_E_ROOT)
        wrong_root(core, load);
    else if (err == FC_E_CORRUPT && !load->whole)
        ask(core, load, true); /* whole feeds come in rows of their own */
    else
        fc_catchup_failed(core, load, fc_err_text(err));
}

/* The first block says how the feed comes, and under which head. */
static bool first_block(struct fc_core *core, struct fc_catchup *load,
                        const struct fc_wire_block *block)
{
    if (!take_head(core, load, block->head))
        return false;
    if (block->mode == FC_MODE_WALK && load->rest) {
        start_over(core, load);
        return false;
    }
    if (block->mode == FC_MODE_WALK && !load->whole && !load->walked) {
        walk(core, load);
        return false;
    }
    bool whole = block->mode == FC_MODE_WHOLE;
    if (load->whole && !whole) {
        fc_session_punish(core, load->session,
                          "sent something other than the requested whole feed");
        return false;
    }
    load->whole = whole;
    load->stage = FC_STAGE_BLOCKS;
    set_limits(core, load);
    if (load->rest)
        return true;
    enum fc_err err = fc_load_begin(core->config.replica, &load->participant,
                                    whole ? FC_LOAD_WHOLE : FC_LOAD_CHANGES, &load->load);
    if (fc_core_store_failed(core, err))
        return false;
    if (err != FC_OK)
        fc_catchup_failed(core, load, fc_err_text(err));
    return err == FC_OK;
}

static bool next_block(struct fc_core *core, struct fc_catchup *load,
                       const struct fc_wire_block *block)
{
    enum fc_err err = FC_OK;
    if (load->stage == FC_STAGE_ASKED)
        return first_block(core, load, block);
    load->sound = false;
    if (block->mode == FC_MODE_WALK) {
        if (load->walked) /* an honest peer's feed moved on too far, twice */
            fc_catchup_failed(core, load, "the feed changes faster than it can be synced");
        else if (take_head(core, load, block->head))
            walk(core, load);
        return false;
    }
    if (block->mode == FC_MODE_CHANGES && load->whole && load->stage == FC_STAGE_BLOCKS) {
        load->stage = FC_STAGE_FOLLOW;
        err = fc_load_follow(load->load);
        if (fc_core_store_failed(core, err))
            return false;
    } else if (block->mode == FC_MODE_WHOLE && (!load->whole || load->stage == FC_STAGE_FOLLOW)) {
        fc_session_punish(core, load->session, "sent a whole feed instead of changes");
        return false;
    }
    if (err != FC_OK)
        fc_catchup_failed(core, load, fc_err_text(err));
    return err == FC_OK;
}

/* Whether no honest peer's answer comes to this. FC_E_QUOTA is more than twice what the feed may
 * hold (set_limits). FC_E_BOUND, a little more than it may, proves nothing: a feed that changes
 * while it is sent brings what went since, and what took its place. */
static bool is_a_lie(enum fc_err err)
{
    return err == FC_E_FORMAT || err == FC_E_SIGNATURE || err == FC_E_QUOTA;
}

static uint64_t gathered_bytes(const struct fc_core *core)
{
    uint64_t bytes = 0;
    for (uint32_t i = 0; i < core->load_count; i++)
        bytes += core->loads[i]->whole ? 0 : core->loads[i]->frames_bytes;
    return bytes;
}

static enum fc_err add(struct fc_core *core, struct fc_catchup *load,
                       const struct fc_wire_block *block)
{
    struct fc_buf items = {0}, frames = {0};
    struct fc_codec *codec = fc_core_codec(core);
    enum fc_err err = codec ? FC_OK : FC_E_NOMEM;
    if (err == FC_OK && block->items.len != 0)
        err = fc_block_unpack(codec, block->items, FC_ITEMS_BYTES_MAX, &items);
    if (err == FC_OK && block->frames.len != 0)
        err = fc_block_unpack(codec, block->frames, FC_FRAMES_BYTES_MAX, &frames);
    if (err == FC_E_BOUND) /* of the protocol */
        err = FC_E_FORMAT;
    load->items_bytes += items.len;
    load->frames_bytes += frames.len;
    if (err == FC_OK &&
        (load->items_bytes > load->items_max || load->frames_bytes > load->frames_max))
        err = FC_E_QUOTA;
    if (err == FC_OK && !load->whole && load->frames_bytes > FC_SMALL_CHANGES_BYTES &&
        gathered_bytes(core) > GATHERED_BYTES_MAX)
        err = FC_E_BOUND;
    if (err == FC_OK)
        err = fc_load_add(load->load, fc_buf_span(&items), fc_buf_span(&frames));
    fc_buf_finish(&items);
    fc_buf_finish(&frames);
    return err;
}

/* A peer that sends blocks is at work, and the turn of its other feeds will come. To give one up
 * would throw away what has come of it. */
void fc_catchup_heard(struct fc_core *core, const struct fc_session *session)
{
    for (uint32_t i = 0; session->transfers != 0 && i < core->load_count; i++) {
        struct fc_catchup *load = core->loads[i];
        if (load->session == session && load->stage != FC_STAGE_THROUGH &&
            load->deadline_us != FC_NEVER)
            fc_catchup_await_block(core, load);
    }
}

/* Gives up a transfer that reaches the reserve; the peer is not at fault. A full sync is written as
 * it comes, and changes are held in memory until the end. The rate so far gives a better estimate,
 * which at least doubles so that the attempts soon end. */
static bool runs_out_of_space(struct fc_core *core, struct fc_catchup *load)
{
    struct fc_record record;
    struct fc_head head;
    uint64_t unwritten = load->whole ? 0 : load->frames_bytes;
    bool goes_on = !load->whole && load->needed_bytes == 0 && unwritten <= FC_SMALL_CHANGES_BYTES;
    if (goes_on || !fc_space_is_used_up(core, &load->participant, unwritten) ||
        fc_record_parse(fc_buf_span(&load->head), &record) != FC_OK ||
        fc_head_parse(&record, &head) != FC_OK)
        return false;
    uint64_t entries = fc_load_staged_entries(core->config.replica, &load->participant);
    uint64_t at_this_rate = entries ? load->bytes_in / entries * fc_earlier(head.entries, UINT32_MAX) : 0;
    uint64_t least = 2 * (load->needed_bytes > load->bytes_in ? load->needed_bytes : load->bytes_in);
    fc_space_give_up(core, &head, at_this_rate > least ? at_this_rate : least);
    fc_effects_log(core->effects, FC_LOG_INFO, "feed %s: catch-up stopped to keep disk space free",
                   fc_short_hash(&load->participant).text);
    fc_backoff_add(core, &load->participant);
    load->sound = false;
    end(core, load);
    return true;
}

void fc_catchup_block(struct fc_core *core, struct fc_session *session,
                      const struct fc_wire_block *block)
{
    struct fc_catchup *load = find(core, session, block->id);
    /* The blocks of an ended transfer may still fill a slow link. */
    fc_catchup_heard(core, session);
    if (!load || load->stage == FC_STAGE_WALK || load->stage == FC_STAGE_THROUGH)
        return;
    load->bytes_in += block->items.len + block->frames.len;
    fc_budget_note_block(core, load, block);
    if (block->mode == FC_MODE_NONE && load->is_borrowed) {
        session->loans_left -= session->loans_left != 0;
        end(core, load);
        return;
    }
    if (block->mode == FC_MODE_NONE) {
        struct fc_hash participant = load->participant;
        fc_catchup_failed(core, load, "the peer has nothing newer");
        fc_pending_drop_here(core, session, &participant);
        return;
    }
    if (!next_block(core, load, block))
        return;
    enum fc_err err = add(core, load, block);
    if (err == FC_OK && runs_out_of_space(core, load))
        return;
    if (load->whole)
        fc_space_spend(core, block->items.len + block->frames.len);
    load->sound = err == FC_OK && block->mode == FC_MODE_WHOLE && !block->done;
    if (fc_core_store_failed(core, err))
        return;
    if (err == FC_OK && block->items.len != 0)
        fc_backlog_note_block(core);
    if (load->sound && fc_paused_is_worthwhile(load))
        fc_load_save(load->load, load->since);
    if (err != FC_OK && load->rest) {
        start_over(core, load);
    } else if (err == FC_E_BOUND && !load->whole) {
        start_over(core, load); /* more changes than are worth keeping in memory */
    } else if (err == FC_E_BOUND) {
        fc_catchup_failed(core, load, "the feed changes faster than it can be synced");
    } else if (is_a_lie(err)) {
        fc_backoff_add(core, &load->participant);
        fc_session_punish(core, session, fc_err_text(err));
    } else if (err != FC_OK) {
        fc_catchup_failed(core, load, fc_err_text(err));
    } else if (block->done && take_head(core, load, block->head)) {
        load->stage = FC_STAGE_THROUGH;
        load->deadline_us = core->now_us + (load->whole ? FC_THROUGH_US : FC_THROUGH_CHANGES_US);
        fc_budget_update(core, load);
        if (!core->config.batches)
            finish(core, load);
    }
}

/* Many small feeds are written much faster together. */
static bool is_time(const struct fc_core *core)
{
    uint32_t through = 0;
    uint64_t bytes = 0;
    bool over = false, others = false;
    for (uint32_t i = 0; i < core->load_count; i++) {
        const struct fc_catchup *load = core->loads[i];
        if (load->used && load->stage == FC_STAGE_THROUGH) {
            through++;
            bytes += load->bytes_in;
            over = over || load->deadline_us <= core->now_us;
        } else if (load->used) {
            others = true;
        }
    }
    return over || !others || through >= FC_THROUGH_MAX || bytes >= FC_THROUGH_BYTES;
}

/* Applies the completed transfers of changes as one, if there are several and all are right. */
static void finish_together(struct fc_core *core)
{
    struct fc_catchup *loads[FC_THROUGH_MAX];
    struct fc_load_end ends[FC_THROUGH_MAX];
    fc_version before[FC_THROUGH_MAX];
    size_t count = 0;
    for (uint32_t i = 0; i < core->load_count && count < sizeof ends / sizeof ends[0]; i++) {
        struct fc_catchup *load = core->loads[i];
        if (!load->used || load->stage != FC_STAGE_THROUGH || load->whole ||
            fc_record_parse(fc_buf_span(&load->head), &ends[count].head) != FC_OK)
            continue;
        ends[count].load = load->load;
        before[count] = kept_version(core, load);
        loads[count++] = load;
    }
    enum fc_err err = count > 1 ? fc_load_finish_together(ends, count, core->wall_ms) : FC_E_AGAIN;
    if (err == FC_E_AGAIN || fc_core_store_failed(core, err) || err != FC_OK)
        return;
    for (size_t i = 0; i < count; i++)
        loads[i]->load = NULL;
    for (size_t i = 0; i < count; i++)
        if (loads[i]->used) /* telling peers of an earlier one may have closed its session */
            finished(core, loads[i], &ends[i].head, before[i]);
}

void fc_catchup_settle(struct fc_core *core)
{
    bool due = is_time(core);
    if (due)
        finish_together(core);
    for (uint32_t i = 0; due && i < core->load_count && core->err == FC_OK; i++)
        if (core->loads[i]->used && core->loads[i]->stage == FC_STAGE_THROUGH)
            finish(core, core->loads[i]);
}

/* True when the answer belongs to the head that the walk began with. */
static bool is_same_head(struct fc_core *core, struct fc_catchup *load, struct fc_span head)
{
    struct fc_hash before = load->head_hash;
    if (!take_head(core, load, head))
        return false;
    if (fc_hash_is_zero(&before) || fc_hash_eq(&before, &load->head_hash))
        return true;
    if (++load->restarts > RESTARTS_MAX)
        fc_catchup_failed(core, load,
                          "the feed changes faster than its state tree can be compared");
    else
        walk(core, load);
    return false;
}

void fc_catchup_nodes(struct fc_core *core, struct fc_session *session,
                      const struct fc_wire_nodes *nodes)
{
    struct fc_catchup *load = find(core, session, nodes->id);
    if (!load || load->stage != FC_STAGE_WALK)
        return;
    load->bytes_in += nodes->places.bytes.len;
    if (nodes->head.len == 0) {
        fc_catchup_failed(core, load, "the peer does not have this feed");
        return;
    }
    if (!is_same_head(core, load, nodes->head))
        return;
    enum fc_err err = fc_walk_take(core, load, &nodes->places);
    if (fc_core_store_failed(core, err) || core->err != FC_OK)
        return;
    if (err == FC_E_BOUND || err == FC_E_CORRUPT) /* of what is held here */
        ask(core, load, true);
    else if (is_a_lie(err))
        fc_session_punish(core, session, fc_err_text(err));
    else if (err != FC_OK)
        fc_catchup_failed(core, load, fc_err_text(err));
    else if (load->queue_count != 0)
        fc_walk_ask(core, load);
    else
        finish(core, load);
}
