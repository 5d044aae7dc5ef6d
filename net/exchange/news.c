#include "net/exchange/news.h"

#include "net/exchange/accept.h"
#include "net/session/cursor.h"

/* Whatever became of a push: had it been announced before, nobody need be asked for it now. */
static void drop_announced(struct fc_core *core, struct fc_session *session, struct fc_span bytes)
{
    struct fc_record record;
    struct fc_head head;
    if (session->news_count == 0 || fc_record_parse(bytes, &record) != FC_OK)
        return;
    struct fc_spread_item item = {.id = fc_get_be64(record.hash.b)};
    if (record.type == FC_RECORD_HEAD) {
        if (fc_head_parse(&record, &head) != FC_OK)
            return;
        item = (struct fc_spread_item){fc_get_be64(head.participant.b), head.version};
    }
    fc_pending_drop_news(core, session, &item);
}

void fc_news_record(struct fc_core *core, struct fc_session *session,
                    const struct fc_wire_record *message)
{
    const struct fc_pending_source from = {.session = session, .pushed = true, .tag = message->tag};
    session->no_room = false;
    /* Where it stands in the peer's log is not said when the mark stays, only that it is above. */
    if (!fc_accept_record(core, &from, message->mark.prev + 1, message->record))
        return;
    drop_announced(core, session, message->record);
    if (!session->no_room)
        fc_cursor_mark(core, session, &message->mark);
}

void fc_news_delta(struct fc_core *core, struct fc_session *session,
                   const struct fc_wire_delta *message)
{
    const struct fc_pending_source from = {.session = session, .pushed = true, .tag = message->tag};
    const struct fc_core_observer *observer = &core->config.observer;
    struct fc_delta delta;
    enum fc_err err = fc_delta_parse(message->delta, &delta);
    core->deltas_in++;
    if (err != FC_OK) {
        fc_session_punish(core, session, fc_err_text(err));
        return;
    }
    if (observer->pushed)
        observer->pushed(observer->ctx, &session->key, &delta.head.participant, delta.head.version);
    session->no_room = false;
    if (!fc_accept_delta(core, &from, message->mark.prev + 1, &delta, &message->contents))
        return;
    drop_announced(core, session, delta.record.bytes);
    if (!session->no_room)
        fc_cursor_mark(core, session, &message->mark);
}

void fc_news_announce(struct fc_core *core, struct fc_session *session,
                      const struct fc_wire_announce *message)
{
    session->no_room = false;
    session->news_index = message->mark.prev + 1;
    /* If only the peer takes this link for active, nobody here reads the announcement, so what it
     * names is asked for by cursor. */
    if (!session->active)
        session->no_room = session->sync.needed = true;
    else if (core->spread_ops->on_announce)
        core->spread_ops->on_announce(core->spread, &session->key, message->bytes, core->now_us);
    if (session->state != FC_SESSION_CLOSED && !session->no_room)
        fc_cursor_mark(core, session, &message->mark);
}
