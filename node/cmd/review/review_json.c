#include "node/cmd/review/review_json.h"

#include "node/cmd/review/quorum/entry_preview.h"
#include "node/cmd/review/review_declines.h"
#include "node/cmd/review/review_warnings.h"
#include "node/control/render/record_text.h"
#include "store/core/record/rule.h"

static void put_participant(struct fc_json *json, const struct fc_ledger *ledger,
                            const struct fc_hash *id)
{
    struct fc_participant known;
    if (fc_ledger_participant(ledger, id, &known) != FC_OK)
        return;
    fc_json_object(json, "member");
    fc_json_span(json, "name", known.certificate->certificate.name);
    fc_json_span(json, "country", known.certificate->certificate.country);
    fc_json_span(json, "url", known.certificate->certificate.url);
    fc_json_time(json, "not_after", known.certificate->certificate.not_after_ms);
    if (known.revocation)
        fc_json_span(json, "revoked_because", known.revocation->revocation.reason);
    fc_json_end(json);
}

static const char *takedown_action(const struct fc_takedown *takedown)
{
    static const char *const actions[] = {[FC_RULE_BLOCK] = "block",
                                          [FC_RULE_LIFT] = "lift",
                                          [FC_RULE_SECTION] = "section",
                                          [FC_RULE_UNKNOWN] = "rule"};
    struct fc_rule rule;
    return fc_rule_read(takedown->reason, &rule) ? actions[rule.kind] : "takedown";
}

/* Writes what signing would do, and to which member. */
static void put_action(struct fc_json *json, const struct fc_ledger *ledger,
                       const struct fc_review_item *item)
{
    const struct fc_record *record = &item->parsed;
    const char *action = fc_record_type_name(record->type);
    struct fc_certificate certificate;
    struct fc_revocation revocation;
    struct fc_takedown takedown;
    if (record->type == FC_RECORD_CERTIFICATE &&
        fc_certificate_parse(record, &certificate) == FC_OK) {
        action = item->readmits ? "readmit" : certificate.g > 1 ? "renew" : "admit";
        put_participant(json, ledger, &certificate.participant);
    } else if (record->type == FC_RECORD_REVOCATION &&
               fc_revocation_parse(record, &revocation) == FC_OK) {
        action = revocation.mode == FC_REVOKE_REMOVE ? "remove" : "freeze";
        put_participant(json, ledger, &revocation.participant);
    } else if (record->type == FC_RECORD_TAKEDOWN &&
               fc_takedown_parse(record, &takedown) == FC_OK) {
        action = takedown_action(&takedown);
        put_participant(json, ledger, &takedown.participant);
    }
    fc_json_text(json, "action", action);
}

static void put_item(const struct fc_cli *cli, struct fc_json *json, const struct fc_ledger *ledger,
                     const struct fc_review_item *item)
{
    fc_json_object(json, NULL);
    fc_json_hash(json, "id", &item->id);
    fc_json_text(json, "what", item->what);
    fc_json_uint(json, "signatures", item->tally.have);
    fc_json_uint(json, "needed", item->tally.need);
    fc_json_bool(json, "signed", item->chosen);
    fc_json_bool(json, "complete", fc_tally_complete(&item->tally));
    fc_json_bool(json, "unverified", item->unverified);
    fc_json_bool(json, "readmission", item->readmits);
    fc_review_duplicates_json(json, item);
    fc_record_json(json, "record", &item->parsed, ledger);
    fc_json_uint(json, "missing", fc_tally_missing(&item->tally));
    fc_json_hash(json, "stable_id", &item->stable_id);
    struct fc_span names[FC_TALLY_SIGNERS_MAX];
    fc_json_array(json, "signers");
    for (uint32_t i = 0, count = fc_tally_signers(&item->parsed, ledger, names); i < count; i++)
        fc_json_span(json, NULL, names[i]);
    fc_json_end(json);
    put_action(json, ledger, item);
    fc_review_declines_json(cli, ledger, item, json);
    fc_entry_preview_json(cli, &item->parsed, json);
    fc_json_end(json);
}

enum fc_exit fc_review_print_json(struct fc_cli *cli, const struct fc_review *review,
                                  const struct fc_ledger *ledger, const char *file)
{
    struct fc_json *json = fc_json_create();
    fc_json_object(json, NULL);
    fc_json_array(json, "items");
    for (size_t i = 0; i < review->count; i++)
        put_item(cli, json, ledger, &review->items[i]);
    fc_json_end(json);
    fc_json_text(json, "file", file);
    fc_json_end(json);
    return fc_cli_print_json(cli, json);
}
