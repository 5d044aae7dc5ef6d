/* Source credentials: the value of the Authorization header, read from the operator's file for each
 * harvest. It is never displayed. */
#ifndef FC_NODE_INGEST_CRAWL_CREDENTIAL_H
#define FC_NODE_INGEST_CRAWL_CREDENTIAL_H

#include "store/base/bytes.h"

/* Reads the credential: a bare token becomes "Bearer TOKEN", anything else is sent unchanged. If
 * `path` is "", `*value` is NULL. Free it. FC_E_FORMAT: the file is not a single line;
 * FC_E_MISSING, FC_E_IO, FC_E_BOUND, each with a message in `fault`; FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_credential_read(const char *path, char **value, char *fault,
                                           size_t fault_bytes);
/* The message for a server that demands a credential. `used` is the one that was sent, or NULL. */
const char *fc_credential_wanted(const char *used);

#endif
