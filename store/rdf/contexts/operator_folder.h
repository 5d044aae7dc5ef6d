/* A snapshot of the operator's folder of JSON-LD contexts, taken when the program starts. Entries
 * are interpreted with this copy, so that the search index and all responses agree even if the
 * folder changes. There is one snapshot for the whole process. All functions are thread-safe. */
#ifndef FC_STORE_RDF_CONTEXTS_OPERATOR_FOLDER_H
#define FC_STORE_RDF_CONTEXTS_OPERATOR_FOLDER_H

#include "store/util/bytes.h"

enum {
    FC_CONTEXT_FILES_MAX = 10000, /* files and folders */
    FC_CONTEXT_FOLDER_BYTES_MAX = 64 * 1024 * 1024,
};

/* Replaces the snapshot with the folder's contents; call it before opening an index. NULL, "" and a
 * missing folder give an empty snapshot, and unreadable files are skipped. The snapshot is also
 * empty after FC_E_BOUND or FC_E_NOMEM. */
enum fc_err fc_contexts_snapshot_take(const char *folder);

/* Returns a hash of the files' names and contents, or 0 if there are none. */
uint32_t fc_contexts_snapshot_fingerprint(void);

/* Whether the snapshot was taken of a folder with exactly this path. */
bool fc_contexts_snapshot_is_of(const char *folder);

/* Appends the snapshot's copy of the file at a path within the folder. Returns FC_E_MISSING or
 * FC_E_NOMEM on failure. */
enum fc_err fc_contexts_snapshot_read(const char *path, struct fc_buf *out);

/* Appends a file from disk as UTF-8 without a byte order mark. Errors as for fc_file_read. */
enum fc_err fc_contexts_read_file(const char *path, struct fc_buf *out);

#endif
