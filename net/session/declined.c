#include "net/session/declined.h"

#include <stdlib.h>

#include "net/session/holding.h"
#include "net/session/pending.h"

void fc_declined_add(struct fc_session *session, const struct fc_hash *record)
{
    if (session->declined.len < FC_DECLINED_MAX * sizeof *record)
        fc_buf_append(&session->declined, record->b, sizeof record->b);
}

void fc_declined_forget(struct fc_core *core, bool compare)
{
    for (uint32_t i = 0; i < core->session_count; i++) {
        struct fc_session *session = core->sessions[i];
        if (compare && session->declined.len > 0 && session->state == FC_SESSION_OPEN) {
            session->sync.audit = true; /* requests a comparison */
            fc_session_wake(session);
        }
        fc_buf_finish(&session->declined);
    }
}

struct filter {
    const struct fc_sip_key *key;
    const struct fc_riblt_item *items;
    uint32_t count;
    bool *removed;
};

static void mark_removed(const struct filter *filter, const struct fc_hash *record)
{
    const struct fc_riblt_item item = fc_holding_record(filter->key, record);
    const struct fc_riblt_item *found =
        bsearch(&item, filter->items, filter->count, sizeof item, fc_holding_compare);
    if (found)
        filter->removed[found - filter->items] = true;
}

uint32_t fc_declined_filter(const struct fc_session *session, const struct fc_sip_key *key,
                            struct fc_riblt_item *items, uint32_t count)
{
    if (count == 0 || (session->declined.len == 0 && session->pending_count == 0))
        return count;
    const struct filter filter = {key, items, count, calloc(count, sizeof(bool))};
    if (!filter.removed)
        return count;
    for (size_t at = 0; at < session->declined.len; at += sizeof(struct fc_hash))
        mark_removed(&filter, (const void *)(session->declined.data + at));
    for (uint32_t i = 0; i < session->pending_count; i++)
        if (session->pending[i].wait == FC_WAIT_RECORD)
            mark_removed(&filter, &session->pending[i].hash);
    uint32_t kept = 0;
    for (uint32_t i = 0; i < count; i++)
        if (!filter.removed[i])
            items[kept++] = items[i];
    free(filter.removed);
    return kept;
}
