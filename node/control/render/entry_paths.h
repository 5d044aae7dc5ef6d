/* Where an entry is in the API, and on the web page. */
#ifndef FC_NODE_CONTROL_RENDER_ENTRY_PATHS_H
#define FC_NODE_CONTROL_RENDER_ENTRY_PATHS_H

#include "store/util/crypto.h"

enum { FC_API_ROOT_BYTES = 472 }; /* of a server's root path, or of its whole URL */
enum { FC_API_ENTRY_PATH_BYTES = 192 + FC_API_ROOT_BYTES, FC_API_PAGE_PATH_BYTES = 160 };

/* Writes "/v1/participants/<id>/entries/<H(key)>" after `root`, and returns `out`. */
char *fc_api_entry_path(const char *root, const struct fc_hash *participant,
                        const struct fc_hash *key_hash, char out[FC_API_ENTRY_PATH_BYTES]);

/* Writes "/entry/<id>/<H(key)>", and returns `out`. */
char *fc_api_page_path(const struct fc_hash *participant, const struct fc_hash *key_hash,
                       char out[FC_API_PAGE_PATH_BYTES]);

#endif
