/* A verifiable credential's credentialStatus entries say where to look up whether it has been
 * revoked. credential_status.c turns each into a "fact", a pair of field and text in the document's
 * summary. This header has the limits for those facts. */
#ifndef FC_STORE_MODEL_DESCRIPTION_CREDENTIAL_STATUS_H
#define FC_STORE_MODEL_DESCRIPTION_CREDENTIAL_STATUS_H

enum { FC_STATUS_ENTRIES_MAX = 128 }; /* in one document: two for each of 64 credentials */

/* The text of the last FC_FIELD_STATUS fact if the document has entries that were left out. Such a
 * document must not be reported as valid. */
#define FC_STATUS_INCOMPLETE "incomplete"

#endif
