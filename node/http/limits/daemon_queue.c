#include "node/http/limits/daemon_queue.h"

#include <assert.h>
#include <pthread.h>
#include <stdlib.h>
#include <sys/eventfd.h>
#include <unistd.h>

/* A request goes from QUEUED through PROCESSING to ANSWERED, unless it is abandoned on the way. */
enum stage { QUEUED, PROCESSING, ANSWERED, EXPIRED_IN_QUEUE, ABANDONED_IN_PROGRESS, QUEUE_CLOSED };

struct fc_http_queued {
    struct fc_buf request, response;
    uint64_t deadline_us;
    void *requester;
    enum stage stage;
    unsigned references; /* one for the requester and one for the queue */
    struct fc_http_queued *next;
};

struct fc_http_queue {
    pthread_mutex_t mutex; /* guards `closed` and the members below it */
    void (*on_done)(void *requester);
    int fd; /* an eventfd that wakes the daemon */
    bool closed;
    struct fc_http_queued *first, **tail;
    struct fc_http_queued *current; /* being processed by the daemon */
    /* The number and total size of the requests that wait in the list. */
    size_t count, bytes;
    size_t uncollected; /* requests whose response has not been collected */
};

enum fc_err fc_http_queue_create(void (*on_done)(void *requester), struct fc_http_queue **out)
{
    struct fc_http_queue *queue = calloc(1, sizeof *queue);
    *out = nullptr;
    if (!queue)
        return FC_E_NOMEM;
    queue->fd = eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK);
    if (queue->fd < 0 || pthread_mutex_init(&queue->mutex, nullptr) != 0) {
        if (queue->fd >= 0)
            close(queue->fd);
        free(queue);
        return FC_E_IO;
    }
    queue->on_done = on_done;
    queue->tail = &queue->first;
    *out = queue;
    return FC_OK;
}

void fc_http_queue_destroy(struct fc_http_queue *queue)
{
    if (!queue)
        return;
    assert(!queue->first && !queue->current && queue->uncollected == 0);
    close(queue->fd);
    pthread_mutex_destroy(&queue->mutex);
    free(queue);
}

static void unref_item(struct fc_http_queued *item)
{
    if (--item->references > 0)
        return;
    fc_buf_finish(&item->request);
    fc_buf_finish(&item->response);
    free(item);
}

enum fc_err fc_http_queue_put(struct fc_http_queue *queue, struct fc_buf *request,
                              uint64_t deadline_us, void *requester, struct fc_http_queued **out)
{
    struct fc_http_queued *item = calloc(1, sizeof *item);
    *out = nullptr;
    if (!item)
        return FC_E_NOMEM;
    item->deadline_us = deadline_us;
    item->requester = requester;
    item->references = 2;
    *out = item; /* set first, because `on_done` may run as soon as the item is queued */

    pthread_mutex_lock(&queue->mutex);
    enum fc_err err = FC_OK;
    if (queue->closed)
        err = FC_E_CLOSED;
    else if (queue->count >= FC_HTTP_QUEUE_MAX ||
             queue->bytes + request->len > FC_HTTP_QUEUE_BYTES_MAX)
        err = FC_E_AGAIN;
    if (err == FC_OK) {
        item->request = *request;
        *request = (struct fc_buf){};
        *queue->tail = item;
        queue->tail = &item->next;
        queue->count++;
        queue->uncollected++;
        queue->bytes += item->request.len;
    }
    pthread_mutex_unlock(&queue->mutex);

    if (err != FC_OK) {
        *out = nullptr;
        free(item);
        return err;
    }
    (void)eventfd_write(queue->fd, 1); /* fails only on overflow, when the daemon is awake anyway */
    return FC_OK;
}

enum fc_err fc_http_queue_take(struct fc_http_queue *queue, struct fc_http_queued *item,
                               struct fc_buf *response)
{
    enum fc_err err = FC_OK;
    pthread_mutex_lock(&queue->mutex);
    switch (item->stage) {
    case ANSWERED:
        *response = item->response;
        item->response = (struct fc_buf){};
        break;
    case EXPIRED_IN_QUEUE:
        err = FC_E_AGAIN;
        break;
    case ABANDONED_IN_PROGRESS:
        err = FC_E_IO;
        break;
    case QUEUED:
    case PROCESSING:
    case QUEUE_CLOSED:
        err = FC_E_CLOSED;
        break;
    }
    queue->uncollected--;
    unref_item(item);
    pthread_mutex_unlock(&queue->mutex);
    return err;
}

void fc_http_queue_drop(struct fc_http_queue *queue, struct fc_http_queued *item)
{
    struct fc_buf response = {};
    (void)!fc_http_queue_take(queue, item, &response); /* the outcome is irrelevant */
    fc_buf_finish(&response);
}

/* -- the daemon -------------------------------------------------------------------------------- */

int fc_http_queue_fd(const struct fc_http_queue *queue)
{
    return queue->fd;
}

static struct fc_http_queued *pop(struct fc_http_queue *queue)
{
    struct fc_http_queued *item = queue->first;
    if (item) {
        queue->first = item->next;
        if (!queue->first)
            queue->tail = &queue->first;
        queue->count--;
        queue->bytes -= item->request.len;
    }
    return item;
}

/* Sets the final stage, with the mutex held. Returns the requester, which the caller passes to
 * `on_done` after releasing the mutex. */
static void *complete_item(struct fc_http_queued *item, enum stage stage)
{
    void *requester = item->requester;
    item->stage = stage;
    return requester;
}

static bool serve_one(struct fc_http_queue *queue, void *ctx,
                      void (*handle_request)(void *ctx, struct fc_span request,
                                             struct fc_buf *response))
{
    struct fc_buf response = {};
    pthread_mutex_lock(&queue->mutex);
    struct fc_http_queued *item = pop(queue);
    queue->current = item;
    if (item)
        item->stage = PROCESSING;
    pthread_mutex_unlock(&queue->mutex);
    if (!item)
        return false;

    handle_request(ctx, fc_buf_span(&item->request), &response);

    void *requester = nullptr;
    pthread_mutex_lock(&queue->mutex);
    queue->current = nullptr;
    /* If the request was abandoned meanwhile, `on_done` has been called already, and the response
     * is discarded. */
    if (item->stage == PROCESSING) {
        item->response = response;
        response = (struct fc_buf){};
        requester = complete_item(item, ANSWERED);
    }
    unref_item(item);
    pthread_mutex_unlock(&queue->mutex);

    fc_buf_finish(&response);
    if (requester)
        queue->on_done(requester);
    return true;
}

bool fc_http_queue_serve(struct fc_http_queue *queue, unsigned max, void *ctx,
                         void (*handle_request)(void *ctx, struct fc_span request,
                                                struct fc_buf *response))
{
    eventfd_t count;
    unsigned served = 0;
    (void)eventfd_read(queue->fd, &count);
    while (served < max && serve_one(queue, ctx, handle_request))
        served++;
    if (served == max) /* there may be more: poll again */
        (void)eventfd_write(queue->fd, 1);
    return served > 0;
}

/* -- timeouts and shutdown --------------------------------------------------------------------- */

/* Abandons one request that has timed out, or any request if `closing`. Returns its requester, or
 * NULL if there is no such request. */
static void *abandon_one(struct fc_http_queue *queue, uint64_t now_us, bool closing)
{
    void *requester = nullptr;
    pthread_mutex_lock(&queue->mutex);
    struct fc_http_queued *current = queue->current;
    if (queue->first && (closing || queue->first->deadline_us <= now_us)) {
        /* All requests have the same timeout, so the first expires first. */
        struct fc_http_queued *item = pop(queue);
        requester = complete_item(item, closing ? QUEUE_CLOSED : EXPIRED_IN_QUEUE);
        unref_item(item);
    } else if (current && current->stage == PROCESSING &&
               (closing || current->deadline_us <= now_us)) {
        requester = complete_item(current, ABANDONED_IN_PROGRESS);
    }
    pthread_mutex_unlock(&queue->mutex);
    return requester;
}

static void abandon_requests(struct fc_http_queue *queue, uint64_t now_us, bool closing)
{
    for (;;) {
        void *requester = abandon_one(queue, now_us, closing);
        if (!requester)
            return;
        queue->on_done(requester);
    }
}

void fc_http_queue_expire(struct fc_http_queue *queue, uint64_t now_us)
{
    abandon_requests(queue, now_us, false);
}

void fc_http_queue_close(struct fc_http_queue *queue)
{
    pthread_mutex_lock(&queue->mutex);
    queue->closed = true;
    pthread_mutex_unlock(&queue->mutex);
    abandon_requests(queue, 0, true);
}
