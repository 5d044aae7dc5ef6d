#include "node/daemon/tasks/store/erasure_schedule.h"

#include <signal.h>
#include <sys/wait.h>

#include "node/os/clock.h"
#include "node/os/spawn_self.h"
#include "node/state/erasure/erasure.h"

enum {
    CHECK_MS = 1000,
    RETRY_FIRST_MS = 60 * 1000,
    RETRY_SHARE = 8, /* the longest pause between retries is 1/N of erase_within */
};

/* Backs off and logs the failure. `problem` is used unless the pass has saved its own
 * explanation. */
static void schedule_retry(struct fc_erasure_schedule *schedule, const char *problem,
                           uint64_t within_ms, uint64_t now_us)
{
    struct fc_erasure erasure;
    (void)fc_erasure_read(schedule->home, &erasure);
    bool overdue = fc_erasure_is_overdue(&erasure, within_ms, fc_clock_wall_ms());
    bool explained = erasure.attempt_ms >= schedule->started_ms && erasure.problem[0];
    uint64_t backoff_ms = schedule->backoff_ms ? 2 * schedule->backoff_ms : RETRY_FIRST_MS;
    uint64_t longest_ms = within_ms / RETRY_SHARE;
    schedule->backoff_ms = backoff_ms < longest_ms ? backoff_ms : longest_ms;
    schedule->retry_us = now_us + schedule->backoff_ms * 1000;
    fc_log_say(schedule->log, overdue ? FC_LOG_ERROR : FC_LOG_WARNING,
               "erasure is %s and will be retried: %s", overdue ? "overdue" : "incomplete",
               explained ? erasure.problem : problem);
}

static void reap(struct fc_erasure_schedule *schedule, uint64_t within_ms, uint64_t now_us)
{
    int status = 0;
    pid_t ended = waitpid(schedule->child, &status, WNOHANG);
    if (ended == 0)
        return;
    schedule->child = 0;
    if (ended > 0 && WIFEXITED(status) && WEXITSTATUS(status) == 0) {
        schedule->backoff_ms = 0;
        fc_log_say(schedule->log, FC_LOG_INFO, "erased deleted and withheld text from the disk");
    } else {
        schedule_retry(schedule, "the pass ended early; run fedcat erase to see why", within_ms,
                       now_us);
    }
}

/* When fedcat replaces a store, it sets the old one aside in the home. This warns that such stores
 * will be deleted, which their operator may not have been told. */
static void announce_set_aside(const struct fc_erasure_schedule *schedule)
{
    struct fc_directory files;
    if (fc_directory_list(schedule->home->path, "store.*", &files) != FC_OK)
        return;
    for (size_t i = 0; i < files.count; i++)
        if (fc_erasure_old_store_time_ms(files.entries[i].name) > 0)
            fc_log_say(schedule->log, FC_LOG_WARNING, "%s is a previous store. %s",
                       files.entries[i].path, fc_erasure_old_store_warning);
    fc_directory_finish(&files);
}

static bool is_due(const struct fc_erasure_schedule *schedule, uint64_t within_ms)
{
    struct fc_erasure erasure;
    (void)fc_erasure_read(schedule->home, &erasure);
    uint64_t now_ms = fc_clock_wall_ms();
    if (erasure.since_ms > 0)
        return fc_erasure_is_due(&erasure, within_ms, now_ms);
    /* There is no schedule yet, so start one now. If it cannot be saved, erase at once: otherwise
     * restarts could put the pass off for ever. */
    erasure.since_ms = now_ms;
    return fc_erasure_write(schedule->home, &erasure) != FC_OK;
}

void fc_erasure_schedule_run(struct fc_erasure_schedule *schedule, uint64_t within_ms,
                             uint64_t now_us)
{
    if (now_us < schedule->check_us)
        return;
    schedule->check_us = now_us + CHECK_MS * 1000ULL;
    if (!schedule->announced)
        announce_set_aside(schedule);
    schedule->announced = true;
    if (schedule->child > 0)
        reap(schedule, within_ms, now_us);
    if (schedule->child > 0 || now_us < schedule->retry_us || !is_due(schedule, within_ms))
        return;
    const char *const arguments[] = {
        "fedcat", "erase", "--scheduled", "--home", schedule->home->path, nullptr};
    schedule->started_ms = fc_clock_wall_ms();
    schedule->child = fc_spawn_self(arguments);
    if (schedule->child == 0)
        schedule_retry(schedule, "cannot start a process", within_ms, now_us);
}

void fc_erasure_schedule_finish(struct fc_erasure_schedule *schedule)
{
    if (schedule->child > 0) {
        (void)kill(schedule->child, SIGKILL);
        (void)waitpid(schedule->child, nullptr, 0);
        schedule->child = 0;
    }
}
