#include "node/control/uploads/version_stream.h"

#include <stdlib.h>
#include <string.h>

#include "store/util/append.h"
#include "store/util/pack.h"
#include "store/util/sorted.h"

static const char part_name[] = "fedcat.part.1";
enum { LENGTH_BYTES = 4, PART_FIELDS = 5 };

static uint64_t slots_bytes(const struct fc_delta *delta)
{
    const struct fc_ops_totals totals = fc_ops_totals(delta->ops);
    return totals.put_bytes + ((uint64_t)totals.puts * FC_SALT_BYTES);
}

/* A document of the wrong size leaves its slot empty. */
static enum fc_err append_slot(struct fc_codec *codec, const struct fc_op *put,
                               const struct fc_content *content, struct fc_buf *out)
{
    const size_t start = out->len, slot_bytes = FC_SALT_BYTES + put->size;
    if (content) {
        fc_buf_append(out, content->salt, FC_SALT_BYTES);
        enum fc_err err = FC_OK;
        if (content->compressed)
            err = fc_content_unpack(codec, content->bytes, put->size, out);
        else
            fc_buf_put(out, content->bytes);
        if (err == FC_E_NOMEM || out->failed)
            return FC_E_NOMEM;
        if (err == FC_OK && out->len - start == slot_bytes)
            return FC_OK;
        out->len = start;
    }
    uint8_t *slot = fc_buf_extend(out, slot_bytes);
    if (!slot)
        return FC_E_NOMEM;
    memset(slot, 0, slot_bytes);
    return FC_OK;
}

static_assert(offsetof(struct fc_content, key_hash) == 0, "for fc_compare_hashes");

enum fc_err fc_stream_write(struct fc_codec *codec, struct fc_span delta,
                            const struct fc_content *contents, uint32_t count, struct fc_buf *out)
{
    struct fc_delta parsed;
    enum fc_err err = fc_delta_parse(delta, &parsed);
    if (err != FC_OK)
        return err;
    if (LENGTH_BYTES + delta.len + slots_bytes(&parsed) > FC_STREAM_BYTES_MAX)
        return FC_E_BOUND;
    struct fc_content *sorted = calloc((size_t)count + 1, sizeof *sorted);
    if (!sorted)
        return FC_E_NOMEM;
    for (uint32_t i = 0; i < count; i++)
        sorted[i] = contents[i];
    qsort(sorted, count, sizeof *sorted, fc_compare_hashes);

    uint8_t length[LENGTH_BYTES];
    fc_put_be32(length, (uint32_t)delta.len);
    fc_buf_append(out, length, sizeof length);
    fc_buf_put(out, delta);
    for (struct fc_op op; err == FC_OK && fc_ops_next(&parsed.list, &op);)
        if (op.kind == FC_OP_PUT)
            err = append_slot(
                codec, &op, bsearch(&op.key_hash, sorted, count, sizeof *sorted, fc_compare_hashes),
                out);
    free(sorted);
    return err == FC_OK ? fc_buf_check(out) : err;
}

enum fc_err fc_stream_parse(struct fc_span bytes, struct fc_stream *out)
{
    static const uint8_t no_salt[FC_SALT_BYTES];
    *out = (struct fc_stream){};
    if (bytes.len < LENGTH_BYTES || fc_get_be32(bytes.data) > bytes.len - LENGTH_BYTES)
        return FC_E_FORMAT;
    const struct fc_span delta = fc_span(bytes.data + LENGTH_BYTES, fc_get_be32(bytes.data));
    const enum fc_err err = fc_delta_parse(delta, &out->delta);
    if (err != FC_OK)
        return err;
    if (bytes.len - LENGTH_BYTES - delta.len != slots_bytes(&out->delta))
        return FC_E_FORMAT;
    out->contents = calloc((size_t)out->delta.list.count + 1, sizeof *out->contents);
    if (!out->contents)
        return FC_E_NOMEM;

    const uint8_t *slot = delta.data + delta.len;
    struct fc_ops ops = out->delta.list;
    for (struct fc_op op; fc_ops_next(&ops, &op);) {
        if (op.kind != FC_OP_PUT)
            continue;
        if (memcmp(slot, no_salt, sizeof no_salt) != 0) {
            struct fc_content *content = &out->contents[out->content_count++];
            content->key_hash = op.key_hash;
            memcpy(content->salt, slot, FC_SALT_BYTES);
            content->bytes = fc_span(slot + FC_SALT_BYTES, op.size);
        }
        slot += FC_SALT_BYTES + op.size;
    }
    return FC_OK;
}

void fc_stream_finish(struct fc_stream *stream)
{
    free(stream->contents);
    *stream = (struct fc_stream){};
}

enum fc_err fc_stream_part_write(const struct fc_stream_part *part, struct fc_buf *out)
{
    fc_pack_array(out, PART_FIELDS);
    fc_pack_str(out, fc_span_str(part_name));
    fc_pack_bin(out, part->head);
    fc_pack_uint(out, part->offset);
    fc_pack_bin(out, part->block);
    fc_pack_uint(out, part->is_last);
    return fc_buf_check(out);
}

enum fc_err fc_stream_part_parse(struct fc_span bytes, struct fc_stream_part *out)
{
    struct fc_unpack in;
    fc_unpack_init(&in, bytes);
    fc_unpack_array(&in, PART_FIELDS, PART_FIELDS);
    if (!fc_span_eq(fc_unpack_str(&in, sizeof part_name), fc_span_str(part_name)))
        return FC_E_FORMAT;
    out->head = fc_unpack_bin(&in, FC_RECORD_BYTES_MAX);
    out->offset = fc_unpack_uint(&in, FC_STREAM_BYTES_MAX);
    out->block = fc_unpack_bin(&in, FC_PART_BYTES_MAX);
    out->is_last = fc_unpack_uint(&in, 1) == 1;
    return fc_unpack_end(&in);
}
