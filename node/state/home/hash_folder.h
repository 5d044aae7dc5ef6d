/* Folders of the home whose files are named by a hash: HOME/<folder>/<64 digits><suffix>. */
#ifndef FC_NODE_STATE_HOME_HASH_FOLDER_H
#define FC_NODE_STATE_HOME_HASH_FOLDER_H

#include "node/state/home/home.h"
#include "store/util/crypto.h"
#include "store/util/json/json.h"

struct fc_hash_folder {
    const char *path, *suffix; /* `path` is relative to the home */
};

/* The folders all belong to the work that waits for governors (node/state/pending):
 *
 * applications: applications and partly signed records that arrived over HTTP.
 * receipts: when each application first arrived.
 * dropped: an empty file for each record that this node has discarded.
 * drafts: proposed charters that still lack signatures.
 * outbox: an empty file for each fully signed record that is yet to be forwarded.
 * destinations: the delivery state of each place that records are forwarded to.
 * declines: governors' signed refusals.
 * continuations: what must be submitted with the certificate of a member who moves here.
 * hosting: users' applications to be hosted on this node.
 * contacts: how to reach each applicant. */
extern const struct fc_hash_folder fc_folder_applications, fc_folder_receipts, fc_folder_dropped,
    fc_folder_drafts, fc_folder_outbox, fc_folder_destinations, fc_folder_declines,
    fc_folder_continuations, fc_folder_hosting, fc_folder_contacts;

struct fc_hash_files {
    struct fc_hash_file {
        struct fc_hash name;
        uint64_t written_ms;
    } *files;
    size_t count;
};

/* Lists the files in order of name. A missing folder is empty. The caller frees `out->files`, also
 * on failure. Errors: FC_E_IO, FC_E_NOMEM. */
enum fc_err fc_hash_folder_list(const struct fc_home *home, const struct fc_hash_folder *folder,
                                struct fc_hash_files *out);

/* Returns the file's path, which the caller frees, or NULL when out of memory. */
char *fc_hash_folder_path(const struct fc_home *home, const struct fc_hash_folder *folder,
                          const struct fc_hash *name);
bool fc_hash_folder_has(const struct fc_home *home, const struct fc_hash_folder *folder,
                        const struct fc_hash *name);

/* Appends the file's bytes. Errors as for fc_file_read. */
enum fc_err fc_hash_folder_read(const struct fc_home *home, const struct fc_hash_folder *folder,
                                const struct fc_hash *name, struct fc_buf *out);

/* Replaces the file atomically, creating the folder if necessary. Errors as for fc_file_write. */
enum fc_err fc_hash_folder_write(const struct fc_home *home, const struct fc_hash_folder *folder,
                                 const struct fc_hash *name, struct fc_span bytes);

/* The file's JSON value, which the caller frees; NULL if it is missing or damaged. */
struct fc_json_value *fc_hash_folder_read_json(const struct fc_home *home,
                                               const struct fc_hash_folder *folder,
                                               const struct fc_hash *name);

/* Like fc_hash_folder_write, for a JSON document. Destroys `json`, even on failure. */
enum fc_err fc_hash_folder_write_json(const struct fc_home *home,
                                      const struct fc_hash_folder *folder,
                                      const struct fc_hash *name, struct fc_json *json);
void fc_hash_folder_remove(const struct fc_home *home, const struct fc_hash_folder *folder,
                           const struct fc_hash *name);

/* Like fc_hash_folder_write, for any path relative to the home. */
enum fc_err fc_hash_folder_write_path(const struct fc_home *home, const char *name,
                                      struct fc_span bytes);

#endif
