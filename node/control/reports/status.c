#include "node/control/reports/status.h"

#include "node/control/rpc/call.h"
#include "node/control/rpc/expiring_certificates.h"
#include "node/control/rpc/signing.h"
#include "node/os/listening_ports.h"
#include "node/state/home/revocation.h"
#include "store/core/ledger/traits.h"
#include "store/index/postings/rebuild.h"
#include "store/util/os/address_space.h"

static void describe_federation(const struct fc_service *service, struct fc_node_status *status)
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
                                  struct fc_node_status *status)
{
    struct fc_participant operator;
    if (fc_ledger_participant(fc_replica_ledger(service->replica), &service->operator_id,
                              &operator) == FC_OK) {
        status->certificate_ms = operator.certificate->certificate.not_after_ms;
    }
    /* An "ending" is a certificate that expires soon or has expired. */
    status->ending_total = fc_service_endings(service, now_ms, status->endings);
    status->ending_count = status->ending_total < FC_STATUS_ENDINGS_MAX
                               ? (uint32_t)status->ending_total
                               : FC_STATUS_ENDINGS_MAX;
}

static enum fc_err describe_store(struct fc_replica *replica, struct fc_node_status *status)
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
                             struct fc_node_status *status)
{
    status->core = snapshot->core;
    /* The audit is the latest full comparison with a peer. The witnesses are the nodes whose
     * checkpoints match no state of this node. */
    status->audit_name = operator_name(ledger, &snapshot->core.audit.peer);
    for (uint32_t i = 0; i < snapshot->witness_count; i++) {
        struct fc_status_witness *witness = &status->witnesses[status->witness_count++];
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

enum fc_err fc_node_status_read(const struct fc_service *service,
                                const struct fc_snapshot *snapshot, uint64_t now_ms,
                                struct fc_node_status *out)
{
    struct fc_node_status status = {
        .version = fc_span_str(FEDCAT_VERSION),
        .node_key = service->node_key,
        .operator_id = service->operator_id,
        .running = service->core || service->snapshot,
        .started_ms = service->started_ms,
        .now_ms = now_ms,
        .clock = service->clock,
        .new_nodes = service->new_nodes,
        .used_bytes = snapshot->store.used_bytes,
        .map_bytes = snapshot->store.map_bytes,
    };
    if (service->store_fault != FC_OK)
        status.store_fault = fc_span_str(fc_address_space_err_text(service->store_fault));
    describe_federation(service, &status);
    describe_certificates(service, now_ms, &status);
    enum fc_err err = fc_health_describe(service, &status.health);
    /* The service remembers the operator that it once had, but a non-member has none. */
    if (status.health.membership == FC_MEMBERSHIP_NONE)
        status.operator_id = (struct fc_hash){};
    if (err == FC_OK)
        err = describe_store(service->replica, &status);
    /* Look for feeds whose head is dated in the future only if the newest head is. */
    const uint64_t others_ms = fc_signing_others_time_ms(service, now_ms);
    if (err == FC_OK && fc_held_back_until(status.newest_ms, others_ms) != 0)
        err = fc_held_back(service->replica, others_ms, &status.held_back);
    describe_network(fc_replica_ledger(service->replica), snapshot, &status);
    *out = status;
    return err;
}

enum fc_err fc_service_status(struct fc_call *call)
{
    struct fc_snapshot snapshot = {};
    struct fc_node_status status;
    enum fc_err err = fc_call_ready(call);
    if (err == FC_OK)
        err = fc_snapshot_make(call->service, &snapshot);
    if (err == FC_OK)
        err = fc_node_status_read(call->service, &snapshot, call->now_ms, &status);
    if (err == FC_OK) {
        struct fc_json *json = fc_call_json(call);
        fc_node_status_json(json, &status);
        fc_json_uint(json, "peers_refusing", status.core.refusing);
        fc_node_status_details_json(json, &status);
    }
    fc_snapshot_finish(&snapshot);
    return err;
}

static void put_own_revocation(struct fc_json *json, const struct fc_service *service)
{
    const struct fc_revocation *revocation =
        fc_revocation_of_node(fc_replica_ledger(service->replica), &service->node_key);
    if (!revocation) {
        fc_json_null(json, "revocation");
        return;
    }
    fc_json_object(json, "revocation");
    fc_json_hash(json, "participant", &revocation->participant);
    fc_json_text(json, "mode", revocation->mode == FC_REVOKE_REMOVE ? "remove" : "freeze");
    fc_json_span(json, "reason", revocation->reason);
    fc_json_end(json);
}

enum fc_err fc_service_bootstrap_report(struct fc_call *call)
{
    const struct fc_service *service = call->service;
    struct fc_json *json = fc_call_json(call);
    put_own_revocation(json, service);
    if (service->bootstrap_report)
        service->bootstrap_report(service->bootstrap_ctx, json, "bootstrap");
    else
        fc_json_null(json, "bootstrap");
    return fc_call_ready(call);
}

enum fc_err fc_service_ports(struct fc_call *call)
{
    struct fc_json *json = fc_call_json(call);
    struct fc_buf ports = {};
    enum fc_err err = fc_call_ready(call);
    if (err == FC_OK)
        err = fc_listening_ports(&ports);
    fc_json_array(json, "ports");
    for (size_t at = 0; at + 2 <= ports.len; at += 2)
        fc_json_uint(json, nullptr, ((unsigned)ports.data[at] << 8) | ports.data[at + 1]);
    fc_json_end(json);
    fc_buf_finish(&ports);
    return err;
}

enum fc_err fc_service_transfer(struct fc_call *call)
{
    struct fc_json *json = fc_call_json(call);
    struct fc_core_transfer transfer = {};
    enum fc_err err = fc_call_ready(call);
    if (err == FC_OK && call->service->core)
        err = fc_core_get_transfer(call->service->core, &transfer);
    if (transfer.feeds_complete == transfer.feeds_known) {
        fc_json_null(json, "transfer");
        return err;
    }
    fc_json_object(json, "transfer");
    fc_json_uint(json, "feeds_complete", transfer.feeds_complete);
    fc_json_uint(json, "feeds_known", transfer.feeds_known);
    fc_json_uint(json, "entries_received", transfer.entries_received);
    fc_json_uint(json, "entries_expected", transfer.entries_expected);
    fc_json_end(json);
    return err;
}
