/* The form in which a version is uploaded to a hub in parts (protocol.md, section 18).
 *
 * A version's "stream" is its delta, followed by a slot for the document of each put. The signed
 * operations fix where each slot lies, so an offset means the same in every run of `submit`. The
 * slot of a document that a later version has replaced is filled with zeros. */
#ifndef FC_NODE_CONTROL_UPLOADS_VERSION_STREAM_H
#define FC_NODE_CONTROL_UPLOADS_VERSION_STREAM_H

#include "store/core/record/delta.h"
#include "store/util/content.h"

enum {
    FC_STREAM_BYTES_MAX = 16 * 1024 * 1024, /* twice what one version can hold */
    FC_PART_BYTES_MAX = 500 * 1024,         /* of a request's body */
};

/* Appends the stream of the encoded delta. `contents` need not be complete, and may be in any
 * order. Fails with FC_E_FORMAT, FC_E_BOUND or FC_E_NOMEM. */
enum fc_err fc_stream_write(struct fc_codec *codec, struct fc_span delta,
                            const struct fc_content *contents, uint32_t count, struct fc_buf *out);

struct fc_stream {
    struct fc_delta delta;
    struct fc_content *contents; /* those of the slots that are not empty */
    uint32_t content_count;
};

/* `out` points into `bytes`. The documents are not verified. Call fc_stream_finish even after a
 * failure, which is FC_E_FORMAT, FC_E_BOUND or FC_E_NOMEM. */
enum fc_err fc_stream_parse(struct fc_span bytes, struct fc_stream *out);
void fc_stream_finish(struct fc_stream *stream);

/* A piece of a stream, as one request carries it. */
struct fc_stream_part {
    struct fc_span head; /* the version's signed head, which authorises the request */
    uint64_t offset;
    struct fc_span block; /* from fc_block_pack */
    bool is_last;         /* of the whole upload, which the hub then applies */
};

enum fc_err fc_stream_part_write(const struct fc_stream_part *part, struct fc_buf *out);
enum fc_err fc_stream_part_parse(struct fc_span bytes, struct fc_stream_part *out);

#endif
