/* The documents a person names: files, directories (sorted, recursively), standard input ("-"), and
 * NDJSON, one document a line. A file may hold several (node/formats/input/split.h), and is read as
 * programs save it (store/util/text_encoding.h). */
#ifndef FC_NODE_FORMATS_INPUT_DOCUMENTS_H
#define FC_NODE_FORMATS_INPUT_DOCUMENTS_H

#include "store/model/description/document.h"

enum { FC_DOCUMENTS_BYTES_MAX = 512 * 1024 * 1024 }; /* a file that is not NDJSON */

struct fc_documents {
    bool ndjson; /* every file is NDJSON, not only those named .ndjson or .jsonl */
    void *ctx;
    /* `place` is "FILE", "FILE:LINE" of NDJSON, "FILE:LINE:COLUMN" of one of several. A return that
     * is not FC_OK stops and is returned. */
    enum fc_err (*each)(void *ctx, const char *place, struct fc_span bytes);
    /* A file that cannot be read, a document above the limit; goes on with the next. */
    void (*fault)(void *ctx, const char *place, const char *text);
};
/* In directories: files named .json, .jsonld, .jwt, .vc, .vp, .ndjson or .jsonl, hidden ones left
 * out; `*skipped` counts the others. FC_E_NOMEM and what `each` returned. */
enum fc_err fc_documents_read(const struct fc_documents *documents, const char *path,
                              uint64_t *skipped);
/* The one document that a request or an event holds; `hold` may have its bytes. FC_E_JSON, with the
 * fault: there are several, or none; FC_E_NOMEM. */
enum fc_err fc_documents_single(struct fc_span bytes, struct fc_buf *hold,
                                struct fc_span *document, struct fc_error *fault);

#endif
