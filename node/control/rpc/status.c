/* Status requests: the state of the node and of its peers. */
#include "node/control/rpc/call.h"
#include "node/control/rpc/expiring_certificates.h"
#include "node/control/rpc/signing.h"
#include "node/control/rpc/status_snapshot.h"
#include "node/os/listening_ports.h"
#include "node/state/home/revocation.h"
#include "store/core/ledger/traits.h"
#include "store/index/postings/rebuild.h"
#include "store/util/os/address_space.h"

static void describe_federation(const struct fc_service *service, struct fc_message_status *status)
{
    const struct fc_ledger *ledger = fc_replica_ledger(service->replica);
    const struct fc_held *charter = fc_ledger_charter(ledger, &status->disputed);
    status->federation = fc_replica_federation(service->replica);
    if (charter) {
        status->charter = charter->record.hash;
        status->charter_version = charter->charter.version;
        status->charter_name = charter->charter.name;
    }

    status->participants = fc_ledger_participant_count(ledger);
    struct fc_participant member;
    /* Only a participant against which the ledger holds evidence can be contested. */
    for (size_t cursor = 0; fc_ledger_next_with_trait(ledger, FC_TRAIT_EVIDENCE, &cursor, &member);)
        if (member.contested)
            status->contested++;
    status->records = fc_ledger_record_count(ledger);
}

/* Expiry of the certificates of this node's operator and hosted participants. */
static void describe_certificates(const struct fc_service *service, uint64_t now_ms,
                                  struct fc_message_status *status)
{
    struct fc_participant operator;
    if (fc_ledger_participant(fc_replica_ledger(service->replica), &service->operator_id,
                              &operator) == FC_OK) {
        status->certificate_ms = operator.certificate->certificate.not_after_ms;
    }
    /* An "ending" is a certificate that expires soon or has expired. */
    status->ending_total = fc_service_endings(service, now_ms, status->endings);
    status->ending_count = status->ending_total < FC_MESSAGE_ENDINGS_MAX
                               ? (uint32_t)status->ending_total
                               : FC_MESSAGE_ENDINGS_MAX;
}

static enum fc_err describe_store(struct fc_replica *replica, struct fc_message_status *status)
{
    struct fc_index_progress indexed = {};
    struct fc_arrival_mark mark = fc_replica_arrival_mark(replica);
    enum fc_err err = fc_replica_digest(replica, &status->digest);
    if (err == FC_OK)
        err = fc_replica_missing(replica, &status->missing);
    if (err == FC_OK)
        err = fc_replica_newest(replica, &status->newest_ms);
    if (err == FC_OK)
        err = fc_replica_index_progress(replica, &indexed);
    status->index_ready = fc_replica_index_state(replica) == FC_INDEX_READY;
    status->indexed = indexed.done;
    status->epoch = mark.epoch;
    status->arrivals = mark.index;
    return err;
}

/* The name of a node's operator; empty if unknown. */
static struct fc_span operator_name(const struct fc_ledger *ledger, const struct fc_key *node_key)
{
    struct fc_node node;
    struct fc_participant owner;
    if (fc_ledger_node(ledger, node_key, &node) == FC_OK &&
        fc_ledger_participant(ledger, &node.participant, &owner) == FC_OK) {
        return owner.certificate->certificate.name;
    }
    return fc_span(nullptr, 0);
}

static void describe_network(const struct fc_ledger *ledger, const struct fc_snapshot *snapshot,
                             struct fc_message_status *status)
{
    status->core = snapshot->core;
    /* The audit is the latest full comparison with a peer. The witnesses are the nodes whose
     * checkpoints match no state of this node. */
    status->audit_name = operator_name(ledger, &snapshot->core.audit.peer);
    for (uint32_t i = 0; i < snapshot->witness_count; i++) {
        struct fc_message_witness *witness = &status->witnesses[status->witness_count++];
        witness->about = snapshot->witnesses[i];
        witness->name = operator_name(ledger, &witness->about.node_key);
    }
    status->links = snapshot->transport.links;
    status->handshakes = snapshot->transport.handshakes;
    status->refused = snapshot->transport.refused;
    status->bytes_in = snapshot->transport.bytes_in;
    status->bytes_out = snapshot->transport.bytes_out;
    status->unanswered = snapshot->unanswered;
    status->unanswered_host = fc_span_str(snapshot->unanswered_host);
}

static enum fc_err put_status(struct fc_call *call, const struct fc_snapshot *snapshot)
{
    const struct fc_service *service = call->service;
    struct fc_message_status status = {
        .version = fc_span_str(FEDCAT_VERSION),
        .node_key = service->node_key,
        .operator_id = service->operator_id,
        .running = service->core || service->snapshot,
        .started_ms = service->started_ms,
        .now_ms = call->now_ms,
        .clock = service->clock,
        .new_nodes = service->new_nodes,
        .used_bytes = snapshot->store.used_bytes,
        .map_bytes = snapshot->store.map_bytes,
    };
    if (service->store_fault != FC_OK)
        status.store_fault = fc_span_str(fc_address_space_err_text(service->store_fault));
    describe_federation(service, &status);
    describe_certificates(service, call->now_ms, &status);
    enum fc_err err = fc_health_describe(service, &status.health);
    /* The service remembers the operator that it once had, but a non-member has none. */
    if (status.health.membership == FC_MEMBERSHIP_NONE)
        status.operator_id = (struct fc_hash){};
    if (err == FC_OK)
        err = describe_store(call->replica, &status);
    /* Look for feeds whose head is dated in the future only if the newest head is. */
    const uint64_t others_ms = fc_signing_others_time_ms(service, call->now_ms);
    if (err == FC_OK && fc_held_back_until(status.newest_ms, others_ms) != 0)
        err = fc_held_back(call->replica, others_ms, &status.held_back);
    describe_network(fc_replica_ledger(call->replica), snapshot, &status);
    fc_message_put_status(&call->body, &status);
    return err;
}

/* Calls `answer` with a snapshot of the node's state. On threads other than the event loop, the
 * service comes with one. The event loop makes its own. */
static enum fc_err answer_from_snapshot(struct fc_call *call,
                                        enum fc_err (*answer)(struct fc_call *call,
                                                              const struct fc_snapshot *current))
{
    struct fc_snapshot current = {};
    const struct fc_snapshot *published = call->service->snapshot;
    enum fc_err err = fc_call_ready(call);
    if (err == FC_OK && !published)
        err = fc_snapshot_make(call->service, &current);
    if (err == FC_OK)
        err = answer(call, published ? published : &current);
    fc_snapshot_finish(&current);
    return err;
}

enum fc_err fc_service_status(struct fc_call *call)
{
    return answer_from_snapshot(call, put_status);
}

/* A revoked node is still dialled while a bootstrap list names it, but is no longer a peer. */
static bool is_listed(const struct fc_ledger *ledger, const struct fc_peer_info *peer)
{
    return peer->state != FC_PEER_DIALLING || !fc_revocation_of_node(ledger, &peer->key);
}

static enum fc_err list_peers(struct fc_call *call, const struct fc_snapshot *snapshot)
{
    const struct fc_ledger *ledger = fc_replica_ledger(call->replica);
    uint32_t count = 0;
    for (size_t i = 0; i < snapshot->peer_count; i++)
        if (is_listed(ledger, &snapshot->peers[i]))
            count++;

    fc_pack_array(&call->body, count);
    for (size_t i = 0; i < snapshot->peer_count; i++) {
        if (!is_listed(ledger, &snapshot->peers[i]))
            continue;
        struct fc_message_peer peer = {.info = snapshot->peers[i]};
        struct fc_node node;
        struct fc_participant owner;
        if (fc_ledger_node(ledger, &peer.info.key, &node) == FC_OK) {
            peer.info.participant = node.participant;
            peer.endpoint = node.endpoint_count ? node.endpoints[0] : fc_span(nullptr, 0);
            if (fc_ledger_participant(ledger, &node.participant, &owner) == FC_OK)
                peer.name = owner.certificate->certificate.name;
        }
        fc_message_put_peer(&call->body, &peer);
    }
    return FC_OK;
}

enum fc_err fc_service_peers(struct fc_call *call)
{
    return answer_from_snapshot(call, list_peers);
}

/* Appends [participant, mode, reason] if this node's operator is revoked, and otherwise nil. */
static void put_own_revocation(struct fc_call *call)
{
    const struct fc_revocation *revocation =
        fc_revocation_of_node(fc_replica_ledger(call->replica), &call->service->node_key);
    if (!revocation) {
        fc_pack_nil(&call->body);
        return;
    }
    fc_pack_array(&call->body, 3);
    fc_message_put_hash(&call->body, &revocation->participant);
    fc_pack_uint(&call->body, revocation->mode);
    fc_pack_bin(&call->body, revocation->reason);
}

/* Handles BOOTSTRAP_REPORT, which describes the bootstrap peers and seeds as JSON. The report is
 * empty if the node is stopped. */
enum fc_err fc_service_bootstrap_report(struct fc_call *call)
{
    const struct fc_service *service = call->service;
    struct fc_buf text = {};
    enum fc_err err = fc_call_ready(call);
    if (err != FC_OK)
        return err;
    if (service->bootstrap_report) {
        struct fc_json *json = fc_json_create();
        service->bootstrap_report(service->bootstrap_ctx, json);
        err = fc_json_write(json, &text);
        fc_json_destroy(json);
    }
    fc_pack_array(&call->body, 2);
    fc_pack_bin(&call->body, fc_buf_span(&text));
    put_own_revocation(call);
    fc_buf_finish(&text);
    return err;
}

enum fc_err fc_service_ports(struct fc_call *call)
{
    struct fc_buf ports = {};
    enum fc_err err = fc_call_ready(call);
    if (err == FC_OK)
        err = fc_listening_ports(&ports);
    fc_pack_array(&call->body, 1);
    fc_pack_bin(&call->body, fc_buf_span(&ports));
    fc_buf_finish(&ports);
    return err;
}

/* Handles TRANSFER, which reports how much of the catalogue has been received. */
enum fc_err fc_service_transfer(struct fc_call *call)
{
    struct fc_core_transfer transfer = {};
    enum fc_err err = fc_call_ready(call);
    if (err == FC_OK && call->service->core)
        err = fc_core_get_transfer(call->service->core, &transfer);
    fc_pack_array(&call->body, 4);
    fc_pack_uint(&call->body, transfer.feeds_complete);
    fc_pack_uint(&call->body, transfer.feeds_known);
    fc_pack_uint(&call->body, transfer.entries_received);
    fc_pack_uint(&call->body, transfer.entries_expected);
    return err;
}

/* Lists the hubs that the operator has named, each as [name, key, state, is revoked]. */
enum fc_err fc_service_hubs(struct fc_call *call)
{
    struct fc_core *core = call->service->core;
    enum fc_err err = fc_call_ready(call);
    if (err != FC_OK)
        return err;
    size_t count = core ? fc_core_hub_count(core) : 0;
    fc_pack_array(&call->body, (uint32_t)count);
    for (size_t i = 0; i < count; i++) {
        struct fc_named_hub hub;
        fc_core_hub_at(core, i, &hub);
        fc_pack_array(&call->body, 4);
        fc_pack_bin(&call->body, fc_span_str(hub.name));
        fc_pack_bin(&call->body, fc_span(hub.key.b, sizeof hub.key.b));
        fc_pack_uint(&call->body, hub.state);
        /* The states after FC_NAMED_HUB_SELF mean that the hub is not used, for which a revocation
         * may be the reason. */
        fc_pack_uint(&call->body,
                     hub.state > FC_NAMED_HUB_SELF &&
                         fc_revocation_matches_hub(fc_replica_ledger(call->replica), hub.name));
    }
    return FC_OK;
}
