#include "net/exchange/findings.h"

#include "net/exchange/catchup.h"
#include "net/exchange/compare.h"
#include "net/session/cursor.h"
#include "net/session/pending.h"

/* A node that is still catching up with its own hubs lacks records through no fault of theirs. */
static bool is_in_sync_with_a_neighbour(const struct fc_core *core)
{
    for (uint32_t i = 0; i < core->session_count; i++)
        if (core->sessions[i]->active && fc_cursor_is_synced(core->sessions[i]))
            return true;
    return false;
}

/* A large change can take longer to download than the wait lasts. A suspect peer's offer does not
 * count, or a hub could suppress every finding by offering what it does not serve. */
static bool is_offered_by_a_neighbour(const struct fc_core *core, const struct fc_hash *feed)
{
    for (uint32_t i = 0; i < core->session_count; i++) {
        const struct fc_session *session = core->sessions[i];
        if (!session->active || fc_catchup_is_suspect(core, session))
            continue;
        for (uint32_t j = 0; j < session->pending_count; j++)
            if (session->pending[j].wait == FC_WAIT_LOAD &&
                fc_hash_eq(&session->pending[j].participant, feed))
                return true;
    }
    return false;
}

void fc_findings_open(struct fc_core *core, struct fc_session *session)
{
    const struct fc_view_ops *view = core->view_ops;
    session->sync.may_find = view->audits_hub && view->audits_hub(core->view, &session->key) &&
                             is_in_sync_with_a_neighbour(core);
    session->sync.not_before_us = session->sync.may_find ? core->now_us + FC_AUDIT_WAIT_US : 0;
}

void fc_findings_note(struct fc_core *core, struct fc_session *session, uint64_t index,
                      const struct fc_hash *feed)
{
    /* The node's own hubs have had the whole wait to supply a record that the audited hub held at
     * its hello. What a comparison fetches has no known position, but has been waited for too. */
    const bool is_overdue =
        index <= session->hello_index || session->sync.state == FC_SYNC_FETCHING;
    if (!session->sync.may_find || session->active || !is_overdue ||
        (feed && is_offered_by_a_neighbour(core, feed)))
        return;
    session->sync.may_find = false;
    fc_effects_log(core->effects, FC_LOG_INFO,
                   "hub %s has a record that this node's own hubs did not supply",
                   fc_short_key(&session->key).text);
    core->view_ops->on_finding(core->view, &session->key, core->now_us);
}
