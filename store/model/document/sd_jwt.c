#include "store/model/document/sd_jwt.h"

#include <string.h>

#include "store/model/document/json_members.h"
#include "store/util/crypto.h"
#include "store/util/json/base64.h"

enum { DISCLOSURES_MAX = 128, DEPTH_MAX = 16, HASH_CHARACTERS = 43 };

struct disclosures {
    struct fc_arena *arena;
    struct fc_hash hashes[DISCLOSURES_MAX];
    /* [salt, name, value] or [salt, value] each; NULL once it has been placed. */
    const struct fc_json_view *claims[DISCLOSURES_MAX];
    size_t count, placed;
    bool clash; /* a name is duplicated or reserved */
    struct fc_buf bytes;
    enum fc_err err;
};

/* Each must be an array by itself: concatenated, they could form different ones. */
static enum fc_err append_claim(struct fc_span part, struct fc_buf *all)
{
    size_t before = all->len;
    enum fc_err err = fc_base64url_decode(part, all);
    if (err == FC_OK)
        err = fc_strict_check(fc_span(all->data + before, all->len - before), NULL);
    fc_buf_append(all, ",", 1);
    return err == FC_E_JSON || err == FC_E_FORMAT ? FC_E_DENIED : err;
}

/* Hashes the disclosures, and writes them to `bytes` as one array. */
static enum fc_err gather(struct disclosures *all, struct fc_span text)
{
    fc_buf_append(&all->bytes, "[", 1);
    while (text.len > 0) {
        const uint8_t *tilde = memchr(text.data, '~', text.len);
        if (!tilde)
            break;
        struct fc_span part = fc_span(text.data, (size_t)(tilde - text.data));
        enum fc_err err =
            all->count == DISCLOSURES_MAX ? FC_E_BOUND : append_claim(part, &all->bytes);
        if (err != FC_OK)
            return err;
        all->hashes[all->count++] = fc_sha256(part);
        text = fc_span(tilde + 1, text.len - part.len - 1);
    }
    fc_buf_append(&all->bytes, "[]]", 3);
    return fc_buf_check(&all->bytes);
}

/* What follows the salt in the unused claim that has this hash and this many elements; or NULL. */
static const struct fc_json_view *take_claim(struct disclosures *all,
                                             const struct fc_json_view *hash, uint32_t elements)
{
    if (!fc_json_view_text(hash) || hash->text.len != HASH_CHARACTERS)
        return NULL;
    fc_buf_clear(&all->bytes);
    enum fc_err err = fc_base64url_decode(hash->text, &all->bytes);
    all->err = err == FC_E_NOMEM ? err : all->err;
    for (size_t i = 0; err == FC_OK && i < all->count; i++) {
        const struct fc_json_view *claim = all->claims[i];
        if (fc_json_view_is_array(claim) && claim->count == elements &&
            memcmp(all->hashes[i].b, all->bytes.data, all->bytes.len) == 0) {
            all->claims[i] = NULL;
            all->placed++;
            return claim->first->next;
        }
    }
    return NULL;
}

static void place_members(struct disclosures *all, const struct fc_json_view *object)
{
    const struct fc_json_view *hashes = fc_json_view_get(object, "_sd");
    for (const struct fc_json_view *hash = fc_json_view_first(hashes); hash;
         hash = fc_json_view_after(hashes, hash)) {
        const struct fc_json_view *claim = take_claim(all, hash, 3);
        const char *name = fc_json_view_text(claim);
        if (!name || strcmp(name, "_sd") == 0 || strcmp(name, "...") == 0 ||
            fc_json_view_get(object, name)) {
            all->clash = all->clash || claim;
        } else if (fc_member_add(all->arena, object, name, claim->next) != FC_OK) {
            all->err = FC_E_NOMEM;
        }
    }
}

static void place(struct disclosures *all, struct fc_json_view *value, unsigned depth)
{
    const size_t before = all->placed;
    if (depth > DEPTH_MAX || (value->kind != FC_JSON_OBJECT && value->kind != FC_JSON_ARRAY))
        return;
    place_members(all, value);
    for (const struct fc_json_view *v = value->first; v; v = v->next) {
        struct fc_json_view *child = (struct fc_json_view *)(uintptr_t)v;
        const struct fc_json_view *claim = value->kind == FC_JSON_ARRAY
                                               ? take_claim(all, fc_json_view_get(child, "..."), 2)
                                               : NULL;
        if (claim) {
            const struct fc_json_view *next = child->next;
            *child = *claim;
            child->next = next;
        }
        place(all, child, depth + 1);
    }
    if (all->placed > before)
        value->source_len = 0;
}

enum fc_err fc_sd_jwt_disclose(struct fc_arena *arena, const struct fc_json_view *payload,
                               struct fc_span text)
{
    struct disclosures all = {.arena = arena};
    const struct fc_json_view *claims = NULL;
    const char *hash = fc_json_view_text(fc_json_view_get(payload, "_sd_alg"));
    enum fc_err err = gather(&all, text);
    if (err == FC_OK && all.count > 0) {
        err = hash && strcmp(hash, "sha-256") != 0
                  ? FC_E_UNKNOWN
                  : fc_json_view_load(arena, fc_buf_span(&all.bytes), false, &claims, NULL);
    }
    if (err == FC_OK && claims) {
        const struct fc_json_view *claim = claims->first;
        for (size_t i = 0; i < all.count && claim; i++, claim = claim->next)
            all.claims[i] = claim;
        place(&all, (struct fc_json_view *)(uintptr_t)payload, 0);
        err = all.err == FC_OK && (all.placed < all.count || all.clash) ? FC_E_DENIED : all.err;
    }
    fc_buf_finish(&all.bytes);
    return err;
}
