/* A node's directory.
 *
 *     fedcat.yaml      configuration
 *     bootstrap.json   the federation and the first peers, as `join` was given them
 *     store/           the replica
 *     views/           restricted offers, opened for each reading key; never backed up
 *     keys/            node.key, feed-NAME.key, recovery-NAME.key, governor-NAME.key, and beside
 *                      each feed key its signing counter
 *     marks/           which keys were exported, and what a recovery has left to do
 *     takedowns/       a copy of the local takedowns (node/state/erasure/local_takedowns.h)
 *     tokens/          NAME.token: who may write over HTTP
 *     applications/    requests for admission that came over HTTP
 *     uploads/         versions that members have begun to send (node/state/pending/uploads.h)
 *     application.fcr  what its operator applied with
 *     to-sign.fcr      what governors have signed here, and others have yet to
 *     founding.fcr     the charter and certificate that a federation was founded with here
 *     sources/         others' catalogues that it keeps in step (node/state/sources/source.h)
 *     imports/         which statements the documents of its imports were made of, to tell what is
 *                      new; may be deleted
 *     feed-keys.json   the feed keys that have been here, to notice a lost one (key_traces.h)
 *     submitted.json   which version hubs have confirmed, if no node runs here (submissions.h)
 *     conditions.json, last-backup.json, waiting-feeds.json
 *                      what node/state/conditions remembers
 *     fedcat.sock      where a running node takes commands */
#ifndef FC_NODE_STATE_HOME_HOME_H
#define FC_NODE_STATE_HOME_HOME_H

#include "store/util/bytes.h"
#include "store/util/os/directory.h"

struct fc_home {
    char *path;  /* owned */
    bool chosen; /* by an option or FEDCAT_HOME */
};

/* `path` NULL: $FEDCAT_HOME, else /var/lib/fedcat for the user "fedcat", else
 * $XDG_DATA_HOME/fedcat, else ~/.local/share/fedcat. Nothing is made on the disk. FC_E_NOMEM;
 * FC_E_MISSING no home directory is known. */
enum fc_err fc_home_init(struct fc_home *home, const char *path);
void fc_home_finish(struct fc_home *home);
/* Whose node a command is about when root, who chose no directory, has none of its own. */
enum fc_home_use {
    FC_HOME_NODE,     /* the system's, if there is one */
    FC_HOME_NEW_NODE, /* the same, also before there is one: the package made its directory */
    FC_HOME_OWN,      /* root's all the same */
};
void fc_home_choose(struct fc_home *home, enum fc_home_use use);
/* For who finds no node in a directory that nobody chose: root means the system's then, and true is
 * returned when there is one. */
bool fc_home_turn_to_system(struct fc_home *home);
/* What root made in a directory of another user's becomes that user's: the node could not open it.
 */
void fc_home_give_back(const struct fc_home *home);

/* Makes the directory, store/ and keys/, with mode 0700. What is there already stays. FC_E_IO with
 * errno set, FC_E_NOMEM. */
enum fc_err fc_home_create(const struct fc_home *home);
bool fc_home_exists(const struct fc_home *home); /* it holds a node's key */

/* A path inside, on the heap; NULL when out of memory. "keys/node.key" */
char *fc_home_path(const struct fc_home *home, const char *name);
/* The same for a path from the configuration, which may also be absolute. */
char *fc_home_resolve(const struct fc_home *home, const char *path);
/* These act on a path inside, with the errors of store/util/os/file.h and directory.h. */
bool fc_home_has(const struct fc_home *home, const char *name);
enum fc_err fc_home_read(const struct fc_home *home, const char *name, size_t bytes_max,
                         struct fc_buf *out);
enum fc_err fc_home_write(const struct fc_home *home, const char *name,
                          struct fc_span bytes, unsigned mode);
/* For these two, a missing file or folder is no error. */
enum fc_err fc_home_remove(const struct fc_home *home, const char *name);
enum fc_err fc_home_list(const struct fc_home *home, const char *folder,
                         const char *pattern, struct fc_directory *out);

/* keys/<kind>-<name>.key, or keys/node.key for the kind "node". FC_E_ARG unless `name` is made of
 * letters, digits, '-', '_' and '.', starts with none of the last and is short. */
enum fc_err fc_home_key_path(const struct fc_home *home, const char *kind,
                             const char *name, char **path);
/* fc_keyfile_read of that path, with the errors of both. */
struct fc_keyfile;
enum fc_err fc_home_key_read(const struct fc_home *home, const char *kind,
                             const char *name, struct fc_keyfile *out);
enum { FC_HOME_NAME_BYTES_MAX = 64 };
bool fc_home_name_fits(const char *name);
/* Names of the keys of a kind in keys/, sorted. */
enum fc_err fc_home_keys(const struct fc_home *home, const char *kind, char ***names,
                         size_t *count);
/* Each text, and the list. */
void fc_home_names_free(char **names, size_t count);

#endif
