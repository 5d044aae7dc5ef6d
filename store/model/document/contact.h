/* E-mail addresses and telephone numbers taken out of mailto: (RFC 6068) and tel: (RFC 3966) URIs.
 * Links are made of them, so a publisher must not be able to add recipients, headers or text. */
#ifndef FC_STORE_MODEL_DOCUMENT_CONTACT_H
#define FC_STORE_MODEL_DOCUMENT_CONTACT_H

enum { FC_CONTACT_BYTES = 320 };

/* Both take a URI or a plain value. They write its first address or number to `out`, percent-
 * decoded and without parameters, and return `out`; NULL if it does not start with one. */
const char *fc_contact_email(const char *text, char out[FC_CONTACT_BYTES]);
const char *fc_contact_phone(const char *text, char out[FC_CONTACT_BYTES]);

#endif
