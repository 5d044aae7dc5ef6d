#include "node/http/limits/daemon_queue.h"

#include <assert.h>
#include <pthread.h>
#include <stdlib.h>
#include <sys/eventfd.h>
#include <unistd.h>

enum stage { WAITS, TAKEN, ANSWERED, UNBEGUN, UNFINISHED, REFUSED };

struct fc_http_queued {
    struct fc_buf request, response;
    uint64_t deadline_us;
    void *link;
    enum stage stage;
    unsigned holders; /* references: the requester and the queue */
    struct fc_http_queued *next;
};

struct fc_http_queue {
    pthread_mutex_t mutex; /* guards `closed` and the members below it */
    void (*answered)(void *link);
    int fd;
    bool closed;
    struct fc_http_queued *first, **end;
    struct fc_http_queued *current; /* being processed by the daemon */
    size_t count, bytes;            /* of the waiting requests */
    size_t untaken;                 /* requests whose response has not been collected */
};

enum fc_err fc_http_queue_create(void (*answered)(void *link), struct fc_http_queue **out)
{
    struct fc_http_queue *queue = calloc(1, sizeof *queue);
    *out = NULL;
    if (!queue)
        return FC_E_NOMEM;
    queue->fd = eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK);
    if (queue->fd < 0 || pthread_mutex_init(&queue->mutex, NULL) != 0) {
        if (queue->fd >= 0)
            close(queue->fd);
        free(queue);
        return FC_E_IO;
    }
    queue->answered = answered;
    queue->end = &queue->first;
    *out = queue;
    return FC_OK;
}

void fc_http_queue_destroy(struct fc_http_queue *queue)
{
    if (!queue)
        return;
    assert(!queue->first && !queue->current && queue->untaken == 0);
    close(queue->fd);
    pthread_mutex_destroy(&queue->mutex);
    free(queue);
}

static void let_go(struct fc_http_queued *item)
{
    if (--item->holders > 0)
        return;
    fc_buf_finish(&item->request);
    fc_buf_finish(&item->response);
    free(item);
}

enum fc_err fc_http_queue_put(struct fc_http_queue *queue, struct fc_buf *request,
                              uint64_t deadline_us, void *link, struct fc_http_queued **out)
{
    struct fc_http_queued *item = calloc(1, sizeof *item);
    *out = NULL;
    if (!item)
        return FC_E_NOMEM;
    item->deadline_us = deadline_us;
    item->link = link;
    item->holders = 2;
    *out = item; /* before the response can arrive */
    pthread_mutex_lock(&queue->mutex);
    enum fc_err err = queue->closed                                           ? FC_E_CLOSED
                      : queue->count >= FC_HTTP_QUEUE_MAX                     ? FC_E_AGAIN
                      : queue->bytes + request->len > FC_HTTP_QUEUE_BYTES_MAX ? FC_E_AGAIN
                                                                              : FC_OK;
    if (err == FC_OK) {
        item->request = *request;
        *request = (struct fc_buf){0};
        *queue->end = item;
        queue->end = &item->next;
        queue->count++;
        queue->untaken++;
        queue->bytes += item->request.len;
    }
    pthread_mutex_unlock(&queue->mutex);
    if (err != FC_OK) {
        *out = NULL;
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
        item->response = (struct fc_buf){0};
        break;
    case UNBEGUN:
        err = FC_E_AGAIN;
        break;
    case UNFINISHED:
        err = FC_E_IO;
        break;
    case WAITS:
    case TAKEN:
    case REFUSED:
        err = FC_E_CLOSED;
        break;
    }
    queue->untaken--;
    let_go(item);
    pthread_mutex_unlock(&queue->mutex);
    return err;
}

void fc_http_queue_drop(struct fc_http_queue *queue, struct fc_http_queued *item)
{
    struct fc_buf response = {0};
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
        queue->end = queue->first ? queue->end : &queue->first;
        queue->count--;
        queue->bytes -= item->request.len;
    }
    return item;
}

/* Called with the mutex held; the waker is called after it is released. */
static void *end_with(struct fc_http_queued *item, enum stage stage)
{
    void *link = item->link;
    item->stage = stage;
    return link;
}

static bool serve_one(struct fc_http_queue *queue, void *ctx,
                      void (*answer)(void *ctx, struct fc_span request, struct fc_buf *response))
{
    struct fc_buf response = {0};
    pthread_mutex_lock(&queue->mutex);
    struct fc_http_queued *item = pop(queue);
    queue->current = item;
    if (item)
        item->stage = TAKEN;
    pthread_mutex_unlock(&queue->mutex);
    if (!item)
        return false;
    answer(ctx, fc_buf_span(&item->request), &response);
    void *link = NULL;
    pthread_mutex_lock(&queue->mutex);
    queue->current = NULL;
    if (item->stage == TAKEN) {
        item->response = response;
        response = (struct fc_buf){0};
        link = end_with(item, ANSWERED);
    }
    let_go(item);
    pthread_mutex_unlock(&queue->mutex);
    fc_buf_finish(&response);
    if (link)
        queue->answered(link);
    return true;
}

bool fc_http_queue_serve(struct fc_http_queue *queue, unsigned max, void *ctx,
                         void (*answer)(void *ctx, struct fc_span request, struct fc_buf *response))
{
    eventfd_t count;
    unsigned served = 0;
    (void)eventfd_read(queue->fd, &count);
    while (served < max && serve_one(queue, ctx, answer))
        served++;
    if (served == max) /* there may be more: poll again */
        (void)eventfd_write(queue->fd, 1);
    return served > 0;
}

/* -- timeouts and shutdown --------------------------------------------------------------------- */

/* Abandons one request that is due; returns its link, or NULL. */
static void *give_up_one(struct fc_http_queue *queue, uint64_t now_us, bool all)
{
    void *link = NULL;
    pthread_mutex_lock(&queue->mutex);
    struct fc_http_queued *current = queue->current;
    if (queue->first && (all || queue->first->deadline_us <= now_us)) {
        /* All requests have the same timeout, so the first expires first. */
        struct fc_http_queued *item = pop(queue);
        link = end_with(item, all ? REFUSED : UNBEGUN);
        let_go(item);
    } else if (current && current->stage == TAKEN && (all || current->deadline_us <= now_us)) {
        link = end_with(current, UNFINISHED);
    }
    pthread_mutex_unlock(&queue->mutex);
    return link;
}

void fc_http_queue_expire(struct fc_http_queue *queue, uint64_t now_us)
{
    for (void *link; (link = give_up_one(queue, now_us, false));)
        queue->answered(link);
}

void fc_http_queue_close(struct fc_http_queue *queue)
{
    pthread_mutex_lock(&queue->mutex);
    queue->closed = true;
    pthread_mutex_unlock(&queue->mutex);
    for (void *link; (link = give_up_one(queue, 0, true));)
        queue->answered(link);
}
