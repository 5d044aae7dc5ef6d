/* Declining in `review`, and showing who has declined. A decline (node/state/pending/declines.h) is
 * a governor's signed refusal of an item, with a reason. */
#include "node/cmd/review/internal.h"

#include <stdlib.h>

#include "node/governance/signing.h"
#include "node/os/clock.h"
#include "node/os/terminal.h"
#include "node/state/pending/dropping.h"
#include "node/state/pending/progress.h"

/* Reads the declines of this item that are stored in the home, by governors of the current
 * charter. */
static void read_declines(const struct fc_cli *cli, const struct fc_ledger *ledger,
                          const struct fc_review_item *item, struct fc_declines *out)
{
    const struct fc_held *charter = fc_ledger_charter(ledger, nullptr);
    struct fc_hash subject = fc_decline_subject(&item->parsed, nullptr);
    out->count = 0;
    if (charter && cli->home.path)
        fc_declines_read(&cli->home, &charter->charter, &subject, &item->parsed, out);
}

static enum fc_exit sign_decline(struct fc_cli *cli, const struct fc_signing *signing,
                                 uint32_t key_index, const char *reason,
                                 const struct fc_review_item *item, struct fc_decline *out)
{
    *out = (struct fc_decline){.subject = fc_decline_subject(&item->parsed, nullptr),
                               .governor = signing->keys[key_index].public_key,
                               .time_ms = fc_clock_wall_ms()};
    if (fc_record_signed_by(&item->parsed, &out->governor)) {
        fc_cli_warn(cli, "this key has signed the item already, and a signature cannot be undone");
        return FC_EXIT_REFUSED;
    }
    (void)snprintf(out->reason, sizeof out->reason, "%s", reason);
    const struct fc_hash hash = fc_decline_hash(out);
    return fc_signing_sign(cli, signing, key_index, &hash, &out->signature);
}

/* Signs a decline of each chosen item with each key. Nothing is stored until all are signed. */
static enum fc_exit decline_chosen(struct fc_cli *cli, const struct fc_signing *signing,
                                   const char *reason, const struct fc_review *review)
{
    struct fc_decline *declines = calloc(review->count * signing->count + 1, sizeof *declines);
    size_t count = 0;
    if (!declines)
        return fc_cli_fail(cli, FC_E_NOMEM, "cannot decline");

    enum fc_exit status = FC_EXIT_OK;
    for (size_t i = 0; i < review->count && status == FC_EXIT_OK; i++) {
        const struct fc_review_item *item = &review->items[i];
        for (uint32_t key = 0; item->chosen && key < signing->count && status == FC_EXIT_OK; key++)
            status = sign_decline(cli, signing, key, reason, item, &declines[count++]);
    }

    for (size_t i = 0; i < count && status == FC_EXIT_OK; i++) {
        enum fc_err err = fc_decline_save(&cli->home, &declines[i]);
        if (err != FC_OK)
            status = fc_cli_fail(cli, err, "cannot store the decline");
    }
    free(declines);
    return status;
}

enum fc_exit fc_review_decline(struct fc_cli *cli, const struct fc_own_keys *own,
                               const struct fc_ledger *ledger, const char *reason,
                               struct fc_review *review)
{
    struct fc_signing signing;
    size_t declined = 0;
    enum fc_exit status = fc_signing_open(cli, own->names, own->count, own->choice, &signing);
    if (status == FC_EXIT_OK)
        status = decline_chosen(cli, &signing, reason, review);
    fc_signing_close(&signing);

    for (size_t i = 0; i < review->count; i++) {
        if (review->items[i].chosen)
            declined++;
        review->items[i].chosen = false;
    }
    if (status != FC_EXIT_OK)
        return status;
    fc_cli_note(cli, "%zu declined", declined);
    /* Discard the applications that too many governors have now declined. */
    enum fc_err err = fc_dropping_rejected(&cli->home, ledger);
    if (err == FC_OK)
        return FC_EXIT_OK;
    return fc_cli_fail(cli, err, "cannot drop declined applications");
}

void fc_review_find_declined(const struct fc_cli *cli, const struct fc_own_keys *own,
                             const struct fc_ledger *ledger, struct fc_review *review)
{
    struct fc_declines declines;
    for (size_t i = 0; i < review->count; i++) {
        read_declines(cli, ledger, &review->items[i], &declines);
        review->items[i].declined = declines.count > 0;
        for (uint32_t j = 0; j < declines.count; j++)
            for (uint32_t k = 0; k < own->count; k++)
                if (fc_key_eq(&declines.items[j].governor, &own->keys[k]))
                    review->items[i].declined_here = true;
    }
}

void fc_review_skip_declined(const struct fc_cli *cli, struct fc_review *review)
{
    for (size_t i = 0; i < review->count; i++) {
        struct fc_review_item *item = &review->items[i];
        if (!item->declined || !item->chosen)
            continue;
        item->chosen = false;
        const char *hex = fc_hex_of(&item->stable_id);
        if (item->declined_here) {
            fc_cli_note(cli, "%.8s was not signed, because you declined it; use --only %.8s", hex,
                        hex);
        } else if (!fc_tally_complete(&item->tally)) {
            review->skipped = true;
            fc_cli_warn(cli,
                        "%.8s was not signed: another governor has declined it. If you disagree "
                        "with the reason, sign it with --only %.8s",
                        hex, hex);
        }
    }
}

void fc_review_declines_print(const struct fc_cli *cli, const struct fc_ledger *ledger,
                              const struct fc_review_item *item)
{
    struct fc_declines declines;
    read_declines(cli, ledger, item, &declines);
    for (uint32_t i = 0; i < declines.count; i++) {
        printf("    declined by ");
        fc_terminal_put(stdout, declines.names[i], FC_TEXT_BYTES_MAX, false);
        printf(": ");
        fc_terminal_put(stdout, fc_span_str(declines.items[i].reason), FC_TEXT_BYTES_MAX, false);
        printf("\n");
    }
}

void fc_review_declines_json(const struct fc_cli *cli, const struct fc_ledger *ledger,
                             const struct fc_review_item *item, struct fc_json *json)
{
    struct fc_declines declines;
    read_declines(cli, ledger, item, &declines);
    fc_json_array(json, "declines");
    fc_declines_json(json, &declines);
    fc_json_end(json);
}
