#include "node/governance/summary/record_summary.h"

#include <inttypes.h>
#include <stdlib.h>

#include "node/control/render/record_text.h"
#include "node/os/terminal.h"
#include "store/core/ledger/decisions/numbers.h"
#include "store/core/ledger/imposed.h"
#include "store/core/record/rule.h"
#include "store/core/rules/privacy.h"
#include "store/util/date.h"

enum { KEY_DIGITS = 16 };

static void put_text(FILE *out, struct fc_span text)
{
    fc_terminal_put(out, text, FC_TEXT_BYTES_MAX, false);
}

static void put_key(FILE *out, const char *what, const struct fc_key *key)
{
    fprintf(out, "%s %.*s", what, KEY_DIGITS, fc_hex_of(key));
}

/* Prints the applicant's identity and the keys to compare. */
static void put_applicant(FILE *out, const struct fc_certificate *certificate)
{
    put_text(out, certificate->name);
    fputs(" (", out);
    put_text(out, certificate->country);
    fputs("), ", out);
    put_text(out, certificate->url);
    put_key(out, "\n    keys  feed", &certificate->feed_key);
    put_key(out, ", recovery", &certificate->recovery_key);
    for (uint32_t i = 0; i < certificate->endpoint_count; i++) {
        fputs(i == 0 ? "\n    node  " : ", ", out);
        put_text(out, certificate->endpoints[i]);
    }
    fputc('\n', out);
}

static void put_charter(FILE *out, const struct fc_charter *charter)
{
    fprintf(out, "charter %llu of ", (unsigned long long)charter->version);
    put_text(out, charter->name);
    fprintf(out,
            "\n    %u of %u governors must sign the next charter, %u to admit:", charter->quorum,
            charter->governor_count, charter->admit);
    for (uint32_t i = 0; i < charter->governor_count; i++) {
        fputs(i == 0 ? " " : ", ", out);
        put_text(out, charter->governors[i].name);
    }
    fputc('\n', out);
}

static void put_participant(FILE *out, const struct fc_ledger *ledger, const struct fc_hash *id)
{
    const struct fc_span name = fc_record_name(ledger, id);
    if (name.len > 0)
        put_text(out, name);
    else
        fprintf(out, "participant %.*s", KEY_DIGITS, fc_hex_of(id));
}

static void put_reason(FILE *out, struct fc_span reason)
{
    fputs("\n    reason: ", out);
    put_text(out, reason.len ? reason : fc_span_str("none given"));
    fputc('\n', out);
}

/* Prints the terms of the certificate `new` that differ from `old`, the participant's current
 * certificate. For a new participant, `old` is NULL, and the quotas are compared with the charter's
 * defaults. */
static void put_terms(FILE *out, const struct fc_certificate *new, const struct fc_certificate *old,
                      const struct fc_charter *charter)
{
#define QUOTA(member, unit)                                                                        \
    {                                                                                              \
        new->member, old ? old->member : charter->member, unit                                     \
    }
    const struct {
        uint64_t now, before;
        const char *unit;
    } quotas[] = {QUOTA(quota_entries, "entries"), QUOTA(quota_bytes, "bytes"),
                  QUOTA(quota_ops, "operations per delta"), QUOTA(quota_nodes, "nodes")};
    for (size_t i = 0; i < sizeof quotas / sizeof quotas[0]; i++)
        if (quotas[i].now != quotas[i].before)
            fprintf(out, "    quota: %" PRIu64 " %s instead of %" PRIu64 "\n", quotas[i].now,
                    quotas[i].unit, quotas[i].before);

    if (old && new->incarnation > old->incarnation)
        fputs("    the feed restarts with a new incarnation\n", out);
    if (old && (!fc_span_eq(new->name, old->name) || !fc_span_eq(new->url, old->url))) {
        fputs("    until now it is ", out);
        put_text(out, old->name);
        fputs(", ", out);
        put_text(out, old->url);
        fputc('\n', out);
    }
    if (old && !fc_key_eq(&new->node_key, &old->node_key) && !fc_key_is_zero(&new->node_key)) {
        put_key(out, "    it gets the node", &new->node_key);
        fputc('\n', out);
    }
}

/* Prints a certificate and any warnings about it. A readmission gets a warning because anyone can
 * resubmit the old application of a revoked participant. */
static void put_certificate(FILE *out, const struct fc_certificate *certificate,
                            const struct fc_ledger *ledger)
{
    struct fc_participant known;
    char until[FC_DATE_TEXT_BYTES];
    const struct fc_held *charter = ledger ? fc_ledger_charter(ledger, nullptr) : nullptr;
    bool is_member =
        ledger && fc_ledger_participant(ledger, &certificate->participant, &known) == FC_OK;
    /* `g` numbers a participant's certificates from 1. A revocation covers those up to its own
     * `g`. */
    bool lifts_revocation =
        is_member && known.revocation && known.revocation->revocation.g < certificate->g;

    const char *action = "admit";
    if (lifts_revocation)
        action = "readmit";
    else if (certificate->g > 1)
        action = "renew";
    fprintf(out, "%s until %.10s: ", action, fc_date_text(certificate->not_after_ms, until));
    put_applicant(out, certificate);
    if (charter)
        put_terms(out, certificate, is_member ? &known.certificate->certificate : nullptr,
                  &charter->charter);

    if (ledger && fc_ledger_imposes(ledger, certificate) != FC_IMPOSED_NOTHING)
        fputs("    WARNING: the participant's first recovery key did not choose these keys. Every "
              "node will mark it \"keys set by the governors\"\n",
              out);
    /* Warn if the certificate's counters, such as `g`, jump so far ahead that they could run
     * out. */
    if (ledger &&
        fc_ledger_is_far_ahead(ledger, &(struct fc_held){.record.type = FC_RECORD_CERTIFICATE,
                                                         .certificate = *certificate}))
        fputs("    WARNING: its numbers are so high that they may block the participant's feed, "
              "renewals or recoveries\n",
              out);
    if (!lifts_revocation)
        return;
    fputs("    WARNING: this participant is revoked, and signing lifts the revocation", out);
    put_reason(out, known.revocation->revocation.reason);
}

static void put_revocation(FILE *out, const struct fc_revocation *revocation,
                           const struct fc_ledger *ledger)
{
    char version[FC_VERSION_TEXT_BYTES];
    bool remove = revocation->mode == FC_REVOKE_REMOVE;
    fputs(remove ? "remove all entries of " : "freeze the entries of ", out);
    put_participant(out, ledger, &revocation->participant);
    if (remove)
        fputs(", and end its membership", out);
    else
        fprintf(out, " at version %s, drop later versions, and shut out its nodes",
                fc_version_text(revocation->last_valid, version));
    put_reason(out, revocation->reason);
}

/* Prints a takedown. If its reason ends in a tag, the record is a "rule" (protocol.md, 11.10): it
 * blocks all versions of an entry, lifts such a block, or changes a section of the federation's
 * settings. fc_rule_shown() parses the tag, and sets `rule.reason` to the reason without it. */
static void put_takedown(FILE *out, const struct fc_takedown *takedown,
                         const struct fc_ledger *ledger)
{
    struct fc_rule rule;
    bool is_private;
    fc_rule_shown(takedown, &rule);
    if (fc_privacy_rule_is(takedown, &is_private)) {
        fputs(is_private ? "make the federation private: reading needs a sign-in"
                         : "make the federation public: anyone can read the catalogue",
              out);
        put_reason(out, rule.reason);
        return;
    }
    if (rule.kind == FC_RULE_SECTION || rule.kind == FC_RULE_UNKNOWN) {
        fputs("change the federation's rules: ", out);
        put_text(out, takedown->reason);
        fputc('\n', out);
        return;
    }

    if (rule.kind == FC_RULE_LIFT)
        fputs("lift the block on one entry of ", out);
    else if (rule.kind == FC_RULE_BLOCK)
        fputs("take down the content, and block the key, of one entry of ", out);
    else
        fputs("take down the content of one entry of ", out);
    put_participant(out, ledger, &takedown->participant);
    put_reason(out, rule.reason);
}

void fc_summary_print(const struct fc_record *record, const struct fc_ledger *ledger, FILE *out)
{
    union fc_record_any *body = calloc(1, sizeof *body);
    if (!body || fc_record_read_body(record, body) != FC_OK) {
        fprintf(out, "a damaged %s\n", fc_record_type_name(record->type));
    } else if (record->type == FC_RECORD_APPLICATION) {
        fputs("admit ", out);
        put_applicant(out, &body->application.wanted);
    } else if (record->type == FC_RECORD_CERTIFICATE) {
        put_certificate(out, &body->certificate, ledger);
    } else if (record->type == FC_RECORD_CHARTER) {
        put_charter(out, &body->charter);
    } else if (record->type == FC_RECORD_REVOCATION) {
        put_revocation(out, &body->revocation, ledger);
    } else if (record->type == FC_RECORD_TAKEDOWN) {
        put_takedown(out, &body->takedown, ledger);
    } else {
        fprintf(out, "%s\n", fc_record_type_name(record->type));
    }
    free(body);
}
