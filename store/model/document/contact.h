/* Extracts e-mail addresses and telephone numbers from mailto: (RFC 6068) and tel: (RFC 3966) URIs.
 * The results are turned into links, so a publisher must not be able to add recipients, headers or
 * text. */
#ifndef FC_STORE_MODEL_DOCUMENT_CONTACT_H
#define FC_STORE_MODEL_DOCUMENT_CONTACT_H

enum { FC_CONTACT_BYTES = 320 };

/* Both functions take a URI or a plain value as `text`. They write its first address or number to
 * `out`, percent-decoded and without parameters, and return `out`. They return NULL if the text
 * does not start with an address or number. */
const char *fc_contact_email(const char *text, char out[FC_CONTACT_BYTES]);
const char *fc_contact_phone(const char *text, char out[FC_CONTACT_BYTES]);

#endif
