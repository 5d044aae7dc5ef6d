/* The files and services of a dataset, including those that an import moved into parts
 * (store/core/record/part.h). Parts are read one at a time. */
#ifndef FC_NODE_CONTROL_RENDER_DATASET_FILES_H
#define FC_NODE_CONTROL_RENDER_DATASET_FILES_H

#include "store/core/replica/replica.h"
#include "store/model/description/document.h"
#include "store/util/json/json.h"

struct fc_files_position { /* all zero: the first file */
    uint32_t part;         /* 0: the entry itself; n: its nth part */
    uint32_t index;
};
enum { FC_FILES_CURSOR_BYTES = 24 };
/* "2.100", for URLs. Returns `out`. */
char *fc_files_cursor(struct fc_files_position position, char out[FC_FILES_CURSOR_BYTES]);
bool fc_files_cursor_parse(struct fc_span text, struct fc_files_position *out);

struct fc_files {
    struct fc_span key, content; /* of the entry */
    struct fc_document_extras extras;
    const struct fc_description *about;
    /* Appends the document of another entry of the feed. NULL: stop before the first part. */
    enum fc_err (*read)(void *ctx, const struct fc_hash *key_hash, struct fc_buf *out);
    void *ctx;
    size_t limit;    /* stop after this many files, or after a few parts; 0: list them all */
    uint64_t now_ms; /* by which the description's JSON gives the state of certificates */
    /* Adds members to the JSON of a file; may be NULL. `language` is the document's own. */
    enum fc_err (*extend_json)(const void *ctx, struct fc_json *json,
                               const struct fc_desc_distribution *file, const char *language);
    const void *extend_ctx;

    struct fc_files_position at; /* where to start; afterwards, where to continue */
    bool more;                   /* afterwards: it stopped before the end */
    uint32_t missing;            /* afterwards: parts that are not stored here, or taken down */
};
/* The distribution is valid during the callback. One without a licence of its own has the
 * dataset's. FC_E_NOMEM, and other errors of `read`. */
FC_MUST_USE enum fc_err fc_files_list(struct fc_files *files,
                                      void (*each)(void *ctx,
                                                   const struct fc_desc_distribution *file),
                                      void *ctx);

/* A `read` for a feed of a replica; its context is a struct fc_files_feed. */
struct fc_files_feed {
    struct fc_replica *replica;
    const struct fc_hash *participant;
};
enum fc_err fc_files_read_stored(void *ctx, const struct fc_hash *key_hash, struct fc_buf *out);

/* Whether a URL is safe to link to or to pass to curl: http, https or ftp, without controls. */
bool fc_files_is_link(const char *url);
/* The first such URL among its download URLs, access URLs and IRI; NULL: none. Sets `*download` to
 * whether it is a download URL or a file's IRI. */
const char *fc_files_url(const struct fc_desc_distribution *file, bool *download);

#endif
