/* The callbacks through which a membership module (net/view/view.h) reads the ledger and manages
 * links. In all of them, `ctx` is the core. */
#include "net/core/internal.h"

#include <inttypes.h>
#include <string.h>

#include "net/exchange/catchup.h"
#include "net/session/line.h"
#include "net/session/peer.h"
#include "net/session/session.h"
#include "net/view/ledger.h"
#include "net/view/registry.h"

static const struct fc_ledger *ledger_of(void *ctx)
{
    struct fc_core *core = ctx;
    return fc_replica_ledger(core->config.replica);
}

static bool host_find_node(void *ctx, const struct fc_key *key, struct fc_view_node *out)
{
    return fc_view_ledger_find(ledger_of(ctx), key, out);
}

static void host_node_at(void *ctx, size_t index, struct fc_view_node *out)
{
    fc_view_ledger_at(ledger_of(ctx), index, out);
}

static const uint32_t *host_reachable(void *ctx, size_t *count)
{
    return fc_ledger_reachable(ledger_of(ctx), count);
}

static bool host_draw_node(void *ctx, struct fc_view_node *out)
{
    return fc_view_ledger_draw(ledger_of(ctx), fc_host_random, ctx, out);
}

static bool host_same_country(void *ctx, const struct fc_view_node *a, const struct fc_view_node *b)
{
    struct fc_participant first, second;
    return fc_ledger_participant(ledger_of(ctx), &a->participant, &first) == FC_OK &&
           fc_ledger_participant(ledger_of(ctx), &b->participant, &second) == FC_OK &&
           fc_span_eq(first.certificate->certificate.country,
                      second.certificate->certificate.country);
}

/* Marks the peer as one that the view wants a link to. fc_peer_run dials it at `dial_at_us`. */
static void host_dial(void *ctx, const struct fc_key *key)
{
    struct fc_core *core = ctx;
    struct fc_peer *peer = fc_peer_get(core, key);
    if (!peer || peer->wanted)
        return;
    peer->wanted = true;
    core->peers_changed = true;
    /* Dial now, or when the peer's ban ends (`avoid_until_us`). A later dial that was scheduled
     * after failed attempts keeps its time. */
    bool no_dial_scheduled = peer->dial_at_us == FC_NEVER || peer->dial_at_us <= core->now_us;
    if (!peer->session && !peer->dialling && (no_dial_scheduled || peer->attempts == 0))
        peer->dial_at_us =
            core->now_us > peer->avoid_until_us ? core->now_us : peer->avoid_until_us;
}

static void host_drop(void *ctx, const struct fc_key *key)
{
    struct fc_core *core = ctx;
    struct fc_peer *peer = fc_peer_find(core, key);
    if (!peer)
        return;
    peer->wanted = false;
    core->peers_changed = true;
    if (!peer->session || peer->session->state != FC_SESSION_OPEN || peer->session->unproven)
        return; /* the view does not know this one yet; it is asked when the session opens */
    fc_session_close(core, peer->session, FC_GOODBYE_SPARE, "not among the active peers");
    peer->attempts = 0;
}

/* Starts to use the link for broadcasts, by introducing the peer to the broadcast module
 * (`spread`). */
static void host_activate(void *ctx, const struct fc_key *key)
{
    struct fc_core *core = ctx;
    struct fc_session *session = fc_session_of(core, key);
    if (!session || session->active)
        return;
    session->active = true;
    core->spread_ops->on_open(core->spread, key, core->now_us);
}

/* Warns the broadcast module that the link will soon be dropped. */
static void host_retire(void *ctx, const struct fc_key *key)
{
    struct fc_core *core = ctx;
    struct fc_session *session = fc_session_of(core, key);
    if (!session || !session->active || session->leaving)
        return;
    session->leaving = true;
    if (core->spread_ops->on_leaving)
        core->spread_ops->on_leaving(core->spread, key, core->now_us);
}

/* Whether this node has caught up with a bootstrap peer since their session opened. */
static bool host_has_synced(void *ctx, const struct fc_key *key)
{
    const struct fc_session *session = fc_session_of(ctx, key);
    return session && !session->first_sync;
}

/* The view asks only a few peers at a time, so one that keeps the line busy must not hold its place
 * for long. */
static bool host_may_be_queued(void *ctx, const struct fc_key *key)
{
    const struct fc_core *core = ctx;
    const struct fc_session *session = fc_session_of(ctx, key);
    return session && core->now_us - session->opened_us < FC_ANSWER_US &&
           fc_line_excuses(core, session->opened_us);
}

static bool host_is_catching_up(void *ctx, const struct fc_key *key)
{
    const struct fc_core *core = ctx;
    const struct fc_session *session = fc_session_of(ctx, key);
    return session && !fc_catchup_is_suspect(core, session) &&
           (session->transfers != 0 || session == core->backlog.reader);
}

static void host_send_view(void *ctx, const struct fc_key *key, struct fc_span bytes)
{
    struct fc_session *session = fc_session_of(ctx, key);
    struct fc_wire message = {.kind = FC_WIRE_VIEW, .opaque = {.bytes = bytes}};
    if (session)
        fc_session_send(ctx, session, &message);
}

/* Reports that the view has reached the limit named `code`. The two limits that an operator can act
 * on are also logged. For those, `value` is the number of dial-only nodes served, or of this node's
 * links. */
static void host_limit(void *ctx, const char *code, uint64_t value)
{
    struct fc_core *core = ctx;
    if (strcmp(code, FC_REGISTRY_HUB_FULL) == 0)
        fc_effects_log(
            core->effects, FC_LOG_WARNING,
            "this hub is full with %" PRIu64
            " dial-only nodes; raise dial_only_max and the open file limit, or add a hub",
            value);
    else if (strcmp(code, FC_REGISTRY_NO_ROOM) == 0)
        fc_effects_log(
            core->effects, FC_LOG_WARNING,
            "the hubs are full, so this node has %s; the federation needs more reachable nodes",
            value == 0 ? "no link" : "only one link");
    fc_core_limit(core, code, value);
}

/* Returns how many dial-only nodes this hub serves at most. They may take seven eighths of its
 * links. The rest is left for reachable nodes, comparisons of data and joining nodes. */
static uint32_t dial_only_max(const struct fc_core_config *config)
{
    uint32_t links = config->links_max ? config->links_max : FC_LINKS_MAX;
    uint32_t wanted = config->dial_only_max ? config->dial_only_max : FC_REGISTRY_DIAL_ONLY;
    return wanted < links - links / 8 ? wanted : links - links / 8;
}

struct fc_view_host fc_host_view(struct fc_core *core)
{
    return (struct fc_view_host){.ctx = core,
                                 .find_node = host_find_node,
                                 .node_count = fc_host_node_count,
                                 .node_at = host_node_at,
                                 .reachable = host_reachable,
                                 .draw_node = host_draw_node,
                                 .dial = host_dial,
                                 .drop = host_drop,
                                 .send = host_send_view,
                                 .activate = host_activate,
                                 .retire = host_retire,
                                 .round_trip_us = fc_host_round_trip_us,
                                 .punish = fc_host_punish,
                                 .has_synced = host_has_synced,
                                 .may_be_queued = host_may_be_queued,
                                 .is_catching_up = host_is_catching_up,
                                 .random = fc_host_random,
                                 .limit = host_limit,
                                 .named = fc_named_hubs_resolve,
                                 .same_country = host_same_country,
                                 .dial_only_max = dial_only_max(&core->config),
                                 .self = core->config.node_key,
                                 .active_max = core->config.peers_active_max,
                                 .bootstrap = core->bootstrap,
                                 .bootstrap_count = core->config.bootstrap_count};
}
