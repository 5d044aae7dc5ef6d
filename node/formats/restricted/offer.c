#include "node/formats/restricted/offer.h"

#include "node/formats/restricted/plaintext.h"
#include "store/util/limits.h"
#include "store/util/text.h"

enum {
    FIELDS = 4, /* the key, the media type, the status and the document */
    SMALLEST_BYTES = 1024,
    /* Space for all but the document. The largest padded size includes it, so that a document at
     * the limit does not stand out. */
    FIELD_BYTES = 2048,
    LARGEST_BYTES = FC_RESTRICTED_DOCUMENT_BYTES_MAX + FIELD_BYTES,
};

/* 128 bytes are allowed for the plaintext's header and framing. Base64 takes 4 bytes for every 3,
 * and 1024 bytes are allowed for the rest of the JWE. */
static_assert(FC_KEY_BYTES_MAX + FC_MEDIA_TYPE_BYTES_MAX + 128 <= FIELD_BYTES, "the fields fit");
static_assert(LARGEST_BYTES / 3 * 4 + 1024 <= FC_CONTENT_BYTES_MAX, "an offer fits an entry");
static_assert(sizeof(struct fc_sip128) == FC_JWE_KID_BYTES, "a kid is a SipHash");

/* Hides a plaintext's length by rounding it up to a power of two, or at the top to
 * LARGEST_BYTES. */
static size_t padded_size(size_t len)
{
    size_t size = SMALLEST_BYTES;
    while (size < len)
        size *= 2;
    return size < FC_RESTRICTED_DOCUMENT_BYTES_MAX ? size : LARGEST_BYTES;
}

/* Computes the JWE's key id: a hash of the content key's hash, keyed with the group key's `hint`. A
 * reader can cheaply test which of its keys fits. The id differs for every version of every offer,
 * so nobody else can link the offers of a group. */
static struct fc_sip128 kid_of(const struct fc_group_key *key,
                               const struct fc_hash *content_key_hash)
{
    struct fc_sip_key hint;
    memcpy(hint.b, key->hint, sizeof hint.b);
    struct fc_sip128 kid =
        fc_sip128(&hint, fc_span(content_key_hash->b, sizeof content_key_hash->b));
    fc_wipe(&hint, sizeof hint);
    return kid;
}

static enum fc_err check_offer(const struct fc_restricted_offer *offer, struct fc_error *error)
{
    if (offer->document.len > FC_RESTRICTED_DOCUMENT_BYTES_MAX)
        return fc_error_set(
            error, FC_E_BOUND,
            "the document has %zu bytes; the limit for a restricted offer is %d KiB",
            offer->document.len, FC_RESTRICTED_DOCUMENT_BYTES_MAX / 1024);
    if (!fc_text_valid(offer->key, 1, FC_KEY_BYTES_MAX))
        return fc_error_set(error, FC_E_ARG,
                            "a key must be 1 to %d bytes of UTF-8 without control characters",
                            FC_KEY_BYTES_MAX);
    if (fc_restricted_is(offer->key))
        return fc_error_set(error, FC_E_ARG,
                            "the key is reserved for encrypted entries and reading keys");
    if (!fc_text_valid(offer->media_type, 1, FC_MEDIA_TYPE_BYTES_MAX))
        return fc_error_set(
            error, FC_E_ARG,
            "a media type must be 1 to %d bytes of UTF-8 without control characters",
            FC_MEDIA_TYPE_BYTES_MAX);
    if (!fc_status_name(offer->status))
        return fc_error_set(error, FC_E_ARG, "the offer has no valid status");
    return FC_OK;
}

static enum fc_err write_plaintext(const struct fc_restricted_offer *offer,
                                   const struct fc_restricted_place *place, struct fc_buf *plain)
{
    fc_plaintext_reserve(plain, padded_size(offer->document.len + FIELD_BYTES));
    fc_plaintext_write_header(plain, place, FIELDS);
    fc_pack_str(plain, offer->key);
    fc_pack_str(plain, offer->media_type);
    fc_pack_uint(plain, offer->status);
    fc_pack_bin(plain, offer->document);
    return fc_plaintext_pad(plain, padded_size(plain->len));
}

static enum fc_err read_plaintext(struct fc_span plain, const struct fc_restricted_place *place,
                                  struct fc_restricted_offer *offer)
{
    struct fc_unpack in;
    fc_plaintext_read_header(&in, plain, place, FIELDS);
    offer->key = fc_unpack_str(&in, FC_KEY_BYTES_MAX);
    offer->media_type = fc_unpack_str(&in, FC_MEDIA_TYPE_BYTES_MAX);
    /* The last argument is the highest value that is accepted. */
    offer->status = (enum fc_status)fc_unpack_uint(&in, FC_STATUS_REVOKED);
    offer->document = fc_unpack_bin(&in, FC_RESTRICTED_DOCUMENT_BYTES_MAX);
    enum fc_err err = fc_plaintext_check_end(&in);
    return err == FC_OK && check_offer(offer, nullptr) != FC_OK ? FC_E_FORMAT : err;
}

enum fc_err fc_restricted_offer_seal(const struct fc_restricted_offer *offer,
                                     const struct fc_restricted_place *place,
                                     const struct fc_group_key *key,
                                     const struct fc_restricted_seed *seed, struct fc_buf *out,
                                     struct fc_error *error)
{
    struct fc_buf plain = {};
    if (fc_restricted_kind(place->key) != FC_RESTRICTED_OFFER)
        return fc_error_set(error, FC_E_ARG, "the entry's key is not a restricted offer's");
    enum fc_err err = check_offer(offer, error);
    if (err != FC_OK)
        return err;
    err = write_plaintext(offer, place, &plain);
    if (err == FC_OK) {
        struct fc_jwe_secrets secrets;
        fc_jwe_secrets_derive(seed->b, fc_buf_span(&plain), &secrets);
        const struct fc_jwe_message message = {place->key, &secrets, &plain};
        struct fc_sip128 kid = kid_of(key, &secrets.content_key_hash);
        err = fc_jwe_write_a256kw(&message, key->wrap, kid.b, out);
        fc_wipe(&secrets, sizeof secrets);
    }
    fc_jwe_plain_finish(&plain);
    return fc_plaintext_set_error(error, err);
}

/* Parses the JWE and finds the key that its `kid` names. */
static enum fc_err parse_and_find_key(struct fc_span document,
                                      const struct fc_restricted_place *place,
                                      const struct fc_group_key *keys, size_t key_count,
                                      struct fc_jwe *jwe, size_t *key_index)
{
    enum fc_err err = fc_plaintext_parse_jwe(document, place, FC_RESTRICTED_OFFER, jwe);
    if (err != FC_OK)
        return err;
    for (size_t i = 0; i < key_count; i++) {
        struct fc_sip128 kid = kid_of(&keys[i], &jwe->content_key_hash);
        if (memcmp(kid.b, jwe->kid, sizeof kid.b) == 0) {
            *key_index = i;
            return FC_OK;
        }
    }
    return FC_E_DENIED;
}

enum fc_err fc_restricted_offer_find_key(struct fc_span document,
                                         const struct fc_restricted_place *place,
                                         const struct fc_group_key *keys, size_t key_count,
                                         size_t *key_index)
{
    struct fc_jwe jwe;
    enum fc_err err = parse_and_find_key(document, place, keys, key_count, &jwe, key_index);
    fc_jwe_finish(&jwe);
    return err;
}

enum fc_err fc_restricted_offer_open(struct fc_span document,
                                     const struct fc_restricted_place *place,
                                     const struct fc_group_key *keys, size_t key_count,
                                     struct fc_restricted_opened *opened, struct fc_error *error)
{
    struct fc_jwe jwe;
    *opened = (struct fc_restricted_opened){};
    enum fc_err err =
        parse_and_find_key(document, place, keys, key_count, &jwe, &opened->key_index);
    if (err == FC_OK) {
        err = fc_jwe_decrypt(&jwe, keys[opened->key_index].wrap, &opened->plain);
        if (err == FC_E_DENIED) /* the `kid` matched our key, so the entry is damaged */
            err = FC_E_SIGNATURE;
    }
    if (err == FC_OK)
        err = read_plaintext(fc_buf_span(&opened->plain), place, &opened->offer);
    fc_jwe_finish(&jwe);
    if (err != FC_OK)
        fc_restricted_opened_finish(opened);
    return fc_plaintext_set_error(error, err);
}

void fc_restricted_opened_finish(struct fc_restricted_opened *opened)
{
    fc_jwe_plain_finish(&opened->plain);
    *opened = (struct fc_restricted_opened){};
}
