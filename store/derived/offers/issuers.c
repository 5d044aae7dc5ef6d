#include "store/derived/offers/issuers.h"

#include "store/core/ledger/rules.h"
#include "store/core/rules/pieces.h"
#include "store/model/codes/schemes.h"
#include "store/util/append.h"
#include "store/util/json/base64.h"
#include "store/util/text.h"

enum { VERSION = 1 };

const char *fc_issuers_state_name(enum fc_issuers_state state)
{
    static const char *const names[] = {"none", "ready", "unavailable", "malformed"};
    return names[state];
}

void fc_issuers_finish(struct fc_issuers *issuers)
{
    fc_arena_finish(&issuers->arena);
    *issuers = (struct fc_issuers){0};
}

const struct fc_issuer *fc_issuers_find(const struct fc_issuers *issuers, const char *id)
{
    for (uint32_t i = 0; id && i < issuers->count; i++)
        if (strcmp(issuers->items[i].id, id) == 0)
            return &issuers->items[i];
    return NULL;
}

static bool lists_scheme(const struct fc_issuer *issuer, const char *code)
{
    for (uint32_t i = 0; i < issuer->scheme_count; i++)
        if (strcmp(issuer->schemes[i], code) == 0)
            return true;
    return false;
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
    static const char *const types[] = {"OKP", "EC", "RSA", NULL};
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
    struct fc_buf text = {0};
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
    fc_buf_text(out, ",\"schemes\":[");
    for (uint32_t i = 0; i < issuer->scheme_count; i++) {
        fc_buf_text(out, i > 0 ? "," : "");
        fc_json_put_span(out, fc_span_str(issuer->schemes[i]));
    }
    if (issuer->key_count > 0)
        fc_buf_text(out, "],\"keys\":[");
    for (uint32_t i = 0; i < issuer->key_count; i++)
        fc_buf_format(out, "%s\"%s\"", i > 0 ? "," : "", issuer->keys[i].fingerprint);
    fc_buf_text(out, "]}");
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
    fc_buf_format(out, "{\"version\":%d,\"issuers\":[", VERSION);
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

/* How much of a name a message quotes. */
static int quoted_length(const char *name)
{
    return (int)fc_utf8_fit(fc_span_str(name), 40);
}

/* A member that this release does not know could restrict an issuer, so it must not be skipped. */
static const char *unknown_member(const struct fc_json_view *object, const char *const *known)
{
    for (const struct fc_json_view *member = object->first; member; member = member->next)
        if (!fc_span_is_one_of(member->name, known))
            return (const char *)member->name.data;
    return NULL;
}

/* Returns a member's text, or NULL if it is missing, empty or longer than `max`. */
static const char *bounded_text(const struct fc_json_view *object, const char *name, size_t max)
{
    const char *text = fc_json_view_text(fc_json_view_get(object, name));
    return text && text[0] && strlen(text) <= max ? text : NULL;
}

/* Reads either a DID, or a participant's id in lower-case hex, which excludes "id" and "keys".
 * Returns false if neither is valid. */
static bool read_identity(const struct fc_json_view *json, struct fc_issuer *out)
{
    const char *did = bounded_text(json, "id", FC_ISSUER_ID_BYTES_MAX);
    const char *hex = bounded_text(json, "participant", FC_ISSUER_ID_BYTES_MAX);
    out->is_participant = fc_json_view_get(json, "participant") != NULL;
    out->id = out->is_participant ? hex : did;
    if (!out->is_participant)
        return did && strncmp(did, "did:", 4) == 0;
    return hex && !fc_json_view_get(json, "id") && !fc_json_view_get(json, "keys") &&
           fc_unhex(hex, out->participant.b, sizeof out->participant.b) == FC_OK &&
           strcmp(hex, fc_hex_of(&out->participant)) == 0;
}

static bool read_schemes(const struct fc_json_view *list, struct fc_issuer *out)
{
    if (!fc_json_view_is_array(list) || list->count == 0 || list->count > FC_ISSUER_SCHEMES_MAX)
        return false;
    for (const struct fc_json_view *item = list->first; item; item = item->next) {
        if (!fc_json_view_text(item))
            return false;
        out->schemes[out->scheme_count++] = fc_json_view_text(item);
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
    static const char *const known[] = {"name", "id", "participant", "schemes", "keys", NULL};
    struct fc_issuer *out = &issuers->items[issuers->count];
    const unsigned number = issuers->count + 1;
    *out = (struct fc_issuer){.name = bounded_text(json, "name", FC_ISSUER_NAME_BYTES_MAX)};
    if (!out->name)
        return fc_error_set(error, FC_E_FORMAT, "issuer %u needs a \"name\" of at most %d bytes",
                            number, FC_ISSUER_NAME_BYTES_MAX);
    const char *unknown = unknown_member(json, known);
    if (unknown)
        return fc_error_set(error, FC_E_FORMAT, "issuer %u has the unknown member \"%.*s\"", number,
                            quoted_length(unknown), unknown);
    if (!read_identity(json, out))
        return fc_error_set(error, FC_E_FORMAT,
                            "issuer %u needs either a DID of at most %d bytes as its \"id\", with "
                            "\"keys\", or a \"participant\" of 64 lower-case digits",
                            number, FC_ISSUER_ID_BYTES_MAX);
    if (fc_issuers_find(issuers, out->id))
        return fc_error_set(error, FC_E_FORMAT, "issuer %u is listed twice", number);
    if (!read_schemes(fc_json_view_get(json, "schemes"), out))
        return fc_error_set(error, FC_E_FORMAT, "issuer %u needs 1 to %d \"schemes\"", number,
                            FC_ISSUER_SCHEMES_MAX);
    const enum fc_err err =
        out->is_participant ? FC_OK : read_keys(fc_json_view_get(json, "keys"), keys, out);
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
    static const char *const known[] = {"version", "issuers", "keys", NULL};
    const struct fc_json_view *version = fc_json_view_get(root, "version");
    const struct fc_json_view *list = fc_json_view_get(root, "issuers");
    if (!version || version->kind != FC_JSON_INT || fc_json_view_real(version) != VERSION)
        return fc_error_set(error, FC_E_FORMAT,
                            "its \"version\" is not %d, the only one that this release reads",
                            VERSION);
    const char *unknown = unknown_member(root, known);
    if (unknown)
        return fc_error_set(error, FC_E_FORMAT, "it has the unknown member \"%.*s\"",
                            quoted_length(unknown), unknown);
    if (!fc_json_view_is_array(list) || list->count > FC_ISSUERS_MAX)
        return fc_error_set(error, FC_E_FORMAT, "\"issuers\" must list at most %d issuers",
                            FC_ISSUERS_MAX);

    out->items = fc_arena_alloc(&out->arena, (list->count + 1) * sizeof *out->items);
    enum fc_err err = out->items ? FC_OK : FC_E_NOMEM;
    for (const struct fc_json_view *item = list->first; item && err == FC_OK; item = item->next)
        err = read_issuer(item, fc_json_view_get(root, "keys"), out, error);
    return err;
}

enum fc_err fc_issuers_parse(struct fc_span data, struct fc_issuers *out, struct fc_error *error)
{
    const struct fc_json_view *root = NULL;
    *out = (struct fc_issuers){0};
    enum fc_err err = fc_json_view_load(&out->arena, data, true, &root, error);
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

/* A section that is unavailable or malformed is not an error: `out->state` reports it. */
static enum fc_err load_section(struct fc_replica *replica, const struct fc_hash *manifest,
                                struct fc_issuers *out)
{
    struct fc_buf data = {0};
    enum fc_err err = fc_rules_section_data(replica, manifest, &data);
    *out = (struct fc_issuers){.state = err == FC_E_AGAIN ? FC_ISSUERS_UNAVAILABLE
                                                          : FC_ISSUERS_MALFORMED};
    if (err == FC_OK)
        err = fc_issuers_parse(fc_buf_span(&data), out, NULL);
    fc_buf_finish(&data);
    const bool unusable =
        err == FC_E_AGAIN || err == FC_E_FORMAT || err == FC_E_BOUND || err == FC_E_SIGNATURE;
    return unusable ? FC_OK : err;
}

/* Removes the schemes and keys that `later` does not grant. Returns whether the issuer can still
 * attest anything. */
static bool narrow_issuer(struct fc_issuer *issuer, const struct fc_issuer *later)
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

struct narrowing {
    struct fc_replica *replica;
    struct fc_issuers *issuers;
};

/* Keeps only what a later version of the section also grants. A rule is encoded as a takedown
 * record, whose `commitment` is the hash of the section's manifest. */
static enum fc_err narrow_to_later_section(void *ctx, const struct fc_held *rule, uint64_t serial)
{
    (void)serial;
    const struct narrowing *narrowing = ctx;
    struct fc_issuers *issuers = narrowing->issuers, later;
    const enum fc_err err = load_section(narrowing->replica, &rule->takedown.commitment, &later);
    uint32_t kept = 0;
    for (uint32_t i = 0; i < issuers->count; i++) {
        const struct fc_issuer *later_issuer = fc_issuers_find(&later, issuers->items[i].id);
        if (later_issuer && narrow_issuer(&issuers->items[i], later_issuer))
            issuers->items[kept++] = issuers->items[i];
    }
    issuers->count = kept;
    if (later.state != FC_ISSUERS_READY)
        issuers->state = later.state;
    fc_issuers_finish(&later);
    return err;
}

enum fc_err fc_issuers_in_force(struct fc_replica *replica, struct fc_issuers *out)
{
    const struct fc_ledger *ledger = fc_replica_ledger(replica);
    const struct fc_hash federation = fc_replica_federation(replica);
    const struct fc_hash name = fc_key_hash(fc_span_str(FC_ISSUERS_SECTION));
    const struct fc_ruling ruling = fc_ledger_ruling(ledger, &federation, &name);
    bool disputed = false;
    *out = (struct fc_issuers){0};
    if (ruling.rule.kind != FC_RULE_SECTION)
        return FC_OK;
    const enum fc_err err = load_section(replica, &ruling.held->takedown.commitment, out);
    (void)fc_ledger_charter(ledger, &disputed);
    if (err != FC_OK || !disputed)
        return err;
    /* Visit the versions of the section whose serial number is higher than that of the one in
     * force. */
    return fc_ledger_each_section(ledger, &federation, &name, ruling.rule.serial,
                                  narrow_to_later_section, &(struct narrowing){replica, out});
}
