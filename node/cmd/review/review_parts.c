/* A dataset that is too large for one entry continues in further entries, its "parts". It is taken
 * down with one record for each part, because governors' signatures merge only if their nodes write
 * identical records. Governors see and sign these as one decision.
 *
 * To that end, the parts' items are moved to the end of the review's list (the last
 * `review->part_count` items), which is not shown. Each has the id of its dataset's item in
 * `shown_with`. */
#include <stdlib.h>

#include "node/cmd/review/internal.h"
#include "node/control/cli/rules/rules_client.h"
#include "node/governance/governance.h"
#include "store/core/record/part.h"
#include "store/core/record/rule.h"

/* Parses an item that takes down an entry: either one version of it, or all versions, which is
 * called a block. A block is a takedown whose reason ends in a tag that encodes a rule.
 * `rule->reason` is set to the reason without any tag. Returns false for all other items, including
 * lapsed ones, lifts of blocks, and rules that are not about an entry. */
static bool read_takedown(const struct fc_review_item *item, struct fc_takedown *takedown,
                          struct fc_rule *rule)
{
    if (item->parsed.type != FC_RECORD_TAKEDOWN || item->lapsed.len > 0 ||
        fc_takedown_parse(&item->parsed, takedown) != FC_OK)
        return false;
    return !fc_rule_read(takedown->reason, rule) || rule->kind == FC_RULE_BLOCK;
}

/* Called with the entry that a takedown names. If that entry is a part, stores the key hash of its
 * dataset in `ctx`. */
static enum fc_err find_parent_dataset(void *ctx, const struct fc_message_entry *entry)
{
    struct fc_hash *dataset = ctx;
    if (fc_part_is(entry->entry.key))
        *dataset = fc_key_hash(fc_part_whole(entry->entry.key));
    return FC_OK;
}

/* Given the takedown of a part and the key hash of its dataset, finds the item that takes down that
 * dataset, or returns NULL. Both takedowns must have the same participant, charter and reason. The
 * dataset's reason may have a block's tag in addition. */
static struct fc_review_item *find_dataset_item(struct fc_review *review,
                                                const struct fc_takedown *part,
                                                const struct fc_hash *dataset)
{
    for (size_t i = 0; i < review->count; i++) {
        struct fc_takedown other;
        struct fc_rule rule;
        if (read_takedown(&review->items[i], &other, &rule) && fc_hash_eq(&other.key, dataset) &&
            fc_hash_eq(&other.participant, &part->participant) &&
            fc_hash_eq(&other.charter, &part->charter) &&
            (fc_span_eq(other.reason, part->reason) || fc_span_eq(rule.reason, part->reason)))
            return &review->items[i];
    }
    return nullptr;
}

/* Links the item to its dataset's if it takes down a part. A takedown has only the hash of the
 * entry's key, so the node is asked for the key. */
static void mark_if_part(struct fc_client *client, struct fc_review *review,
                         struct fc_review_item *item)
{
    struct fc_takedown takedown;
    struct fc_rule rule;
    struct fc_hash dataset = {{0}};
    if (!read_takedown(item, &takedown, &rule) || rule.kind == FC_RULE_BLOCK ||
        fc_client_covered(client, &takedown.participant, &takedown.key, FC_COVERED_ENTRY,
                          find_parent_dataset, &dataset) != FC_OK ||
        fc_hash_is_zero(&dataset))
        return;

    struct fc_review_item *dataset_item = find_dataset_item(review, &takedown, &dataset);
    if (!dataset_item)
        return;
    item->shown_with = dataset_item->id;
    dataset_item->part_count++;
    review->part_count++;
}

/* Moves the parts' items to the end of the list, keeping the order of the other items. */
static void move_parts_last(struct fc_review *review)
{
    size_t shown = 0;
    for (size_t i = 0; i < review->count; i++) {
        const struct fc_review_item item = review->items[i];
        if (fc_hash_is_zero(&item.shown_with)) {
            review->items[i] = review->items[shown];
            review->items[shown++] = item;
        }
    }
}

void fc_review_find_parts(const struct fc_cli *cli, struct fc_review *review)
{
    struct fc_cli cli_copy = *cli; /* a node that cannot be asked does not fail the command */
    struct fc_client *client = nullptr;
    size_t takedowns = 0;
    for (size_t i = 0; i < review->count; i++)
        if (review->items[i].parsed.type == FC_RECORD_TAKEDOWN)
            takedowns++;
    /* A dataset with parts needs at least two takedowns, so with fewer there is nothing to link. */
    if (takedowns < 2 || !fc_home_has(&cli_copy.home, "store/data.mdb") ||
        fc_client_open(&cli_copy, &client) != FC_OK)
        return;

    for (size_t i = 0; i < review->count; i++)
        mark_if_part(client, review, &review->items[i]);
    fc_client_close(client);
    move_parts_last(review);
}

/* Returns the item of the dataset that a part belongs to. It always exists. */
static const struct fc_review_item *dataset_item_of(const struct fc_review *review,
                                                    const struct fc_review_item *part)
{
    const struct fc_review_item *item = review->items;
    while (!fc_hash_eq(&item->id, &part->shown_with))
        item++;
    return item;
}

void fc_review_choose_parts(struct fc_review *review)
{
    for (size_t i = review->count - review->part_count; i < review->count; i++) {
        struct fc_review_item *part = &review->items[i];
        const struct fc_review_item *dataset_item = dataset_item_of(review, part);
        /* A part follows a dataset that was chosen or declined. Otherwise it keeps its own
         * choice. */
        if (dataset_item->chosen || dataset_item->declined)
            part->chosen = dataset_item->chosen;
    }
}

static bool matches_any_id(const struct fc_review_item *item, const char *const *ids, size_t count)
{
    for (size_t i = 0; i < count; i++)
        if (fc_review_has_id(item, ids[i]))
            return true;
    return false;
}

/* Loads the pending records into `review` and links the parts to their datasets, so that
 * fc_review_drop can find the parts. */
static enum fc_exit list_pending(struct fc_cli *cli, struct fc_review *review)
{
    struct fc_ledger *ledger = nullptr;
    char *path = fc_home_path(&cli->home, "to-sign.fcr");
    enum fc_exit status;
    if (path)
        status = fc_governance_open(cli, nullptr, &ledger);
    else
        status = fc_cli_fail(cli, FC_E_NOMEM, "cannot start");
    if (status == FC_EXIT_OK)
        status = fc_review_add_file(cli, path, ledger, review);
    if (status == FC_EXIT_OK || status == FC_EXIT_MISSING)
        status = fc_review_add_signed_records(cli, ledger, review);
    fc_review_assign_ids(review);
    fc_review_find_parts(cli, review);
    fc_ledger_destroy(ledger);
    free(path);
    return status;
}

enum fc_exit fc_review_drop(struct fc_cli *cli, const char *const *ids, size_t count)
{
    struct fc_review review = {};
    struct fc_cli quiet = *cli;
    quiet.quiet = true;
    /* A damaged item can be dropped even if it cannot be listed. */
    if (fc_home_has(&cli->home, "store/data.mdb"))
        (void)list_pending(&quiet, &review);

    enum fc_exit status = fc_applications_drop(cli, ids, count);
    /* Also drop the parts of each dropped dataset, except those that `ids` already covered. */
    for (size_t i = review.count - review.part_count; i < review.count; i++) {
        const struct fc_review_item *part = &review.items[i];
        if (status == FC_EXIT_OK && matches_any_id(dataset_item_of(&review, part), ids, count) &&
            !matches_any_id(part, ids, count))
            status = fc_applications_drop(&quiet, &(const char *){fc_hex_of(&part->id)}, 1);
    }
    fc_review_finish(&review);
    return status;
}
