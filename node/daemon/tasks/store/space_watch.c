#include "node/daemon/tasks/store/space_watch.h"

#include <stdlib.h>

#include "node/control/render/record_text.h"
#include "node/os/clock.h"
#include "node/state/conditions/waiting_feeds.h"
#include "store/index/postings/observer.h"
#include "store/index/postings/rebuild.h"
#include "store/util/os/file.h"

enum {
    SECOND_US = 1000 * 1000,
    KEYS_US = 10 * SECOND_US,
    LOW_SPACE_BYTES = 256 * 1024 * 1024, /* more than can arrive between two measurements */
    INDEX_BYTES_PER_ENTRY = 600,
};

uint64_t fc_space_watch_reserve_bytes(uint64_t disk_bytes)
{
    const uint64_t third = disk_bytes / 3;
    return third < FC_DISK_RESERVE_BYTES_MAX ? third : FC_DISK_RESERVE_BYTES_MAX;
}

static void post_waiting_feeds(struct fc_space_watch *watch)
{
    const struct fc_space_state *space = fc_space_state(watch->service->core);
    if (space->changes != watch->posted_changes &&
        fc_board_post_waiting_feeds(watch->log->board, space->waiting, space->waiting_count) ==
            FC_OK)
        watch->posted_changes = space->changes;
}

void fc_space_watch_init(struct fc_space_watch *watch, const struct fc_service *service,
                         const struct fc_log *log)
{
    struct fc_waiting_feeds saved;
    *watch = (struct fc_space_watch){.service = service, .log = log};
    enum fc_err err = fc_waiting_feeds_read(service->home, &saved);
    for (size_t i = 0; i < saved.count && err == FC_OK; i++)
        err = fc_space_put_waiting(service->core, &saved.list[i]);
    free(saved.list);
    /* If the file is damaged, UINT64_MAX makes the next save replace it. The core rebuilds the list
     * from the peers' heads. */
    watch->saved_changes = err == FC_OK ? fc_space_state(service->core)->changes : UINT64_MAX;
    post_waiting_feeds(watch);
}

void fc_space_watch_finish(struct fc_space_watch *watch)
{
    free(watch->feed_keys.list);
}

static bool has_feed_key(void *ctx, const struct fc_hash *participant)
{
    struct fc_space_watch *watch = ctx;
    const struct fc_service *service = watch->service;
    const uint64_t now_us = fc_clock_mono_us();
    struct fc_participant member;
    if (!watch->feed_keys.list || now_us >= watch->feed_keys_us + KEYS_US) {
        free(watch->feed_keys.list);
        if (fc_key_set_load(service->home, FC_KEY_FEED, &watch->feed_keys) != FC_OK)
            watch->feed_keys.count = 0;
        watch->feed_keys_us = now_us;
    }
    return fc_ledger_participant(fc_replica_ledger(service->replica), participant, &member) ==
               FC_OK &&
           fc_key_set_find(&watch->feed_keys, &member.certificate->certificate.feed_key);
}

/* What the entries that are stored but not indexed yet will take. */
static uint64_t pending_index_bytes(struct fc_replica *replica)
{
    struct fc_index_progress progress = {};
    struct fc_digest stored = {};
    if (fc_replica_index_state(replica) == FC_INDEX_READY ||
        fc_replica_digest(replica, &stored) != FC_OK)
        return 0;
    if (fc_replica_index_progress(replica, &progress) != FC_OK || progress.done > stored.entries)
        progress.done = 0;
    return (stored.entries - progress.done) * INDEX_BYTES_PER_ENTRY;
}

/* Returns the space that other members' feeds may take, or UINT64_MAX if it is unknown. The store's
 * free pages count as space, but a quarter of the reserve must be free on the disk itself, for the
 * files beside the store. */
static uint64_t usable_bytes(const struct fc_service *service)
{
    uint64_t free_bytes = 0, total_bytes = 0;
    struct fc_kv_stat store = {};
    char *path = fc_home_path(service->home, "store");
    const bool is_known = path && fc_file_disk_space(path, &free_bytes, &total_bytes);
    free(path);
    if (!is_known)
        return UINT64_MAX;
    const uint64_t reserve = fc_space_watch_reserve_bytes(total_bytes);
    if (free_bytes < reserve / 4)
        return 0;
    if (fc_kv_stat(fc_replica_kv(service->replica), &store) == FC_OK)
        free_bytes += store.reusable_bytes;
    const uint64_t taken = reserve + pending_index_bytes(service->replica);
    return free_bytes > taken ? free_bytes - taken : 0;
}

void fc_space_watch_measure(struct fc_space_watch *watch, uint64_t now_us)
{
    struct fc_core *core = watch->service->core;
    if (now_us < watch->next_us && fc_space_state(core)->disk.free_bytes >= LOW_SPACE_BYTES)
        return;
    watch->next_us = now_us + SECOND_US;
    fc_space_set(core, &(struct fc_disk_space){usable_bytes(watch->service), has_feed_key, watch});
}

static void log_change(const struct fc_space_watch *watch, const struct fc_space_state *space)
{
    if (space->waiting_count == 0 && watch->logged_count > 0)
        fc_log_say(watch->log, FC_LOG_INFO, "no feed waits for disk space any more");
    if (space->waiting_count == 0 || watch->logged_count > 0)
        return;
    const struct fc_hash *first = &space->waiting->participant;
    const struct fc_ledger *ledger = fc_replica_ledger(watch->service->replica);
    fc_log_say(watch->log, FC_LOG_WARNING,
               "behind: no room for the feed of %.8s%s; fedcat status lists all that wait",
               fc_hex_of(first), fc_name_suffix(fc_record_name(ledger, first)).text);
}

void fc_space_watch_save(struct fc_space_watch *watch, uint64_t now_us)
{
    const struct fc_space_state *space = fc_space_state(watch->service->core);
    post_waiting_feeds(watch);
    if (space->changes != watch->saved_changes && now_us >= watch->retry_us) {
        const enum fc_err err =
            fc_waiting_feeds_write(watch->service->home, space->waiting, space->waiting_count);
        watch->retry_us = err == FC_OK ? 0 : now_us + SECOND_US;
        if (err == FC_OK)
            watch->saved_changes = space->changes;
    }
    log_change(watch, space);
    watch->logged_count = space->waiting_count;
}
