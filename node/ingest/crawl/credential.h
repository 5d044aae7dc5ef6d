/* What a source wants to see before it answers: the value of the Authorization header, which stands
 * in a file of the operator's and is read for each harvest. It is never shown. */
#ifndef FC_NODE_INGEST_CRAWL_CREDENTIAL_H
#define FC_NODE_INGEST_CRAWL_CREDENTIAL_H

#include "store/base/bytes.h"

/* Reads it: a token by itself becomes "Bearer TOKEN", anything else is sent as it is. `path` "":
 * there is none, and NULL in `*value`. Free it. FC_E_FORMAT: the file has no such line;
 * FC_E_MISSING, FC_E_IO, FC_E_BOUND, each with a sentence in `fault`; FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_credential_read(const char *path, char **value, char *fault,
                                           size_t fault_bytes);
/* What to do when a server asks for one, after `used`; NULL: none was shown. */
const char *fc_credential_wanted(const char *used);

#endif
