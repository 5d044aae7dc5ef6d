#include "node/upkeep/harvests.h"

#include <inttypes.h>
#include <pthread.h>
#include <signal.h>
#include <spawn.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <time.h>

#include "node/sources/source.h"
#include "node/system/clock.h"

enum {
    AT_ONCE = 3,
    LOOK_MS = 2000, /* between looks at what is due */
    PATIENCE_MS = 5000,
    LAZY = 10, /* nice */
};

struct running {
    pid_t pid; /* 0: the place is free */
    char name[FC_HOME_NAME_BYTES_MAX + 1];
    struct fc_span host; /* in `url` */
    char url[FC_SOURCE_URL_BYTES_MAX + 1];
};
struct fc_harvests {
    const struct fc_home *home;
    const struct fc_log *log;
    pthread_t thread;
    pthread_mutex_t mutex;
    pthread_cond_t wake;
    bool stop;
    struct running running[AT_ONCE];
};

/* -- processes --------------------------------------------------------------------------------- */

static pid_t start(const struct fc_harvests *harvests, const char *name)
{
    extern char **environ;
    const char *const arguments[] = {
        "fedcat", "source", "run", name, "--home", harvests->home->path, "--quiet", NULL};
    posix_spawn_file_actions_t files;
    posix_spawnattr_t attributes;
    sigset_t none;
    pid_t pid = 0;
    sigemptyset(&none);
    if (posix_spawn_file_actions_init(&files) != 0)
        return 0;
    if (posix_spawnattr_init(&attributes) != 0) {
        posix_spawn_file_actions_destroy(&files);
        return 0;
    }
    bool good = posix_spawn_file_actions_addopen(&files, 0, "/dev/null", 0, 0) == 0 &&
                posix_spawn_file_actions_addopen(&files, 1, "/dev/null", 1, 0) == 0 &&
                posix_spawn_file_actions_adddup2(&files, 1, 2) == 0 && /* the report has it */
                posix_spawn_file_actions_addclosefrom_np(&files, 3) == 0 &&
                posix_spawnattr_setsigmask(&attributes, &none) == 0 &&
                posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETSIGMASK) == 0 &&
                posix_spawn(&pid, "/proc/self/exe", &files, &attributes,
                            (char *const *)(uintptr_t)arguments, environ) == 0;
    posix_spawn_file_actions_destroy(&files);
    posix_spawnattr_destroy(&attributes);
    if (good)
        (void)setpriority(PRIO_PROCESS, (id_t)pid, LAZY);
    return good ? pid : 0;
}

/* What its operator wants to know of a harvest, in a line. */
static void tell(const struct fc_harvests *harvests, const char *name, int status)
{
    struct fc_source source;
    if (WIFSIGNALED(status)) {
        fc_log_say(harvests->log, FC_LOG_WARNING, "source %s: its harvest was ended by signal %d",
                   name, WTERMSIG(status));
        return;
    }
    if (fc_source_find(harvests->home, name, &source) != FC_OK)
        return;
    const struct fc_source_counts *counts = &source.counts;
    if (source.end == FC_SOURCE_FAILED)
        fc_log_say(harvests->log, FC_LOG_WARNING, "source %s: %s", name, source.text);
    else if (source.end != FC_SOURCE_UNCHANGED)
        fc_log_say(harvests->log, source.text[0] ? FC_LOG_WARNING : FC_LOG_INFO,
                   "source %s: %" PRIu64 " new, %" PRIu64 " changed, %" PRIu64 " deleted, %" PRIu64
                   " failed%s%s",
                   name, counts->fresh, counts->changed, counts->deleted, counts->failed,
                   source.text[0] ? "; " : "", source.text);
}

/* How many are still under way. */
static unsigned reap(struct fc_harvests *harvests)
{
    unsigned left = 0;
    for (size_t i = 0; i < AT_ONCE; i++) {
        struct running *running = &harvests->running[i];
        int status = 0;
        if (running->pid == 0)
            continue;
        if (waitpid(running->pid, &status, WNOHANG) == 0) {
            left++;
            continue;
        }
        tell(harvests, running->name, status);
        running->pid = 0;
    }
    return left;
}

/* -- what is due ------------------------------------------------------------------------------- */

/* One host is asked by one harvest at a time. */
static bool is_busy(const struct fc_harvests *harvests, const struct fc_source *source)
{
    for (size_t i = 0; i < AT_ONCE; i++) {
        const struct running *running = &harvests->running[i];
        if (running->pid > 0 && (strcmp(running->name, source->name) == 0 ||
                                 fc_span_eq(running->host, fc_source_host(source->catalogue))))
            return true;
    }
    return false;
}

static void run(struct fc_harvests *harvests, const struct fc_source *source)
{
    for (size_t i = 0; i < AT_ONCE; i++) {
        struct running *running = &harvests->running[i];
        if (running->pid > 0)
            continue;
        memcpy(running->name, source->name, sizeof running->name);
        memcpy(running->url, source->catalogue, sizeof running->url);
        running->host = fc_source_host(running->url);
        running->pid = start(harvests, source->name);
        if (running->pid == 0)
            fc_log_say(harvests->log, FC_LOG_WARNING, "source %s: cannot be harvested: %m",
                       source->name);
        return;
    }
}

/* Those first that wait longest. A clock that was ahead makes none wait longer than is usual. */
static void run_due(struct fc_harvests *harvests, unsigned under_way)
{
    struct fc_source *list;
    size_t count;
    uint64_t now_ms = fc_clock_wall_ms();
    if (fc_source_list(harvests->home, &list, &count) != FC_OK)
        return;
    while (under_way < AT_ONCE) {
        const struct fc_source *first = NULL;
        for (size_t i = 0; i < count; i++) {
            const struct fc_source *one = &list[i];
            bool due = one->next_ms <= now_ms || one->ended_ms > now_ms;
            if (due && !one->paused && !is_busy(harvests, one) &&
                (!first || one->next_ms < first->next_ms))
                first = one;
        }
        if (!first)
            break;
        run(harvests, first);
        under_way++;
    }
    free(list);
}

/* -- the thread -------------------------------------------------------------------------------- */

static void end_all(struct fc_harvests *harvests)
{
    uint64_t until_us = fc_clock_mono_us() + PATIENCE_MS * 1000ull;
    for (size_t i = 0; i < AT_ONCE; i++)
        if (harvests->running[i].pid > 0)
            (void)kill(harvests->running[i].pid, SIGTERM);
    while (reap(harvests) > 0 && fc_clock_mono_us() < until_us)
        nanosleep(&(struct timespec){.tv_nsec = 10 * 1000 * 1000}, NULL);
    for (size_t i = 0; i < AT_ONCE; i++)
        if (harvests->running[i].pid > 0) {
            (void)kill(harvests->running[i].pid, SIGKILL);
            (void)waitpid(harvests->running[i].pid, NULL, 0);
        }
}

static void *work(void *arg)
{
    struct fc_harvests *harvests = arg;
    pthread_mutex_lock(&harvests->mutex);
    while (!harvests->stop) {
        struct timespec until;
        pthread_mutex_unlock(&harvests->mutex);
        run_due(harvests, reap(harvests));
        clock_gettime(CLOCK_MONOTONIC, &until);
        until.tv_sec += LOOK_MS / 1000;
        pthread_mutex_lock(&harvests->mutex);
        if (!harvests->stop)
            (void)pthread_cond_timedwait(&harvests->wake, &harvests->mutex, &until);
    }
    pthread_mutex_unlock(&harvests->mutex);
    end_all(harvests);
    return NULL;
}

enum fc_err fc_harvests_create(const struct fc_home *home, const struct fc_log *log,
                               struct fc_harvests **out)
{
    struct fc_harvests *harvests = calloc(1, sizeof *harvests);
    pthread_condattr_t monotonic;
    *out = NULL;
    if (!harvests)
        return FC_E_NOMEM;
    harvests->home = home;
    harvests->log = log;
    pthread_condattr_init(&monotonic);
    pthread_condattr_setclock(&monotonic, CLOCK_MONOTONIC);
    pthread_mutex_init(&harvests->mutex, NULL);
    pthread_cond_init(&harvests->wake, &monotonic);
    pthread_condattr_destroy(&monotonic);
    if (pthread_create(&harvests->thread, NULL, work, harvests) != 0) {
        pthread_cond_destroy(&harvests->wake);
        pthread_mutex_destroy(&harvests->mutex);
        free(harvests);
        return FC_E_NOMEM;
    }
    *out = harvests;
    return FC_OK;
}

void fc_harvests_destroy(struct fc_harvests *harvests)
{
    if (!harvests)
        return;
    pthread_mutex_lock(&harvests->mutex);
    harvests->stop = true;
    pthread_cond_signal(&harvests->wake);
    pthread_mutex_unlock(&harvests->mutex);
    pthread_join(harvests->thread, NULL);
    pthread_cond_destroy(&harvests->wake);
    pthread_mutex_destroy(&harvests->mutex);
    free(harvests);
}
