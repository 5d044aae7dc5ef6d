#include "store/document/disclosure.h"

#include <string.h>

#include "store/base/crypto.h"
#include "store/document/text.h"
#include "store/json/base64.h"

enum { DISCLOSURES_MAX = 128, DEPTH_MAX = 16 };

struct folding {
    struct fc_hash hashes[DISCLOSURES_MAX];
    bool placed[DISCLOSURES_MAX];
    size_t count, placed_count;
    bool clash;                   /* a name is duplicated or reserved */
    const struct fc_tree *claims; /* [salt, name, value] or [salt, value] each */
};

/* -- the disclosures after the token ----------------------------------------------------------- */

/* Each must be an array by itself: concatenated, they could form different ones. */
static enum fc_err append_claim(struct fc_span part, struct fc_buf *all)
{
    struct fc_strict_fault fault;
    size_t before = all->len;
    enum fc_err err = fc_base64url_decode(part, all);
    if (err == FC_OK)
        err = fc_strict_check(fc_span(all->data + before, all->len - before), &fault);
    fc_buf_append(all, ",", 1);
    return err == FC_E_JSON || err == FC_E_FORMAT ? FC_E_DENIED : err;
}

static enum fc_err gather(struct folding *folding, struct fc_span text, struct fc_buf *all)
{
    const uint8_t *tilde;
    fc_buf_append(all, "[", 1);
    while ((tilde = text.len ? memchr(text.data, '~', text.len) : NULL)) {
        struct fc_span part = fc_span(text.data, (size_t)(tilde - text.data));
        if (folding->count == DISCLOSURES_MAX)
            return FC_E_BOUND;
        enum fc_err err = append_claim(part, all);
        if (err != FC_OK)
            return err;
        folding->hashes[folding->count++] = fc_sha256(part);
        text = fc_span(tilde + 1, text.len - part.len - 1);
    }
    fc_buf_append(all, "[]]", 3);
    return fc_buf_check(all);
}

/* -- their places ------------------------------------------------------------------------------ */

/* The claim with this hash, if it has that many elements and is still unused. */
static const struct fc_tree *claim_of(struct folding *folding, const struct fc_tree *hash,
                                      size_t parts)
{
    const char *text = fc_tree_text(hash);
    struct fc_buf bytes = {0};
    const struct fc_tree *found = NULL;
    if (text && strlen(text) == 43 && fc_base64url_decode(fc_span_str(text), &bytes) == FC_OK)
        for (size_t i = 0; i < folding->count && !found; i++) {
            const struct fc_tree *claim = fc_tree_at(folding->claims, i);
            if (memcmp(folding->hashes[i].b, bytes.data, bytes.len) != 0 || folding->placed[i] ||
                fc_tree_count(claim) != parts)
                continue;
            folding->placed[i] = true;
            folding->placed_count++;
            found = claim;
        }
    fc_buf_finish(&bytes);
    return found;
}

static void place_members(struct folding *folding, struct fc_tree *object)
{
    const struct fc_tree *hashes = fc_tree_exact(object, "_sd");
    for (size_t i = 0; i < fc_tree_count(hashes); i++) {
        const struct fc_tree *claim = claim_of(folding, fc_tree_at(hashes, i), 3);
        const char *name = fc_tree_text(fc_tree_at(claim, 1));
        bool free = name && strcmp(name, "_sd") != 0 && strcmp(name, "...") != 0 &&
                    !fc_tree_exact(object, name);
        folding->clash = folding->clash || (claim && !free);
        if (free)
            fc_tree_complete(object, name, fc_tree_at(claim, 2));
    }
}

/* This call owns the payload and its claims, although tree accessors return const. */
static struct fc_tree *own(const struct fc_tree *value)
{
    return (struct fc_tree *)(uintptr_t)value;
}

static void place(struct folding *folding, struct fc_tree *value, unsigned depth)
{
    const struct fc_tree *member;
    void *cursor = NULL;
    if (depth > DEPTH_MAX)
        return;
    if (fc_tree_is_object(value)) {
        place_members(folding, value);
        while (fc_tree_next(value, &cursor, &member))
            place(folding, own(member), depth + 1);
    } else if (fc_tree_is_array(value)) {
        for (size_t i = 0; i < fc_tree_count(value); i++) {
            const struct fc_tree *hash = fc_tree_exact(fc_tree_at(value, i), "...");
            const struct fc_tree *claim = hash ? claim_of(folding, hash, 2) : NULL;
            if (claim)
                fc_tree_replace(value, i, fc_tree_at(claim, 1));
            place(folding, own(fc_tree_at(value, i)), depth + 1);
        }
    }
}

enum fc_err fc_disclosures_fold(struct fc_tree *payload, struct fc_span text,
                                struct fc_tree **disclosed)
{
    struct folding folding = {.count = 0};
    struct fc_strict_fault fault;
    struct fc_buf all = {0};
    const char *hash = fc_tree_text(fc_tree_exact(payload, "_sd_alg"));
    *disclosed = NULL;
    enum fc_err err = gather(&folding, text, &all);
    if (err == FC_OK && folding.count > 0 && hash && strcmp(hash, "sha-256") != 0)
        err = FC_E_UNKNOWN;
    if (err == FC_OK && folding.count > 0)
        err = fc_tree_load(fc_buf_span(&all), false, disclosed, &fault);
    fc_buf_finish(&all);
    if (err != FC_OK || folding.count == 0)
        return err;
    folding.claims = *disclosed;
    fc_tree_uproot(*disclosed);
    place(&folding, payload, 0);
    return folding.placed_count == folding.count && !folding.clash ? FC_OK : FC_E_DENIED;
}
