#include "node/governance/review/review_queue.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "node/control/render/record_text.h"
#include "node/governance/governance.h"
#include "node/governance/summary/no_effect.h"
#include "node/os/clock.h"
#include "node/state/home/applications.h"
#include "node/state/home/certificate_expiry.h"
#include "node/state/home/cosigned.h"
#include "node/state/home/hash_folder.h"
#include "node/state/pending/pairs.h"
#include "node/state/pending/renewals.h"
#include "node/state/pending/work.h"
#include "store/util/append.h"
#include "store/util/list.h"

static void item_finish(struct fc_review_item *item)
{
    fc_buf_finish(&item->carry_list);
    fc_buf_finish(&item->duplicates);
    fc_buf_finish(&item->shared_site);
    fc_buf_finish(&item->conflicts);
    fc_buf_finish(&item->record);
    fc_buf_finish(&item->lapsed);
    fc_buf_finish(&item->overtaken);
    fc_buf_finish(&item->continuation);
    fc_buf_finish(&item->difference);
}

void fc_review_remove(struct fc_review *review, size_t index)
{
    struct fc_review_item *item = &review->items[index];
    item_finish(item);
    review->count--;
    memmove(item, item + 1, (review->count - index) * sizeof *item);
}

void fc_review_finish(struct fc_review *review)
{
    for (size_t i = 0; i < review->count; i++)
        item_finish(&review->items[i]);
    free(review->items);
    *review = (struct fc_review){};
}

void fc_review_assign_ids(struct fc_review *review)
{
    struct fc_review_item *items = review->items;
    for (size_t i = 0; i < review->count; i++) {
        items[i].stable_id = fc_work_stable_id(&items[i].parsed);
        /* Until its redraft is signed, the node's queue knows an overtaken proposal by this id. */
        if (items[i].overtaken.len > 0)
            items[i].stable_id = items[i].id;
    }
    /* Items whose stable ids collide fall back to their own `id`. */
    for (size_t i = 0; i < review->count; i++) {
        const struct fc_hash shared = items[i].stable_id;
        for (size_t j = i + 1; j < review->count; j++) {
            if (fc_hash_eq(&items[j].stable_id, &shared)) {
                items[i].stable_id = items[i].id;
                items[j].stable_id = items[j].id;
            }
        }
    }
}

bool fc_review_has_id(const struct fc_review_item *item, const char *prefix)
{
    size_t len = strlen(prefix);
    return len >= 4 && (strncmp(fc_hex_of(&item->id), prefix, len) == 0 ||
                        strncmp(fc_hex_of(&item->stable_id), prefix, len) == 0);
}

/* The participant that the record certifies; returns false if it is not a certificate. */
static bool participant_of(const struct fc_record *record, struct fc_hash *participant)
{
    union fc_record_any *body = calloc(1, sizeof *body);
    bool is_certificate =
        body && record->type == FC_RECORD_CERTIFICATE && fc_record_read_body(record, body) == FC_OK;
    if (is_certificate)
        *participant = body->certificate.participant;
    free(body);
    return is_certificate;
}

/* Takes ownership of the item, even on failure. */
static enum fc_exit add_item(struct fc_cli *cli, struct fc_review *review,
                             struct fc_review_item *item)
{
    enum fc_err err = fc_buf_check(&item->record);
    if (err == FC_OK)
        err = fc_record_parse(fc_buf_span(&item->record), &item->parsed);
    if (err == FC_OK && !fc_list_room_of(review->items, review->count))
        err = FC_E_NOMEM;
    if (err != FC_OK) {
        item_finish(item);
        return fc_cli_fail(cli, err, "cannot list the pending items");
    }
    item->is_certificate = participant_of(&item->parsed, &item->participant);
    review->items[review->count++] = *item;
    return FC_EXIT_OK;
}

/* Returns whether the review has a certificate for the participant. If `from_governor` is set,
 * certificates that this review drafted are ignored, and only those that came to be co-signed
 * count. */
static bool has_certificate_for(const struct fc_review *review, const struct fc_hash *participant,
                                bool from_governor)
{
    for (size_t i = 0; i < review->count; i++) {
        const struct fc_review_item *item = &review->items[i];
        if (item->is_certificate && fc_hash_eq(&item->participant, participant) &&
            (!from_governor || strcmp(item->kind, "signature") == 0))
            return true;
    }
    return false;
}

/* Whether a governor has already drafted a certificate for this record's participant. A second one
 * would split the signatures between the two. */
static bool is_answered_by_others(const struct fc_review *review, const struct fc_record *record)
{
    struct fc_hash participant;
    return participant_of(record, &participant) && has_certificate_for(review, &participant, true);
}

/* -- applications ------------------------------------------------------------------------------ */

/* Drafts a certificate for an application and adds it, unless the review has that application
 * already. */
static enum fc_exit add_application(struct fc_cli *cli, const struct fc_ledger *ledger,
                                    const struct fc_record *record, struct fc_review *review)
{
    struct fc_review_item item = {.id = record->hash, .kind = "application"};
    char name[80];
    for (size_t i = 0; i < review->count; i++)
        if (fc_hash_eq(&review->items[i].id, &record->hash))
            return FC_EXIT_OK;

    snprintf(name, sizeof name, "application %.12s", fc_hex_of(&record->hash));
    /* Skip an application that fails and continue with the others. */
    bool failed = fc_admission_certificate(cli, name, record, ledger, &review->terms,
                                           &item.record) != FC_EXIT_OK;
    if (failed && review->reading_named_files)
        review->named_has_no_effect = true;
    if (failed || fc_record_parse(fc_buf_span(&item.record), &item.parsed) != FC_OK ||
        is_answered_by_others(review, &item.parsed)) {
        item_finish(&item);
        return FC_EXIT_OK;
    }
    return add_item(cli, review, &item);
}

/* -- records that lack signatures -------------------------------------------------------------- */

/* If the review has a copy of the record, merges the record's signatures into it, sets `*err` to
 * the result, and returns true. Otherwise returns false. */
static bool merge_signatures(struct fc_review *review, const struct fc_record *record,
                             enum fc_err *err)
{
    for (size_t i = 0; i < review->count; i++) {
        struct fc_review_item *item = &review->items[i];
        struct fc_buf merged = {};
        if (!fc_hash_eq(&item->parsed.hash, &record->hash))
            continue;
        *err = fc_cosigned_merge(&item->parsed, record, &merged);
        if (*err == FC_OK) {
            fc_buf_finish(&item->record);
            item->record = merged;
            *err = fc_record_parse(fc_buf_span(&merged), &item->parsed);
        } else {
            fc_buf_finish(&merged);
        }
        return true;
    }
    return false;
}

/* Adds a record for co-signing, or merges it into an existing copy. `path` names its source in
 * error messages. */
static enum fc_exit add_record(struct fc_cli *cli, const char *path, const struct fc_record *record,
                               const struct fc_buf *carry_list, struct fc_review *review)
{
    struct fc_review_item item = {.id = record->hash, .kind = "signature"};
    enum fc_err err = fc_record_check_body(record);
    const bool was_merged = err == FC_OK && merge_signatures(review, record, &err);
    if (err != FC_OK)
        return fc_cli_fail(cli, err, "%s", path);
    if (was_merged)
        return FC_EXIT_OK;

    fc_buf_append(&item.carry_list, carry_list->data, carry_list->len);
    fc_buf_append(&item.record, record->bytes.data, record->bytes.len);
    return add_item(cli, review, &item);
}

/* Gives the certificate's item its continuation. If it has one already, that one stays. */
static enum fc_exit attach_continuation(struct fc_cli *cli, const struct fc_record *certificate,
                                        struct fc_span continuation, struct fc_review *review)
{
    for (size_t i = 0; i < review->count; i++) {
        struct fc_review_item *item = &review->items[i];
        if (!fc_hash_eq(&item->parsed.hash, &certificate->hash))
            continue;
        if (item->continuation.len == 0)
            fc_buf_put(&item->continuation, continuation);
        else if (!fc_span_eq(fc_buf_span(&item->continuation), continuation))
            item->has_other_recovery = true;
        if (item->continuation.failed)
            return fc_cli_fail(cli, FC_E_NOMEM, "cannot list the pending items");
    }
    return FC_EXIT_OK;
}

/* Adds a pair, or reports and skips an invalid one. A pair of an earlier charter is never reissued
 * like other decisions, because its recovery would not cover the new certificate. */
static enum fc_exit add_pair(struct fc_cli *cli, const char *path, const struct fc_ledger *ledger,
                             const struct fc_record *certificate, struct fc_span continuation,
                             struct fc_review *review)
{
    const struct fc_buf no_carry_list = {};
    char line[FC_RECORD_LINE_BYTES];
    const enum fc_err err = fc_pair_check(ledger, certificate, continuation, fc_clock_wall_ms());
    if (err == FC_E_NOMEM)
        return fc_cli_fail(cli, err, "%s", path);
    if (err != FC_OK) {
        fc_cli_warn(cli, "%s is not offered: %s", fc_record_line(certificate, line),
                    fc_pair_problem(err));
        review->named_has_no_effect = review->named_has_no_effect || review->reading_named_files;
        if (err == FC_E_STALE && !review->reading_named_files)
            fc_hash_folder_remove(&cli->home, &fc_folder_applications, &certificate->hash);
        return FC_EXIT_OK;
    }
    const enum fc_exit status = add_record(cli, path, certificate, &no_carry_list, review);
    if (status != FC_EXIT_OK)
        return status;
    return attach_continuation(cli, certificate, continuation, review);
}

/* Adds a decision or a charter. A certificate is a pair if it came with a `continuation`, or if the
 * node has stored one for it. */
static enum fc_exit add_decision(struct fc_cli *cli, const char *path,
                                 const struct fc_ledger *ledger, const struct fc_record *record,
                                 const struct fc_buf *carry_list, struct fc_span continuation,
                                 struct fc_review *review)
{
    struct fc_buf stored = {};
    enum fc_exit status;
    if (continuation.len == 0 && fc_pair_read(&cli->home, record, &stored))
        continuation = fc_buf_span(&stored);
    if (continuation.len > 0)
        status = add_pair(cli, path, ledger, record, continuation, review);
    else
        status = add_record(cli, path, record, carry_list, review);
    fc_buf_finish(&stored);
    return status;
}

/* Returns whether the record still needs a decision: the ledger does not have it, and no other
 * decision has superseded it.
 *
 * A record that can have no effect is normally dropped silently. The reason is printed in two
 * cases:
 * - The user named the record's file. This may also set `review->named_has_no_effect`.
 * - The record is a revocation that a renewal has overtaken (FC_DECISION_OUTRANKED), perhaps by
 *   accident. */
static bool check_undecided(const struct fc_cli *cli, const struct fc_ledger *ledger,
                            const struct fc_record *record, struct fc_review *review)
{
    if (fc_ledger_find(ledger, &record->hash))
        return false;
    const enum fc_decision_effect effect = fc_ledger_effect(ledger, record);
    if (effect == FC_DECISION_OVERTAKEN)
        return true; /* it is redrafted once all items have been collected */
    const bool outranked = effect == FC_DECISION_OUTRANKED;
    if (review->reading_named_files) {
        if (fc_no_effect_pending(cli, ledger, record))
            review->named_has_no_effect = true;
    } else if (outranked) {
        (void)fc_no_effect_pending(cli, ledger, record);
        fc_cli_note(cli, "Discard the old one with fedcat review --drop %.8s",
                    fc_hex_of(&record->hash));
    }
    return !outranked && !fc_cosigned_is_settled(ledger, record);
}

/* If `record` has enough signatures without those of other copies, sets `came_complete` in the
 * review's item for it. */
static void mark_if_complete(struct fc_review *review, const struct fc_record *record,
                             const struct fc_ledger *ledger)
{
    struct fc_signature_tally tally = fc_tally_of(record, ledger, nullptr);
    for (size_t i = 0; i < review->count && fc_tally_complete(&tally); i++)
        if (fc_hash_eq(&review->items[i].id, &record->hash))
            review->items[i].came_complete = true;
}

enum fc_exit fc_review_add_file(struct fc_cli *cli, const char *path,
                                const struct fc_ledger *ledger, struct fc_review *review)
{
    struct fc_record_file file;
    /* In a file, a carry list precedes its charter. It waits here until that charter is read. */
    struct fc_buf carry = {};
    enum fc_err err = fc_record_file_read(path, &file);
    if (err == FC_E_MISSING)
        return FC_EXIT_MISSING;
    if (err != FC_OK)
        return fc_governance_unread(cli, err, path);

    enum fc_exit status = FC_EXIT_OK;
    const uint8_t *end_of_continuation = file.bytes.data; /* its records are not items */
    for (size_t i = 0; i < file.count && status == FC_EXIT_OK; i++) {
        const struct fc_record *record = &file.records[i];
        if (record->bytes.data < end_of_continuation)
            continue;
        const struct fc_span continuation = fc_pair_continuation_in(&file, i);
        if (continuation.len > 0)
            end_of_continuation = continuation.data + continuation.len;

        if (record->type == FC_RECORD_CARRY) {
            fc_buf_append(&carry, record->bytes.data, record->bytes.len);
        } else if (record->type == FC_RECORD_APPLICATION) {
            status = add_application(cli, ledger, record, review);
        } else if ((record->type == FC_RECORD_CHARTER || fc_record_is_governed(record->type)) &&
                   check_undecided(cli, ledger, record, review)) {
            status = add_decision(cli, path, ledger, record, &carry, continuation, review);
            /* Whether a single copy was complete matters for charters, and for readmissions in
             * named files (see fc_review_is_on_hold). */
            if (record->type == FC_RECORD_CHARTER || review->reading_named_files)
                mark_if_complete(review, record, ledger);
            fc_buf_finish(&carry);
        } else if (record->type == FC_RECORD_CHARTER) {
            fc_buf_finish(&carry); /* it is decided, so its list is not needed */
        }
    }
    fc_buf_finish(&carry);
    fc_record_file_finish(&file);
    return status;
}

/* -- received over HTTP ------------------------------------------------------------------------ */

struct collector {
    struct fc_cli *cli;
    const struct fc_ledger *ledger;
    struct fc_review *review;
    enum fc_exit status;
};

static enum fc_err add_received_record(void *ctx, const struct fc_record *record,
                                       uint64_t received_ms)
{
    const struct fc_buf no_carry_list = {};
    struct collector *collector = ctx;
    size_t old_count = collector->review->count;
    (void)received_ms;
    if (fc_record_is_governed(record->type) &&
        check_undecided(collector->cli, collector->ledger, record, collector->review))
        collector->status = add_decision(collector->cli, "applications", collector->ledger, record,
                                         &no_carry_list, fc_span(nullptr, 0), collector->review);
    /* The count stays the same if the record was skipped, or merged into an existing item. */
    if (collector->review->count > old_count)
        collector->review->items[old_count].received_over_http = true;
    /* The error only stops the iteration; the real failure is in `status`. */
    return collector->status == FC_EXIT_OK ? FC_OK : FC_E_NOMEM;
}

static enum fc_err add_received_application(void *ctx, const struct fc_record *record,
                                            uint64_t received_ms)
{
    struct collector *collector = ctx;
    /* Skip an application if the governors have decided on its applicant since it arrived. */
    if (record->type == FC_RECORD_APPLICATION &&
        !fc_receipt_application_is_answered(&collector->cli->home, collector->ledger, record,
                                            received_ms))
        collector->status =
            add_application(collector->cli, collector->ledger, record, collector->review);
    return collector->status == FC_EXIT_OK ? FC_OK : FC_E_NOMEM;
}

static enum fc_exit add_received(struct collector *collector,
                                 enum fc_err (*visit)(void *ctx, const struct fc_record *record,
                                                      uint64_t received_ms))
{
    enum fc_err err = fc_applications_each(&collector->cli->home, collector, visit);
    if (collector->status != FC_EXIT_OK || err == FC_OK)
        return collector->status;
    return fc_cli_fail(collector->cli, err, "applications");
}

enum fc_exit fc_review_add_signed_records(struct fc_cli *cli, const struct fc_ledger *ledger,
                                          struct fc_review *review)
{
    return add_received(&(struct collector){cli, ledger, review, FC_EXIT_OK}, add_received_record);
}

enum fc_exit fc_review_add_applications(struct fc_cli *cli, const struct fc_ledger *ledger,
                                        struct fc_review *review)
{
    enum fc_exit status = fc_review_add_signed_records(cli, ledger, review);
    if (status != FC_EXIT_OK)
        return status;
    /* This adds only the applications that no governor has answered. */
    return add_received(&(struct collector){cli, ledger, review, FC_EXIT_OK},
                        add_received_application);
}

/* -- expiring certificates --------------------------------------------------------------------- */

enum fc_exit fc_review_add_renewals(struct fc_cli *cli, const struct fc_ledger *ledger,
                                    struct fc_review *review)
{
    uint64_t now_ms = fc_clock_wall_ms();
    enum fc_exit status = FC_EXIT_OK;
    for (size_t i = 0; i < fc_ledger_participant_count(ledger) && status == FC_EXIT_OK; i++) {
        struct fc_participant member;
        fc_ledger_participant_at(ledger, i, &member);
        struct fc_review_item item = {.id = member.id, .kind = "renewal"};
        if (!fc_renewal_is_due(&member, now_ms) || has_certificate_for(review, &member.id, false))
            continue;
        status = fc_admission_renewal(cli, &member, ledger, &review->terms, &item.record);
        if (status == FC_EXIT_OK)
            status = add_item(cli, review, &item);
        else
            item_finish(&item);
    }
    return status;
}

/* -- signatures -------------------------------------------------------------------------------- */

bool fc_review_is_on_hold(const struct fc_review_item *item)
{
    /* The exception is a fully signed copy in a file that the user named. */
    return item->readmits && !item->chosen && !(item->named && item->came_complete);
}

/* Recomputes each item's `tally` and `signed_here`. `keys` are the governor keys in use. */
void fc_review_count_signatures(struct fc_review *review, const struct fc_ledger *ledger,
                                const struct fc_key *keys, uint32_t key_count)
{
    for (size_t i = 0; i < review->count; i++) {
        struct fc_review_item *item = &review->items[i];
        item->tally = fc_tally_of(&item->parsed, ledger, nullptr);
        item->tally.on_hold = fc_review_is_on_hold(item);
        item->signed_here = key_count > 0;
        for (uint32_t j = 0; j < key_count; j++)
            item->signed_here = item->signed_here && fc_record_signed_by(&item->parsed, &keys[j]);
    }
}
