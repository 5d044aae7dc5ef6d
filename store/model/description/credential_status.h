/* Limits of the facts about a document's credentialStatus entries
 * (store/model/description/credential_status.c). */
#ifndef FC_STORE_MODEL_DESCRIPTION_CREDENTIAL_STATUS_H
#define FC_STORE_MODEL_DESCRIPTION_CREDENTIAL_STATUS_H

enum { FC_STATUS_ENTRIES_MAX = 128 }; /* in one document: two for each of 64 credentials */

/* The text of the last FC_FIELD_STATUS fact if the document has entries that were left out. Such a
 * document must not be reported as valid. */
#define FC_STATUS_INCOMPLETE "incomplete"

#endif
