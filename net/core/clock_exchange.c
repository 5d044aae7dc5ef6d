#include "net/core/clock_exchange.h"

#include "net/core/clock_skew.h"
#include "net/session/cursor.h"
#include "net/session/pending.h"

static void send_time(struct fc_core *core, struct fc_session *session)
{
    const struct fc_wire message = {.kind = FC_WIRE_CLOCK, .clock = {core->wall_ms}};
    if (session->unproven)
        return;
    session->clock.sent++;
    fc_session_send(core, session, &message);
}

void fc_clock_exchange_open(struct fc_core *core, struct fc_session *session)
{
    send_time(core, session);
}

void fc_clock_exchange_receive(struct fc_core *core, struct fc_session *session,
                               const struct fc_wire_clock *clock)
{
    /* The limit keeps the arithmetic on offsets from overflowing. */
    const uint64_t wall_ms = fc_earlier(clock->wall_ms, INT64_MAX / 4);
    session->clock.offset_ms = fc_clock_offset_ms(core->now_us, wall_ms);
    session->clock.is_known = true;
    /* Answering only a surplus message ends every exchange, however the messages cross. */
    if (++session->clock.received > session->clock.sent)
        send_time(core, session);
    fc_cursor_note_synced(core, session); /* after a jump, this shows that the link is alive */
}

/* Heads that waited for their date may be due by the new time. */
static void forget_times(struct fc_session *session)
{
    session->clock.is_known = false;
    for (uint32_t i = 0; i < session->pending_count; i++)
        if (session->pending[i].wait == FC_WAIT_TIME)
            session->pending[i].due_us = 0;
}

void fc_clock_exchange_watch(struct fc_core *core, uint64_t now_us, uint64_t wall_ms)
{
    struct fc_clock_jumps *jumps = &core->jumps;
    const int64_t offset_ms = fc_clock_offset_ms(now_us, wall_ms);
    if (!jumps->has_offset) {
        *jumps = (struct fc_clock_jumps){.has_offset = true, .offset_ms = offset_ms};
        core->heard.since_ms = wall_ms;
    }
    if (!fc_clock_has_jumped(jumps->offset_ms, offset_ms))
        return;

    jumps->offset_ms = offset_ms;
    jumps->count++;
    jumps->is_untold = true;
    core->deadline_us = core->pending_at_us = 0;
    core->heard = (struct fc_heard){.since_ms = wall_ms};
    for (uint32_t i = 0; i < core->session_count; i++)
        forget_times(core->sessions[i]);
}

void fc_clock_exchange_run(struct fc_core *core)
{
    if (!core->jumps.is_untold)
        return;
    core->jumps.is_untold = false;
    for (uint32_t i = 0; i < core->session_count; i++)
        if (core->sessions[i]->state == FC_SESSION_OPEN)
            send_time(core, core->sessions[i]);
}
