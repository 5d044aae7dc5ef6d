#include "node/daemon/tasks/signing/timekeeping.h"

#include "net/core/clock_skew.h"
#include "node/control/render/record_text.h"
#include "node/control/rpc/future_heads.h"
#include "node/control/rpc/health.h"
#include "node/control/rpc/signing.h"
#include "node/os/clock.h"
#include "node/state/home/gate_file.h"
#include "node/state/home/restored.h"
#include "store/util/date.h"

enum {
    RUN_US = 1000 * 1000,
    CLOSED_RUN_US = 10 * 1000, /* between updates of a closed gate, as long as events arrive */
    HELD_FEED_US = 10 * 1000,  /* pause between scans of all feeds, per feed */
    MINUTE_US = 60 * 1000 * 1000,
    PAUSED_AFTER_US = 15 * MINUTE_US,
};

static void log_clock_state(const struct fc_timekeeping *watch)
{
    const struct fc_clock_standing *clock = &watch->service->clock;
    char others[FC_DATE_TEXT_BYTES];
    fc_date_text(clock->others_ms, others);
    switch (clock->view) {
    case FC_CLOCK_GOOD:
        fc_log_say(watch->log, FC_LOG_INFO, "this node's clock is trusted again");
        break;
    case FC_CLOCK_AHEAD:
        fc_log_say(watch->log, FC_LOG_WARNING,
                   "this node's clock seems to be ahead: its peers' time is %s", others);
        break;
    case FC_CLOCK_BEHIND:
        fc_log_say(watch->log, FC_LOG_WARNING,
                   "this node's clock seems to be behind: its peers' time is %s; their "
                   "updates are deferred until the clock reaches that time",
                   others);
        break;
    }
}

static void log_held_feed(const struct fc_timekeeping *watch, const struct fc_held_back *held)
{
    char until[FC_DATE_TEXT_BYTES], version[FC_VERSION_TEXT_BYTES];
    const struct fc_ledger *ledger = fc_replica_ledger(watch->service->replica);
    fc_log_say(watch->log, FC_LOG_WARNING,
               "other nodes hold back the feed of participant %.8s%s until %s: version %s was "
               "signed while the clock was ahead; fedcat repair leaves that date behind",
               fc_hex_of(&held->participant),
               fc_name_suffix(fc_record_name(ledger, &held->participant)).text,
               fc_date_text(held->until_ms, until), fc_version_text(held->version, version));
}

/* Looks for stored heads that are dated in the future, which other nodes hold back, and logs them.
 * This node accepts no such head either, so it can have one only if its clock was set back, now or
 * before the start. Once a scan has found none, scanning therefore stops until the clock goes
 * back. */
static void check_held_feeds(struct fc_timekeeping *watch, uint64_t now_us, uint64_t wall_ms)
{
    struct fc_replica *replica = watch->service->replica;
    struct fc_held_back held;
    if (watch->none_held || now_us < watch->held_next_us ||
        fc_held_back(replica, wall_ms, &held) != FC_OK)
        return;
    watch->held_next_us =
        now_us + HELD_FEED_US * fc_ledger_participant_count(fc_replica_ledger(replica));
    if (held.until_ms != watch->held_until_ms && held.feeds > 0)
        log_held_feed(watch, &held);
    watch->held_until_ms = held.until_ms;
    watch->none_held = held.feeds == 0;
}

/* -- the gate ---------------------------------------------------------------------------------- */

static enum fc_err note_acceptance(void *ctx, const struct fc_feed *feed)
{
    uint64_t *latest_ms = ctx;
    if (feed->accepted_ms > *latest_ms)
        *latest_ms = feed->accepted_ms;
    return FC_OK;
}

/* The latest time at which this node signed a checkpoint or stored a head, or 0. */
static uint64_t last_run_ms(const struct fc_service *service)
{
    const struct fc_checkpoint *checkpoint = fc_ledger_checkpoint_of(
        fc_replica_ledger(service->replica), &service->operator_id, &service->node_key);
    uint64_t latest_ms = checkpoint ? checkpoint->time_ms : 0;
    (void)!fc_replica_feeds(service->replica, note_acceptance, &latest_ms);
    return latest_ms;
}

static struct fc_gate_config gate_config(const struct fc_service *service,
                                         const struct fc_config *config)
{
    const uint32_t alone_seconds = config->sign_alone_after_seconds;
    return (struct fc_gate_config){
        .alone_after_us =
            alone_seconds == FC_CONFIG_NEVER ? UINT64_MAX : alone_seconds * 1000000ULL,
        /* `repair --caught-up` is the operator's word that there is nobody to ask. */
        .expects_peers = service->expects_peers && !fc_restored_accepted(service->home),
        .needs_peer = fc_signing_needs_peer(service),
        .signs_alone = config->is_sign_alone_after_given};
}

void fc_timekeeping_init(struct fc_timekeeping *watch, struct fc_service *service,
                         const struct fc_config *config, const struct fc_log *log)
{
    const struct fc_gate_config settings = gate_config(service, config);
    struct fc_gate_memory memory;
    if (!fc_gate_file_read(service->home, &memory))
        memory = fc_gate_memory_of_last_run(last_run_ms(service));
    const uint64_t now_us = fc_clock_mono_us();
    *watch = (struct fc_timekeeping){.service = service,
                                     .log = log,
                                     .state = FC_GATE_UNCONFIRMED,
                                     .save_us = now_us + RUN_US,
                                     .saved_confirmer = memory.confirmer};
    fc_gate_init(&service->gate, service->core, &settings, &memory, now_us, fc_clock_wall_ms());
}

/* Saves each minute, and more often soon after the start, so that waits advance even if the node is
 * killed again and again. */
static void save_gate(struct fc_timekeeping *watch, uint64_t now_us, uint64_t wall_ms)
{
    const struct fc_gate *gate = &watch->service->gate;
    const struct fc_gate_memory memory = fc_gate_memory(gate, now_us, wall_ms);
    const uint64_t uptime_us = now_us - gate->started_us;
    watch->save_us = now_us + RUN_US + (uptime_us < MINUTE_US ? uptime_us / 2 : MINUTE_US - RUN_US);
    watch->saved_confirmer = gate->confirmer;
    /* A failure only makes the next start more careful, and a full disk is reported elsewhere. */
    (void)!fc_gate_file_write(watch->service->home, &memory);
}

void fc_timekeeping_finish(struct fc_timekeeping *watch)
{
    if (watch->service)
        save_gate(watch, fc_clock_mono_us(), fc_clock_wall_ms());
}

/* A short pause after a start is normal, and is not logged. */
static void report_pause(struct fc_timekeeping *watch, uint64_t now_us)
{
    const struct fc_service *service = watch->service;
    char reason[FC_SIGNING_TEXT_BYTES];
    if (watch->state == FC_GATE_OPEN) {
        if (watch->logged_pause)
            fc_log_say(watch->log, FC_LOG_INFO, "unattended signing has resumed");
        watch->logged_pause = false;
        fc_board_withdraw(watch->log->board, FC_CONDITION_SIGNING_PAUSED, nullptr);
        return;
    }
    if (fc_health_of(service).membership != FC_MEMBERSHIP_MEMBER)
        return; /* it has nothing to sign */
    const uint64_t closed_us = fc_gate_closed_us(&service->gate, now_us);
    (void)fc_signing_reason(service, reason);
    if (!watch->logged_pause && (watch->state != FC_GATE_UNCONFIRMED || closed_us >= MINUTE_US)) {
        fc_log_say(watch->log, FC_LOG_WARNING, "unattended signing is paused: %s", reason);
        watch->logged_pause = true;
    }
    if (closed_us >= PAUSED_AFTER_US)
        fc_board_post(watch->log->board, FC_CONDITION_SIGNING_PAUSED, "", reason);
}

static void report(struct fc_timekeeping *watch, uint64_t now_us, uint64_t wall_ms)
{
    struct fc_service *service = watch->service;
    const enum fc_clock_view before = service->clock.view;
    watch->report_us = now_us + RUN_US;
    service->clock = fc_gate_clock(&service->gate, now_us, wall_ms);
    if (service->clock.view != before)
        log_clock_state(watch);
    report_pause(watch, now_us);
    /* A clock that is behind makes every feed seem to be dated ahead, so peers get time to say so.
     */
    const bool has_settled = watch->state == FC_GATE_OPEN ||
                             now_us >= service->gate.evidence.since_us + FC_GATE_START_US;
    if (has_settled && service->clock.view != FC_CLOCK_BEHIND)
        check_held_feeds(watch, now_us, wall_ms);
}

bool fc_timekeeping_run(struct fc_timekeeping *watch, const struct fc_config *config)
{
    struct fc_service *service = watch->service;
    struct fc_gate *gate = &service->gate;
    const uint64_t now_us = fc_clock_mono_us(), wall_ms = fc_clock_wall_ms();
    if (wall_ms < watch->last_wall_ms)
        watch->none_held = false;
    watch->last_wall_ms = wall_ms;
    const int64_t offset_ms = fc_clock_offset_ms(now_us, wall_ms);
    if (now_us < watch->next_us && gate->confirmer == watch->saved_confirmer &&
        !fc_clock_has_jumped(gate->evidence.offset_ms, offset_ms))
        return false;

    const enum fc_gate_state before = watch->state;
    gate->config = gate_config(service, config);
    fc_gate_update(gate, service->core, now_us, wall_ms);
    watch->state = fc_gate_check(gate, FC_GATE_UNATTENDED, now_us, wall_ms).state;
    watch->next_us = now_us + (watch->state == FC_GATE_OPEN ? RUN_US : CLOSED_RUN_US);
    if (now_us >= watch->report_us || watch->state != before)
        report(watch, now_us, wall_ms);
    const bool has_jumped = gate->jumps != watch->jumps;
    watch->jumps = gate->jumps;
    if (now_us >= watch->save_us || has_jumped || gate->confirmer != watch->saved_confirmer)
        save_gate(watch, now_us, wall_ms);
    return has_jumped;
}
