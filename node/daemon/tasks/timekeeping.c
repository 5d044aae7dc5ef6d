#include "node/daemon/tasks/timekeeping.h"

#include <inttypes.h>
#include <stdio.h>

#include "net/core/clock_skew.h"
#include "node/control/render/record_text.h"
#include "node/control/rpc/future_heads.h"
#include "node/os/clock.h"
#include "store/util/date.h"

enum {
    RUN_US = 1000 * 1000,
    HELD_FEED_US = 10 * 1000,           /* pause between scans of all feeds, per feed */
    COMMAND_WAIT_US = 15 * 1000 * 1000, /* the longest that a command waits */
    MINUTE_US = 60 * 1000 * 1000,
    CHECKPOINT_DELAY_US = 2 * MINUTE_US,
};

static void log_clock_state(const struct fc_timekeeping *watch)
{
    const struct fc_core_clock *clock = &watch->service->clock;
    char others[FC_DATE_TEXT_BYTES];
    fc_date_text(clock->others_ms, others);
    switch (clock->view) {
    case FC_CLOCK_GOOD:
        fc_log_say(watch->log, FC_LOG_INFO, "this node's clock is trusted again");
        break;
    case FC_CLOCK_AHEAD:
        fc_log_say(watch->log, FC_LOG_WARNING,
                   "this node's clock seems to be ahead: the latest signature from peers is dated "
                   "%s; signing is suspended",
                   others);
        break;
    case FC_CLOCK_BEHIND:
        fc_log_say(watch->log, FC_LOG_WARNING,
                   "this node's clock is behind: peers signed at %s; their updates are deferred "
                   "until the clock reaches that time",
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
               "signed while the clock was ahead; governors can restart the feed",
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

void fc_timekeeping_run(struct fc_timekeeping *watch, uint64_t now_us)
{
    struct fc_service *service = watch->service;
    enum fc_clock_view before = service->clock.view;
    uint64_t wall_ms = fc_clock_wall_ms();
    if (wall_ms < watch->last_wall_ms)
        watch->none_held = false;
    watch->last_wall_ms = wall_ms;
    if (now_us < watch->next_us)
        return;
    watch->next_us = now_us + RUN_US;
    fc_core_clock(service->core, watch->checkpoint_ms, now_us, wall_ms, &service->clock);
    if (service->clock.view != before)
        log_clock_state(watch);
    check_held_feeds(watch, now_us, wall_ms);
}

enum fc_err fc_timekeeping_check_signing(const struct fc_service *service, uint64_t now_us,
                                         char text[FC_TIMEKEEPING_TEXT_BYTES])
{
    const struct fc_core_clock *clock = &service->clock;
    char own[FC_DATE_TEXT_BYTES], others[FC_DATE_TEXT_BYTES], wait[64] = "";
    if (clock->view != FC_CLOCK_AHEAD)
        return FC_OK;
    /* `until_us` is when the doubt expires by itself. It is 0 if peers have since signed earlier
     * times, which confirms that this clock is ahead. */
    uint64_t left_us = clock->until_us > now_us ? clock->until_us - now_us : 0;
    if (left_us > 0)
        snprintf(wait, sizeof wait, ", or if it is correct, wait up to %" PRIu64 " min",
                 left_us / MINUTE_US + 1);
    snprintf(text, FC_TIMEKEEPING_TEXT_BYTES,
             "signing is suspended: this node's clock shows %s, but the latest signature from "
             "peers is dated %s; set the clock%s",
             fc_date_text(fc_clock_wall_ms(), own), fc_date_text(clock->others_ms, others), wait);
    return left_us > 0 && left_us <= COMMAND_WAIT_US ? FC_E_AGAIN : FC_E_FUTURE;
}

bool fc_timekeeping_may_witness(const struct fc_service *service, uint64_t now_us)
{
    const struct fc_core_clock *clock = &service->clock;
    /* A clock that is only suspected of being ahead (`until_us` is set) may sign after a delay. */
    return clock->view != FC_CLOCK_AHEAD ||
           (clock->until_us != 0 && now_us - clock->since_us >= CHECKPOINT_DELAY_US);
}
