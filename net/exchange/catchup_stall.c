/* Decides when a transfer has stalled, and should move to another peer (protocol.md, "Leaving a
 * peer that stalls").
 *
 * A feed is fetched from whichever peer offers it first. Without this rule, that peer could hold it
 * back by silence, by dripping, or by sending rubbish. */
#include "net/exchange/catchup.h"

#include "net/session/line.h"
#include "net/session/peer.h"

bool fc_catchup_is_suspect(const struct fc_core *core, const struct fc_session *session)
{
    uint64_t failed_us = session->peer->load_failed_us;
    return failed_us != 0 && core->now_us - failed_us < FC_SUSPECT_US;
}

enum fc_rival fc_catchup_rival(const struct fc_core *core, const struct fc_session *session)
{
    if (fc_catchup_is_suspect(core, session))
        return FC_RIVAL_SUSPECT;
    return fc_line_was_full_for(core, session) ? FC_RIVAL_SLOW : FC_RIVAL_UNTRIED;
}

/* The time that a transfer gets even if nothing arrives. It must not grow with each move against a
 * peer that is not suspect: colluders that stall in turn could then outlast any audit of an honest
 * hub. An update gets longer than a new feed, because its sender serves its peers in turns. */
static uint64_t base_allowance_us(const struct fc_core *core, const struct fc_catchup *load,
                                  enum fc_rival rival)
{
    if (rival == FC_RIVAL_SUSPECT)
        return (uint64_t)FC_STALL_FALLBACK_US << fc_backoff_moves(core, &load->participant);
    if (fc_catchup_is_suspect(core, load->session))
        return FC_STALL_SUSPECT_US;
    return load->is_update ? FC_STALL_US : FC_STALL_NEW_US;
}

/* The speed that is asked of the sender. A small share of what the line is known to carry is
 * enough, unless another peer may bring an update much sooner. Each move halves the speed, because
 * the next peer may be no faster. */
static uint64_t asked_bytes_per_s(const struct fc_core *core, const struct fc_catchup *load,
                                  enum fc_rival rival)
{
    uint64_t speed = FC_STALL_BYTES_PER_S;
    if (!load->is_update || rival != FC_RIVAL_UNTRIED) {
        const uint64_t quarter = fc_line_peak(core) / 4;
        const uint64_t total = quarter > FC_SLOW_BYTES_PER_S ? quarter : FC_SLOW_BYTES_PER_S;
        speed = fc_earlier(speed, total / core->budget.senders);
    }
    return (speed >> fc_backoff_moves(core, &load->participant)) + 1;
}

/* All that the sender has sent earns time, because its other transfers share the link. It earns no
 * more than those feeds hold by their signed heads, or rubbish would earn time without end. */
static uint64_t earning_bytes(const struct fc_core *core, const struct fc_catchup *load)
{
    const struct fc_session *sender = load->session;
    uint64_t signed_bytes = 0;
    for (uint32_t i = 0; i < core->load_count; i++)
        if (core->loads[i]->session == sender)
            signed_bytes += fc_earlier(core->loads[i]->signed_bytes, UINT32_MAX);
    return fc_earlier(sender->bytes_in + sender->unread_bytes - load->session_bytes_before,
                      signed_bytes);
}

uint64_t fc_catchup_stalls_at_us(const struct fc_core *core, const struct fc_catchup *load,
                                 enum fc_rival rival)
{
    const uint64_t base_us = load->begun_us + base_allowance_us(core, load, rival);
    return base_us +
           (earning_bytes(core, load) * FC_SECOND_US / asked_bytes_per_s(core, load, rival));
}

bool fc_catchup_is_slow(const struct fc_core *core, const struct fc_catchup *load)
{
    const uint64_t took_s = (core->now_us - load->begun_us) / FC_SECOND_US;
    return load->bytes_in < took_s * FC_SLOW_BYTES_PER_S && load->deadline_us != FC_NEVER &&
           !fc_line_excuses(core, load->heard_us);
}

/* A block holds at least one document, and a publisher whose uplink is busy may take longer than
 * FC_BLOCK_US to begin it. So an update that has failed gets twice, and then four times as long. A
 * peer that is merely silent gains nothing by that, because the allowance above still applies. */
void fc_catchup_await_block(const struct fc_core *core, struct fc_catchup *load)
{
    const uint32_t failures = load->is_update ? fc_backoff_doublings(core, &load->participant) : 0;
    load->heard_us = core->now_us;
    load->deadline_us = core->now_us + ((uint64_t)FC_BLOCK_US << fc_earlier(failures, 2));
}

bool fc_catchup_is_offered(const struct fc_core *core, const struct fc_session *session,
                           const struct fc_spread_item *item)
{
    if (item->version == 0 || fc_catchup_is_suspect(core, session))
        return false;
    for (uint32_t i = 0; i < session->pending_count; i++) {
        const struct fc_pending *pending = &session->pending[i];
        if (pending->wait == FC_WAIT_LOAD && pending->version >= item->version &&
            fc_get_be64(pending->participant.b) == item->id)
            return true;
    }
    return false;
}
