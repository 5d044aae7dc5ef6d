/* The catch-up scheduler: chooses which feed to fetch next and from which peer, and ends transfers
 * that stall.
 *
 * A head that cannot be applied as a delta waits in its session's pending list with FC_WAIT_LOAD.
 * While fewer than FC_LOADS_MAX transfers (loads) are receiving, the sessions take turns to start
 * one. A peer is suspect for a while after a transfer from it has failed, and is then asked only if
 * no other has anything to fetch. A transfer in FC_STAGE_THROUGH is fully received, and only waits
 * to be applied. */
#include "net/exchange/catchup.h"

#include <stdlib.h>

#include "net/exchange/accept.h"
#include "net/exchange/retry_pending.h"
#include "net/session/peer.h"

/* A head that can be fetched now. */
struct candidate {
    struct fc_session *session;
    const struct fc_pending *pending;
    uint64_t needed_bytes; /* the disk space that the transfer is expected to take */
    uint64_t signed_bytes; /* the size of the whole feed */
};

static bool is_loading(const struct fc_core *core, const struct fc_hash *participant)
{
    for (uint32_t i = 0; i < core->load_count; i++)
        if (core->loads[i].used && fc_hash_eq(&core->loads[i].participant, participant))
            return true;
    return false;
}

/* Counts the transfers that are still receiving from `session`, or from any peer if it is NULL. */
static uint32_t count_loading(const struct fc_core *core, const struct fc_session *session)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < core->load_count; i++)
        if (core->loads[i].used && core->loads[i].stage != FC_STAGE_THROUGH &&
            (!session || core->loads[i].session == session))
            count++;
    return count;
}

/* Returns the disk space that the transfers in progress have yet to take. A full sync (`whole`)
 * writes as it receives, so its received bytes are deducted. */
static uint64_t reserved_bytes(const struct fc_core *core)
{
    uint64_t bytes = 0;
    for (uint32_t i = 0; i < core->load_count; i++) {
        const struct fc_catchup *load = &core->loads[i];
        const uint64_t expected =
            load->needed_bytes > load->bytes_in ? load->needed_bytes : load->bytes_in;
        if (load->used)
            bytes += expected - (load->whole ? load->bytes_in : 0);
    }
    return bytes;
}

/* Whether the peer is exempt from waiting for the failures and the slowness of other peers. That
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
    if (has_priority(session) ||
        (!fc_catchup_is_suspect(core, session) && fc_backoff_is_for_silence(core, participant)))
        return 0;
    return fc_backoff_until_us(core, participant);
}

/* Whether a pending head may be fetched now. If it only has to wait for some time, this also makes
 * the scheduler run again by then (`core->catchup_at_us`). */
static bool is_ready(struct fc_core *core, const struct fc_session *session,
                     const struct fc_pending *pending)
{
    if (pending->wait != FC_WAIT_LOAD || is_loading(core, &pending->participant))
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

/* Finds the session's next pending head that can be fetched now.
 *
 * Each head is validated again first. One that fails is passed to fc_retry_pending_record, which
 * drops it or makes it wait for something else. */
static bool find_candidate(struct fc_core *core, struct fc_session *session, struct candidate *out)
{
    for (uint32_t i = session->pending_count; i-- > 0 && core->err == FC_OK;) {
        struct fc_record record;
        struct fc_head head;
        /* A retry may have shortened the list. */
        if (i >= session->pending_count || !is_ready(core, session, &session->pending[i]))
            continue;
        enum fc_err err = fc_accept_judge(core, session->pending[i].bytes, &record, &head);
        if (fc_core_store_failed(core, err))
            return false;
        /* FC_E_GAP means that the head is valid, but does not directly follow the stored one. */
        const bool is_wanted = err == FC_OK || err == FC_E_GAP;
        if (is_wanted && fc_space_fits(core, &head, reserved_bytes(core), &out->needed_bytes)) {
            out->session = session;
            out->pending = &session->pending[i];
            out->signed_bytes = head.bytes;
            return true;
        }
        if (!is_wanted && !fc_retry_pending_record(core, session, i))
            return false;
    }
    return false;
}

static bool wants_transfer(const struct fc_core *core, const struct fc_pending *pending)
{
    return pending->wait == FC_WAIT_LOAD &&
           !fc_space_is_insufficient(core, &pending->participant, pending->version, 0);
}

/* Whether this transfer holds up a peer that has priority. It does if that peer offers the same
 * feed, or if it offers any feed while other peers occupy all the slots. */
static bool blocks_priority(const struct fc_core *core, const struct fc_catchup *load)
{
    bool full = count_loading(core, nullptr) >= FC_LOADS_MAX;
    for (uint32_t i = 0; i < core->session_count; i++) {
        const struct fc_session *session = core->sessions[i];
        if (session == load->session || session->state != FC_SESSION_OPEN || !has_priority(session))
            continue;
        bool has_no_slot = full && count_loading(core, session) == 0;
        for (uint32_t j = 0; j < session->pending_count; j++) {
            const struct fc_pending *pending = &session->pending[j];
            if (wants_transfer(core, pending) &&
                (has_no_slot || fc_hash_eq(&pending->participant, &load->participant)))
                return true;
        }
    }
    return false;
}

/* Whether to end a very slow transfer for the sake of other peers. It ends after FC_YIELD_US if it
 * holds up a peer with priority. Otherwise it ends after FC_SLOW_US, if any other peer has a feed
 * to fetch. That time doubles with each failed attempt, so that a slow but honest link eventually
 * succeeds. */
static bool should_yield(struct fc_core *core, const struct fc_catchup *load)
{
    uint64_t timeout_us = (uint64_t)FC_SLOW_US << fc_backoff_doublings(core, &load->participant);
    if (fc_catchup_is_slow(core, load, FC_YIELD_US) && blocks_priority(core, load))
        return true;
    if (!fc_catchup_is_slow(core, load, timeout_us))
        return false;
    for (uint32_t i = 0; i < core->session_count; i++) {
        const struct fc_session *session = core->sessions[i];
        for (uint32_t j = 0; session != load->session && j < session->pending_count; j++)
            if (session->state == FC_SESSION_OPEN && wants_transfer(core, &session->pending[j]))
                return true;
    }
    return false;
}

static bool is_rival(const struct fc_core *core, const struct fc_catchup *load,
                     const struct fc_session *session, enum fc_rival rival)
{
    for (uint32_t i = 0; i < session->pending_count; i++) {
        const struct fc_pending *pending = &session->pending[i];
        if (!wants_transfer(core, pending) || pending->due_us > core->now_us)
            continue;
        if (rival == FC_RIVAL_FOR_FEED && fc_hash_eq(&pending->participant, &load->participant))
            return true;
        if (rival == FC_RIVAL_FOR_SLOT && !is_loading(core, &pending->participant) &&
            backoff_until_us(core, session, &pending->participant) <= core->now_us)
            return true;
    }
    return false;
}

/* Whether the transfer has used up its allowance against this kind of rival, and a peer that is not
 * suspect is one. Until then, this makes the scheduler run again when the allowance ends. */
static bool has_stalled(struct fc_core *core, const struct fc_catchup *load, enum fc_rival rival)
{
    const uint64_t stalls_at_us = fc_catchup_stalls_at_us(core, load, rival);
    if (stalls_at_us > core->now_us) {
        core->stall_at_us = fc_earlier(core->stall_at_us, stalls_at_us);
        return false;
    }
    if (rival == FC_RIVAL_FOR_SLOT && count_loading(core, nullptr) < FC_LOADS_MAX)
        return false;
    for (uint32_t i = 0; i < core->session_count; i++) {
        const struct fc_session *session = core->sessions[i];
        if (session != load->session && session->state == FC_SESSION_OPEN && !session->blocked &&
            !fc_catchup_is_suspect(core, session) && is_rival(core, load, session, rival))
            return true;
    }
    return false;
}

static void fail_for_silence(struct fc_core *core, struct fc_catchup *load, const char *why)
{
    const struct fc_hash participant = load->participant;
    const bool is_update = load->is_update;
    fc_catchup_failed(core, load, why);
    if (is_update)
        fc_backoff_note_silence(core, &participant);
}

static void end_stalled_transfers(struct fc_core *core)
{
    core->stall_at_us = FC_NEVER;
    for (uint32_t i = 0; i < core->load_count; i++) {
        struct fc_catchup *load = &core->loads[i];
        if (load->stage == FC_STAGE_THROUGH)
            continue;
        if (load->used && (has_stalled(core, load, FC_RIVAL_FOR_FEED) ||
                           has_stalled(core, load, FC_RIVAL_FOR_SLOT)))
            fc_catchup_move(core, load);
        if (load->used && should_yield(core, load))
            fail_for_silence(core, load, "too slow");
        if (!load->used || load->deadline_us > core->now_us)
            continue;
        struct fc_session *session = load->session;
        fail_for_silence(core, load, "no answer");
        /* Other peers have the same feeds, and transfer slots are scarce. */
        if (++session->loads_lost >= FC_LOADS_LOST_MAX)
            fc_session_close(core, session, FC_GOODBYE_SILENT, "announces what it does not serve");
    }
}

/* Finds the next head to fetch. The sessions take turns. Only suspect peers are considered if
 * `suspect` is set, and only the others if it is not. */
static bool next_candidate(struct fc_core *core, bool suspect, struct candidate *out)
{
    for (uint32_t j = 0; j < core->session_count && core->err == FC_OK; j++) {
        uint32_t turn = core->catchup_next++ % core->session_count;
        struct fc_session *session = core->sessions[turn];
        if (session->state == FC_SESSION_OPEN && !session->blocked &&
            fc_catchup_is_suspect(core, session) == suspect && find_candidate(core, session, out))
            return true;
    }
    return false;
}

/* Allocates the transfer slots on first use. A core that batches events gets extra slots for the
 * feeds that are fully received and wait to be applied together. */
static bool ensure_slots(struct fc_core *core)
{
    if (core->loads)
        return true;
    uint32_t slots = FC_LOADS_MAX + (core->config.batches ? FC_THROUGH_MAX : 0);
    core->loads = calloc(slots, sizeof *core->loads);
    if (core->loads)
        core->load_count = slots;
    else
        core->err = FC_E_NOMEM;
    return core->loads != nullptr;
}

/* Returns NULL if completed transfers, which keep their slots until the batch ends, have taken all
 * the rest. */
static struct fc_catchup *find_free_slot(struct fc_core *core)
{
    for (uint32_t i = 0; i < core->load_count; i++)
        if (!core->loads[i].used)
            return &core->loads[i];
    return nullptr;
}

void fc_catchup_schedule(struct fc_core *core)
{
    fc_paused_restore(core);
    end_stalled_transfers(core);
    fc_paused_expire(core, core->now_us);
    /* Look for new transfers only if that was requested (`catchup_due`), or if the wait of some
     * head has ended. */
    if (!core->catchup_due && core->now_us < core->catchup_at_us)
        return;

    core->catchup_due = false;
    core->catchup_at_us = FC_NEVER;
    for (uint32_t loading = count_loading(core, nullptr); loading < FC_LOADS_MAX; loading++) {
        struct candidate next = {};
        /* Try the peers that are not suspect first, and then the suspect ones. */
        if (!next_candidate(core, false, &next) && !next_candidate(core, true, &next))
            return;
        if (!ensure_slots(core))
            return;
        struct fc_catchup *load = find_free_slot(core);
        if (!load)
            return; /* the next transfer that ends makes this due again */
        load->needed_bytes = next.needed_bytes;
        load->signed_bytes = next.signed_bytes;
        load->is_update = next.pending->is_pushed;
        fc_catchup_begin(core, load, next.session, &next.pending->participant,
                         next.pending->version);
        if (load->used)
            core->stall_at_us = fc_earlier(core->stall_at_us,
                                           fc_catchup_stalls_at_us(core, load, FC_RIVAL_FOR_FEED));
    }
}
