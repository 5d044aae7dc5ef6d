#include "node/daemon/loop/clients.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "node/control/rpc/service.h"
#include "node/os/clock.h"
#include "node/os/socket.h"

enum { FRAME_BYTES_MAX = FC_REQUEST_BYTES_MAX + 4096, READ_BYTES = 64 * 1024 };
enum { KEPT_BYTES = 256 * 1024 }; /* what a buffer may keep while a client is idle */
enum { TURN_US = 25 * 1000 };
/* Answers to small requests that came together go together: each send wakes the client. */
enum { SMALL_BYTES = 128, TOGETHER_BYTES = 64 * 1024, TOGETHER_US = 1000 };

struct client {
    int fd; /* -1: the slot is free */
    struct fc_buf in, out;
    size_t sent;
};

struct fc_clients {
    struct fc_clients_config config;
    char *path;
    int fd;
    struct client list[FC_CLIENTS_MAX];
};

enum fc_err fc_clients_create(const struct fc_clients_config *config, struct fc_clients **out)
{
    struct fc_clients *clients = calloc(1, sizeof *clients);
    *out = NULL;
    if (!clients) {
        return FC_E_NOMEM;
    }
    clients->config = *config;
    clients->fd = -1;
    for (size_t i = 0; i < FC_CLIENTS_MAX; i++) {
        clients->list[i].fd = -1;
    }
    char *path = strdup(config->path);
    enum fc_err err = path ? fc_socket_listen(path, &clients->fd) : FC_E_NOMEM;
    if (err != FC_OK) {
        free(path);
        fc_clients_destroy(clients);
        return err;
    }
    clients->path = path;
    *out = clients;
    return FC_OK;
}

static void forget(struct client *client)
{
    client->fd = -1;
    fc_buf_finish(&client->in);
    fc_buf_finish(&client->out);
    client->sent = 0;
}

static void drop(struct client *client)
{
    close(client->fd);
    forget(client);
}

void fc_clients_destroy(struct fc_clients *clients)
{
    if (!clients) {
        return;
    }
    /* First, so that the commands that are cut off can tell a shutdown from a crash. */
    if (clients->path) {
        unlink(clients->path);
    }
    for (size_t i = 0; i < FC_CLIENTS_MAX; i++) {
        if (clients->list[i].fd >= 0) {
            drop(&clients->list[i]);
        }
    }
    if (clients->fd >= 0) {
        close(clients->fd);
    }
    free(clients->path);
    free(clients);
}

uint32_t fc_clients_poll(const struct fc_clients *clients, struct pollfd *fds)
{
    uint32_t count = 0;
    fds[count++] = (struct pollfd){.fd = clients->fd, .events = POLLIN};
    for (size_t i = 0; i < FC_CLIENTS_MAX; i++) {
        const struct client *client = &clients->list[i];
        if (client->fd >= 0) {
            /* Nothing more is read from one that does not take its answer. */
            short events = client->sent < client->out.len ? POLLOUT : POLLIN;
            fds[count++] = (struct pollfd){.fd = client->fd, .events = events};
        }
    }
    return count;
}

void fc_clients_accept(struct fc_clients *clients)
{
    for (;;) {
        int fd = accept4(clients->fd, NULL, NULL, SOCK_CLOEXEC | SOCK_NONBLOCK);
        if (fd < 0) {
            return;
        }
        struct client *free_slot = NULL;
        for (size_t i = 0; i < FC_CLIENTS_MAX && !free_slot; i++) {
            free_slot = clients->list[i].fd < 0 ? &clients->list[i] : NULL;
        }
        if (free_slot && fc_socket_trusted(fd)) {
            free_slot->fd = fd;
        } else {
            close(fd);
        }
    }
}

/* False when the client is gone. */
static bool push_out(struct client *client)
{
    while (client->sent < client->out.len) {
        ssize_t sent = send(client->fd, client->out.data + client->sent,
                            client->out.len - client->sent, MSG_NOSIGNAL | MSG_DONTWAIT);
        if (sent < 0 && errno == EINTR) {
            continue;
        }
        if (sent < 0) {
            return errno == EAGAIN || errno == EWOULDBLOCK;
        }
        client->sent += (size_t)sent;
    }
    client->sent = 0;
    if (client->out.cap > KEPT_BYTES) {
        fc_buf_finish(&client->out);
    } else {
        fc_buf_clear(&client->out);
    }
    return true;
}

static bool pull_in(struct client *client)
{
    size_t want = READ_BYTES;
    if (client->in.len >= 4) {
        size_t whole = 4 + (size_t)fc_get_be32(client->in.data);
        if (whole > FRAME_BYTES_MAX) {
            return false;
        }
        want = whole > client->in.len ? whole - client->in.len : 0;
    }
    want = want < READ_BYTES ? want : READ_BYTES;
    if (want == 0) {
        return true;
    }
    uint8_t *at = fc_buf_extend(&client->in, want);
    if (!at) {
        return false;
    }
    ssize_t got = recv(client->fd, at, want, MSG_DONTWAIT);
    client->in.len -= got > 0 ? want - (size_t)got : want;
    return got > 0 || (got < 0 && (errno == EAGAIN || errno == EWOULDBLOCK || errno == EINTR));
}

/* A request at the front of `in`. */
static bool has_whole(const struct client *client)
{
    return client->in.len >= 4 && client->in.len - 4 >= fc_get_be32(client->in.data);
}

/* Of the request that begins at `at`, which is whole. Returns where the next begins. */
static size_t answer_at(struct fc_clients *clients, struct client *client, size_t at)
{
    size_t len = fc_get_be32(client->in.data + at), start = client->out.len;
    if (fc_buf_extend(&client->out, 4)) {
        clients->config.answer(clients->config.ctx, fc_span(client->in.data + at + 4, len),
                               &client->out);
    }
    if (fc_buf_check(&client->out) == FC_OK) {
        fc_put_be32(client->out.data + start, (uint32_t)(client->out.len - start - 4));
    }
    return at + 4 + len;
}

/* Whether the request at `at` is whole, small, and of the first one's length and verb. */
static bool is_alike(const struct client *client, size_t at)
{
    enum { KIND_BYTES = 4 + FC_REQUEST_PREFIX_BYTES }; /* the length comes first */
    size_t len = 4 + (size_t)fc_get_be32(client->in.data);
    return len >= KIND_BYTES && len <= SMALL_BYTES && client->in.len - at >= len &&
           memcmp(client->in.data, client->in.data + at, KIND_BYTES) == 0;
}

/* Returns how many were, `max` at most. */
static unsigned answer(struct fc_clients *clients, struct client *client, unsigned max)
{
    if (client->out.len > 0 || !has_whole(client)) {
        return 0;
    }
    struct fc_span request = fc_span(client->in.data + 4, fc_get_be32(client->in.data));
    if (clients->config.take && clients->config.take(clients->config.ctx, request, client->fd)) {
        forget(client);
        return 1;
    }
    uint64_t until_us = fc_clock_mono_us() + TOGETHER_US;
    size_t at = 0;
    unsigned count = 0;
    do {
        at = answer_at(clients, client, at);
    } while (++count < max && client->out.len < TOGETHER_BYTES && is_alike(client, at) &&
             fc_clock_mono_us() < until_us);
    size_t rest = client->in.len - at;
    memmove(client->in.data, client->in.data + at, rest);
    client->in.len = rest;
    if (rest == 0 && client->in.cap > KEPT_BYTES) {
        fc_buf_finish(&client->in);
    }
    return count;
}

/* Until nothing more comes in, the answer does not go out at once, or it is others' turn. */
static bool serve_one(struct fc_clients *clients, struct client *client)
{
    if (!push_out(client)) {
        return false;
    }
    uint64_t until_us = fc_clock_mono_us() + TURN_US;
    unsigned answered = 0;
    bool more = true;
    while (more && client->fd >= 0 && client->out.len == 0) {
        size_t before = client->in.len;
        if (!pull_in(client)) {
            return false;
        }
        more = client->in.len > before;
        unsigned count = answer(clients, client, FC_CLIENTS_TURN - answered);
        if (count > 0) {
            answered += count;
            more = answered < FC_CLIENTS_TURN && fc_clock_mono_us() < until_us;
            if (fc_buf_check(&client->out) != FC_OK || !push_out(client)) {
                return false;
            }
        }
    }
    return true;
}

bool fc_clients_serve(struct fc_clients *clients)
{
    bool left = false;
    for (size_t i = 0; i < FC_CLIENTS_MAX; i++) {
        struct client *client = &clients->list[i];
        if (client->fd >= 0 && !serve_one(clients, client)) {
            drop(client);
        }
        left = left || (client->fd >= 0 && client->out.len == 0 && has_whole(client));
    }
    return left;
}
