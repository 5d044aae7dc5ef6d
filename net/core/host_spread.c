#include "net/core/internal.h"

#include "net/exchange/best_head.h"
#include "net/exchange/catchup.h"
#include "net/exchange/push.h"
#include "net/session/pending.h"

/* Notes that the peer will come to know of the arrival which on_accepted is about. Of any other the
 * core takes it that the peer has missed it. */
static void host_defer(void *ctx, const struct fc_key *key)
{
    struct fc_core *core = ctx;
    struct fc_session *session = fc_session_of(core, key);
    if (!session)
        return;
    session->deferred = true;
    session->pushed = core->telling;
}

static void host_skip(void *ctx, const struct fc_key *key)
{
    struct fc_core *core = ctx;
    struct fc_session *session = fc_session_of(core, key);
    if (session)
        session->pushed = core->telling;
}

/* The first participant, in order of id, that begins with these bytes or comes after. */
static size_t participant_from(const struct fc_ledger *ledger, uint64_t prefix)
{
    size_t low = 0, high = fc_ledger_participant_count(ledger);
    while (low < high) {
        struct fc_participant participant;
        size_t middle = low + (high - low) / 2;
        fc_ledger_participant_at(ledger, middle, &participant);
        if (fc_get_be64(participant.id.b) < prefix)
            low = middle + 1;
        else
            high = middle;
    }
    return low;
}

/* An item has eight bytes of a participant's id. Should two participants share them, the older head
 * answers. */
static bool find_head(struct fc_core *core, const struct fc_spread_item *item,
                      struct fc_arrival *out)
{
    const struct fc_ledger *ledger = fc_replica_ledger(core->config.replica);
    size_t count = fc_ledger_participant_count(ledger);
    bool found = false;
    for (size_t i = participant_from(ledger, item->id); i < count; i++) {
        struct fc_participant participant;
        struct fc_feed feed;
        fc_ledger_participant_at(ledger, i, &participant);
        if (fc_get_be64(participant.id.b) != item->id)
            break;
        enum fc_err err = fc_replica_feed(core->config.replica, &participant.id, &feed);
        if (fc_core_store_failed(core, err) || err != FC_OK || feed.version < item->version)
            return false;
        if (!found || feed.version < out->version)
            *out = (struct fc_arrival){.type = FC_RECORD_HEAD,
                                       .subject = participant.id,
                                       .hash = feed.head_hash,
                                       .version = feed.version};
        found = true;
    }
    return found;
}

static bool find(struct fc_core *core, const struct fc_spread_item *item, struct fc_arrival *out)
{
    uint8_t prefix[8];
    if (item->version != 0)
        return find_head(core, item, out);
    fc_put_be64(prefix, item->id);
    const struct fc_held *held =
        fc_ledger_find_prefix(fc_replica_ledger(core->config.replica), prefix);
    if (held)
        *out = (struct fc_arrival){
            .type = held->record.type, .subject = held->record.hash, .hash = held->record.hash};
    return held != NULL;
}

static bool host_push_item(void *ctx, const struct fc_key *key, const struct fc_spread_item *item,
                           uint32_t tag)
{
    struct fc_core *core = ctx;
    struct fc_session *session = fc_session_of(core, key);
    struct fc_arrival arrival;
    return session && find(core, item, &arrival) && fc_push_again(core, session, &arrival, tag);
}

/* The next mark goes past what was not sent, and so shows the peer that it missed something. */
static void give_up(struct fc_core *core, struct fc_session *session)
{
    session->deferred = false;
    if (session->told < core->seen_index)
        session->told = core->seen_index;
    session->hole = true;
    fc_session_wake(session);
}

static bool host_announce(void *ctx, const struct fc_key *key, struct fc_span bytes, bool last)
{
    struct fc_core *core = ctx;
    struct fc_session *session = fc_session_of(core, key);
    if (!session)
        return false;
    struct fc_wire message = {.kind = FC_WIRE_ANNOUNCE, .announce = {.bytes = bytes}};
    struct fc_wire_mark mark = {core->seen_epoch, session->told, core->seen_index};
    if (mark.index < mark.prev || !last || session->is_muted)
        mark.index = mark.prev;
    if (session->blocked || core->effects->bytes > FC_EFFECTS_BYTES_MAX) {
        give_up(core, session);
        return false;
    }
    session->told = mark.index;
    if (last)
        session->deferred = session->hole = false;
    message.announce.mark = mark;
    fc_session_send(core, session, &message);
    return true;
}

static void host_settle(void *ctx, const struct fc_key *key, bool known)
{
    struct fc_core *core = ctx;
    struct fc_session *session = fc_session_of(core, key);
    if (!session)
        return;
    if (known)
        session->deferred = false;
    else
        give_up(core, session);
}

static void host_send(void *ctx, const struct fc_key *key, struct fc_span bytes)
{
    struct fc_session *session = fc_session_of(ctx, key);
    struct fc_wire message = {.kind = FC_WIRE_SPREAD, .opaque = {.bytes = bytes}};
    if (session)
        fc_session_send(ctx, session, &message);
}

static bool host_holds(void *ctx, const struct fc_spread_item *item)
{
    struct fc_arrival arrival;
    return find(ctx, item, &arrival);
}

static bool host_is_offered(void *ctx, const struct fc_key *key, const struct fc_spread_item *item)
{
    const struct fc_session *session = fc_session_of(ctx, key);
    return session && fc_catchup_is_offered(ctx, session, item);
}

static void host_missing(void *ctx, const struct fc_key *key, const struct fc_spread_item *item)
{
    struct fc_session *session = fc_session_of(ctx, key);
    if (session)
        fc_pending_add_news(ctx, session, item);
}

/* A head that may be better than the one held is requested by cursor. It waits under the highest
 * version, so that no other head of the feed ends the wait. */
static void host_ignored(void *ctx, const struct fc_key *key, const struct fc_spread_item *item)
{
    struct fc_core *core = ctx;
    const struct fc_ledger *ledger = fc_replica_ledger(core->config.replica);
    if (item->version == 0)
        return;
    size_t count = fc_ledger_participant_count(ledger);
    for (size_t i = participant_from(ledger, item->id); i < count; i++) {
        struct fc_participant participant;
        fc_ledger_participant_at(ledger, i, &participant);
        if (fc_get_be64(participant.id.b) != item->id)
            break;
        if (fc_best_head_may_be_better(core, &participant, item->version))
            host_missing(core, key, &(struct fc_spread_item){item->id, UINT64_MAX});
    }
}

uint64_t fc_host_round_trip_us(void *ctx, const struct fc_key *key)
{
    const struct fc_session *session = fc_session_of(ctx, key);
    return session ? session->round_trip_us : 0;
}

static void host_drop(void *ctx, const struct fc_key *key, const char *why)
{
    struct fc_session *session = fc_session_of(ctx, key);
    if (session)
        fc_session_close(ctx, session, FC_GOODBYE_SILENT, why);
}

void fc_host_punish(void *ctx, const struct fc_key *key, const char *why)
{
    struct fc_session *session = fc_session_of(ctx, key);
    if (session)
        fc_session_punish(ctx, session, why);
}

uint64_t fc_host_random(void *ctx, uint64_t below)
{
    struct fc_core *core = ctx;
    return fc_rng_below(&core->rng, below);
}

size_t fc_host_node_count(void *ctx)
{
    const struct fc_core *core = ctx;
    return fc_ledger_node_count(fc_replica_ledger(core->config.replica));
}

struct fc_spread_host fc_host_spread(struct fc_core *core)
{
    return (struct fc_spread_host){.ctx = core,
                                   .push = fc_push_one,
                                   .defer = host_defer,
                                   .skip = host_skip,
                                   .push_item = host_push_item,
                                   .announce = host_announce,
                                   .settle = host_settle,
                                   .send = host_send,
                                   .holds = host_holds,
                                   .is_offered = host_is_offered,
                                   .missing = host_missing,
                                   .ignored = host_ignored,
                                   .round_trip_us = fc_host_round_trip_us,
                                   .drop = host_drop,
                                   .punish = fc_host_punish,
                                   .random = fc_host_random,
                                   .node_count = fc_host_node_count,
                                   .limit = fc_core_limit,
                                   .ops = core->spread_ops,
                                   .fanout = core->config.spread_fanout};
}
