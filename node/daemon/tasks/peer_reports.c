#include "node/daemon/tasks/peer_reports.h"

#include <stdlib.h>

#include "net/exchange/forks.h"
#include "node/control/render/record_text.h"
#include "node/os/clock.h"
#include "node/state/home/key_set.h"
#include "store/util/date.h"
#include "store/util/sorted_set.h"

enum {
    RUN_US = 1000 * 1000,
    /* So many replaced links within that time suggest a clone. */
    REPLACED_LINKS = 3,
    REPLACED_WITHIN_US = 10 * 60 * 1000 * 1000,
};

void fc_peer_reports_finish(struct fc_peer_reports *reports)
{
    fc_buf_finish(&reports->future_feeds);
    fc_buf_finish(&reports->forked_feeds);
}

static void check_reachability(struct fc_peer_reports *reports, uint64_t checkpoint_ms,
                               uint64_t now_us)
{
    struct fc_service *service = reports->service;
    const enum fc_reachable before = service->reachable;
    service->reachable = fc_reachability_check(&reports->reachability, service->core, checkpoint_ms,
                                               now_us, fc_clock_wall_ms());
    if (service->reachable == before)
        return;
    if (service->reachable == FC_REACHABLE_NO)
        fc_log_condition(reports->log, FC_LOG_WARNING, FC_CONDITION_NOT_REACHABLE, "",
                         "no peer has connected to %s for an hour",
                         service->announced_count > 0 ? service->announced[0] : "this node");
    else
        fc_board_withdraw(reports->log->board, FC_CONDITION_NOT_REACHABLE, nullptr);
}

static void check_replaced_links(struct fc_peer_reports *reports, uint64_t now_us)
{
    struct fc_core_status status;
    fc_core_get_status(reports->service->core, &status);
    const bool is_frequent = status.replaced_links - reports->replaced_links >= REPLACED_LINKS;
    if (is_frequent)
        fc_board_post_event(reports->log->board, FC_CONDITION_NODE_CLONED, "links",
                            "peers keep closing this node's links, because another machine "
                            "connects with the same node key");
    if (is_frequent || now_us - reports->counted_since_us >= REPLACED_WITHIN_US) {
        reports->replaced_links = status.replaced_links;
        reports->counted_since_us = now_us;
    }
}

/* Collects the feeds that have a condition now. */
struct feed_scan {
    const struct fc_peer_reports *reports;
    const struct fc_buf *before;
    struct fc_buf feeds;
};

/* Returns whether the feed is new since the last scan. */
static bool add_feed(struct feed_scan *scan, const struct fc_hash *id)
{
    return fc_sorted_set_add(&scan->feeds, id, sizeof *id) &&
           !fc_sorted_set_has(scan->before, id, sizeof *id);
}

/* Withdraws the condition for the feeds that no longer have it, and updates `known`. */
static void finish_scan(struct feed_scan *scan, enum fc_condition condition, struct fc_buf *known)
{
    for (size_t at = 0; at < known->len; at += sizeof(struct fc_hash)) {
        const struct fc_hash *id = (const void *)(known->data + at);
        if (!fc_sorted_set_has(&scan->feeds, id, sizeof *id))
            fc_board_withdraw(scan->reports->log->board, condition, fc_hex_of(id));
    }
    fc_buf_finish(known);
    *known = scan->feeds;
}

static void report_future_head(void *ctx, const struct fc_head *head)
{
    struct feed_scan *scan = ctx;
    const struct fc_peer_reports *reports = scan->reports;
    const struct fc_hash *id = &head->participant;
    const struct fc_ledger *ledger = fc_replica_ledger(reports->service->replica);
    char date[FC_DATE_TEXT_BYTES], version[FC_VERSION_TEXT_BYTES];
    if (add_feed(scan, id))
        fc_log_condition(reports->log, FC_LOG_INFO, FC_CONDITION_FUTURE_VERSION, fc_hex_of(id),
                         "version %s of feed %.8s%s is dated %s, and waits for that time",
                         fc_version_text(head->version, version), fc_hex_of(id),
                         fc_name_suffix(fc_record_name(ledger, id)).text,
                         fc_date_text(head->time_ms, date));
}

static bool has_feed_key(const struct fc_service *service, const struct fc_hash *participant)
{
    struct fc_key_set keys = {};
    struct fc_participant owner;
    const bool has_key =
        fc_ledger_participant(fc_replica_ledger(service->replica), participant, &owner) == FC_OK &&
        fc_key_set_load(service->home, FC_KEY_FEED, &keys) == FC_OK &&
        fc_key_set_find(&keys, &owner.certificate->certificate.feed_key);
    free(keys.list);
    return has_key;
}

static void report_fork(void *ctx, const struct fc_hash *id)
{
    struct feed_scan *scan = ctx;
    const struct fc_peer_reports *reports = scan->reports;
    const struct fc_ledger *ledger = fc_replica_ledger(reports->service->replica);
    if (add_feed(scan, id) && has_feed_key(reports->service, id))
        fc_log_condition(reports->log, FC_LOG_WARNING, FC_CONDITION_FEED_FORKED, fc_hex_of(id),
                         "feed %.8s%s has forked: a peer has versions that this node has forgotten",
                         fc_hex_of(id), fc_name_suffix(fc_record_name(ledger, id)).text);
}

static void check_feeds(struct fc_peer_reports *reports)
{
    struct feed_scan future = {.reports = reports, .before = &reports->future_feeds};
    fc_core_future_heads(reports->service->core, report_future_head, &future);
    finish_scan(&future, FC_CONDITION_FUTURE_VERSION, &reports->future_feeds);

    struct feed_scan forked = {.reports = reports, .before = &reports->forked_feeds};
    fc_forks_each(reports->service->core, report_fork, &forked);
    finish_scan(&forked, FC_CONDITION_FEED_FORKED, &reports->forked_feeds);
}

void fc_peer_reports_run(struct fc_peer_reports *reports, uint64_t checkpoint_ms, uint64_t now_us)
{
    if (now_us < reports->next_us)
        return;
    reports->next_us = now_us + RUN_US;
    check_reachability(reports, checkpoint_ms, now_us);
    check_replaced_links(reports, now_us);
    check_feeds(reports);
}
