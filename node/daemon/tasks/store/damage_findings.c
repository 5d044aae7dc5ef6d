#include "node/daemon/tasks/store/damage_findings.h"

#include <stdio.h>

#include "store/maintenance/repair_steps.h"
#include "store/util/sorted_set.h"

enum { WRITE_BYTES = 64 * 1024 * 1024 };

void fc_damage_findings_finish(struct fc_damage_findings *findings)
{
    fc_buf_finish(&findings->documents);
    fc_buf_finish(&findings->feeds);
    *findings = (struct fc_damage_findings){};
}

void fc_damage_findings_add(void *ctx, const struct fc_damage *damage)
{
    struct fc_damage_findings *findings = ctx;
    const struct fc_entry_id id = {damage->participant, damage->key_hash};
    findings->needs_peer = findings->needs_peer || damage->needs_peer;
    if (damage->kind != FC_DAMAGE_IN_DOCUMENT && !findings->text[0])
        (void)snprintf(findings->text, sizeof findings->text, "%s", damage->text);
    switch (damage->kind) {
    case FC_DAMAGE_IN_DOCUMENT:
        if (findings->documents.len < FC_DAMAGED_DOCUMENTS_MAX * sizeof id)
            fc_buf_append(&findings->documents, &id, sizeof id);
        break;
    case FC_DAMAGE_IN_FEED:
        (void)fc_sorted_set_add(&findings->feeds, &id.participant, sizeof id.participant);
        break;
    case FC_DAMAGE_IN_ARRIVALS:
        findings->has_arrivals = true;
        break;
    case FC_DAMAGE_IN_INDEX:
        findings->has_index = true;
        break;
    case FC_DAMAGE_ELSEWHERE:
        findings->has_other = true;
        break;
    }
}

bool fc_damage_findings_has_rows(const struct fc_damage_findings *findings)
{
    return findings->text[0] != 0;
}

bool fc_damage_findings_are_repairable(const struct fc_damage_findings *findings,
                                       const struct fc_service *service)
{
    struct fc_core_status status;
    if (findings->has_other)
        return false; /* the other findings may only be its effects */
    if (findings->feeds.len == 0 && !findings->has_arrivals)
        /* An index cannot match damaged documents, so it is checked again when they are healed. */
        return findings->has_index && findings->documents.len == 0;
    /* Without a peer, the damaged rows are the only copy, and the operator may want them. */
    fc_core_get_status(service->core, &status);
    return !findings->needs_peer || status.current_with > 0;
}

static enum fc_err repair_feed(struct fc_replica *replica, const struct fc_hash *participant)
{
    struct fc_feed before, after;
    enum fc_err err = fc_replica_feed_kept(replica, participant, &before);
    if (err == FC_OK)
        err = fc_replica_repair(replica, FC_VERIFY_FEED, participant, nullptr, nullptr);
    if (err == FC_OK)
        err = fc_replica_feed_kept(replica, participant, &after);
    /* The head's hash, or else its version, shows that it is the same one. */
    if (err == FC_OK && after.version < before.version &&
        !fc_hash_eq(&after.head_hash, &before.head_hash))
        return FC_E_STALE;
    return err == FC_E_MISSING ? FC_OK : err;
}

static enum fc_err repair_all(const struct fc_damage_findings *findings, struct fc_replica *replica)
{
    const struct fc_hash none = {{0}};
    enum fc_err err = FC_OK;
    for (size_t at = 0; at < findings->feeds.len && err == FC_OK; at += sizeof none)
        err = repair_feed(replica, (const void *)(findings->feeds.data + at));
    if (err == FC_OK && (findings->feeds.len > 0 || findings->has_arrivals))
        err = fc_replica_repair(replica, FC_VERIFY_ARRIVALS, &none, nullptr, nullptr);
    if (err == FC_OK && findings->has_index)
        err = fc_replica_repair(replica, FC_VERIFY_INDEX, &none, nullptr, nullptr);
    return err;
}

enum fc_err fc_damage_findings_repair(const struct fc_damage_findings *findings,
                                      struct fc_service *service)
{
    enum fc_err err = fc_service_begin(service->replica, WRITE_BYTES);
    if (err != FC_OK)
        return err;
    err = fc_service_end(service->replica, repair_all(findings, service->replica));
    service->changed = service->changed || err == FC_OK;
    return err;
}
