/* `fedcat review`: collects the pending items, lets a governor choose among them, signs the chosen
 * ones, and submits those that then have enough signatures. The rest are saved for the other
 * governors, in HOME/to-sign.fcr or --out (`path` below). With --records there is no node: only the
 * FILE arguments are reviewed, and everything goes to --out.
 *
 * An item (node/governance/review/review_queue.h) is one record to sign: a charter, or a
 * "decision", which is a certificate, revocation or takedown. Its `tally` counts its signatures,
 * and it is "complete" when it has enough. It is `named` if it came from a FILE argument. The
 * "terms" are the validity and quotas of new certificates, as set by --days and the like. */
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "node/cmd/review/internal.h"
#include "node/cmd/review/review_output.h"
#include "node/cmd/review/review_overtaken.h"
#include "node/cmd/review/review_readmissions.h"
#include "node/control/cli/mistyped_option.h"
#include "node/control/cli/passphrase.h"
#include "node/control/cli/prompt.h"
#include "node/governance/entry_preview.h"
#include "node/governance/member_client.h"
#include "node/governance/own_keys.h"
#include "node/governance/review/review_outcome.h"
#include "node/governance/review/review_queue.h"
#include "node/governance/signed_decisions.h"
#include "node/governance/signing.h"
#include "node/state/pending/contacts.h"
#include "node/state/pending/outbox.h"
#include "store/core/ledger/decisions/lapse.h"
#include "store/core/proof/proof.h"

enum { IDS_MAX = 256, SEND_URLS_MAX = 32 };
static const struct fc_admission default_terms = FC_ADMISSION_DEFAULT;

struct input {
    struct fc_governance_input common; /* its keys, records and output file */
    struct fc_admission terms;
    /* The values of --only, --dismiss, --drop and --send. */
    const char *only[IDS_MAX], *dismiss[IDS_MAX], *drop[IDS_MAX], *send_urls[SEND_URLS_MAX];
    uint32_t only_count, dismiss_count, drop_count, send_count;
    const char *hash, *decline; /* --hash, and the reason given with --decline */
    const char *continuing;     /* the old federation's home or backup */
    bool yes;
    char **paths; /* the FILE arguments */
    int path_count;
    bool has_files; /* also after those that needed no signature have left `paths` */
};

static const struct fc_option options[] = {
    {"key", 'k', "KEY",
     "Sign with this key: a file, or a name in keys/ (may be repeated; default: the governor key "
     "in keys/)",
     FC_TEXTS(common.keys, common.key_count)},
    {"yes", 'y', nullptr,
     "Sign what is in FILE, or without FILE all that is pending, and do not ask. Items that need "
     "a closer look, such as readmissions, possible duplicates and declined items, are skipped",
     FC_FLAG(yes)},
    {"only", 0, "ID", "Sign only the item with this id prefix (may be repeated)",
     FC_TEXTS(only, only_count)},
    {"hash", 0, "HASH",
     "Sign only the record with exactly this hash, which --json shows as record.hash",
     FC_TEXT(hash)},
    {"continuing", 0, "OLD-HOME",
     "Sign only the applications of members who move here with unchanged details. OLD-HOME "
     "is a node's directory or a backup from their old federation",
     FC_TEXT(continuing)},
    {"decline", 0, "REASON",
     "Decline the items that --only or --hash selects, instead of signing them. The applicant and "
     "the other governors can read the reason",
     FC_TEXT(decline)},
    {"drop", 0, "ID", "Discard this item on this node only, and sign nothing (may be repeated)",
     FC_TEXTS(drop, drop_count)},
    {"dismiss", 0, "ID",
     "Stop showing the lapsed decision or outdated proposal with this id prefix. The word "
     "\"unverified\" dismisses all items that no current governor has signed (may be repeated)",
     FC_TEXTS(dismiss, dismiss_count)},
    {"records", 0, "FILE",
     "Validate against the records in FILE (charters first) instead of this node's",
     FC_TEXT(common.records)},
    {"out", 'o', "FILE",
     "Output file for records that need more signatures (default: to-sign.fcr in the node's "
     "directory)",
     FC_TEXT(common.out)},
    {"send", 's', "URL",
     "Send the signed records to the node at this URL now. Governors who run fedcat review there "
     "see the records that need more signatures (may be repeated, or list several URLs)",
     FC_TEXTS(send_urls, send_count)},
    FC_ADMISSION_OPTIONS,
    FC_ARGUMENTS(paths, path_count, nullptr),
    {0}};

static void check(struct argp_state *state)
{
    struct input *input = state->input;
    int files = 0;
    /* After --send, arguments that are URLs are further recipients, not files. */
    for (int i = 0; i < input->path_count; i++)
        if (input->send_count == 0 || !fc_member_is_url(input->paths[i]))
            input->paths[files++] = input->paths[i];
        else if (input->send_count < SEND_URLS_MAX)
            input->send_urls[input->send_count++] = input->paths[i];
        else
            argp_error(state, "--send takes at most %d URLs", SEND_URLS_MAX);
    input->path_count = files;
    input->has_files = files > 0;

    if (input->hash && (input->only_count > 0 || input->yes))
        argp_error(state, "--hash cannot be combined with --only or --yes");
    if (input->decline && (input->common.records || (!input->hash && input->only_count == 0)))
        argp_error(state, "--decline requires a node, and --only ID or --hash HASH");
    if (input->decline && !fc_text_valid(fc_span_str(input->decline), 1, FC_TEXT_BYTES_MAX))
        argp_error(state, "--decline takes one line of at most %d bytes", FC_TEXT_BYTES_MAX);
    if (input->terms.restart_after && files == 0)
        argp_error(state, "--restart-after requires FILE, the participant's application");
    if (input->drop_count > 0 && (files > 0 || input->yes || input->only_count > 0 || input->hash))
        argp_error(state, "--drop cannot be combined with FILE, --yes, --only or --hash");
    if (input->common.records && (!input->common.out || input->path_count == 0))
        argp_error(state, "--records requires FILE and --out, because no node is consulted");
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

/* Narrows what is signed in bulk. */
struct scope {
    bool only_pairs; /* moving members */
    bool only_named; /* the items of the FILE arguments */
};

/* Chooses every item in the scope, except those already signed with these keys and those that need
 * an explicit choice: lapsed decisions that no current governor signed (`unverified`), declined
 * items, readmissions, possible duplicates, overtaken proposals, records with extreme numbers,
 * renamings that would make copies a member's own, and moving members whose details differ. */
static void choose_all(const struct fc_cli *cli, const struct fc_ledger *ledger, struct scope scope,
                       struct fc_review *review)
{
    size_t others = 0;
    for (size_t i = 0; i < review->count; i++) {
        struct fc_review_item *item = &review->items[i];
        item->chosen = !item->signed_here && !item->unverified &&
                       (!scope.only_pairs || item->continuation.len > 0);
        if (item->chosen && scope.only_named && !item->named) {
            item->chosen = false;
            others++;
        }
    }
    if (others > 0)
        fc_cli_note(cli, "%zu not signed, because %s not in the file; see fedcat review", others,
                    others == 1 ? "it is" : "they are");
    fc_review_skip_renamings(cli, review);
    fc_review_skip_differing(cli, review);
    fc_review_skip_declined(cli, review);
    fc_review_skip_readmissions(cli, review);
    fc_review_skip_duplicates(cli, review);
    fc_review_skip_overtaken(cli, review);
    fc_review_skip_far_ahead(cli, ledger, review);
}

/* Parses "all", "none" or "1 3 4"; returns false for anything else. */
static bool choose_numbers(const struct fc_cli *cli, const struct fc_ledger *ledger,
                           struct fc_review *review, const char *text)
{
    /* An earlier answer that was not understood may have chosen some items. */
    for (size_t i = 0; i < review->count; i++)
        review->items[i].chosen = false;
    if (strcmp(text, "all") == 0)
        choose_all(cli, ledger, (struct scope){}, review);
    if (strcmp(text, "all") == 0 || strcmp(text, "none") == 0)
        return true;
    while (*text) {
        char *end = nullptr;
        unsigned long number = strtoul(text, &end, 10);
        /* The last `part_count` items are not listed, so they have no number (see
         * review_parts.c). */
        if (end == text || number == 0 || number > review->count - review->part_count)
            return false;
        review->items[number - 1].chosen = true;
        text = end + strspn(end, " ,");
    }
    return true;
}

static enum fc_exit prompt_for_choice(struct fc_cli *cli, const struct fc_ledger *ledger,
                                      struct fc_review *review)
{
    static const struct fc_question which = {
        "--yes", "\nSign which? all, none, or numbers such as 1 3", "none", nullptr};
    struct fc_ask ask;
    fc_ask_begin(&ask, cli);
    bool understood = !ask.terminal;
    while (!understood && ask.status == FC_EXIT_OK) {
        const char *text = nullptr;
        fc_ask_text(&ask, &which, &text);
        understood = text && choose_numbers(cli, ledger, review, text);
    }
    if (!ask.terminal)
        fc_cli_note(cli, "\nTo sign, use --yes for all items or --only ID");
    enum fc_exit status = ask.status;
    fc_ask_finish(&ask);
    return status;
}

/* Deselects each chosen item that would change the federation's rules, such as its shapes, if the
 * proposed data cannot be loaded. Returns whether any item was deselected. */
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

/* Replaces the item's record by a copy with the governor's signatures added. Leaves the item
 * unchanged on failure. */
static enum fc_exit sign_item(struct fc_cli *cli, const struct fc_signing *signing,
                              struct fc_review_item *item)
{
    struct fc_buf record = {};
    struct fc_record parsed;
    enum fc_exit status = fc_signing_add(cli, signing, &item->parsed, &record);
    enum fc_err err = FC_OK;
    if (status == FC_EXIT_OK)
        err = fc_record_parse(fc_buf_span(&record), &parsed);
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

/* Signs the chosen decisions first and the chosen charters second. A new charter must list every
 * decision that is to stay in force, so it can be checked only once the decisions are signed. Sets
 * `*refused` if a charter fails that check. */
static enum fc_exit sign_chosen(struct fc_cli *cli, const struct fc_own_keys *own_keys,
                                const struct fc_rotation_guard *guard, struct fc_review *review,
                                bool *refused)
{
    const struct fc_ledger *ledger = guard->ledger;
    struct fc_signing signing;
    enum fc_exit status =
        fc_signing_open(cli, own_keys->names, own_keys->count, own_keys->choice, &signing);
    /* Two warnings are given at most once: that a key is not a governor's, and that the charter is
     * about to be replaced. */
    bool warned = false, signed_decision = false;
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
    /* Remember for each key which decisions it has signed. */
    if (status == FC_EXIT_OK && signed_decision)
        fc_signed_decisions_add(cli, &signing, ledger, fc_buf_span(&signing.decisions));
    fc_signing_close(&signing);
    fc_review_count_signatures(review, ledger, own_keys->keys, own_keys->count);
    return status;
}

/* Submits the complete records and saves the others at `path`. Then sends the signed records to the
 * URLs of --send, and tells the user what to do next.
 *
 * On a node, the file is written twice. The first write includes the complete records, so that no
 * signature is lost if the node rejects one. The second follows the submission, and leaves them
 * out. With --records there is no node to submit to, so only the first write happens. */
static enum fc_exit save_and_submit(struct fc_cli *cli, const struct input *input, const char *path,
                                    const struct fc_ledger *ledger, const struct fc_review *review)
{
    size_t records_in_file = 0, submitted = 0, first_written = 0;
    enum fc_exit status = FC_EXIT_OK;
    if (!input->common.records)
        status = fc_outcome_keep_continuations(cli, review);
    /* `true` includes the complete records. With --records, the file's old contents are not part of
     * the review, so the ledger is passed to have them backed up. */
    if (status == FC_EXIT_OK)
        status = fc_outcome_save(cli, path, true, input->common.records ? ledger : nullptr, review,
                                 &first_written);
    records_in_file = first_written;
    if (status == FC_EXIT_OK && !input->common.records)
        status = fc_outcome_submit(cli, review, &submitted);
    if (status == FC_EXIT_OK && !input->common.records) {
        /* Remove the handled items from HOME/applications. Then rewrite the file without the
         * complete records, or delete it if nothing is left. */
        fc_outcome_remove_handled(cli, review);
        status = fc_outcome_save(cli, path, false, nullptr, review, &records_in_file);
        if (status == FC_EXIT_OK && records_in_file == 0 && first_written > 0)
            unlink(path);
        fc_contacts_prune(&cli->home, ledger);
    }
    if (status == FC_EXIT_OK && submitted > 0)
        status = fc_outcome_report(cli, ledger, review, submitted);

    bool saved = status == FC_EXIT_OK;
    for (uint32_t i = 0; i < input->send_count && saved; i++) {
        enum fc_exit sent =
            fc_outcome_send(cli, input->send_urls[i], !input->common.records, review);
        if (status == FC_EXIT_OK)
            status = sent;
    }

    if (status != FC_EXIT_OK)
        return status;
    if (cli->json)
        return fc_review_print_json(cli, review, ledger, records_in_file > 0 ? path : nullptr);
    if (records_in_file == 0 || input->send_count > 0)
        return status;
    if (input->common.records)
        printf("%zu written to %s: send it to a node's operator, who runs fedcat review on it\n",
               records_in_file, path);
    else if (!input->common.out && fc_outbox_forwards(&cli->home))
        printf("%zu need more signatures: the running node forwards them to the other governors; "
               "see fedcat status\n",
               records_in_file);
    else
        printf("%zu need more signatures: send %s to another governor to pass to fedcat review, or "
               "use --send with a governor's node\n",
               records_in_file, path);
    return status;
}

/* Collects the items of the FILE arguments and, on a node, those saved at `path` and all others
 * that are pending. If there are FILE arguments, the given terms apply only to them. */
static enum fc_exit collect_items(struct fc_cli *cli, const struct input *input, const char *path,
                                  const struct fc_ledger *ledger, struct fc_review *review)
{
    enum fc_exit status = FC_EXIT_OK;
    review->reading_named_files = true;
    review->terms = input->terms;
    for (int i = 0; i < input->path_count && status == FC_EXIT_OK; i++) {
        status = fc_review_add_file(cli, input->paths[i], ledger, review);
        if (status == FC_EXIT_MISSING)
            fc_cli_fail(cli, FC_E_MISSING, "%s", input->paths[i]);
    }

    review->reading_named_files = false;
    review->terms = input->path_count > 0 ? default_terms : input->terms;
    for (size_t i = 0; i < review->count; i++)
        review->items[i].named = true;
    if (status != FC_EXIT_OK || input->common.records)
        return status;

    size_t named = review->count;
    status = fc_review_add_file(cli, path, ledger, review);
    /* Items of the kind "signature" are existing records, not ones drafted by this run. Those from
     * the output file must stay in it. */
    for (size_t i = named; i < review->count; i++)
        review->items[i].saved = strcmp(review->items[i].kind, "signature") == 0;
    if (status == FC_EXIT_OK || status == FC_EXIT_MISSING)
        status = fc_review_add_applications(cli, ledger, review);
    if (status == FC_EXIT_OK)
        status = fc_review_add_drafts(cli, ledger, review);
    if (status != FC_EXIT_OK)
        return status;
    return fc_review_add_renewals(cli, ledger, review);
}

static bool has_incomplete_item(const struct fc_review *review)
{
    for (size_t i = 0; i < review->count; i++)
        if (!fc_tally_complete(&review->items[i].tally))
            return true;
    return false;
}

/* Marks items as `chosen`, according to --hash, --only or --yes, or else by prompting. */
static enum fc_exit choose(struct fc_cli *cli, const struct input *input,
                           const struct fc_ledger *ledger, const struct fc_own_keys *own_keys,
                           struct fc_review *review)
{
    if (own_keys->count == 0 && (input->yes || input->only_count > 0 || input->hash)) {
        fc_cli_warn(cli, "no governor key found: specify yours with --key");
        return FC_EXIT_USAGE;
    }
    if (input->hash)
        return choose_hash(cli, input->hash, review);
    if (input->only_count > 0)
        return choose_ids(cli, input, review);
    const struct scope scope = {input->continuing != nullptr, input->has_files};
    if (input->continuing && !input->yes && own_keys->count > 0) {
        choose_all(cli, ledger, scope, review);
        return fc_review_confirm_continuing(cli, review);
    }
    if (input->yes)
        choose_all(cli, ledger, scope, review);
    else if (own_keys->count > 0 && review->count > 0 && !cli->json)
        return prompt_for_choice(cli, ledger, review);
    else if (has_incomplete_item(review) && !cli->json)
        fc_cli_note(cli, "\nTo sign, specify your governor key with --key");
    return FC_EXIT_OK;
}

/* Fails if the user gave terms (--days, --quota-*, --restart-after) and chose an item that does not
 * have them. Terms apply only to the certificates that this run drafts, from an application or as a
 * renewal. If there are FILE arguments, they apply only to the applications in those files. */
static enum fc_exit check_terms(const struct fc_cli *cli, const struct input *input,
                                const struct fc_review *review)
{
    const bool has_terms = memcmp(&input->terms, &default_terms, sizeof default_terms) != 0;
    if (has_terms && review->count == 0 && input->path_count == 0)
        fc_cli_warn(cli,
                    "new terms need an application: the member sends one with fedcat join URL");
    for (size_t i = 0; has_terms && i < review->count; i++) {
        const struct fc_review_item *item = &review->items[i];
        bool takes_terms =
            fc_is_one_of(item->kind, (const char *[]){"application", "renewal", nullptr});
        if (!item->chosen || (takes_terms && (item->named || input->path_count == 0)))
            continue;
        if (item->continuation.len > 0) {
            fc_cli_warn(cli,
                        "nothing was signed: %.8s moves from another federation, and has signed "
                        "the charter's terms. Admit it with those, and give it others in a renewal",
                        fc_hex_of(&item->stable_id));
            return FC_EXIT_USAGE;
        }
        fc_cli_warn(
            cli,
            "nothing was signed: --days, --quota-* and --restart-after do not apply to %.8s, "
            "which is %s. Choose the application by its number or with --only ID",
            fc_hex_of(&item->stable_id), takes_terms ? "not in FILE" : "already written");
        return FC_EXIT_USAGE;
    }
    return FC_EXIT_OK;
}

/* Whether a signature by one of the keys would count. A decision is signed by the governors of the
 * charter that it names, and a new charter by both the previous governors and its own. If the
 * ledger lacks the charter to check against, any key may count. */
static bool would_count(const struct fc_own_keys *own_keys, const struct fc_ledger *ledger,
                        const struct fc_record *record)
{
    struct fc_charter next;
    bool is_charter = record->type == FC_RECORD_CHARTER && fc_charter_parse(record, &next) == FC_OK;
    const struct fc_held *signers_charter =
        is_charter ? fc_ledger_find(ledger, &next.previous) : fc_ledger_charter_of(ledger, record);
    bool counts = !signers_charter || signers_charter->record.type != FC_RECORD_CHARTER;
    for (uint32_t i = 0; i < own_keys->count && !counts; i++)
        counts = fc_proof_governs(&signers_charter->charter, &own_keys->keys[i]) ||
                 (is_charter && fc_proof_governs(&next, &own_keys->keys[i]));
    return counts;
}

/* Deselects the items on which a signature by these keys would not count, and warns if any of them
 * still needs signatures. Returns true if it warned and no item remains chosen. */
static bool skip_unsignable(const struct fc_cli *cli, const struct fc_own_keys *own_keys,
                            const struct fc_ledger *ledger, struct fc_review *review)
{
    size_t skipped = 0, still_chosen = 0;
    for (size_t i = 0; i < review->count; i++) {
        struct fc_review_item *item = &review->items[i];
        if (item->chosen && !would_count(own_keys, ledger, &item->parsed)) {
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
        skipped, own_keys->names[0]);
    review->skipped = true;
    return still_chosen == 0;
}

/* Warns and returns true if none of the keys is a current governor's, so that a retired governor's
 * script does not keep succeeding. */
static bool warn_if_retired(const struct fc_cli *cli, const struct fc_own_keys *own_keys,
                            const struct fc_ledger *ledger)
{
    for (uint32_t i = 0; i < own_keys->count; i++)
        if (fc_proof_governs(&fc_ledger_charter(ledger, nullptr)->charter, &own_keys->keys[i]))
            return false;
    fc_cli_warn(cli, "%s is not a governor key in the charter: its signature does not count",
                own_keys->names[0]);
    return true;
}

/* Runs one review: lists the items, lets the governor choose, signs, and passes on the results.
 *
 * A bad `status` stops the review. Two flags let the other items be signed, and only change the
 * exit status at the end. `refused` means that something that the governor asked for was not done,
 * and gives FC_EXIT_REFUSED. Otherwise `review.skipped`, which means that an item was left out,
 * gives FC_EXIT_PARTLY. A record in a FILE argument that cannot take effect counts as refused. */
static enum fc_exit run_review(struct fc_cli *cli, const struct input *input, const char *path,
                               const struct fc_ledger *ledger, const struct fc_own_keys *own_keys)
{
    struct fc_review review = {};
    bool any_chosen = false, any_complete = false; /* a returned file may already be fully signed */
    /* --yes FILE saves the records for the other governors, even if nothing is signed here. */
    bool must_forward = input->yes && input->path_count > 0 && !input->common.records;
    bool refused = false; /* the review goes on, but ends in FC_EXIT_REFUSED */
    /* The guard is the context for checking drafts of the next charter (see review_charters.c). */
    struct fc_rotation_guard guard = {.ledger = ledger,
                                      .from_file = input->common.records != nullptr};

    /* Build and annotate the list. */
    if (!input->common.records)
        fc_review_warn_unsubmitted(cli, ledger);
    enum fc_exit status = collect_items(cli, input, path, ledger, &review);
    /* Offer again the decisions that lost their force when the charter was replaced. */
    if (status == FC_EXIT_OK)
        status = fc_review_add_lapsed(cli, ledger, !input->common.records, &review);
    if (status == FC_EXIT_OK)
        status = fc_review_redraft_overtaken(cli, ledger, !input->common.records, &review);
    fc_review_assign_ids(&review);
    if (status == FC_EXIT_OK)
        status = fc_review_dismiss(cli, input->dismiss, input->dismiss_count, &review);
    fc_review_find_readmissions(&review, ledger);
    if (status == FC_EXIT_OK)
        status = fc_review_check_charters(cli, &guard, input->yes, &review, &refused);
    if (status == FC_EXIT_OK)
        status = fc_review_find_duplicates(cli, ledger, input->common.records, &review);
    fc_review_count_signatures(&review, ledger, own_keys->keys, own_keys->count);
    /* Of certificates that differ only in their start time, keep the most widely signed. */
    fc_review_keep_one_certificate(&review);
    fc_review_assign_ids(&review); /* fewer items may share an id now */
    fc_review_find_declined(cli, own_keys, ledger, &review);
    if (status == FC_EXIT_OK)
        status = fc_review_compare_pairs(cli, input->continuing, &review);
    /* A large dataset has one takedown for each of its parts. List them as a single item. */
    fc_review_find_parts(cli, &review);

    /* Let the governor choose, and deselect what cannot be signed. */
    if (status == FC_EXIT_OK && !cli->json)
        fc_review_print(cli, &review, ledger);
    if (status == FC_EXIT_OK)
        fc_review_find_renamings(cli, ledger, !input->common.records, &review);
    if (status == FC_EXIT_OK)
        status = choose(cli, input, ledger, own_keys, &review);
    fc_review_choose_parts(&review);
    if (status == FC_EXIT_OK)
        status = check_terms(cli, input, &review);
    if (status == FC_EXIT_OK &&
        (skip_unsignable(cli, own_keys, ledger, &review) || review.named_has_no_effect))
        refused = true;
    if (status == FC_EXIT_OK && input->decline)
        status = fc_review_decline(cli, own_keys, ledger, input->decline, &review);
    if (status == FC_EXIT_OK && skip_unloadable(cli, &review))
        refused = true;
    if (status == FC_EXIT_OK)
        fc_review_skip_competing(cli, &review);

    /* Sign, and pass on the results. */
    for (size_t i = 0; i < review.count; i++) {
        any_chosen = any_chosen || review.items[i].chosen;
        any_complete = any_complete || fc_tally_complete(&review.items[i].tally);
    }
    if (status == FC_EXIT_OK && input->yes && !any_chosen && !any_complete && !refused)
        refused = warn_if_retired(cli, own_keys, ledger);
    if (status == FC_EXIT_OK && any_chosen)
        status = sign_chosen(cli, own_keys, &guard, &review, &refused);
    if (status == FC_EXIT_OK && any_chosen)
        status = fc_review_publish_redrafts(cli, &review);
    if (status == FC_EXIT_OK &&
        (any_chosen || any_complete || must_forward || input->send_count > 0))
        status = save_and_submit(cli, input, path, ledger, &review);
    else if (status == FC_EXIT_OK && cli->json)
        status = fc_review_print_json(cli, &review, ledger, nullptr);

    if (status == FC_EXIT_OK && review.skipped && !refused)
        status = FC_EXIT_PARTLY;
    fc_review_finish(&review);
    return status == FC_EXIT_OK && refused ? FC_EXIT_REFUSED : status;
}

/* Loads the ledger, submits the files that need no signature, finds the governor's keys, and runs
 * the review. */
static enum fc_exit review_all(struct fc_cli *cli, struct input *input)
{
    const struct fc_governance_input *common = &input->common;
    struct fc_ledger *ledger = nullptr;
    struct fc_own_keys own_keys = {};
    const int files = input->path_count;
    /* Load the ledger before using `cli->home`, which this call may change to the home of the
     * system-wide node. */
    enum fc_exit status = fc_governance_open(cli, common->records, &ledger);
    if (status == FC_EXIT_MISSING && files > 0 && !common->records)
        fc_cli_warn(cli, "without a node, add --records FILE (from fedcat records URL) and --out");
    char *path = common->out ? strdup(common->out) : fc_home_path(&cli->home, "to-sign.fcr");
    if (status == FC_EXIT_OK && !path)
        status = fc_cli_fail(cli, FC_E_NOMEM, "cannot start");

    if (status == FC_EXIT_OK && !common->records)
        status = fc_review_submit_finished_files(cli, ledger, input->paths, &input->path_count);

    /* If every FILE was simply submitted, stop here, unless an option asks for a review. */
    const bool all_files_submitted = files > 0 && input->path_count == 0;
    const bool wants_review = cli->json || input->yes || input->hash || input->only_count > 0 ||
                              input->send_count > 0 || input->dismiss_count > 0;
    const struct fc_held *charter = nullptr;
    if (status == FC_EXIT_OK && (!all_files_submitted || wants_review))
        charter = fc_governance_charter(cli, ledger, &status);
    if (charter)
        status =
            fc_own_keys_find(cli, common->keys, common->key_count, &charter->charter, &own_keys);
    if (charter && status == FC_EXIT_OK)
        status = run_review(cli, input, path, ledger, &own_keys);

    fc_own_keys_finish(&own_keys);
    free(path);
    fc_ledger_destroy(ledger);
    return status;
}

static enum fc_exit run(struct fc_cli *cli, int argc, char **argv)
{
    struct input input = {.terms = default_terms};
    struct fc_buf passphrase = {};
    enum fc_exit status = fc_cli_parse(cli, argc, argv, &input);
    if (status == FC_EXIT_OK)
        status = fc_mistyped_option_check_paths(cli, input.paths, input.path_count);
    if (status != FC_EXIT_OK)
        return status;
    if (input.drop_count > 0)
        return fc_review_drop(cli, input.drop, input.drop_count);
    if (input.path_count == 1 && fc_review_is_founding(input.paths[0]))
        return fc_review_sign_founding(cli, &input.common, input.paths[0], input.yes);
    /* Remember a typed passphrase, so that it is not asked for again for each key. */
    fc_passphrase_keep(cli, &passphrase);
    status = review_all(cli, &input);
    fc_passphrase_forget(cli);
    return status;
}

const struct fc_command fc_command_review = {
    .name = "review",
    .args = "[FILE...]",
    .summary = "Review and sign applications and decisions",
    .help = "Shows everything that is waiting for a governor: applications received over HTTP, "
            "records that lack signatures, decisions that lapsed when the charter was replaced, "
            "and certificates that expire within 30 days. You can sign all of them, or choose "
            "some.\n\n"
            "Records that then have enough signatures are submitted. The other records are "
            "collected in to-sign.fcr for another governor to review. They are also forwarded to "
            "the nodes that are named in governance.forward_to or with --send.\n\n"
            "To review applications, certificates, revocations, takedowns or charters that someone "
            "sent you, name them as FILE. A file that needs no governor's signature, such as a "
            "signed delta, is submitted at once. The file that fedcat setup writes for a new "
            "federation's governors is signed in place, and needs no node.",
    .example = "fedcat review --key alice.key",
    .options = options,
    .check = check,
    .run = run,
};
