/* The cursor under every other decoder: what it steps over is written back byte for byte. */
#include <assert.h>

#include "store/util/pack.h"
#include "tests/support/repack.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct fc_unpack in;
    struct fc_buf out = {0};
    fc_unpack_init(&in, fc_span(data, size));
    struct fc_span whole = fc_unpack_any(&in);
    if (in.err != FC_OK)
        return 0;
    fc_unpack_init(&in, whole);
    rewrite(&in, &out);
    assert(fc_unpack_end(&in) == FC_OK);
    assert(fc_span_eq(fc_buf_span(&out), whole));
    fc_buf_finish(&out);
    return 0;
}
