/* Where each key was first met: of two documents for one entry the second is a fault. */
#ifndef FC_NODE_INGEST_PUBLISH_SEEN_KEYS_H
#define FC_NODE_INGEST_PUBLISH_SEEN_KEYS_H

#include "store/base/err.h"

struct fc_seen_keys;
FC_MUST_USE enum fc_err fc_seen_keys_create(struct fc_seen_keys **keys);
void fc_seen_keys_destroy(struct fc_seen_keys *keys); /* NULL is fine */
/* `*before`: the place where it was met before, valid until the end; NULL: it is remembered now. */
FC_MUST_USE enum fc_err fc_seen_keys_add(struct fc_seen_keys *keys, const char *key,
                                         const char *place, const char **before);

#endif
