/* `fedcat review`: collects the pending items, lets a governor choose among them, signs the chosen
 * ones, and submits those that then have enough signatures. The rest are saved for the other
 * governors. */
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "node/cmd/review/internal.h"
#include "node/control/cli/mistyped_option.h"
#include "node/control/cli/passphrase.h"
#include "node/control/cli/prompt.h"
#include "node/control/render/record_text.h"
#include "node/governance/entry_preview.h"
#include "node/governance/member_client.h"
#include "node/governance/own_keys.h"
#include "node/governance/record_summary.h"
#include "node/governance/review_outcome.h"
#include "node/governance/review_queue.h"
#include "node/governance/signed_decisions.h"
#include "node/governance/signing.h"
#include "node/os/terminal.h"
#include "node/state/pending/contacts.h"
#include "node/state/pending/outbox.h"
#include "store/core/ledger/imposed.h"
#include "store/core/ledger/lapse.h"
#include "store/core/ledger/preview.h"
#include "store/core/proof/proof.h"
#include "store/core/record/rule.h"

enum { ONLY_MAX = 256, ID_DIGITS = 8, MEMBERS_MAX = 32 };
static const struct fc_admission default_terms = FC_ADMISSION_DEFAULT;

struct input {
    struct fc_governance_input common; /* its keys, records and output file */
    struct fc_admission terms;
    /* `members` holds the URLs of --send. */
    const char *only[ONLY_MAX], *dismiss[ONLY_MAX], *drop[ONLY_MAX], *members[MEMBERS_MAX];
    uint32_t only_count, dismiss_count, drop_count, member_count;
    const char *hash, *decline;
    bool yes;
    char **paths;
    int path_count;
};

static const struct fc_option options[] = {
    {"key", 'k', "KEY",
     "Sign with this key: a file, or a name in keys/ (may be repeated; default: the governor key "
     "in keys/)",
     FC_TEXTS(common.keys, common.key_count)},
    {"yes", 'y', NULL,
     "Sign everything pending without prompting, not only FILE; skips readmissions and possible "
     "duplicates",
     FC_FLAG(yes)},
    {"only", 0, "ID", "Sign only the item with this id prefix (may be repeated)",
     FC_TEXTS(only, only_count)},
    {"hash", 0, "HASH",
     "Sign only the record with exactly this hash, which --json shows as record.hash",
     FC_TEXT(hash)},
    {"decline", 0, "REASON",
     "Decline the items of --only or --hash instead; the applicant and the other governors can "
     "read the reason",
     FC_TEXT(decline)},
    {"drop", 0, "ID", "Discard this item on this node only, and sign nothing (may be repeated)",
     FC_TEXTS(drop, drop_count)},
    {"dismiss", 0, "ID",
     "Stop offering the lapsed decision with this id prefix, or with \"unverified\" all that no "
     "current governor signed (may be repeated)",
     FC_TEXTS(dismiss, dismiss_count)},
    {"records", 0, "FILE",
     "Validate against the records in FILE (charters first) instead of this node's",
     FC_TEXT(common.records)},
    {"out", 'o', "FILE",
     "Output file for records that need more signatures (default: to-sign.fcr in the node's "
     "directory)",
     FC_TEXT(common.out)},
    {"send", 's', "URL",
     "Send the signed records to the node at this URL now; its governors find those that need more "
     "signatures with fedcat review (may be repeated, or several URLs)",
     FC_TEXTS(members, member_count)},
    FC_ADMISSION_OPTIONS,
    FC_ARGUMENTS(paths, path_count, NULL),
    {0}};

static void check(struct argp_state *state)
{
    struct input *input = state->input;
    int files = 0;
    /* After --send, arguments that are URLs are further recipients, not files. */
    for (int i = 0; i < input->path_count; i++)
        if (input->member_count == 0 || !fc_member_is_url(input->paths[i]))
            input->paths[files++] = input->paths[i];
        else if (input->member_count < MEMBERS_MAX)
            input->members[input->member_count++] = input->paths[i];
        else
            argp_error(state, "--send takes at most %d URLs", MEMBERS_MAX);
    input->path_count = files;

    if (input->hash && (input->only_count > 0 || input->yes))
        argp_error(state, "--hash cannot be combined with --only or --yes");
    if (input->decline && (input->common.records || (!input->hash && input->only_count == 0)))
        argp_error(state, "--decline requires a node, and --only ID or --hash HASH");
    if (input->decline && !fc_text_valid(fc_span_str(input->decline), 1, FC_TEXT_BYTES_MAX))
        argp_error(state, "--decline takes one line of at most %d bytes", FC_TEXT_BYTES_MAX);
    if (input->terms.spent && files == 0)
        argp_error(state, "--restart-after requires FILE, the participant's application");
    if (input->drop_count > 0 && (files > 0 || input->yes || input->only_count > 0 || input->hash))
        argp_error(state, "--drop cannot be combined with FILE, --yes, --only or --hash");
    if (input->common.records && (!input->common.out || input->path_count == 0))
        argp_error(state, "--records requires FILE and --out, because no node is consulted");
}

/* -- choosing ---------------------------------------------------------------------------------- */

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

/* Prints the numbered list of items. */
static void review_print(const struct fc_cli *cli, const struct fc_review *review,
                         const struct fc_ledger *ledger)
{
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
        if (strcmp(item->what, "takedown") == 0)
            puts("    a new version of a blocked key: nodes of earlier releases still show it");
        if (item->readmits)
            puts("    READMISSION: it lifts a revocation; sign it only by its number or with "
                 "--only");
        fc_review_lapsed_print(item, ledger);
        fc_review_duplicates_print(item);
        fc_review_declines_print(cli, ledger, item);
        show_signers(item, ledger);
    }
    fflush(stdout);
}

static enum fc_exit choose_ids(struct fc_cli *cli, const struct input *input,
                               struct fc_review *review)
{
    for (uint32_t i = 0; i < input->only_count; i++) {
        size_t found = 0;
        for (size_t j = 0; j < review->count; j++) {
            if (fc_review_has_id(&review->items[j], input->only[i])) {
                review->items[j].chosen = true;
                found++;
            }
        }
        if (found != 1) {
            fc_cli_warn(cli, "--only %.64s: %s; nothing was signed", input->only[i],
                        found == 0 ? "no pending item has that id" : "the id prefix is ambiguous");
            return found == 0 ? FC_EXIT_MISSING : FC_EXIT_USAGE;
        }
    }
    return FC_EXIT_OK;
}

static enum fc_exit choose_hash(struct fc_cli *cli, const char *text, struct fc_review *review)
{
    struct fc_hash hash;
    if (fc_cli_hash(text, &hash) != FC_OK) {
        fc_cli_warn(cli, "invalid --hash: expected 64 hexadecimal digits");
        return FC_EXIT_USAGE;
    }
    for (size_t i = 0; i < review->count; i++) {
        if (fc_hash_eq(&review->items[i].parsed.hash, &hash)) {
            review->items[i].chosen = true;
            return FC_EXIT_OK;
        }
    }
    fc_cli_warn(cli, "--hash %s: no pending record has that hash; nothing was signed", text);
    return FC_EXIT_MISSING;
}

/* Marks the participant's certificates that are newer than the revocation, which covers those up to
 * its number `g`. */
static void mark_certificates_after(struct fc_review *review,
                                    const struct fc_revocation *revocation)
{
    for (size_t i = 0; i < review->count; i++) {
        struct fc_review_item *item = &review->items[i];
        struct fc_certificate certificate;
        if (item->parsed.type == FC_RECORD_CERTIFICATE &&
            fc_certificate_parse(&item->parsed, &certificate) == FC_OK &&
            fc_hash_eq(&certificate.participant, &revocation->participant) &&
            certificate.g > revocation->g)
            item->readmits = true;
    }
}

/* Marks the certificates that lift a revocation, be it in force or in this review. */
static void review_find_readmissions(struct fc_review *review, const struct fc_ledger *ledger)
{
    for (size_t i = 0; i < review->count; i++) {
        struct fc_review_item *item = &review->items[i];
        struct fc_revocation revocation;
        if (item->parsed.type == FC_RECORD_REVOCATION &&
            fc_revocation_parse(&item->parsed, &revocation) == FC_OK)
            mark_certificates_after(review, &revocation);
        else if (fc_ledger_effect(ledger, &item->parsed) == FC_DECISION_READMITS)
            item->readmits = true;
    }
}

/* Deselects the readmissions after "all" was chosen, and says how to sign each. */
static void review_skip_readmissions(const struct fc_cli *cli, struct fc_review *review)
{
    for (size_t i = 0; i < review->count; i++) {
        struct fc_review_item *item = &review->items[i];
        const bool was_passed_complete = item->named && item->came_complete;
        const bool would_proceed = item->chosen || item->tally.have >= item->tally.need;
        if (!item->readmits || was_passed_complete || !would_proceed)
            continue;

        item->chosen = false;
        review->skipped = true;
        const char *hex = fc_hex_of(&item->stable_id);
        fc_cli_warn(cli,
                    "%.8s was skipped: it is a readmission, which lifts a revocation. To readmit, "
                    "use --only %.8s; otherwise run fedcat review --drop %.8s",
                    hex, hex, hex);
    }
}

static void choose_all(const struct fc_cli *cli, struct fc_review *review)
{
    for (size_t i = 0; i < review->count; i++)
        review->items[i].chosen = !review->items[i].signed_here && !review->items[i].unverified;
    fc_review_skip_declined(cli, review);
    review_skip_readmissions(cli, review);
    fc_review_skip_duplicates(cli, review);
}

/* Parses "all", "none" or "1 3 4"; returns false for anything else. */
static bool choose_numbers(const struct fc_cli *cli, struct fc_review *review, const char *text)
{
    if (strcmp(text, "all") == 0)
        choose_all(cli, review);
    if (strcmp(text, "all") == 0 || strcmp(text, "none") == 0)
        return true;
    for (size_t i = 0; i < review->count; i++)
        review->items[i].chosen = false;
    while (*text) {
        char *end = NULL;
        unsigned long number = strtoul(text, &end, 10);
        if (end == text || number == 0 || number > review->count - review->part_count)
            return false;
        review->items[number - 1].chosen = true;
        text = end + strspn(end, " ,");
    }
    return true;
}

static enum fc_exit prompt_for_choice(struct fc_cli *cli, struct fc_review *review)
{
    static const struct fc_question which = {
        "--yes", "\nSign which? all, none, or numbers such as 1 3", "none", NULL};
    struct fc_ask ask;
    fc_ask_begin(&ask, cli);
    bool understood = !ask.terminal;
    while (!understood && ask.status == FC_EXIT_OK) {
        const char *text = NULL;
        fc_ask_text(&ask, &which, &text);
        understood = text && choose_numbers(cli, review, text);
    }
    if (!ask.terminal)
        fc_cli_note(cli, "\nTo sign, use --yes for all items or --only ID");
    enum fc_exit status = ask.status;
    fc_ask_finish(&ask);
    return status;
}

/* Returns whether a chosen section of the rules was skipped because it does not load. */
static bool skip_unloadable(const struct fc_cli *cli, struct fc_review *review)
{
    bool skipped = false;
    for (size_t i = 0; i < review->count; i++) {
        struct fc_review_item *item = &review->items[i];
        if (item->chosen && !fc_entry_preview_allows(cli, &item->parsed)) {
            item->chosen = false;
            skipped = true;
        }
    }
    return skipped;
}

/* -- signing ----------------------------------------------------------------------------------- */

/* Leaves the item unchanged on failure. */
static enum fc_exit sign_item(struct fc_cli *cli, const struct fc_signing *signing,
                              struct fc_review_item *item)
{
    struct fc_buf record = {0};
    struct fc_record parsed;
    enum fc_exit status = fc_signing_add(cli, signing, &item->parsed, &record);
    enum fc_err err = status == FC_EXIT_OK ? fc_record_parse(fc_buf_span(&record), &parsed) : FC_OK;
    if (err != FC_OK)
        status = fc_cli_fail(cli, err, "signing");
    if (status != FC_EXIT_OK) {
        fc_buf_finish(&record);
        return status;
    }
    fc_buf_finish(&item->record);
    item->record = record;
    item->parsed = parsed;
    return FC_EXIT_OK;
}

/* Signs the chosen decisions, and then the chosen charters, which must carry those decisions
 * over. */
static enum fc_exit sign_chosen(struct fc_cli *cli, const struct fc_own_keys *own,
                                const struct fc_rotation_guard *guard, struct fc_review *review,
                                bool *refused)
{
    const struct fc_ledger *ledger = guard->ledger;
    struct fc_signing signing;
    enum fc_exit status = fc_signing_open(cli, own->names, own->count, own->choice, &signing);
    bool warned = false, signed_decision = false; /* warn once, not for every item */
    for (size_t i = 0; i < review->count && status == FC_EXIT_OK; i++) {
        struct fc_review_item *item = &review->items[i];
        if (!item->chosen)
            continue;
        if (!warned)
            fc_signing_warn(cli, &signing, &item->parsed, ledger);
        warned = true;
        if (item->parsed.type == FC_RECORD_CHARTER)
            continue;
        if (!signed_decision)
            fc_rotation_warn_pending(cli, ledger, &signing, &item->parsed);
        signed_decision = true;
        status = sign_item(cli, &signing, item);
        fc_buf_append(&signing.decisions, item->record.data, item->record.len);
    }

    if (status == FC_EXIT_OK)
        status = fc_review_sign_charters(cli, guard, &signing, review, refused);
    if (status == FC_EXIT_OK && signed_decision)
        fc_signed_decisions_add(cli, &signing, ledger, fc_buf_span(&signing.decisions));
    fc_signing_close(&signing);
    fc_review_count(review, ledger, own->keys, own->count);
    return status;
}

/* -- the command ------------------------------------------------------------------------------- */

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
        if (item->readmits)
            action = "readmit";
        else
            action = certificate.g > 1 ? "renew" : "admit";
        put_participant(json, ledger, &certificate.participant);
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
    fc_json_object(json, NULL);
    fc_json_hash(json, "id", &item->id);
    fc_json_text(json, "what", item->what);
    fc_json_uint(json, "signatures", item->tally.have);
    fc_json_uint(json, "needed", item->tally.need);
    fc_json_bool(json, "signed", item->chosen);
    fc_json_bool(json, "complete", fc_tally_complete(&item->tally));
    fc_json_bool(json, "unverified", item->unverified);
    fc_json_bool(json, "readmission", item->readmits);
    if (item->part_count > 0)
        fc_json_uint(json, "parts", item->part_count);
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
    struct fc_contact contact;
    if (fc_contact_read(&cli->home, &item->parsed, &contact)) {
        fc_json_object(json, "contact");
        fc_contact_json(json, &contact);
        fc_json_span(json, "operator", operator_of(ledger, &contact.node));
        fc_json_end(json);
    }
    fc_json_end(json);
}

/* Prints all that a governor must know of each item; the review page is drawn from this. `file`
 * holds the records that need more signatures, and is NULL if none was written. */
static enum fc_exit review_print_json(struct fc_cli *cli, const struct fc_review *review,
                                      const struct fc_ledger *ledger, const char *file)
{
    struct fc_json *json = fc_json_create();
    fc_json_object(json, NULL);
    fc_json_array(json, "items");
    for (size_t i = 0; i < review->count - review->part_count; i++)
        put_item(cli, json, ledger, &review->items[i]);
    fc_json_end(json);
    fc_json_text(json, "file", file);
    fc_json_end(json);
    return fc_cli_print_json(cli, json);
}

/* Submits the complete records, saves the others at `path`, and sends them to the URLs of
 * --send. */
static enum fc_exit save_and_submit(struct fc_cli *cli, const struct input *input, const char *path,
                                    const struct fc_ledger *ledger, const struct fc_review *review)
{
    size_t kept = 0, complete = 0, written = 0;
    /* Write the file first, so that no signature is lost if the node rejects a record. */
    enum fc_exit status =
        fc_outcome_keep(cli, path, true, input->common.records ? ledger : NULL, review, &written);
    kept = written;
    if (status == FC_EXIT_OK && !input->common.records)
        status = fc_outcome_hand_in(cli, review, &complete);
    if (status == FC_EXIT_OK && !input->common.records) {
        fc_outcome_drop(cli, review);
        status = fc_outcome_keep(cli, path, false, NULL, review, &kept);
        if (status == FC_EXIT_OK && kept == 0 && written > 0)
            unlink(path);
        fc_contacts_prune(&cli->home, ledger);
    }
    if (status == FC_EXIT_OK && complete > 0)
        status = fc_outcome_report(cli, ledger, review, complete);

    bool saved = status == FC_EXIT_OK;
    for (uint32_t i = 0; i < input->member_count && saved; i++) {
        enum fc_exit sent = fc_outcome_send(cli, input->members[i], !input->common.records, review);
        status = status == FC_EXIT_OK ? sent : status;
    }

    if (status != FC_EXIT_OK)
        return status;
    if (cli->json)
        return review_print_json(cli, review, ledger, kept > 0 ? path : NULL);
    if (kept == 0 || input->member_count > 0)
        return status;
    if (input->common.records)
        printf("%zu written to %s: send it to a node's operator, who runs fedcat review on it\n",
               kept, path);
    else if (!input->common.out && fc_outbox_forwards(&cli->home))
        printf("%zu need more signatures: the running node forwards them to the other governors; "
               "see fedcat status\n",
               kept);
    else
        printf("%zu need more signatures: send %s to another governor to pass to fedcat review, or "
               "use --send with a governor's node\n",
               kept, path);
    return status;
}

/* Collects the items of the FILE arguments and, on a node, those saved at `path` and all others
 * that are pending. If there are FILE arguments, the given terms apply only to them. */
static enum fc_exit collect_items(struct fc_cli *cli, const struct input *input, const char *path,
                                  const struct fc_ledger *ledger, struct fc_review *review)
{
    enum fc_exit status = FC_EXIT_OK;
    review->naming = true;
    review->terms = input->terms;
    for (int i = 0; i < input->path_count && status == FC_EXIT_OK; i++) {
        status = fc_review_file(cli, input->paths[i], ledger, review);
        if (status == FC_EXIT_MISSING)
            fc_cli_fail(cli, FC_E_MISSING, "%s", input->paths[i]);
    }

    review->naming = false;
    review->terms = input->path_count > 0 ? default_terms : input->terms;
    for (size_t i = 0; i < review->count; i++)
        review->items[i].named = true;
    if (status != FC_EXIT_OK || input->common.records)
        return status;

    size_t named = review->count;
    status = fc_review_file(cli, path, ledger, review);
    for (size_t i = named; i < review->count; i++)
        review->items[i].saved = strcmp(review->items[i].what, "signature") == 0;
    if (status == FC_EXIT_OK || status == FC_EXIT_MISSING)
        status = fc_review_applications(cli, ledger, review);
    if (status == FC_EXIT_OK)
        status = fc_review_drafts(cli, ledger, review);
    if (status == FC_EXIT_OK)
        status = fc_review_blocked(cli, ledger, review);
    return status == FC_EXIT_OK ? fc_review_ending(cli, ledger, review) : status;
}

static bool has_incomplete_item(const struct fc_review *review)
{
    for (size_t i = 0; i < review->count; i++)
        if (!fc_tally_complete(&review->items[i].tally))
            return true;
    return false;
}

static enum fc_exit choose(struct fc_cli *cli, const struct input *input,
                           const struct fc_own_keys *own, struct fc_review *review)
{
    if (own->count == 0 && (input->yes || input->only_count > 0 || input->hash)) {
        fc_cli_warn(cli, "no governor key found: specify yours with --key");
        return FC_EXIT_USAGE;
    }
    if (input->hash)
        return choose_hash(cli, input->hash, review);
    if (input->only_count > 0)
        return choose_ids(cli, input, review);
    if (input->yes)
        choose_all(cli, review);
    else if (own->count > 0 && review->count > 0 && !cli->json)
        return prompt_for_choice(cli, review);
    else if (has_incomplete_item(review) && !cli->json)
        fc_cli_note(cli, "\nTo sign, specify your governor key with --key");
    return FC_EXIT_OK;
}

/* Refuses a choice that includes an item to which the given terms were not applied. */
static enum fc_exit check_terms(const struct fc_cli *cli, const struct input *input,
                                const struct fc_review *review)
{
    const bool given = memcmp(&input->terms, &default_terms, sizeof default_terms) != 0;
    if (given && review->count == 0 && input->path_count == 0)
        fc_cli_warn(cli,
                    "new terms need an application: the member sends one with fedcat join URL");
    for (size_t i = 0; given && i < review->count; i++) {
        const struct fc_review_item *item = &review->items[i];
        bool drafted = fc_is_one_of(item->what, (const char *[]){"application", "renewal", NULL});
        if (!item->chosen || (drafted && (item->named || input->path_count == 0)))
            continue;
        fc_cli_warn(
            cli,
            "nothing was signed: --days, --quota-* and --restart-after do not apply to %.8s, "
            "which is %s. Choose the application by its number or with --only ID",
            fc_hex_of(&item->stable_id), drafted ? "not in FILE" : "already written");
        return FC_EXIT_USAGE;
    }
    return FC_EXIT_OK;
}

/* Whether a signature by one of the keys would count. Under a charter that the ledger lacks, any
 * key may. */
static bool would_count(const struct fc_own_keys *own, const struct fc_ledger *ledger,
                        const struct fc_record *record)
{
    struct fc_charter next;
    bool is_charter = record->type == FC_RECORD_CHARTER && fc_charter_parse(record, &next) == FC_OK;
    const struct fc_held *held =
        is_charter ? fc_ledger_find(ledger, &next.previous) : fc_ledger_charter_of(ledger, record);
    bool counts = !held || held->record.type != FC_RECORD_CHARTER;
    for (uint32_t i = 0; i < own->count && !counts; i++)
        counts = fc_proof_governs(&held->charter, &own->keys[i]) ||
                 (is_charter && fc_proof_governs(&next, &own->keys[i]));
    return counts;
}

/* Deselects what the keys cannot sign. Returns true if that leaves nothing of the choice. */
static bool skip_uncounted(const struct fc_cli *cli, const struct fc_own_keys *own,
                           const struct fc_ledger *ledger, struct fc_review *review)
{
    size_t skipped = 0, still_chosen = 0;
    for (size_t i = 0; i < review->count; i++) {
        struct fc_review_item *item = &review->items[i];
        if (item->chosen && !would_count(own, ledger, &item->parsed)) {
            item->chosen = false;
            if (!fc_tally_complete(&item->tally))
                skipped++;
        }
        if (item->chosen)
            still_chosen++;
    }
    if (skipped == 0)
        return false;
    fc_cli_warn(
        cli,
        "%zu not signed: %s is not a governor key in the charter, so its signature does not count",
        skipped, own->names[0]);
    review->skipped = true;
    return still_chosen == 0;
}

/* Warns and returns true if none of the keys is a current governor's, so that a retired governor's
 * script does not keep succeeding. */
static bool is_retired(const struct fc_cli *cli, const struct fc_own_keys *own,
                       const struct fc_ledger *ledger)
{
    for (uint32_t i = 0; i < own->count; i++)
        if (fc_proof_governs(&fc_ledger_charter(ledger, NULL)->charter, &own->keys[i]))
            return false;
    fc_cli_warn(cli, "%s is not a governor key in the charter: its signature does not count",
                own->names[0]);
    return true;
}

static enum fc_exit run_review(struct fc_cli *cli, const struct input *input, const char *path,
                               const struct fc_ledger *ledger, const struct fc_own_keys *own)
{
    struct fc_review review = {0};
    bool any_chosen = false, any_complete = false; /* a returned file may already be fully signed */
    bool must_forward = input->yes && input->path_count > 0 && !input->common.records;
    bool refused = false;
    struct fc_rotation_guard guard = {.ledger = ledger, .from_file = input->common.records != NULL};
    if (!input->common.records)
        fc_review_warn_unsubmitted(cli, ledger);
    enum fc_exit status = collect_items(cli, input, path, ledger, &review);
    if (status == FC_EXIT_OK)
        status = fc_review_lapsed(cli, ledger, !input->common.records, &review);
    fc_review_assign_ids(&review);
    if (status == FC_EXIT_OK)
        status = fc_review_dismiss(cli, input->dismiss, input->dismiss_count, &review);
    review_find_readmissions(&review, ledger);
    if (status == FC_EXIT_OK)
        status = fc_review_check_charters(cli, &guard, input->yes, &review, &refused);
    if (status == FC_EXIT_OK)
        status = fc_review_find_duplicates(cli, ledger, input->common.records, &review);
    fc_review_count(&review, ledger, own->keys, own->count);
    fc_review_keep_one_certificate(&review);
    fc_review_assign_ids(&review); /* fewer items may share an id now */
    fc_review_find_declined(cli, own, ledger, &review);
    fc_review_find_parts(cli, &review);

    if (status == FC_EXIT_OK && !cli->json)
        review_print(cli, &review, ledger);
    if (status == FC_EXIT_OK)
        status = choose(cli, input, own, &review);
    fc_review_choose_parts(&review);
    if (status == FC_EXIT_OK)
        status = check_terms(cli, input, &review);
    if (status == FC_EXIT_OK && (skip_uncounted(cli, own, ledger, &review) || review.named_void))
        refused = true;
    if (status == FC_EXIT_OK && input->decline)
        status = fc_review_decline(cli, own, ledger, input->decline, &review);
    if (status == FC_EXIT_OK && skip_unloadable(cli, &review))
        refused = true;

    for (size_t i = 0; i < review.count; i++) {
        any_chosen = any_chosen || review.items[i].chosen;
        any_complete = any_complete || fc_tally_complete(&review.items[i].tally);
    }
    if (status == FC_EXIT_OK && input->yes && !any_chosen && !any_complete && !refused)
        refused = is_retired(cli, own, ledger);
    if (status == FC_EXIT_OK && any_chosen)
        status = sign_chosen(cli, own, &guard, &review, &refused);
    if (status == FC_EXIT_OK &&
        (any_chosen || any_complete || must_forward || input->member_count > 0))
        status = save_and_submit(cli, input, path, ledger, &review);
    else if (status == FC_EXIT_OK && cli->json)
        status = review_print_json(cli, &review, ledger, NULL);

    if (status == FC_EXIT_OK && review.skipped && !refused)
        status = FC_EXIT_PARTLY;
    fc_review_finish(&review);
    return status == FC_EXIT_OK && refused ? FC_EXIT_REFUSED : status;
}

static enum fc_exit review_all(struct fc_cli *cli, struct input *input)
{
    const struct fc_governance_input *common = &input->common;
    struct fc_ledger *ledger = NULL;
    struct fc_own_keys own = {0};
    const int files = input->path_count;
    /* This may switch to the system-wide node. */
    enum fc_exit status = fc_governance_open(cli, common->records, &ledger);
    if (status == FC_EXIT_MISSING && files > 0 && !common->records)
        fc_cli_warn(cli, "without a node, add --records FILE (from fedcat records URL) and --out");
    char *path = common->out ? strdup(common->out) : fc_home_path(&cli->home, "to-sign.fcr");
    if (status == FC_EXIT_OK && !path)
        status = fc_cli_fail(cli, FC_E_NOMEM, "cannot start");

    if (status == FC_EXIT_OK && !common->records)
        status = fc_review_pass_on(cli, ledger, input->paths, &input->path_count);

    const bool all_files_submitted = files > 0 && input->path_count == 0;
    const bool wants_review = cli->json || input->yes || input->hash || input->only_count > 0 ||
                              input->member_count > 0 || input->dismiss_count > 0;
    const struct fc_held *charter = NULL;
    if (status == FC_EXIT_OK && (!all_files_submitted || wants_review))
        charter = fc_governance_charter(cli, ledger, &status);
    if (charter)
        status = fc_own_keys_find(cli, common->keys, common->key_count, &charter->charter, &own);
    if (charter && status == FC_EXIT_OK)
        status = run_review(cli, input, path, ledger, &own);

    fc_own_keys_finish(&own);
    free(path);
    fc_ledger_destroy(ledger);
    return status;
}

static enum fc_exit run(struct fc_cli *cli, int argc, char **argv)
{
    struct input input = {.terms = default_terms};
    struct fc_buf passphrase = {0};
    enum fc_exit status = fc_cli_parse(cli, argc, argv, &input);
    if (status == FC_EXIT_OK)
        status = fc_mistyped_option_check_paths(cli, input.paths, input.path_count);
    if (status != FC_EXIT_OK)
        return status;
    if (input.drop_count > 0)
        return fc_review_drop(cli, input.drop, input.drop_count);
    if (input.path_count == 1 && fc_review_is_founding(input.paths[0]))
        return fc_review_founding(cli, &input.common, input.paths[0], input.yes);
    fc_passphrase_keep(cli, &passphrase);
    status = review_all(cli, &input);
    fc_passphrase_forget(cli);
    return status;
}

const struct fc_command fc_command_review = {
    .name = "review",
    .args = "[FILE...]",
    .summary = "Review and sign applications and decisions",
    .help = "Shows applications received over HTTP, records that lack signatures, decisions that "
            "lapsed in a charter rotation and certificates "
            "that expire within 30 days, and signs all of them or those you choose. Records that "
            "then have enough signatures are submitted. The rest are collected in to-sign.fcr for "
            "another governor to review, and forwarded to the nodes in governance.forward_to or "
            "--send. FILE adds "
            "applications, certificates, revocations, takedowns or charters that someone sent you. "
            "A file that needs no governor's signature, such as a signed delta, is submitted at "
            "once. A founding file is signed in place, without a node.",
    .example = "fedcat review --key alice.key",
    .options = options,
    .check = check,
    .run = run,
};
