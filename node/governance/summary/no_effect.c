#include "node/governance/summary/no_effect.h"

#include "node/control/render/record_text.h"

static const char revoke_again[] =
    "the participant was renewed or readmitted after it was written; if it is still wanted, write "
    "and sign a new one with fedcat revoke";
static const char admit_again[] =
    "the participant was removed after it was written; to readmit it, sign its application again "
    "with fedcat review";

static const char *override_explanation(enum fc_record_type type)
{
    if (type == FC_RECORD_REVOCATION)
        return revoke_again;
    if (type == FC_RECORD_CERTIFICATE)
        return admit_again;
    return "a later rule has replaced it; if it is "
           "still wanted, write and sign a new one";
}

bool fc_no_effect_pending(const struct fc_cli *cli, const struct fc_ledger *ledger,
                          const struct fc_record *record)
{
    char line[FC_RECORD_LINE_BYTES];
    enum fc_decision_effect effect = fc_ledger_effect(ledger, record);
    if (effect == FC_DECISION_REPEATS)
        fc_cli_note(cli, "%s is not needed: another record in force does the same",
                    fc_record_line(record, line));
    if (effect == FC_DECISION_OVERTAKEN) {
        fc_cli_warn(cli,
                    "%s was overtaken by another proposal; fedcat review offers the same change on "
                    "top of the rules in force",
                    fc_record_line(record, line));
        return true;
    }
    /* SETTLED and OUTRANKED both mean that a later decision overrides the record. */
    if (effect != FC_DECISION_SETTLED && effect != FC_DECISION_OUTRANKED)
        return false;
    fc_cli_warn(cli, "%s cannot take effect: %s", fc_record_line(record, line),
                override_explanation(record->type));
    return true;
}

bool fc_no_effect_stored(const struct fc_cli *cli, const struct fc_ledger *ledger,
                         const struct fc_held *held)
{
    char line[FC_RECORD_LINE_BYTES];
    struct fc_participant known;
    bool revokes = held->record.type == FC_RECORD_REVOCATION;
    enum fc_decision_effect effect = fc_ledger_effect(ledger, &held->record);
    bool overtaken = effect == FC_DECISION_SETTLED || effect == FC_DECISION_OUTRANKED;
    /* `g` numbers a participant's certificates from 1. The first certificate gets no warning even
     * if a removal overrides it. It is still needed, because the ledger would otherwise not know
     * the participant that was removed. */
    bool renews = held->record.type == FC_RECORD_CERTIFICATE && held->certificate.g > 1;
    if (overtaken && (revokes || renews)) {
        fc_cli_warn(cli, "%s is stored but is not in force: %s",
                    fc_record_line(&held->record, line), revokes ? revoke_again : admit_again);
        return true;
    }
    /* The revocation that is in force counts as a repeat of itself, so print the note only if a
     * different one is in force. */
    if (revokes && effect == FC_DECISION_REPEATS &&
        fc_ledger_participant(ledger, &held->revocation.participant, &known) == FC_OK &&
        known.revocation != held)
        fc_cli_note(cli, "%s changes nothing: a revocation that is at least as strict is in force",
                    fc_record_line(&held->record, line));
    return false;
}
