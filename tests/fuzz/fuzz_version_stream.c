/* The input is tried as a part of an upload, and as the stream that such parts add up to. */
#include <stdlib.h>

#include "node/control/uploads/version_stream.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void try_part(struct fc_span input)
{
    struct fc_stream_part part;
    struct fc_buf again = {};
    if (fc_stream_part_parse(input, &part) == FC_OK &&
        (fc_stream_part_write(&part, &again) != FC_OK || !fc_span_eq(fc_buf_span(&again), input)))
        abort();
    fc_buf_finish(&again);
}

static void try_stream(struct fc_span input)
{
    struct fc_stream stream;
    struct fc_buf again = {};
    if (fc_stream_parse(input, &stream) == FC_OK) {
        const struct fc_span delta = fc_span(input.data + 4, fc_get_be32(input.data));
        if (fc_stream_write(nullptr, delta, stream.contents, stream.content_count, &again) !=
                FC_OK ||
            again.len != input.len)
            abort();
    }
    fc_stream_finish(&stream);
    fc_buf_finish(&again);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    try_part(fc_span(data, size));
    try_stream(fc_span(data, size));
    return 0;
}
