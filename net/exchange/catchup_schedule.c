/* The catch-up scheduler: chooses which feed to fetch next and from which peer, and ends transfers
 * that stall.
 *
 * A head that cannot be applied as a delta waits in its session's pending list with FC_WAIT_LOAD.
 * While the budget has room, the sessions take turns to start a transfer (load). A peer that waits
 * for a backlog has reported no heads yet, so it "borrows" those of the peer that has.
 *
 * A peer is suspect for a while after a transfer from it has failed, and is then asked only if no
 * other can be. A transfer in FC_STAGE_THROUGH is fully received, and only waits to be applied. */
#include "net/exchange/catchup.h"

#include "net/exchange/accept.h"
#include "net/exchange/catchup_budget.h"
#include "net/exchange/retry_pending.h"
#include "net/exchange/serve.h"
#include "net/session/line.h"
#include "net/session/peer.h"

enum {
    /* Up to so many transfers, a new one goes before more credit for the others. A few large feeds
     * therefore cannot hold up the rest. */
    TRANSFERS_BEFORE_CREDIT = 8,
    ECHOES_US =
        FC_ECHOES * FC_ECHO_US, /* the time that it takes to learn whether the line is full */
};

/* A head that can be fetched now. */
struct candidate {
    struct fc_session *session; /* the peer to ask */
    struct fc_pending *pending;
    bool is_borrowed;
    struct fc_head head;
    uint64_t needed_bytes; /* the disk space that the transfer is expected to take */
};

/* Returns the disk space that the transfers in progress have yet to take. A full sync (`whole`)
 * writes as it receives, so its received bytes are deducted. */
static uint64_t reserved_bytes(const struct fc_core *core)
{
    uint64_t bytes = 0;
    for (uint32_t i = 0; i < core->load_count; i++) {
        const struct fc_catchup *load = core->loads[i];
        const uint64_t expected =
            load->needed_bytes > load->bytes_in ? load->needed_bytes : load->bytes_in;
        if (load->used)
            bytes += expected - (load->whole ? load->bytes_in : 0);
    }
    return bytes;
}

/* Whether the peer is exempt from waiting for the failures of other peers. That
 * applies to a bootstrap peer during its first sync, because it may be a new node's only honest
 * peer. The peer must be known to be a member (not `unproven`), and no transfer from it may have
 * failed. */
static bool has_priority(const struct fc_session *session)
{
    return session->first_sync && !session->unproven && session->peer->load_failed_us == 0;
}

/* Returns the end of the feed's backoff for this peer. If peers that stall could make an honest one
 * wait, an audit of it would be over before the feed is fetched. */
static uint64_t backoff_until_us(const struct fc_core *core, const struct fc_session *session,
                                 const struct fc_hash *participant)
{
    const bool is_suspect = fc_catchup_is_suspect(core, session);
    if (has_priority(session) || (!is_suspect && fc_backoff_is_for_silence(core, participant)))
        return 0;
    const uint64_t until_us = fc_backoff_until_us(core, participant);
    /* The peer to which the feed has moved may first have to finish others. */
    const uint64_t moved_until_us = is_suspect ? fc_backoff_moved_until_us(core, participant) : 0;
    return until_us > moved_until_us ? until_us : moved_until_us;
}

/* Whether a pending head may be fetched now. If it only has to wait for some time, this also makes
 * the scheduler run again by then (`core->catchup_at_us`). */
static bool is_ready(struct fc_core *core, const struct fc_session *session,
                     const struct fc_pending *pending)
{
    if (pending->wait != FC_WAIT_LOAD || fc_catchup_table_find(core, &pending->participant))
        return false;
    if (core->space.waiting_count > 0 &&
        fc_space_is_insufficient(core, &pending->participant, pending->version,
                                 reserved_bytes(core)))
        return false;

    /* Wait for the latest of three times: the end of the feed's backoff, the head's own due time,
     * and the end of the wait for another peer that could resume an interrupted sync of the
     * feed. */
    uint64_t at_us = backoff_until_us(core, session, &pending->participant);
    if (at_us < pending->due_us)
        at_us = pending->due_us;
    uint64_t resume_wait_until_us = fc_paused_ask_at_us(core, pending);
    if (at_us < resume_wait_until_us)
        at_us = resume_wait_until_us;
    if (at_us > core->now_us)
        core->catchup_at_us = fc_earlier(core->catchup_at_us, at_us);
    return at_us <= core->now_us;
}

/* Whether the link will be closed within seconds, as that of an audit is. */
static bool is_brief(const struct fc_session *session)
{
    return session->leaving || (!session->active && !session->first_sync);
}

/* On a line that is slow and full, a brief link would end before its transfer does. */
static bool may_begin(struct fc_core *core, struct fc_session *session)
{
    return fc_budget_admits(core, session) &&
           (!is_brief(session) || !fc_line_is_slow(core) || fc_line_has_room_for(core, session));
}

/* Returns the peer whose heads this one may borrow, or NULL. */
static struct fc_session *lender_of(const struct fc_core *core, const struct fc_session *session)
{
    if (session->loans_left == 0 || session->unproven || session == core->backlog.reporter ||
        is_brief(session) || fc_catchup_is_suspect(core, session))
        return nullptr;
    return core->backlog.reporter;
}

/* Finds the next head among those of `reporter` that can be fetched from `session` now.
 *
 * Each head is validated again first. One that fails is passed to fc_retry_pending_record, which
 * drops it or makes it wait for something else. */
static bool find_candidate(struct fc_core *core, struct fc_session *session,
                           struct fc_session *reporter, struct candidate *out)
{
    const bool is_borrowed = session != reporter;
    for (uint32_t i = reporter->pending_count; i-- > 0 && core->err == FC_OK;) {
        if (i >= reporter->pending_count) /* a retry has shortened the list */
            continue;
        struct fc_pending *pending = &reporter->pending[i];
        if ((is_borrowed && !pending->may_be_borrowed) || !is_ready(core, session, pending))
            continue;
        if (!may_begin(core, session))
            return false;
        struct fc_record record;
        *out =
            (struct candidate){.session = session, .pending = pending, .is_borrowed = is_borrowed};
        enum fc_err err =
            fc_accept_judge(core, pending->bytes, pending->bytes, &record, &out->head);
        if (fc_core_store_failed(core, err))
            return false;
        /* FC_E_GAP means that the head is valid, but does not directly follow the stored one. */
        const bool is_wanted = err == FC_OK || err == FC_E_GAP;
        if (is_wanted && fc_space_fits(core, &out->head, reserved_bytes(core), &out->needed_bytes))
            return true;
        if (!is_wanted && !fc_retry_pending_record(core, reporter, i))
            return false;
    }
    return false;
}

/* Finds the next head to fetch. The sessions take turns. Only suspect peers are considered if
 * `suspect` is set, and only the others if it is not. */
static bool next_candidate(struct fc_core *core, bool suspect, struct candidate *out)
{
    for (uint32_t j = 0; j < core->session_count && core->err == FC_OK; j++) {
        uint32_t turn = core->catchup_next++ % core->session_count;
        struct fc_session *session = core->sessions[turn];
        if (session->state != FC_SESSION_OPEN || session->blocked ||
            session->transfers >= FC_SERVED_MAX || fc_catchup_is_suspect(core, session) != suspect)
            continue;
        if (find_candidate(core, session, session, out))
            return true;
        struct fc_session *lender = lender_of(core, session);
        if (lender && find_candidate(core, session, lender, out))
            return true;
    }
    return false;
}

static void start_transfers(struct fc_core *core, uint32_t transfers_max)
{
    struct candidate next = {};
    while (core->budget.transfers < transfers_max &&
           (next_candidate(core, false, &next) || next_candidate(core, true, &next))) {
        struct fc_catchup *load = fc_catchup_table_add(core, &next.pending->participant);
        if (!load)
            return;
        load->needed_bytes = next.needed_bytes;
        load->signed_bytes = next.head.bytes;
        load->signed_entries = next.head.entries;
        load->is_borrowed = next.is_borrowed;
        /* One loan is enough, or a peer could hand out the feed's older versions one by one. */
        if (next.is_borrowed)
            next.pending->may_be_borrowed = false;
        fc_catchup_begin(core, load, next.session, next.pending);
        core->stall_at_us = fc_earlier(core->stall_at_us, core->now_us + FC_ECHO_US);
    }
}

/* -- transfers that stall ---------------------------------------------------------------------- */

static const struct fc_pending *find_offer(const struct fc_core *core,
                                           const struct fc_session *session,
                                           const struct fc_hash *participant)
{
    for (uint32_t i = 0; i < session->pending_count; i++) {
        const struct fc_pending *pending = &session->pending[i];
        if (pending->wait == FC_WAIT_LOAD && fc_hash_eq(&pending->participant, participant) &&
            pending->due_us <= core->now_us &&
            !fc_space_is_insufficient(core, participant, pending->version, 0))
            return pending;
    }
    return nullptr;
}

/* Whether this peer could be asked for the transfer's feed instead. */
static bool is_rival(const struct fc_core *core, const struct fc_catchup *load,
                     const struct fc_session *session)
{
    if (session == load->session || session->state != FC_SESSION_OPEN || session->blocked)
        return false;
    if (find_offer(core, session, &load->participant))
        return true;
    const struct fc_session *lender = lender_of(core, session);
    const struct fc_pending *offer =
        lender ? find_offer(core, lender, &load->participant) : nullptr;
    return offer && offer->may_be_borrowed;
}

/* Whether the transfer has used up its allowance against this kind of rival, and the line has room
 * for one. Until then, this makes the scheduler look again in time. */
static bool has_stalled(struct fc_core *core, const struct fc_catchup *load, enum fc_rival rival)
{
    const uint64_t stalls_at_us = fc_catchup_stalls_at_us(core, load, rival);
    if (core->now_us + ECHOES_US < stalls_at_us) {
        /* The speed that is asked for may rise meanwhile. */
        const uint64_t at_us = fc_earlier(stalls_at_us - ECHOES_US, core->now_us + FC_SECOND_US);
        core->stall_at_us = fc_earlier(core->stall_at_us, at_us);
        return false;
    }
    const bool is_overdue = core->now_us >= stalls_at_us;
    core->stall_at_us = fc_earlier(core->stall_at_us, core->now_us + FC_ECHO_US);
    if (!is_overdue)
        core->stall_at_us = fc_earlier(core->stall_at_us, stalls_at_us);
    for (uint32_t i = 0; i < core->session_count && load->used; i++) {
        struct fc_session *session = core->sessions[i];
        if (fc_catchup_rival(core, session) == rival && is_rival(core, load, session) &&
            fc_line_has_room_for(core, session) && is_overdue) {
            core->catchup_next = i; /* this one has just answered */
            return true;
        }
    }
    return false;
}

/* A transfer without credit waits for this node, and one that is through waits for nobody. */
static bool awaits_peer(const struct fc_catchup *load)
{
    return load->used && load->stage != FC_STAGE_THROUGH && load->deadline_us != FC_NEVER;
}

static void move_stalled_transfers(struct fc_core *core)
{
    if (core->now_us < core->stall_at_us)
        return;
    core->stall_at_us = core->budget.transfers != 0 ? core->now_us + FC_SECOND_US : FC_NEVER;
    for (uint32_t i = 0; i < core->load_count; i++) {
        struct fc_catchup *load = core->loads[i];
        if (awaits_peer(load) &&
            (has_stalled(core, load, FC_RIVAL_UNTRIED) || has_stalled(core, load, FC_RIVAL_SLOW) ||
             has_stalled(core, load, FC_RIVAL_SUSPECT)))
            fc_catchup_move(core, load);
    }
}

static void end_silent_transfers(struct fc_core *core)
{
    for (uint32_t i = 0; i < core->load_count; i++) {
        struct fc_catchup *load = core->loads[i];
        if (!awaits_peer(load) || !fc_line_times_out(core, load->heard_us, &load->deadline_us))
            continue;
        struct fc_session *session = load->session;
        const struct fc_hash participant = load->participant;
        fc_catchup_failed(core, load, "no answer");
        fc_backoff_note_silence(core, &participant);
        /* Other peers have the same feeds. */
        if (++session->loads_lost >= FC_LOADS_LOST_MAX)
            fc_session_close(core, session, FC_GOODBYE_SILENT, "announces what it does not serve");
    }
}

void fc_catchup_schedule(struct fc_core *core)
{
    fc_paused_restore(core);
    move_stalled_transfers(core);
    end_silent_transfers(core);
    fc_catchup_table_sweep(core);
    fc_paused_expire(core, core->now_us);
    /* Look for new transfers only if that was requested (`catchup_due`), or if the wait of some
     * head has ended. */
    if (!core->catchup_due && core->now_us < core->catchup_at_us)
        return;

    core->catchup_due = false;
    core->catchup_at_us = FC_NEVER;
    start_transfers(core, TRANSFERS_BEFORE_CREDIT);
    const bool may_start_more = core->budget.transfers >= TRANSFERS_BEFORE_CREDIT;
    fc_budget_grant(core);
    if (may_start_more)
        start_transfers(core, UINT32_MAX);
}
