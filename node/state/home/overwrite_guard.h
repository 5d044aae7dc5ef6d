/* Files that a command's output must never replace. */
#ifndef FC_NODE_STATE_HOME_OVERWRITE_GUARD_H
#define FC_NODE_STATE_HOME_OVERWRITE_GUARD_H

/* If `path` leads to a key, a file that belongs to one, a token, or a node's store or
 * configuration, returns a static description such as "a key". Otherwise returns NULL.
 * `passphrase_file`, which is protected too, may be NULL. */
const char *fc_protected_file(const char *path, const char *passphrase_file);

/* False for "-", pipes and devices, which must not be read to find out what they hold. */
bool fc_overwrite_guard_is_regular_file(const char *path);

#endif
