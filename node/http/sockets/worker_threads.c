#include "node/http/sockets/worker_threads.h"

#include <errno.h>
#include <poll.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/eventfd.h>
#include <sys/socket.h>
#include <unistd.h>

#include "node/os/libmicrohttpd.h"
#include "store/util/list.h"
#include "store/util/thread.h"

/* The delay before retrying accept() after running out of descriptors. */
enum { ACCEPT_RETRY_MS = 100 };

struct accepted_socket {
    int fd;
    socklen_t address_len;
    struct sockaddr_storage address;
};

struct socket_list {
    struct accepted_socket *list;
    size_t count, cap;
};

struct fc_http_loop {
    struct fc_http_loops *pool;
    struct MHD_Daemon *server;
    struct fc_thread thread;
    atomic_bool stop_requested;
    int epoll_fd; /* libmicrohttpd's; readable when it has work */
    int wake_fd;  /* an eventfd with which other threads interrupt poll() */
    uint32_t connections_max;
    /* Protected by the shared mutex: */
    uint32_t load;               /* its connections, including newly assigned ones */
    struct socket_list assigned; /* accepted for this loop, but not yet added to its server */
    struct fc_http_loop *next;
};

struct fc_http_loops {
    struct fc_http_loop *first;
    /* Never held while libmicrohttpd runs. */
    pthread_mutex_t mutex; /* guards `listen_fd`, and each loop's `load` and `assigned` */
    int listen_fd;         /* -1: no longer accepting */
};

enum fc_err fc_http_loops_create(struct fc_http_loops **out)
{
    *out = calloc(1, sizeof **out);
    if (!*out)
        return FC_E_NOMEM;
    pthread_mutex_init(&(*out)->mutex, nullptr); /* cannot fail */
    (*out)->listen_fd = -1;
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
    loop->pool = loops;
    loop->connections_max = connections_max;
    loop->next = loops->first;
    loops->first = loop;
    return FC_OK;
}

static uint32_t count_connections(const struct fc_http_loop *loop)
{
    const union MHD_DaemonInfo *info =
        MHD_get_daemon_info(loop->server, MHD_DAEMON_INFO_CURRENT_CONNECTIONS);
    return info ? info->num_connections : loop->connections_max;
}

static bool has_capacity(const struct fc_http_loop *loop)
{
    return loop->load < loop->connections_max;
}

/* Returns the loop with the fewest connections, or NULL if all are full. Ties go to `self`, which
 * is already awake. */
static struct fc_http_loop *least_loaded(struct fc_http_loop *self)
{
    struct fc_http_loop *best = has_capacity(self) ? self : nullptr;
    for (struct fc_http_loop *loop = self->pool->first; loop; loop = loop->next)
        if (has_capacity(loop) && (!best || loop->load < best->load))
            best = loop;
    return best;
}

/* Accepts and assigns pending connections while there is capacity, with the mutex held. Returns
 * false if the system ran out of descriptors or memory. */
static bool accept_connections(struct fc_http_loop *self)
{
    for (struct fc_http_loop *loop = least_loaded(self); loop; loop = least_loaded(self)) {
        struct socket_list *assigned = &loop->assigned;
        if (!fc_list_room(assigned->list, assigned->count, assigned->cap))
            return false;
        struct accepted_socket *accepted = &assigned->list[assigned->count];
        accepted->address_len = sizeof accepted->address;
        accepted->fd = accept4(loop->pool->listen_fd, (struct sockaddr *)&accepted->address,
                               &accepted->address_len, SOCK_CLOEXEC | SOCK_NONBLOCK);
        if (accepted->fd < 0)
            return errno != EMFILE && errno != ENFILE && errno != ENOBUFS;
        loop->load++;
        assigned->count++;
        /* If the list was not empty, that loop has been woken already. */
        if (assigned->count == 1 && loop != self)
            fc_http_loop_wake(loop);
    }
    return true;
}

/* Accepts connections if `listener_ready`, and adds those assigned to this loop to its server.
 * Returns false if accepting ran out of descriptors or memory. */
static bool adopt_connections(struct fc_http_loop *loop, bool listener_ready)
{
    pthread_mutex_lock(&loop->pool->mutex);
    bool can_accept = true;
    if (listener_ready && loop->pool->listen_fd >= 0)
        can_accept = accept_connections(loop);
    struct socket_list assigned = loop->assigned;
    loop->assigned = (struct socket_list){};
    pthread_mutex_unlock(&loop->pool->mutex);

    /* MHD_add_connection closes the socket if it fails. */
    for (size_t i = 0; i < assigned.count; i++) {
        (void)MHD_add_connection(loop->server, assigned.list[i].fd,
                                 (struct sockaddr *)&assigned.list[i].address,
                                 assigned.list[i].address_len);
    }
    free(assigned.list);
    return can_accept;
}

enum { POLL_MHD, POLL_WAKEUP, POLL_LISTENER, POLL_COUNT };

/* Does the pending work and sets up `fds`. Returns the timeout for poll(2). */
static int run_once(struct fc_http_loop *loop, struct pollfd fds[POLL_COUNT])
{
    MHD_UNSIGNED_LONG_LONG wait_ms = INT32_MAX;
    bool can_accept = adopt_connections(loop, fds[POLL_LISTENER].revents != 0);
    MHD_run(loop->server);
    bool has_timeout = MHD_get_timeout(loop->server, &wait_ms) == MHD_YES;
    if (!can_accept && (!has_timeout || wait_ms > ACCEPT_RETRY_MS)) {
        wait_ms = ACCEPT_RETRY_MS;
        has_timeout = true;
    }

    uint32_t open_count = count_connections(loop);
    pthread_mutex_lock(&loop->pool->mutex);
    loop->load = open_count + (uint32_t)loop->assigned.count;
    /* poll() ignores a descriptor of -1, so a loop that cannot accept is not woken by new
     * clients. */
    fds[POLL_LISTENER].fd = has_capacity(loop) && can_accept ? loop->pool->listen_fd : -1;
    pthread_mutex_unlock(&loop->pool->mutex);

    if (!has_timeout)
        return -1;
    return wait_ms < INT32_MAX ? (int)wait_ms : INT32_MAX;
}

static void *run_loop(void *arg)
{
    struct fc_http_loop *loop = arg;
    struct pollfd fds[POLL_COUNT] = {[POLL_MHD] = {.fd = loop->epoll_fd, .events = POLLIN},
                                     [POLL_WAKEUP] = {.fd = loop->wake_fd, .events = POLLIN},
                                     [POLL_LISTENER] = {.fd = -1, .events = POLLIN}};
    while (!atomic_load(&loop->stop_requested)) {
        eventfd_t count;
        if (fds[POLL_WAKEUP].revents)
            (void)eventfd_read(loop->wake_fd, &count); /* reset before doing the work it signals */
        int wait_ms = run_once(loop, fds);
        (void)poll(fds, POLL_COUNT, wait_ms);
    }
    return nullptr;
}

enum fc_err fc_http_loops_start(struct fc_http_loops *loops, int listen_fd)
{
    loops->listen_fd = listen_fd;
    for (struct fc_http_loop *loop = loops->first; loop; loop = loop->next)
        if (!fc_thread_start(&loop->thread, "http", FC_THREAD_READER, run_loop, loop))
            return FC_E_NOMEM;
    return FC_OK;
}

void fc_http_loops_yield(struct fc_http_loops *loops)
{
    pthread_mutex_lock(&loops->mutex);
    loops->listen_fd = -1;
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
            atomic_store(&loop->stop_requested, true);
            fc_http_loop_wake(loop);
            fc_thread_join(&loop->thread);
        }
    }
    for (struct fc_http_loop *loop = loops->first, *next; loop; loop = next) {
        next = loop->next;
        for (size_t i = 0; i < loop->assigned.count; i++)
            close(loop->assigned.list[i].fd);
        free(loop->assigned.list);
        MHD_stop_daemon(loop->server);
        close(loop->wake_fd);
        free(loop);
    }
    pthread_mutex_destroy(&loops->mutex);
    free(loops);
}

struct fc_http_loop *fc_http_loop_of(const struct fc_http_loops *loops, void *connection)
{
    const union MHD_ConnectionInfo *info =
        MHD_get_connection_info(connection, MHD_CONNECTION_INFO_DAEMON);
    struct fc_http_loop *loop = loops->first;
    while (loop->next && loop->server != info->daemon)
        loop = loop->next;
    return loop;
}

void fc_http_loop_wake(struct fc_http_loop *loop)
{
    (void)eventfd_write(loop->wake_fd, 1); /* a full counter is readable too */
}
