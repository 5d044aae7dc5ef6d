/* The public keys of a home's key files of one kind, loaded once for lookups about many
 * participants. */
#ifndef FC_NODE_STATE_HOME_KEY_SET_H
#define FC_NODE_STATE_HOME_KEY_SET_H

#include "node/state/home/home.h"
#include "node/state/home/keyfile.h"

struct fc_key_set {          /* all zero is empty */
    struct fc_keyfile *list; /* without secrets, sorted by public key */
    size_t count;
};

/* Loads the keys of one kind, skipping files that cannot be read. The caller frees `out->list`,
 * even on failure. Fails with FC_E_IO or FC_E_NOMEM. */
enum fc_err fc_key_set_load(const struct fc_home *home, enum fc_key_kind kind,
                            struct fc_key_set *out);

/* Like fc_key_set_load for feed keys, but for requests that come with every command. It reads the
 * files again only if one has been added, removed or replaced, or after a minute. */
enum fc_err fc_key_set_load_feed_keys_cached(const struct fc_home *home, struct fc_key_set *out);

/* Returns a pointer into the set, or NULL if the key is not in it. */
const struct fc_keyfile *fc_key_set_find(const struct fc_key_set *set, const struct fc_key *key);

#endif
