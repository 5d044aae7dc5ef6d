#include "node/http/loops.h"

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

enum {
    NEWCOMERS_MAX = 4, /* in one turn, or as many as there are */
    FILES_MS = 100,    /* until one is tried again that there was no file for */
};

struct fc_http_loop {
    struct MHD_Daemon *server;
    pthread_t thread;
    bool started;
    atomic_bool ended;
    pthread_mutex_t mutex; /* held while the library works, not while the thread sleeps */
    int epoll_fd;          /* the library's: readable when there is something to do */
    int wake_fd;
    int listening;     /* -1: no more */
    bool out_of_files; /* the system had none for a newcomer */
    uint32_t connections_max;
    struct fc_http_loop *next;
};

struct fc_http_loops {
    struct fc_http_loop *first;
};

enum fc_err fc_http_loops_create(struct fc_http_loops **out)
{
    *out = calloc(1, sizeof **out);
    return *out ? FC_OK : FC_E_NOMEM;
}

enum fc_err fc_http_loops_add(struct fc_http_loops *loops, void *server, uint32_t connections_max)
{
    const union MHD_DaemonInfo *info = MHD_get_daemon_info(server, MHD_DAEMON_INFO_EPOLL_FD);
    struct fc_http_loop *loop = calloc(1, sizeof *loop);
    int wake_fd = eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK);
    if (!info || !loop || wake_fd < 0) {
        free(loop);
        if (wake_fd >= 0) {
            close(wake_fd);
        }
        MHD_stop_daemon(server);
        return FC_E_NOMEM;
    }
    loop->server = server;
    loop->epoll_fd = info->epoll_fd;
    loop->wake_fd = wake_fd;
    loop->listening = -1;
    loop->connections_max = connections_max;
    pthread_mutex_init(&loop->mutex, NULL); /* has nothing to fail at */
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
    return connections(loop) < loop->connections_max;
}

/* Some are left for the other threads. A turn takes the longer the more there are, and a crowd
 * would wait for many. */
static void take_newcomers(struct fc_http_loop *loop)
{
    uint32_t held = connections(loop), most = held > NEWCOMERS_MAX ? held : NEWCOMERS_MAX;
    for (uint32_t i = 0; i < most && has_room(loop); i++) {
        struct sockaddr_storage from;
        socklen_t len = sizeof from;
        int fd =
            accept4(loop->listening, (struct sockaddr *)&from, &len, SOCK_CLOEXEC | SOCK_NONBLOCK);
        if (fd < 0) {
            loop->out_of_files = errno == EMFILE || errno == ENFILE || errno == ENOBUFS;
            return;
        }
        (void)MHD_add_connection(loop->server, fd, (struct sockaddr *)&from, len); /* or closed */
    }
}

enum { TO_DO, WOKEN, NEWCOMERS, FDS };

/* Does what there is to do, and says what to wait for next. Returned is for how long, as poll(2)
 * has it. */
static int work(struct fc_http_loop *loop, struct pollfd fds[FDS])
{
    MHD_UNSIGNED_LONG_LONG wait_ms = INT32_MAX;
    pthread_mutex_lock(&loop->mutex);
    loop->out_of_files = false;
    if (fds[NEWCOMERS].revents && loop->listening >= 0) {
        take_newcomers(loop);
    }
    MHD_run(loop->server);
    bool timed = MHD_get_timeout(loop->server, &wait_ms) == MHD_YES;
    if (loop->out_of_files && (!timed || wait_ms > FILES_MS)) {
        wait_ms = FILES_MS;
        timed = true;
    }
    fds[NEWCOMERS].fd = has_room(loop) && !loop->out_of_files ? loop->listening : -1;
    pthread_mutex_unlock(&loop->mutex);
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
        if (fds[WOKEN].revents) {
            (void)eventfd_read(loop->wake_fd, &count); /* before the work it stands for */
        }
        int wait_ms = work(loop, fds);
        (void)poll(fds, FDS, wait_ms);
    }
    return NULL;
}

enum fc_err fc_http_loops_start(struct fc_http_loops *loops, int listening)
{
    for (struct fc_http_loop *loop = loops->first; loop; loop = loop->next) {
        loop->listening = listening;
        loop->started = pthread_create(&loop->thread, NULL, run, loop) == 0;
        if (!loop->started) {
            return FC_E_NOMEM;
        }
    }
    return FC_OK;
}

void fc_http_loops_yield(struct fc_http_loops *loops)
{
    for (struct fc_http_loop *loop = loops->first; loop; loop = loop->next) {
        pthread_mutex_lock(&loop->mutex);
        loop->listening = -1;
        pthread_mutex_unlock(&loop->mutex);
        fc_http_loop_wake(loop);
    }
}

void fc_http_loops_destroy(struct fc_http_loops *loops)
{
    for (struct fc_http_loop *loop = loops ? loops->first : NULL, *next; loop; loop = next) {
        next = loop->next;
        if (loop->started) {
            atomic_store(&loop->ended, true);
            fc_http_loop_wake(loop);
            pthread_join(loop->thread, NULL);
        }
        MHD_stop_daemon(loop->server);
        pthread_mutex_destroy(&loop->mutex);
        close(loop->wake_fd);
        free(loop);
    }
    free(loops);
}

struct fc_http_loop *fc_http_loop_of(const struct fc_http_loops *loops, void *link)
{
    const union MHD_ConnectionInfo *info =
        MHD_get_connection_info(link, MHD_CONNECTION_INFO_DAEMON);
    struct fc_http_loop *loop = loops->first;
    while (loop->next && loop->server != info->daemon) {
        loop = loop->next;
    }
    return loop;
}

void fc_http_loop_wake(struct fc_http_loop *loop)
{
    (void)eventfd_write(loop->wake_fd, 1); /* full, it is readable as well */
}
