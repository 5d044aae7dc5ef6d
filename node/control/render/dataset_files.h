/* Lists the files and services (DCAT distributions) of a dataset. A dataset that is too large for
 * one entry continues in further entries, its "parts" (store/core/record/part.h). The listing
 * covers those too, reading one at a time, and can be resumed from a position. */
#ifndef FC_NODE_CONTROL_RENDER_DATASET_FILES_H
#define FC_NODE_CONTROL_RENDER_DATASET_FILES_H

#include "store/core/replica/replica.h"
#include "store/model/description/document.h"
#include "store/util/json/json.h"

/* A position in the list of files. All zero is the first file. */
struct fc_files_position {
    uint32_t part;  /* 0 for the entry itself, n for its nth part */
    uint32_t index; /* of the file within that part */
};

enum { FC_FILES_CURSOR_BYTES = 24 };

/* Formats a position as "PART.INDEX", for use in URLs. Returns `out`. */
char *fc_files_cursor(struct fc_files_position position, char out[FC_FILES_CURSOR_BYTES]);
bool fc_files_cursor_parse(struct fc_span text, struct fc_files_position *out);

/* A request to list an entry's files, and its progress. All pointers are borrowed. */
struct fc_files {
    struct fc_span key, content; /* of the entry */
    enum fc_status status;       /* of the entry; 0 if it is not published yet */
    /* What the node has derived for the entry: statements from linked entries, and attestations. */
    struct fc_document_extras extras;
    const struct fc_description *about; /* the entry's description */
    /* Reads a part: appends the document of the feed's entry with this key hash to `out`. If this
     * is NULL, the listing stops before the first part. */
    enum fc_err (*read)(void *ctx, const struct fc_hash *key_hash, struct fc_buf *out);
    void *ctx;
    /* The most files to list, or 0 for all. With a limit, the listing also stops after reading a
     * few parts, to bound the work. */
    size_t limit;
    uint64_t now_ms; /* the time at which the JSON output evaluates certificates and prices */
    /* Adds members to the JSON of a file; may be NULL. `language` is the document's own. */
    enum fc_err (*extend_json)(const void *ctx, struct fc_json *json,
                               const struct fc_desc_distribution *file, const char *language);
    const void *extend_ctx;

    struct fc_files_position at; /* where to start; afterwards, where to continue */
    bool more;                   /* output: the listing stopped before the end */
    uint32_t missing; /* output: parts that are not stored here, taken down or unreadable */
};

/* Calls `each` for the files from `files->at` on. The file is valid during the callback; if it has
 * no licence of its own, it gets the dataset's. Returns FC_E_NOMEM or an error of `read`. */
enum fc_err fc_files_list(struct fc_files *files,
                          void (*each)(void *ctx, const struct fc_desc_distribution *file),
                          void *ctx);

/* The context of fc_files_read_stored. */
struct fc_files_feed {
    struct fc_replica *replica;
    const struct fc_hash *participant;
};

/* A `read` callback that reads from a replica. */
enum fc_err fc_files_read_stored(void *ctx, const struct fc_hash *key_hash, struct fc_buf *out);

/* Whether a URL is safe to link to or to pass to curl: http, https or ftp, without control
 * characters. `url` may be NULL. */
bool fc_files_is_link(const char *url);

/* Returns the first safe link among the file's download URLs, access URLs and IRI, or NULL. Sets
 * `*is_download` if it is a download URL, or the IRI of a file rather than of a service. */
const char *fc_files_url(const struct fc_desc_distribution *file, bool *is_download);

#endif
