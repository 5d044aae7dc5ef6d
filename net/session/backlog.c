#include "net/session/backlog.h"

#include "net/session/line.h"
#include "net/session/pending.h"

static void give_turn(struct fc_core *core, struct fc_session *session)
{
    core->backlog.reader = session;
    core->backlog.lease_us = core->now_us + FC_BACKLOG_LEASE_US;
    session->sync.wait.is_waiting = false;
}

/* Shows the peers that were not told of the fetched records that they have missed something. */
static void end_turn(struct fc_core *core)
{
    core->backlog.reader = nullptr;
    for (uint32_t i = 0; i < core->session_count; i++) {
        struct fc_session *session = core->sessions[i];
        if (!session->is_muted)
            continue;
        session->is_muted = false;
        if (session->told < core->seen_index)
            session->told = core->seen_index;
        session->hole = session->state == FC_SESSION_OPEN && session->active;
        fc_session_wake(session);
    }
}

static void begin_wait(struct fc_core *core, struct fc_session *session)
{
    const uint64_t own_index = fc_replica_arrival_mark(core->config.replica).index;
    session->sync.wait = (struct fc_backlog_wait){
        .is_waiting = true, .since_us = core->now_us, .own_index = own_index};
    session->loans_left = FC_LOANS_FAILED_MAX;
    core->catchup_due = true;
}

/* Where the line shares itself fairly among links, echoes are prompt even if it is full. So a peer
 * that has had its trial gets no other while the line carries about as much as it did then. */
static bool may_have_trial(const struct fc_core *core, const struct fc_backlog_wait *wait)
{
    return wait->trial_until_us == 0 || fc_line_rate(core) < fc_line_peak(core) / 2 ||
           core->line.total_bytes - wait->trial_total_bytes >= FC_BACKLOG_RETRY_BYTES;
}

bool fc_backlog_may_ask(struct fc_core *core, struct fc_session *session)
{
    const struct fc_backlog *backlog = &core->backlog;
    struct fc_backlog_wait *wait = &session->sync.wait;
    if (!backlog->reader || backlog->reader == session)
        return true;
    if (!wait->is_waiting)
        begin_wait(core, session);

    const uint64_t held_until_us =
        fc_earlier(backlog->lease_us, wait->since_us + FC_BACKLOG_WAIT_US);
    if (core->now_us < held_until_us) {
        fc_core_review_at(core, held_until_us);
        return false;
    }
    if (core->now_us < wait->trial_until_us)
        return true;
    fc_core_review_at(core, core->now_us + FC_ECHO_US);
    if (fc_line_is_idle(core))
        return fc_line_has_room_for(core, session);
    if (!may_have_trial(core, wait) || !fc_line_has_room_for(core, session))
        return false;
    wait->since_us = core->now_us;
    wait->trial_until_us = core->now_us + FC_BACKLOG_LEASE_US;
    wait->trial_total_bytes = core->line.total_bytes;
    return true;
}

void fc_backlog_claim(struct fc_core *core, struct fc_session *session)
{
    if (core->backlog.reader)
        return;
    give_turn(core, session);
    fc_line_expect(core);
}

void fc_backlog_note_records(struct fc_core *core, struct fc_session *session, uint64_t bytes)
{
    struct fc_backlog *backlog = &core->backlog;
    if (backlog->reader == session) {
        /* A slow spell leaves a debt of one lease at most. */
        if (backlog->lease_us + FC_BACKLOG_LEASE_US < core->now_us)
            backlog->lease_us = core->now_us - FC_BACKLOG_LEASE_US;
        backlog->lease_us =
            fc_earlier(backlog->lease_us + (bytes * FC_SECOND_US / FC_BACKLOG_BYTES_PER_S),
                       core->now_us + FC_BACKLOG_LEASE_US);
    } else if (backlog->reader && session->sync.wait.is_waiting &&
               core->now_us >= backlog->lease_us) {
        /* The former reader has had its trial. */
        struct fc_backlog_wait *former = &backlog->reader->sync.wait;
        begin_wait(core, backlog->reader);
        former->trial_until_us = core->now_us;
        former->trial_total_bytes = core->line.total_bytes;
        give_turn(core, session);
    }
    if (backlog->reader == session)
        backlog->reporter = session;
}

static bool owes_answer(const struct fc_session *session)
{
    return session->sync.state != FC_SYNC_IDLE && session->sync.state != FC_SYNC_PAUSED;
}

/* A reader is not asked for more while many of its heads wait for their feeds. That is not its
 * fault. */
void fc_backlog_note_block(struct fc_core *core)
{
    if (core->backlog.reader && !owes_answer(core->backlog.reader))
        core->backlog.lease_us = core->now_us + FC_BACKLOG_LEASE_US;
}

void fc_backlog_review(struct fc_core *core)
{
    const struct fc_session *reader = core->backlog.reader;
    if (!reader || owes_answer(reader))
        return;
    const struct fc_sync *sync = &reader->sync;
    const bool has_read_log =
        sync->state == FC_SYNC_IDLE && sync->index <= sync->reached + FC_BACKLOG_ROWS;
    const bool has_little_left = has_read_log && reader->pending_count <= FC_BACKLOG_ROWS;
    const bool is_stuck = (has_read_log || !fc_pending_has_room(reader)) &&
                          core->budget.transfers == 0 && core->now_us >= core->backlog.lease_us;
    if (has_little_left || is_stuck)
        end_turn(core);
    else if (core->now_us < core->backlog.lease_us)
        fc_core_review_at(core, core->backlog.lease_us);
}

void fc_backlog_closed(struct fc_core *core, const struct fc_session *session)
{
    if (core->backlog.reader == session)
        end_turn(core);
    if (core->backlog.reporter == session)
        core->backlog.reporter = nullptr;
}
