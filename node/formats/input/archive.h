/* Reads the files in a zip, tar or gzip file, in memory: nothing is extracted to their paths. */
#ifndef FC_NODE_FORMATS_INPUT_ARCHIVE_H
#define FC_NODE_FORMATS_INPUT_ARCHIVE_H

#include "store/rdf/graph/parse_error.h"
#include "store/util/bytes.h"

/* Limits against decompression bombs: an archive may unpack to FC_UNPACKED_BYTES_MAX plus
 * FC_UNPACKED_FACTOR_MAX times its size. Archives inside it count towards the same limits. */
enum {
    FC_UNPACKED_BYTES_MAX = 256 * 1024 * 1024,
    FC_UNPACKED_FACTOR_MAX = 200,
    FC_UNPACKED_FILES_MAX = 1000000,
    FC_UNPACKED_DEPTH_MAX = 3,
};

/* An unpacked file, valid only during the callback. */
struct fc_unpacked {
    const char *name; /* "all.zip/folder/file.xml"; for "file.ttl.gz", "file.ttl" */
    struct fc_span bytes;
    /* True for a file from a zip or tar archive, and false for the content of a plain gzip file. */
    bool is_member;
};

/* Whether the bytes start like a zip, tar or gzip file. */
bool fc_archive_detect(struct fc_span bytes);

/* Calls back with each regular file; an error from `each` stops it and is returned. May return
 * FC_E_FORMAT (damaged or encrypted) or FC_E_BOUND, with details in `error`, or FC_E_NOMEM. */
enum fc_err fc_archive_read(const char *name, struct fc_span bytes,
                            enum fc_err (*each)(void *ctx, const struct fc_unpacked *file),
                            void *ctx, struct fc_error *error);

#endif
