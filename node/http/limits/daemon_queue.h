/* Bounded queue that carries requests from the HTTP threads to the daemon thread, and responses
 * back. */
#ifndef FC_NODE_HTTP_LIMITS_DAEMON_QUEUE_H
#define FC_NODE_HTTP_LIMITS_DAEMON_QUEUE_H

#include "store/util/bytes.h"

enum { FC_HTTP_QUEUE_MAX = 256, FC_HTTP_QUEUE_BYTES_MAX = 64 * 1024 * 1024 };

struct fc_http_queued; /* one request */
struct fc_http_queue;

/* `on_done` is called once for each request, with the `requester` that fc_http_queue_put was given,
 * when the request has been answered or abandoned. It runs on the thread that serves, expires or
 * closes the queue. Returns FC_E_IO or FC_E_NOMEM on failure. */
enum fc_err fc_http_queue_create(void (*on_done)(void *requester), struct fc_http_queue **queue);

/* Accepts NULL. Every request must have been collected with fc_http_queue_take or
 * fc_http_queue_drop. */
void fc_http_queue_destroy(struct fc_http_queue *queue);

/* Queues a request, and on success takes over the contents of `request`. Returns FC_E_AGAIN if the
 * queue is full, by count or by bytes, FC_E_CLOSED after fc_http_queue_close, or FC_E_NOMEM. */
enum fc_err fc_http_queue_put(struct fc_http_queue *queue, struct fc_buf *request,
                              uint64_t deadline_us, void *requester, struct fc_http_queued **item);

/* Collects the result after `on_done` was called: moves the response into `response`, and releases
 * `item`. Returns FC_E_AGAIN if the request timed out before the daemon started it, FC_E_IO if it
 * was abandoned while the daemon was processing it, and FC_E_CLOSED if the daemon is stopping. */
enum fc_err fc_http_queue_take(struct fc_http_queue *queue, struct fc_http_queued *item,
                               struct fc_buf *response);

/* Like fc_http_queue_take, but discards the response. */
void fc_http_queue_drop(struct fc_http_queue *queue, struct fc_http_queued *item);

/* Returns a descriptor for the daemon thread to poll. It is readable while requests are waiting. */
int fc_http_queue_fd(const struct fc_http_queue *queue);

/* Processes up to `max` requests on the daemon thread. Returns true if there was at least one. */
bool fc_http_queue_serve(struct fc_http_queue *queue, unsigned max, void *ctx,
                         void (*handle_request)(void *ctx, struct fc_span request,
                                                struct fc_buf *response));

/* For the timer thread: abandons the requests that have timed out. */
void fc_http_queue_expire(struct fc_http_queue *queue, uint64_t now_us);

/* Abandons all requests, and refuses new ones. */
void fc_http_queue_close(struct fc_http_queue *queue);

#endif
