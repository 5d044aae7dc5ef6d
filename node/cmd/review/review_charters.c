/* Checks and signs drafts of the next charter in a governor's review.
 *
 * Replacing the charter is called a rotation, and has two dangers. The new charter lists the
 * decisions (certificates, revocations and takedowns) that it "carries" over, and all others lapse,
 * so a draft goes stale when a further decision is made. And two complete successors of one charter
 * are "rivals", which halt governance. The checks for both are in node/governance/rotation_guard.h.
 *
 * A refused draft is removed from the review and `*refused` is set, so that the other items are
 * still signed. */
#include "node/cmd/review/internal.h"

#include <inttypes.h>
#include <stdlib.h>

#include "store/core/ledger/decisions/lapse.h"

/* Appends the decisions that this review is about to submit: those that are complete, which means
 * that they have enough signatures. A readmission that the governor did not choose is "on hold",
 * and is not submitted. */
static enum fc_err collect_complete(const struct fc_review *review, const struct fc_ledger *ledger,
                                    struct fc_buf *out)
{
    for (size_t i = 0; i < review->count; i++) {
        const struct fc_review_item *item = &review->items[i];
        struct fc_signature_tally tally = fc_tally_of(&item->parsed, ledger, nullptr);
        if (fc_record_is_governed(item->parsed.type) && fc_tally_complete(&tally) &&
            !fc_review_is_on_hold(item))
            fc_buf_append(out, item->record.data, item->record.len);
    }
    return fc_buf_check(out);
}

/* Returns FC_EXIT_REFUSED, after printing why, if the draft must not be signed or submitted. As a
 * side effect, it may save the draft in the home. */
static enum fc_exit check_item(struct fc_cli *cli, const struct fc_rotation_guard *guard,
                               const struct fc_review_item *item,
                               const struct fc_next_charter *draft)
{
    struct fc_signature_tally tally = fc_tally_of(draft->record, guard->ledger, nullptr);
    /* `came_complete` means that a single copy had enough signatures. Without it, a complete draft
     * became so only now, by merging the signatures of several copies. */
    if (fc_tally_complete(&tally) && !item->came_complete)
        return fc_rotation_check_merged(cli, guard, draft);
    /* `have_before` counts the signatures by governors of the charter that the draft would replace.
     * If there are any, save the draft in the home, for `fedcat charter refresh` and for the
     * warning of a pending rotation. */
    if (tally.have_before > 0) {
        char *path = fc_drafts_path(cli, nullptr);
        if (fc_drafts_add(path, draft, false) == FC_E_NOMEM)
            fc_cli_note(cli, "cannot remember the draft of the next charter");
        free(path);
    }
    return fc_rotation_check_draft(cli, guard, draft);
}

/* Whether the draft is obsolete: either its predecessor already has a successor, or it omits
 * decisions in force while another draft in the review carries more. The second rule does not apply
 * to a draft that arrived fully signed. */
static bool is_superseded(const struct fc_review *review, const struct fc_ledger *ledger,
                          const struct fc_review_item *item, const struct fc_next_charter *draft)
{
    struct fc_decisions omitted;
    bool has_fuller_draft = false;
    if (fc_ledger_successor(ledger, &draft->charter.previous))
        return true;
    for (size_t i = 0; i < review->count && !has_fuller_draft; i++) {
        struct fc_next_charter other;
        has_fuller_draft =
            fc_next_charter_read(&review->items[i].parsed, (struct fc_span){}, &other) &&
            fc_hash_eq(&other.charter.previous, &draft->charter.previous) &&
            other.charter.carried_count > draft->charter.carried_count;
    }

    /* `draft->hashes` lists the decisions that the draft carries over. */
    if (!has_fuller_draft || item->came_complete ||
        fc_ledger_omitted(ledger, draft->hashes, &omitted) != FC_OK)
        return false;
    free(omitted.list);
    return omitted.count > 0;
}

enum fc_exit fc_review_check_charters(struct fc_cli *cli, const struct fc_rotation_guard *guard,
                                      bool signs_all, struct fc_review *review, bool *refused)
{
    /* A draft must also carry over the decisions that this review is about to submit. */
    struct fc_rotation_guard with_pending = *guard;
    struct fc_buf pending = {};
    enum fc_err err = collect_complete(review, guard->ledger, &pending);
    enum fc_exit status = err == FC_OK ? FC_EXIT_OK : fc_cli_fail(cli, err, "review");
    with_pending.pending = fc_buf_span(&pending);

    /* Go backwards, because items are removed. Items that are not charters are skipped. */
    for (size_t i = review->count; i-- > 0 && status == FC_EXIT_OK;) {
        const struct fc_review_item *item = &review->items[i];
        struct fc_next_charter draft;
        if (!fc_next_charter_read(&item->parsed, fc_buf_span(&item->carry_list), &draft))
            continue;
        bool superseded = !item->named && is_superseded(review, guard->ledger, item, &draft);
        status = superseded ? FC_EXIT_REFUSED : check_item(cli, &with_pending, item, &draft);
        if (status == FC_EXIT_REFUSED) {
            /* Removing a draft is a failure only if the governor asked for it: by naming its file,
             * by choosing it, or by signing everything while it is not obsolete. */
            *refused = *refused || item->named || item->chosen || (signs_all && !superseded);
            fc_review_remove(review, i);
            status = FC_EXIT_OK;
        }
    }
    fc_buf_finish(&pending);
    return status;
}

static enum fc_exit sign_item(struct fc_cli *cli, const struct fc_rotation_guard *guard,
                              const struct fc_signing *signing, struct fc_review_item *item)
{
    struct fc_buf record = {};
    enum fc_exit status = fc_rotation_sign(cli, guard, signing, &item->parsed,
                                           fc_buf_span(&item->carry_list), &record);
    if (status != FC_EXIT_OK) {
        fc_buf_finish(&record);
        return status;
    }
    fc_buf_finish(&item->record);
    item->record = record;
    enum fc_err err = fc_record_parse(fc_buf_span(&record), &item->parsed);
    if (err == FC_OK)
        return FC_EXIT_OK;
    return fc_cli_fail(cli, err, "signing");
}

/* Signs the chosen drafts. A draft that is refused is removed from the review, and `*refused` is
 * set. */
enum fc_exit fc_review_sign_charters(struct fc_cli *cli, const struct fc_rotation_guard *guard,
                                     const struct fc_signing *signing, struct fc_review *review,
                                     bool *refused)
{
    /* Check again, because the decisions that were just signed may be complete now. */
    enum fc_exit status = fc_review_check_charters(cli, guard, false, review, refused);
    bool has_complete_charter = false;
    for (size_t i = 0; i < review->count; i++)
        if (!has_complete_charter && review->items[i].parsed.type == FC_RECORD_CHARTER)
            has_complete_charter =
                fc_next_charter_complete(&review->items[i].parsed, guard->ledger);

    /* Once one draft is complete, signing another could create a rival. */
    for (size_t i = 0; i < review->count && status == FC_EXIT_OK; i++) {
        struct fc_review_item *item = &review->items[i];
        if (!item->chosen || item->parsed.type != FC_RECORD_CHARTER)
            continue;
        if (has_complete_charter && !fc_next_charter_complete(&item->parsed, guard->ledger)) {
            fc_cli_warn(cli, "a draft of the next charter was not signed: another one is complete");
            status = FC_EXIT_REFUSED;
        } else {
            status = sign_item(cli, guard, signing, item);
        }
        if (status == FC_EXIT_REFUSED) {
            *refused = true;
            fc_review_remove(review, i--);
            status = FC_EXIT_OK;
        }
    }
    return status;
}

void fc_review_warn_unsubmitted(struct fc_cli *cli, const struct fc_ledger *ledger)
{
    struct fc_record_file file;
    char *path = fc_drafts_path(cli, nullptr);
    (void)fc_drafts_read(cli, path, &file); /* a failure is printed, and leaves `file` empty */
    for (size_t i = 0; i < file.count; i++) {
        struct fc_next_charter draft;
        if (fc_next_charter_read(&file.records[i], (struct fc_span){}, &draft) &&
            !fc_ledger_successor(ledger, &draft.charter.previous) &&
            fc_next_charter_complete(draft.record, ledger))
            fc_cli_warn(cli, "charter %" PRIu64 " is complete but not submitted: fedcat review %s",
                        draft.charter.version, path);
    }
    fc_record_file_finish(&file);
    free(path);
}
