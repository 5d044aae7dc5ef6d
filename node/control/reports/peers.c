#include "node/control/reports/peers.h"

#include "node/control/render/show.h"
#include "node/control/rpc/call.h"
#include "node/state/home/revocation.h"

const char *fc_peer_state_name(enum fc_peer_state state)
{
    switch (state) {
    case FC_PEER_DIALLING:
        return "dialling";
    case FC_PEER_GREETING:
        return "greeting";
    case FC_PEER_CHARTERS:
        return "charters";
    case FC_PEER_OPEN:
        return "open";
    }
    return "?";
}

/* The later states say why a name stands for no node. */
static bool is_node(const struct fc_named_hub *hub)
{
    return hub->state <= FC_NAMED_HUB_SELF;
}

static bool is_named_hub(struct fc_core *core, const struct fc_key *key)
{
    for (size_t i = 0; i < fc_core_hub_count(core); i++) {
        struct fc_named_hub hub;
        fc_core_hub_at(core, i, &hub);
        if (is_node(&hub) && fc_key_eq(&hub.key, key))
            return true;
    }
    return false;
}

static void put_identity(struct fc_json *json, const struct fc_ledger *ledger,
                         const struct fc_peer_info *peer)
{
    struct fc_node node;
    struct fc_participant owner;
    struct fc_span name = {}, endpoint = {};
    const bool is_known = fc_ledger_node(ledger, &peer->key, &node) == FC_OK;
    if (is_known && node.endpoint_count > 0)
        endpoint = node.endpoints[0];
    if (is_known && fc_ledger_participant(ledger, &node.participant, &owner) == FC_OK)
        name = owner.certificate->certificate.name;
    fc_json_key(json, "key", &peer->key);
    fc_json_span(json, "name", name);
    fc_json_hash(json, "participant", is_known ? &node.participant : &peer->participant);
    fc_json_span(json, "endpoint", endpoint);
}

static void put_session(struct fc_json *json, const struct fc_peer_info *peer)
{
    fc_json_text(json, "state", fc_peer_state_name(peer->state));
    fc_json_bool(json, "inbound", peer->inbound);
    fc_json_bool(json, "in_sync", peer->in_sync);
    fc_json_uint(json, "behind", peer->behind);
    fc_json_time(json, "synced", peer->synced_ms);
    fc_json_uint(json, "round_trip_us", peer->round_trip_us);
    fc_json_uint(json, "bytes_in", peer->bytes_in);
    fc_json_uint(json, "bytes_out", peer->bytes_out);
    fc_json_uint(json, "messages_in", peer->messages_in);
    fc_json_uint(json, "messages_out", peer->messages_out);
}

void fc_peers_json(struct fc_json *json, const struct fc_service *service,
                   const struct fc_snapshot *snapshot)
{
    const struct fc_ledger *ledger = fc_replica_ledger(service->replica);
    fc_json_array(json, "peers");
    for (size_t i = 0; i < snapshot->peer_count; i++) {
        const struct fc_peer_info *peer = &snapshot->peers[i];
        /* A revoked node is still dialled while a bootstrap list names it, but is no peer. */
        if (peer->state == FC_PEER_DIALLING && fc_revocation_of_node(ledger, &peer->key))
            continue;
        fc_json_object(json, nullptr);
        put_identity(json, ledger, peer);
        put_session(json, peer);
        if (service->core)
            fc_json_bool(json, "named", is_named_hub(service->core, &peer->key));
        fc_json_end(json);
    }
    fc_json_end(json);
}

enum fc_err fc_service_peers(struct fc_call *call)
{
    struct fc_snapshot snapshot = {};
    enum fc_err err = fc_call_ready(call);
    if (err == FC_OK)
        err = fc_snapshot_make(call->service, &snapshot);
    if (err == FC_OK)
        fc_peers_json(fc_call_json(call), call->service, &snapshot);
    fc_snapshot_finish(&snapshot);
    return err;
}

enum fc_err fc_service_hubs(struct fc_call *call)
{
    struct fc_core *core = call->service->core;
    struct fc_json *json = fc_call_json(call);
    fc_json_array(json, "hubs");
    for (size_t i = 0; core && i < fc_core_hub_count(core); i++) {
        struct fc_named_hub hub;
        fc_core_hub_at(core, i, &hub);
        const bool is_revoked =
            !is_node(&hub) && fc_revocation_matches_hub(fc_replica_ledger(call->replica), hub.name);
        fc_json_object(json, nullptr);
        fc_json_text(json, "name", hub.name);
        fc_show_id_json(json, "key", is_node(&hub) ? hub.key.b : nullptr);
        fc_json_text(json, "state", is_revoked ? "revoked" : fc_named_hub_code(hub.state));
        fc_json_text(json, "message",
                     is_revoked ? "revoked by the governors; remove it from hubs in fedcat.yaml"
                                : fc_named_hub_text(hub.state));
        fc_json_end(json);
    }
    fc_json_end(json);
    return fc_call_ready(call);
}
