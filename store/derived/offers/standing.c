#include "store/derived/offers/standing.h"

#include "store/core/local/imposed_keys.h"
#include "store/derived/offers/issuers/mirrors.h"
#include "store/derived/offers/tables/periods.h"
#include "store/util/sorted.h"

enum { SILENT_HEARTBEATS = 3 }; /* as `fedcat participants` counts */

/* Sets the members of `out` that depend on the standing. `*name` is borrowed from the ledger. */
static enum fc_err read_standing(struct fc_replica *replica, const struct fc_hash *participant,
                                 struct fc_attestation *out, struct fc_span *name)
{
    struct fc_participant member;
    struct fc_imposition imposition = {};
    struct fc_feed feed;
    if (fc_ledger_participant(fc_replica_ledger(replica), participant, &member) != FC_OK) {
        out->issuer_expires_ms = 1;
        return FC_OK;
    }
    const struct fc_certificate *certificate = &member.certificate->certificate;
    *name = certificate->name;
    out->issuer_expires_ms = certificate->not_after_ms;
    enum fc_err err = fc_imposition_latest(replica, participant, &imposition);
    if (imposition.certificate)
        out->caveats |= 1U << FC_CAVEAT_ISSUER_KEYS_IMPOSED;
    if (err == FC_OK)
        err = fc_replica_feed(replica, participant, &feed);
    if (err == FC_OK && certificate->heartbeat_ms > 0)
        out->issuer_silent_ms = feed.time_ms + (SILENT_HEARTBEATS * certificate->heartbeat_ms);
    return err == FC_E_MISSING ? FC_OK : err;
}

enum fc_err fc_standing_apply(struct fc_replica *replica, struct fc_arena *arena,
                              struct fc_attestation *attestation)
{
    struct fc_span name = {};
    if (attestation->kind == FC_ATTESTATION_LABEL)
        return FC_OK;
    const enum fc_err err = read_standing(replica, &attestation->participant, attestation, &name);
    if (err != FC_OK || !attestation->mirror.url || name.len == 0)
        return err;
    attestation->mirror.keeper = fc_arena_copy(arena, name);
    return attestation->mirror.keeper ? FC_OK : FC_E_NOMEM;
}

struct survey {
    struct fc_replica *replica;
    uint64_t now_ms, *next_change_ms;
    struct fc_buf *tags;
};

static enum fc_err add_if_doubtful(const struct survey *survey, const struct fc_issuer *issuer)
{
    struct fc_attestation standing = {};
    if (!issuer->is_participant)
        return FC_OK;
    const enum fc_err err =
        read_standing(survey->replica, &issuer->participant, &standing, &(struct fc_span){});
    const uint32_t tag = fc_periods_issuer_tag(&issuer->participant);
    if (fc_attestation_caveats(&standing, survey->now_ms) != 0)
        fc_buf_append(survey->tags, &tag, sizeof tag);
    fc_attestation_next_change(&standing, survey->now_ms, survey->next_change_ms);
    return err;
}

enum fc_err fc_standing_list_doubtful(struct fc_replica *replica, uint64_t now_ms,
                                      uint64_t *next_change_ms, struct fc_buf *tags)
{
    struct survey survey = {.replica = replica, .now_ms = now_ms, .tags = tags};
    struct fc_issuers issuers = {};
    struct fc_mirrors mirrors = {};
    survey.next_change_ms = next_change_ms;
    enum fc_err err = fc_issuers_in_force(replica, &issuers);
    if (err == FC_OK)
        err = fc_mirrors_in_force(replica, &mirrors);
    for (uint32_t i = 0; i < issuers.count && err == FC_OK; i++)
        err = add_if_doubtful(&survey, &issuers.items[i]);
    for (uint32_t i = 0; i < mirrors.count && err == FC_OK; i++)
        err = add_if_doubtful(&survey, &mirrors.items[i].issuer);
    tags->len = sizeof(uint32_t) * fc_sort_unique(tags->data, tags->len / sizeof(uint32_t),
                                                  sizeof(uint32_t), fc_compare_u32);
    fc_issuers_finish(&issuers);
    fc_mirrors_finish(&mirrors);
    return err == FC_OK ? fc_buf_check(tags) : err;
}
