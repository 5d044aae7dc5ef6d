/* Copies one mover's public entries, and runs the other steps in their order. Status lists come
 * first, so that no revoked label counts for a moment. Sources come last, so that they find their
 * entries with the status and the audience that those had. */
#include "node/cmd/node/move/internal.h"

#include <stdlib.h>

#include "node/cmd/catalogue/ingest/publisher_setup.h"
#include "node/control/cli/client_restricted.h"
#include "node/ingest/harvest/restore_risks.h"
#include "store/core/rules/section.h"

/* Names of steps, for fc_copy_is_done. The marks in the new home are derived from these texts. */
static const char entries_step[] = "entries";
static const char whole_move_step[] = "everything";

static enum fc_err add_entry_key(void *keys, const struct fc_message_entry *entry)
{
    return fc_harvest_keys_add(keys, &entry->entry.key_hash);
}

static enum fc_err add_offer_key(void *keys, const struct fc_own_offer *offer)
{
    return add_entry_key(keys, &offer->entry);
}

/* Lists the keys that the new feed has, or has deleted. A step that was interrupted, or that left
 * something behind, runs again, and must not copy those keys a second time. */
static enum fc_err list_used_keys(struct fc_copy *copy)
{
    struct fc_publisher *publisher = copy->publisher;
    enum fc_err err = fc_client_entries_all(publisher->client, &publisher->participant,
                                            add_entry_key, &copy->used_keys);
    if (err == FC_OK)
        err = fc_client_own_offers(publisher->client, &publisher->participant, add_offer_key,
                                   &copy->used_keys);
    if (err == FC_OK)
        err = fc_keys_deleted_since(publisher, 0, &copy->used_keys);
    fc_harvest_keys_sort(&copy->used_keys);
    return err == FC_E_MISSING ? FC_OK : err; /* there is no feed yet */
}

/* -- public entries ---------------------------------------------------------------------------- */

/* Entries that carry pieces of the old federation's rules belong to its governors, whoever has
 * published them, and are not copied. */
static bool is_members_own(const struct fc_message_entry *entry)
{
    struct fc_hash piece;
    return !fc_carrier_piece(entry->entry.key, &piece);
}

static enum fc_err copy_entry(void *ctx, const struct fc_message_entry *entry, enum fc_err read_err,
                              struct fc_span document)
{
    struct fc_copy *copy = ctx;
    if (fc_harvest_keys_have(&copy->used_keys, &entry->entry.key_hash))
        return FC_OK;
    if (entry->hidden || read_err == FC_E_WITHHELD || read_err == FC_E_MISSING ||
        read_err == FC_E_CORRUPT)
        return fc_copy_leave_entry(copy, entry, read_err);
    if (read_err != FC_OK)
        return read_err;
    return fc_copy_add(copy, &entry->entry, document, &copy->mover->counts.entries);
}

static enum fc_err copy_entries(struct fc_copy *copy)
{
    const struct fc_client_documents wanted = {.participant = &copy->mover->old_id,
                                               .is_wanted = is_members_own,
                                               .ctx = copy,
                                               .each = copy_entry};
    const size_t left_before = copy->left_count;
    if (fc_copy_is_done(copy, entries_step, ""))
        return FC_OK;
    enum fc_err err = fc_copy_begin(copy, nullptr);
    if (err == FC_OK)
        err = fc_client_documents(copy->move->origin.client, &wanted);
    err = fc_copy_end(copy, err, &copy->mover->counts.entries);
    const bool has_left_entries = copy->left_count > left_before;
    if (err != FC_OK || has_left_entries)
        return err;
    return fc_copy_set_done(copy, entries_step, "");
}

/* -- the whole feed ---------------------------------------------------------------------------- */

/* Whether the feed's last version was signed with a key that the old governors chose. Its entries
 * may then be theirs. */
static bool ends_in_foreign_head(const struct fc_ledger *ledger,
                                 const struct fc_message_participant *old)
{
    const struct fc_held *held;
    for (size_t i = 0; (held = fc_ledger_certificate_at(ledger, &old->id, i)); i++) {
        const bool was_imposed = old->imposed.what != FC_IMPOSED_NOTHING &&
                                 fc_hash_eq(&held->record.hash, &old->imposed.certificate);
        if (held->certificate.incarnation == fc_version_incarnation(old->feed.version) &&
            (was_imposed || fc_ledger_imposes_now(ledger, held) != FC_IMPOSED_NOTHING))
            return true;
    }
    return false;
}

/* Returns false, and tells the user why, if nothing at all may be copied. */
static bool may_copy(struct fc_copy *copy, const struct fc_message_participant *old)
{
    const struct fc_origin *origin = &copy->move->origin;
    if (old->revoked == FC_REVOKE_REMOVE) {
        fc_copy_leave(copy, FC_MOVE_STAYS,
                      "everything: its removal has erased its entries there. Give a backup from "
                      "before the removal with --from");
    } else if (old->contested || old->recovery_frozen || old->unsettled) {
        fc_copy_leave(copy, FC_MOVE_STAYS,
                      "everything: its old feed is contested, or depends on a disputed charter. "
                      "Give an earlier backup with --from");
    } else if (ends_in_foreign_head(origin->ledger, old)) {
        fc_copy_leave(copy, FC_MOVE_STAYS,
                      "everything: its last version was signed with a key that the old governors "
                      "set. Give an earlier backup with --from");
    } else if (origin->is_private && !copy->move->accepts_new_audience) {
        fc_copy_leave(copy, FC_MOVE_WAITS,
                      "everything: the old catalogue was private. Check who can read the new one, "
                      "and add --new-audience");
    }
    return copy->left_count == 0;
}

static enum fc_err run_steps(struct fc_copy *copy)
{
    struct fc_message_participant old;
    enum fc_err err = fc_client_participant(copy->move->origin.client, &copy->mover->old_id, &old);
    if (err != FC_OK || !may_copy(copy, &old))
        return err;
    const bool has_feed = old.feed.version > 0;
    if (copy->publisher)
        err = list_used_keys(copy);
    if (err == FC_OK)
        err = fc_copy_status_lists(copy);
    if (err == FC_OK && has_feed)
        err = copy_entries(copy);
    if (err == FC_OK && has_feed)
        err = fc_copy_groups(copy);
    if (err == FC_OK)
        err = fc_copy_sources(copy);
    if (err != FC_OK || copy->left_count > 0 || copy->has_unknown_sources || !copy->publisher)
        return err;
    copy->mover->state = FC_MOVER_MOVED;
    return fc_copy_set_done(copy, whole_move_step, "");
}

/* The error may come from the old node or the new one. Only the one that failed has details, so the
 * new node is asked if the old one gives just the error's general text. */
static enum fc_exit report_failure(const struct fc_copy *copy, enum fc_err err)
{
    struct fc_cli *cli = copy->move->cli;
    const char *reason = fc_client_explain(copy->move->origin.client, err);
    if (copy->publisher && strcmp(reason, fc_err_text(err)) == 0)
        reason = fc_publisher_explain(copy->publisher, err);
    fc_cli_warn(cli, "%s has not moved completely: %s. Run the command again to continue",
                copy->mover->name, reason);
    return fc_cli_exit(err);
}

enum fc_exit fc_move_copy(struct fc_move *move, struct fc_client *client, struct fc_mover *mover)
{
    struct fc_copy copy = {.move = move, .mover = mover};
    struct fc_publisher publisher;
    if (mover->state == FC_MOVER_ADMITTED && fc_copy_is_done(&copy, whole_move_step, ""))
        mover->state = FC_MOVER_MOVED;
    fc_move_print_heading(move, mover);
    if (mover->state == FC_MOVER_MOVED || mover->state == FC_MOVER_BLOCKED)
        return FC_EXIT_OK;

    if (mover->state == FC_MOVER_ADMITTED) {
        const struct fc_publisher_options options = {.as = mover->key_name};
        if (fc_publisher_open(move->cli, client, &options, &publisher) != FC_OK)
            return move->cli->status;
        copy.publisher = &publisher;
    }
    enum fc_exit status = fc_copy_install_reading_keys(&copy);
    const enum fc_err err = status == FC_EXIT_OK ? run_steps(&copy) : FC_OK;
    fc_move_print_counts(move, mover);
    if (err != FC_OK)
        status = report_failure(&copy, err);
    if (copy.publisher)
        fc_publisher_close(&publisher);
    free(copy.used_keys.list);
    free(copy.kept_back.list);
    return status;
}
