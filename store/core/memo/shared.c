#include <stdlib.h>

#include "store/core/memo/memo.h"

enum {
    CONTENT_MAX = 16 * 1024,
    BYTES_MAX = 64 * 1024 * 1024, /* in all */
};

struct fc_known_content {
    struct fc_hash commitment;
    uint64_t size;
    uint8_t salt[FC_SALT_BYTES];
    bool compressed;
    size_t len;
    uint8_t bytes[];
};

enum fc_err fc_shared_create(struct fc_verifier verifier, struct fc_shared **out)
{
    struct fc_shared *shared = calloc(1, sizeof *shared);
    enum fc_err err = shared ? fc_codec_create(&shared->codec) : FC_E_NOMEM;
    if (err == FC_OK && !(shared->ledgers = fc_ledger_pool_create(verifier)))
        err = FC_E_NOMEM;
    if (err != FC_OK)
        fc_shared_destroy(shared);
    else
        *out = shared;
    return err;
}

void fc_shared_destroy(struct fc_shared *shared)
{
    if (!shared)
        return;
    fc_ledger_pool_destroy(shared->ledgers);
    fc_codec_destroy(shared->codec);
    for (size_t i = 0; i < FC_MEMO_CONTENTS; i++)
        free(shared->contents[i]);
    free(shared);
}

static struct fc_known_content **place_of(struct fc_shared *memo, const struct fc_hash *commitment)
{
    return &memo->contents[fc_get_be32(commitment->b) % FC_MEMO_CONTENTS];
}

bool fc_content_memo_knows(struct fc_shared *memo, const struct fc_content *content, uint64_t size,
                           const struct fc_hash *commitment)
{
    const struct fc_known_content *known = *place_of(memo, commitment);
    return known && known->size == size && known->compressed == content->compressed &&
           fc_hash_eq(&known->commitment, commitment) &&
           memcmp(known->salt, content->salt, sizeof known->salt) == 0 &&
           fc_span_eq(fc_span(known->bytes, known->len), content->bytes);
}

void fc_content_memo_note(struct fc_shared *memo, const struct fc_content *content, uint64_t size,
                          const struct fc_hash *commitment)
{
    struct fc_known_content **place = place_of(memo, commitment), *old = *place;
    size_t len = content->bytes.len, freed = old ? old->len : 0;
    if (len > CONTENT_MAX || memo->content_bytes - freed + len > BYTES_MAX)
        return;
    struct fc_known_content *known = malloc(sizeof *known + len);
    if (!known)
        return;
    *known = (struct fc_known_content){
        .commitment = *commitment, .size = size, .compressed = content->compressed, .len = len};
    memcpy(known->salt, content->salt, sizeof known->salt);
    if (len)
        memcpy(known->bytes, content->bytes.data, len);
    memo->content_bytes += len - freed;
    free(old);
    *place = known;
}

bool fc_digest_memo_find(const struct fc_shared *memo, const struct fc_heads_sum *heads,
                         struct fc_hash *digest)
{
    const struct fc_known_digest *known = &memo->digests[heads->words[0] % FC_MEMO_DIGESTS];
    if (!known->used || memcmp(&known->heads, heads, sizeof *heads) != 0)
        return false;
    *digest = known->digest;
    return true;
}

void fc_digest_memo_note(struct fc_shared *memo, const struct fc_heads_sum *heads,
                         const struct fc_hash *digest)
{
    memo->digests[heads->words[0] % FC_MEMO_DIGESTS] =
        (struct fc_known_digest){.used = true, .heads = *heads, .digest = *digest};
}
