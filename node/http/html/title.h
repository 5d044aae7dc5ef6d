/* Display titles of entries: the name, or a fallback built from other fields. */
#ifndef FC_NODE_HTTP_HTML_TITLE_H
#define FC_NODE_HTTP_HTML_TITLE_H

#include "node/http/i18n/messages.h"

/* Returns "acme.example" for both "https://acme.example/participant" and "did:web:acme.example";
 * any other string is returned whole. */
struct fc_span fc_title_host(struct fc_span id);
/* The label of a restricted offer, group or reading key as it is stored; NULL for other keys. */
const char *fc_title_restricted(const struct fc_words *words, struct fc_span key);
/* Appends plain text: the name, else kind and provider ("Service · acme.example"), else the key.
 * Each may be empty. */
struct fc_title {
    struct fc_span name, kind, provider, key;
};
void fc_title_put(struct fc_buf *out, const struct fc_words *words, const struct fc_title *title);

#endif
