/* While there are mappings, a watcher thread reads the resident size from /proc/self/statm every
 * PAUSE_NS. If it is over the budget, the pages of all mappings are dropped at once, and those
 * still in use fault back in. */
#include "store/util/os/resident_budget.h"

#include <fcntl.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <time.h>
#include <unistd.h>

#include "store/util/list.h"
#include "store/util/thread.h"

enum {
    PAUSE_NS = 2 * 1000 * 1000,
    STEPS_PER_CHECK = 16,
    /* Nothing is released while file-backed pages, including the program's code, take at most
     * FLOOR_BYTES plus 1/FLOOR_DIVISOR of the mappings' size. Otherwise a job whose other memory
     * alone exceeds the budget would take a page fault for each lookup. */
    FLOOR_BYTES = 32 * 1024 * 1024,
    FLOOR_DIVISOR = 32,
};

struct mapping {
    void *start;
    size_t bytes;
};

/* The mutex is held while pages are released, so that no address is reused meanwhile. */
static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER; /* guards the variables below */
static pthread_cond_t changed = PTHREAD_COND_INITIALIZER;
static struct mapping *mappings;
static size_t count, cap, mapped_bytes;
static atomic_size_t budget; /* in bytes; 0 if there is none */
static int statm_fd = -1;
static struct fc_thread watcher;

void fc_resident_add(void *mapping, size_t bytes)
{
    pthread_mutex_lock(&mutex);
    if (fc_list_room(mappings, count, cap)) { /* on failure, its pages are simply never released */
        mappings[count++] = (struct mapping){mapping, bytes};
        mapped_bytes += bytes;
        pthread_cond_signal(&changed);
    }
    pthread_mutex_unlock(&mutex);
}

void fc_resident_remove(const void *mapping)
{
    pthread_mutex_lock(&mutex);
    for (size_t i = 0; i < count; i++) {
        if (mappings[i].start == mapping) {
            mapped_bytes -= mappings[i].bytes;
            mappings[i] = mappings[--count];
            break;
        }
    }
    pthread_mutex_unlock(&mutex);
}

/* The resident size, and the part of it that is backed by files, in bytes. */
static bool read_memory_use(size_t *resident, size_t *file_backed)
{
    char text[128], *at = text;
    ssize_t len = pread(statm_fd, text, sizeof text - 1, 0);
    if (len <= 0)
        return false;
    text[len] = 0;
    const size_t page = (size_t)sysconf(_SC_PAGESIZE);
    (void)strtoul(at, &at, 10); /* the virtual size */
    *resident = strtoul(at, &at, 10) * page;
    *file_backed = strtoul(at, &at, 10) * page;
    return true;
}

/* Releases the pages of all mappings if the budget is exceeded. The caller holds the mutex. */
static void enforce_budget(void)
{
    size_t resident, file_backed;
    if (budget == 0 || count == 0 || !read_memory_use(&resident, &file_backed))
        return;
    if (resident <= budget || file_backed <= FLOOR_BYTES + mapped_bytes / FLOOR_DIVISOR)
        return;
    for (size_t i = 0; i < count; i++)
        (void)madvise(mappings[i].start, mappings[i].bytes, MADV_DONTNEED);
}

static void *watcher_main(void *unused)
{
    const struct timespec pause = {.tv_nsec = PAUSE_NS};
    pthread_mutex_lock(&mutex);
    while (budget > 0) {
        if (count == 0) {
            pthread_cond_wait(&changed, &mutex);
            continue;
        }
        enforce_budget();
        pthread_mutex_unlock(&mutex);
        (void)nanosleep(&pause, nullptr);
        pthread_mutex_lock(&mutex);
    }
    pthread_mutex_unlock(&mutex);
    return unused;
}

bool fc_resident_is_tight(void)
{
    pthread_mutex_lock(&mutex);
    bool tight = budget > 0 && count > 0;
    pthread_mutex_unlock(&mutex);
    return tight;
}

void fc_resident_step(void)
{
    static thread_local unsigned steps;
    if (budget == 0 || ++steps % STEPS_PER_CHECK != 0)
        return;
    pthread_mutex_lock(&mutex);
    enforce_budget();
    pthread_mutex_unlock(&mutex);
}

void fc_resident_budget_start(size_t bytes)
{
    pthread_mutex_lock(&mutex);
    statm_fd = open("/proc/self/statm", O_RDONLY | O_CLOEXEC);
    if (bytes > 0 && statm_fd >= 0 &&
        fc_thread_start(&watcher, "memory-budget", FC_THREAD_MONITOR, watcher_main, nullptr))
        budget = bytes;
    pthread_mutex_unlock(&mutex);
}

void fc_resident_budget_stop(void)
{
    pthread_mutex_lock(&mutex);
    bool running = atomic_exchange(&budget, 0) > 0;
    pthread_cond_signal(&changed);
    pthread_mutex_unlock(&mutex);
    if (running)
        fc_thread_join(&watcher);
    if (statm_fd >= 0)
        close(statm_fd);
    statm_fd = -1;
}

void fc_memory_page_out(const uint8_t **from, const uint8_t *to)
{
    enum { STEP_BYTES = 8 * 1024 * 1024 };
    if (to - *from < STEP_BYTES)
        return;
    /* Shrink the range to whole pages. */
    const uintptr_t page = (uintptr_t)sysconf(_SC_PAGESIZE);
    const uintptr_t first = ((uintptr_t)*from + page - 1) / page * page;
    (void)madvise((void *)first, ((uintptr_t)to - first) / page * page, MADV_PAGEOUT);
    *from = to;
}
