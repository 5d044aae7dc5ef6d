/* A node's status in words, and as JSON. */
#include "node/control/render/record_text.h"
#include "node/control/render/show.h"
#include "node/control/reports/status.h"
#include <string.h>

/* Revoked nodes may still be connected to each other, so a few peers prove nothing. */
bool fc_node_is_refused(const struct fc_node_status *status)
{
    return status->health.membership == FC_MEMBERSHIP_MEMBER && status->core.refusing > 0 &&
           status->core.refusing >= status->core.open;
}

/* The answer to "in sync?": yes, no, alone, or stopped. */
const char *fc_node_sync(const struct fc_node_status *status)
{
    if (!status->running) {
        return "not running";
    }
    if (status->health.membership == FC_MEMBERSHIP_REVOKED || status->health.left ||
        (status->health.membership == FC_MEMBERSHIP_NONE && status->core.open > 0)) {
        return "not a member";
    }
    if (status->core.open == 0) {
        return "no peers";
    }
    /* A refusal may come from a peer that has not heard of the admission yet. It does not disprove
     * membership, but the node may be missing what that peer has. */
    if (status->core.loading > 0 || status->core.in_sync_with == 0 || status->health.restored ||
        status->core.feeds_waiting > 0 ||
        fc_node_is_refused(status)) {
        return "catching up";
    }
    return "in sync";
}

const char *fc_node_sync_in_full(const struct fc_node_status *status)
{
    const char *word = fc_node_sync(status);
    if (strcmp(word, "catching up") != 0)
        return word;
    if (status->core.feeds_waiting > 0)
        return "behind: no room";
    const bool awaits_date = status->core.current_with > 0 && fc_node_is_ready(status);
    return awaits_date ? "behind: future date" : word;
}

static const char *clock_name(enum fc_clock_view view)
{
    switch (view) {
    case FC_CLOCK_GOOD:
        return "good";
    case FC_CLOCK_AHEAD:
        return "ahead";
    case FC_CLOCK_BEHIND:
        return "behind";
    }
    return "?";
}

const char *fc_node_why_unready(const struct fc_node_status *status)
{
    const struct fc_core_status *core = &status->core;
    if (!status->running)
        return "not running";
    if (status->health.left)
        return "left the federation";
    if (status->health.membership == FC_MEMBERSHIP_REVOKED)
        return "revoked";
    if (status->health.restored)
        return "restored, not caught up";
    if (status->health.membership == FC_MEMBERSHIP_NONE)
        return "not admitted";
    if (fc_node_is_refused(status))
        return "refused by peers";
    const bool has_all_that_fits = core->in_sync_with > 0 || core->current_with > 0;
    if (core->loading > 0 || (core->open > 0 && !has_all_that_fits))
        return "catching up";
    if (core->open == 0 && core->synced_ms == 0 && status->health.expects_peers)
        return "never in sync";
    if (!status->index_ready)
        return "building the search index";
    return status->health.is_assembling ? "assembling offers" : NULL;
}

bool fc_node_is_ready(const struct fc_node_status *status)
{
    return !fc_node_why_unready(status);
}

static const char *witness_name(enum fc_witness_view view)
{
    switch (view) {
    case FC_WITNESS_BEHIND:
        return "behind";
    case FC_WITNESS_OTHER:
        return "another catalogue";
    case FC_WITNESS_WITHHELD:
        return "fewer feeds";
    }
    return "?";
}

static void audit_json(struct fc_json *json, const struct fc_node_status *status)
{
    const struct fc_core_audit *audit = &status->core.audit;
    fc_json_uint(json, "audits", audit->count);
    fc_json_uint(json, "audits_lacking", audit->found);
    fc_json_uint(json, "records_fetched", audit->fetched);
    fc_json_time(json, "audited", audit->last_ms);
    fc_show_id_json(json, "audited_with", audit->last_ms ? audit->peer.b : NULL);
    fc_json_uint(json, "audit_lacking", audit->lacking);
    fc_json_uint(json, "audit_ahead", audit->ahead);
    fc_json_uint(json, "checkpoints_agreeing", status->core.witnessed);
    fc_json_time(json, "checkpoint_agreed", status->core.witnessed_ms);
    fc_json_array(json, "checkpoints_differing");
    for (uint32_t i = 0; i < status->witness_count; i++) {
        const struct fc_status_witness *witness = &status->witnesses[i];
        fc_json_object(json, NULL);
        fc_json_key(json, "node_key", &witness->about.node_key);
        fc_json_span(json, "name", witness->name);
        fc_json_text(json, "view", witness_name(witness->about.view));
        fc_json_time(json, "since", witness->about.since_ms);
        fc_json_time(json, "time", witness->about.time_ms);
        fc_json_time(json, "as_of", witness->about.as_of_ms);
        fc_json_uint(json, "feeds", witness->about.feeds);
        fc_json_end(json);
    }
    fc_json_end(json);
}

static void certificates_json(struct fc_json *json, const struct fc_node_status *status)
{
    fc_json_time(json, "certificate_ends", status->certificate_ms);
    fc_json_uint(json, "certificates_ending_count", status->ending_total);
    fc_json_array(json, "certificates_ending");
    for (uint32_t i = 0; i < status->ending_count; i++) {
        const struct fc_status_ending *ending = &status->endings[i];
        fc_json_object(json, NULL);
        fc_json_hash(json, "participant", &ending->participant);
        fc_json_span(json, "name", ending->name);
        fc_json_time(json, "until", ending->until_ms);
        fc_json_end(json);
    }
    fc_json_end(json);
}

void fc_node_status_json(struct fc_json *json, const struct fc_node_status *status)
{
    fc_json_span(json, "program", status->version);
    fc_json_bool(json, "running", status->running);
    fc_json_text(json, "sync", fc_node_sync(status));
    fc_json_bool(json, "ready", fc_node_is_ready(status));
    fc_json_bool(json, "restored", status->health.restored);
    fc_json_hash(json, "federation", &status->federation);
    fc_json_span(json, "charter", status->charter_name);
    fc_json_uint(json, "charter_version", status->charter_version);
    fc_json_bool(json, "disputed", status->disputed);
    fc_json_uint(json, "lapsed", status->health.lapsed);
    fc_json_key(json, "node_key", &status->node_key);
    fc_show_id_json(json, "operator",
                    fc_hash_is_zero(&status->operator_id) ? NULL : status->operator_id.b);
    fc_json_time(json, "started", status->started_ms);
    fc_json_time(json, "now", status->now_ms);
    fc_json_hash(json, "digest", &status->digest.hash);
    fc_json_uint(json, "feeds", status->digest.feeds);
    fc_json_uint(json, "entries", status->digest.entries);
    fc_json_uint(json, "bytes", status->digest.bytes);
    fc_json_uint(json, "participants", status->participants);
    fc_json_uint(json, "contested", status->contested);
    fc_json_uint(json, "contents_missing", status->missing);
    fc_json_time(json, "newest_signed", status->newest_ms);
    fc_json_uint(json, "peers_open", status->core.open);
    fc_json_uint(json, "peers_dialling", status->core.dialling);
    fc_json_uint(json, "peers_in_sync", status->core.in_sync_with);
    fc_json_time(json, "synced", status->core.synced_ms);
    fc_json_uint(json, "feeds_loading", status->core.loading);
    fc_json_uint(json, "feeds_without_room", status->core.feeds_waiting);
    fc_json_uint(json, "deltas_in", status->core.deltas_in);
    fc_json_uint(json, "deltas_duplicate", status->core.deltas_duplicate);
    fc_json_uint(json, "deltas_refused", status->core.deltas_refused);
    fc_json_uint(json, "handshakes", status->handshakes);
    fc_json_uint(json, "handshakes_refused", status->refused);
    fc_json_uint(json, "bytes_in", status->bytes_in);
    fc_json_uint(json, "bytes_out", status->bytes_out);
    fc_json_uint(json, "store_bytes", status->used_bytes);
    fc_json_uint(json, "map_bytes", status->map_bytes);
    fc_json_uint(json, "arrivals", status->arrivals);
    fc_json_text(json, "search_index", status->index_ready ? "ready" : "being made");
    fc_json_uint(json, "entries_indexed", status->indexed);
    if (!fc_hash_is_zero(&status->health.verdicts.rules)) {
        fc_json_object(json, "validation");
        fc_verdict_counts_json(json, &status->health.verdicts);
        fc_json_end(json);
    }
    fc_json_text(json, "clock", clock_name(status->clock.view));
    fc_show_span_json(json, "store_fault", status->store_fault);
    fc_json_uint(json, "hosts_unanswered", status->unanswered);
    fc_json_uint(json, "feeds_held_back", status->held_back.feeds);
    fc_json_time(json, "held_back_until", status->held_back.until_ms);
    audit_json(json, status);
    certificates_json(json, status);
}

void fc_node_status_details_json(struct fc_json *json, const struct fc_node_status *status)
{
    char version[FC_VERSION_TEXT_BYTES];
    fc_json_object(json, FC_ANSWER_DETAILS);
    fc_json_text(json, "sync", fc_node_sync_in_full(status));
    fc_json_uint(json, "membership", status->health.membership);
    fc_json_bool(json, "left", status->health.left);
    fc_json_bool(json, "refused", fc_node_is_refused(status));
    fc_json_bool(json, "expects_peers", status->health.expects_peers);
    fc_json_uint(json, "started_ms", status->started_ms);
    fc_json_uint(json, "now_ms", status->now_ms);
    fc_json_time(json, "peers_time", status->clock.others_ms);
    fc_json_hash(json, "held_back_feed", &status->held_back.participant);
    fc_json_text(json, "held_back_version", fc_version_text(status->held_back.version, version));
    fc_json_span(json, "unanswered_host", status->unanswered_host);
    fc_json_span(json, "audited_with", status->audit_name);
    fc_json_array(json, "own_feeds"); /* for each of "checkpoints_differing" */
    for (uint32_t i = 0; i < status->witness_count; i++)
        fc_json_uint(json, NULL, status->witnesses[i].about.own_feeds);
    fc_json_end(json);
    fc_json_end(json);
}
