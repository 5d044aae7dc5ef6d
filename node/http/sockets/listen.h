/* Where the HTTP server listens, and what it shows of itself there: without the library. */
#ifndef FC_NODE_HTTP_SERVER_LISTEN_H
#define FC_NODE_HTTP_SERVER_LISTEN_H

#include "node/state/config/config.h"

/* A socket that listens at "HOST:PORT". FC_E_LOCKED: the port is in use; FC_E_ARG. `fault` says
 * more. */
enum fc_err fc_http_listen_at(const char *address, int *fd, struct fc_error *fault);
/* The same at the configured address. If that is in use and is not from fedcat.yaml, it listens at
 * a free port of this machine instead, and sets `*moved`. */
enum fc_err fc_http_listen(const struct fc_config_http *config, int *fd, bool *moved,
                           struct fc_error *fault);
/* "http://127.0.0.1:7480" */
void fc_http_listen_url(int fd, bool tls, char *out, size_t out_bytes);
/* Whether none but this machine reaches it. */
bool fc_http_listen_is_loopback(int fd);

#endif
