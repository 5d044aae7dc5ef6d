/* An API key in a URL's query, as in "?api_key=abc". It is a credential like a token: it is kept
 * apart from the URL, and added only to the requests, so that nothing shows, logs or signs it.
 *
 * A `key` below is the secret parameters as they were typed, joined by "&". */
#ifndef FC_NODE_STATE_SOURCES_URL_KEY_H
#define FC_NODE_STATE_SOURCES_URL_KEY_H

#include "store/util/url.h"

/* Whether the query has a parameter whose name says that it is a key, token, password or
 * signature. */
bool fc_url_has_key(const char *url);

/* Moves those parameters from the URL to `key`. Leaves both unchanged if there are none. The URL
 * must be shorter than FC_URL_BYTES. */
void fc_url_key_extract(char *url, char key[FC_URL_BYTES]);

/* Copies the URL to `out`, with the key at the end of its query. Returns false if it is too long.
 */
bool fc_url_key_add(const char *url, const char *key, char out[FC_URL_BYTES]);

/* Servers repeat the request's URL in their links. This takes the key out of every URL in a text,
 * in place, and returns the text's new length. A value that stands elsewhere in the text is
 * overwritten, unless it is so simple that it could be there by chance. */
size_t fc_url_key_scrub(const char *key, uint8_t *text, size_t len);

/* The same for a NUL-terminated text. */
void fc_url_key_scrub_text(const char *key, char *text);

#endif
