#include "node/os/gzip.h"

#include <stdint.h>
#include <zlib.h>

enum { LEVEL = 1, GZIP_WINDOW = 15 + 16, MEMORY_LEVEL = 8 };

enum fc_err fc_gzip_pack(struct fc_span plain, struct fc_buf *out)
{
    z_stream stream = {.zalloc = Z_NULL};
    if (plain.len > UINT32_MAX / 2 || deflateInit2(&stream, LEVEL, Z_DEFLATED, GZIP_WINDOW,
                                                   MEMORY_LEVEL, Z_DEFAULT_STRATEGY) != Z_OK) {
        return FC_E_NOMEM;
    }
    size_t start = out->len, room = deflateBound(&stream, plain.len);
    uint8_t *at = fc_buf_extend(out, room);
    int result = Z_MEM_ERROR;
    if (at) {
        /* It does not write there; its type says so only when it is built to. */
        stream.next_in = (Bytef *)(uintptr_t)plain.data;
        stream.avail_in = (uInt)plain.len;
        stream.next_out = at;
        stream.avail_out = (uInt)room;
        result = deflate(&stream, Z_FINISH);
        out->len = start + stream.total_out;
    }
    deflateEnd(&stream);
    return result == Z_STREAM_END ? FC_OK : FC_E_NOMEM;
}

/* Until its end, or until there is more than is taken. */
static enum fc_err unpack(z_stream *stream, size_t plain_max, struct fc_buf *out)
{
    enum { PART = 16 * 1024 };
    int result = Z_OK;
    size_t start = out->len;
    while (result == Z_OK) {
        size_t before = out->len;
        uint8_t *at = fc_buf_extend(out, PART);
        if (!at) {
            return FC_E_NOMEM;
        }
        stream->next_out = at;
        stream->avail_out = PART;
        result = inflate(stream, Z_NO_FLUSH);
        out->len = before + PART - stream->avail_out;
        if (out->len - start > plain_max) {
            return FC_E_BOUND;
        }
        /* A file may have several members (RFC 1952, 2.2), as cat and bgzip write it. */
        if (result == Z_STREAM_END && stream->avail_in > 1 &&
            memcmp(stream->next_in, "\x1f\x8b", 2) == 0) {
            result = inflateReset(stream);
        }
    }
    return result == Z_STREAM_END ? FC_OK : result == Z_MEM_ERROR ? FC_E_NOMEM : FC_E_FORMAT;
}

enum fc_err fc_gzip_unpack(struct fc_span packed, size_t plain_max, struct fc_buf *out)
{
    z_stream stream = {.zalloc = Z_NULL};
    if (packed.len > UINT32_MAX) {
        return FC_E_BOUND;
    }
    stream.next_in = (Bytef *)(uintptr_t)packed.data;
    stream.avail_in = (uInt)packed.len;
    if (inflateInit2(&stream, GZIP_WINDOW) != Z_OK) {
        return FC_E_NOMEM;
    }
    enum fc_err err = unpack(&stream, plain_max, out);
    inflateEnd(&stream);
    return err;
}
