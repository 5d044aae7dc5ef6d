/* Conditions of the node itself: its peers, its clock and its disk.
 *
 * fc_conditions_add_count with a count of 0 raises nothing, so it is often passed a count or a bool
 * without a test. */
#include <inttypes.h>
#include <stdlib.h>

#include <string.h>

#include "node/control/conditions/internal.h"
#include "node/control/render/record_text.h"
#include "node/control/reports/status.h"
#include "node/os/clock.h"
#include "node/state/conditions/damage_mark.h"
#include "node/state/conditions/last_backup.h"
#include "node/state/config/bootfile.h"
#include "node/state/erasure/erasure.h"
#include "node/state/home/restored.h"
#include "node/state/sparql/status.h"
#include "store/util/os/file.h"

enum { BEHIND_AFTER_MS = 3600 * 1000 };

static void check_peers(const struct fc_condition_check *check)
{
    const struct fc_node_status *status = check->status;
    const struct fc_core_status *core = &status->core;
    /* When the node was last in sync or, if it never was, when it started. */
    const uint64_t synced_ms = core->synced_ms ? core->synced_ms : status->started_ms;
    /* `open` counts the connected peers, and `current_with` those that the node is in sync with,
     * apart from feeds that wait for disk space. Peers refuse an applicant, so only the bootstrap
     * report can tell whether it lacks them for another reason, and raises the condition then. */
    if (core->open == 0 && status->health.expects_peers &&
        status->health.membership != FC_MEMBERSHIP_NONE)
        fc_conditions_add_count(check->out, FC_CONDITION_NO_PEERS, 1);
    if (core->open > 0 && core->current_with == 0 && check->now_ms > synced_ms + BEHIND_AFTER_MS)
        fc_conditions_add_count(check->out, FC_CONDITION_BEHIND, 1);

    const char *unready_reason = fc_node_why_unready(status);
    /* A node that is catching up after a restore has a condition of its own. Scripts search the
     * output of `status` for "in sync", so a reason that contains those words is reworded. */
    if (unready_reason && !status->health.restored)
        fc_conditions_add(check->out, FC_CONDITION_NOT_READY, "%s",
                          strstr(unready_reason, "in sync") ? "it has never caught up with a peer"
                                                            : unready_reason);
}

enum fc_err fc_conditions_check_network(const struct fc_condition_check *check)
{
    const struct fc_node_status *status = check->status;
    struct fc_conditions *out = check->out;
    /* The node is not a member if it has left or its operator is revoked. fc_node_is_refused covers
     * a third case: the node takes itself for a member, but at least half of the members that it
     * reaches do not. */
    if (status->health.left || status->health.membership == FC_MEMBERSHIP_REVOKED ||
        fc_node_is_refused(status))
        fc_conditions_add_count(out, FC_CONDITION_NOT_A_MEMBER, 1);
    else if (status->running)
        check_peers(check);
    /* `unanswered` counts the host names for which no name server has answered. */
    if (status->unanswered > 0)
        fc_conditions_add(out, FC_CONDITION_NO_NAME_SERVER, "%.*s",
                          (int)status->unanswered_host.len,
                          (const char *)status->unanswered_host.data);
    fc_conditions_add_count(out, FC_CONDITION_CLOCK_DOUBTFUL, status->clock.view != FC_CLOCK_GOOD);
    /* A feed is held back if its head is dated in the future, so that other nodes defer it. */
    fc_conditions_add_count(out, FC_CONDITION_FEED_HELD_BACK, status->held_back.feeds);
    fc_conditions_add_count(out, FC_CONDITION_DOCUMENTS_MISSING, status->missing);
    /* A witness here is a node whose checkpoints match no state of this node. */
    fc_conditions_add_count(out, FC_CONDITION_CHECKPOINTS_DIFFER, status->witness_count);
    return FC_OK;
}

enum fc_err fc_conditions_check_mirror(const struct fc_condition_check *check)
{
    bool is_failing = false;
    const enum fc_err err = fc_sparql_status_is_failing(check->home, &is_failing);
    fc_conditions_add_count(check->out, FC_CONDITION_MIRROR_FAILING, is_failing);
    return err;
}

static void check_backup(const struct fc_condition_check *check)
{
    const uint64_t within_ms = check->config->backup_within_seconds * 1000ULL;
    const uint64_t last_ms = fc_last_backup_ms(check->home);
    char age[FC_CLOCK_TEXT_BYTES];
    if (within_ms == 0)
        return;
    if (last_ms == 0)
        fc_conditions_add(check->out, FC_CONDITION_BACKUP_OLD, "no backup is recorded");
    else if (check->now_ms > last_ms + within_ms)
        fc_conditions_add(check->out, FC_CONDITION_BACKUP_OLD, "the last one is %s old",
                          fc_clock_age(check->now_ms - last_ms, age));
}

/* Reports an overdue erasure, and too little disk space for the next one, which writes a new copy
 * of the database. */
static enum fc_err check_erasure(const struct fc_condition_check *check)
{
    struct fc_erasure erasure;
    const enum fc_err err = fc_erasure_read(check->home, &erasure);
    if (fc_erasure_is_overdue(&erasure, check->config->erase_within_seconds * 1000ULL,
                              check->now_ms))
        fc_conditions_add(check->out, FC_CONDITION_ERASURE_OVERDUE, "%s",
                          erasure.problem[0] ? erasure.problem : "no erasure has run");

    char *store = fc_home_path(check->home, "store");
    if (!store)
        return FC_E_NOMEM;
    const uint64_t used_bytes = check->status->used_bytes;
    uint64_t free_bytes = 0, total_bytes = 0;
    const bool is_known = fc_file_disk_space(store, &free_bytes, &total_bytes);
    free(store);
    if (is_known && free_bytes < used_bytes)
        fc_conditions_add(check->out, FC_CONDITION_NO_ROOM_FOR_ERASURE,
                          "the database takes %.1f MB, and %.1f MB are free",
                          (double)used_bytes / 1e6, (double)free_bytes / 1e6);
    return err;
}

static void add_waiting_feed(const struct fc_condition_check *check,
                             const struct fc_waiting_feed *feed)
{
    const struct fc_span name =
        fc_record_name(fc_replica_ledger(check->replica), &feed->participant);
    /* Round the size up to a tenth of a gigabyte or megabyte. */
    const bool use_gigabytes = feed->needed_bytes >= 1000ULL * 1000 * 1000;
    const uint64_t tenth_unit_bytes = use_gigabytes ? 100ULL * 1000 * 1000 : 100ULL * 1000;
    const uint64_t tenths = (feed->needed_bytes + tenth_unit_bytes - 1) / tenth_unit_bytes;
    fc_conditions_add(check->out, FC_CONDITION_NO_ROOM,
                      "behind: no room for %.8s%s, which needs about %" PRIu64 ".%" PRIu64 " %s",
                      fc_hex_of(&feed->participant), fc_name_suffix(name).text, tenths / 10,
                      tenths % 10, use_gigabytes ? "GB" : "MB");
}

static int by_need_largest_first(const void *a, const void *b)
{
    const struct fc_waiting_feed *x = a, *y = b;
    return (x->needed_bytes < y->needed_bytes) - (x->needed_bytes > y->needed_bytes);
}

/* Reports the feeds that the node cannot fetch for lack of disk space, largest first. */
enum fc_err fc_conditions_check_waiting_feeds(const struct fc_condition_check *check)
{
    struct fc_waiting_feeds feeds;
    const enum fc_err err = fc_board_waiting_feeds(check->board, check->home, &feeds);
    if (feeds.count > 1)
        qsort(feeds.list, feeds.count, sizeof *feeds.list, by_need_largest_first);
    for (size_t i = 0; i < feeds.count; i++)
        add_waiting_feed(check, &feeds.list[i]);
    /* With this many waiting, the node stops reading its peers' logs of new records. */
    fc_conditions_add_count(check->out, FC_CONDITION_NO_ROOM_AT_ALL,
                            feeds.count >= FC_SPACE_WAITING_MAX);
    free(feeds.list);
    return err;
}

/* A running node keeps the peers that it has read before, and reports the file itself. */
static void check_bootstrap_file(const struct fc_condition_check *check)
{
    struct fc_bootfile file;
    const enum fc_err err = fc_bootfile_load(check->home, &file);
    fc_bootfile_finish(&file);
    if (err == FC_E_JSON || err == FC_E_FORMAT)
        fc_conditions_add(check->out, FC_CONDITION_SETTING_UNUSABLE,
                          "bootstrap.json is empty or damaged, so the node does not start; run "
                          "fedcat repair");
}

enum fc_err fc_conditions_check_storage(const struct fc_condition_check *check)
{
    const struct fc_node_status *status = check->status;
    if (status->store_fault.len > 0)
        fc_conditions_add(check->out, FC_CONDITION_STORE_FAILING, "%.*s",
                          (int)status->store_fault.len, (const char *)status->store_fault.data);
    /* A running node verifies its store when it is marked, and posts what it finds. */
    if (!status->running && fc_damage_mark_is_set(check->home))
        fc_conditions_add(check->out, FC_CONDITION_STORE_DAMAGED,
                          "damage was found, and the node is stopped");
    if (fc_restoring_keys(check->home))
        fc_conditions_add(check->out, FC_CONDITION_RESTORE_INCOMPLETE,
                          "it has not replaced the keys");
    else if (status->health.restored)
        fc_conditions_add(check->out, FC_CONDITION_RESTORE_INCOMPLETE,
                          "the node has not caught up");
    if (!status->running)
        check_bootstrap_file(check);
    check_backup(check);
    return check_erasure(check);
}
