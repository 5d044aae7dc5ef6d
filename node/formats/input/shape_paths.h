/* Loads shape and vocabulary files from disk, with what they import: files that the user maps to
 * an IRI, and files in the same folders. Nothing is fetched. */
#ifndef FC_NODE_FORMATS_INPUT_SHAPE_PATHS_H
#define FC_NODE_FORMATS_INPUT_SHAPE_PATHS_H

#include "store/rdf/shacl/report/shape_files.h"

enum {
    FC_SHAPE_FILE_BYTES_MAX = 256 * 1024 * 1024,
    /* The total size of the files that are searched for imports. */
    FC_SHAPE_NEIGHBOUR_BYTES_MAX = 64 * 1024 * 1024,
};

struct fc_shape_request {
    const char *const *paths; /* the files that the user named */
    size_t path_count;
    const char *const *mappings; /* "IRI=FILE" */
    size_t mapping_count;
    const char *base; /* the base IRI for `paths`; if NULL, each file's own file: URL */
    const struct fc_contexts *contexts; /* the available JSON-LD contexts */
};

struct fc_shape_paths {          /* all zero is empty */
    struct fc_shape_file *files; /* all that were read; `used` marks those that were loaded */
    size_t count;
    struct fc_shape_files loaded; /* the result of parsing them */
    struct fc_arena memory;       /* owns the names and contents of `files` */
};

/* Reads and parses the requested files and their imports. Call fc_shape_paths_finish afterwards,
 * even on failure.
 *
 * After an error, `out->loaded.failed_file` names the file. `out->loaded.error` explains it, unless
 * the error came from fc_file_read. Returns FC_E_ARG if a mapping has no "=". */
enum fc_err fc_shape_paths_load(const struct fc_shape_request *request, struct fc_shape_paths *out);
void fc_shape_paths_finish(struct fc_shape_paths *paths);

#endif
