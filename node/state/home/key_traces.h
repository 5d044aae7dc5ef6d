/* Remembers which feed keys a home has had, so that the loss of one is noticed. A key leaves two
 * traces. One is its signing counter, the file beside the key that records what it last signed. The
 * other is an item in HOME/feed-keys.json, where the running node lists the keys that have signed
 * here. */
#ifndef FC_NODE_STATE_HOME_KEY_TRACES_H
#define FC_NODE_STATE_HOME_KEY_TRACES_H

#include "node/state/home/home.h"
#include "store/util/crypto.h"

struct fc_key_trace {
    struct fc_key key;
    char name[FC_HOME_NAME_BYTES_MAX + 1]; /* NAME in keys/feed-NAME.key */
};

/* Lists one trace for each name, in order of name, whether or not the key is still there. The
 * caller frees `*traces`, even if this fails with FC_E_NOMEM. */
enum fc_err fc_key_traces_list(const struct fc_home *home, struct fc_key_trace **traces,
                               size_t *count);

/* Adds the keys that have signed to feed-keys.json. Returns the errors of fc_state_file_save. */
enum fc_err fc_key_traces_update(const struct fc_home *home);

/* The same, and adds the key called `name`, which a recovery has certified but which may not have
 * signed yet. Also returns the errors of fc_home_key_read. */
enum fc_err fc_key_traces_add(const struct fc_home *home, const char *name);

#endif
