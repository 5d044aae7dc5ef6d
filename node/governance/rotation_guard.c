/* In a draft, `hashes` is the content of its carry list, and `has_list` is false if that list is
 * missing. A "drafts file" remembers the drafts that a key has signed or that a home has seen
 * (next_charter.h). */
#include "node/governance/rotation_guard.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "node/governance/governance.h"
#include "node/governance/signed_decisions.h"
#include "node/governance/summary/record_summary.h"
#include "store/core/ledger/decisions/lapse.h"
#include "store/util/pack.h"

enum { HASH_DIGITS = 12 };

static void print_decision(const struct fc_record *record, const struct fc_ledger *ledger)
{
    fputs("  - ", stderr);
    fc_summary_print(record, ledger, stderr);
}

/* Counts the decisions in force or pending that the draft omits, and prints them if `print`. */
static enum fc_err count_omissions(const struct fc_rotation_guard *guard,
                                   const struct fc_next_charter *draft, bool print, size_t *count)
{
    const struct fc_held *charter =
        guard->ledger ? fc_ledger_charter(guard->ledger, nullptr) : nullptr;
    struct fc_decisions omitted;
    struct fc_unpack in;
    *count = 0;
    /* Omissions can be found only if the draft has its carry list and directly follows the charter
     * in force. */
    if (!charter || !draft->has_list ||
        !fc_hash_eq(&charter->record.hash, &draft->charter.previous))
        return FC_OK;

    enum fc_err err = fc_ledger_omitted(guard->ledger, draft->hashes, &omitted);
    for (size_t i = 0; i < omitted.count && print; i++)
        print_decision(&omitted.list[i]->record, guard->ledger);
    *count = omitted.count;
    free(omitted.list);

    /* Also count the decisions under the current charter that are being submitted now, unless the
     * ledger or the carry list has them. */
    fc_unpack_init(&in, guard->pending);
    while (in.pos < in.len && in.err == FC_OK) {
        struct fc_record record;
        if (fc_record_parse(fc_unpack_any(&in), &record) != FC_OK ||
            fc_ledger_charter_of(guard->ledger, &record) != charter ||
            fc_ledger_find(guard->ledger, &record.hash) ||
            fc_carry_contains(draft->hashes, &record.hash))
            continue;
        ++*count;
        if (print)
            print_decision(&record, guard->ledger);
    }
    return err;
}

/* Prints the decisions that the draft omits, and sets `*count` to their number. The first pass only
 * counts them, because the heading gives the number. */
static enum fc_exit report_omissions(struct fc_cli *cli, const struct fc_rotation_guard *guard,
                                     const struct fc_next_charter *draft, size_t *count)
{
    enum fc_err err = count_omissions(guard, draft, false, count);
    if (err == FC_OK && *count > 0) {
        fc_cli_warn(cli, "charter %" PRIu64 " is out of date: it does not carry over %zu %s:",
                    draft->charter.version, *count, *count == 1 ? "decision" : "decisions");
        err = count_omissions(guard, draft, true, count);
    }
    if (err == FC_OK)
        return FC_EXIT_OK;
    return fc_cli_fail(cli, err, "cannot check the next charter");
}

/* Refuses a new draft if the ledger already has a charter with the same predecessor, unless the
 * user allows a rival. */
static enum fc_exit check_rival(struct fc_cli *cli, const struct fc_rotation_guard *guard,
                                const struct fc_next_charter *draft)
{
    const struct fc_held *other =
        guard->ledger ? fc_ledger_successor(guard->ledger, &draft->charter.previous) : nullptr;
    if (!other || guard->allow_rival || fc_ledger_find(guard->ledger, &draft->record->hash))
        return FC_EXIT_OK;
    fc_cli_warn(cli,
                "the federation already has another charter %" PRIu64 " (%.*s), and a rival would "
                "halt governance: delete every copy of this one. For further changes, start again "
                "with fedcat charter rotate",
                draft->charter.version, HASH_DIGITS, fc_hex_of(&other->record.hash));
    return FC_EXIT_REFUSED;
}

static enum fc_exit check_has_carry_list(struct fc_cli *cli, const struct fc_next_charter *draft)
{
    if (draft->has_list)
        return FC_EXIT_OK;
    fc_cli_warn(cli,
                "charter %" PRIu64 " comes without its carry list, so it cannot be checked: "
                "ask for the whole file that fedcat charter rotate wrote",
                draft->charter.version);
    return FC_EXIT_REFUSED;
}

/* Refuses a carry list that names records which the ledger does not have. The list contains only
 * hashes, so it could name a decision that no governor has seen. The retired governors could then
 * sign that decision at any later time, and it would be valid. */
static enum fc_exit check_carried_are_known(struct fc_cli *cli,
                                            const struct fc_rotation_guard *guard,
                                            const struct fc_next_charter *draft)
{
    struct fc_hash hash, example;
    size_t unknown = 0;
    if (!guard->ledger || !fc_ledger_find(guard->ledger, &draft->charter.previous))
        return FC_EXIT_OK;

    for (size_t at = 0; at < draft->hashes.len; at += sizeof hash.b) {
        memcpy(hash.b, draft->hashes.data + at, sizeof hash.b);
        if (!fc_ledger_find(guard->ledger, &hash) && unknown++ == 0)
            example = hash;
    }
    if (unknown == 0)
        return FC_EXIT_OK;

    fc_cli_warn(cli,
                "charter %" PRIu64 " keeps %zu %s in force that %s does not have, such as %.*s, so "
                "it was not signed. %s, or ask its author to submit them; otherwise draft it "
                "again with fedcat charter refresh",
                draft->charter.version, unknown, unknown == 1 ? "record" : "records",
                guard->from_file ? "the records file" : "this node", HASH_DIGITS,
                fc_hex_of(&example),
                guard->from_file ? "Fetch the file again" : "Wait until the node is in sync");
    return FC_EXIT_REFUSED;
}

enum fc_exit fc_rotation_check_draft(struct fc_cli *cli, const struct fc_rotation_guard *guard,
                                     const struct fc_next_charter *draft)
{
    size_t omitted = 0;
    enum fc_exit status = check_rival(cli, guard, draft);
    /* Refusing to sign cannot stop a draft that is complete already. */
    if (status != FC_EXIT_OK || fc_next_charter_complete(draft->record, guard->ledger))
        return status;

    status = check_has_carry_list(cli, draft);
    if (status == FC_EXIT_OK)
        status = check_carried_are_known(cli, guard, draft);
    if (status == FC_EXIT_OK)
        status = report_omissions(cli, guard, draft, &omitted);
    if (status != FC_EXIT_OK || omitted == 0 || guard->allow_lapse)
        return status;
    fc_cli_warn(cli, "the charter was not signed, because it would undo the above. Write an "
                     "up-to-date draft with fedcat charter refresh FILE --key KEY, and have that "
                     "one signed instead");
    return FC_EXIT_REFUSED;
}

/* If the draft was checked against a records file, repeats the check against this machine's node,
 * which may be more up to date. Prints a note if no node can check the draft. Does nothing if the
 * ledger came from the node in the first place. */
static enum fc_exit check_with_node(struct fc_cli *cli, const struct fc_rotation_guard *guard,
                                    const struct fc_next_charter *draft)
{
    struct fc_rotation_guard with_node = *guard;
    struct fc_ledger *ledger = nullptr;
    if (guard->ledger && !guard->from_file)
        return FC_EXIT_OK;

    if (guard->from_file)
        fc_governance_try(cli, nullptr, &ledger); /* loads the node's ledger, or leaves it NULL */
    with_node.ledger = ledger;
    with_node.from_file = false;
    enum fc_exit status = FC_EXIT_OK;
    if (ledger && fc_ledger_find(ledger, &draft->charter.previous))
        status = fc_rotation_check_draft(cli, &with_node, draft);
    else if (guard->ledger)
        fc_cli_note(cli, "the charter was checked only against the records file, which must be "
                         "fresh: later decisions and other charters cannot be seen here");
    else
        fc_cli_note(cli, "the charter was not checked for decisions that it would undo: that "
                         "needs a node or a fresh file for --records");
    fc_ledger_destroy(ledger);
    return status;
}

/* Whether `next` carries everything that `old` does, and more. */
static bool carries_more(const struct fc_next_charter *next, const struct fc_next_charter *old)
{
    bool more = old->has_list && next->hashes.len > old->hashes.len;
    for (size_t at = 0; more && at < old->hashes.len; at += 32) {
        struct fc_hash hash;
        memcpy(hash.b, old->hashes.data + at, 32);
        more = fc_carry_contains(next->hashes, &hash);
    }
    return more;
}

/* Refuses `draft` if it could become a rival of `old`, an earlier draft with the same predecessor.
 * `path` is the drafts file that contains `old`.
 *
 * If `old` is complete, `draft` is always refused. An incomplete `old` matters only if it is the
 * latest draft that the signing key has signed. The caller then passes that key's name as
 * `key_name`, and otherwise NULL.
 *
 * Any two quorums share a governor, so rivals cannot arise while each key signs only one draft. A
 * key may therefore sign a second draft only if nobody will complete the first:
 * - The user has given `old` up with --abandon.
 * - `draft` carries all the decisions of `old`, and more.
 * - `old` omits decisions that the ledger has.
 * In the last two cases `old` is out of date, and governors with current records refuse to sign
 * it. */
static enum fc_exit check_earlier_draft(struct fc_cli *cli, const struct fc_rotation_guard *guard,
                                        const struct fc_next_charter *draft,
                                        const struct fc_next_charter *old, const char *key_name,
                                        const char *path)
{
    size_t omitted = 0, abandon_len = guard->abandon ? strlen(guard->abandon) : 0;
    const char *hex = fc_hex_of(&old->record->hash);
    if (fc_next_charter_complete(old->record, guard->ledger)) {
        fc_cli_warn(cli,
                    "another charter %" PRIu64 " (%.*s) is already complete, and a rival would "
                    "halt governance: submit that one first (fedcat review %s), then rotate again",
                    old->charter.version, HASH_DIGITS, hex, path);
        return FC_EXIT_REFUSED;
    }

    const bool is_abandoned = abandon_len >= 4 && strncmp(hex, guard->abandon, abandon_len) == 0;
    if (!key_name || is_abandoned || carries_more(draft, old))
        return FC_EXIT_OK;
    /* Omissions rule out the old draft only if the user is not accepting omissions. */
    if (!guard->allow_lapse && count_omissions(guard, old, false, &omitted) == FC_OK && omitted > 0)
        return FC_EXIT_OK;
    fc_cli_warn(cli,
                "%s has already signed another draft of charter %" PRIu64 " (%.*s), and two "
                "complete ones would halt governance. Agree on one. To sign this one, make sure "
                "that every copy of the other is deleted, and run fedcat charter with --abandon "
                "%.*s",
                key_name, old->charter.version, HASH_DIGITS, hex, HASH_DIGITS, hex);
    return FC_EXIT_REFUSED;
}

/* Runs check_earlier_draft() for each possible rival of `draft` in a drafts file. The file is the
 * signing key's own if `use_key_file` is set, and the home's otherwise.
 *
 * `name` and `key` identify the signing key. Both are NULL if nothing is being signed; `draft` is
 * then refused only if another draft is complete. */
static enum fc_exit check_remembered(struct fc_cli *cli, const struct fc_rotation_guard *guard,
                                     const struct fc_next_charter *draft, const char *name,
                                     const struct fc_key *key, bool use_key_file)
{
    struct fc_record_file file;
    char *path = fc_drafts_path(cli, use_key_file ? name : nullptr);
    enum fc_exit status = fc_drafts_read(cli, path, &file);
    bool none_signed_yet = true;
    /* Go from the newest draft to the oldest. A key has signed all drafts in its own file, but not
     * all in the home's. */
    for (size_t i = file.count; i-- > 0 && status == FC_EXIT_OK;) {
        struct fc_next_charter old;
        if (!fc_next_charter_read(&file.records[i], fc_buf_span(&file.bytes), &old) ||
            !fc_hash_eq(&old.charter.previous, &draft->charter.previous))
            continue;
        bool is_latest_signed =
            none_signed_yet && (use_key_file || (key && fc_record_signed_by(old.record, key)));
        if (is_latest_signed)
            none_signed_yet = false;
        if (!fc_hash_eq(&old.record->hash, &draft->record->hash))
            status = check_earlier_draft(cli, guard, draft, &old, is_latest_signed ? name : nullptr,
                                         path);
    }
    fc_record_file_finish(&file);
    free(path);
    return status;
}

/* Adds the draft to the drafts files of the home and of each key. Either is enough: a key may be on
 * read-only media, or its owner may have no home. */
static enum fc_exit remember_draft(struct fc_cli *cli, const struct fc_signing *signing,
                                   const struct fc_next_charter *draft,
                                   const struct fc_ledger *ledger)
{
    char *path = fc_drafts_path(cli, nullptr);
    bool complete = fc_next_charter_complete(draft->record, ledger);
    bool in_home = fc_drafts_add(path, draft, complete) == FC_OK;
    enum fc_exit status = FC_EXIT_OK;
    for (uint32_t i = 0; i < signing->count && status == FC_EXIT_OK; i++) {
        free(path);
        path = fc_drafts_path(cli, signing->names[i]);
        enum fc_err err = fc_drafts_add(path, draft, complete);
        if (err != FC_OK && !in_home)
            status = fc_cli_fail(cli, err,
                                 "cannot record which charter %s signs; make its directory "
                                 "writable, or name a writable directory with --home",
                                 signing->names[i]);
    }
    free(path);
    return status;
}

static void print_decisions(struct fc_span records, const struct fc_ledger *ledger)
{
    struct fc_unpack in;
    struct fc_record record;
    fc_unpack_init(&in, records);
    while (in.pos < in.len && fc_record_parse(fc_unpack_any(&in), &record) == FC_OK)
        print_decision(&record, ledger);
}

/* Looks for decisions that these keys have signed and that the draft omits. The ledger may not know
 * them: they may be newer than the records file, or not submitted yet.
 *
 * Partly signed decisions only get a warning. Complete ones cause a refusal if the ledger is from a
 * file, unless the user allows them to lapse. With a node, they too only get a warning, because the
 * node knows what is in force, and an abandoned decision must not stop a rotation. */
static enum fc_exit check_signed_decisions(struct fc_cli *cli,
                                           const struct fc_rotation_guard *guard,
                                           const struct fc_signing *signing,
                                           const struct fc_next_charter *draft)
{
    struct fc_buf complete = {}, partial = {};
    if (!guard->ledger || fc_next_charter_complete(draft->record, guard->ledger))
        return FC_EXIT_OK;

    enum fc_exit status = fc_signed_decisions_find_omitted(
        cli, signing, guard->ledger, !guard->from_file, draft, &complete, &partial);
    if (status == FC_EXIT_OK && partial.len > 0 && !cli->json && !cli->quiet) {
        fc_cli_warn(
            cli,
            "these decisions were partly signed when last seen, and the draft lacks them: complete "
            "them and run fedcat charter refresh, or sign them again after the rotation:");
        print_decisions(fc_buf_span(&partial), guard->ledger);
    }

    if (status == FC_EXIT_OK && complete.len > 0) {
        fc_cli_warn(cli,
                    "charter %" PRIu64
                    " does not carry over these complete decisions, which you signed:",
                    draft->charter.version);
        print_decisions(fc_buf_span(&complete), guard->ledger);
    }
    if (status == FC_EXIT_OK && complete.len > 0 && !guard->from_file) {
        fc_cli_warn(cli, "this node does not have them: unless they were abandoned, submit them "
                         "and run fedcat charter refresh");
    } else if (status == FC_EXIT_OK && complete.len > 0 && !guard->allow_lapse) {
        fc_cli_warn(cli,
                    "the charter was not signed, because it would undo the above. Have them "
                    "submitted, then draft again from current records (fedcat charter refresh). If "
                    "they were abandoned, run fedcat charter with --allow-lapse");
        status = FC_EXIT_REFUSED;
    }

    fc_buf_finish(&complete);
    fc_buf_finish(&partial);
    return status;
}

enum fc_exit fc_rotation_check_merged(struct fc_cli *cli, const struct fc_rotation_guard *guard,
                                      const struct fc_next_charter *draft)
{
    /* Hide the signatures, because most checks are skipped for a complete draft. */
    struct fc_record unsigned_record = *draft->record;
    struct fc_next_charter unsigned_draft = *draft;
    unsigned_record.signature_count = 0;
    unsigned_draft.record = &unsigned_record;
    enum fc_exit status = fc_rotation_check_draft(cli, guard, &unsigned_draft);
    if (status == FC_EXIT_OK)
        status = check_with_node(cli, guard, &unsigned_draft);
    /* No key is signing, so only the home's drafts file is checked and updated. */
    if (status == FC_EXIT_OK)
        status = check_remembered(cli, guard, draft, nullptr, nullptr, false);
    if (status != FC_EXIT_OK)
        return status;
    return remember_draft(cli, &(struct fc_signing){}, draft, guard->ledger);
}

enum fc_exit fc_rotation_sign(struct fc_cli *cli, const struct fc_rotation_guard *guard,
                              const struct fc_signing *signing, const struct fc_record *record,
                              struct fc_span records, struct fc_buf *out)
{
    struct fc_next_charter draft;
    struct fc_record signed_record;
    size_t start = out->len;
    /* No checks are needed for other kinds of record, or for a charter that the ledger has
     * already. */
    if (!fc_next_charter_read(record, records, &draft) ||
        (guard->ledger && fc_ledger_find(guard->ledger, &record->hash)))
        return fc_signing_add(cli, signing, record, out);

    enum fc_exit status = fc_rotation_check_draft(cli, guard, &draft);
    if (status == FC_EXIT_OK)
        status = check_with_node(cli, guard, &draft);
    /* Each key is checked twice: against its own drafts file, then against the home's. */
    for (uint32_t i = 0; i < signing->count && status == FC_EXIT_OK && !guard->allow_rival; i++) {
        const struct fc_key *key = &signing->keys[i].public_key;
        status = check_remembered(cli, guard, &draft, signing->names[i], key, true);
        if (status == FC_EXIT_OK)
            status = check_remembered(cli, guard, &draft, signing->names[i], key, false);
    }
    if (status == FC_EXIT_OK)
        status = check_signed_decisions(cli, guard, signing, &draft);
    if (status == FC_EXIT_OK)
        status = fc_signing_add(cli, signing, record, out);
    if (status != FC_EXIT_OK)
        return status;

    /* Remember the copy that has the new signatures, which was just appended to `out`. */
    enum fc_err err = fc_record_parse(fc_span(out->data + start, out->len - start), &signed_record);
    draft.record = &signed_record;
    return err == FC_OK ? remember_draft(cli, signing, &draft, guard->ledger)
                        : fc_cli_fail(cli, err, "signing");
}

static bool keeps_a_participant(const struct fc_ledger *ledger, const struct fc_next_charter *draft)
{
    for (size_t i = 0; i < fc_ledger_record_count(ledger); i++) {
        const struct fc_record *record = &fc_ledger_record_at(ledger, i)->record;
        if (record->type == FC_RECORD_CERTIFICATE &&
            fc_carry_contains(draft->hashes, &record->hash))
            return true;
    }
    return false;
}

enum fc_exit fc_rotation_check_submission(struct fc_cli *cli, const struct fc_rotation_guard *guard,
                                          const struct fc_next_charter *draft)
{
    size_t omitted = 0;
    if (fc_ledger_find(guard->ledger, &draft->record->hash))
        return FC_EXIT_OK;
    enum fc_exit status = check_rival(cli, guard, draft);
    if (status == FC_EXIT_OK)
        status = report_omissions(cli, guard, draft, &omitted);
    if (status != FC_EXIT_OK || omitted == 0)
        return status;

    if (keeps_a_participant(guard->ledger, draft)) {
        fc_cli_warn(cli, "the charter already has all its signatures, so it is submitted, and the "
                         "above will lapse: sign them again at once with fedcat review");
        return FC_EXIT_OK;
    }
    fc_cli_warn(cli, "not submitted: the charter would leave no participant, and all nodes would "
                     "disconnect. It was drafted from incomplete records: delete every copy, and "
                     "draft another on a node with fedcat charter rotate --allow-rival");
    return FC_EXIT_REFUSED;
}

/* Returns whether a drafts file has a draft that follows `charter`. The file is that of `key`, or
 * the home's if `key` is NULL. */
static bool has_pending_successor(struct fc_cli *cli, const char *key,
                                  const struct fc_hash *charter)
{
    struct fc_record_file file;
    char *path = fc_drafts_path(cli, key);
    bool pending = false;
    (void)fc_drafts_read(cli, path, &file); /* a failure is printed, and leaves `file` empty */
    for (size_t i = 0; i < file.count && !pending; i++) {
        struct fc_next_charter draft;
        pending = fc_next_charter_read(&file.records[i], (struct fc_span){}, &draft) &&
                  fc_hash_eq(&draft.charter.previous, charter);
    }
    fc_record_file_finish(&file);
    free(path);
    return pending;
}

void fc_rotation_warn_pending(struct fc_cli *cli, const struct fc_ledger *ledger,
                              const struct fc_signing *signing, const struct fc_record *decision)
{
    bool disputed = false;
    const struct fc_held *held = ledger ? fc_ledger_charter(ledger, &disputed) : nullptr;
    if (!held || disputed || fc_ledger_charter_of(ledger, decision) != held)
        return;

    bool pending = has_pending_successor(cli, nullptr, &held->record.hash);
    for (uint32_t i = 0; i < signing->count && !pending; i++)
        pending = has_pending_successor(cli, signing->names[i], &held->record.hash);
    if (pending)
        fc_cli_warn(cli,
                    "a rotation to charter %" PRIu64 " is pending, and its draft lacks this "
                    "decision: once that is submitted, run fedcat charter refresh, or sign it "
                    "again with fedcat review after the rotation",
                    held->charter.version + 1);
}
