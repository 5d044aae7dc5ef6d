/* The node's Unix socket: frames of a big-endian length in 4 bytes, then that many bytes. */
#ifndef FC_NODE_OS_SOCKET_H
#define FC_NODE_OS_SOCKET_H

#include "store/util/bytes.h"

/* Binds and listens at `path` with mode 0600; a socket nobody listens on is replaced. FC_E_LOCKED
 * somebody does; FC_E_BOUND the path is too long; FC_E_IO. */
enum fc_err fc_socket_listen(const char *path, int *fd);
/* FC_E_MISSING nobody listens there; FC_E_IO, FC_E_BOUND. */
enum fc_err fc_socket_connect(const char *path, int *fd);
/* The same, but connecting, and each later send and receive, fails with FC_E_AGAIN after waiting
 * for `timeout_s` seconds; 0: never. */
enum fc_err fc_socket_connect_within(const char *path, unsigned timeout_s, int *fd);
/* The process at the other end runs as our user or as root. */
bool fc_socket_trusted(int fd);

/* For commands: waits. FC_E_CLOSED when the other end goes away. */
enum fc_err fc_socket_send(int fd, struct fc_span payload);
enum fc_err fc_socket_receive(int fd, size_t bytes_max, struct fc_buf *out);

/* Many small frames at a time. */
void fc_socket_frame(struct fc_span payload, struct fc_buf *out); /* appends one */
enum fc_err fc_socket_send_frames(int fd, struct fc_span frames);
struct fc_socket_frames { /* those that come in; finish `in` */
    int fd;
    struct fc_buf in;
    size_t at;
};
/* The next one, valid until the call after. As fc_socket_receive. */
enum fc_err fc_socket_next(struct fc_socket_frames *frames, size_t bytes_max,
                           struct fc_span *payload);

#endif
