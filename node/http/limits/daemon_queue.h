/* Bounded queue that carries requests from the HTTP threads to the daemon thread, and responses
 * back. */
#ifndef FC_NODE_HTTP_LIMITS_DAEMON_QUEUE_H
#define FC_NODE_HTTP_LIMITS_DAEMON_QUEUE_H

#include "store/util/bytes.h"

enum { FC_HTTP_QUEUE_MAX = 256, FC_HTTP_QUEUE_BYTES_MAX = 64 * 1024 * 1024 };

struct fc_http_queued; /* one request */
struct fc_http_queue;
/* `answered` is called on another thread when a response is ready. FC_E_IO, FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_http_queue_create(void (*answered)(void *link),
                                             struct fc_http_queue **queue);
/* NULL is fine. All responses must have been collected. */
void fc_http_queue_destroy(struct fc_http_queue *queue);

/* Takes ownership of `request`. FC_E_AGAIN: the queue is full, by count or bytes; FC_E_CLOSED;
 * FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_http_queue_put(struct fc_http_queue *queue, struct fc_buf *request,
                                          uint64_t deadline_us, void *link,
                                          struct fc_http_queued **item);
/* Moves the response into `response` after `answered` was called, and frees the request.
 * FC_E_AGAIN: it timed out before the daemon started it; FC_E_IO: it timed out while the daemon was
 * processing it; FC_E_CLOSED: the daemon is stopping. */
FC_MUST_USE enum fc_err fc_http_queue_take(struct fc_http_queue *queue, struct fc_http_queued *item,
                                           struct fc_buf *response);
/* Likewise, but discards the response. */
void fc_http_queue_drop(struct fc_http_queue *queue, struct fc_http_queued *item);

/* For the daemon thread. */
int fc_http_queue_fd(const struct fc_http_queue *queue);
/* Processes up to `max` requests; true if there was at least one. */
bool fc_http_queue_serve(struct fc_http_queue *queue, unsigned max, void *ctx,
                         void (*answer)(void *ctx, struct fc_span request,
                                        struct fc_buf *response));

/* For the timer thread: abandons the requests that have timed out. */
void fc_http_queue_expire(struct fc_http_queue *queue, uint64_t now_us);
void fc_http_queue_close(struct fc_http_queue *queue); /* abandons all, including future ones */

#endif
