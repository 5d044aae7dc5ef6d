#include "node/formats/restricted/jwe.h"

#include <assert.h>
#include <stdlib.h>

#include "node/formats/restricted/jwa.h"
#include "node/formats/restricted/jwk.h"
#include "store/util/append.h"
#include "store/util/json/base64.h"
#include "store/util/limits.h"
#include "store/util/sorted.h"

static const char *const alg_names[] = {
    [FC_JWE_A256KW] = "A256KW",
    [FC_JWE_ECDH_ES_A256KW] = "ECDH-ES+A256KW",
};

/* Derives at most 32 pseudorandom bytes from a seed. Each `index` gives independent bytes. */
static void expand_seed(const struct fc_hash *seed, uint32_t index, uint8_t *out, size_t len)
{
    uint8_t number[4];
    fc_put_be32(number, index);
    struct fc_hash value = fc_hash2("fedcat.expand.1", fc_span(seed->b, sizeof seed->b),
                                    fc_span(number, sizeof number));
    assert(len <= sizeof value.b);
    memcpy(out, value.b, len);
    fc_wipe(&value, sizeof value);
}

static struct fc_hash hash_of(const struct fc_jwa_key *content_key)
{
    return fc_sha256(fc_span(content_key->b, sizeof content_key->b));
}

void fc_jwe_secrets_derive(const uint8_t seed[32], struct fc_span plain,
                           struct fc_jwe_secrets *secrets)
{
    struct fc_hash root = fc_hash2("fedcat.jwe.1", fc_span(seed, 32), plain);
    expand_seed(&root, 0, secrets->content_key.b, sizeof secrets->content_key.b);
    expand_seed(&root, 1, secrets->iv, sizeof secrets->iv);
    expand_seed(&root, 2, secrets->ephemeral.b, sizeof secrets->ephemeral.b);
    expand_seed(&root, 3, secrets->filler.b, sizeof secrets->filler.b);
    secrets->content_key_hash = hash_of(&secrets->content_key);
    fc_wipe(&root, sizeof root);
}

enum fc_err fc_jwe_agree(const struct fc_box_key *secret, const struct fc_key *point,
                         struct fc_jwa_key *kek)
{
    const struct fc_jwa_kdf kdf = {alg_names[FC_JWE_ECDH_ES_A256KW], "", "", 8 * sizeof kek->b};
    struct fc_jwa_key shared;
    enum fc_err err = fc_jwa_agree(secret, point, &shared);
    if (err == FC_OK)
        fc_jwa_derive(&shared, &kdf, kek);
    fc_wipe(&shared, sizeof shared);
    return err;
}

/* Starts the protected header, and leaves the object open for `kid` or `epk`. The member "ckh" is
 * the content key's hash. */
static void begin_header(enum fc_jwe_alg alg, const struct fc_jwe_secrets *secrets,
                         struct fc_buf *header)
{
    fc_buf_text(header, "{\"alg\":\"");
    fc_buf_text(header, alg_names[alg]);
    fc_buf_text(header, "\",\"enc\":\"A256GCM\",");
    fc_jwk_bytes_write("ckh", fc_span(secrets->content_key_hash.b, sizeof(struct fc_hash)), header);
    fc_buf_text(header, ",");
}

static void write_recipients(const struct fc_jwa_wrapped *recipients, size_t count,
                             struct fc_buf *out)
{
    fc_buf_text(out, "\"recipients\":[");
    for (size_t i = 0; i < count; i++) {
        fc_buf_text(out, i == 0 ? "{" : ",{");
        fc_jwk_bytes_write("encrypted_key", fc_span(recipients[i].b, sizeof recipients[i].b), out);
        fc_buf_text(out, "}");
    }
    fc_buf_text(out, "]");
}

static enum fc_err write_jwe(const struct fc_jwe_message *message, const struct fc_buf *header,
                             const struct fc_jwa_wrapped *recipients, size_t count,
                             struct fc_buf *out)
{
    struct fc_buf encoded = {};
    size_t start = out->len;
    fc_base64url_encode(fc_buf_span(header), &encoded);
    struct fc_jwa_gcm gcm = {.aad = fc_buf_span(&encoded)};
    memcpy(gcm.iv, message->secrets->iv, sizeof gcm.iv);
    enum fc_err err = FC_E_NOMEM;
    if (!header->failed && !encoded.failed)
        err = fc_jwa_encrypt(&message->secrets->content_key, &gcm, message->plain->data,
                             message->plain->len);

    if (err == FC_OK) {
        fc_buf_text(out, "{\"id\":\"");
        fc_buf_put(out, message->id);
        fc_buf_text(out, "\",");
        fc_jwk_bytes_write("protected", fc_buf_span(header), out);
        fc_buf_text(out, ",");
        write_recipients(recipients, count, out);
        fc_buf_text(out, ",");
        fc_jwk_bytes_write("iv", fc_span(gcm.iv, sizeof gcm.iv), out);
        fc_buf_text(out, ",");
        fc_jwk_bytes_write("ciphertext", fc_buf_span(message->plain), out);
        fc_buf_text(out, ",");
        fc_jwk_bytes_write("tag", fc_span(gcm.tag, sizeof gcm.tag), out);
        fc_buf_text(out, "}");
        err = fc_buf_check(out);
    }
    if (err != FC_OK)
        out->len = start;
    fc_buf_finish(&encoded);
    return err;
}

enum fc_err fc_jwe_write_a256kw(const struct fc_jwe_message *message,
                                const uint8_t kek[FC_JWA_KEY_BYTES],
                                const uint8_t kid[FC_JWE_KID_BYTES], struct fc_buf *out)
{
    struct fc_buf header = {};
    struct fc_jwa_wrapped recipient;
    begin_header(FC_JWE_A256KW, message->secrets, &header);
    fc_jwk_bytes_write("kid", fc_span(kid, FC_JWE_KID_BYTES), &header);
    fc_buf_text(&header, "}");
    enum fc_err err = fc_jwa_wrap(kek, &message->secrets->content_key, &recipient);
    if (err == FC_OK)
        err = write_jwe(message, &header, &recipient, 1, out);
    fc_buf_finish(&header);
    return err;
}

static int compare_wrapped(const void *a, const void *b)
{
    return memcmp(a, b, sizeof(struct fc_jwa_wrapped));
}

/* Pads the recipients to `slots` with dummies, and hides their order: wrapped keys look random, so
 * sorting them is a shuffle. Duplicates are dropped, since they would show that two readers share a
 * key. A dummy is made in two halves, as it is longer than one hash. */
static void hide_readers(const struct fc_hash *filler, struct fc_jwa_wrapped *recipients,
                         size_t count, size_t slots)
{
    enum { HALF = sizeof recipients->b / 2 };
    size_t distinct = fc_sort_unique(recipients, count, sizeof *recipients, compare_wrapped);
    for (size_t i = distinct; i < slots; i++) {
        expand_seed(filler, (uint32_t)(2 * i), recipients[i].b, HALF);
        expand_seed(filler, (uint32_t)(2 * i + 1), recipients[i].b + HALF, HALF);
    }
    qsort(recipients, slots, sizeof *recipients, compare_wrapped);
}

enum fc_err fc_jwe_write_ecdh(const struct fc_jwe_message *message, const struct fc_key *readers,
                              size_t count, size_t slots, struct fc_buf *out)
{
    const struct fc_jwe_secrets *secrets = message->secrets;
    struct fc_buf header = {};
    struct fc_jwa_key kek;
    assert(count > 0 && count <= slots);
    struct fc_jwa_wrapped *recipients = calloc(slots, sizeof *recipients);
    enum fc_err err = recipients ? FC_OK : FC_E_NOMEM;
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        err = fc_jwe_agree(&secrets->ephemeral, &readers[i], &kek);
        if (err == FC_OK)
            err = fc_jwa_wrap(kek.b, &secrets->content_key, &recipients[i]);
    }
    fc_wipe(&kek, sizeof kek);

    if (err == FC_OK) {
        struct fc_key epk = fc_box_key_public(&secrets->ephemeral);
        hide_readers(&secrets->filler, recipients, count, slots);
        begin_header(FC_JWE_ECDH_ES_A256KW, secrets, &header);
        fc_buf_text(&header, "\"epk\":{");
        fc_jwk_x25519_write(&epk, &header);
        fc_buf_text(&header, "}}");
        err = write_jwe(message, &header, recipients, slots, out);
    }
    fc_buf_finish(&header);
    free(recipients);
    return err;
}

/* Whether the value is an object with exactly `count` members. */
static bool has_members(const struct fc_json_view *value, uint32_t count)
{
    return value && value->kind == FC_JSON_OBJECT && value->count == count;
}

static bool read_text(const struct fc_json_view *object, const char *name, struct fc_span *text)
{
    const struct fc_json_view *member = fc_json_view_get(object, name);
    if (!member || member->kind != FC_JSON_TEXT)
        return false;
    *text = member->text;
    return true;
}

static enum fc_err read_object(struct fc_arena *arena, struct fc_span text, uint32_t members,
                               const struct fc_json_view **object)
{
    enum fc_err err = fc_json_view_read(arena, text, nullptr, object, nullptr);
    if (err == FC_E_NOMEM)
        return err;
    return err == FC_OK && has_members(*object, members) ? FC_OK : FC_E_FORMAT;
}

static bool read_parameters(const struct fc_json_view *header, enum fc_jwe_alg alg,
                            struct fc_jwe *jwe)
{
    if (!fc_json_view_is(fc_json_view_get(header, "alg"), alg_names[alg]) ||
        !fc_json_view_is(fc_json_view_get(header, "enc"), "A256GCM") ||
        !fc_jwk_bytes_read(header, "ckh", jwe->content_key_hash.b, sizeof jwe->content_key_hash.b))
        return false;
    if (alg == FC_JWE_A256KW)
        return fc_jwk_bytes_read(header, "kid", jwe->kid, sizeof jwe->kid);
    const struct fc_json_view *epk = fc_json_view_get(header, "epk");
    /* Its members are kty, crv and x. */
    return has_members(epk, 3) && fc_jwk_x25519_read(epk, &jwe->epk);
}

/* The header must have exactly four parameters: alg, enc, ckh (the content key's hash), and kid or
 * epk. Any further one, such as `zip`, `crit` or `apu`, could make another implementation read
 * something else. */
static enum fc_err read_header(enum fc_jwe_alg alg, struct fc_jwe *jwe)
{
    struct fc_buf text = {};
    const struct fc_json_view *header = nullptr;
    enum fc_err err = fc_base64url_decode(jwe->gcm.aad, &text);
    if (err == FC_OK)
        err = text.len > 0 ? read_object(&jwe->arena, fc_buf_span(&text), 4, &header) : FC_E_FORMAT;
    if (err == FC_OK && !read_parameters(header, alg, jwe))
        err = FC_E_FORMAT;
    fc_buf_finish(&text);
    return err;
}

static enum fc_err read_recipients(const struct fc_json_view *list, size_t count_max,
                                   struct fc_jwe *jwe)
{
    if (!list || list->kind != FC_JSON_ARRAY || list->count == 0 || list->count > count_max)
        return FC_E_FORMAT;
    jwe->recipients = fc_arena_alloc(&jwe->arena, list->count * sizeof *jwe->recipients);
    if (!jwe->recipients)
        return FC_E_NOMEM;
    for (const struct fc_json_view *item = list->first; item; item = item->next) {
        struct fc_jwa_wrapped *to = &jwe->recipients[jwe->recipient_count++];
        if (!has_members(item, 1) || !fc_jwk_bytes_read(item, "encrypted_key", to->b, sizeof to->b))
            return FC_E_FORMAT;
    }
    return FC_OK;
}

enum fc_err fc_jwe_parse(struct fc_span text, enum fc_jwe_alg alg, size_t recipients_max,
                         struct fc_jwe *jwe)
{
    const struct fc_json_view *top;
    *jwe = (struct fc_jwe){};
    if (text.len == 0 || text.len > FC_CONTENT_BYTES_MAX)
        return FC_E_FORMAT;
    /* Exactly the six members that are read below. */
    enum fc_err err = read_object(&jwe->arena, text, 6, &top);
    if (err != FC_OK)
        return err;
    if (!read_text(top, "id", &jwe->id) || !read_text(top, "protected", &jwe->gcm.aad) ||
        !read_text(top, "ciphertext", &jwe->ciphertext) ||
        !fc_jwk_bytes_read(top, "iv", jwe->gcm.iv, sizeof jwe->gcm.iv) ||
        !fc_jwk_bytes_read(top, "tag", jwe->gcm.tag, sizeof jwe->gcm.tag))
        return FC_E_FORMAT;
    err = read_header(alg, jwe);
    if (err != FC_OK)
        return err;
    return read_recipients(fc_json_view_get(top, "recipients"), recipients_max, jwe);
}

void fc_jwe_finish(struct fc_jwe *jwe)
{
    fc_arena_finish(&jwe->arena);
    *jwe = (struct fc_jwe){};
}

enum fc_err fc_jwe_decrypt(const struct fc_jwe *jwe, const uint8_t kek[FC_JWA_KEY_BYTES],
                           struct fc_buf *plain)
{
    struct fc_jwa_key content_key;
    assert(plain->len == 0);
    enum fc_err err = fc_jwa_unwrap(kek, jwe->recipients, jwe->recipient_count, &content_key);
    if (err == FC_OK) {
        struct fc_hash hash = hash_of(&content_key);
        err = fc_hash_eq(&hash, &jwe->content_key_hash) ? FC_OK : FC_E_SIGNATURE;
    }
    if (err == FC_OK)
        err = fc_base64url_decode(jwe->ciphertext, plain);
    if (err == FC_OK)
        err = fc_jwa_decrypt(&content_key, &jwe->gcm, plain->data, plain->len);
    fc_wipe(&content_key, sizeof content_key);
    if (err != FC_OK)
        fc_buf_finish(plain);
    return err;
}

void fc_jwe_plain_finish(struct fc_buf *plain)
{
    if (plain->data)
        fc_wipe(plain->data, plain->len);
    fc_buf_finish(plain);
}
