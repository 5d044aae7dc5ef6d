#include "node/cmd/review/review_output.h"

#include <string.h>

#include "node/cmd/review/internal.h"
#include "node/cmd/review/review_overtaken.h"
#include "node/control/render/record_text.h"
#include "node/governance/entry_preview.h"
#include "node/governance/review/review_queue.h"
#include "node/governance/summary/record_summary.h"
#include "node/os/terminal.h"
#include "node/state/pending/contacts.h"
#include "store/core/ledger/imposed.h"
#include "store/core/record/rule.h"

enum { ID_DIGITS = 8 };

static void show_signers(const struct fc_review_item *item, const struct fc_ledger *ledger)
{
    struct fc_span names[FC_TALLY_SIGNERS_MAX];
    uint32_t count = fc_tally_signers(&item->parsed, ledger, names);
    if (count == 0)
        return;
    printf("    signed by %u of %u%s", item->tally.have, item->tally.need,
           item->signed_here ? ", including you" : "");
    for (uint32_t i = 0; i < count; i++) {
        fputs(i == 0 ? ": " : ", ", stdout);
        fc_terminal_put(stdout, names[i], FC_TEXT_BYTES_MAX, false);
    }
    putchar('\n');
}

/* The name of the member who runs the node; empty if it is no member's. */
static struct fc_span operator_of(const struct fc_ledger *ledger, const struct fc_key *key)
{
    struct fc_node node;
    struct fc_participant member;
    if (fc_ledger_node(ledger, key, &node) != FC_OK ||
        fc_ledger_participant(ledger, &node.participant, &member) != FC_OK)
        return fc_span_str("");
    return member.certificate->certificate.name;
}

/* For an applicant that is hosted on another operator's node, prints that node and the contact
 * details that came with the application. */
static void show_contact(const struct fc_cli *cli, const struct fc_ledger *ledger,
                         const struct fc_record *record)
{
    struct fc_contact contact;
    if (!fc_contact_read(&cli->home, record, &contact))
        return;
    const struct fc_span host = operator_of(ledger, &contact.node);
    printf("    unverified: hosted on node %.12s of ", fc_hex_of(&contact.node));
    fc_terminal_put_unwrapped(stdout, host.len > 0 ? host : fc_span_str("no member"));
    for (size_t i = 0; i < FC_CONTACT_FIELDS; i++) {
        if (contact.texts[i][0])
            printf("\n      %s: ", fc_contact_field_names[i]);
        fc_terminal_put_unwrapped(stdout, fc_span_str(contact.texts[i]));
    }
    putchar('\n');
}

void fc_review_print(const struct fc_cli *cli, const struct fc_review *review,
                     const struct fc_ledger *ledger)
{
    /* The last `part_count` items are takedowns of a large dataset's parts, and are not listed. */
    const size_t count = review->count - review->part_count;
    printf("%zu to review\n", count);
    for (size_t i = 0; i < count; i++) {
        const struct fc_review_item *item = &review->items[i];
        printf("\n%zu  %.*s  ", i + 1, ID_DIGITS, fc_hex_of(&item->stable_id));
        fc_summary_print(&item->parsed, ledger, stdout);
        fc_entry_preview_record(cli, &item->parsed, stdout);
        if (item->part_count > 0)
            printf("    with the %u parts in which the dataset continues\n", item->part_count);
        show_contact(cli, ledger, &item->parsed);
        if (item->readmits)
            puts("    READMISSION: it lifts a revocation; sign it only by its number or with "
                 "--only");
        fc_review_pair_print(item);
        fc_review_lapsed_print(item, ledger);
        fc_review_overtaken_print(item);
        fc_review_duplicates_print(item);
        fc_review_declines_print(cli, ledger, item);
        show_signers(item, ledger);
    }
    fflush(stdout);
}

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
    if (known.revocation)
        fc_json_bool(json, "frozen", known.revocation->revocation.mode == FC_REVOKE_FREEZE);
    fc_json_end(json);
}

/* A takedown record can also encode a rule of the governors, in a tag at the end of its reason. The
 * rule may block all versions of an entry, lift such a block, or set a section of the federation's
 * rules. Returns the name of that action, or "takedown" for a plain one. */
static const char *takedown_action(const struct fc_takedown *takedown)
{
    static const char *const actions[] = {[FC_RULE_BLOCK] = "block",
                                          [FC_RULE_LIFT] = "lift",
                                          [FC_RULE_SECTION] = "section",
                                          [FC_RULE_UNKNOWN] = "rule"};
    struct fc_rule rule;
    return fc_rule_shown(takedown, &rule) ? actions[rule.kind] : "takedown";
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
        /* `g` numbers the certificates that the governors issue to a participant, from 1. */
        if (item->readmits)
            action = "readmit";
        else
            action = certificate.g > 1 ? "renew" : "admit";
        put_participant(json, ledger, &certificate.participant);
        /* Keys are "imposed" if the certificate gives the participant keys that it did not
         * choose. */
        const enum fc_imposed imposed = fc_ledger_imposes(ledger, &certificate);
        if (imposed != FC_IMPOSED_NOTHING)
            fc_json_text(json, "imposed_keys", fc_imposed_name(imposed));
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
    fc_json_object(json, nullptr);
    fc_json_hash(json, "id", &item->id);
    fc_json_text(json, "what", item->kind);
    fc_json_uint(json, "signatures", item->tally.have);
    fc_json_uint(json, "needed", item->tally.need);
    fc_json_bool(json, "signed", item->chosen);
    fc_json_bool(json, "complete", fc_tally_complete(&item->tally));
    fc_json_bool(json, "unverified", item->unverified);
    fc_json_bool(json, "readmission", item->readmits);
    fc_json_bool(json, "overtaken", item->overtaken.len > 0);
    if (item->part_count > 0)
        fc_json_uint(json, "parts", item->part_count);
    fc_review_duplicates_json(json, item);
    fc_record_json(json, "record", &item->parsed, ledger);
    fc_json_uint(json, "missing", fc_tally_missing(&item->tally));
    fc_json_hash(json, "stable_id", &item->stable_id);
    struct fc_span names[FC_TALLY_SIGNERS_MAX];
    fc_json_array(json, "signers");
    for (uint32_t i = 0, count = fc_tally_signers(&item->parsed, ledger, names); i < count; i++)
        fc_json_span(json, nullptr, names[i]);
    fc_json_end(json);
    put_action(json, ledger, item);
    fc_review_pair_json(item, json);
    fc_review_declines_json(cli, ledger, item, json);
    fc_entry_preview_json(cli, &item->parsed, json);
    struct fc_contact contact;
    if (fc_contact_read(&cli->home, &item->parsed, &contact)) {
        fc_json_object(json, "contact");
        fc_contact_json(json, &contact);
        fc_json_span(json, "operator", operator_of(ledger, &contact.node));
        fc_json_end(json);
    }
    fc_json_end(json);
}

enum fc_exit fc_review_print_json(struct fc_cli *cli, const struct fc_review *review,
                                  const struct fc_ledger *ledger, const char *file)
{
    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    fc_json_array(json, "items");
    for (size_t i = 0; i < review->count - review->part_count; i++)
        put_item(cli, json, ledger, &review->items[i]);
    fc_json_end(json);
    fc_json_text(json, "file", file);
    fc_json_end(json);
    return fc_cli_print_json(cli, json);
}
