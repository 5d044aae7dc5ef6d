#include "node/formats/restricted/plaintext.h"

#include <assert.h>

#include "store/util/limits.h"

enum { VERSION = 1, HEADER_FIELDS = 3 };

void fc_plaintext_reserve(struct fc_buf *plain, size_t bytes)
{
    if (fc_buf_extend(plain, bytes))
        plain->len = 0;
}

void fc_plaintext_write_header(struct fc_buf *plain, const struct fc_restricted_place *place,
                               uint32_t fields)
{
    fc_pack_array(plain, HEADER_FIELDS + fields);
    fc_pack_uint(plain, VERSION);
    fc_pack_bin(plain, fc_span(place->participant.b, sizeof place->participant.b));
    fc_pack_str(plain, place->key);
}

enum fc_err fc_plaintext_pad(struct fc_buf *plain, size_t bytes)
{
    assert(plain->len <= bytes);
    size_t missing = bytes - plain->len;
    uint8_t *zeros = fc_buf_extend(plain, missing);
    if (zeros)
        memset(zeros, 0, missing);
    return fc_buf_check(plain);
}

enum fc_err fc_plaintext_parse_jwe(struct fc_span document, const struct fc_restricted_place *place,
                                   enum fc_restricted_kind kind, struct fc_jwe *jwe)
{
    enum fc_err err;
    if (kind == FC_RESTRICTED_GROUP)
        err = fc_jwe_parse(document, FC_JWE_ECDH_ES_A256KW, FC_RESTRICTED_MEMBERS_MAX, jwe);
    else
        err = fc_jwe_parse(document, FC_JWE_A256KW, 1, jwe);
    if (err == FC_OK &&
        (fc_restricted_kind(place->key) != kind || !fc_span_eq(jwe->id, place->key)))
        return FC_E_SIGNATURE;
    return err;
}

void fc_plaintext_read_header(struct fc_unpack *in, struct fc_span plain,
                              const struct fc_restricted_place *place, uint32_t fields)
{
    struct fc_hash participant;
    fc_unpack_init(in, plain);
    fc_unpack_array(in, HEADER_FIELDS + fields, HEADER_FIELDS + fields);
    if (fc_unpack_uint(in, VERSION) != VERSION)
        fc_unpack_fail(in, FC_E_FORMAT);
    fc_unpack_fixed(in, participant.b, sizeof participant.b);
    struct fc_span key = fc_unpack_str(in, FC_KEY_BYTES_MAX);
    if (!fc_hash_eq(&participant, &place->participant) || !fc_span_eq(key, place->key))
        fc_unpack_fail(in, FC_E_SIGNATURE);
}

enum fc_err fc_plaintext_check_end(const struct fc_unpack *in)
{
    uint8_t padding = 0;
    if (in->err != FC_OK)
        return in->err == FC_E_SIGNATURE ? FC_E_SIGNATURE : FC_E_FORMAT;
    for (size_t i = in->pos; i < in->len; i++)
        padding |= in->data[i];
    return padding == 0 ? FC_OK : FC_E_FORMAT;
}

enum fc_err fc_plaintext_set_error(struct fc_error *error, enum fc_err err)
{
    const char *text = err == FC_OK ? "" : fc_err_text(err);
    if (err == FC_E_DENIED)
        text = "the entry is not encrypted to this key";
    else if (err == FC_E_FORMAT)
        text = "the encrypted entry is malformed, or in a format that this release does not read";
    else if (err == FC_E_SIGNATURE)
        text = "the encrypted entry is damaged, or was copied from another participant or entry";
    return fc_error_set(error, err, "%s", text);
}
