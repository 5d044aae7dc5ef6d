#include "net/session/table.h"

#include "store/util/list.h"
#include "store/util/sorted.h"

static uint32_t link_position(const struct fc_core *core, fc_link link)
{
    return (uint32_t)fc_lower_bound(i, core->session_count, core->by_link[i]->link < link);
}

bool fc_sessions_add(struct fc_core *core, struct fc_session *session)
{
    uint32_t count = core->session_count;
    if (!fc_list_room(core->sessions, count, core->session_cap) ||
        !fc_list_room(core->by_link, count, core->by_link_cap) ||
        !fc_agenda_reserve(&core->agenda, count + 1))
        return false;

    uint32_t at = link_position(core, session->link);
    memmove(core->by_link + at + 1, core->by_link + at, (count - at) * sizeof(*core->by_link));
    core->by_link[at] = session;
    core->sessions[core->session_count++] = session;
    session->agenda = &core->agenda;
    session->place = count;
    fc_session_wake(session);
    return true;
}

void fc_sessions_sweep(struct fc_core *core, void (*release)(struct fc_session *session))
{
    uint32_t kept = 0;
    if (!core->sessions_closed)
        return;
    for (uint32_t i = 0; i < core->session_count; i++)
        if (core->by_link[i]->state != FC_SESSION_CLOSED)
            core->by_link[kept++] = core->by_link[i];

    kept = 0;
    for (uint32_t i = 0; i < core->session_count; i++) {
        struct fc_session *session = core->sessions[i];
        if (session->state == FC_SESSION_CLOSED) {
            release(session);
            continue;
        }
        fc_agenda_set(&core->agenda, kept, fc_agenda_get(&core->agenda, i));
        session->place = kept;
        core->sessions[kept++] = session;
    }
    while (core->session_count > kept)
        fc_agenda_set(&core->agenda, --core->session_count, FC_AGENDA_UNUSED);
    core->sessions_closed = false;
}

void fc_sessions_finish(struct fc_core *core)
{
    free(core->sessions);
    free(core->by_link);
    fc_agenda_finish(&core->agenda);
}

struct fc_session *fc_session_find(struct fc_core *core, fc_link link)
{
    for (uint32_t i = link_position(core, link);
         i < core->session_count && core->by_link[i]->link == link; i++)
        if (core->by_link[i]->state != FC_SESSION_CLOSED)
            return core->by_link[i];
    return nullptr;
}

void fc_session_wake(struct fc_session *session)
{
    struct fc_agenda_entry entry = fc_agenda_get(session->agenda, session->place);
    if (entry.busy)
        return;
    entry.busy = true;
    fc_agenda_set(session->agenda, session->place, entry);
}

struct fc_session *fc_sessions_next_awake(struct fc_core *core, uint32_t place)
{
    place = fc_agenda_next(&core->agenda, place, core->now_us);
    if (place >= core->session_count)
        return nullptr;
    fc_session_wake(core->sessions[place]);
    return core->sessions[place];
}

/* Computes a session's earliest timer, and whether it needs attention at every step. */
static struct fc_agenda_entry agenda_entry_of(const struct fc_core *core,
                                              const struct fc_session *session)
{
    const struct fc_sync *sync = &session->sync;
    if (session->state != FC_SESSION_OPEN)
        return (struct fc_agenda_entry){.deadline_us = session->greeting_until_us};
    uint64_t deadline_us = session->probe_at_us; /* the hub failure detector's timer */
    /* If the peer has missed a push (`hole`), a ping is due at once to show it the gap. */
    if (!session->blocked)
        deadline_us = fc_earlier(deadline_us, session->hole ? core->now_us : session->ping_at_us);
    /* A bootstrap peer has only a limited time to turn out to be a member. */
    if (session->unproven)
        deadline_us = fc_earlier(deadline_us, session->greeting_until_us);
    /* A sync that waits for its turn starts regardless at `overdue_us`. */
    if (sync->overdue_us != 0)
        deadline_us = fc_earlier(deadline_us, sync->overdue_us);
    if (sync->state != FC_SYNC_IDLE && sync->state != FC_SYNC_PAUSED)
        deadline_us = fc_earlier(deadline_us, sync->deadline_us);
    const bool busy = sync->state != FC_SYNC_IDLE || sync->needed || sync->audit;
    if (busy && sync->not_before_us > core->now_us)
        deadline_us = fc_earlier(deadline_us, sync->not_before_us);
    return (struct fc_agenda_entry){.deadline_us = deadline_us, .busy = busy};
}

uint64_t fc_sessions_schedule(struct fc_core *core)
{
    for (struct fc_session *session = fc_sessions_next_awake(core, 0); session;
         session = fc_sessions_next_awake(core, session->place + 1))
        fc_agenda_set(&core->agenda, session->place, agenda_entry_of(core, session));
    return fc_agenda_deadline_us(&core->agenda);
}
