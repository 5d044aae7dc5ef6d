/* What this node is, whether it can serve, and what it counts. */
#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "node/control/conditions/collect.h"
#include "node/control/oversight/findings.h"
#include "node/control/render/record_text.h"
#include "node/control/render/show.h"
#include "node/control/reports/peers.h"
#include "node/control/reports/status.h"
#include "node/control/rpc/withheld.h"
#include "node/http/server/server.h"
#include "node/http/v1/openapi.h"
#include "node/http/v1/sources.h"
#include "node/http/v1/v1.h"
#include "node/os/clock.h"
#include "node/os/metrics.h"
#include "node/state/access/grant.h"
#include "node/state/conditions/last_backup.h"
#include "node/state/erasure/erasure.h"
#include "node/state/home/key_problems.h"
#include "node/state/home/restored.h"
#include "node/state/pending/summary.h"
#include "node/state/sparql/status.h"
#include "store/index/postings/observer.h"
#include "store/search/read/entry_counts.h"

static const char text_plain[] = "text/plain; charset=utf-8";

static void get_health(struct fc_http_call *call)
{
    fc_http_reply_static(call, 200, text_plain, fc_span_str("ok\n"));
}

/* False: the call was answered. */
static bool read_status(struct fc_http_call *call, const struct fc_service *node,
                        struct fc_node_status *status)
{
    const enum fc_err err = fc_node_status_read(node, node->snapshot, fc_http_now_ms(call), status);
    if (err != FC_OK) {
        fc_http_fail_err(call, err, "the node did not report its status");
        return false;
    }
    fc_http_set(call, "Cache-Control", "no-store");
    return true;
}

static void public_entries_json(struct fc_json *json, struct fc_http_call *call)
{
    struct fc_replica *replica = fc_http_replica_if_readable(call);
    struct fc_search_counts *counts;
    if (replica && fc_search_counts_create(replica, &counts) == FC_OK) {
        fc_json_uint(json, "public_entries", fc_search_counts_total(counts));
        fc_search_counts_destroy(counts);
    } else {
        fc_json_null(json, "public_entries");
    }
}

static void federation_json(struct fc_json *json, struct fc_http_call *call,
                            const struct fc_hash *operator_id)
{
    struct fc_replica *replica = fc_http_replica_if_readable(call);
    if (!replica)
        return;
    const struct fc_ledger *ledger = fc_replica_ledger(replica);
    fc_show_span_json(json, "operator_name", fc_record_name(ledger, operator_id));
    fc_json_uint(json, "federation_nodes", fc_ledger_node_count(ledger));
}

/* The conditions name files, sources and hosted participants, and show where the node is weak. */
static bool may_see_conditions(struct fc_http_call *call, const struct fc_hash *operator_id)
{
    const struct fc_caller *caller = fc_http_caller(call);
    if (caller->method == FC_CALLER_ANONYMOUS)
        return false;
    if (caller->governor || caller->any_participant)
        return true;
    return !fc_hash_is_zero(operator_id) &&
           (fc_caller_publishes(caller, operator_id) ||
            fc_grant_has(fc_http_home(call), &caller->id, operator_id, FC_GRANT_ADMIN));
}

static void collect_conditions(struct fc_http_call *call, struct fc_replica *replica,
                               const struct fc_node_status *status, struct fc_conditions *out)
{
    const struct fc_condition_inputs inputs = {fc_http_home(call), replica, fc_http_board(call), status};
    fc_conditions_collect(&inputs, out);
}

static void conditions_json(struct fc_json *json, struct fc_http_call *call,
                            const struct fc_node_status *status)
{
    struct fc_conditions conditions = {0};
    struct fc_replica *replica = fc_http_replica_if_readable(call);
    if (!replica || !may_see_conditions(call, &status->operator_id))
        return;
    collect_conditions(call, replica, status, &conditions);
    fc_conditions_json(json, "conditions", &conditions);
    fc_conditions_finish(&conditions);
}

static void then_status(struct fc_http_call *call, const struct fc_service *node)
{
    struct fc_node_status status;
    if (read_status(call, node, &status)) {
        struct fc_json *json = fc_json_create();
        fc_json_object(json, NULL);
        fc_node_status_json(json, &status);
        public_entries_json(json, call);
        federation_json(json, call, &status.operator_id);
        conditions_json(json, call, &status);
        fc_json_end(json);
        fc_http_reply_json(call, 200, json);
    }
}

static void get_status(struct fc_http_call *call)
{
    fc_http_look(call, then_status);
}

static void then_ready(struct fc_http_call *call, const struct fc_service *node)
{
    struct fc_node_status status;
    struct fc_buf line = {0};
    if (!read_status(call, node, &status))
        return;
    const char *word = fc_node_is_ready(&status) ? fc_node_sync(&status) : fc_node_why_unready(&status);
    fc_buf_format(&line, "%s\n", word);
    fc_http_reply(call, fc_node_is_ready(&status) ? 200 : 503, text_plain, &line);
}

static void get_ready(struct fc_http_call *call)
{
    fc_http_look(call, then_ready);
}

static void then_peers(struct fc_http_call *call, const struct fc_service *node)
{
    struct fc_json *json = fc_json_create();
    fc_json_object(json, NULL);
    fc_peers_json(json, node, node->snapshot);
    fc_json_end(json);
    fc_http_set(call, "Cache-Control", "no-store");
    fc_http_reply_json(call, 200, json);
}

static void get_peers(struct fc_http_call *call)
{
    fc_http_look(call, then_peers);
}

/* -- counts (Prometheus text exposition format 0.0.4) ------------------------------------------ */

static void time_metric(struct fc_buf *out, const char *name, const char *help, uint64_t wall_ms)
{
    fc_metric_family(out, name, "gauge", help);
    fc_buf_format(out, "%s %" PRIu64 ".%03u\n", name, wall_ms / 1000, (unsigned)(wall_ms % 1000));
}

static void catalogue_metrics(struct fc_buf *out, const struct fc_node_status *status)
{
    fc_metric_family(out, "fedcat_build_info", "gauge",
                     "Always 1; the label is the fedcat version.");
    fc_buf_format(out, "fedcat_build_info{version=\"%.*s\"} 1\n", (int)status->version.len,
                  (const char *)status->version.data);
    fc_metric(out, "fedcat_participants", "gauge", "Participants that hold a certificate.",
              status->participants);
    time_metric(
        out, "fedcat_certificate_end_timestamp_seconds",
        "Expiry time of the node operator's certificate; 0 if the operator is not admitted.",
        status->certificate_ms);
    fc_metric(
        out, "fedcat_ending_certificates", "gauge",
        "Participants hosted on this node whose certificates have expired or expire within 30 "
        "days.",
        status->ending_total);
    fc_metric(out, "fedcat_contested_feeds", "gauge", "Feeds whose owner signed conflicting heads.",
              status->contested);
    fc_metric(out, "fedcat_disputed", "gauge", "1 while two rival charters halt governance.",
              status->disputed);
    fc_metric(
        out, "fedcat_lapsed_decisions", "gauge",
        "Decisions that a charter rotation left out, and that were not signed again or dismissed.",
        status->health.lapsed);
    fc_metric(out, "fedcat_feeds", "gauge", "Feeds for which a head is stored.",
              status->digest.feeds);
    fc_metric(out, "fedcat_entries", "gauge", "Entries in all feeds.", status->digest.entries);
    fc_metric(out, "fedcat_content_bytes", "gauge", "Total size of all documents, as published.",
              status->digest.bytes);
    fc_metric(out, "fedcat_missing_contents", "gauge",
              "Entries whose content has not been received yet.", status->missing);
    fc_metric(out, "fedcat_records", "gauge", "Governance records stored.", status->records);
    fc_metric(out, "fedcat_arrivals_total", "counter", "Total records and heads accepted.",
              status->arrivals);
    time_metric(out, "fedcat_newest_signed_timestamp_seconds",
                "Latest signing time among all stored heads.", status->newest_ms);
    fc_metric(out, "fedcat_store_used_bytes", "gauge", "Bytes of the store in use.",
              status->used_bytes);
    fc_metric(out, "fedcat_store_map_bytes", "gauge", "Size of the store's memory map in bytes.",
              status->map_bytes);
    fc_metric(out, "fedcat_store_failing", "gauge",
              "1 while the store cannot be written, for example because the disk is full.",
              status->store_fault.len > 0);
}

static void network_metrics(struct fc_buf *out, const struct fc_node_status *status)
{
    const struct fc_core_status *core = &status->core;
    fc_metric(out, "fedcat_ready", "gauge", "1 while /readyz responds with 200.",
              fc_node_is_ready(status));
    fc_metric(out, "fedcat_operator_revoked", "gauge", "1 while this node's operator is revoked.",
              status->health.membership == FC_MEMBERSHIP_REVOKED);
    fc_metric(out, "fedcat_refused_by_peers", "gauge",
              "1 while peers refuse this node's certificate, usually because it was revoked.",
              fc_node_is_refused(status));
    fc_metric(out, "fedcat_open_peers", "gauge", "Peers with an open session.", core->open);
    fc_metric(out, "fedcat_dialling_peers", "gauge", "Peers being dialled.", core->dialling);
    fc_metric(out, "fedcat_in_sync_peers", "gauge",
              "Connected peers that have nothing this node lacks.", core->in_sync_with);
    fc_metric(out, "fedcat_loading_feeds", "gauge", "Feeds that are catching up.", core->loading);
    time_metric(out, "fedcat_synced_timestamp_seconds",
                "When this node was last in sync with a peer.", core->synced_ms);
    fc_metric_family(out, "fedcat_deltas_total", "counter", "Deltas received, by result.");
    fc_buf_format(out, "fedcat_deltas_total{result=\"taken\"} %" PRIu64 "\n", core->deltas_in);
    fc_buf_format(out, "fedcat_deltas_total{result=\"duplicate\"} %" PRIu64 "\n",
                  core->deltas_duplicate);
    fc_buf_format(out, "fedcat_deltas_total{result=\"refused\"} %" PRIu64 "\n",
                  core->deltas_refused);
    fc_metric(out, "fedcat_links", "gauge", "Open transport connections.", status->links);
    fc_metric(out, "fedcat_handshakes_total", "counter", "Handshakes that succeeded.",
              status->handshakes);
    fc_metric(out, "fedcat_refused_handshakes_total", "counter",
              "Handshakes refused because the peer is not trusted.", status->refused);
    fc_metric(out, "fedcat_received_bytes_total", "counter", "Bytes received from peers.",
              status->bytes_in);
    fc_metric(out, "fedcat_sent_bytes_total", "counter", "Bytes sent to peers.", status->bytes_out);
    fc_metric(out, "fedcat_unanswered_hosts", "gauge",
              "Peer host names for which no name server responds.", status->unanswered);
    fc_metric(out, "fedcat_clock_doubtful", "gauge",
              "1 while peers' signatures contradict this node's clock.",
              status->clock.view != FC_CLOCK_GOOD);
    fc_metric(out, "fedcat_held_back_feeds", "gauge",
              "Feeds that other nodes hold back because their latest head is dated in the future.",
              status->held_back.feeds);
    fc_metric(out, "fedcat_differing_checkpoints", "gauge",
              "Nodes whose checkpoints differ from this node's state.", status->witness_count);
}

static void verdict_metrics(struct fc_buf *out, const struct fc_verdict_counts *counts)
{
    fc_metric_family(out, "fedcat_verdict_entries", "gauge",
                     "Entries by their verdict under the federation's rules; all 0 without rules.");
    for (enum fc_verdict verdict = FC_VERDICT_YES; verdict <= FC_VERDICT_PENDING; verdict++)
        fc_buf_format(out, "fedcat_verdict_entries{conforms=\"%s\"} %" PRIu64 "\n",
                      fc_verdict_name(verdict), counts->entries[verdict]);
}

static void count_problem(void *ctx, const struct fc_key_problem *problem)
{
    ((uint64_t *)ctx)[problem->reason]++;
}

static void key_metrics(struct fc_buf *out, const struct fc_home *home, struct fc_replica *replica)
{
    uint64_t counts[FC_KEY_REASON_COUNT] = {0};
    if (fc_key_problems_each(home, replica, count_problem, counts) != FC_OK)
        return;
    fc_metric_family(out, "fedcat_unusable_keys", "gauge",
                     "Feed keys that the node cannot sign with.");
    for (int i = FC_KEY_REASON_NONE + 1; i < FC_KEY_REASON_COUNT; i++)
        fc_buf_format(out, "fedcat_unusable_keys{reason=\"%s\"} %" PRIu64 "\n",
                      fc_key_reason_name((enum fc_key_reason)i), counts[i]);
}

static void http_metrics(struct fc_buf *out, const struct fc_http_stats *stats)
{
    fc_metric_family(out, "fedcat_http_responses_total", "counter",
                     "HTTP responses, by status class.");
    for (int i = 2; i < 6; i++)
        fc_buf_format(out, "fedcat_http_responses_total{class=\"%dxx\"} %" PRIu64 "\n", i,
                      stats->answers[i]);
    fc_metric(out, "fedcat_http_aborted_requests_total", "counter",
              "HTTP requests whose connection closed before the response.", stats->answers[0]);
    fc_metric(out, "fedcat_http_connections", "gauge", "Open HTTP connections.",
              stats->connections);
    fc_metric(out, "fedcat_http_waiting_requests", "gauge", "HTTP requests waiting for changes.",
              stats->waiting);
    fc_metric(out, "fedcat_http_throttled_requests_total", "counter",
              "HTTP requests rejected or delayed by the rate limit per IP address.",
              stats->throttled);
    fc_metric(out, "fedcat_http_sent_bytes_total", "counter", "Bytes sent in HTTP response bodies.",
              stats->bytes_out);
    time_metric(out, "fedcat_tls_certificate_end_timestamp_seconds",
                "Expiry time of the TLS certificate in use; 0 without TLS.", stats->tls_end_ms);
}

/* What process_* is by convention, from the kernel. */
static void process_metrics(struct fc_buf *out, uint64_t started_ms)
{
    unsigned long long size, resident;
    time_metric(out, "process_start_time_seconds", "When this process started.", started_ms);
    FILE *file = fopen("/proc/self/statm", "re");
    if (file && fscanf(file, "%llu %llu", &size, &resident) == 2) {
        fc_metric(out, "process_resident_memory_bytes", "gauge",
                  "Resident memory in bytes, including mapped pages of the store.",
                  resident * (uint64_t)sysconf(_SC_PAGESIZE));
    }
    if (file)
        fclose(file);
}

static void condition_metrics(struct fc_buf *out, struct fc_http_call *call,
                              struct fc_replica *replica, const struct fc_node_status *status)
{
    struct fc_conditions conditions = {0};
    collect_conditions(call, replica, status, &conditions);
    fc_conditions_metrics(&conditions, out);
    fc_metric(out, "fedcat_restored_catching_up", "gauge",
              "1 while a restored node has not caught up, or has not replaced its keys.",
              conditions.of[FC_CONDITION_RESTORE_INCOMPLETE].count > 0);
    fc_metric(out, "fedcat_config_reload_failed", "gauge",
              "1 from a reload that was refused until one succeeds.",
              conditions.of[FC_CONDITION_CONFIG_RELOAD_FAILED].count > 0);
    time_metric(out, "fedcat_backup_timestamp_seconds",
                "When the last backup was made; 0 if none is recorded.",
                fc_last_backup_ms(fc_http_home(call)));
    fc_conditions_finish(&conditions);
}

static void then_metrics(struct fc_http_call *call, const struct fc_service *node)
{
    struct fc_node_status status;
    struct fc_http_stats stats;
    struct fc_buf out = {0};
    struct fc_replica *replica;
    if (!read_status(call, node, &status) || !(replica = fc_http_replica(call))) {
        return;
    }
    fc_http_stats_of(call, &stats);
    catalogue_metrics(&out, &status);
    fc_metric(&out, "fedcat_feed_rollbacks_total", "counter",
              "Times that a key replacement or a freeze made this node give up versions of a feed.",
              status.core.rollbacks);
    fc_metric(&out, "fedcat_new_own_nodes_total", "counter",
              "Nodes that appeared in the name of the operator or of a hosted participant.",
              status.new_nodes);
    fc_metric(&out, "fedcat_index_ready", "gauge",
              "1 if the search index is usable, 0 while it is built and searches are refused.",
              status.index_ready);
    fc_metric(&out, "fedcat_indexed_entries", "gauge", "Entries indexed so far.", status.indexed);
    fc_metric(&out, "fedcat_index_waiting_entries", "gauge",
              "Entries not yet merged into the index, which searches scan one by one.",
              fc_replica_index_waiting(replica));
    uint64_t blocked = 0;
    (void)fc_blocked_entries(replica, fc_http_home(call), &blocked);
    fc_metric(&out, "fedcat_blocked_entries", "gauge",
              "Entries of participants hosted on this node whose keys the governors have blocked.",
              blocked);
    verdict_metrics(&out, &status.health.verdicts);
    network_metrics(&out, &status);
    key_metrics(&out, fc_http_home(call), replica);
    fc_findings_metrics(fc_http_home(call), replica, fc_clock_wall_ms(), &out);
    condition_metrics(&out, call, replica, &status);
    http_metrics(&out, &stats);
    fc_pending_summary_metrics(fc_http_home(call), &out);
    fc_api_source_metrics(fc_http_home(call), &out);
    fc_erasure_metrics(fc_http_home(call), fc_clock_wall_ms(), &out);
    fc_sparql_status_metrics(fc_http_home(call), &out);
    process_metrics(&out, status.started_ms);
    fc_http_reply(call, 200, "text/plain; version=0.0.4; charset=utf-8", &out);
}

static void get_metrics(struct fc_http_call *call)
{
    fc_http_look(call, then_metrics);
}

/* -- what there is ----------------------------------------------------------------------------- */

/* The description, with the paths in it below the server's root. */
static void get_openapi(struct fc_http_call *call)
{
    static const char server[] = "\"url\": \"";
    struct fc_span text = fc_openapi();
    const char *root = fc_http_root(call);
    const uint8_t *at = memmem(text.data, text.len, server, sizeof server - 1);
    size_t before = at ? (size_t)(at - text.data) + sizeof server - 1 : 0;
    struct fc_buf body = {0};
    char tag[33];
    fc_buf_append(&body, text.data, before);
    fc_buf_append(&body, root, strlen(root));
    fc_buf_append(&body, text.data + before, text.len - before);
    fc_hex(fc_hash("fedcat.asset.1", fc_buf_span(&body)).b, 16, tag);
    fc_http_etag(call, tag);
    fc_http_reply(call, 200, "application/json", &body);
}

static void get_index(struct fc_http_call *call)
{
    static const char *const names[] = {
        "entries", "participants", "search", "changes",      "charter", "records",     "nodes",
        "status",  "peers",        "deltas", "applications", "sources", "openapi.json"};
    char path[FC_HTTP_BASE_BYTES + 64];
    struct fc_json *json = fc_json_create();
    fc_json_object(json, NULL);
    fc_json_text(json, "program", "fedcat");
    fc_json_text(json, "version", FEDCAT_VERSION);
    fc_json_object(json, "links");
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        snprintf(path, sizeof path, "%s/v1/%s", fc_http_root(call), names[i]);
        fc_json_text(json, names[i], path);
    }
    fc_json_end(json);
    fc_json_end(json);
    fc_http_reply_json(call, 200, json);
}

static const struct fc_http_route routes[] = {
    {FC_HTTP_GET, "/healthz", get_health, 0, FC_HTTP_OPEN},
    {FC_HTTP_GET, "/readyz", get_ready, 0, FC_HTTP_OPEN},
    {FC_HTTP_GET, "/metrics", get_metrics, 0, FC_HTTP_MONITORING},
    {FC_HTTP_GET, "/v1", get_index, 0, 0},
    {FC_HTTP_GET, "/v1/status", get_status, 0, FC_HTTP_MONITORING},
    {FC_HTTP_GET, "/v1/peers", get_peers, 0, 0},
    {FC_HTTP_GET, "/v1/openapi.json", get_openapi, 0, FC_HTTP_MONITORING},
};
const struct fc_http_group fc_api_v1_node = {"node", routes, sizeof routes / sizeof routes[0]};
