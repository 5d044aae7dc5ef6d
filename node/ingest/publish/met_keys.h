/* Where each key was first met: of two documents for one entry the second is a fault. */
#ifndef FC_NODE_INGEST_PUBLISH_MET_KEYS_H
#define FC_NODE_INGEST_PUBLISH_MET_KEYS_H

#include "store/base/err.h"

struct fc_met_keys;
FC_MUST_USE enum fc_err fc_met_keys_create(struct fc_met_keys **keys);
void fc_met_keys_destroy(struct fc_met_keys *keys); /* NULL is fine */
/* `*before`: the place where it was met before, valid until the end; NULL: it is remembered now. */
FC_MUST_USE enum fc_err fc_met_keys_add(struct fc_met_keys *keys, const char *key,
                                        const char *place, const char **before);

#endif
