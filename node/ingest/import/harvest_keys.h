/* Lists of entry keys, used when importing a catalogue into a feed. All zero is an empty list. The
 * functions that add to one fail only with FC_E_NOMEM. */
#ifndef FC_NODE_INGEST_IMPORT_HARVEST_KEYS_H
#define FC_NODE_INGEST_IMPORT_HARVEST_KEYS_H

#include "store/util/crypto.h"

/* A list of key hashes. Its owner frees `list`. */
struct fc_harvest_keys {
    struct fc_hash *list;
    size_t count, cap;
};

enum fc_err fc_harvest_keys_add(struct fc_harvest_keys *keys, const struct fc_hash *key_hash);

/* Adds all of `from`, and sorts. */
enum fc_err fc_harvest_keys_merge(struct fc_harvest_keys *keys, const struct fc_harvest_keys *from);
void fc_harvest_keys_sort(struct fc_harvest_keys *keys); /* also removes duplicates */

/* The list must be sorted; NULL counts as empty. */
bool fc_harvest_keys_have(const struct fc_harvest_keys *keys, const struct fc_hash *key_hash);

/* The list must be sorted, and stays so. */
void fc_harvest_keys_remove(struct fc_harvest_keys *keys, const struct fc_hash *key_hash);

/* A list of keys. */
struct fc_harvest_names {
    char **list; /* owned */
    size_t count, cap;
};

enum fc_err fc_harvest_names_add(struct fc_harvest_names *names, struct fc_span key);
void fc_harvest_names_sort(struct fc_harvest_names *names);
void fc_harvest_names_finish(struct fc_harvest_names *names);

#endif
