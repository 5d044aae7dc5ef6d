#include "net/core/core.h"

#include <assert.h>
#include <stdlib.h>

#include "net/core/branch_check.h"
#include "net/core/clock_exchange.h"
#include "net/core/hub_failure_detector.h"
#include "net/core/internal.h"
#include "net/core/ping.h"
#include "net/core/survey.h"
#include "net/exchange/arrivals.h"
#include "net/exchange/block_cache.h"
#include "net/exchange/catchup.h"
#include "net/exchange/compare.h"
#include "net/exchange/retry_pending.h"
#include "net/exchange/serve_large.h"
#include "net/exchange/sync.h"
#include "net/exchange/want.h"
#include "net/exchange/witness.h"
#include "net/session/backlog.h"
#include "net/session/cursor.h"
#include "net/session/line.h"
#include "net/session/listed_peers.h"
#include "net/session/peer.h"
#include "net/session/session.h"
#include "net/session/state_digest.h"
#include "net/session/table.h"
#include "store/util/thread.h"

enum { TIDY_ROWS = 512, TIDY_US = 20000 };

/* -- sessions that end ------------------------------------------------------------------------ */

/* What others keep of a session goes with its link, and at once: the modules are promised that
 * on_closed comes before the call returns that closed it. The memory goes when the step ends, for
 * the callers above still look at it. */
static void on_session_closed(struct fc_core *core, struct fc_session *session, bool was_open)
{
    struct fc_peer *peer = session->peer;
    if (was_open) {
        peer->cursor_epoch = session->sync.epoch;
        peer->cursor_index = fc_pending_cursor(session);
    }
    fc_catchup_closed(core, session);
    fc_backlog_closed(core, session);
    fc_serve_large_end_turn(core, session);
    fc_branch_check_closed(core, session);
    fc_want_closed(core, session);
    if (peer && peer->session == session) {
        fc_listed_ended(core, &session->key);
        core->peers_changed = true;
        peer->session = NULL;
        peer->used_us = core->now_us;
        peer->synced_ms = session->synced_ms;
        if (was_open && !session->unproven && core->now_us - session->opened_us >= FC_STEADY_US)
            peer->attempts = 0;
        fc_peer_dial_later(core, peer);
    }
    if (session->active)
        core->spread_ops->on_closed(core->spread, &session->key, core->now_us);
    session->active = false;
    if (was_open && !session->unproven) {
        (session->replaced && core->view_ops->on_replaced
             ? core->view_ops->on_replaced
             : core->view_ops->on_closed)(core->view, &session->key, core->now_us);
        fc_effects_log(core->effects, FC_LOG_INFO, "peer %s: link closed",
                       fc_short_key(&session->key).text);
    }
}

static void free_session(struct fc_session *session)
{
    fc_pending_clear(session);
    fc_compare_drop(session);
    fc_session_destroy(session);
}

/* -- life ------------------------------------------------------------------------------------- */

static enum fc_err create_modules(struct fc_core *core)
{
    struct fc_view_host view = fc_host_view(core);
    struct fc_spread_host spread = fc_host_spread(core);
    enum fc_err err = core->view_ops->create(&view, &core->view);
    if (err == FC_OK)
        err = core->spread_ops->create(&spread, &core->spread);
    return err;
}

/* True when another charter is in force than at the last look, or a dispute began or ended. */
static bool look_at_charter(struct fc_core *core, bool keep)
{
    bool disputed = false;
    const struct fc_held *charter =
        fc_ledger_charter(fc_replica_ledger(core->config.replica), &disputed);
    struct fc_hash now = charter ? charter->record.hash : (struct fc_hash){{0}};
    bool changed = disputed != core->disputed || !fc_hash_eq(&now, &core->charter);
    if (keep) {
        core->charter = now;
        core->disputed = disputed;
    }
    return changed;
}

enum fc_err fc_core_create(const struct fc_core_config *config, struct fc_core **out)
{
    struct fc_core *core = calloc(1, sizeof *core);
    *out = NULL;
    if (!core)
        return FC_E_NOMEM;
    core->config = *config;
    core->on_session_closed = on_session_closed;
    core->view_ops = config->view ? config->view : &fc_view_all;
    if (core->config.peers_active_max == 0)
        core->config.peers_active_max = core->view_ops->active_default;
    if (core->config.links_max == 0)
        core->config.links_max = FC_LINKS_MAX;
    core->spread_ops = config->spread ? config->spread : &fc_spread_flood;
    fc_rng_init(&core->rng, config->seed);
    core->next_id = 1;
    core->catchup_at_us = core->pending_at_us = FC_NEVER;
    core->stall_at_us = core->review_at_us = core->turns.retry_at_us = FC_NEVER;
    core->membership_changed = true; /* the first step looks at it */
    core->tidy_due = true;
    core->want_due = true;
    struct fc_arrival_mark mark = fc_replica_arrival_mark(config->replica);
    core->seen_epoch = mark.epoch;
    core->seen_index = mark.index;
    look_at_charter(core, true);
    enum fc_err err = fc_listed_replace(core, config->bootstrap, config->bootstrap_count);
    if (err == FC_OK)
        err = create_modules(core);
    if (err != FC_OK)
        fc_core_destroy(core);
    else
        *out = core;
    return err;
}

void fc_core_destroy(struct fc_core *core)
{
    struct fc_effects none = {0};
    if (!core)
        return;
    core->effects = &none;
    for (uint32_t i = 0; i < core->session_count; i++)
        core->sessions[i]->state = FC_SESSION_CLOSED; /* nothing is sent any more */
    fc_catchup_reset(core);
    fc_block_cache_clear(core);
    fc_branch_check_destroy(core);
    fc_buf_finish(&core->forks);
    for (uint32_t i = 0; i < core->session_count; i++)
        free_session(core->sessions[i]);
    for (uint32_t i = 0; i < core->peer_count; i++)
        free(core->peers[i]);
    if (core->view)
        core->view_ops->destroy(core->view);
    if (core->spread)
        core->spread_ops->destroy(core->spread);
    fc_named_hubs_destroy(core->named_hubs);
    fc_history_finish(&core->history);
    free(core->survey);
    free(core->witness.list);
    fc_buf_finish(&core->push_tail);
    fc_effects_finish(&none);
    fc_listed_finish(core);
    fc_sessions_finish(core);
    free(core->peers);
    free(core->peer_heads);
    free(core->relayed);
    fc_catchup_table_finish(core);
    free(core->paused);
    free(core->backoffs);
    free(core->space.waiting);
    fc_want_finish(core);
    free(core);
}

/* -- a step ----------------------------------------------------------------------------------- */

/* The module remembers records as held that were rolled back, and would ignore their announcements.
 * No link is open, so it has nothing to lose. Without memory for a new one, the old one stays. */
static void restart_spread(struct fc_core *core)
{
    struct fc_spread_host host = fc_host_spread(core);
    struct fc_spread *fresh = NULL;
    if (core->spread_ops->create(&host, &fresh) != FC_OK)
        return;
    core->spread_ops->destroy(core->spread);
    core->spread = fresh;
}

void fc_core_forget_catch_ups(struct fc_core *core)
{
    core->heard.nodes = core->heard.operators = (struct fc_heard_count){};
}

static void on_reset(struct fc_core *core)
{
    fc_core_forget_catch_ups(core);
    fc_catchup_reset(core);
    fc_block_cache_clear(core);
    for (uint32_t i = 0; i < core->session_count; i++)
        fc_session_close(core, core->sessions[i], FC_GOODBYE_SHUTDOWN, "starts afresh");
    restart_spread(core);
    for (uint32_t i = 0; i < core->peer_count; i++)
        core->peers[i]->cursor_epoch = 0;
    struct fc_arrival_mark mark = fc_replica_arrival_mark(core->config.replica);
    core->seen_epoch = mark.epoch;
    core->seen_index = mark.index;
    fc_state_forget(core);
    core->membership_changed = true;
    core->want_due = true;
}

static void on_event(struct fc_core *core, const struct fc_event *event)
{
    struct fc_session *session = event->link ? fc_session_find(core, event->link) : NULL;
    struct fc_peer *peer;
    if (session)
        fc_session_wake(session);
    if (session && (event->kind == FC_EVENT_MESSAGE || event->kind == FC_EVENT_PROGRESS)) {
        fc_ping_heard(core, session);
        fc_probe_heard(core, session);
    }
    switch (event->kind) {
    case FC_EVENT_TICK:
        fc_catchup_settle(core);
        break;
    case FC_EVENT_LINK_UP:
        fc_greet_link_up(core, event);
        break;
    case FC_EVENT_LINK_DOWN:
        if (session)
            fc_session_lost(core, session);
        break;
    case FC_EVENT_DIAL_FAILED:
        peer = fc_peer_find(core, &event->key);
        if (peer && !peer->session && (event->refused || !fc_peer_dial_next_claim(core, peer))) {
            fc_listed_note(core, &event->key,
                           event->refused ? FC_BOOTSTRAP_NOT_ADMITTED : FC_BOOTSTRAP_UNREACHABLE);
            if (event->refused)
                fc_refusals_add(core, &event->key);
            fc_peer_dial_later(core, peer);
            core->view_ops->on_unreachable(core->view, &event->key, core->now_us);
        }
        break;
    case FC_EVENT_MESSAGE:
        fc_dispatch_message(core, event);
        break;
    case FC_EVENT_PROGRESS:
        if (session) {
            fc_line_note_progress(core, session, event->unread_bytes);
            fc_catchup_heard(core, session);
            fc_ping_acknowledge(core, session);
        }
        break;
    case FC_EVENT_WRITABLE:
        if (session)
            fc_session_writable(core, session);
        break;
    case FC_EVENT_BLOCKED:
        if (session)
            fc_session_blocked(core, session, event->bytes);
        break;
    case FC_EVENT_LOCAL:
        fc_arrivals_tell(core, NULL, NULL);
        fc_want_after_local_change(core);
        if (look_at_charter(core, false)) /* a pin leaves no arrival */
            core->membership_changed = true;
        break;
    case FC_EVENT_RESET:
        on_reset(core);
        break;
    }
}

/* New records may admit, shut out, or make acceptable what was waiting. */
static void on_membership(struct fc_core *core)
{
    core->membership_changed = false;
    fc_retry_unknown(core);
    core->dials_only = fc_probe_dials_only(core, &core->config.node_key);
    bool had_charter = !fc_hash_is_zero(&core->charter);
    if (look_at_charter(core, true) && had_charter) {
        fc_cursor_restart_all(core); /* what was refused may be acceptable now */
        fc_state_forget(core);       /* a feed of an earlier state may have been removed since */
        core->want_due = true;       /* a takedown may have ended */
    }
    fc_proof_review(core);
    fc_peer_membership(core);
    core->view_ops->on_membership(core->view, core->now_us);
    core->catchup_due = true;
    core->tidy_due = true; /* a removal leaves rows behind */
}

static void run_sessions(struct fc_core *core)
{
    for (struct fc_session *session = fc_sessions_next_awake(core, 0); session;
         session = fc_sessions_next_awake(core, session->place + 1)) {
        bool greeting =
            session->state == FC_SESSION_GREETING || session->state == FC_SESSION_CHARTERS;
        if (greeting && fc_line_times_out(core, session->heard_us, &session->greeting_until_us))
            fc_session_close(core, session, FC_GOODBYE_SILENT, "no hello in time");
        else if (session->unproven &&
                 fc_line_times_out(core, session->opened_us, &session->greeting_until_us))
            fc_session_close(core, session, FC_GOODBYE_MEMBER, "not a node of a member");
        else
            fc_ping_run(core, session);
        fc_probe_run(core, session);
        fc_retry_drop_orphans(core, session);
    }
}

static void run_tidy(struct fc_core *core)
{
    bool more = false;
    if (!core->tidy_due || core->now_us < core->tidy_at_us)
        return;
    /* Who steps in batches sees to the index when there is time; here others would wait for it. */
    bool wanted = !core->config.batches || fc_replica_has_dropped(core->config.replica);
    enum fc_err err = wanted ? fc_replica_tidy(core->config.replica, TIDY_ROWS, &more) : FC_OK;
    if (fc_core_store_failed(core, err))
        return;
    core->tidy_due = err == FC_OK && more;
    core->tidy_at_us = core->now_us + TIDY_US;
}

/* Whatever the event was, what has become due is done; errors stop it early. */
static void run(struct fc_core *core)
{
    for (int rounds = 0; core->membership_changed && core->err == FC_OK && rounds < 8; rounds++)
        on_membership(core);
    if (core->now_us >= core->review_at_us) {
        core->review_at_us = FC_NEVER;
        core->catchup_due = true;
    }
    fc_clock_exchange_run(core);
    fc_retry_due(core);
    fc_witness_run(core);
    if (core->view_ops->deadline_us(core->view) <= core->now_us)
        core->view_ops->on_tick(core->view, core->now_us);
    if (core->spread_ops->deadline_us(core->spread) <= core->now_us)
        core->spread_ops->on_tick(core->spread, core->now_us);
    fc_block_cache_review(core);
    fc_survey_run(core);
    fc_branch_check_run(core);
    if (core->err == FC_OK)
        fc_sync_run(core);
    if (core->err == FC_OK)
        fc_catchup_schedule(core);
    if (core->err == FC_OK)
        fc_want_run(core);
    if (core->err == FC_OK)
        fc_serve_run(core);
    if (core->err == FC_OK)
        run_tidy(core);
    run_sessions(core);
    fc_peer_run(core);
}

static uint64_t find_deadline_us(struct fc_core *core)
{
    uint64_t at_us = fc_earlier(core->pending_at_us, core->catchup_at_us);
    at_us = fc_earlier(at_us, fc_peer_deadline_us(core));
    at_us = fc_earlier(at_us, core->view_ops->deadline_us(core->view));
    at_us = fc_earlier(at_us, core->spread_ops->deadline_us(core->spread));
    at_us = fc_earlier(at_us, fc_sessions_schedule(core));
    for (uint32_t i = 0; i < core->load_count; i++)
        if (core->loads[i]->used)
            at_us = fc_earlier(at_us, core->loads[i]->deadline_us);
    at_us = fc_earlier(at_us, core->review_at_us);
    at_us = fc_earlier(at_us, core->stall_at_us);
    at_us = fc_earlier(at_us, core->turns.retry_at_us);
    at_us = fc_earlier(at_us, fc_paused_deadline_us(core));
    at_us = fc_earlier(at_us, fc_want_deadline_us(core));
    at_us = fc_earlier(at_us, fc_witness_deadline_us(core));
    at_us = fc_earlier(at_us, fc_survey_deadline_us(core));
    at_us = fc_earlier(at_us, fc_branch_check_deadline_us(core));
    if (core->session_count != 0)
        at_us = fc_earlier(at_us, core->audit_at_us);
    if (core->tidy_due)
        at_us = fc_earlier(at_us, core->tidy_at_us);
    if (!core->state_noted)
        at_us = fc_earlier(at_us, core->state_us + FC_CALM_US);
    if (core->serve_due || core->catchup_due || core->membership_changed)
        at_us = core->now_us;
    return at_us;
}

enum fc_err fc_core_step(struct fc_core *core, const struct fc_event *event,
                         struct fc_effects *effects)
{
    assert(fc_thread_role() == FC_THREAD_LOOP);
    core->effects = effects;
    core->err = FC_OK;
    core->batch += effects->bytes == 0;
    if (event->now_us > core->now_us)
        core->now_us = event->now_us;
    core->wall_ms = event->wall_ms;
    fc_clock_exchange_watch(core, event->now_us, event->wall_ms);
    fc_state_note(core);
    on_event(core, event);
    if (core->err == FC_OK)
        run(core);
    fc_state_watch(core);
    fc_sessions_sweep(core, free_session);
    fc_buf_finish(&core->push_tail);
    if (core->err == FC_OK && effects->failed)
        core->err = FC_E_NOMEM;
    core->deadline_us = find_deadline_us(core);
    core->effects = NULL;
    return core->err;
}

enum fc_err fc_core_set_bootstrap(struct fc_core *core, const struct fc_bootstrap *entries,
                                  uint32_t count)
{
    if (!core->view_ops->on_bootstrap)
        return FC_E_ARG;
    enum fc_err err = fc_listed_replace(core, entries, count);
    if (err != FC_OK)
        return err;
    core->view_ops->on_bootstrap(core->view, core->bootstrap, core->config.bootstrap_count);
    core->membership_changed = true;
    core->deadline_us = core->now_us;
    return FC_OK;
}

void fc_core_set_operator(struct fc_core *core, const struct fc_hash *participant)
{
    core->config.participant = *participant;
}

size_t fc_core_bootstrap_count(const struct fc_core *core)
{
    return core->config.bootstrap_count;
}

void fc_core_bootstrap_at(const struct fc_core *core, size_t index, struct fc_bootstrap_info *out)
{
    *out = core->listed[index].info;
}

void fc_core_withhold(struct fc_core *core, uint64_t accepted_ms)
{
    if (accepted_ms < core->withheld_ms) {
        core->serve_due = true;
        core->deadline_us = 0;
    }
    core->withheld_ms = accepted_ms;
}

uint64_t fc_core_deadline_us(const struct fc_core *core)
{
    return core->deadline_us;
}
