#include "node/daemon/tasks/governance_watch.h"

#include <inttypes.h>
#include <stdlib.h>

#include "node/control/oversight/findings.h"
#include "node/control/rpc/health.h"
#include "node/control/rpc/signing.h"
#include "node/state/home/feed_owners.h"
#include "node/state/home/key_problems.h"
#include "node/state/home/key_set.h"
#include "node/state/home/marks.h"
#include "node/state/home/node_operator.h"
#include "store/core/ledger/pins.h"
#include "store/core/local/imposed_keys.h"
#include "store/core/local/settling.h"
#include "store/util/sorted.h"

enum {
    RUN_US = 250 * 1000,
    /* The findings are checked at least this often, because they also depend on checkpoints and on
     * the time. */
    REPORT_US = 60 * 1000 * 1000,
    WRITE_BYTES = 16 * 1024 * 1024,
};

void fc_governance_watch_finish(struct fc_governance_watch *watch)
{
    fc_buf_finish(&watch->logged);
}

/* Pins the charters that have gone undisputed for `settle_after_ms`, and logs the newest of them. A
 * pinned charter is also called "settled". */
static enum fc_err settle_charters(const struct fc_governance_watch *watch, uint64_t now_ms)
{
    const struct fc_service *service = watch->service;
    const uint64_t before = fc_ledger_settled_version(fc_replica_ledger(service->replica));
    enum fc_err err = fc_service_begin(service->replica, WRITE_BYTES);
    if (err != FC_OK)
        return err;
    err = fc_service_end(service->replica,
                         fc_settling_run(service->replica, now_ms, service->settle_after_ms));
    const struct fc_ledger *ledger = fc_replica_ledger(service->replica);
    const uint64_t version = fc_ledger_settled_version(ledger);
    if (err == FC_OK && version > before)
        fc_log_say(watch->log, FC_LOG_INFO,
                   "pinned charter %" PRIu64
                   ", %s: the keys that it retired can no longer dispute it",
                   version, fc_hex_of(&fc_ledger_charter_version(ledger, version)->record.hash));
    return err;
}

/* Recognises an imposed feed key that is really the participant's own. After conflicting
 * recoveries, a participant applies with a new key, and the governors' certificate for it looks
 * like an imposition. If this home holds that key, the certificate is marked as "adopted", so that
 * the key's heads are not treated as someone else's.
 *
 * Only new impositions are considered. They have not been stored yet, so their `since_ms` is 0. */
static enum fc_err adopt_own_key(void *ctx, const struct fc_imposition *imposition)
{
    const struct fc_home *home = ctx;
    struct fc_key_set keys = {};
    if (imposition->since_ms == 0 && imposition->what == FC_IMPOSED_FEED_KEY &&
        fc_key_set_load(home, FC_KEY_FEED, &keys) == FC_OK &&
        fc_key_set_find(&keys, &imposition->certificate->certificate.feed_key))
        (void)!fc_mark_set(home, FC_MARK_ADOPTED, imposition->certificate->record.hash.b);
    free(keys.list);
    return FC_OK;
}

/* Stores the impositions (keys that the governors chose for a participant) that are new in the
 * ledger, and makes the next check of the findings due at once. */
static enum fc_err remember_impositions(struct fc_governance_watch *watch, uint64_t now_ms)
{
    struct fc_replica *replica = watch->service->replica;
    if (!fc_impositions_are_new(replica))
        return FC_OK;
    enum fc_err err =
        fc_impositions_all(replica, adopt_own_key, (void *)(uintptr_t)watch->service->home);
    if (err == FC_OK)
        err = fc_service_begin(replica, WRITE_BYTES);
    watch->report_us = 0;
    if (err != FC_OK)
        return err;
    return fc_service_end(replica, fc_impositions_remember(replica, now_ms));
}

/* Saves who runs this node, unless several participants claim it. */
static void remember_operator(const struct fc_governance_watch *watch)
{
    const struct fc_service *service = watch->service;
    struct fc_node self;
    if (fc_ledger_node(fc_replica_ledger(service->replica), &service->node_key, &self) != FC_OK ||
        self.claims > 1)
        return;
    const enum fc_err err = fc_node_operator_remember(service->home, &self.participant);
    if (err != FC_OK)
        fc_log_say(watch->log, FC_LOG_WARNING, "cannot write the file \"operator\": %s",
                   fc_err_text(err));
}

struct report {
    const struct fc_governance_watch *watch;
    struct fc_buf hashes;
};

static void log_if_new(void *ctx, const struct fc_finding *finding)
{
    struct report *report = ctx;
    const struct fc_buf *logged = &report->watch->logged;
    const struct fc_hash hash = fc_sha256(fc_span_str(finding->text));
    fc_buf_append(&report->hashes, hash.b, sizeof hash.b);
    if (logged->len == 0 ||
        !bsearch(&hash, logged->data, logged->len / sizeof hash, sizeof hash, fc_compare_hashes))
        fc_log_say(report->watch->log, FC_LOG_WARNING, "%s", finding->text);
}

/* Logs the findings that were absent at the last check, and replaces `watch->logged` with the
 * hashes of all current findings. */
static void log_findings(struct fc_governance_watch *watch, uint64_t now_ms)
{
    struct report report = {.watch = watch};
    const struct fc_service *service = watch->service;
    (void)!fc_findings_each(service->home, service->replica, now_ms, log_if_new, &report);
    fc_buf_finish(&watch->logged);
    watch->logged = report.hashes;
    if (watch->logged.len > 0)
        qsort(watch->logged.data, watch->logged.len / sizeof(struct fc_hash),
              sizeof(struct fc_hash), fc_compare_hashes);
}

/* Records new impositions and the operator, and pins the charters that are due. It does so only
 * while the node is in sync, and pins only while the signing gate is open. */
static enum fc_err record_changes(struct fc_governance_watch *watch,
                                  const struct fc_gate_verdict *verdict)
{
    const uint64_t now_ms = verdict->time_ms;
    const struct fc_service *service = watch->service;
    /* The check below updates its argument. Use a copy, so that a change is found again if it
     * cannot be recorded now. */
    struct fc_ledger_id seen = watch->remembered;
    const bool changed = fc_feed_owners_ledger_changed(fc_replica_ledger(service->replica), &seen);
    const bool settling_due = verdict->is_allowed && fc_settling_is_due(service->replica, now_ms,
                                                                        service->settle_after_ms);
    if ((!changed && !settling_due) || !fc_health_is_in_sync(service))
        return FC_OK;
    if (changed) {
        const enum fc_err err = remember_impositions(watch, now_ms);
        if (err != FC_OK)
            return err;
    }
    watch->remembered = seen;
    remember_operator(watch);
    if (settling_due)
        return settle_charters(watch, now_ms);
    return FC_OK;
}

enum fc_err fc_governance_watch_run(struct fc_governance_watch *watch, uint64_t now_us)
{
    if (now_us < watch->next_us)
        return FC_OK;
    watch->next_us = now_us + RUN_US;
    const struct fc_gate_verdict verdict = fc_signing_check(watch->service, FC_GATE_UNATTENDED);
    const enum fc_err err = record_changes(watch, &verdict);
    if (fc_feed_owners_ledger_changed(fc_replica_ledger(watch->service->replica),
                                      &watch->reported) ||
        now_us >= watch->report_us) {
        watch->report_us = now_us + REPORT_US;
        log_findings(watch, verdict.time_ms);
    }
    return err;
}
