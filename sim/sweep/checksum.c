#include "sim/sweep/checksum.h"

#include "store/util/crypto.h"
#include "store/util/os/file.h"

struct fc_checksum fc_checksum_of(struct fc_span bytes)
{
    struct fc_checksum sum;
    struct fc_hash hash = fc_sha256(bytes.len > 0 ? bytes : fc_span_str(""));
    fc_hex(hash.b, sizeof hash.b, sum.hex);
    return sum;
}

enum fc_err fc_checksum_file(const char *path, struct fc_checksum *out)
{
    struct fc_buf bytes = {};
    enum fc_err err = fc_file_read(path, FC_STUDY_FILE_BYTES_MAX, &bytes);
    if (err == FC_OK)
        *out = fc_checksum_of(fc_buf_span(&bytes));
    fc_buf_finish(&bytes);
    return err;
}
