/* Expiry time of the server's TLS certificate, for monitoring. */
#ifndef FC_NODE_HTTP_SERVER_TLS_EXPIRY_H
#define FC_NODE_HTTP_SERVER_TLS_EXPIRY_H

#include <stdint.h>

/* Of the first certificate in a PEM text, in Unix milliseconds; 0 if there is none. */
uint64_t fc_tls_expiry_ms(const char *pem);

#endif
