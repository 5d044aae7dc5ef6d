#include "net/core/clock_skew.h"

#include "net/session/session.h"
#include "store/core/replica/checkpoint.h"

/* The latest times signed by two operators; zero if there are fewer. */
struct latest {
    struct {
        struct fc_hash who;
        uint64_t time_ms;
    } at[2];
};

static void note(struct latest *latest, const struct fc_hash *who, uint64_t time_ms)
{
    bool first = fc_hash_eq(&latest->at[0].who, who);
    if (time_ms > latest->at[0].time_ms) {
        if (!first)
            latest->at[1] = latest->at[0];
        latest->at[0].who = *who;
        latest->at[0].time_ms = time_ms;
    } else if (!first && time_ms > latest->at[1].time_ms) {
        latest->at[1].who = *who;
        latest->at[1].time_ms = time_ms;
    }
}

struct said {
    struct latest before, after; /* signed long before this clock's time, and after it */
    bool now;
};

/* Checkpoints are one interval apart, plus at most a quarter; twice that counts as long. */
static void sort(struct said *said, const struct fc_hash *who, uint64_t time_ms, uint64_t wall_ms,
                 uint64_t interval_ms)
{
    if (time_ms > wall_ms + FC_SKEW_MS)
        note(&said->after, who, time_ms);
    else if (time_ms + 2 * interval_ms + FC_SKEW_MS < wall_ms)
        note(&said->before, who, time_ms);
    else
        said->now = true;
}

static void listen(struct fc_core *core, uint64_t least_ms, uint64_t wall_ms, struct said *said)
{
    const struct fc_ledger *ledger = fc_replica_ledger(core->config.replica);
    uint64_t interval_ms = fc_checkpoint_interval_ms(
        fc_ledger_node_count(ledger),
        least_ms > FC_CHECKPOINT_LEAST_MS ? least_ms : FC_CHECKPOINT_LEAST_MS);
    struct fc_node self = {0};
    if (fc_ledger_node(ledger, &core->config.node_key, &self) != FC_OK)
        self.participant = (struct fc_hash){{0}};
    for (uint32_t i = 0; i < core->session_count && !said->now; i++) {
        const struct fc_session *session = core->sessions[i];
        struct fc_node node;
        struct fc_feed feed;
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
        sort(said, &checkpoint->participant, time_ms, wall_ms, interval_ms);
    }
}

/* A clock that was right is trusted until it jumps. */
static bool still_believed(const struct fc_clock_watch *watch, int64_t offset_ms)
{
    int64_t jumped_ms = offset_ms - watch->offset_ms;
    return watch->believed && jumped_ms < FC_SKEW_MS / 2 && jumped_ms > -FC_SKEW_MS / 2;
}

static void doubt(struct fc_clock_watch *watch, const struct latest *before, uint64_t now_us,
                  struct fc_core_clock *out)
{
    if (watch->since_us == 0)
        *watch = (struct fc_clock_watch){.since_us = now_us, .newest_ms = before->at[0].time_ms};
    bool several = before->at[1].time_ms != 0;
    bool certain = before->at[several].time_ms > watch->newest_ms;
    uint64_t until_us = watch->since_us + FC_CLOCK_DOUBT_US;
    if (certain || now_us < until_us)
        *out = (struct fc_core_clock){.view = FC_CLOCK_AHEAD,
                                      .since_us = watch->since_us,
                                      .until_us = certain ? 0 : until_us,
                                      .others_ms = before->at[0].time_ms};
}

void fc_core_clock(struct fc_core *core, uint64_t least_ms, uint64_t now_us, uint64_t wall_ms,
                   struct fc_core_clock *out)
{
    struct said said = {0};
    struct fc_clock_watch *watch = &core->clock;
    int64_t offset_ms = (int64_t)wall_ms - (int64_t)(now_us / 1000);
    *out = (struct fc_core_clock){.view = FC_CLOCK_GOOD};
    if (still_believed(watch, offset_ms))
        return;
    listen(core, least_ms, wall_ms, &said);
    if (said.now) {
        *watch = (struct fc_clock_watch){.believed = true, .offset_ms = offset_ms};
    } else if (said.after.at[1].time_ms != 0) {
        *watch = (struct fc_clock_watch){0};
        out->view = FC_CLOCK_BEHIND;
        out->others_ms = said.after.at[1].time_ms;
    } else if (said.before.at[0].time_ms != 0) {
        doubt(watch, &said.before, now_us, out);
    } else {
        *watch = (struct fc_clock_watch){0};
    }
}
