/* The server's TLS certificate and key, as read from their PEM files. */
#ifndef FC_NODE_HTTP_SOCKETS_TLS_FILES_H
#define FC_NODE_HTTP_SOCKETS_TLS_FILES_H

#include "node/state/config/config.h"

struct fc_tls_files {        /* all zero: no TLS */
    char *certificate, *key; /* the files' texts */
    struct fc_hash hash;     /* of both, to notice a change */
};

/* Reads the configured files, if any. Returns the errors of fc_file_read, described in `error`.
 * Finish `out` even after a failure. */
enum fc_err fc_tls_files_read(const struct fc_config_http *config, struct fc_tls_files *out,
                              struct fc_error *error);
void fc_tls_files_finish(struct fc_tls_files *files); /* wipes the key */

/* Returns FC_E_ARG unless the files are a certificate and its private key, without a passphrase.
 * Succeeds if TLS is off. */
enum fc_err fc_tls_files_check(const struct fc_tls_files *files,
                               const struct fc_config_http *config, struct fc_error *error);

/* When the first certificate expires, in Unix milliseconds; 0 if there is none. */
uint64_t fc_tls_files_expiry_ms(const struct fc_tls_files *files);

#endif
