#include "node/cmd/quorum/outcome.h"

#include "node/cmd/quorum/governance.h"
#include "node/cmd/quorum/member_client.h"
#include "node/cmd/rotation/submission.h"
#include "node/state/home/applications.h"
#include "store/os/file.h"

/* An item that came over HTTP and was not signed here stays in applications/. */
static bool is_kept(const struct fc_review_item *item, bool also_complete)
{
    bool complete = fc_tally_complete(&item->tally);
    return item->tally.have > 0 && (complete ? also_complete : item->chosen || !item->handed_in);
}

enum fc_exit fc_outcome_keep(struct fc_cli *cli, const char *path, bool also_complete,
                             const struct fc_review *review, size_t *kept)
{
    struct fc_buf bytes = {0};
    *kept = 0;
    for (size_t i = 0; i < review->count; i++) {
        const struct fc_review_item *item = &review->items[i];
        if (!is_kept(item, also_complete))
            continue;
        fc_buf_append(&bytes, item->before.data, item->before.len);
        fc_buf_append(&bytes, item->record.data, item->record.len);
        ++*kept;
    }
    enum fc_err err = fc_buf_check(&bytes);
    if (err == FC_OK && *kept > 0)
        err = fc_file_write(path, fc_buf_span(&bytes), 0644, false);
    fc_buf_finish(&bytes);
    return err == FC_OK ? FC_EXIT_OK : fc_cli_fail(cli, err, "%s", path);
}

enum fc_exit fc_outcome_hand_in(struct fc_cli *cli, const struct fc_review *review, size_t *count)
{
    struct fc_buf complete = {0};
    for (size_t i = 0; i < review->count; i++) {
        const struct fc_review_item *item = &review->items[i];
        if (fc_tally_complete(&item->tally)) {
            fc_buf_append(&complete, item->before.data, item->before.len);
            fc_buf_append(&complete, item->record.data, item->record.len);
            ++*count;
        }
    }
    enum fc_err err = fc_buf_check(&complete);
    enum fc_exit status = err == FC_OK
                              ? FC_EXIT_OK
                              : fc_cli_fail(cli, err, "cannot collect the fully signed records");
    if (status == FC_EXIT_OK && *count > 0)
        status = fc_rotation_submit(cli, fc_buf_span(&complete), false, NULL);
    fc_buf_finish(&complete);
    return status;
}

void fc_outcome_drop(const struct fc_cli *cli, const struct fc_review *review)
{
    for (size_t i = 0; i < review->count; i++) {
        const struct fc_review_item *item = &review->items[i];
        char hex[65];
        const char *const prefixes[] = {hex};
        size_t bad;
        fc_hex(item->id.b, 32, hex);
        /* A signed item is now a certificate or in the output file. An item that came from a
         * file is not in applications/, so ignore that error. */
        if ((item->chosen || fc_tally_complete(&item->tally)) &&
            fc_applications_drop(&cli->home, prefixes, 1, &bad) == FC_E_NOMEM)
            fc_cli_note(cli, "cannot remove %s from the list of applications", hex);
    }
}

enum fc_exit fc_outcome_send(struct fc_cli *cli, const char *url, bool also_complete,
                             const struct fc_review *review)
{
    struct fc_member *member = NULL;
    size_t sent[2] = {0}, charters = 0;
    enum fc_exit status = fc_member_open(cli, url, &member);
    for (size_t i = 0; i < review->count && status == FC_EXIT_OK; i++) {
        const struct fc_review_item *item = &review->items[i];
        struct fc_span record = fc_buf_span(&item->record);
        bool complete = fc_tally_complete(&item->tally);
        if (item->tally.have == 0 || (complete && !also_complete))
            continue;
        if (item->parsed.type == FC_RECORD_CHARTER) {
            charters++;
            continue;
        }
        status = complete ? fc_member_submit(member, record) : fc_member_hand_in(member, record);
        sent[complete] += status == FC_EXIT_OK;
    }
    fc_member_close(member);
    if (status == FC_EXIT_OK && sent[true] > 0)
        fc_cli_note(cli, "%zu complete and submitted to %s, which will broadcast them", sent[true],
                    url);
    if (status == FC_EXIT_OK && sent[false] > 0)
        fc_cli_note(cli, "%zu sent to %s: its governors can continue with fedcat review",
                    sent[false], url);
    if (status == FC_EXIT_OK && sent[true] + sent[false] + charters == 0)
        fc_cli_note(cli, "nothing to send: no governor has signed any pending item");
    if (status == FC_EXIT_OK && charters > 0)
        fc_cli_note(cli, "charters and their related records are not sent: pass them on as a file");
    return status;
}
