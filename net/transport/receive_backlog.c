#include "net/transport/receive_backlog.h"

#include <linux/tcp.h>
#include <netinet/in.h>
#include <poll.h>
#include <pthread.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>
#include <sys/eventfd.h>
#include <unistd.h>

#include "store/util/list.h"
#include "store/util/thread.h"

enum { LOOK_MS = 100 };

struct watched {
    int fd; /* -1: free */
    struct fc_far_end far;
    uint64_t taken, unread; /* from the kernel's counters, as of the last check */
};
struct fc_intake {
    struct fc_intake_bounds bounds;
    struct fc_thread thread;
    pthread_mutex_t lock; /* guards the fields below */
    struct watched *list;
    uint32_t count, cap;
    uint32_t open;
    int wake_fd; /* written to request another check, or to stop the thread */
    bool stopping;
};

struct fc_far_end fc_far_end_of(int fd)
{
    struct fc_far_end far = {.len = sizeof far.peer};
    if (getpeername(fd, (struct sockaddr *)&far.peer, &far.len) != 0)
        far.len = 0;
    return far;
}

static bool is_still(int fd, const struct fc_far_end *far)
{
    struct fc_far_end now = fc_far_end_of(fd);
    return now.len != 0 && now.len == far->len && memcmp(&now.peer, &far->peer, now.len) == 0;
}

void fc_far_end_shut(int fd, const struct fc_far_end *far)
{
    if (is_still(fd, far))
        shutdown(fd, SHUT_RDWR);
}

/* -- the thread -------------------------------------------------------------------------------- */

/* False: the kernel does not provide this counter. */
static bool counts(int fd, struct tcp_info *info)
{
    socklen_t len = sizeof *info;
    return getsockopt(fd, IPPROTO_TCP, TCP_INFO, info, &len) == 0 &&
           len >= offsetof(struct tcp_info, tcpi_notsent_bytes) + sizeof info->tcpi_notsent_bytes;
}

static uint64_t received(int fd)
{
    struct tcp_info info;
    return counts(fd, &info) ? info.tcpi_bytes_received : 0;
}

static void look(struct fc_intake *intake)
{
    struct watched *most = NULL;
    uint64_t all = 0;
    for (uint32_t i = 0; i < intake->count; i++) {
        struct watched *one = &intake->list[i];
        uint64_t came = one->fd >= 0 ? received(one->fd) : 0;
        one->unread = came > one->taken && is_still(one->fd, &one->far) ? came - one->taken : 0;
        if (one->unread > intake->bounds.link)
            fc_far_end_shut(one->fd, &one->far);
        if (!most || one->unread > most->unread)
            most = one;
        all += one->unread;
    }
    if (most && all > intake->bounds.all)
        fc_far_end_shut(most->fd, &most->far);
}

static void *watch_main(void *arg)
{
    struct fc_intake *intake = arg;
    int wait_ms = -1;
    bool stopping = false;
    while (!stopping) {
        struct pollfd polled = {.fd = intake->wake_fd, .events = POLLIN};
        uint64_t count;
        if (poll(&polled, 1, wait_ms) > 0 && read(intake->wake_fd, &count, sizeof count) < 0)
            continue;
        pthread_mutex_lock(&intake->lock);
        look(intake);
        wait_ms = intake->open > 0 ? LOOK_MS : -1;
        stopping = intake->stopping;
        pthread_mutex_unlock(&intake->lock);
    }
    return NULL;
}

static void wake(const struct fc_intake *intake)
{
    const uint64_t one = 1;
    ssize_t written =
        write(intake->wake_fd, &one, sizeof one); /* counter full: the thread is already awake */
    (void)written;
}

/* -- from the outside -------------------------------------------------------------------------- */

enum fc_err fc_intake_create(const struct fc_intake_bounds *bounds, struct fc_intake **intake)
{
    struct fc_intake *made = calloc(1, sizeof *made);
    if (!made)
        return FC_E_NOMEM;
    made->bounds = *bounds;
    made->wake_fd = eventfd(0, EFD_NONBLOCK | EFD_CLOEXEC);
    pthread_mutex_init(&made->lock, NULL);
    if (made->wake_fd >= 0 &&
        fc_thread_start(&made->thread, "intake-monitor", FC_THREAD_MONITOR, watch_main, made)) {
        *intake = made;
        return FC_OK;
    }
    if (made->wake_fd >= 0)
        close(made->wake_fd);
    pthread_mutex_destroy(&made->lock);
    free(made);
    return FC_E_IO;
}

void fc_intake_destroy(struct fc_intake *intake)
{
    if (!intake)
        return;
    pthread_mutex_lock(&intake->lock);
    intake->stopping = true;
    pthread_mutex_unlock(&intake->lock);
    wake(intake);
    fc_thread_join(&intake->thread);
    pthread_mutex_destroy(&intake->lock);
    close(intake->wake_fd);
    free(intake->list);
    free(intake);
}

/* A free slot in the list; its end: out of memory. */
static uint32_t place_free(struct fc_intake *intake)
{
    uint32_t at = 0;
    while (at < intake->count && intake->list[at].fd >= 0)
        at++;
    if (at == intake->count && fc_list_room(intake->list, intake->count, intake->cap))
        intake->count++;
    return at;
}

uint32_t fc_intake_watch(struct fc_intake *intake, int fd)
{
    pthread_mutex_lock(&intake->lock);
    uint32_t at = place_free(intake);
    bool made = at < intake->count;
    if (made) {
        intake->list[at] = (struct watched){.fd = fd, .far = fc_far_end_of(fd)};
        intake->open++;
    }
    bool first = made && intake->open == 1;
    pthread_mutex_unlock(&intake->lock);
    if (first)
        wake(intake);
    return made ? at + 1 : 0;
}

void fc_intake_leave(struct fc_intake *intake, uint32_t number)
{
    if (number == 0)
        return;
    pthread_mutex_lock(&intake->lock);
    intake->list[number - 1] = (struct watched){.fd = -1};
    intake->open--;
    pthread_mutex_unlock(&intake->lock);
}

bool fc_intake_took(struct fc_intake *intake, uint32_t number, size_t bytes)
{
    if (number == 0)
        return false;
    pthread_mutex_lock(&intake->lock);
    struct watched *one = &intake->list[number - 1];
    one->taken += bytes;
    one->unread -= bytes < one->unread ? bytes : one->unread;
    bool crowded = one->unread > intake->bounds.crowded;
    pthread_mutex_unlock(&intake->lock);
    return crowded;
}

bool fc_intake_is_clear(struct fc_intake *intake, uint32_t number)
{
    struct tcp_info info;
    if (number == 0)
        return false;
    pthread_mutex_lock(&intake->lock);
    const struct watched *one = &intake->list[number - 1];
    bool clear = one->fd >= 0 && is_still(one->fd, &one->far) && counts(one->fd, &info) &&
                 info.tcpi_notsent_bytes == 0;
    pthread_mutex_unlock(&intake->lock);
    return clear;
}
