#include "sim/world/memo.h"

static struct fc_hash digest(const struct fc_verify_job *job)
{
    struct fc_hasher hasher;
    fc_hasher_init(&hasher, "fedcat.memo.1");
    fc_hasher_add(&hasher, fc_span(job->key.b, sizeof job->key.b));
    fc_hasher_add(&hasher, fc_span(job->hash.b, sizeof job->hash.b));
    fc_hasher_add(&hasher, fc_span(job->sig.b, sizeof job->sig.b));
    return fc_hasher_end(&hasher);
}

static const bool *recall(const struct fc_memo *memo, const struct fc_hash *id)
{
    return fc_hash_map_get(&memo->verdicts, fc_span(id->b, sizeof id->b));
}

/* False when out of memory, which only means that the signature is verified again next time. */
static bool remember(struct fc_memo *memo, const struct fc_hash *id, bool valid)
{
    return fc_hash_map_add(&memo->verdicts, fc_span(id->b, sizeof id->b), &valid, sizeof valid) ==
           FC_OK;
}

static void verify(void *ctx, struct fc_verify_job *jobs, size_t count)
{
    struct fc_memo *memo = ctx;
    for (size_t i = 0; i < count; i++) {
        struct fc_hash id = digest(&jobs[i]);
        const bool *known = recall(memo, &id);
        jobs[i].valid = known ? *known : fc_verify(&jobs[i].key, &jobs[i].hash, &jobs[i].sig);
        if (!known)
            remember(memo, &id, jobs[i].valid);
    }
}

void fc_memo_note(struct fc_memo *memo, const struct fc_key *key, const struct fc_hash *hash,
                  const struct fc_sig *sig)
{
    const struct fc_verify_job job = {*key, *hash, *sig, true};
    struct fc_hash id = digest(&job);
    if (!recall(memo, &id))
        remember(memo, &id, true);
}

void fc_memo_finish(struct fc_memo *memo)
{
    fc_hash_map_finish(&memo->verdicts);
    *memo = (struct fc_memo){0};
}

struct fc_verifier fc_memo_verifier(struct fc_memo *memo)
{
    return (struct fc_verifier){.ctx = memo, .verify = verify};
}
