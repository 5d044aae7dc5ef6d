/* A charter always travels with its `carry_list`, the record that lists which earlier decisions
 * stay in force under it. A pair's certificate likewise travels with its `continuation`. For other
 * items, those buffers are empty. An item is `chosen` if the
 * governor signed it in this review, and `tally.have` is its number of valid signatures. */
#include "node/governance/review/review_outcome.h"

#include <stdlib.h>
#include <string.h>

#include "node/control/cli/output_files.h"
#include "node/governance/member_client.h"
#include "node/governance/rotation_guard.h"
#include "node/state/home/hash_folder.h"
#include "node/state/home/keyfile.h"
#include "node/state/pending/outbox.h"
#include "node/state/pending/pairs.h"
#include "store/util/append.h"
#include "store/util/os/file.h"
#include "store/util/pack.h"

/* Returns whether the item goes into the output file.
 * - An item without signatures is left out, unless it was read from that file (`saved`).
 * - A complete item goes in only with `also_complete`.
 * - A partly signed item goes in, unless it came over HTTP and was not signed in this review. Such
 *   an item stays in applications/ instead. */
static bool belongs_in_file(const struct fc_review_item *item, bool also_complete)
{
    if (item->tally.have == 0 && !item->saved)
        return false;
    if (fc_tally_complete(&item->tally))
        return also_complete;
    return item->chosen || !item->received_over_http;
}

/* Appends the item's `record` with whatever must travel with it. */
static void append_whole(struct fc_buf *out, const struct fc_review_item *item,
                         const struct fc_buf *record)
{
    fc_buf_put(out, fc_buf_span(&item->carry_list));
    fc_buf_put(out, fc_buf_span(record));
    fc_buf_put(out, fc_buf_span(&item->continuation));
}

enum fc_exit fc_outcome_keep_continuations(struct fc_cli *cli, const struct fc_review *review)
{
    for (size_t i = 0; i < review->count; i++) {
        const struct fc_review_item *item = &review->items[i];
        if (item->continuation.len == 0 || !belongs_in_file(item, true))
            continue;
        const enum fc_err err =
            fc_pair_keep(&cli->home, &item->parsed.hash, fc_buf_span(&item->continuation));
        if (err != FC_OK)
            return fc_cli_fail(cli, err, "%s/%s", cli->home.path, fc_folder_continuations.path);
    }
    return FC_EXIT_OK;
}

enum fc_exit fc_outcome_save(struct fc_cli *cli, const char *path, bool also_complete,
                             const struct fc_ledger *backup_ledger, const struct fc_review *review,
                             size_t *kept)
{
    struct fc_buf bytes = {};
    *kept = 0;
    for (size_t i = 0; i < review->count; i++) {
        const struct fc_review_item *item = &review->items[i];
        if (!belongs_in_file(item, also_complete))
            continue;
        /* The redraft of an overtaken proposal takes its place only once it is signed. */
        const struct fc_buf *record = &item->record;
        if (item->overtaken.len > 0 && !item->chosen)
            record = &item->overtaken;
        append_whole(&bytes, item, record);
        ++*kept;
    }
    enum fc_err err = fc_buf_check(&bytes);
    if (err == FC_OK && *kept > 0 && backup_ledger)
        err = fc_output_write(cli, backup_ledger, path, fc_buf_span(&bytes), 0644);
    else if (err == FC_OK && *kept > 0)
        err = fc_file_write(path, fc_buf_span(&bytes), 0644, false);
    fc_buf_finish(&bytes);
    if (err == FC_OK)
        return FC_EXIT_OK;
    return fc_cli_fail(cli, err, "%s", path);
}

enum fc_exit fc_outcome_submit(struct fc_cli *cli, const struct fc_review *review, size_t *count)
{
    struct fc_buf complete = {};
    for (size_t i = 0; i < review->count; i++) {
        const struct fc_review_item *item = &review->items[i];
        if (fc_tally_complete(&item->tally)) {
            append_whole(&complete, item, &item->record);
            ++*count;
        }
    }
    enum fc_err err = fc_buf_check(&complete);
    enum fc_exit status = FC_EXIT_OK;
    if (err != FC_OK)
        status = fc_cli_fail(cli, err, "cannot collect the fully signed records");
    else if (*count > 0)
        /* A rival charter is not allowed, and the outcome of each record is not needed. */
        status = fc_rotation_submit(cli, fc_buf_span(&complete), false, nullptr);
    fc_buf_finish(&complete);
    return status;
}

/* Whether the copy in applications/ has a signature that the item lacks. One may have arrived while
 * the governor was deciding. */
static bool has_newer_copy(const struct fc_cli *cli, const struct fc_review_item *item)
{
    struct fc_buf bytes = {};
    struct fc_record stored;
    bool newer = false;
    bool has_copy =
        fc_hash_folder_read(&cli->home, &fc_folder_applications, &item->id, &bytes) == FC_OK &&
        fc_record_parse(fc_buf_span(&bytes), &stored) == FC_OK &&
        fc_record_is_governed(stored.type);
    for (uint32_t i = 0; has_copy && i < stored.signature_count; i++) {
        struct fc_signature signature;
        fc_record_signature(&stored, i, &signature);
        newer = newer || !fc_record_signed_by(&item->parsed, &signature.signer);
    }
    fc_buf_finish(&bytes);
    return newer;
}

void fc_outcome_remove_handled(const struct fc_cli *cli, const struct fc_review *review)
{
    for (size_t i = 0; i < review->count; i++) {
        const struct fc_review_item *item = &review->items[i];
        /* Signing an item cancels an earlier `review --drop` of it. */
        if (item->chosen)
            fc_hash_folder_remove(&cli->home, &fc_folder_dropped, &item->parsed.hash);
        if (!fc_tally_complete(&item->tally) && has_newer_copy(cli, item))
            continue;
        /* By now the item has been submitted or saved in the output file, so its copy in
         * applications/ can go. An item that came from a file has no such copy, and nothing is
         * removed. */
        if (item->chosen || fc_tally_complete(&item->tally))
            fc_hash_folder_remove(&cli->home, &fc_folder_applications, &item->id);
    }
}

/* A node accepts one record at a time for broadcast, and a carry list only after its charter. */
static enum fc_exit send_for_broadcast(struct fc_member_client *member,
                                       const struct fc_review_item *item)
{
    struct fc_unpack rest;
    enum fc_exit status = fc_member_submit(member, fc_buf_span(&item->record));
    if (status == FC_EXIT_OK && item->carry_list.len > 0)
        status = fc_member_submit(member, fc_buf_span(&item->carry_list));
    fc_unpack_init(&rest, fc_buf_span(&item->continuation));
    while (status == FC_EXIT_OK && rest.err == FC_OK && rest.pos < rest.len)
        status = fc_member_submit(member, fc_unpack_any(&rest));
    return status;
}

static enum fc_exit send_for_review(struct fc_cli *cli, struct fc_member_client *member,
                                    const struct fc_review_item *item)
{
    const bool is_charter = item->parsed.type == FC_RECORD_CHARTER;
    struct fc_buf whole = {};
    enum fc_exit status;
    append_whole(&whole, item, &item->record);
    if (fc_buf_check(&whole) != FC_OK)
        status = fc_cli_fail(cli, FC_E_NOMEM, "cannot send the record");
    else if (is_charter)
        status = fc_member_propose_charter(member, fc_buf_span(&whole));
    else
        status = fc_member_submit_for_review(member, fc_buf_span(&whole));
    fc_buf_finish(&whole);
    return status;
}

static enum fc_exit send_to(struct fc_cli *cli, const char *url, bool submitted,
                            const struct fc_review *review)
{
    struct fc_member_client *member = nullptr;
    size_t sent_for_broadcast = 0, sent_for_review = 0;
    enum fc_exit last = fc_member_open(cli, url, &member); /* the result of the latest step */
    enum fc_exit status = last;                            /* the first failure */
    /* Continue after the node refuses an item, but not after any other failure. */
    for (size_t i = 0; i < review->count && (last == FC_EXIT_OK || last == FC_EXIT_REFUSED); i++) {
        const struct fc_review_item *item = &review->items[i];
        /* A complete charter that this node has not checked is sent for review instead. */
        bool for_broadcast = fc_tally_complete(&item->tally) &&
                             (submitted || item->parsed.type != FC_RECORD_CHARTER);
        if (item->tally.have == 0)
            continue;
        if (for_broadcast)
            last = send_for_broadcast(member, item);
        else
            last = send_for_review(cli, member, item);
        if (last == FC_EXIT_OK && for_broadcast)
            sent_for_broadcast++;
        else if (last == FC_EXIT_OK)
            sent_for_review++;
        if (status == FC_EXIT_OK)
            status = last;
    }
    fc_member_close(member);

    if (sent_for_broadcast > 0)
        fc_cli_note(cli, "%zu complete and submitted to %s, which will broadcast them",
                    sent_for_broadcast, url);
    if (sent_for_review > 0)
        fc_cli_note(cli, "%zu sent to %s: its governors can continue with fedcat review",
                    sent_for_review, url);
    if (status == FC_EXIT_OK && sent_for_broadcast + sent_for_review == 0)
        fc_cli_note(cli, "nothing to send: no governor has signed any pending item");
    return status;
}

enum fc_exit fc_outcome_send(struct fc_cli *cli, const char *urls, bool submitted,
                             const struct fc_review *review)
{
    enum fc_exit status = FC_EXIT_OK;
    do {
        size_t len = strcspn(urls, ", ");
        char *url = strndup(urls, len);
        enum fc_exit send_status;
        if (url)
            send_status = send_to(cli, url, submitted, review);
        else
            send_status = fc_cli_fail(cli, FC_E_NOMEM, "%s", urls);
        if (status == FC_EXIT_OK)
            status = send_status;
        free(url);
        urls += len + strspn(urls + len, ", ");
    } while (*urls);
    return status;
}

/* Returns whether the ledger lists this node. Also returns true if the node's key cannot be
 * read. */
static bool is_member(const struct fc_cli *cli, const struct fc_ledger *ledger)
{
    struct fc_keyfile key;
    struct fc_node node;
    if (fc_home_key_read(&cli->home, "node", "", &key) != FC_OK)
        return true;
    return fc_ledger_node(ledger, &key.public_key, &node) == FC_OK;
}

/* Whether the review has admitted a moving member on a node that knows of no other. That member is
 * founding the federation, so nobody waits for the records. */
static bool founds_federation(const struct fc_cli *cli, const struct fc_review *review)
{
    struct fc_bootfile boot = {};
    char sponsor[FC_OUTBOX_URL_BYTES];
    bool admits_mover = false;
    for (size_t i = 0; i < review->count; i++)
        if (review->items[i].continuation.len > 0 && fc_tally_complete(&review->items[i].tally))
            admits_mover = true;
    const bool founds = admits_mover && !fc_outbox_sponsor(&cli->home, sponsor) &&
                        fc_bootfile_load(&cli->home, &boot) == FC_OK &&
                        boot.node_count + boot.seed_count == 0;
    fc_bootfile_finish(&boot);
    return founds;
}

/* Adds the complete records to the file at `path`. The file's contents are kept, because an earlier
 * review's records may not have been passed on yet. */
static enum fc_err append_complete_records(const char *path, const struct fc_review *review)
{
    struct fc_buf bytes = {};
    enum fc_err err = fc_file_read(path, FC_RECORD_FILE_BYTES_MAX, &bytes);
    for (size_t i = 0; i < review->count; i++)
        if (fc_tally_complete(&review->items[i].tally))
            append_whole(&bytes, &review->items[i], &review->items[i].record);
    if (err == FC_OK || err == FC_E_MISSING)
        err = fc_buf_check(&bytes);
    if (err == FC_OK)
        err = fc_file_write(path, fc_buf_span(&bytes), 0644, false);
    fc_buf_finish(&bytes);
    return err;
}

enum fc_exit fc_outcome_report(struct fc_cli *cli, const struct fc_ledger *ledger,
                               const struct fc_review *review, size_t count)
{
    char sponsor[FC_OUTBOX_URL_BYTES];
    bool member = is_member(cli, ledger);
    if (!cli->json)
        printf("%zu complete and submitted%s\n", count,
               member ? "; this node will broadcast them" : " to this node");
    if (member || founds_federation(cli, review))
        return FC_EXIT_OK;

    char *path = fc_home_path(&cli->home, "finished.fcr");
    enum fc_err err = path ? append_complete_records(path, review) : FC_E_NOMEM;
    enum fc_exit status = FC_EXIT_OK;
    if (err != FC_OK)
        status = fc_cli_fail(cli, err, "finished.fcr");
    /* The sponsor is the member's node through which this node applied to join. */
    else if (fc_outbox_sponsor(&cli->home, sponsor))
        fc_cli_warn(cli,
                    "no peer accepts this node yet, so the running node sends them to %s; if that "
                    "fails (see fedcat status), run on a member's node: fedcat review %s",
                    sponsor, path);
    else
        fc_cli_warn(cli,
                    "no peer accepts this node yet, so it cannot broadcast them; unless "
                    "governance.forward_to names a member's node, run there: fedcat review %s",
                    path);
    free(path);
    return status;
}
