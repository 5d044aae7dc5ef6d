#include "store/core/replica/packing.h"

#include <string.h>

static bool same_content(const struct fc_entry *entry, struct fc_span plain)
{
    if (entry->state != FC_CONTENT_PRESENT || entry->size != plain.len)
        return false;
    struct fc_hash commitment = fc_commitment(entry->salt, plain);
    return fc_hash_eq(&commitment, &entry->commitment);
}

static void make_salt(const struct fc_packing *packing, uint8_t salt[FC_SALT_BYTES])
{
    const struct fc_hash *secret = packing->salt_secret;
    struct fc_hash from = secret ? *secret : fc_replica_draw(packing->replica, "fedcat.salt.1");
    from = fc_hash2("fedcat.salt.1", fc_span(from.b, sizeof from.b),
                    fc_span(packing->key_hash.b, sizeof packing->key_hash.b));
    if (secret)
        from = fc_hash2("fedcat.salt.1", fc_span(from.b, sizeof from.b), packing->plain);
    if (packing->last_lift > 0) { /* a new commitment, which earlier takedowns do not cover */
        uint8_t serial[8];
        fc_put_be64(serial, packing->last_lift);
        from = fc_hash2("fedcat.salt.1", fc_span(from.b, sizeof from.b),
                        fc_span(serial, sizeof serial));
    }
    memcpy(salt, from.b, FC_SALT_BYTES);
}

/* Detects bytes that a takedown covers: published again, they would be a new document and be
 * shown. */
static bool is_taken_down(const struct fc_packing *packing)
{
    const struct fc_entry *old = &packing->old;
    uint8_t salt[FC_SALT_BYTES];
    if (old->state != FC_CONTENT_REFUSED || !packing->salt_secret)
        return false;
    make_salt(packing, salt);
    struct fc_hash commitment = fc_commitment(salt, packing->plain);
    return fc_hash_eq(&commitment, &old->commitment);
}

static void pack(struct fc_packing *packing, struct fc_codec *codec)
{
    packing->same = packing->may_be_same &&
                    (same_content(&packing->old, packing->plain) || is_taken_down(packing));
    if (packing->same)
        return;
    make_salt(packing, packing->salt);
    packing->commitment = fc_commitment(packing->salt, packing->plain);
    packing->err = fc_content_pack(codec, packing->plain, &packing->frame);
}

static size_t work(struct fc_workers_job *job, struct fc_codec *codec)
{
    struct fc_packing *packing = (struct fc_packing *)(void *)job;
    pack(packing, codec);
    return 0; /* all are kept until the delta is signed, however many the caller has taken */
}

static void pack_together(struct fc_thread_pool *crew, struct fc_packing *packings, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++) {
        if (fc_thread_pool_full(crew))
            fc_thread_pool_take(crew);
        packings[i].job.work = work;
        fc_thread_pool_put(crew, &packings[i]);
    }
    while (fc_thread_pool_take(crew)) {
    }
}

void fc_packing_run(struct fc_packing *packings, uint32_t count)
{
    struct fc_codec *codec = NULL;
    if (count == 0)
        return;
    struct fc_thread_pool *crew =
        packings->salt_secret ? fc_workers_call(packings->replica, count) : NULL;
    if (crew) {
        pack_together(crew, packings, count);
        return;
    }
    enum fc_err err = fc_replica_codec(packings->replica, &codec);
    for (uint32_t i = 0; i < count; i++)
        if (err == FC_OK)
            pack(&packings[i], codec);
        else
            packings[i].err = err;
}

void fc_packing_finish(struct fc_packing *packings, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++)
        fc_buf_finish(&packings[i].frame);
}
