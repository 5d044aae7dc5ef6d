#include "node/cmd/catalogue/proof_report.h"

#include <inttypes.h>

#include "node/control/render/record_text.h"
#include "node/os/clock.h"
#include "node/os/terminal.h"
#include "store/core/ledger/imposed.h"
#include "store/core/ledger/rules.h"
#include "store/core/record/restricted.h"
#include "store/util/date.h"

enum { SENTENCES_MAX = 9 };

const char *fc_proof_report_refusal(enum fc_proof_validity validity)
{
    static const char *const texts[] = {
        [FC_PROOF_VALID] = "",
        [FC_PROOF_FROZEN_LATER] =
            "the participant is revoked (frozen), and its key can still sign old versions such as "
            "this one. If another member gave a receipt before the freeze, demand it with "
            "--witness",
        [FC_PROOF_UNKNOWN_CHARTER] = "its last charter is not in force according to the records. "
                                     "If they are older than the proof, get current ones",
        [FC_PROOF_RIVAL_CHARTER] = "it rests on a rival of the charter in force, which retired "
                                   "governor keys may have signed",
        [FC_PROOF_RETIRED_CHARTER] = "its certificate was signed under a retired charter, and the "
                                     "charter in force does not carry it over",
        [FC_PROOF_DISPUTED] = "governance is disputed, and the proof's validity depends on which "
                              "of the rival charters is chosen",
        [FC_PROOF_UNKNOWN_CERTIFICATE] =
            "its certificate is not in force according to the records. If they are older than the "
            "proof, get current ones",
        [FC_PROOF_REMOVED] =
            "the participant is revoked (removed from the federation). To see what the "
            "proof showed before, check it with records from that time",
        [FC_PROOF_FROZEN] =
            "the participant is revoked (frozen), and this version is after the last valid one",
        [FC_PROOF_RECOVERIES_CONFLICT] =
            "the participant is frozen, because its recovery key signed two conflicting recoveries",
        [FC_PROOF_KEY_REPLACED] = "the key that signed it was replaced before this version",
        [FC_PROOF_CONTESTED] = "the feed is contested: its key signed two different histories",
        [FC_PROOF_INVALID_HEAD] = "no node would accept its head",
    };
    return texts[validity];
}

static const struct {
    const char *name, *text;
} receipt_problems[] = {
    [FC_RECEIPT_VALID] = {nullptr, ""},
    [FC_RECEIPT_NEEDS_RECORDS] = {"needs_records",
                                  "the key that signed the receipt cannot be traced to that member "
                                  "without the federation's records; add --records FILE"},
    [FC_RECEIPT_NO_MEMBER] = {"no_member", "the witness is not a member according to the records"},
    [FC_RECEIPT_REVOKED] = {"revoked", "the witness is revoked"},
    [FC_RECEIPT_CONTESTED] = {"contested", "the witness's key signed two different histories"},
    [FC_RECEIPT_DISPUTED] = {"disputed", "the witness's membership depends on a disputed charter"},
    [FC_RECEIPT_KEY_REPLACED] =
        {"key_replaced", "the key that signed the receipt is not the witness's current key"},
    [FC_RECEIPT_KEY_IMPOSED] = {"key_imposed", "the key that signed the receipt was set by the "
                                               "governors, not by the witness"},
};

const char *fc_proof_report_receipt_problem(enum fc_receipt_validity validity)
{
    return receipt_problems[validity].text;
}

/* -- findings ---------------------------------------------------------------------------------- */

/* What the ledger says about a proof that it accepts. Everything is false if there is no ledger. */
struct findings {
    /* `disputed`: there are rival charters. `frozen` and `expired` describe the participant today.
     * The other two describe the key that signed the proof: it has since been replaced, or the
     * governors set it without the participant's consent. */
    bool disputed, frozen, expired, key_replaced, key_imposed;
    const struct fc_held *takedown;
};

static struct findings collect_findings(const struct fc_proof_report *report)
{
    const struct fc_proof *proof = report->proof;
    const struct fc_ledger *ledger = report->ledger;
    struct findings findings = {};
    struct fc_participant member;
    if (!ledger || fc_ledger_participant(ledger, &proof->participant, &member) != FC_OK)
        return findings;

    const struct fc_certificate *current = &member.certificate->certificate;
    const struct fc_held *used = fc_ledger_find(ledger, &proof->head.certificate);
    fc_ledger_charter(ledger, &findings.disputed); /* called only to learn whether it is disputed */
    findings.frozen = member.revocation != nullptr;
    findings.expired = current->not_after_ms < fc_clock_wall_ms();
    findings.key_replaced = !fc_key_eq(&current->feed_key, &proof->certificate.feed_key);
    /* The first test looks at the certificate's keys alone. The second also catches a replaced key
     * that is in force again, because a new charter has dropped its replacement. */
    findings.key_imposed = fc_ledger_imposes(ledger, &proof->certificate) != FC_IMPOSED_NOTHING ||
                           fc_ledger_imposes_now(ledger, used) != FC_IMPOSED_NOTHING;

    if (!proof->present)
        return findings;
    const struct fc_hash key_hash = fc_key_hash(proof->key);
    /* A takedown covers one content of the entry, and a block covers every version of its key. */
    findings.takedown =
        fc_ledger_takedown(ledger, &proof->participant, &key_hash, &proof->entry.commitment);
    if (!findings.takedown)
        findings.takedown = fc_ledger_block(ledger, &proof->participant, proof->key, &key_hash);
    return findings;
}

const char *fc_proof_report_why_inactive(const struct fc_proof_report *report, const char *key)
{
    const struct fc_proof *proof = report->proof;
    if (!fc_span_eq(proof->key, fc_span_str(key)))
        return "it is about another key than --active names";
    if (!proof->present)
        return "the entry is absent from this version of the feed";
    if (proof->entry.status != FC_STATUS_ACTIVE)
        return "the entry is not active in this version of the feed";
    if (fc_restricted_kind(proof->key) == FC_RESTRICTED_OFFER)
        return "the entry is encrypted, so the proof does not show whether its offer is active";
    if (collect_findings(report).takedown)
        return "the governors have taken this version of the entry down";
    if (!proof->has_content) /* the records may be older than the takedown */
        return "it lacks the document, as it would after a takedown";
    return nullptr;
}

/* Counts the proof's valid receipts. A receipt is a witness's signed statement that its node held
 * the version. With `only_demanded`, only the witnesses that --witness names count. */
static uint32_t count_valid_receipts(const struct fc_proof_report *report, bool only_demanded)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < report->proof->receipt_count; i++) {
        const bool is_valid =
            fc_receipt_validity(report->ledger, &report->proof->receipts[i]) == FC_RECEIPT_VALID;
        if (is_valid && (report->demanded[i] || !only_demanded))
            count++;
    }
    return count;
}

/* Returns a copy of the receipt, with the witness's name and country taken from the ledger if
 * possible. Those in the proof are not trusted, because whoever signed the enclosed certificate
 * could choose them. */
static struct fc_receipt named_receipt(const struct fc_proof_report *report, uint32_t index)
{
    struct fc_receipt receipt = report->proof->receipts[index];
    struct fc_participant member;
    if (report->ledger &&
        fc_ledger_participant(report->ledger, &receipt.witness, &member) == FC_OK) {
        receipt.name = member.certificate->certificate.name;
        receipt.country = member.certificate->certificate.country;
    }
    return receipt;
}

/* -- in plain words ---------------------------------------------------------------------------- */

struct sentences {
    const char *items[SENTENCES_MAX];
    size_t count;
};

static void add_sentence(struct sentences *list, const char *text)
{
    list->items[list->count++] = text;
}

/* Whether someone other than the signer is known to have seen the version: this node, or a witness.
 * Without a ledger, only the receipts that --witness demanded count, because retired governor keys
 * could have invented the other witnesses. */
static bool is_confirmed(const struct fc_proof_report *report)
{
    return report->own_head == FC_HEAD_SAME || count_valid_receipts(report, !report->ledger) > 0;
}

static struct sentences what_it_shows(const struct fc_proof_report *report)
{
    struct sentences list = {};
    add_sentence(
        &list, report->proof->present
                   ? "a key certified for this participant signed a version of its feed that has "
                     "this entry"
                   : "a key certified for this participant signed a version of its feed that lacks "
                     "this key");
    if (report->ledger)
        add_sentence(&list, "the federation's records still accept that key for this version");
    if (count_valid_receipts(report, !report->ledger) > 0)
        add_sentence(&list,
                     "another member says that its node held this version at the time shown");
    if (report->own_head == FC_HEAD_SAME)
        add_sentence(&list, "this node received that version too");
    return list;
}

static struct sentences what_it_does_not_show(const struct fc_proof_report *report,
                                              const struct findings *findings)
{
    const struct fc_proof *proof = report->proof;
    struct sentences list = {};
    if (is_confirmed(report))
        add_sentence(&list,
                     "that the version is as old as its date: that is the signer's own claim");
    else if (proof->receipt_count > 0 && !report->ledger)
        add_sentence(&list,
                     "that its witnesses are real members: retired governor keys can invent them. "
                     "Demand one that you know with --witness ID");
    else
        add_sentence(&list,
                     "that this version was ever published, or when: the signer can make it at any "
                     "time, with any date. Ask for a proof with receipts (fedcat prove --ask URL), "
                     "and demand one with --witness ID");
    if (!report->ledger)
        add_sentence(
            &list, "that the keys are still valid: retired governors and revoked members can make "
                   "a proof that passes. Check it with --records FILE or --current");
    /* `is_owners_key` means that the participant's id commits to the signing key, which shows that
     * the participant chose it. */
    if (!report->ledger && !proof->is_owners_key)
        add_sentence(&list, "that the participant chose that key: the governors may have set it");
    if (findings->key_imposed)
        add_sentence(&list, "that the participant itself signed: the governors set that key");
    if (findings->key_replaced && !is_confirmed(report))
        add_sentence(&list,
                     "that it was signed before the key was replaced: whoever has the old key can "
                     "still sign old versions");
    add_sentence(&list, proof->present
                            ? "that this is the latest version, or that the document is true"
                            : "that the key is absent from earlier or later versions");
    return list;
}

static struct sentences collect_warnings(const struct fc_proof_report *report,
                                         const struct findings *findings)
{
    struct sentences list = {};
    if (report->proof->present && report->proof->entry.status != FC_STATUS_ACTIVE)
        add_sentence(&list, "the entry was not active in this version: see its status");
    if (findings->takedown)
        add_sentence(&list, "the governors have taken this entry down");
    if (findings->key_imposed || report->has_imposed_keys)
        add_sentence(&list, "the participant is marked: keys set by the governors");
    if (findings->key_replaced)
        add_sentence(&list, "the key that signed it has been replaced since");
    if (findings->frozen)
        add_sentence(&list, "the participant has been revoked (frozen) since");
    if (findings->expired)
        add_sentence(&list, "the participant's certificate has expired");
    if (findings->disputed)
        add_sentence(
            &list, "governance is disputed, but this participant stays under every rival charter");
    if (report->own_head == FC_HEAD_NOT_HELD)
        add_sentence(&list, "this node does not hold that version; it keeps only recent ones");
    if (report->proof->ignored_receipts > 0)
        add_sentence(&list,
                     "a receipt was ignored: it is for another version, by the participant itself, "
                     "or repeated");
    return list;
}

/* -- text -------------------------------------------------------------------------------------- */

static void print_member(const char *label, struct fc_span name, struct fc_span country)
{
    printf("  %-15s", label);
    fc_terminal_put(stdout, name, FC_TEXT_BYTES_MAX, false);
    printf(" (");
    fc_terminal_put(stdout, country, 2, false);
    printf(")");
}

static void print_receipts(const struct fc_proof_report *report)
{
    char time[FC_DATE_TEXT_BYTES];
    const struct fc_proof *proof = report->proof;
    for (uint32_t i = 0; i < proof->receipt_count; i++) {
        const struct fc_receipt receipt = named_receipt(report, i);
        const enum fc_receipt_validity validity = fc_receipt_validity(report->ledger, &receipt);
        print_member(validity == FC_RECEIPT_VALID ? "seen by" : "not counted", receipt.name,
                     receipt.country);
        printf(" at %s\n  %-15sid %s%s\n", fc_date_text(receipt.time_ms, time), "",
               fc_hex_of(&receipt.witness), report->demanded[i] ? ", as demanded" : "");
        if (validity != FC_RECEIPT_VALID)
            printf("  %-15s%s\n", "", receipt_problems[validity].text);
    }
    if (proof->receipt_count == 0)
        printf("  seen by        no other member: the proof has no receipts\n");
    if (proof->receipt_count == 0 && proof->checkpoint_ms)
        printf("  checkpoint     %s; it dates the charter, and does not confirm this entry\n",
               fc_date_text(proof->checkpoint_ms, time));
}

static void print_governance(const struct fc_proof_report *report)
{
    char time[FC_DATE_TEXT_BYTES], age[FC_CLOCK_TEXT_BYTES];
    const uint64_t now_ms = fc_clock_wall_ms();
    if (!report->ledger) {
        printf("  governance     not checked\n");
        return;
    }
    printf("  governance     valid under charter version %" PRIu64 ", according to ",
           fc_ledger_charter(report->ledger, nullptr)->charter.version);
    if (!report->records)
        printf("this node's records\n");
    else if (report->records_ms == 0)
        printf("records that carry no date\n");
    else
        printf("records whose newest checkpoint is of %s (%s ago)\n",
               fc_date_text(report->records_ms, time),
               fc_clock_age(now_ms > report->records_ms ? now_ms - report->records_ms : 0, age));
}

static void print_list(const char *heading, const struct sentences *list)
{
    printf("\n%s\n", heading);
    for (size_t i = 0; i < list->count; i++)
        printf("  - %s\n", list->items[i]);
}

static void print_text(struct fc_cli *cli, const struct fc_proof_report *report,
                       const struct findings *findings)
{
    const struct fc_proof *proof = report->proof;
    char version[FC_VERSION_TEXT_BYTES], time[FC_DATE_TEXT_BYTES];
    printf("%s%s%s  ", fc_cli_green(cli), proof->present ? "proven" : "proven absent",
           fc_cli_plain(cli));
    fc_terminal_put(stdout, proof->key, FC_KEY_BYTES_MAX, false);
    printf("\n");

    const struct sentences warnings = collect_warnings(report, findings);
    for (size_t i = 0; i < warnings.count; i++)
        printf("  %swarning%s        %s\n", fc_cli_red(cli), fc_cli_plain(cli), warnings.items[i]);

    print_member("feed of", proof->name, proof->country);
    printf("\n  %-15sid %s\n", "", fc_hex_of(&proof->participant));
    printf("  version        %s, signed %s by the signer's own clock\n",
           fc_version_text(proof->version, version), fc_date_text(proof->time_ms, time));
    if (proof->present) {
        const char *status = fc_status_name(proof->entry.status);
        printf("  status         %s, written in version %s\n", status ? status : "?",
               fc_version_text(proof->entry.version, version));
        printf("  document       %s\n",
               proof->has_content ? "included, and matches" : "not included");
    }

    printf("  charter        ");
    fc_terminal_put(stdout, proof->charter_name, FC_TEXT_BYTES_MAX, false);
    printf(", version %" PRIu64 "; certificate signed by %u %s\n", proof->charter_version,
           proof->certificate_signatures,
           proof->certificate_signatures == 1 ? "governor" : "governors");
    print_receipts(report);
    print_governance(report);

    const struct sentences shown = what_it_shows(report);
    const struct sentences unshown = what_it_does_not_show(report, findings);
    print_list("The proof shows that", &shown);
    print_list("It does not show", &unshown);
}

/* -- JSON -------------------------------------------------------------------------------------- */

static void put_list(struct fc_json *json, const char *name, struct sentences list)
{
    fc_json_array(json, name);
    for (size_t i = 0; i < list.count; i++)
        fc_json_text(json, nullptr, list.items[i]);
    fc_json_end(json);
}

static void put_receipts(struct fc_json *json, const struct fc_proof_report *report)
{
    fc_json_array(json, "receipts");
    for (uint32_t i = 0; i < report->proof->receipt_count; i++) {
        const struct fc_receipt receipt = named_receipt(report, i);
        const enum fc_receipt_validity validity = fc_receipt_validity(report->ledger, &receipt);
        fc_json_object(json, nullptr);
        fc_json_hash(json, "witness", &receipt.witness);
        fc_json_span(json, "name", receipt.name);
        fc_json_span(json, "country", receipt.country);
        fc_json_time(json, "seen", receipt.time_ms);
        fc_json_bool(json, "counts", validity == FC_RECEIPT_VALID);
        fc_json_text(json, "problem", receipt_problems[validity].name);
        fc_json_bool(json, "demanded", report->demanded[i]);
        fc_json_end(json);
    }
    fc_json_end(json);
}

static void put_governance(struct fc_json *json, const struct fc_proof_report *report,
                           const struct findings *findings)
{
    if (!report->ledger) {
        fc_json_null(json, "governance");
        return;
    }
    fc_json_object(json, "governance");
    fc_json_uint(json, "charter_version",
                 fc_ledger_charter(report->ledger, nullptr)->charter.version);
    fc_json_time(json, "records_date", report->records_ms);
    fc_json_bool(json, "taken_down", findings->takedown != nullptr);
    fc_json_bool(json, "imposed_keys", findings->key_imposed || report->has_imposed_keys);
    fc_json_bool(json, "signed_with_imposed_key", findings->key_imposed);
    fc_json_bool(json, "key_replaced", findings->key_replaced);
    fc_json_bool(json, "frozen", findings->frozen);
    fc_json_bool(json, "expired", findings->expired);
    fc_json_bool(json, "disputed", findings->disputed);
    fc_json_bool(json, "held_here", report->own_head == FC_HEAD_SAME);
    fc_json_end(json);
}

static enum fc_exit print_json(struct fc_cli *cli, const struct fc_proof_report *report,
                               const struct findings *findings)
{
    const struct fc_proof *proof = report->proof;
    char version[FC_VERSION_TEXT_BYTES];
    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    fc_json_bool(json, "valid", true);
    fc_json_bool(json, "present", proof->present);
    fc_json_span(json, "key", proof->key);
    fc_json_hash(json, "participant", &proof->participant);
    fc_json_span(json, "name", proof->name);
    fc_json_span(json, "country", proof->country);
    fc_json_span(json, "url", proof->url);
    fc_json_text(json, "version", fc_version_text(proof->version, version));
    fc_json_time(json, "signed", proof->time_ms);
    if (proof->present) {
        fc_json_text(json, "status", fc_status_name(proof->entry.status));
        fc_json_text(json, "put_in", fc_version_text(proof->entry.version, version));
        fc_json_span(json, "media_type", proof->entry.media_type);
    }
    fc_json_uint(json, "charter_version", proof->charter_version);
    fc_json_span(json, "charter", proof->charter_name);
    fc_json_uint(json, "governors", proof->certificate_signatures);
    fc_json_time(json, "checkpoint", proof->checkpoint_ms);
    fc_json_hash(json, "federation", &report->federation);
    fc_json_hash(json, "head", &proof->head_hash);
    put_receipts(json, report);
    put_governance(json, report, findings);
    put_list(json, "warnings", collect_warnings(report, findings));
    put_list(json, "shows", what_it_shows(report));
    put_list(json, "does_not_show", what_it_does_not_show(report, findings));
    if (proof->has_content)
        fc_json_embed(json, "document", proof->content);
    fc_json_end(json);
    return fc_cli_print_json(cli, json);
}

enum fc_exit fc_proof_report_print(struct fc_cli *cli, const struct fc_proof_report *report)
{
    const struct findings findings = collect_findings(report);
    if (cli->json)
        return print_json(cli, report, &findings);
    print_text(cli, report, &findings);
    return FC_EXIT_OK;
}
