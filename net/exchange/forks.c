#include "net/exchange/forks.h"

/* An item of `core->forks`. There is at most one for each participant. */
struct fork {
    struct fc_hash participant;
    fc_version version; /* the peer's */
};

static size_t count_forks(const struct fc_core *core)
{
    return core->forks.len / sizeof(struct fork);
}

static struct fork *fork_at(const struct fc_core *core, size_t index)
{
    return (struct fork *)(void *)core->forks.data + index;
}

static struct fork *find_fork(const struct fc_core *core, const struct fc_hash *participant)
{
    for (size_t i = 0; i < count_forks(core); i++)
        if (fc_hash_eq(&fork_at(core, i)->participant, participant))
            return fork_at(core, i);
    return nullptr;
}

/* A recovery ends a fork, because it begins a new incarnation. So does a head above the peer's,
 * which the peer will take. */
static bool is_current(const struct fc_core *core, const struct fork *fork)
{
    struct fc_participant owner;
    struct fc_feed held;
    if (fc_replica_feed(core->config.replica, &fork->participant, &held) == FC_OK &&
        held.version > fork->version)
        return false;
    return fc_ledger_participant(fc_replica_ledger(core->config.replica), &fork->participant,
                                 &owner) == FC_OK &&
           owner.certificate->certificate.incarnation == fc_version_incarnation(fork->version);
}

void fc_forks_note(struct fc_core *core, const struct fc_record *record, const struct fc_head *head,
                   const struct fc_key *key)
{
    const struct fork fork = {head->participant, head->version};
    struct fc_feed held;
    if (fc_key_is_zero(key) || head->version <= fc_forks_version(core, &head->participant) ||
        !is_current(core, &fork) ||
        fc_replica_feed(core->config.replica, &head->participant, &held) != FC_OK)
        return;
    const bool is_other_branch =
        fc_version_incarnation(held.version) == fc_version_incarnation(head->version) &&
        head->version > held.version && head->time_ms < held.time_ms;
    if (!is_other_branch || !fc_record_signed_by(record, key))
        return;

    struct fork *earlier = find_fork(core, &head->participant);
    if (earlier)
        *earlier = fork;
    else
        fc_buf_append(&core->forks, &fork, sizeof fork);
    if (core->forks.failed) {
        fc_buf_finish(&core->forks);
        core->err = FC_E_NOMEM;
    }
}

fc_version fc_forks_version(const struct fc_core *core, const struct fc_hash *participant)
{
    const struct fork *fork = find_fork(core, participant);
    return fork && is_current(core, fork) ? fork->version : 0;
}

void fc_forks_each(const struct fc_core *core,
                   void (*visit)(void *ctx, const struct fc_hash *participant), void *ctx)
{
    for (size_t i = 0; i < count_forks(core); i++)
        if (is_current(core, fork_at(core, i)))
            visit(ctx, &fork_at(core, i)->participant);
}
