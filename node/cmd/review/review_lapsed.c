/* Lapsed decisions in a governor's review. A decision (a certificate, revocation or takedown) names
 * the charter under which it was signed. When that charter is replaced, the decision lapses unless
 * the new one carries it over.
 *
 * There are two kinds. Complete decisions that were left out are still in the ledger. Partly signed
 * ("unfinished") ones are not, so they are kept in HOME/lapsed.fcr until they are signed or
 * dismissed. Both are "reissued": offered as a new, unsigned record under the charter in force,
 * with the old record in the item's `lapsed`. */
#include "node/cmd/review/internal.h"

#include <inttypes.h>
#include <unistd.h>

#include "node/control/render/record_text.h"
#include "node/os/terminal.h"
#include "node/state/home/lapsed_decisions.h"
#include "store/core/proof/proof.h"
#include "store/util/list.h"
#include "store/util/os/file.h"

/* The state of one call of fc_review_add_lapsed. */
struct reissue {
    const struct fc_ledger *ledger;
    const struct fc_held *charter; /* in force */
    struct fc_review *review;
    struct fc_buf dismissed;  /* hashes of the decisions dismissed in this home */
    struct fc_buf unfinished; /* the next contents of HOME/lapsed.fcr */
};

static bool is_signed_by_governor(const struct fc_record *record, const struct fc_charter *charter)
{
    for (uint32_t i = 0; i < charter->governor_count; i++)
        if (fc_record_signed_by(record, &charter->governors[i].key))
            return true;
    return false;
}

static bool has_record(const struct fc_review *review, const struct fc_hash *hash)
{
    for (size_t i = 0; i < review->count; i++)
        if (fc_hash_eq(&review->items[i].parsed.hash, hash))
            return true;
    return false;
}

/* Adds the decision to the review under the charter in force, unless it was dismissed or has
 * already been reissued. */
static enum fc_err add_reissued(struct reissue *reissue, const struct fc_record *old)
{
    struct fc_review *review = reissue->review;
    struct fc_review_item item = {.id = old->hash, .kind = "lapsed"};
    /* `dismissed` has the format of a charter's carry list, hence this lookup function. */
    if (fc_carry_contains(fc_buf_span(&reissue->dismissed), &old->hash))
        return FC_OK;

    fc_buf_append(&item.lapsed, old->bytes.data, old->bytes.len);
    enum fc_err err = fc_buf_check(&item.lapsed);
    if (err == FC_OK)
        err = fc_ledger_reissue(reissue->ledger, old, &item.record);
    if (err == FC_OK)
        err = fc_record_parse(fc_buf_span(&item.record), &item.parsed);

    bool is_new = err == FC_OK && !fc_ledger_find(reissue->ledger, &item.parsed.hash) &&
                  !has_record(review, &item.parsed.hash);
    /* fc_list_room_of grows the array for one more item, and fails only without memory. */
    if (is_new && fc_list_room_of(review->items, review->count)) {
        item.unverified = !is_signed_by_governor(old, &reissue->charter->charter);
        review->items[review->count++] = item;
        /* A decision that the ledger lacks was only partly signed, and must be kept in the file. */
        if (!fc_ledger_find(reissue->ledger, &old->hash))
            fc_buf_append(&reissue->unfinished, old->bytes.data, old->bytes.len);
        return FC_OK;
    }

    fc_buf_finish(&item.lapsed);
    fc_buf_finish(&item.record);
    /* A new item gets here only if the list could not grow. Only a lack of memory is an error: a
     * record that cannot be reissued, such as a recovery, is skipped. */
    return is_new || err == FC_E_NOMEM ? FC_E_NOMEM : FC_OK;
}

/* Reissues the review's items that name a charter other than the one in force, and removes the
 * originals. Further signatures would not make those count. */
static enum fc_err reissue_unfinished(struct reissue *reissue)
{
    enum fc_err err = FC_OK;
    for (size_t i = reissue->review->count; i-- > 0 && err == FC_OK;) {
        struct fc_record old = reissue->review->items[i].parsed;
        const struct fc_held *old_charter = fc_ledger_charter_of(reissue->ledger, &old);
        if (old_charter && old_charter != reissue->charter) {
            const size_t count = reissue->review->count;
            err = add_reissued(reissue, &old);
            if (reissue->review->count > count)
                reissue->review->items[count].named = reissue->review->items[i].named;
            fc_review_remove(reissue->review, i);
        }
    }
    return err;
}

/* Reissues the fully signed decisions in the ledger that a later charter left out. */
static enum fc_err reissue_complete(struct reissue *reissue)
{
    struct fc_decisions lapsed;
    enum fc_err err = fc_ledger_lapsed(reissue->ledger, &lapsed);
    for (size_t i = 0; i < lapsed.count && err == FC_OK; i++)
        err = add_reissued(reissue, &lapsed.list[i]->record);
    free(lapsed.list);
    return err;
}

/* Whether the review has a revocation or a lapsed certificate of the participant. */
static bool is_being_decided(const struct fc_review *review, const struct fc_hash *participant)
{
    for (size_t i = 0; i < review->count; i++) {
        const struct fc_review_item *item = &review->items[i];
        struct fc_revocation revocation;
        struct fc_certificate certificate;
        if (item->parsed.type == FC_RECORD_REVOCATION &&
            fc_revocation_parse(&item->parsed, &revocation) == FC_OK &&
            fc_hash_eq(&revocation.participant, participant))
            return true;
        if (item->lapsed.len > 0 && item->parsed.type == FC_RECORD_CERTIFICATE &&
            fc_certificate_parse(&item->parsed, &certificate) == FC_OK &&
            fc_hash_eq(&certificate.participant, participant))
            return true;
    }
    return false;
}

/* Removes each certificate that this run drafted for a participant who also has a revocation or a
 * lapsed certificate in the review. The newer certificate would end the revocation. Records that
 * existed before this run (the kind "signature") stay. */
static void hold_back_certificates(struct fc_cli *cli, struct fc_review *review)
{
    for (size_t i = review->count; i-- > 0;) {
        const struct fc_review_item *item = &review->items[i];
        char line[FC_RECORD_LINE_BYTES];
        if (!item->is_certificate || strcmp(item->kind, "signature") == 0 ||
            !is_being_decided(review, &item->participant))
            continue;
        fc_cli_note(cli, "%s: not offered until the other decision on this participant is settled",
                    fc_record_line(&item->parsed, line));
        fc_review_remove(review, i);
    }
}

static enum fc_err save_unfinished(const char *path, const struct fc_buf *records)
{
    enum fc_err err = fc_buf_check(records);
    if (err == FC_OK && records->len > 0)
        return fc_file_write(path, fc_buf_span(records), 0644, false);
    if (err == FC_OK)
        unlink(path);
    return err;
}

/* Adds both kinds of lapsed decision to the review. On a node, HOME/lapsed.fcr is first loaded into
 * the review, and afterwards rewritten with the unfinished decisions that are still on offer. */
enum fc_exit fc_review_add_lapsed(struct fc_cli *cli, const struct fc_ledger *ledger, bool on_node,
                                  struct fc_review *review)
{
    bool disputed = false;
    struct reissue reissue = {
        .ledger = ledger, .charter = fc_ledger_charter(ledger, &disputed), .review = review};
    /* Nothing is reissued while two rival charters are in dispute. */
    if (!reissue.charter || disputed)
        return FC_EXIT_OK;

    char *path = fc_home_path(&cli->home, "lapsed.fcr");
    enum fc_exit status = FC_EXIT_OK;
    if (on_node && path)
        status = fc_review_add_file(cli, path, ledger, review);
    if (status != FC_EXIT_OK && status != FC_EXIT_MISSING) {
        free(path);
        return status;
    }

    enum fc_err err = path ? fc_lapsed_read_dismissed(&cli->home, &reissue.dismissed) : FC_E_NOMEM;
    if (err == FC_OK)
        err = reissue_unfinished(&reissue);
    if (err == FC_OK)
        err = reissue_complete(&reissue);
    if (err == FC_OK && on_node)
        err = save_unfinished(path, &reissue.unfinished);
    hold_back_certificates(cli, review);

    fc_buf_finish(&reissue.dismissed);
    fc_buf_finish(&reissue.unfinished);
    free(path);
    if (err == FC_OK)
        return FC_EXIT_OK;
    return fc_cli_fail(cli, err, "cannot list the lapsed decisions");
}

/* The only certificate that is offered again with g = 1 although its participant is a member. */
static bool is_first_certificate_of_member(const struct fc_review_item *item,
                                           const struct fc_ledger *ledger)
{
    struct fc_certificate certificate;
    struct fc_participant member;
    return item->parsed.type == FC_RECORD_CERTIFICATE &&
           fc_certificate_parse(&item->parsed, &certificate) == FC_OK && certificate.g == 1 &&
           fc_ledger_participant(ledger, &certificate.participant, &member) == FC_OK;
}

void fc_review_lapsed_print(const struct fc_review_item *item, const struct fc_ledger *ledger)
{
    struct fc_record old;
    if (item->lapsed.len == 0 || fc_record_parse(fc_buf_span(&item->lapsed), &old) != FC_OK)
        return;
    const struct fc_held *old_charter = fc_ledger_charter_of(ledger, &old);
    const struct fc_charter *current = &fc_ledger_charter(ledger, nullptr)->charter;
    size_t signers = 0;
    printf("    lapsed: %s under charter %" PRIu64 " by ",
           fc_ledger_find(ledger, &old.hash) ? "signed" : "partly signed",
           old_charter ? old_charter->charter.version : 0);
    for (uint32_t i = 0; old_charter && i < old_charter->charter.governor_count; i++) {
        const struct fc_governor *governor = &old_charter->charter.governors[i];
        if (!fc_record_signed_by(&old, &governor->key))
            continue;
        fputs(signers++ ? ", " : "", stdout);
        fc_terminal_put(stdout, governor->name, 80, false);
        fputs(fc_proof_governs(current, &governor->key) ? "" : " (retired)", stdout);
    }
    puts(signers ? "" : "no governor");
    if (is_first_certificate_of_member(item, ledger))
        puts("    This is the member's first certificate. It changes no key, but nodes that pinned "
             "early need it");
    if (item->unverified)
        puts(
            "    UNVERIFIED: no current governor signed it, so it may be backdated. Check that it "
            "was decided,\n    then sign it by its number or with --only; otherwise use --dismiss");
}

/* Whether the argument of --dismiss selects this item. It is either an id prefix, or "unverified"
 * for all lapsed decisions that no current governor signed. */
static bool matches_id(const struct fc_review_item *item, const char *id)
{
    return (item->lapsed.len > 0 || item->overtaken.len > 0) &&
           (strcmp(id, "unverified") == 0 ? item->unverified : fc_review_has_id(item, id));
}

static enum fc_exit check_id(struct fc_cli *cli, const struct fc_review *review, const char *id)
{
    size_t found = 0;
    for (size_t i = 0; i < review->count; i++)
        if (matches_id(&review->items[i], id))
            found++;
    if (found == 1 || strcmp(id, "unverified") == 0)
        return FC_EXIT_OK;
    if (found > 1) {
        fc_cli_warn(cli, "--dismiss %.64s: the id prefix is ambiguous; nothing was dismissed", id);
        return FC_EXIT_USAGE;
    }
    fc_cli_warn(cli,
                "--dismiss %.64s: no lapsed decision has that id, and no overtaken proposal; "
                "nothing was dismissed. If it is only in a file, name that file too",
                id);
    return FC_EXIT_MISSING;
}

enum fc_exit fc_review_dismiss(struct fc_cli *cli, const char *const *ids, uint32_t count,
                               struct fc_review *review)
{
    struct fc_buf hashes = {};
    enum fc_exit status = FC_EXIT_OK;
    for (uint32_t i = 0; i < count && status == FC_EXIT_OK; i++)
        status = check_id(cli, review, ids[i]);
    if (status != FC_EXIT_OK || count == 0)
        return status;

    for (size_t i = review->count; i-- > 0;) {
        bool named = false;
        for (uint32_t j = 0; j < count && !named; j++)
            named = matches_id(&review->items[i], ids[j]);
        if (named) {
            fc_buf_append(&hashes, review->items[i].id.b, sizeof(struct fc_hash));
            fc_review_remove(review, i);
        }
    }

    enum fc_err err = fc_buf_check(&hashes);
    if (err == FC_OK)
        err = fc_lapsed_dismiss(&cli->home, fc_buf_span(&hashes));
    if (err == FC_OK)
        fc_cli_note(cli, "%zu dismissed, on this node only", hashes.len / sizeof(struct fc_hash));
    fc_buf_finish(&hashes);
    if (err == FC_OK)
        return FC_EXIT_OK;
    return fc_cli_fail(cli, err, "cannot record what is dismissed");
}
