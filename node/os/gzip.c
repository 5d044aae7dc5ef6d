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

static enum fc_err inflate_all(z_stream *stream, const uint8_t *end,
                               enum fc_err (*take)(void *ctx, struct fc_span plain), void *ctx)
{
    uint8_t part[16 * 1024];
    int result = Z_OK;
    while (result == Z_OK) {
        size_t left = (size_t)(end - stream->next_in);
        stream->avail_in = left < UINT32_MAX ? (uInt)left : UINT32_MAX;
        stream->next_out = part;
        stream->avail_out = sizeof part;
        result = inflate(stream, Z_NO_FLUSH);
        enum fc_err err = take(ctx, fc_span(part, sizeof part - stream->avail_out));
        if (err != FC_OK)
            return err;
        /* A file may have several members (RFC 1952, 2.2), as cat and bgzip write it. */
        if (result == Z_STREAM_END && end - stream->next_in > 1 &&
            memcmp(stream->next_in, "\x1f\x8b", 2) == 0) {
            result = inflateReset(stream);
        }
    }
    return result == Z_STREAM_END ? FC_OK : result == Z_MEM_ERROR ? FC_E_NOMEM : FC_E_FORMAT;
}

enum fc_err fc_gzip_stream(struct fc_span packed,
                           enum fc_err (*take)(void *ctx, struct fc_span plain), void *ctx)
{
    z_stream stream = {.next_in = (Bytef *)(uintptr_t)packed.data};
    if (packed.len == 0)
        return FC_E_FORMAT;
    if (inflateInit2(&stream, GZIP_WINDOW) != Z_OK)
        return FC_E_NOMEM;
    enum fc_err err = inflate_all(&stream, packed.data + packed.len, take, ctx);
    inflateEnd(&stream);
    return err;
}

struct collecting {
    struct fc_buf *out;
    size_t left;
};

static enum fc_err collect(void *ctx, struct fc_span plain)
{
    struct collecting *collecting = ctx;
    if (plain.len > collecting->left)
        return FC_E_BOUND;
    collecting->left -= plain.len;
    fc_buf_append(collecting->out, plain.data, plain.len);
    return fc_buf_check(collecting->out);
}

enum fc_err fc_gzip_unpack(struct fc_span packed, size_t plain_max, struct fc_buf *out)
{
    struct collecting collecting = {out, plain_max};
    return fc_gzip_stream(packed, collect, &collecting);
}
