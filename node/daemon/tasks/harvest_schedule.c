#include "node/daemon/tasks/harvest_schedule.h"

#include <inttypes.h>
#include <pthread.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <time.h>

#include "node/os/clock.h"
#include "node/os/spawn_self.h"
#include "node/state/home/restored.h"
#include "node/state/sources/source.h"
#include "store/util/quick_hash.h"
#include "store/util/thread.h"
#include "store/util/url.h"

enum {
    POLL_MS = 2000,           /* between checks for due sources */
    BUSY_MS = 200,            /* the same, while due sources wait for their turn */
    LISTING_SHARE = 50,       /* listing all sources takes at most 1/N of the time */
    LISTING_PAUSE_MS = 30000, /* but the pause is no longer than this */
    TERM_TIMEOUT_MS = 5000,   /* between SIGTERM and SIGKILL */
};

struct running {
    pid_t pid; /* 0: the slot is free */
    char name[FC_HOME_NAME_BYTES_MAX + 1];
    uint32_t host; /* hash of the host name */
    uint64_t started_us;
};

struct due {
    char name[FC_HOME_NAME_BYTES_MAX + 1]; /* empty: already handled */
    uint32_t host;                         /* hash of the host name */
    uint64_t next_ms;
};

struct fc_harvests {
    const struct fc_home *home;
    const struct fc_log *log;
    struct fc_thread thread;
    pthread_mutex_t mutex; /* guards `stop` and `is_allowed` */
    pthread_cond_t wake;
    bool stop, is_allowed;
    bool catching_up; /* the node runs only for a restore or takeover */
    struct running running[FC_HARVESTS_MAX];
    struct due *due; /* as of the last listing, longest waiting first */
    size_t due_count;
    uint64_t list_at_us; /* when the next listing may be made */
};

/* -- processes --------------------------------------------------------------------------------- */

/* Logs a warning if the source's key is exposed, or its access is unconfirmed. Otherwise logs what
 * the last harvest held back from publication, if anything. */
static void warn_of_access(const struct fc_harvests *harvests, const struct fc_source *source)
{
    char text[FC_SOURCE_TEXT_BYTES];
    if (fc_source_exposure_text(source, text))
        fc_log_say(harvests->log, FC_LOG_WARNING, "source %s: %s", source->name, text);
    if (fc_source_warning(source, text))
        fc_log_say(harvests->log, FC_LOG_WARNING, "source %s: %s", source->name, text);
    else if (source->outcome != FC_SOURCE_UNCHANGED && fc_source_held_back_text(source, text))
        fc_log_say(harvests->log, FC_LOG_INFO, "source %s: %s", source->name, text);
}

/* Called at startup, because a source's next harvest may be days away. */
static void warn_of_unconfirmed_sources(const struct fc_harvests *harvests)
{
    struct fc_source *list;
    size_t count;
    if (fc_source_list(harvests->home, &list, &count) != FC_OK)
        return;
    for (size_t i = 0; i < count; i++)
        if (list[i].access == FC_SOURCE_UNCONFIRMED || list[i].exposure.url[0])
            warn_of_access(harvests, &list[i]);
    free(list);
}

/* Logs the outcome of a harvest in one line. */
static void log_outcome(const struct fc_harvests *harvests, const char *name, int status)
{
    struct fc_source source;
    if (WIFSIGNALED(status)) {
        fc_log_say(harvests->log, FC_LOG_WARNING, "source %s: the harvest was killed by signal %d",
                   name, WTERMSIG(status));
        return;
    }
    if (fc_source_find(harvests->home, name, &source) != FC_OK)
        return;
    const struct fc_source_counts *counts = &source.counts;
    warn_of_access(harvests, &source);
    if (source.outcome == FC_SOURCE_FAILED)
        fc_log_say(harvests->log, FC_LOG_WARNING, "source %s: %s", name, source.text);
    else if (source.outcome != FC_SOURCE_UNCHANGED)
        fc_log_say(harvests->log, source.text[0] ? FC_LOG_WARNING : FC_LOG_INFO,
                   "source %s: %" PRIu64 " new, %" PRIu64 " changed, %" PRIu64 " deleted, %" PRIu64
                   " failed%s%s",
                   name, counts->fresh, counts->changed, counts->deleted, counts->failed,
                   source.text[0] ? "; " : "", source.text);
}

/* Returns the number of harvests still running. */
static unsigned reap(struct fc_harvests *harvests)
{
    unsigned left = 0;
    for (size_t i = 0; i < FC_HARVESTS_MAX; i++) {
        struct running *running = &harvests->running[i];
        int status = 0;
        if (running->pid == 0)
            continue;
        if (waitpid(running->pid, &status, WNOHANG) == 0) {
            left++;
            continue;
        }
        log_outcome(harvests, running->name, status);
        running->pid = 0;
    }
    return left;
}

/* -- scheduling -------------------------------------------------------------------------------- */

static bool must_wait(const struct fc_harvests *harvests, const struct due *source)
{
    struct fc_running_harvest turns[FC_HARVESTS_MAX];
    size_t count = 0;
    uint64_t now_us = fc_clock_mono_us();
    for (size_t i = 0; i < FC_HARVESTS_MAX; i++) {
        const struct running *running = &harvests->running[i];
        if (running->pid == 0)
            continue;
        if (strcmp(running->name, source->name) == 0)
            return true;
        turns[count++] =
            (struct fc_running_harvest){running->host, (now_us - running->started_us) / 1000};
    }
    return !fc_harvest_may_start(turns, count, source->host);
}

static void start_harvest(struct fc_harvests *harvests, const struct due *source)
{
    const char *const arguments[] = {"fedcat",     "source",       "run",
                                     source->name, "--home",       harvests->home->path,
                                     "--quiet",    "--unattended", nullptr};
    for (size_t i = 0; i < FC_HARVESTS_MAX; i++) {
        struct running *running = &harvests->running[i];
        if (running->pid > 0)
            continue;
        memcpy(running->name, source->name, sizeof running->name);
        running->host = source->host;
        running->started_us = fc_clock_mono_us();
        running->pid = fc_spawn_self(arguments); /* its output is in the report */
        if (running->pid == 0)
            fc_log_say(harvests->log, FC_LOG_WARNING, "source %s: cannot start the harvest: %m",
                       source->name);
        return;
    }
}

/* A paused source is not due, unless it was paused by a restore and needs a harvest in order to
 * resume. If the last harvest is dated in the future, the clock was ahead, so `next_ms` is
 * ignored. */
static bool is_due(const struct fc_source *source)
{
    uint64_t now_ms = fc_clock_wall_ms();
    return (!source->paused || source->restored.resumes_itself) && !source->is_harvesting &&
           (source->next_ms <= now_ms || source->ended_ms > now_ms);
}

static int compare_due_times(const void *a, const void *b)
{
    const struct due *left = a, *right = b;
    if (left->next_ms != right->next_ms)
        return left->next_ms < right->next_ms ? -1 : 1;
    return strcmp(left->name, right->name);
}

/* Reads the files of every source, so with thousands of them it is done less often. */
static void list_due(struct fc_harvests *harvests)
{
    struct fc_source *list;
    size_t count;
    uint64_t began_us = fc_clock_mono_us();
    if (began_us < harvests->list_at_us || fc_source_list(harvests->home, &list, &count) != FC_OK)
        return;

    free(harvests->due);
    harvests->due = calloc(count + 1, sizeof *harvests->due);
    harvests->due_count = 0;
    for (size_t i = 0; i < count && harvests->due; i++) {
        if (!is_due(&list[i]))
            continue;
        struct due *due = &harvests->due[harvests->due_count++];
        memcpy(due->name, list[i].name, sizeof due->name);
        due->host = (uint32_t)fc_quick_hash(0, fc_url_split_typed(list[i].catalogue).host);
        due->next_ms = list[i].next_ms;
    }
    free(list);
    if (harvests->due)
        qsort(harvests->due, harvests->due_count, sizeof *harvests->due, compare_due_times);

    uint64_t pause_us = (fc_clock_mono_us() - began_us) * LISTING_SHARE;
    pause_us = pause_us < LISTING_PAUSE_MS * 1000ULL ? pause_us : LISTING_PAUSE_MS * 1000ULL;
    harvests->list_at_us = began_us + (pause_us > POLL_MS * 1000ULL ? pause_us : POLL_MS * 1000ULL);
}

/* Returns whether due sources are still waiting. */
static bool run_due(struct fc_harvests *harvests)
{
    bool waiting = false;
    /* A node that was restored from a backup harvests nothing until it has caught up. */
    if (harvests->catching_up || fc_restored_pending(harvests->home))
        return false;
    list_due(harvests);
    for (size_t i = 0; i < harvests->due_count; i++) {
        struct due *due = &harvests->due[i];
        struct fc_source source;
        if (!due->name[0])
            continue;
        if (must_wait(harvests, due)) {
            waiting = true;
            continue;
        }
        /* It may have been harvested, paused or removed since the listing. */
        if (fc_source_find(harvests->home, due->name, &source) == FC_OK && is_due(&source))
            start_harvest(harvests, due);
        due->name[0] = 0;
    }
    return waiting;
}

/* -- the thread -------------------------------------------------------------------------------- */

static void stop_all_harvests(struct fc_harvests *harvests)
{
    uint64_t until_us = fc_clock_mono_us() + TERM_TIMEOUT_MS * 1000ull;
    for (size_t i = 0; i < FC_HARVESTS_MAX; i++)
        if (harvests->running[i].pid > 0)
            (void)kill(harvests->running[i].pid, SIGTERM);
    while (reap(harvests) > 0 && fc_clock_mono_us() < until_us)
        nanosleep(&(struct timespec){.tv_nsec = 10 * 1000 * 1000}, nullptr);
    for (size_t i = 0; i < FC_HARVESTS_MAX; i++)
        if (harvests->running[i].pid > 0) {
            (void)kill(harvests->running[i].pid, SIGKILL);
            (void)waitpid(harvests->running[i].pid, nullptr, 0);
        }
}

/* The monotonic time in `wait_ms`, rounded up to a millisecond. */
static struct timespec deadline_after(long wait_ms)
{
    struct timespec now;
    clock_gettime(CLOCK_MONOTONIC, &now);
    const long total_ms = wait_ms + now.tv_nsec / 1000000 + 1;
    return (struct timespec){now.tv_sec + total_ms / 1000, total_ms % 1000 * 1000000};
}

static void *scheduler_main(void *arg)
{
    struct fc_harvests *harvests = arg;
    warn_of_unconfirmed_sources(harvests);
    pthread_mutex_lock(&harvests->mutex);
    while (!harvests->stop) {
        const bool is_allowed = harvests->is_allowed;
        pthread_mutex_unlock(&harvests->mutex);
        (void)reap(harvests);
        const bool sources_wait = is_allowed && run_due(harvests);
        const struct timespec until = deadline_after(sources_wait ? BUSY_MS : POLL_MS);
        pthread_mutex_lock(&harvests->mutex);
        if (!harvests->stop && harvests->is_allowed == is_allowed)
            (void)pthread_cond_timedwait(&harvests->wake, &harvests->mutex, &until);
    }
    pthread_mutex_unlock(&harvests->mutex);
    stop_all_harvests(harvests);
    return nullptr;
}

enum fc_err fc_harvests_create(const struct fc_home *home, const struct fc_log *log,
                               struct fc_harvests **out)
{
    struct fc_harvests *harvests = calloc(1, sizeof *harvests);
    pthread_condattr_t monotonic;
    *out = nullptr;
    if (!harvests)
        return FC_E_NOMEM;
    harvests->home = home;
    harvests->log = log;
    harvests->catching_up = getenv(FC_RESTORED_VARIABLE) != nullptr;
    pthread_condattr_init(&monotonic);
    pthread_condattr_setclock(&monotonic, CLOCK_MONOTONIC);
    pthread_mutex_init(&harvests->mutex, nullptr);
    pthread_cond_init(&harvests->wake, &monotonic);
    pthread_condattr_destroy(&monotonic);
    if (!fc_thread_start(&harvests->thread, "harvests", FC_THREAD_BLOCKING, scheduler_main,
                         harvests)) {
        pthread_cond_destroy(&harvests->wake);
        pthread_mutex_destroy(&harvests->mutex);
        free(harvests);
        return FC_E_NOMEM;
    }
    *out = harvests;
    return FC_OK;
}

void fc_harvests_allow(struct fc_harvests *harvests, bool is_allowed)
{
    pthread_mutex_lock(&harvests->mutex);
    if (is_allowed != harvests->is_allowed)
        pthread_cond_signal(&harvests->wake);
    harvests->is_allowed = is_allowed;
    pthread_mutex_unlock(&harvests->mutex);
}

void fc_harvests_destroy(struct fc_harvests *harvests)
{
    if (!harvests)
        return;
    pthread_mutex_lock(&harvests->mutex);
    harvests->stop = true;
    pthread_cond_signal(&harvests->wake);
    pthread_mutex_unlock(&harvests->mutex);
    fc_thread_join(&harvests->thread);
    pthread_cond_destroy(&harvests->wake);
    pthread_mutex_destroy(&harvests->mutex);
    free(harvests->due);
    free(harvests);
}

/* -- harvest turns ----------------------------------------------------------------------------- */

bool fc_harvest_may_start(const struct fc_running_harvest *running, size_t count, uint32_t host)
{
    size_t quick = 0, same_host = 0;
    uint64_t youngest_ms = UINT64_MAX;
    for (size_t i = 0; i < count; i++) {
        if (running[i].age_ms < FC_HARVEST_SLOW_MS)
            quick++;
        if (running[i].host != host)
            continue;
        same_host++;
        if (running[i].age_ms < youngest_ms)
            youngest_ms = running[i].age_ms;
    }
    if (count >= FC_HARVESTS_MAX || quick >= FC_HARVESTS_QUICK_MAX)
        return false;
    /* A second harvest of a host may start when the first has run for 20 s. The host itself may be
     * what is slow, so each further one waits four times as long after the last: 80 s, 320 s and so
     * on. */
    return same_host == 0 || youngest_ms >= (uint64_t)FC_HARVEST_SLOW_MS << (2 * (same_host - 1));
}
