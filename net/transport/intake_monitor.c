/* In this file, `monitor` is ZeroMQ's socket monitor, which reports accepted and ended connections.
 * The owner is the transport's thread, which reads the messages. The watching thread drains the
 * monitor too, so that it sees new connections while the owner is busy, and queues those events for
 * the owner. */
#include "net/transport/intake_monitor.h"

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

enum {
    CHECK_MS = 100,
    HANDSHAKE_CHECK_MS = 10,
    /* A CURVE server sends 234 bytes, or 246 with a refusal, before it sends READY to a client
     * whose key it has admitted. */
    SENT_BEFORE_READY_BYTES = 256,
    EVENTS_PER_CHECK = 2048,
    PROGRESS_BYTES_MIN = 1024, /* a smaller backlog is only the handshake, which nobody reads */
};

struct connection {
    int fd; /* -1: free */
    struct fc_far_end far;
    /* bytes that the owner has read, and the backlog at the last check */
    uint64_t consumed, unread;
    uint64_t reported; /* all that had arrived when progress was last taken */
    bool authenticated;
};

struct fc_intake {
    struct fc_intake_bounds bounds;
    struct fc_thread thread;
    pthread_mutex_t lock; /* guards the fields below */
    struct connection *list;
    uint32_t count, cap;
    uint32_t open;       /* the entries of `list` that are in use */
    bool has_handshakes; /* some connection is in its handshake */
    void *monitor;       /* or NULL */
    int owner_wake_fd;
    struct fc_intake_event *events;                      /* read from the monitor, oldest first */
    size_t event_count, event_cap, waiting, waiting_max; /* `waiting` counts the ACCEPTED events */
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

static bool is_same_connection(int fd, const struct fc_far_end *far)
{
    struct fc_far_end now = fc_far_end_of(fd);
    return now.len != 0 && now.len == far->len && memcmp(&now.peer, &far->peer, now.len) == 0;
}

void fc_far_end_shut(int fd, const struct fc_far_end *far)
{
    if (is_same_connection(fd, far))
        shutdown(fd, SHUT_RDWR);
}

static void wake(int fd)
{
    (void)eventfd_write(fd, 1); /* a full counter is readable too */
}

/* -- connections and events; the lock is held -------------------------------------------------- */

/* Returns the connection's number, which is its index plus 1, or 0 if out of memory. */
static uint32_t add_connection(struct fc_intake *intake, int fd)
{
    uint32_t at = 0;
    while (at < intake->count && intake->list[at].fd >= 0)
        at++;
    if (at == intake->count && !fc_list_room(intake->list, intake->count, intake->cap))
        return 0;
    if (at == intake->count)
        intake->count++;
    intake->list[at] = (struct connection){.fd = fd, .far = fc_far_end_of(fd)};
    intake->open++;
    if (!intake->has_handshakes)
        wake(intake->wake_fd);
    intake->has_handshakes = true;
    return at + 1;
}

static void remove_connection(struct fc_intake *intake, uint32_t number)
{
    if (number == 0)
        return;
    intake->list[number - 1] = (struct connection){.fd = -1};
    intake->open--;
}

static struct fc_intake_event read_event(struct fc_intake *intake)
{
    uint32_t fd = 0;
    enum fc_monitor_event kind = fc_monitor_next(intake->monitor, &fd);
    struct fc_intake_event event = {.kind = kind, .fd = (int)fd};
    if (kind == FC_MONITOR_ACCEPTED)
        event.number = add_connection(intake, event.fd);
    return event;
}

static struct fc_intake_event take_event(struct fc_intake *intake, size_t at)
{
    struct fc_intake_event event = intake->events[at];
    intake->event_count--;
    memmove(&intake->events[at], &intake->events[at + 1],
            (intake->event_count - at) * sizeof event);
    if (event.kind == FC_MONITOR_ACCEPTED)
        intake->waiting--;
    return event;
}

/* Queues an event for the owner; the caller has reserved the space. If a connection ends while its
 * ACCEPTED event is still queued, both events are dropped. That is safe because the owner takes all
 * events before it admits a key, so the connection has delivered nothing. */
static void queue_event(struct fc_intake *intake, struct fc_intake_event event)
{
    for (size_t i = intake->event_count; event.kind == FC_MONITOR_ENDED && i-- > 0;) {
        if (intake->events[i].fd == event.fd && intake->events[i].kind == FC_MONITOR_ACCEPTED) {
            remove_connection(intake, take_event(intake, i).number);
            return;
        }
    }
    intake->events[intake->event_count++] = event;
    if (event.kind != FC_MONITOR_ACCEPTED)
        return;
    intake->waiting++;
    if (intake->waiting > intake->waiting_max && event.number > 0)
        fc_far_end_shut(event.fd, &intake->list[event.number - 1].far);
}

static void drain_monitor(struct fc_intake *intake)
{
    unsigned count = 0;
    for (; intake->monitor && count < EVENTS_PER_CHECK; count++) {
        if (!fc_list_room(intake->events, intake->event_count, intake->event_cap))
            break;
        struct fc_intake_event event = read_event(intake);
        if (event.kind == FC_MONITOR_NOTHING)
            break;
        queue_event(intake, event);
    }
    if (count > 0)
        wake(intake->owner_wake_fd);
}

/* -- the thread -------------------------------------------------------------------------------- */

/* Returns false if the kernel does not provide the counters. */
static bool read_tcp_info(int fd, struct tcp_info *info)
{
    socklen_t len = sizeof *info;
    return getsockopt(fd, IPPROTO_TCP, TCP_INFO, info, &len) == 0 &&
           len >= offsetof(struct tcp_info, tcpi_notsent_bytes) + sizeof info->tcpi_notsent_bytes;
}

static uint64_t bytes_received(int fd)
{
    struct tcp_info info;
    return read_tcp_info(fd, &info) ? info.tcpi_bytes_received : 0;
}

/* Closes the connections that send too much before they have authenticated. The state of a
 * handshake is inferred from TCP's counters: a peer that has acknowledged more than
 * SENT_BEFORE_READY_BYTES must have been admitted. */
static void check_handshakes(struct fc_intake *intake)
{
    intake->has_handshakes = false;
    for (uint32_t i = 0; i < intake->count && intake->bounds.handshake > 0; i++) {
        struct connection *conn = &intake->list[i];
        struct tcp_info info;
        if (conn->fd < 0 || conn->authenticated || !read_tcp_info(conn->fd, &info))
            continue;
        conn->authenticated = info.tcpi_bytes_acked > SENT_BEFORE_READY_BYTES;
        if (!conn->authenticated && info.tcpi_bytes_received > intake->bounds.handshake)
            fc_far_end_shut(conn->fd, &conn->far);
        intake->has_handshakes = intake->has_handshakes || !conn->authenticated;
    }
}

/* Closes each connection that is over its limit, and the largest if the total is. */
static void check_backlogs(struct fc_intake *intake)
{
    struct connection *largest = nullptr;
    uint64_t total = 0;
    for (uint32_t i = 0; i < intake->count; i++) {
        struct connection *conn = &intake->list[i];
        uint64_t arrived = conn->fd >= 0 ? bytes_received(conn->fd) : 0;
        conn->unread = arrived > conn->consumed && is_same_connection(conn->fd, &conn->far)
                           ? arrived - conn->consumed
                           : 0;
        if (conn->unread > intake->bounds.link)
            fc_far_end_shut(conn->fd, &conn->far);
        if (!largest || conn->unread > largest->unread)
            largest = conn;
        total += conn->unread;
    }
    if (largest && total > intake->bounds.all)
        fc_far_end_shut(largest->fd, &largest->far);
}

/* Checks handshakes every HANDSHAKE_CHECK_MS while there are any, and backlogs every CHECK_MS. The
 * time is estimated by adding up the timeouts of poll(). With nothing to watch, the thread sleeps
 * until it is woken. */
static void *watch_main(void *arg)
{
    struct fc_intake *intake = arg;
    int wait_ms = -1, since_check_ms = 0;
    bool stopping = false;
    while (!stopping) {
        struct pollfd polled = {.fd = intake->wake_fd, .events = POLLIN};
        uint64_t count;
        if (poll(&polled, 1, wait_ms) > 0 && read(intake->wake_fd, &count, sizeof count) < 0)
            continue;
        since_check_ms += wait_ms < 0 ? CHECK_MS : wait_ms;
        pthread_mutex_lock(&intake->lock);
        drain_monitor(intake);
        check_handshakes(intake);
        if (since_check_ms >= CHECK_MS) {
            check_backlogs(intake);
            since_check_ms = 0;
        }
        wait_ms = intake->open > 0 || intake->monitor ? CHECK_MS : -1;
        if (intake->has_handshakes)
            wait_ms = HANDSHAKE_CHECK_MS;
        stopping = intake->stopping;
        pthread_mutex_unlock(&intake->lock);
    }
    return nullptr;
}

/* -- from the outside -------------------------------------------------------------------------- */

enum fc_err fc_intake_create(const struct fc_intake_bounds *bounds, struct fc_intake **intake)
{
    struct fc_intake *created = calloc(1, sizeof *created);
    if (!created)
        return FC_E_NOMEM;
    created->bounds = *bounds;
    created->wake_fd = eventfd(0, EFD_NONBLOCK | EFD_CLOEXEC);
    pthread_mutex_init(&created->lock, nullptr);
    if (created->wake_fd >= 0 && fc_thread_start(&created->thread, "intake-monitor",
                                                 FC_THREAD_MONITOR, watch_main, created)) {
        *intake = created;
        return FC_OK;
    }
    if (created->wake_fd >= 0)
        close(created->wake_fd);
    pthread_mutex_destroy(&created->lock);
    free(created);
    return FC_E_IO;
}

void fc_intake_destroy(struct fc_intake *intake)
{
    if (!intake)
        return;
    pthread_mutex_lock(&intake->lock);
    intake->stopping = true;
    pthread_mutex_unlock(&intake->lock);
    wake(intake->wake_fd);
    fc_thread_join(&intake->thread);
    pthread_mutex_destroy(&intake->lock);
    close(intake->wake_fd);
    free(intake->list);
    free(intake->events);
    free(intake);
}

void fc_intake_listen(struct fc_intake *intake, void *monitor, int wake_fd, size_t waiting_max)
{
    pthread_mutex_lock(&intake->lock);
    intake->monitor = monitor;
    intake->owner_wake_fd = wake_fd;
    intake->waiting_max = waiting_max;
    pthread_mutex_unlock(&intake->lock);
    wake(intake->wake_fd);
}

struct fc_intake_event fc_intake_next(struct fc_intake *intake)
{
    pthread_mutex_lock(&intake->lock);
    struct fc_intake_event event =
        intake->event_count > 0 ? take_event(intake, 0) : read_event(intake);
    pthread_mutex_unlock(&intake->lock);
    return event;
}

bool fc_intake_has_events(struct fc_intake *intake)
{
    pthread_mutex_lock(&intake->lock);
    bool has = intake->event_count > 0 || fc_transport_socket_readable(intake->monitor);
    pthread_mutex_unlock(&intake->lock);
    return has;
}

uint32_t fc_intake_watch(struct fc_intake *intake, int fd)
{
    pthread_mutex_lock(&intake->lock);
    uint32_t number = add_connection(intake, fd);
    pthread_mutex_unlock(&intake->lock);
    return number;
}

void fc_intake_leave(struct fc_intake *intake, uint32_t number)
{
    if (number == 0)
        return;
    pthread_mutex_lock(&intake->lock);
    remove_connection(intake, number);
    pthread_mutex_unlock(&intake->lock);
}

bool fc_intake_consumed(struct fc_intake *intake, uint32_t number, size_t bytes)
{
    if (number == 0)
        return false;
    pthread_mutex_lock(&intake->lock);
    struct connection *conn = &intake->list[number - 1];
    conn->consumed += bytes;
    conn->unread -= bytes < conn->unread ? bytes : conn->unread;
    bool crowded = conn->unread > intake->bounds.crowded;
    pthread_mutex_unlock(&intake->lock);
    return crowded;
}

uint64_t fc_intake_take_progress(struct fc_intake *intake, uint32_t number)
{
    if (number == 0)
        return 0;
    pthread_mutex_lock(&intake->lock);
    struct connection *conn = &intake->list[number - 1];
    const uint64_t arrived = conn->consumed + conn->unread;
    const bool has_grown = conn->unread >= PROGRESS_BYTES_MIN && arrived > conn->reported;
    const uint64_t unread = has_grown ? conn->unread : 0;
    conn->reported = arrived;
    pthread_mutex_unlock(&intake->lock);
    return unread;
}

bool fc_intake_is_send_queue_empty(struct fc_intake *intake, uint32_t number)
{
    struct tcp_info info;
    if (number == 0)
        return false;
    pthread_mutex_lock(&intake->lock);
    const struct connection *conn = &intake->list[number - 1];
    bool clear = conn->fd >= 0 && is_same_connection(conn->fd, &conn->far) &&
                 read_tcp_info(conn->fd, &info) && info.tcpi_notsent_bytes == 0;
    pthread_mutex_unlock(&intake->lock);
    return clear;
}
