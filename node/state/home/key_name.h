/* Names of hosted participants' keys in keys/. */
#ifndef FC_NODE_STATE_HOME_KEY_NAME_H
#define FC_NODE_STATE_HOME_KEY_NAME_H

#include "node/state/home/home.h"

/* The key name for a URL or DID: "alpha.example" for https://alpha.example/. */
void fc_hosted_key(const char *url, char out[FC_HOME_NAME_BYTES_MAX + 1]);

#endif
