/* Decodes one MessagePack value and encodes it again, for the unit test and the fuzzer. */
#ifndef FC_TESTS_SUPPORT_REPACK_H
#define FC_TESTS_SUPPORT_REPACK_H

#include "store/util/pack.h"

/* Writes what it reads: the other half of "nothing that is not canonical is accepted". */
/* NOLINTNEXTLINE(misc-no-recursion) */
static inline void rewrite(struct fc_unpack *in, struct fc_buf *out)
{
    uint8_t tag = in->data[in->pos];
    if (fc_unpack_nil(in)) {
        fc_pack_nil(out);
    } else if (tag < 0x80 || (tag >= 0xcc && tag <= 0xcf)) {
        fc_pack_uint(out, fc_unpack_uint(in, UINT64_MAX));
    } else if (tag >= 0xc4 && tag <= 0xc6) {
        fc_pack_bin(out, fc_unpack_bin(in, SIZE_MAX));
    } else if ((tag & 0xe0) == 0xa0 || (tag >= 0xd9 && tag <= 0xdb)) {
        fc_pack_str(out, fc_unpack_str(in, SIZE_MAX));
    } else {
        uint32_t count = fc_unpack_array(in, 0, UINT32_MAX);
        fc_pack_array(out, count);
        for (uint32_t i = 0; i < count; i++)
            rewrite(in, out);
    }
}

#endif
