#include "store/core/rules/section.h"

#include <stdio.h>

#include "store/util/pack.h"

enum { FORMAT = 1, HASH_BYTES = sizeof(struct fc_hash) };

static const char carrier_prefix[] = "urn:fedcat:rules:";

static uint32_t piece_count(uint64_t size)
{
    return (uint32_t)((size + FC_SECTION_PIECE_BYTES - 1) / FC_SECTION_PIECE_BYTES);
}

struct fc_hash fc_piece_hash(struct fc_span piece)
{
    return fc_hash("fedcat.rules.1", piece);
}

struct fc_span fc_piece_at(struct fc_span data, uint32_t index)
{
    size_t start = (size_t)index * FC_SECTION_PIECE_BYTES, left = data.len - start;
    return fc_span(data.data + start,
                   left < FC_SECTION_PIECE_BYTES ? left : FC_SECTION_PIECE_BYTES);
}

struct fc_span fc_carrier_key(const struct fc_hash *piece, char out[FC_CARRIER_KEY_BYTES])
{
    char hex[65];
    fc_hex(piece->b, HASH_BYTES, hex);
    snprintf(out, FC_CARRIER_KEY_BYTES, "%s%s#fedcat-part-0", carrier_prefix, hex);
    return fc_span_str(out);
}

bool fc_carrier_piece(struct fc_span key, struct fc_hash *piece)
{
    const size_t start = sizeof carrier_prefix - 1, digits = 2 * sizeof piece->b;
    char expected[FC_CARRIER_KEY_BYTES];
    return key.len > start + digits &&
           fc_span_unhex(fc_span(key.data + start, digits), piece->b, HASH_BYTES) &&
           fc_span_eq(key, fc_carrier_key(piece, expected));
}

/* A manifest is the MessagePack array [FORMAT, size of the data, concatenated hashes of the
 * pieces]. */
enum fc_err fc_manifest_write(struct fc_span data, struct fc_buf *out)
{
    struct fc_hash hashes[FC_SECTION_BYTES_MAX / FC_SECTION_PIECE_BYTES];
    if (data.len > FC_SECTION_BYTES_MAX)
        return FC_E_BOUND;
    uint32_t count = piece_count(data.len);
    for (uint32_t i = 0; i < count; i++)
        hashes[i] = fc_piece_hash(fc_piece_at(data, i));
    fc_pack_array(out, 3);
    fc_pack_uint(out, FORMAT);
    fc_pack_uint(out, data.len);
    fc_pack_bin(out, count ? fc_span(hashes, (size_t)count * HASH_BYTES) : fc_span("", 0));
    return fc_buf_check(out);
}

enum fc_err fc_manifest_parse(struct fc_span bytes, struct fc_manifest *out)
{
    struct fc_unpack in;
    fc_unpack_init(&in, bytes);
    fc_unpack_array(&in, 3, 3);
    uint64_t format = fc_unpack_uint(&in, UINT64_MAX);
    out->size = fc_unpack_uint(&in, FC_SECTION_BYTES_MAX);
    out->count = piece_count(out->size);
    out->hashes = fc_unpack_bin(&in, FC_SECTION_PIECE_BYTES);
    if (format != FORMAT || out->hashes.len != (size_t)out->count * HASH_BYTES)
        fc_unpack_fail(&in, FC_E_FORMAT);
    return fc_unpack_end(&in);
}

struct fc_hash fc_manifest_piece(const struct fc_manifest *manifest, uint32_t index)
{
    struct fc_hash hash;
    memcpy(hash.b, manifest->hashes.data + (size_t)index * HASH_BYTES, HASH_BYTES);
    return hash;
}

static enum fc_err fetch_checked(const struct fc_hash *hash, fc_piece_fetch *fetch, void *ctx,
                                 struct fc_buf *piece)
{
    fc_buf_clear(piece);
    enum fc_err err = fetch(ctx, hash, piece);
    if (err != FC_OK)
        return err;
    struct fc_hash actual = fc_piece_hash(fc_buf_span(piece));
    return fc_hash_eq(&actual, hash) ? FC_OK : FC_E_SIGNATURE;
}

enum fc_err fc_section_join(const struct fc_hash *manifest, fc_piece_fetch *fetch, void *ctx,
                            struct fc_buf *out)
{
    struct fc_buf manifest_bytes = {}, piece = {};
    struct fc_manifest parsed = {};
    enum fc_err err = fetch_checked(manifest, fetch, ctx, &manifest_bytes);
    if (err == FC_OK)
        err = fc_manifest_parse(fc_buf_span(&manifest_bytes), &parsed);
    for (uint32_t i = 0; err == FC_OK && i < parsed.count; i++) {
        struct fc_hash hash = fc_manifest_piece(&parsed, i);
        uint64_t left = parsed.size - (uint64_t)i * FC_SECTION_PIECE_BYTES;
        err = fetch_checked(&hash, fetch, ctx, &piece);
        if (err == FC_OK &&
            piece.len != (left < FC_SECTION_PIECE_BYTES ? left : FC_SECTION_PIECE_BYTES))
            err = FC_E_FORMAT;
        if (err == FC_OK)
            fc_buf_append(out, piece.data, piece.len);
    }
    fc_buf_finish(&manifest_bytes);
    fc_buf_finish(&piece);
    if (err != FC_OK)
        return err;
    return fc_buf_check(out);
}
