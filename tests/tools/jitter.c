/* Preloaded into tests to expose races: pauses fedcat at random, as a busy machine would.
 *
 * Each process decides whether it starts late, and each thread whether it is slow, so that
 * commands, daemons and background threads overtake each other. Other programs are not affected.
 * FEDCAT_JITTER is the longest pause in milliseconds. */
#include <dlfcn.h>
#include <errno.h>
#include <poll.h>
#include <pthread.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/random.h>
#include <time.h>
#include <unistd.h>

enum { LATE_ONE_IN = 4, SLOW_ONE_IN = 3, PAUSE_ONE_IN = 3, MS_PER_S = 1000, NS_PER_MS = 1000000 };

static uint32_t longest_ms; /* 0 in other programs */
static int (*real_poll)(struct pollfd *, nfds_t, int);
static int (*real_fdatasync)(int);
static int (*real_unlock)(pthread_mutex_t *);

static uint32_t random_below(uint32_t limit)
{
    uint32_t value = 0;
    return getrandom(&value, sizeof value, 0) == sizeof value ? value % limit : 0;
}

static int64_t now_ms(void)
{
    struct timespec now;
    clock_gettime(CLOCK_MONOTONIC_COARSE, &now);
    return (int64_t)now.tv_sec * MS_PER_S + now.tv_nsec / NS_PER_MS;
}

static void pause_ms(uint32_t ms)
{
    struct timespec time = {.tv_sec = ms / MS_PER_S, .tv_nsec = (long)(ms % MS_PER_S) * NS_PER_MS};
    nanosleep(&time, nullptr);
}

/* A slow thread runs for about as long as it paused, so it keeps at least a third of its speed. */
static void maybe_pause(void)
{
    static thread_local bool decided, slow;
    static thread_local int64_t not_before;
    if (longest_ms == 0)
        return;
    int saved = errno;
    if (!decided) {
        decided = true;
        slow = random_below(SLOW_ONE_IN) == 0;
    }
    if (slow && now_ms() >= not_before && random_below(PAUSE_ONE_IN) == 0) {
        uint32_t ms = random_below(longest_ms);
        pause_ms(ms);
        not_before = now_ms() + random_below(2 * ms + 1);
    }
    errno = saved;
}

/* Other libraries' constructors may call the wrappers before ours has run. */
static void find_functions(void)
{
    *(void **)&real_poll = dlsym(RTLD_NEXT, "poll");
    *(void **)&real_fdatasync = dlsym(RTLD_NEXT, "fdatasync");
    *(void **)&real_unlock = dlsym(RTLD_NEXT, "pthread_mutex_unlock");
}

__attribute__((constructor)) static void start(void)
{
    const char *setting = getenv("FEDCAT_JITTER");
    find_functions();
    if (!setting || strcmp(program_invocation_short_name, "fedcat") != 0)
        return;
    longest_ms = (uint32_t)strtoul(setting, nullptr, 0);
    if (longest_ms > 0 && random_below(LATE_ONE_IN) == 0)
        pause_ms(random_below(2 * longest_ms));
}

int poll(struct pollfd *fds, nfds_t nfds, int timeout)
{
    if (!real_poll)
        find_functions();
    int ready = real_poll(fds, nfds, timeout);
    maybe_pause();
    return ready;
}

int fdatasync(int fildes)
{
    if (!real_fdatasync)
        find_functions();
    maybe_pause();
    return real_fdatasync(fildes);
}

int pthread_mutex_unlock(pthread_mutex_t *mutex)
{
    if (!real_unlock)
        find_functions();
    int result = real_unlock(mutex);
    maybe_pause();
    return result;
}
