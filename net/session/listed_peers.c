#include "net/session/listed_peers.h"

#include <stdlib.h>

#include "store/util/list.h"

static struct fc_listed *find_peer(struct fc_listed *list, uint32_t count, const struct fc_key *key)
{
    for (uint32_t i = 0; i < count; i++)
        if (fc_key_eq(&list[i].info.key, key))
            return &list[i];
    return nullptr;
}

struct fc_listed *fc_listed_find(const struct fc_core *core, const struct fc_key *key)
{
    return find_peer(core->listed, core->config.bootstrap_count, key);
}

static void free_list(struct fc_listed *list, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++) {
        for (uint32_t j = 0; j < list[i].endpoint_count; j++)
            free((void *)(uintptr_t)list[i].endpoints[j].data);
        free(list[i].endpoints);
    }
    free(list);
}

void fc_listed_finish(struct fc_core *core)
{
    free_list(core->listed, core->listed ? core->config.bootstrap_count : 0);
    free(core->bootstrap);
}

/* Adds a copy of the endpoint unless it is empty or known. Returns false if out of memory. */
static bool add_endpoint(struct fc_listed *peer, struct fc_span endpoint)
{
    if (endpoint.len == 0)
        return true;
    for (uint32_t i = 0; i < peer->endpoint_count; i++)
        if (fc_span_eq(peer->endpoints[i], endpoint))
            return true;
    if (!fc_list_room(peer->endpoints, peer->endpoint_count, peer->endpoint_cap))
        return false;
    uint8_t *copy = fc_span_dup(endpoint);
    if (copy)
        peer->endpoints[peer->endpoint_count++] = fc_span(copy, endpoint.len);
    return copy != nullptr;
}

static bool is_revoked(const struct fc_ledger *ledger, const struct fc_hash *id)
{
    struct fc_participant participant;
    return fc_ledger_participant(ledger, id, &participant) == FC_OK && participant.revocation;
}

/* The node key in a record, if the node was retired or its operator is revoked; otherwise NULL. */
static const struct fc_key *former_node(const struct fc_ledger *ledger, const struct fc_held *held)
{
    if (held->record.type == FC_RECORD_CERTIFICATE &&
        is_revoked(ledger, &held->certificate.participant))
        return &held->certificate.node_key;
    if (held->record.type == FC_RECORD_DESCRIPTOR &&
        (held->descriptor.retired || is_revoked(ledger, &held->descriptor.participant)))
        return &held->descriptor.node_key;
    return nullptr;
}

void fc_listed_review(struct fc_core *core)
{
    const struct fc_ledger *ledger = fc_replica_ledger(core->config.replica);
    struct fc_node node;
    bool all_members = true;
    for (uint32_t i = 0; i < core->config.bootstrap_count; i++) {
        core->listed[i].removed = false;
        all_members =
            all_members && fc_ledger_node(ledger, &core->listed[i].info.key, &node) == FC_OK;
    }

    /* A peer that is not a member's node counts as removed only if some record shows that it once
     * was one. */
    for (size_t i = 0; !all_members && i < fc_ledger_record_count(ledger); i++) {
        const struct fc_key *key = former_node(ledger, fc_ledger_record_at(ledger, i));
        struct fc_listed *peer = key ? fc_listed_find(core, key) : nullptr;
        if (peer)
            peer->removed = fc_ledger_node(ledger, key, &node) != FC_OK;
    }
}

enum fc_err fc_listed_replace(struct fc_core *core, const struct fc_bootstrap *entries,
                              uint32_t count)
{
    struct fc_listed *list = calloc((size_t)count + 1, sizeof *list);
    struct fc_bootstrap *for_view = calloc((size_t)count + 1, sizeof *for_view);
    uint32_t peers = 0;
    bool ok = list && for_view;

    for (uint32_t i = 0; ok && i < count; i++) {
        const struct fc_key *key = &entries[i].key;
        struct fc_listed *peer = find_peer(list, peers, key);
        if (fc_key_eq(key, &core->config.node_key))
            continue;
        if (!peer) {
            const struct fc_listed *old = core->listed ? fc_listed_find(core, key) : nullptr;
            peer = &list[peers++];
            peer->info = old ? old->info : (struct fc_bootstrap_info){.key = *key, .reason = ""};
            peer->misses = old ? old->misses : 0;
        }
        ok = add_endpoint(peer, entries[i].endpoint);
    }
    if (!ok) {
        free_list(list, peers);
        free(for_view);
        return FC_E_NOMEM;
    }

    for (uint32_t i = 0; i < peers; i++) {
        list[i].info.endpoint = list[i].endpoint_count ? list[i].endpoints[0] : (struct fc_span){};
        for_view[i] = (struct fc_bootstrap){list[i].info.key, list[i].info.endpoint};
    }

    fc_listed_finish(core);
    core->listed = list;
    core->config.bootstrap = core->bootstrap = for_view;
    core->config.bootstrap_count = peers;
    fc_listed_review(core);
    return FC_OK;
}

static void record_outcome(struct fc_core *core, const struct fc_key *key,
                           enum fc_bootstrap_state state, const char *reason)
{
    struct fc_listed *peer = fc_listed_find(core, key);
    if (!peer)
        return;
    /* A peer's endpoints are dialled in turn, and some may be outdated. If the peer has answered
     * that this node is not admitted, keep that state until as many dials have failed as it has
     * endpoints. */
    peer->misses = state == FC_BOOTSTRAP_UNREACHABLE ? peer->misses + 1 : 0;
    if (peer->info.state == FC_BOOTSTRAP_NOT_ADMITTED && peer->misses > 0 &&
        peer->misses < peer->endpoint_count)
        return;
    peer->info.state = state;
    peer->info.reason = reason;
    peer->info.contact_ms = core->wall_ms;
}

void fc_listed_note(struct fc_core *core, const struct fc_key *key, enum fc_bootstrap_state state)
{
    record_outcome(core, key, state, "");
}

void fc_listed_note_refusal(struct fc_core *core, const struct fc_key *key, const char *reason)
{
    record_outcome(core, key, FC_BOOTSTRAP_REFUSED, reason);
}

void fc_listed_we_closed(struct fc_core *core, const struct fc_key *key, enum fc_goodbye code)
{
    if (code == FC_GOODBYE_FEDERATION)
        record_outcome(core, key, FC_BOOTSTRAP_OTHER_FEDERATION, "");
    else if (code == FC_GOODBYE_MEMBER)
        record_outcome(core, key, FC_BOOTSTRAP_NOT_MEMBER, "");
    else if (code == FC_GOODBYE_SILENT)
        record_outcome(core, key, FC_BOOTSTRAP_FAULTY, "it did not answer in time");
    else if (code == FC_GOODBYE_PROTOCOL || code == FC_GOODBYE_KEY)
        record_outcome(core, key, FC_BOOTSTRAP_FAULTY,
                       "it does not follow this version of the protocol");
    else if (code == FC_GOODBYE_INVALID)
        record_outcome(core, key, FC_BOOTSTRAP_FAULTY, "it sent invalid data");
}

void fc_listed_peer_closed(struct fc_core *core, const struct fc_key *key, enum fc_goodbye code)
{
    if (code == FC_GOODBYE_FEDERATION)
        record_outcome(core, key, FC_BOOTSTRAP_OTHER_FEDERATION, "");
    else if (code == FC_GOODBYE_MEMBER)
        record_outcome(core, key, FC_BOOTSTRAP_NOT_ADMITTED, "");
    else if (code == FC_GOODBYE_BUSY)
        record_outcome(core, key, FC_BOOTSTRAP_REFUSED, "it is busy");
    else if (code == FC_GOODBYE_PROTOCOL || code == FC_GOODBYE_KEY)
        record_outcome(core, key, FC_BOOTSTRAP_REFUSED, "it reported a protocol error");
    else if (code == FC_GOODBYE_INVALID || code == FC_GOODBYE_AVOIDED)
        record_outcome(core, key, FC_BOOTSTRAP_REFUSED, "it reported invalid data from this node");
}

void fc_listed_ended(struct fc_core *core, const struct fc_key *key)
{
    const struct fc_listed *peer = fc_listed_find(core, key);
    if (peer && peer->info.state == FC_BOOTSTRAP_CONNECTED)
        record_outcome(core, key, FC_BOOTSTRAP_REACHED, "");
    else if (peer && peer->info.state == FC_BOOTSTRAP_UNTRIED)
        record_outcome(core, key, FC_BOOTSTRAP_UNREACHABLE, "");
}
