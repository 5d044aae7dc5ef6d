#include "node/daemon/tasks/alerts.h"

#include <inttypes.h>
#include <stdlib.h>

#include "node/control/render/record_text.h"
#include "node/state/home/author.h"
#include "node/state/home/feed_owners.h"
#include "node/state/home/key_problems.h"
#include "node/state/home/key_set.h"
#include "node/state/home/lapsed_decisions.h"
#include "node/state/home/revocation.h"
#include "store/core/ledger/recent.h"
#include "store/util/os/address_space.h"
#include "store/util/os/file.h"
#include "store/util/sorted_set.h"

enum { RUN_US = 1000 * 1000, BEHIND_RECHECK_US = 60 * RUN_US, FREED_BYTES_MIN = 1024 * 1024 };

/* Disk space available to the node; 0 if unknown. */
static uint64_t free_bytes(const struct fc_alerts *alerts)
{
    char *path = fc_home_path(alerts->service->home, "store");
    uint64_t bytes = path ? fc_file_free_bytes(path) : 0;
    free(path);
    return bytes;
}

void fc_alerts_store_failed(struct fc_alerts *alerts, enum fc_err err)
{
    if (alerts->service->store_fault == FC_OK) {
        fc_log_say(alerts->log, FC_LOG_ERROR, "cannot write to the store: %s%s",
                   fc_address_space_err_text(err),
                   err == FC_E_FULL ? "; reads continue and writes will be retried" : "");
    }
    alerts->service->store_fault = err;
    alerts->free_bytes = free_bytes(alerts);
}

void fc_alerts_store_recovered(struct fc_alerts *alerts)
{
    if (alerts->service->store_fault != FC_OK)
        fc_log_say(alerts->log, FC_LOG_INFO, "the store is writable again");
    alerts->service->store_fault = FC_OK;
}

static void check_name_servers(struct fc_alerts *alerts)
{
    char host[FC_TRANSPORT_HOST_BYTES] = "";
    uint32_t count = fc_transport_unanswered(alerts->service->transport, host);
    if (count > 0 && !alerts->dns_failing) {
        fc_log_say(alerts->log, FC_LOG_WARNING,
                   "no name server responds to the lookup of %s%s: cannot dial peers by name; "
                   "check /etc/resolv.conf",
                   host, count > 1 ? " and others" : "");
    } else if (count == 0 && alerts->dns_failing) {
        fc_log_say(alerts->log, FC_LOG_INFO, "name servers are responding again");
    }
    alerts->dns_failing = count > 0;
}

static void warn_behind(void *ctx, const struct fc_feed_behind *feed)
{
    struct fc_alerts *alerts = ctx;
    char stored[FC_VERSION_TEXT_BYTES], last_signed[FC_VERSION_TEXT_BYTES];
    const struct fc_ledger *ledger = fc_replica_ledger(alerts->service->replica);
    fc_log_say(alerts->log, FC_LOG_WARNING,
               "cannot sign for %.8s%s: its feed is at version %s here, but its key has signed %s; "
               "waiting for peers to send the rest. If none has it, run fedcat repair",
               fc_hex_of(&feed->participant),
               fc_name_suffix(fc_record_name(ledger, &feed->participant)).text,
               fc_version_text(feed->stored, stored),
               fc_version_text(feed->last_signed, last_signed));
    alerts->behind = true;
}

/* Warns about feeds that are behind their keys. Only a repair or a restore of the store can cause
 * that, so the checks stop for good once no feed is behind. */
static void check_own_feeds(struct fc_alerts *alerts, uint64_t now_us)
{
    const struct fc_service *service = alerts->service;
    bool was_behind = alerts->behind;
    if (now_us < alerts->behind_next_us)
        return;
    alerts->behind = false;
    enum fc_err err = fc_author_each_behind(service->home, service->replica, warn_behind, alerts);
    if (err == FC_OK && was_behind && !alerts->behind)
        fc_log_say(alerts->log, FC_LOG_INFO, "all feeds of this node can be signed again");
    alerts->behind_next_us =
        err == FC_OK && !alerts->behind ? UINT64_MAX : now_us + BEHIND_RECHECK_US;
}

/* Fills `*hub` with the configured hub number `index`, and returns whether it is unusable because
 * the governors have revoked it. */
static bool is_revoked_hub(const struct fc_service *service, size_t index, struct fc_named_hub *hub)
{
    fc_core_hub_at(service->core, index, hub);
    /* The states after FC_NAMED_HUB_SELF are those in which the configured name leads to no usable
     * node. */
    return hub->state > FC_NAMED_HUB_SELF &&
           fc_revocation_matches_hub(fc_replica_ledger(service->replica), hub->name);
}

static void check_named_hubs(struct fc_alerts *alerts)
{
    static_assert(2 * FC_VIEW_NAMED_MAX <= 32, "revoked_hubs has a bit for each row");
    uint32_t revoked = 0;
    for (size_t i = 0; i < fc_core_hub_count(alerts->service->core); i++) {
        struct fc_named_hub hub;
        if (!is_revoked_hub(alerts->service, i, &hub))
            continue;
        revoked |= 1u << i;
        if (!(alerts->revoked_hubs & (1u << i))) {
            fc_log_say(alerts->log, FC_LOG_WARNING,
                       "hubs: \"%s\": revoked by the governors; remove it from hubs in fedcat.yaml",
                       hub.name);
        }
    }
    if (revoked != 0)
        fc_board_post(alerts->log->board, FC_CONDITION_SETTING_UNUSABLE, "hubs",
                      "hubs names a member that the governors have revoked");
    else if (alerts->revoked_hubs != 0)
        fc_board_withdraw(alerts->log->board, FC_CONDITION_SETTING_UNUSABLE, "hubs");
    alerts->revoked_hubs = revoked;
}

void fc_alerts_revocation(struct fc_alerts *alerts)
{
    const struct fc_service *service = alerts->service;
    bool revoked =
        fc_revocation_of_node(fc_replica_ledger(service->replica), &service->node_key) != nullptr;
    if (revoked && !alerts->revoked)
        fc_log_say(alerts->log, FC_LOG_WARNING, FC_REVOKED_TEXT ": " FC_REVOKED_REMEDY);
    else if (!revoked && alerts->revoked)
        fc_log_say(alerts->log, FC_LOG_INFO, "this node's operator is no longer revoked");
    alerts->revoked = revoked;
}

static void check_lapsed(struct fc_alerts *alerts)
{
    const struct fc_service *service = alerts->service;
    uint64_t lapsed = fc_lapsed_count(service->home, fc_replica_ledger(service->replica));
    if (lapsed > alerts->lapsed) {
        fc_log_say(alerts->log, FC_LOG_WARNING,
                   "%" PRIu64 " decision%s of the governors lapsed in a charter rotation; "
                   "governors run fedcat review to sign again or dismiss",
                   lapsed, lapsed == 1 ? "" : "s");
    } else if (lapsed == 0 && alerts->lapsed > 0) {
        fc_log_say(alerts->log, FC_LOG_INFO, "no lapsed decision is left");
    }
    alerts->lapsed = lapsed;
}

static bool was_member(const struct fc_alerts *alerts, const struct fc_key *key)
{
    return fc_sorted_set_has(&alerts->nodes, key, sizeof *key);
}

/* Warns of a new node if it belongs to the operator or to a participant whose feed key is here.
 * Loads `feed_keys` on first use. */
static void report_node(struct fc_alerts *alerts, const struct fc_node *node,
                        struct fc_key_set *feed_keys)
{
    struct fc_service *service = alerts->service;
    struct fc_participant owner;
    if (!feed_keys->list && fc_key_set_load(service->home, FC_KEY_FEED, feed_keys) != FC_OK)
        return;
    const struct fc_ledger *ledger = fc_replica_ledger(service->replica);
    if (fc_ledger_participant(ledger, &node->participant, &owner) != FC_OK)
        return;
    const struct fc_certificate *certificate = &owner.certificate->certificate;
    if (!fc_hash_eq(&owner.id, &service->operator_id) &&
        !fc_key_set_find(feed_keys, &certificate->feed_key))
        return;

    service->new_nodes++;
    /* The struct fc_error serves only as a text buffer. */
    struct fc_error detail;
    (void)fc_error_set(&detail, FC_OK, "node %s of %.*s", fc_hex_of(&node->key),
                       (int)certificate->name.len, (const char *)certificate->name.data);
    fc_board_post_event(alerts->log->board, FC_CONDITION_NEW_OWN_NODE, detail.text, detail.text);
    fc_log_say(alerts->log, FC_LOG_WARNING,
               "%.*s has a new node, %s: if you did not add it, the feed key was stolen",
               (int)certificate->name.len, (const char *)certificate->name.data,
               fc_hex_of(&node->key));
}

/* Rebuilds `alerts->nodes` from the ledger. With `should_report`, each node that was not in the old
 * set goes to report_node. */
static void check_all_nodes(struct fc_alerts *alerts, bool should_report,
                            struct fc_key_set *feed_keys)
{
    const struct fc_ledger *ledger = fc_replica_ledger(alerts->service->replica);
    struct fc_buf now = {};
    for (size_t i = 0; i < fc_ledger_node_count(ledger); i++) {
        struct fc_node node;
        fc_ledger_node_at(ledger, i, &node);
        fc_buf_append(&now, &node.key, sizeof node.key);
        if (should_report && !was_member(alerts, &node.key))
            report_node(alerts, &node, feed_keys);
    }
    fc_buf_finish(&alerts->nodes);
    alerts->nodes = now;
}

/* Adds one participant's nodes to `alerts->nodes`. With `should_report`, each node that is new to
 * the set goes to report_node. */
static void check_nodes_of(struct fc_alerts *alerts, const struct fc_hash *participant,
                           bool should_report, struct fc_key_set *feed_keys)
{
    const struct fc_ledger *ledger = fc_replica_ledger(alerts->service->replica);
    for (size_t i = 0; i < fc_ledger_participant_node_count(ledger, participant); i++) {
        struct fc_node node;
        fc_ledger_participant_node_at(ledger, participant, i, &node);
        if (fc_sorted_set_add(&alerts->nodes, &node.key, sizeof node.key) && should_report)
            report_node(alerts, &node, feed_keys);
    }
}

/* Reports nodes that have joined since the last check. Until this node is a member itself, it is
 * only learning who else is, and reports none. */
static void check_new_nodes(struct fc_alerts *alerts)
{
    const struct fc_ledger *ledger = fc_replica_ledger(alerts->service->replica);
    const bool should_report = was_member(alerts, &alerts->service->node_key);
    struct fc_key_set feed_keys = {};
    struct fc_ledger_updates updates;
    const bool is_listed = fc_ledger_updates_since(ledger, &alerts->seen, &updates);
    for (size_t i = 0; i < updates.count; i++)
        check_nodes_of(alerts, &updates.list[i].participant, should_report, &feed_keys);
    /* Check all nodes if the ledger cannot list what has changed, or if the counts differ, which
     * means that a node has left. */
    if (!is_listed || alerts->nodes.len != fc_ledger_node_count(ledger) * sizeof(struct fc_key))
        check_all_nodes(alerts, should_report, &feed_keys);
    free(feed_keys.list);
    if (alerts->nodes.failed)
        fc_buf_finish(&alerts->nodes);
}

static void check_rollbacks(struct fc_alerts *alerts)
{
    struct fc_core_status status;
    fc_core_get_status(alerts->service->core, &status);
    if (status.rollbacks > alerts->rollbacks)
        fc_board_post_event(alerts->log->board, FC_CONDITION_FEED_ROLLED_BACK, "",
                            "look for \"rolled back\" in the log");
    alerts->rollbacks = status.rollbacks;
}

void fc_alerts_finish(struct fc_alerts *alerts)
{
    fc_buf_finish(&alerts->nodes);
}

bool fc_alerts_run(struct fc_alerts *alerts, uint64_t now_us)
{
    if (now_us < alerts->next_us)
        return false;
    alerts->next_us = now_us + RUN_US;
    fc_alerts_revocation(alerts);
    check_named_hubs(alerts);
    check_lapsed(alerts);
    check_new_nodes(alerts);
    check_rollbacks(alerts);
    check_name_servers(alerts);
    check_own_feeds(alerts, now_us);
    return alerts->service->store_fault == FC_E_FULL &&
           free_bytes(alerts) >= alerts->free_bytes + FREED_BYTES_MIN;
}
