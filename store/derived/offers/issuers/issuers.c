#include "store/derived/offers/issuers/issuers.h"

#include "store/model/codes/schemes.h"
#include "store/util/append.h"
#include "store/util/json/base64.h"

void fc_issuers_finish(struct fc_issuers *issuers)
{
    fc_arena_finish(&issuers->arena);
    *issuers = (struct fc_issuers){};
}

const struct fc_issuer *fc_issuers_find(const struct fc_issuers *issuers, const char *id)
{
    for (uint32_t i = 0; id && i < issuers->count; i++)
        if (strcmp(issuers->items[i].id, id) == 0)
            return &issuers->items[i];
    return nullptr;
}

static bool lists_scheme(const struct fc_issuer *issuer, const char *code)
{
    for (uint32_t i = 0; i < issuer->scheme_count; i++)
        if (strcmp(issuer->schemes[i], code) == 0)
            return true;
    return false;
}

bool fc_issuer_has_scheme(const struct fc_issuer *issuer, const char *code)
{
    for (uint32_t i = 0; i < issuer->scheme_count; i++)
        if (strcmp(issuer->schemes[i], code) == 0)
            return true;
    return false;
}

bool fc_issuer_has_key(const struct fc_issuer *issuer, const char *fingerprint)
{
    for (uint32_t i = 0; i < issuer->key_count; i++)
        if (strcmp(issuer->keys[i].fingerprint, fingerprint) == 0)
            return true;
    return false;
}

static bool includes(const struct fc_issuer *superset, const struct fc_issuer *subset)
{
    for (uint32_t i = 0; i < subset->scheme_count; i++)
        if (!fc_issuer_has_scheme(superset, subset->schemes[i]))
            return false;
    for (uint32_t i = 0; i < subset->key_count; i++)
        if (!fc_issuer_has_key(superset, subset->keys[i].fingerprint))
            return false;
    return true;
}

bool fc_issuer_equals(const struct fc_issuer *a, const struct fc_issuer *b)
{
    return strcmp(a->name, b->name) == 0 && includes(a, b) && includes(b, a);
}

bool fc_issuer_may_attest(const struct fc_issuer *issuer, const struct fc_code *scheme)
{
    const struct fc_scheme_matches matches = fc_scheme_matches(scheme);
    for (size_t i = 0; i < matches.count; i++)
        if (lists_scheme(issuer, matches.items[i]->code))
            return true;
    return false;
}

/* -- keys -------------------------------------------------------------------------------------- */

/* Appends the members that make up the public key, as RFC 7638 orders them. Returns false if it is
 * not a supported public key. */
static bool write_key(const struct fc_json_view *jwk, struct fc_buf *out)
{
    static const char *const types[] = {"OKP", "EC", "RSA", nullptr};
    static const char *const members[][5] = {
        {"crv", "kty", "x"}, {"crv", "kty", "x", "y"}, {"e", "kty", "n"}};
    const char *type = fc_json_view_text(fc_json_view_get(jwk, "kty"));
    const int index = type ? fc_span_index(fc_span_str(type), types) : -1;
    /* "d" is the private part of a key. */
    if (index < 0 || fc_json_view_get(jwk, "d"))
        return false;
    for (const char *const *name = members[index]; *name; name++) {
        const char *value = fc_json_view_text(fc_json_view_get(jwk, *name));
        if (!value)
            return false;
        fc_buf_format(out, "%c\"%s\":", name == members[index] ? '{' : ',', *name);
        fc_json_put_span(out, fc_span_str(value));
    }
    fc_buf_text(out, "}");
    return true;
}

enum fc_err fc_issuer_key_fingerprint(const struct fc_json_view *jwk,
                                      char out[FC_KEY_FINGERPRINT_BYTES])
{
    struct fc_buf text = {};
    enum fc_err err = write_key(jwk, &text) ? fc_buf_check(&text) : FC_E_FORMAT;
    if (err == FC_OK) {
        const struct fc_hash hash = fc_sha256(fc_buf_span(&text));
        fc_buf_clear(&text);
        fc_base64url_encode(fc_span(hash.b, sizeof hash.b), &text);
        err = fc_buf_check(&text);
    }
    if (err == FC_OK) {
        memcpy(out, text.data, FC_KEY_FINGERPRINT_BYTES - 1);
        out[FC_KEY_FINGERPRINT_BYTES - 1] = '\0';
    }
    fc_buf_finish(&text);
    return err;
}

/* -- encoding ---------------------------------------------------------------------------------- */

static void write_issuer(const struct fc_issuer *issuer, struct fc_buf *out)
{
    fc_buf_text(out, "{\"name\":");
    fc_json_put_span(out, fc_span_str(issuer->name));
    fc_buf_text(out, issuer->is_participant ? ",\"participant\":" : ",\"id\":");
    fc_json_put_span(out, fc_span_str(issuer->id));
    fc_trust_item_write_texts(out, "schemes", issuer->schemes, issuer->scheme_count);
    for (uint32_t i = 0; i < issuer->key_count; i++)
        fc_buf_format(out, "%s\"%s\"", i > 0 ? "," : ",\"keys\":[", issuer->keys[i].fingerprint);
    fc_buf_text(out, issuer->key_count > 0 ? "]}" : "}");
}

static bool has_key(const struct fc_issuer *issuer, const char *fingerprint)
{
    for (uint32_t i = 0; i < issuer->key_count; i++)
        if (strcmp(issuer->keys[i].fingerprint, fingerprint) == 0)
            return true;
    return false;
}

static bool any_has_key(const struct fc_issuer *issuers, uint32_t count, const char *fingerprint)
{
    for (uint32_t i = 0; i < count; i++)
        if (has_key(&issuers[i], fingerprint))
            return true;
    return false;
}

size_t fc_issuers_write(const struct fc_issuer *issuers, uint32_t count, struct fc_buf *out)
{
    const size_t start = out->len;
    const char *separator = "\n";
    fc_buf_format(out, "{\"version\":%d,\"issuers\":[", FC_TRUST_SECTION_VERSION);
    for (uint32_t i = 0; i < count; i++) {
        fc_buf_text(out, i > 0 ? ",\n" : "\n");
        write_issuer(&issuers[i], out);
    }
    fc_buf_text(out, "\n],\n");
    const size_t summary_len = out->len - start;

    fc_buf_text(out, "\"keys\":{");
    for (uint32_t i = 0; i < count; i++) {
        for (uint32_t k = 0; k < issuers[i].key_count; k++) {
            const struct fc_issuer_key *key = &issuers[i].keys[k];
            /* A key that an earlier issuer shares has been written already. */
            if (any_has_key(issuers, i, key->fingerprint))
                continue;
            fc_buf_format(out, "%s\"%s\":", separator, key->fingerprint);
            (void)write_key(key->jwk, out);
            separator = ",\n";
        }
    }
    fc_buf_text(out, "\n}}\n");
    return summary_len;
}

/* Reads either a DID, or a participant's id in lower-case hex, which excludes "id" and "keys".
 * Returns false if neither is valid. */
static bool read_identity(const struct fc_json_view *json, struct fc_issuer *out)
{
    out->is_participant = fc_json_view_get(json, "participant") != nullptr;
    if (out->is_participant) {
        out->id = fc_trust_item_participant(json, &out->participant);
        return out->id && !fc_json_view_get(json, "id") && !fc_json_view_get(json, "keys");
    }
    out->id = fc_trust_item_text(json, "id", FC_ISSUER_ID_BYTES_MAX);
    return out->id && strncmp(out->id, "did:", 4) == 0;
}

bool fc_issuer_read_schemes(const struct fc_json_view *item, struct fc_issuer *out)
{
    const struct fc_json_view *list = fc_json_view_get(item, "schemes");
    if (!fc_json_view_is_array(list) || list->count == 0 || list->count > FC_ISSUER_SCHEMES_MAX)
        return false;
    for (const struct fc_json_view *scheme = list->first; scheme; scheme = scheme->next) {
        if (!fc_json_view_text(scheme))
            return false;
        out->schemes[out->scheme_count++] = fc_json_view_text(scheme);
    }
    return true;
}

/* Reads an issuer's keys. `list` holds their fingerprints, and `keys` is the section's object that
 * maps each fingerprint to a JWK. Each JWK must really have that fingerprint. */
static enum fc_err read_keys(const struct fc_json_view *list, const struct fc_json_view *keys,
                             struct fc_issuer *out)
{
    if (!fc_json_view_is_array(list) || list->count == 0 || list->count > FC_ISSUER_KEYS_MAX)
        return FC_E_FORMAT;
    for (const struct fc_json_view *item = list->first; item; item = item->next) {
        const char *fingerprint = fc_json_view_text(item);
        if (!fingerprint || has_key(out, fingerprint))
            return FC_E_FORMAT;
        struct fc_issuer_key *key = &out->keys[out->key_count++];
        key->jwk = fc_json_view_get(keys, fingerprint);
        const enum fc_err err = fc_issuer_key_fingerprint(key->jwk, key->fingerprint);
        if (err != FC_OK)
            return err;
        if (strcmp(key->fingerprint, fingerprint) != 0)
            return FC_E_FORMAT;
    }
    return FC_OK;
}

static enum fc_err read_issuer(const struct fc_json_view *json, const struct fc_json_view *keys,
                               struct fc_issuers *issuers, struct fc_error *error)
{
    static const char *const known[] = {"name", "id", "participant", "schemes", "keys", nullptr};
    struct fc_issuer *out = &issuers->items[issuers->count];
    const unsigned number = issuers->count + 1;
    *out = (struct fc_issuer){.name = fc_trust_item_text(json, "name", FC_ISSUER_NAME_BYTES_MAX)};
    if (!out->name)
        return fc_error_set(error, FC_E_FORMAT, "issuer %u needs a \"name\" of at most %d bytes",
                            number, FC_ISSUER_NAME_BYTES_MAX);
    enum fc_err err = fc_trust_item_check(json, known, "issuer", number, error);
    if (err != FC_OK)
        return err;
    if (!read_identity(json, out))
        return fc_error_set(error, FC_E_FORMAT,
                            "issuer %u needs either a DID of at most %d bytes as its \"id\", with "
                            "\"keys\", or a \"participant\" of 64 lower-case digits",
                            number, FC_ISSUER_ID_BYTES_MAX);
    if (fc_issuers_find(issuers, out->id))
        return fc_error_set(error, FC_E_FORMAT, "issuer %u is listed twice", number);
    if (!fc_issuer_read_schemes(json, out))
        return fc_error_set(error, FC_E_FORMAT, "issuer %u needs 1 to %d \"schemes\"", number,
                            FC_ISSUER_SCHEMES_MAX);
    err = out->is_participant ? FC_OK : read_keys(fc_json_view_get(json, "keys"), keys, out);
    if (err == FC_E_FORMAT)
        return fc_error_set(error, err,
                            "issuer %u needs 1 to %d \"keys\", each the fingerprint of a public "
                            "key in the section",
                            number, FC_ISSUER_KEYS_MAX);
    if (err == FC_OK)
        issuers->count++;
    return err;
}

static enum fc_err read_section(const struct fc_json_view *root, struct fc_issuers *out,
                                struct fc_error *error)
{
    const struct fc_json_view *list = fc_json_view_get(root, FC_ISSUERS_SECTION);
    out->items = fc_arena_alloc(&out->arena, (list->count + 1) * sizeof *out->items);
    enum fc_err err = out->items ? FC_OK : FC_E_NOMEM;
    for (const struct fc_json_view *item = list->first; item && err == FC_OK; item = item->next)
        err = read_issuer(item, fc_json_view_get(root, "keys"), out, error);
    return err;
}

enum fc_err fc_issuers_parse(struct fc_span data, struct fc_issuers *out, struct fc_error *error)
{
    static const char *const members[] = {"version", FC_ISSUERS_SECTION, "keys", nullptr};
    const struct fc_json_view *root = nullptr;
    *out = (struct fc_issuers){};
    enum fc_err err =
        fc_trust_section_parse(&out->arena, data, members, FC_ISSUERS_MAX, &root, error);
    if (err == FC_OK)
        err = read_section(root, out, error);
    if (err == FC_OK) {
        out->state = FC_ISSUERS_READY;
        return FC_OK;
    }
    out->state = FC_ISSUERS_MALFORMED;
    out->count = 0;
    return err == FC_E_NOMEM ? err : FC_E_FORMAT;
}

/* -- the section in force ---------------------------------------------------------------------- */

bool fc_issuer_narrow(struct fc_issuer *issuer, const struct fc_issuer *later)
{
    uint32_t schemes = 0, keys = 0;
    for (uint32_t i = 0; i < issuer->scheme_count; i++) {
        const char *code = issuer->schemes[i];
        if (fc_issuer_may_attest(later, fc_code_find(FC_CODES_SCHEME, fc_span_str(code))))
            issuer->schemes[schemes++] = code;
    }
    for (uint32_t i = 0; i < issuer->key_count; i++)
        if (has_key(later, issuer->keys[i].fingerprint))
            issuer->keys[keys++] = issuer->keys[i];
    issuer->scheme_count = schemes;
    issuer->key_count = keys;
    return schemes > 0 && (keys > 0 || issuer->is_participant);
}

static void narrow_issuers(struct fc_issuers *issuers, const struct fc_issuers *later)
{
    uint32_t kept = 0;
    for (uint32_t i = 0; i < issuers->count; i++) {
        const struct fc_issuer *later_issuer = fc_issuers_find(later, issuers->items[i].id);
        if (later_issuer && fc_issuer_narrow(&issuers->items[i], later_issuer))
            issuers->items[kept++] = issuers->items[i];
    }
    issuers->count = kept;
    if (later->state != FC_ISSUERS_READY)
        issuers->state = later->state;
}

/* A section that is unavailable or malformed is not an error: its state reports it. */
static enum fc_err take_version(void *ctx, const struct fc_trust_version *version)
{
    struct fc_issuers *issuers = ctx, read = {.state = version->state};
    const enum fc_err err =
        read.state == FC_ISSUERS_READY ? fc_issuers_parse(version->data, &read, nullptr) : FC_OK;
    if (version->is_later) {
        narrow_issuers(issuers, &read);
        fc_issuers_finish(&read);
    } else {
        *issuers = read;
    }
    return err == FC_E_NOMEM ? err : FC_OK;
}

enum fc_err fc_issuers_in_force(struct fc_replica *replica, struct fc_issuers *out)
{
    *out = (struct fc_issuers){};
    return fc_trust_section_each(replica, FC_ISSUERS_SECTION, take_version, out);
}
