/* Conditions of governance: certificates, charters and the decisions that wait. */
#include "node/control/conditions/internal.h"
#include "node/control/oversight/findings.h"
#include "node/control/rpc/withheld.h"
#include "node/state/home/certificate_expiry.h"
#include "node/state/pending/renewals.h"
#include "node/state/pending/summary.h"

static constexpr uint64_t week_ms = 7ULL * 86400 * 1000;

static void add_expiring_certificate(const struct fc_condition_check *check,
                                     enum fc_condition condition, struct fc_span name,
                                     uint64_t until_ms)
{
    char text[FC_EXPIRY_TEXT_BYTES];
    fc_conditions_add(check->out, condition, "%.*s: the certificate %s", (int)name.len,
                      (const char *)name.data, fc_expiry_text(until_ms, check->now_ms, text));
}

enum fc_err fc_conditions_check_membership(const struct fc_condition_check *check)
{
    const struct fc_node_status *status = check->status;
    /* `endings` lists the first few hosted participants whose certificates have expired or soon
     * will. The others are only counted. */
    for (uint32_t i = 0; i < status->ending_count; i++)
        add_expiring_certificate(check, FC_CONDITION_CERTIFICATE_ENDING, status->endings[i].name,
                                 status->endings[i].until_ms);
    fc_conditions_add_count(check->out, FC_CONDITION_CERTIFICATE_ENDING,
                            status->ending_total - status->ending_count);

    /* `certificate_ms` is when the operator's own certificate expires, or 0 if it has none. */
    if (status->certificate_ms > 0 && status->certificate_ms < check->now_ms + week_ms &&
        status->health.membership == FC_MEMBERSHIP_MEMBER)
        add_expiring_certificate(check, FC_CONDITION_OPERATOR_CERTIFICATE_ENDING,
                                 fc_span_str("the operator"), status->certificate_ms);

    uint64_t blocked = 0;
    const enum fc_err err = fc_blocked_entries(check->replica, check->home, &blocked);
    fc_conditions_add_count(check->out, FC_CONDITION_ENTRIES_BLOCKED, blocked);
    return err;
}

static void add_finding(void *ctx, const struct fc_finding *finding)
{
    static const enum fc_condition conditions[FC_FINDING_KINDS] = {
        [FC_FINDING_MISSING_CHARTER] = FC_CONDITION_CHARTER_MISSING,
        [FC_FINDING_RIVAL_CHARTER] = FC_CONDITION_RIVAL_CHARTER,
        [FC_FINDING_SPLIT] = FC_CONDITION_GOVERNANCE_SPLIT,
        [FC_FINDING_PRIVACY_RULE] = FC_CONDITION_PRIVACY_RULE_DOUBTFUL,
        [FC_FINDING_IMPOSED_KEYS] = FC_CONDITION_KEYS_IMPOSED,
        [FC_FINDING_CLAIMED_NODE] = FC_CONDITION_NODE_CLAIMED,
    };
    fc_conditions_add(ctx, conditions[finding->kind], "%s", finding->text);
}

/* Reports a dispute between rival charters, decisions that lost their force when the charter was
 * replaced, and the warnings about governance ("findings") of oversight/findings.h. A count of 0
 * raises no condition. */
enum fc_err fc_conditions_check_findings(const struct fc_condition_check *check)
{
    fc_conditions_add_count(check->out, FC_CONDITION_GOVERNANCE_HALTED, check->status->disputed);
    fc_conditions_add_count(check->out, FC_CONDITION_DECISIONS_LAPSED,
                            check->status->health.lapsed);
    return fc_findings_each(check->home, check->replica, check->now_ms, add_finding, check->out);
}

/* Reports members whose certificates are due for renewal, if this node deals with renewals. */
static void check_renewals(const struct fc_condition_check *check)
{
    const struct fc_ledger *ledger = fc_replica_ledger(check->replica);
    if (!fc_renewals_are_configured(check->config) &&
        !fc_renewals_have_governor(check->home, ledger))
        return;
    for (size_t i = 0; i < fc_ledger_participant_count(ledger); i++) {
        struct fc_participant member;
        fc_ledger_participant_at(ledger, i, &member);
        const struct fc_certificate *certificate = &member.certificate->certificate;
        if (fc_renewal_is_due(&member, check->now_ms))
            add_expiring_certificate(check, FC_CONDITION_RENEWALS_WAITING, certificate->name,
                                     certificate->not_after_ms);
    }
}

enum fc_err fc_conditions_check_decisions(const struct fc_condition_check *check)
{
    struct fc_pending_summary summary;
    const enum fc_err err = fc_pending_summary_read(check->home, &summary);
    /* Renewals have a condition of their own, so they are not counted here. */
    if (summary.decisions > summary.renewals)
        fc_conditions_add_count(check->out, FC_CONDITION_DECISIONS_PENDING,
                                summary.decisions - summary.renewals);
    for (uint32_t i = 0; i < summary.destination_count; i++)
        if (summary.destinations[i].error[0])
            fc_conditions_add(check->out, FC_CONDITION_FORWARDING_FAILING, "%s: %s",
                              summary.destinations[i].name, summary.destinations[i].error);
    check_renewals(check);
    return err;
}
