#include "node/http/server/worker_threads.h"

#include <errno.h>
#include <microhttpd.h>
#include <poll.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/eventfd.h>
#include <sys/socket.h>
#include <unistd.h>

#include "store/util/list.h"
#include "store/util/thread.h"

enum { FILES_MS = 100 }; /* delay before retrying accept() after running out of descriptors */

struct newcomer {
    int fd;
    socklen_t len;
    struct sockaddr_storage from;
};
struct newcomers {
    struct newcomer *list;
    size_t count, cap;
};

struct fc_http_loop {
    struct fc_http_loops *all;
    struct MHD_Daemon *server;
    struct fc_thread thread;
    atomic_bool ended;
    int epoll_fd; /* libmicrohttpd's; readable when it has work */
    int wake_fd;
    uint32_t connections_max;
    /* Protected by the shared mutex: */
    uint32_t load; /* its connections, including newly assigned ones */
    struct newcomers given;
    struct fc_http_loop *next;
};

struct fc_http_loops {
    struct fc_http_loop *first;
    /* Never held while libmicrohttpd runs. */
    pthread_mutex_t mutex; /* guards `listening`, and each loop's `load` and `given` */
    int listening;         /* -1: no longer accepting */
};

enum fc_err fc_http_loops_create(struct fc_http_loops **out)
{
    *out = calloc(1, sizeof **out);
    if (!*out)
        return FC_E_NOMEM;
    pthread_mutex_init(&(*out)->mutex, NULL); /* cannot fail */
    (*out)->listening = -1;
    return FC_OK;
}

enum fc_err fc_http_loops_add(struct fc_http_loops *loops, void *server, uint32_t connections_max)
{
    const union MHD_DaemonInfo *info = MHD_get_daemon_info(server, MHD_DAEMON_INFO_EPOLL_FD);
    struct fc_http_loop *loop = calloc(1, sizeof *loop);
    int wake_fd = eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK);
    if (!info || !loop || wake_fd < 0) {
        free(loop);
        if (wake_fd >= 0)
            close(wake_fd);
        MHD_stop_daemon(server);
        return FC_E_NOMEM;
    }
    loop->server = server;
    loop->epoll_fd = info->epoll_fd;
    loop->wake_fd = wake_fd;
    loop->all = loops;
    loop->connections_max = connections_max;
    loop->next = loops->first;
    loops->first = loop;
    return FC_OK;
}

static uint32_t connections(const struct fc_http_loop *loop)
{
    const union MHD_DaemonInfo *info =
        MHD_get_daemon_info(loop->server, MHD_DAEMON_INFO_CURRENT_CONNECTIONS);
    return info ? info->num_connections : loop->connections_max;
}

static bool has_room(const struct fc_http_loop *loop)
{
    return loop->load < loop->connections_max;
}

/* NULL: all loops are full. Ties go to the loop that is awake. */
static struct fc_http_loop *least_loaded(struct fc_http_loop *awake)
{
    struct fc_http_loop *best = has_room(awake) ? awake : NULL;
    for (struct fc_http_loop *loop = awake->all->first; loop; loop = loop->next)
        if (has_room(loop) && (!best || loop->load < best->load))
            best = loop;
    return best;
}

/* Accepts and assigns pending connections while there is capacity. False: the system ran out of
 * descriptors or memory. */
static bool deal_newcomers(struct fc_http_loop *awake)
{
    struct fc_http_loop *loop;
    while ((loop = least_loaded(awake))) {
        struct newcomers *given = &loop->given;
        if (!fc_list_room(given->list, given->count, given->cap))
            return false;
        struct newcomer *one = &given->list[given->count];
        one->len = sizeof one->from;
        one->fd = accept4(loop->all->listening, (struct sockaddr *)&one->from, &one->len,
                          SOCK_CLOEXEC | SOCK_NONBLOCK);
        if (one->fd < 0)
            return errno != EMFILE && errno != ENFILE && errno != ENOBUFS;
        loop->load++;
        if (++given->count == 1 && loop != awake)
            fc_http_loop_wake(loop);
    }
    return true;
}

/* False: as for deal_newcomers. */
static bool take_newcomers(struct fc_http_loop *loop, bool some_wait)
{
    pthread_mutex_lock(&loop->all->mutex);
    bool dealt = !some_wait || loop->all->listening < 0 || deal_newcomers(loop);
    struct newcomers given = loop->given;
    loop->given = (struct newcomers){0};
    pthread_mutex_unlock(&loop->all->mutex);
    for (size_t i = 0; i < given.count; i++) { /* closed on failure */
        (void)MHD_add_connection(loop->server, given.list[i].fd,
                                 (struct sockaddr *)&given.list[i].from, given.list[i].len);
    }
    free(given.list);
    return dealt;
}

enum { TO_DO, WOKEN, NEWCOMERS, FDS };

/* Does the pending work and sets up `fds`. Returns the timeout for poll(2). */
static int work(struct fc_http_loop *loop, struct pollfd fds[FDS])
{
    MHD_UNSIGNED_LONG_LONG wait_ms = INT32_MAX;
    bool dealt = take_newcomers(loop, fds[NEWCOMERS].revents != 0);
    MHD_run(loop->server);
    bool timed = MHD_get_timeout(loop->server, &wait_ms) == MHD_YES;
    if (!dealt && (!timed || wait_ms > FILES_MS)) {
        wait_ms = FILES_MS;
        timed = true;
    }
    uint32_t held = connections(loop);
    pthread_mutex_lock(&loop->all->mutex);
    loop->load = held + (uint32_t)loop->given.count;
    fds[NEWCOMERS].fd = has_room(loop) && dealt ? loop->all->listening : -1;
    pthread_mutex_unlock(&loop->all->mutex);
    return !timed ? -1 : wait_ms < INT32_MAX ? (int)wait_ms : INT32_MAX;
}

static void *run(void *arg)
{
    struct fc_http_loop *loop = arg;
    struct pollfd fds[FDS] = {[TO_DO] = {.fd = loop->epoll_fd, .events = POLLIN},
                              [WOKEN] = {.fd = loop->wake_fd, .events = POLLIN},
                              [NEWCOMERS] = {.fd = -1, .events = POLLIN}};
    while (!atomic_load(&loop->ended)) {
        eventfd_t count;
        if (fds[WOKEN].revents)
            (void)eventfd_read(loop->wake_fd, &count); /* reset before doing the work it signals */
        int wait_ms = work(loop, fds);
        (void)poll(fds, FDS, wait_ms);
    }
    return NULL;
}

enum fc_err fc_http_loops_start(struct fc_http_loops *loops, int listening)
{
    loops->listening = listening;
    for (struct fc_http_loop *loop = loops->first; loop; loop = loop->next)
        if (!fc_thread_start(&loop->thread, "http", FC_THREAD_READER, run, loop))
            return FC_E_NOMEM;
    return FC_OK;
}

void fc_http_loops_yield(struct fc_http_loops *loops)
{
    pthread_mutex_lock(&loops->mutex);
    loops->listening = -1;
    pthread_mutex_unlock(&loops->mutex);
    for (struct fc_http_loop *loop = loops->first; loop; loop = loop->next)
        fc_http_loop_wake(loop);
}

void fc_http_loops_destroy(struct fc_http_loops *loops)
{
    if (!loops)
        return;
    for (struct fc_http_loop *loop = loops->first; loop; loop = loop->next) {
        if (loop->thread.started) {
            atomic_store(&loop->ended, true);
            fc_http_loop_wake(loop);
            fc_thread_join(&loop->thread);
        }
    }
    for (struct fc_http_loop *loop = loops->first, *next; loop; loop = next) {
        next = loop->next;
        for (size_t i = 0; i < loop->given.count; i++)
            close(loop->given.list[i].fd);
        free(loop->given.list);
        MHD_stop_daemon(loop->server);
        close(loop->wake_fd);
        free(loop);
    }
    pthread_mutex_destroy(&loops->mutex);
    free(loops);
}

struct fc_http_loop *fc_http_loop_of(const struct fc_http_loops *loops, void *link)
{
    const union MHD_ConnectionInfo *info =
        MHD_get_connection_info(link, MHD_CONNECTION_INFO_DAEMON);
    struct fc_http_loop *loop = loops->first;
    while (loop->next && loop->server != info->daemon)
        loop = loop->next;
    return loop;
}

void fc_http_loop_wake(struct fc_http_loop *loop)
{
    (void)eventfd_write(loop->wake_fd, 1); /* a full counter is readable too */
}
