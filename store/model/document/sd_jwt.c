/* An SD-JWT has the form "JWT~disclosure~disclosure~". A disclosure is a JSON array in base64url:
 * [salt, name, value] for an object's member, or [salt, value] for an array's item. In the claim's
 * place, the payload has the disclosure's hash: in the object's "_sd" array, or as the item {"...":
 * hash}.
 *
 * All disclosures are decoded and hashed first. Then the payload is walked, and each claim is
 * placed where its hash is found. */
#include "store/model/document/sd_jwt.h"

#include <string.h>

#include "store/model/document/json_members.h"
#include "store/util/crypto.h"
#include "store/util/json/base64.h"

enum { DISCLOSURES_MAX = 128, DEPTH_MAX = 16 };
enum { HASH_CHARACTERS = 43 }; /* SHA-256 in base64url */

struct disclosures {
    struct fc_arena *arena;
    struct fc_hash hashes[DISCLOSURES_MAX];
    /* [salt, name, value] or [salt, value] each; NULL once it has been placed. */
    const struct fc_json_view *claims[DISCLOSURES_MAX];
    /* How many disclosures there are, and how many of them have been placed in the payload. */
    size_t count, placed;
    bool has_name_clash; /* a name is duplicated or reserved */
    struct fc_buf bytes; /* scratch space */
    enum fc_err err;
};

/* Appends a decoded disclosure and a comma. Each must be valid JSON by itself, or adjacent ones
 * could combine into different claims. */
static enum fc_err append_claim(struct fc_span part, struct fc_buf *json)
{
    size_t before = json->len;
    enum fc_err err = fc_base64url_decode(part, json);
    if (err == FC_OK)
        err = fc_strict_check(fc_span(json->data + before, json->len - before), nullptr);
    fc_buf_append(json, ",", 1);
    return err == FC_E_JSON || err == FC_E_FORMAT ? FC_E_DENIED : err;
}

/* Hashes the disclosures, and writes them to `bytes` as one array. */
static enum fc_err decode_disclosures(struct disclosures *disclosures, struct fc_span text)
{
    fc_buf_append(&disclosures->bytes, "[", 1);
    while (text.len > 0) {
        const uint8_t *tilde = memchr(text.data, '~', text.len);
        if (!tilde)
            break;
        struct fc_span part = fc_span(text.data, (size_t)(tilde - text.data));
        if (disclosures->count == DISCLOSURES_MAX)
            return FC_E_BOUND;
        enum fc_err err = append_claim(part, &disclosures->bytes);
        if (err != FC_OK)
            return err;
        disclosures->hashes[disclosures->count++] = fc_sha256(part);
        text = fc_span(tilde + 1, text.len - part.len - 1);
    }
    fc_buf_append(&disclosures->bytes, "[]]", 3); /* a dummy item follows the last comma */
    return fc_buf_check(&disclosures->bytes);
}

/* Finds the unused disclosure with this hash, and marks it as placed. `elements` is 3 to ask for an
 * object's member, [salt, name, value], and the name is then returned. It is 2 to ask for an
 * array's item, [salt, value], and the value is returned. Returns NULL if there is no such
 * disclosure. */
static const struct fc_json_view *take_claim(struct disclosures *disclosures,
                                             const struct fc_json_view *hash, uint32_t elements)
{
    if (!fc_json_view_text(hash) || hash->text.len != HASH_CHARACTERS)
        return nullptr;
    fc_buf_clear(&disclosures->bytes);
    enum fc_err err = fc_base64url_decode(hash->text, &disclosures->bytes);
    if (err == FC_E_NOMEM)
        disclosures->err = err;
    for (size_t i = 0; err == FC_OK && i < disclosures->count; i++) {
        const struct fc_json_view *claim = disclosures->claims[i];
        if (fc_json_view_is_array(claim) && claim->count == elements &&
            memcmp(disclosures->hashes[i].b, disclosures->bytes.data, disclosures->bytes.len) ==
                0) {
            disclosures->claims[i] = nullptr;
            disclosures->placed++;
            return claim->first->next;
        }
    }
    return nullptr;
}

/* Adds the members whose hashes are in the object's "_sd" array. */
static void place_members(struct disclosures *disclosures, const struct fc_json_view *object)
{
    const struct fc_json_view *hashes = fc_json_view_get(object, "_sd");
    for (const struct fc_json_view *hash = fc_json_view_first(hashes); hash;
         hash = fc_json_view_after(hashes, hash)) {
        /* The disclosure is [salt, name, value], so `claim` is the name and `claim->next` the
         * value. */
        const struct fc_json_view *claim = take_claim(disclosures, hash, 3);
        if (!claim)
            continue;
        const char *name = fc_json_view_text(claim);
        if (!name || strcmp(name, "_sd") == 0 || strcmp(name, "...") == 0 ||
            fc_json_view_get(object, name)) {
            disclosures->has_name_clash = true;
        } else if (fc_member_add_if_absent(disclosures->arena, object, name, claim->next) !=
                   FC_OK) {
            disclosures->err = FC_E_NOMEM;
        }
    }
}

/* Places claims throughout a value. In an array, a claim replaces an item {"...": hash}. */
static void place_claims(struct disclosures *disclosures, struct fc_json_view *value,
                         unsigned depth)
{
    const size_t before = disclosures->placed;
    if (depth > DEPTH_MAX || (value->kind != FC_JSON_OBJECT && value->kind != FC_JSON_ARRAY))
        return;
    place_members(disclosures, value);
    for (const struct fc_json_view *item = value->first; item; item = item->next) {
        struct fc_json_view *child = (struct fc_json_view *)(uintptr_t)item;
        const struct fc_json_view *claim = nullptr;
        if (value->kind == FC_JSON_ARRAY)
            claim = take_claim(disclosures, fc_json_view_get(child, "..."), 2);
        if (claim) {
            const struct fc_json_view *next = child->next;
            *child = *claim;
            child->next = next;
        }
        place_claims(disclosures, child, depth + 1);
    }
    if (disclosures->placed > before)
        value->source_len = 0;
}

enum fc_err fc_sd_jwt_disclose(struct fc_arena *arena, const struct fc_json_view *payload,
                               struct fc_span text)
{
    struct disclosures disclosures = {.arena = arena};
    const struct fc_json_view *claims = nullptr;
    const char *algorithm = fc_json_view_text(fc_json_view_get(payload, "_sd_alg"));
    enum fc_err err = decode_disclosures(&disclosures, text);
    if (err == FC_OK && disclosures.count > 0) {
        if (algorithm && strcmp(algorithm, "sha-256") != 0)
            err = FC_E_UNKNOWN;
        else
            err =
                fc_json_view_load(arena, fc_buf_span(&disclosures.bytes), false, &claims, nullptr);
    }
    if (err == FC_OK && claims) {
        const struct fc_json_view *claim = claims->first;
        for (size_t i = 0; i < disclosures.count && claim; i++, claim = claim->next)
            disclosures.claims[i] = claim;
        place_claims(&disclosures, (struct fc_json_view *)(uintptr_t)payload, 0);
        err = disclosures.err;
        if (err == FC_OK && (disclosures.placed < disclosures.count || disclosures.has_name_clash))
            err = FC_E_DENIED;
    }
    fc_buf_finish(&disclosures.bytes);
    return err;
}
