/* The parts of `fedcat review` that deal with work forwarded from other nodes: adding their charter
 * drafts, and choosing between certificates that governors on different nodes have drafted for the
 * same participant. The functions are declared in review_queue.h. */
#include "node/governance/review/review_queue.h"
#include "node/state/home/hash_folder.h"

#include <stdlib.h>

/* Adds the drafts of the next charter that arrived over HTTP. They are stored in a folder of the
 * home, in files that are named by hash. */
enum fc_exit fc_review_add_drafts(struct fc_cli *cli, const struct fc_ledger *ledger,
                                  struct fc_review *review)
{
    struct fc_hash_files copies;
    size_t first_new = review->count;
    enum fc_err err = fc_hash_folder_list(&cli->home, &fc_folder_drafts, &copies);
    enum fc_exit status = err == FC_OK ? FC_EXIT_OK : fc_cli_fail(cli, err, "charter drafts");
    for (size_t i = 0; i < copies.count && status == FC_EXIT_OK; i++) {
        char *path = fc_hash_folder_path(&cli->home, &fc_folder_drafts, &copies.files[i].name);
        if (path)
            status = fc_review_add_file(cli, path, ledger, review);
        else
            status = fc_cli_fail(cli, FC_E_NOMEM, "charter drafts");
        status = status == FC_EXIT_MISSING ? FC_EXIT_OK : status; /* removed meanwhile */
        free(path);
    }
    for (size_t i = first_new; i < review->count; i++)
        review->items[i].received_over_http = true;
    free(copies.files);
    return status;
}

/* The hash of the certificate as if it started at time 0; zero for other items. */
static struct fc_hash undated_hash(const struct fc_review_item *item)
{
    struct fc_certificate certificate;
    struct fc_buf body = {};
    struct fc_hash hash = {{0}};
    if (!item->is_certificate || fc_certificate_parse(&item->parsed, &certificate) != FC_OK)
        return hash;
    certificate.not_after_ms -= certificate.not_before_ms;
    certificate.not_before_ms = 0;
    if (fc_certificate_body(&certificate, &body) == FC_OK)
        hash = fc_record_hash(FC_RECORD_CERTIFICATE, fc_buf_span(&body));
    fc_buf_finish(&body);
    return hash;
}

/* Whether both are the same certificate apart from its start, and `item` is the one to keep. */
static bool supersedes(const struct fc_review_item *item, const struct fc_review_item *other)
{
    /* A pair's start is its applicant's choice, so two pairs are two claims to the id. */
    if (!item->is_certificate || !other->is_certificate || other->continuation.len > 0 ||
        !fc_hash_eq(&item->participant, &other->participant))
        return false;
    /* Prefer the one with more signatures, and then the one with the lower hash. */
    bool is_preferred = item->tally.have != other->tally.have
                            ? item->tally.have > other->tally.have
                            : fc_hash_cmp(&item->parsed.hash, &other->parsed.hash) < 0;
    struct fc_hash first = undated_hash(item), second = undated_hash(other);
    return is_preferred && !fc_hash_is_zero(&first) && fc_hash_eq(&first, &second);
}

/* Where certificates differ only in their start time, removes all but the preferred one. */
void fc_review_keep_one_certificate(struct fc_review *review)
{
    for (size_t i = review->count; i-- > 0;) {
        struct fc_review_item *item = &review->items[i];
        bool superseded = false;
        for (size_t j = 0; j < review->count && !superseded; j++) {
            superseded = supersedes(&review->items[j], item);
            review->items[j].named |= superseded && item->named;
        }
        if (superseded)
            fc_review_remove(review, i);
    }
}
