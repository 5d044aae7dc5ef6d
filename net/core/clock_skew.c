#include "net/core/clock_skew.h"

#include "net/session/session.h"
#include "store/core/replica/checkpoint.h"

int64_t fc_clock_offset_ms(uint64_t now_us, uint64_t wall_ms)
{
    return (int64_t)wall_ms - (int64_t)(now_us / 1000);
}

bool fc_clock_has_jumped(int64_t before_ms, int64_t after_ms)
{
    return after_ms - before_ms >= FC_CLOCK_JUMP_MS || before_ms - after_ms >= FC_CLOCK_JUMP_MS;
}

/* A running node signs a checkpoint at least every 1.25 intervals, so a time counts as old after
 * two. FC_SKEW_MS is the tolerated difference between clocks. */
uint64_t fc_clock_old_after_ms(const struct fc_ledger *ledger, uint64_t min_interval_ms)
{
    const uint64_t interval_ms = fc_checkpoint_interval_ms(
        fc_ledger_node_count(ledger),
        min_interval_ms > FC_CHECKPOINT_LEAST_MS ? min_interval_ms : FC_CHECKPOINT_LEAST_MS);
    return (2 * interval_ms) + FC_SKEW_MS;
}

/* The two latest times signed by different operators, the latest first. Unused items are zero. */
struct latest_two {
    struct {
        struct fc_hash signer;
        uint64_t time_ms;
    } top[2];
};

static void add_to_latest(struct latest_two *latest, const struct fc_hash *signer, uint64_t time_ms)
{
    bool is_top_signer = fc_hash_eq(&latest->top[0].signer, signer);
    if (time_ms > latest->top[0].time_ms) {
        if (!is_top_signer)
            latest->top[1] = latest->top[0];
        latest->top[0].signer = *signer;
        latest->top[0].time_ms = time_ms;
    } else if (!is_top_signer && time_ms > latest->top[1].time_ms) {
        latest->top[1].signer = *signer;
        latest->top[1].time_ms = time_ms;
    }
}

struct peer_times {
    struct latest_two before, after; /* signed long before this clock's time, and after it */
    bool has_current;                /* some peer signed at about this clock's time */
};

/* Classifies a signed time as in the future, old or current. */
static void classify_time(struct peer_times *times, const struct fc_hash *signer, uint64_t time_ms,
                          uint64_t wall_ms, uint64_t old_after_ms)
{
    if (time_ms > wall_ms + FC_SKEW_MS)
        add_to_latest(&times->after, signer, time_ms);
    else if (time_ms + old_after_ms < wall_ms)
        add_to_latest(&times->before, signer, time_ms);
    else
        times->has_current = true;
}

/* Classifies the latest checkpoint or head of each connected peer that has another operator. */
static void collect_peer_times(struct fc_core *core, uint64_t min_interval_ms, uint64_t wall_ms,
                               struct peer_times *times)
{
    const struct fc_ledger *ledger = fc_replica_ledger(core->config.replica);
    const uint64_t old_after_ms = fc_clock_old_after_ms(ledger, min_interval_ms);
    struct fc_node self = {0};
    if (fc_ledger_node(ledger, &core->config.node_key, &self) != FC_OK)
        self.participant = (struct fc_hash){{0}};

    for (uint32_t i = 0; i < core->session_count && !times->has_current; i++) {
        const struct fc_session *session = core->sessions[i];
        struct fc_node node;
        struct fc_feed feed;
        /* Skip sessions that are not open with a member, and this operator's own nodes. */
        if (fc_session_of(core, &session->key) != session ||
            fc_ledger_node(ledger, &session->key, &node) != FC_OK ||
            fc_hash_eq(&node.participant, &self.participant))
            continue;

        const struct fc_checkpoint *checkpoint =
            fc_ledger_checkpoint_of(ledger, &node.participant, &node.key);
        if (!checkpoint)
            continue;
        uint64_t time_ms = checkpoint->time_ms;
        if (fc_replica_feed(core->config.replica, &checkpoint->participant, &feed) == FC_OK &&
            feed.time_ms > time_ms)
            time_ms = feed.time_ms;
        classify_time(times, &checkpoint->participant, time_ms, wall_ms, old_after_ms);
    }
}

/* Handles the case that the peers' times look old. The first call notes in `watch` when this was
 * noticed, and the newest time that had been signed by then.
 *
 * If two peers, or the only peer, have signed again since, they are running, so this clock is
 * certainly ahead. `out->until_us` is then 0. Otherwise the clock is only presumed to be ahead, for
 * FC_CLOCK_DOUBT_US. */
static void check_if_ahead(struct fc_clock_watch *watch, const struct latest_two *before,
                           uint64_t now_us, struct fc_core_clock *out)
{
    if (watch->since_us == 0)
        *watch = (struct fc_clock_watch){.since_us = now_us, .newest_ms = before->top[0].time_ms};
    bool has_two = before->top[1].time_ms != 0;
    bool certain = before->top[has_two ? 1 : 0].time_ms > watch->newest_ms;
    uint64_t until_us = watch->since_us + FC_CLOCK_DOUBT_US;
    if (certain || now_us < until_us)
        *out = (struct fc_core_clock){.view = FC_CLOCK_AHEAD,
                                      .since_us = watch->since_us,
                                      .until_us = certain ? 0 : until_us,
                                      .others_ms = before->top[0].time_ms};
}

/* `core->clock` keeps the state between calls: either that the clock is trusted, or since when it
 * has seemed to be ahead. Zeroing it forgets both. */
void fc_core_clock(struct fc_core *core, uint64_t min_interval_ms, uint64_t now_us,
                   uint64_t wall_ms, struct fc_core_clock *out)
{
    struct peer_times times = {0};
    struct fc_clock_watch *watch = &core->clock;
    int64_t offset_ms = fc_clock_offset_ms(now_us, wall_ms);
    *out = (struct fc_core_clock){.view = FC_CLOCK_GOOD};
    /* A clock that was found right is trusted until it jumps. */
    if (watch->believed && !fc_clock_has_jumped(watch->offset_ms, offset_ms))
        return;

    collect_peer_times(core, min_interval_ms, wall_ms, &times);
    if (times.has_current) {
        *watch = (struct fc_clock_watch){.believed = true, .offset_ms = offset_ms};
    } else if (times.after.top[1].time_ms != 0) {
        /* Two different operators have signed times that lie in this clock's future. */
        *watch = (struct fc_clock_watch){0};
        out->view = FC_CLOCK_BEHIND;
        out->others_ms = times.after.top[1].time_ms;
    } else if (times.before.top[0].time_ms != 0) {
        check_if_ahead(watch, &times.before, now_us, out);
    } else {
        *watch = (struct fc_clock_watch){0};
    }
}
