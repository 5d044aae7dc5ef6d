#include "node/daemon/tasks/restore_watch.h"

#include <inttypes.h>
#include <stdlib.h>

#include "net/core/survey.h"
#include "node/state/home/feed_owners.h"
#include "node/state/home/foreign_heads.h"
#include "node/state/home/keyfile.h"
#include "node/state/home/restored.h"
#include "store/core/ledger/decisions/feed_restart.h"
#include "store/core/ledger/imposed.h"
#include "store/core/ledger/traits.h"

enum {
    CHECK_US = 100 * 1000,
    KEYS_US = 1000 * 1000,
    MAJORITY_TIMEOUT_US = 30 * 1000 * 1000, /* nodes that never answer must not block this one */
};

void fc_restore_watch_init(struct fc_restore_watch *watch, const struct fc_service *service,
                           const struct fc_log *log)
{
    *watch = (struct fc_restore_watch){
        .service = service, .log = log, .pending = fc_restored_pending(service->home)};
    if (!watch->pending)
        return;
    /* The backup may hold entries that have since been erased, so do not hand them to peers. */
    fc_core_withhold(service->core, fc_restored_time_ms(service->home));
    fc_log_say(log, FC_LOG_WARNING, "this node was " FC_RESTORED_TEXT ": " FC_RESTORED_REMEDY);
}

/* Ends the wait after a restore, and resumes serving entries, in any of three cases:
 *
 * 1. A majority of the surveyed nodes confirms that this node has all that they have.
 * 2. At least one node has confirmed that for MAJORITY_TIMEOUT_US. One is enough, because serving
 * too early can be undone, unlike replacing a feed key.
 * 3. The operator has accepted the restore with `fedcat restore --caught-up`, after which
 * fc_restored_pending is false. */
static void check_sync(struct fc_restore_watch *watch, uint64_t now_us)
{
    const struct fc_service *service = watch->service;
    struct fc_survey_node nodes[FC_SURVEY_NODES_MAX];
    struct fc_core_status status;
    fc_core_get_status(service->core, &status);

    /* `false` continues the running survey instead of starting a new one. The timeout starts again
     * while no node has confirmed (FC_SURVEY_NOTHING), or a feed is being fetched or waits for disk
     * space. */
    enum fc_survey_result result =
        fc_survey_result(nodes, fc_core_survey(service->core, false, nodes));
    if (result == FC_SURVEY_NOTHING || status.loading > 0 || status.feeds_waiting > 0)
        watch->serve_at_us = now_us + MAJORITY_TIMEOUT_US;

    /* A majority counts only if no full sync is running and all connected peers (`open`) are in
     * sync. */
    bool has_caught_up =
        now_us >= watch->serve_at_us ||
        (result >= FC_SURVEY_MAJORITY && status.loading == 0 && status.in_sync_with == status.open);
    if (has_caught_up && fc_restored_clear(service->home) != FC_OK)
        return;
    if (!has_caught_up && fc_restored_pending(service->home))
        return; /* the operator has not accepted it either */

    watch->pending = false;
    fc_core_withhold(service->core, 0); /* 0: withhold nothing */
    fc_log_say(watch->log, FC_LOG_INFO, "%s: serving entries again",
               fc_restored_accepted(service->home) ? "the operator accepted the restore"
                                                   : "caught up after the restore");
}

/* Warns if a newer certificate has replaced the local feed key `name`. Either the governors imposed
 * the new key, or its owner used the recovery key. The certificate's `floor` is the number of the
 * old key's last version that stays valid. */
static void warn_if_key_replaced(const struct fc_restore_watch *watch, const char *name)
{
    const struct fc_certificate *replacement = nullptr;
    struct fc_keyfile key;
    if (fc_home_key_read(watch->service->home, "feed", name, &key) == FC_OK)
        replacement =
            fc_ledger_replaced_key(fc_replica_ledger(watch->service->replica), &key.public_key);
    if (replacement && fc_ledger_imposes(fc_replica_ledger(watch->service->replica), replacement))
        fc_log_say(watch->log, FC_LOG_WARNING,
                   "stopped signing with keys/feed-%s.key: the governors gave the feed of %.*s to "
                   "another key; " FC_FOREIGN_HEADS_REMEDY,
                   name, (int)replacement->name.len, (const char *)replacement->name.data);
    else if (replacement)
        fc_log_say(watch->log, FC_LOG_WARNING,
                   "stopped signing with keys/feed-%s.key: %.*s replaced it with the recovery key "
                   "(incarnation %u), and versions that it signed after number %" PRIu64
                   " are dropped. Publish on the node that took over",
                   name, (int)replacement->name.len, (const char *)replacement->name.data,
                   replacement->incarnation, replacement->floor);
}

/* A feed starts with incarnation 1, and each recovery begins the next incarnation. */
uint64_t fc_restore_watch_recoveries(const struct fc_ledger *ledger)
{
    uint64_t count = 0;
    struct fc_participant participant;
    for (size_t cursor = 0;
         fc_ledger_next_with_trait(ledger, FC_TRAIT_RECOVERED, &cursor, &participant);)
        count += participant.certificate->certificate.incarnation - 1u;
    return count;
}

/* Reads the key files only after a recovery, because a hub may host thousands. */
static void check_keys(struct fc_restore_watch *watch)
{
    const struct fc_ledger *ledger = fc_replica_ledger(watch->service->replica);
    struct fc_ledger_id seen = watch->seen;
    if (!fc_feed_owners_ledger_changed(ledger, &seen))
        return;
    const uint64_t incarnations = fc_restore_watch_recoveries(ledger);
    char **names = nullptr;
    size_t count = 0;
    if (incarnations != watch->incarnations &&
        fc_home_keys(watch->service->home, "feed", &names, &count) == FC_OK) {
        watch->incarnations = incarnations;
        for (size_t i = 0; i < count; i++)
            warn_if_key_replaced(watch, names[i]);
    }
    /* If the keys could not be listed, leave `watch->seen` as it was, so that the next run tries
     * again. */
    if (incarnations == watch->incarnations)
        watch->seen = seen;
    fc_home_names_free(names, count);
}

/* Clears the operator's acceptance of a restore once a peer is in sync. If that fails, the next run
 * tries again. */
static void forget_acceptance(const struct fc_restore_watch *watch)
{
    struct fc_core_status status;
    if (watch->pending || !fc_restored_accepted(watch->service->home))
        return;
    fc_core_get_status(watch->service->core, &status);
    if (status.in_sync_with > 0)
        (void)!fc_restored_clear(watch->service->home);
}

void fc_restore_watch_run(struct fc_restore_watch *watch, uint64_t now_us)
{
    if (watch->pending && now_us >= watch->next_us) {
        watch->next_us = now_us + CHECK_US;
        check_sync(watch, now_us);
    }
    if (now_us >= watch->keys_next_us) {
        watch->keys_next_us = now_us + KEYS_US;
        check_keys(watch);
        forget_acceptance(watch);
    }
}
