#include "net/session/pending.h"

#include <stdlib.h>
#include <string.h>

#include "net/session/backlog.h"
#include "net/session/cursor.h"
#include "store/core/ledger/frozen.h"
#include "store/util/list.h"

bool fc_pending_has_room(const struct fc_session *session)
{
    uint32_t count = session->pending_count;
    size_t bytes = session->pending_bytes;
    for (uint32_t i = 0; count > FC_PENDING_MAX / 2 || bytes > FC_PENDING_BYTES_MAX / 2; i++) {
        if (i == session->pending_count)
            return false;
        if (session->pending[i].wait == FC_WAIT_RECORD) {
            count--;
            bytes -= session->pending[i].bytes.len;
        }
    }
    return true;
}

struct fc_pending fc_pending_take(struct fc_session *session, uint32_t at)
{
    struct fc_pending taken = session->pending[at];
    session->pending_bytes -= taken.bytes.len;
    session->news_count -= taken.wait == FC_WAIT_NEWS;
    session->pending[at] = session->pending[--session->pending_count];
    return taken;
}

void fc_pending_finish(struct fc_pending *taken)
{
    free((void *)(uintptr_t)taken->bytes.data);
}

static void remove_at(struct fc_session *session, uint32_t at)
{
    struct fc_pending taken = fc_pending_take(session, at);
    fc_pending_finish(&taken);
}

void fc_pending_clear(struct fc_session *session)
{
    while (session->pending_count != 0)
        remove_at(session, session->pending_count - 1);
}

/* The same record, or an older head of the same feed that waits for the same. */
static struct fc_pending *find(struct fc_session *session, enum fc_wait wait,
                               const struct fc_record *record, const struct fc_head *head)
{
    for (uint32_t i = 0; i < session->pending_count; i++) {
        struct fc_pending *pending = &session->pending[i];
        if (fc_hash_eq(&pending->hash, &record->hash))
            return pending;
        if (head && pending->wait == wait && pending->type == FC_RECORD_HEAD &&
            fc_hash_eq(&pending->participant, &head->participant))
            return pending;
    }
    return NULL;
}

static bool fits(const struct fc_session *session, size_t bytes)
{
    return session->pending_count < FC_PENDING_MAX &&
           session->pending_bytes + bytes <= FC_PENDING_BYTES_MAX;
}

/* What the waiting records need may never come, or come only after those that find no room now.
 * They give way, and fc_cursor_answered has them fetched again. */
static bool fits_after_eviction(struct fc_session *session, size_t bytes)
{
    if (fits(session, bytes))
        return true;
    for (uint32_t i = session->pending_count; i-- > 0;) {
        if (session->pending[i].wait == FC_WAIT_RECORD) {
            remove_at(session, i);
            session->evicted = session->sync.needed = true;
        }
    }
    fc_session_wake(session);
    return fits(session, bytes);
}

static struct fc_pending *make_room(struct fc_core *core, struct fc_session *session)
{
    if (!fc_list_room(session->pending, session->pending_count, session->pending_cap)) {
        core->err = FC_E_NOMEM;
        return NULL;
    }
    return &session->pending[session->pending_count];
}

static uint64_t due_us(const struct fc_core *core, const struct fc_head *head)
{
    uint64_t ripe_ms = head->time_ms > FC_SKEW_MS ? head->time_ms - FC_SKEW_MS : 0;
    uint64_t wait_ms = ripe_ms > core->wall_ms ? ripe_ms - core->wall_ms : 1;
    const uint64_t day_ms = 24u * 3600u * 1000u; /* wall clocks jump: look again within a day */
    return core->now_us + (wait_ms < day_ms ? wait_ms : day_ms) * 1000;
}

static uint64_t news_of(const struct fc_record *record, const struct fc_head *head)
{
    return fc_get_be64(head ? head->participant.b : record->hash.b);
}

/* The peer's mark may have moved past the record between its announcement and its push: the lower
 * of the two says where it stands at least. */
static uint64_t lowest(const struct fc_session *session, uint64_t index, uint64_t news)
{
    for (uint32_t i = 0; session->news_count != 0 && i < session->pending_count; i++)
        if (session->pending[i].wait == FC_WAIT_NEWS && session->pending[i].news == news)
            index = fc_earlier(index, session->pending[i].index);
    return index;
}

static bool has_active(const struct fc_core *core)
{
    for (uint32_t i = 0; i < core->session_count; i++)
        if (core->sessions[i]->active)
            return true;
    return false;
}

/* Whether the pending head is better than this one of the same feed. */
static bool is_better(const struct fc_core *core, const struct fc_pending *pending,
                      const struct fc_record *record, const struct fc_head *head)
{
    struct fc_freeze freeze;
    if (!fc_frozen_by(fc_replica_ledger(core->config.replica), &head->participant, pending->version,
                      &freeze))
        return pending->version > head->version;
    return fc_frozen_prefers(
        &freeze,
        (struct fc_frozen_head){pending->version, fc_frozen_names(&freeze, &pending->hash)},
        (struct fc_frozen_head){head->version, fc_frozen_names(&freeze, &record->hash)});
}

bool fc_pending_add(struct fc_core *core, const struct fc_pending_source *from, enum fc_wait wait,
                    uint64_t index, const struct fc_record *record, const struct fc_head *head)
{
    struct fc_session *session = from->session;
    struct fc_pending *old = find(session, wait, record, head);
    if (old && old->type == FC_RECORD_HEAD && head && is_better(core, old, record, head))
        return true;
    if (old)
        remove_at(session, (uint32_t)(old - session->pending));
    if (!fits_after_eviction(session, record->bytes.len)) {
        fc_core_limit(core, "pending-limit", FC_PENDING_MAX);
        session->no_room = true;
        session->sync.needed = true;
        fc_session_wake(session);
        return false;
    }
    struct fc_pending *pending = make_room(core, session);
    uint8_t *copy = pending ? fc_span_dup(record->bytes) : NULL;
    if (!copy) {
        core->err = FC_E_NOMEM;
        return false;
    }
    *pending = (struct fc_pending){.wait = wait,
                                   .index = lowest(session, index, news_of(record, head)),
                                   .type = record->type,
                                   .hash = record->hash,
                                   .due_us = FC_NEVER,
                                   .is_pushed = from->pushed,
                                   .bytes = fc_span(copy, record->bytes.len)};
    if (head) {
        pending->participant = head->participant;
        pending->version = head->version;
        pending->entries = head->entries;
    }
    if (wait == FC_WAIT_LOAD) {
        pending->may_be_borrowed = !from->pushed && fc_backlog_involves(core, session);
        bool pushed_soon =
            !session->active && !from->pushed && !pending->may_be_borrowed && has_active(core);
        pending->due_us = pushed_soon ? core->now_us + FC_PUSH_US : 0;
    }
    if (wait == FC_WAIT_TIME) {
        pending->due_us = due_us(core, head);
        core->pending_at_us = fc_earlier(core->pending_at_us, pending->due_us);
    }
    session->pending_count++;
    session->pending_bytes += record->bytes.len;
    if (wait == FC_WAIT_LOAD)
        core->catchup_due = true;
    return true;
}

bool fc_pending_add_news(struct fc_core *core, struct fc_session *session,
                         const struct fc_spread_item *item)
{
    for (uint32_t i = 0; i < session->pending_count; i++) {
        struct fc_pending *old = &session->pending[i];
        if (old->wait != FC_WAIT_NEWS || old->news != item->id)
            continue;
        if (old->version < item->version)
            old->version = item->version;
        return true;
    }
    struct fc_pending *pending = fits_after_eviction(session, 0) ? make_room(core, session) : NULL;
    if (!pending) {
        fc_core_limit(core, "pending-limit", FC_PENDING_MAX);
        session->no_room = true;
        session->sync.needed = true;
        fc_session_wake(session);
        return false;
    }
    *pending = (struct fc_pending){.wait = FC_WAIT_NEWS,
                                   .index = session->news_index,
                                   .version = item->version,
                                   .news = item->id,
                                   .due_us = core->now_us + FC_NEWS_US};
    core->pending_at_us = fc_earlier(core->pending_at_us, pending->due_us);
    session->pending_count++;
    session->news_count++;
    return true;
}

void fc_pending_drop_news(struct fc_core *core, struct fc_session *session,
                          const struct fc_spread_item *item)
{
    uint32_t before = session->news_count;
    for (uint32_t i = session->pending_count; session->news_count != 0 && i-- > 0;)
        if (session->pending[i].wait == FC_WAIT_NEWS && session->pending[i].news == item->id &&
            session->pending[i].version <= item->version)
            remove_at(session, i);
    if (before != session->news_count && session->state == FC_SESSION_OPEN)
        fc_cursor_note_synced(core, session);
}

uint64_t fc_pending_cursor(const struct fc_session *session)
{
    uint64_t cursor = session->sync.reached;
    for (uint32_t i = 0; i < session->pending_count; i++)
        if (session->pending[i].index != 0 && session->pending[i].index <= cursor)
            cursor = session->pending[i].index - 1;
    return cursor;
}

void fc_pending_drop_feed(struct fc_core *core, const struct fc_hash *participant,
                          fc_version version)
{
    struct fc_freeze freeze;
    if (fc_frozen_by(fc_replica_ledger(core->config.replica), participant, version, &freeze)) {
        core->catchup_due = true; /* an older one may be better: each is judged again */
        return;
    }
    for (uint32_t i = 0; i < core->session_count; i++) {
        struct fc_session *session = core->sessions[i];
        uint32_t before = session->pending_count;
        for (uint32_t j = session->pending_count; j-- > 0;) {
            struct fc_pending *pending = &session->pending[j];
            if (pending->type == FC_RECORD_HEAD && pending->version <= version &&
                fc_hash_eq(&pending->participant, participant))
                remove_at(session, j);
        }
        if (before != session->pending_count && session->state == FC_SESSION_OPEN)
            fc_cursor_note_synced(core, session);
    }
}

void fc_pending_drop_here(struct fc_core *core, struct fc_session *session,
                          const struct fc_hash *participant)
{
    uint64_t news = fc_get_be64(participant->b);
    for (uint32_t j = session->pending_count; j-- > 0;) {
        const struct fc_pending *pending = &session->pending[j];
        if (pending->wait == FC_WAIT_NEWS
                ? pending->version != 0 && pending->news == news
                : pending->type == FC_RECORD_HEAD && fc_hash_eq(&pending->participant, participant))
            remove_at(session, j);
    }
    if (session->state == FC_SESSION_OPEN)
        fc_cursor_note_synced(core, session);
}
