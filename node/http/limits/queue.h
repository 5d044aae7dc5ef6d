/* Requests on their way from HTTP threads to the daemon's, and responses back: a bounded queue. */
#ifndef FC_NODE_HTTP_LIMITS_QUEUE_H
#define FC_NODE_HTTP_LIMITS_QUEUE_H

#include "store/base/bytes.h"

enum { FC_HTTP_QUEUE_MAX = 256, FC_HTTP_QUEUE_BYTES_MAX = 64 * 1024 * 1024 };

struct fc_http_queued; /* one request */
struct fc_http_queue;
/* `answered` is called, on another thread, when a response is there to be taken. FC_E_IO,
 * FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_http_queue_create(void (*answered)(void *link),
                                             struct fc_http_queue **queue);
/* NULL is fine; all responses have been taken. */
void fc_http_queue_destroy(struct fc_http_queue *queue);

/* Takes over `request`. FC_E_AGAIN: too many, or too much; FC_E_CLOSED; FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_http_queue_put(struct fc_http_queue *queue, struct fc_buf *request,
                                          uint64_t deadline_us, void *link,
                                          struct fc_http_queued **item);
/* Moves the response into `response`, once `answered` was called. FC_E_AGAIN: time ran out before
 * the daemon came to it, it was not begun; FC_E_IO: time ran out while the daemon was at it;
 * FC_E_CLOSED: the daemon stops. The request is gone then. */
FC_MUST_USE enum fc_err fc_http_queue_take(struct fc_http_queue *queue, struct fc_http_queued *item,
                                           struct fc_buf *response);
/* The same of a response that nobody wants any more. */
void fc_http_queue_drop(struct fc_http_queue *queue, struct fc_http_queued *item);

/* The daemon's side. */
int fc_http_queue_fd(const struct fc_http_queue *queue);
/* Answers up to `max`; true when there was one. */
bool fc_http_queue_serve(struct fc_http_queue *queue, unsigned max, void *ctx,
                         void (*answer)(void *ctx, struct fc_span request,
                                        struct fc_buf *response));

/* The clock's side: gives up on those whose time has run out. */
void fc_http_queue_expire(struct fc_http_queue *queue, uint64_t now_us);
void fc_http_queue_close(struct fc_http_queue *queue); /* on all of them, and on those that come */

#endif
