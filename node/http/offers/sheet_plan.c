#include "node/http/offers/sheet_plan.h"

#include <stdlib.h>

#include "node/control/render/buyer_filters_json.h"
#include "node/control/rpc/withheld.h"
#include "node/formats/prices/price_change.h"
#include "node/os/clock.h"
#include "store/model/description/document.h"
#include "store/util/append.h"
#include "store/util/list.h"
#include "store/util/sorted.h"

/* All problems and validation results are counted, but only this many are described. */
enum { PROBLEMS_LISTED = 200, RESULTS_LISTED = 50 };

/* Indexed by enum fc_sheet_change. */
static const char *const change_names[] = {"added", "changed", "unchanged", "failed", "skipped"};

/* The copy ends with a NUL. Its data is NULL if the arena is full. */
static struct fc_span copy_span(struct fc_arena *arena, struct fc_span bytes)
{
    const char *data = fc_arena_copy(arena, bytes);
    return (struct fc_span){(const uint8_t *)data, data ? bytes.len : 0};
}

static const char *copy_text(struct fc_arena *arena, const char *text)
{
    return fc_arena_copy(arena, fc_span_str(text ? text : ""));
}

static int by_key_hash(const void *a, const void *b)
{
    return fc_hash_cmp(&((const struct fc_plan_entry *)a)->key_hash,
                       &((const struct fc_plan_entry *)b)->key_hash);
}

/* Returns the entry that an earlier round loaded for this key, or NULL if none has. `key` is NULL
 * for a row that failed before its key was known. */
static const struct fc_plan_entry *find_entry(const struct fc_sheet_plan *plan, const char *key)
{
    if (!key || plan->sorted_count == 0)
        return nullptr;
    const struct fc_plan_entry wanted = {.key_hash = fc_key_hash(fc_span_str(key))};
    return bsearch(&wanted, plan->entries, plan->sorted_count, sizeof wanted, by_key_hash);
}

/* The sheet reader's callback that appends the published document with this key to `document`. If
 * `document` is NULL, it only tests whether there is one. A key that has not been loaded yet is
 * recorded for fc_sheet_plan_fetch, and counts as missing in this round. */
static enum fc_err get_current_document(void *ctx, const char *key, struct fc_buf *document)
{
    struct fc_sheet_plan *plan = ctx;
    const struct fc_plan_entry *entry = find_entry(plan, key);
    if (entry) {
        /* FC_E_WITHHELD tells the reader that a block removed the document. */
        if (entry->document.len == 0)
            return entry->ruling ? FC_E_WITHHELD : FC_E_MISSING;
        if (!document)
            return FC_OK;
        fc_buf_put(document, entry->document);
        return fc_buf_check(document);
    }

    if (!fc_list_room(plan->entries, plan->entry_count, plan->entry_cap))
        return FC_E_NOMEM;
    plan->entries[plan->entry_count++] =
        (struct fc_plan_entry){.key_hash = fc_key_hash(fc_span_str(key))};
    return FC_E_MISSING;
}

/* The sheet reader's callback: whether publishing under this key would make a restricted offer
 * public. */
static bool would_expose(void *ctx, const char *key)
{
    const struct fc_sheet_plan *plan = ctx;
    const struct fc_plan_entry *entry = find_entry(plan, key);
    return entry && entry->restricted && !plan->audience.group[0];
}

/* The sheet reader's callback for the published entries with a key prefix. The list is empty until
 * the caller has filled it for a later round. Returns FC_E_BOUND if some entries did not fit. */
static enum fc_err each_listed(void *ctx, const char *prefix,
                               enum fc_err (*each)(void *arg, const char *key,
                                                   struct fc_span document),
                               void *arg)
{
    struct fc_sheet_plan *plan = ctx;
    enum fc_err err = FC_OK;
    plan->wants_list = true;
    for (size_t i = 0; i < plan->listed_count && err == FC_OK; i++)
        if (strncmp(plan->listed[i].key, prefix, strlen(prefix)) == 0)
            err = each(arg, plan->listed[i].key, plan->listed[i].document);
    return err == FC_OK && plan->list_arena.over_limit ? FC_E_BOUND : err;
}

static void add_problem(void *ctx, const struct fc_sheet_problem *problem)
{
    struct fc_sheet_plan *plan = ctx;
    struct fc_json *json = plan->problems;
    plan->problem_count++;
    if (plan->problem_count > PROBLEMS_LISTED)
        return;
    fc_json_object(json, nullptr);
    fc_sheet_problem_json(json, problem);
    fc_json_end(json);
}

/* Checks whether the offer may be published, and returns the change to plan for it. Three obstacles
 * are reported as problems:
 * - The key is blocked (`ruling` is FC_RULE_BLOCK). The result is FC_SHEET_FAILED.
 * - The entry comes from a source, whose next harvest would undo the change. That fails too.
 * - The current version was taken down, and `ruling` is 0: there is no block, not even a lifted
 *   one. The offer may be published, with a warning. */
static enum fc_sheet_change permitted_change(struct fc_sheet_plan *plan,
                                             const struct fc_sheet_offer *offer)
{
    const bool publishes = offer->change == FC_SHEET_ADDED || offer->change == FC_SHEET_CHANGED;
    const struct fc_plan_entry *existing = publishes ? find_entry(plan, offer->key) : nullptr;
    /* Nothing can stand in the way of a row that publishes nothing, or of a new offer whose key has
     * no block or takedown. */
    if (!existing ||
        !(offer->change == FC_SHEET_CHANGED || existing->ruling || existing->taken_down))
        return offer->change;

    const struct fc_source *source = fc_feed_sources_owner(plan->sources, &existing->key_hash);
    struct fc_sheet_problem problem = {.worksheet = offer->worksheet,
                                       .row = offer->row,
                                       .column = "",
                                       .heading = "",
                                       .value = offer->title,
                                       .published = ""};
    if (existing->ruling == FC_RULE_BLOCK) {
        problem.code = "blocked";
        problem.message = "this offer is blocked: it cannot be published until the block is lifted";
    } else if (source) {
        problem.code = "from_source";
        problem.value = source->name;
        problem.message = "this offer is harvested from a source: change it there";
    } else if (existing->taken_down && !existing->ruling) {
        problem.code = "taken_down";
        problem.warning = true;
        problem.message = "this offer was taken down: only a corrected version will be shown";
    } else {
        return offer->change;
    }
    add_problem(plan, &problem);
    return problem.warning ? offer->change : FC_SHEET_FAILED;
}

/* Reports a changed offer whose monthly cost is suspicious or lost. Unless the upload is forced, a
 * suspicious one is held: `*change` becomes FC_SHEET_FAILED. */
static enum fc_err review_price(struct fc_sheet_plan *plan, const struct fc_sheet_offer *offer,
                                enum fc_sheet_change *change)
{
    struct fc_price_change price;
    char message[FC_PRICE_CHANGE_BYTES + 64];
    const enum fc_err err = fc_price_change_find(offer->published, offer->document,
                                                 fc_clock_wall_ms(), &price, nullptr);
    if (err != FC_OK || price.verdict == FC_PRICE_ORDINARY)
        return err;

    const bool is_held = price.verdict == FC_PRICE_SUSPICIOUS && !plan->options.force;
    (void)snprintf(message, sizeof message, "%s. %s", price.text,
                   is_held ? "Correct the price, or force the upload" : "Check the price");
    add_problem(plan, &(struct fc_sheet_problem){.code = "suspicious_price",
                                                 .warning = !is_held,
                                                 .worksheet = offer->worksheet,
                                                 .row = offer->row,
                                                 .column = "",
                                                 .heading = "",
                                                 .value = price.after,
                                                 .message = message,
                                                 .published = price.before});
    if (is_held)
        *change = FC_SHEET_FAILED;
    return FC_OK;
}

static const char *join_fields(struct fc_arena *arena, const struct fc_sheet_offer *offer)
{
    struct fc_buf text = {};
    for (size_t i = 0; i < offer->field_count; i++) {
        fc_buf_text(&text, i > 0 ? ", " : "");
        fc_buf_text(&text, offer->fields[i]);
    }
    const char *joined = text.failed ? nullptr : fc_arena_copy(arena, fc_buf_span(&text));
    fc_buf_finish(&text);
    return joined;
}

/* Adds the offer's key, its old document and its new document to the plan's hash. */
static void hash_change(struct fc_sheet_plan *plan, const struct fc_planned_offer *offer)
{
    const struct fc_plan_entry *existing = find_entry(plan, offer->key);
    const struct fc_hash parts[] = {
        fc_key_hash(fc_span_str(offer->key)),
        fc_sha256(existing && existing->document.len > 0 ? existing->document : fc_span_str("")),
        fc_sha256(offer->document),
    };
    fc_hasher_add(&plan->hasher, fc_span(parts, sizeof parts));
}

static enum fc_err plan_offer(struct fc_sheet_plan *plan, const struct fc_sheet_offer *offer)
{
    if (plan->offer_count == FC_PLAN_OFFERS_MAX)
        return FC_E_BOUND;
    if (!fc_list_room(plan->offers, plan->offer_count, plan->offer_cap))
        return FC_E_NOMEM;

    enum fc_sheet_change change = permitted_change(plan, offer);
    /* An offer that only moves to another audience has no `published` document. */
    if (change == FC_SHEET_CHANGED && offer->published.len > 0) {
        const enum fc_err err = review_price(plan, offer, &change);
        if (err != FC_OK)
            return err;
    }
    const bool publishes = change == FC_SHEET_ADDED || change == FC_SHEET_CHANGED;
    const struct fc_planned_offer planned = {
        .change = change,
        .key = copy_text(&plan->arena, offer->key),
        .title = copy_text(&plan->arena, offer->title),
        .worksheet = copy_text(&plan->arena, offer->worksheet),
        .row = offer->row,
        .document = copy_span(&plan->arena, publishes ? offer->document : fc_span_str("")),
        .fields = join_fields(&plan->arena, offer),
    };
    plan->offers[plan->offer_count++] = planned;
    if (!planned.key || !planned.title || !planned.worksheet || !planned.document.data ||
        !planned.fields)
        return fc_arena_error(&plan->arena);
    plan->counts[change]++;
    if (publishes)
        hash_change(plan, &planned);
    return FC_OK;
}

/* The sheet reader's callback for each offer. If the offer is currently restricted, the whole sheet
 * is refused in two cases. One is that the caller may not read the offer. The other is that the
 * upload names no audience: the user may have forgotten the group, and the sheet's new offers would
 * then become public. */
static enum fc_err add_offer(void *ctx, const struct fc_sheet_offer *offer)
{
    struct fc_sheet_plan *plan = ctx;
    const struct fc_plan_entry *existing = find_entry(plan, offer->key);
    const bool has_audience = plan->audience.group[0] || plan->audience.is_public;
    struct fc_sheet_offer adjusted = *offer;
    if (existing && existing->restricted && (existing->unreadable || !has_audience))
        return FC_E_DENIED;
    /* An unchanged offer must still be published again if its audience changes. */
    if (existing && existing->changes_audience && offer->change == FC_SHEET_UNCHANGED) {
        adjusted.change = FC_SHEET_CHANGED;
        adjusted.document = existing->document;
    }
    return plan_offer(plan, &adjusted);
}

/* Removes duplicates from the keys that this round has recorded. The sheet reader may ask for a key
 * several times, but it should be fetched only once. */
static void drop_repeated_keys(struct fc_sheet_plan *plan)
{
    size_t count = plan->entry_count - plan->sorted_count;
    if (count < 2)
        return;
    struct fc_plan_entry *wanted = plan->entries + plan->sorted_count;
    plan->entry_count =
        plan->sorted_count + fc_sort_unique(wanted, count, sizeof *wanted, by_key_hash);
}

enum fc_err fc_sheet_plan_read(struct fc_sheet_plan *plan)
{
    const struct fc_sheet_sink sink = {.ctx = plan,
                                       .get_published = get_current_document,
                                       .list_published = each_listed,
                                       .would_expose = would_expose,
                                       .offer = add_offer,
                                       .problem = add_problem};
    if (plan->entry_count > 1)
        qsort(plan->entries, plan->entry_count, sizeof *plan->entries, by_key_hash);
    plan->sorted_count = plan->entry_count;

    /* Discard the results of the previous round. */
    plan->stale = false;
    plan->offer_count = plan->problem_count = 0;
    memset(plan->counts, 0, sizeof plan->counts);
    fc_arena_finish(&plan->arena);
    plan->arena.bytes_max = plan->entry_arena.bytes_max = plan->list_arena.bytes_max =
        FC_PLAN_BYTES_MAX;
    fc_json_destroy(plan->problems);
    plan->problems = fc_json_create();
    fc_json_array(plan->problems, nullptr);

    fc_hasher_init(&plan->hasher, "fedcat sheet");
    if (plan->audience.group[0] || plan->audience.is_public)
        fc_hasher_add(&plan->hasher, fc_span(&plan->audience, sizeof plan->audience));
    enum fc_err err = fc_sheet_read(plan->bytes, &plan->options, &sink);
    plan->hash = fc_hasher_end(&plan->hasher);

    /* A file that the reader rejects before its first offer, as malformed or too large, is
     * `refused`. That is not an error, because the preview must show the reason. But if FC_E_BOUND
     * came from each_listed, whose list was full, it is returned. */
    plan->refused = (err == FC_E_FORMAT || err == FC_E_BOUND) && plan->offer_count == 0 &&
                    !plan->list_arena.over_limit;
    drop_repeated_keys(plan);
    return plan->refused ? FC_OK : err;
}

/* Appends the document of a public entry or a restricted offer to `content`, and sets the flags of
 * `entry`. Returns FC_E_MISSING if there is no such document, and FC_E_WITHHELD if it was taken
 * down. An entry that is hidden because the governors froze the feed counts as withheld too, so
 * that the preview does not reveal its values. */
static enum fc_err read_document(const struct fc_sheet_plan *plan, const struct fc_own_feed *feed,
                                 struct fc_plan_entry *entry, struct fc_buf *content)
{
    struct fc_buf entry_buf = {};
    /* `offer.entry.entry` receives the struct fc_entry, whether the entry is public or restricted.
     * The rest of `offer` is set only for a restricted offer. */
    struct fc_own_offer offer;
    struct fc_withheld withheld = {};
    enum fc_err err = fc_replica_entry(feed->replica, &feed->participant, &entry->key_hash,
                                       &entry_buf, &offer.entry.entry);
    /* A key that the public replica lacks may be that of a restricted offer. */
    const bool restricted = err == FC_E_MISSING;
    if (restricted)
        err = fc_own_feed_offer(feed, &entry->key_hash, &entry_buf, &offer);
    if (err == FC_OK &&
        fc_replica_hidden(feed->replica, &feed->participant, offer.entry.entry.version))
        err = FC_E_WITHHELD;

    if (err == FC_OK && !restricted) {
        err = fc_replica_content(feed->replica, &feed->participant, &entry->key_hash, content);
        /* A public entry changes its audience if the upload names a group. */
        entry->changes_audience = err == FC_OK && plan->audience.group[0];
        entry->taken_down = err == FC_E_WITHHELD;
        if (entry->taken_down)
            fc_withheld_read(feed->replica, &feed->participant, &offer.entry.entry, &withheld);
        /* A takedown without a signed record was made by this node's operator, and counts as a
         * block. */
        if (withheld.known && fc_hash_is_zero(&withheld.record))
            entry->ruling = FC_RULE_BLOCK;
    } else if (err == FC_OK) {
        entry->restricted = true;
        entry->changes_audience = !fc_span_eq(offer.group, fc_span_str(plan->audience.group));
        entry->unreadable = !feed->readable;
        fc_buf_put(content, feed->readable ? offer.document : fc_span_str(""));
        err = fc_buf_check(content);
    }
    fc_buf_finish(&entry_buf);
    return err;
}

enum fc_err fc_sheet_plan_fetch(struct fc_sheet_plan *plan, const struct fc_own_feed *feed)
{
    struct fc_plan_entry *entry = &plan->entries[plan->fetched_count++];
    struct fc_buf content = {};
    entry->ruling = fc_withheld_block_of(feed->replica, &feed->participant, &entry->key_hash);
    enum fc_err err = read_document(plan, feed, entry, &content);
    /* The last round assumed that there was nothing under this key. If that was wrong, the sheet
     * must be read again. */
    if (err == FC_OK || entry->ruling || entry->taken_down)
        plan->stale = true;
    if (err == FC_OK) {
        entry->document = copy_span(&plan->entry_arena, fc_buf_span(&content));
        if (!entry->document.data)
            err = fc_arena_error(&plan->entry_arena);
    }
    fc_buf_finish(&content);
    return err == FC_E_MISSING || err == FC_E_WITHHELD ? FC_OK : err;
}

enum fc_err fc_sheet_plan_add_listed(struct fc_sheet_plan *plan, const struct fc_own_feed *feed,
                                     const struct fc_entry *entry)
{
    struct fc_plan_entry found = {.key_hash = entry->key_hash};
    struct fc_buf content = {};
    if (plan->list_arena.over_limit || !fc_span_begins(entry->key, fc_span_str(plan->options.base)))
        return FC_OK;
    if (!fc_list_room(plan->listed, plan->listed_count, plan->listed_cap))
        return FC_E_NOMEM;
    struct fc_plan_listed listed = {.key = fc_arena_copy(&plan->list_arena, entry->key)};
    enum fc_err err = read_document(plan, feed, &found, &content);
    if (err == FC_OK) {
        listed.document = copy_span(&plan->list_arena, fc_buf_span(&content));
        if (!listed.key || !listed.document.data)
            err = fc_arena_error(&plan->list_arena);
        plan->stale = true;
    }
    if (err == FC_OK)
        plan->listed[plan->listed_count++] = listed;
    fc_buf_finish(&content);
    /* Entries without a document are left out. A full list is reported later, by each_listed. */
    if (err == FC_E_MISSING || err == FC_E_WITHHELD || plan->list_arena.over_limit)
        return FC_OK;
    return err;
}

struct verdict_counts {
    size_t violating, with_warnings_only;
};

/* Validates the offer against the rule set and writes its verdict. Details are included for the
 * first RESULTS_LISTED offers that violate a rule, and for as many that have only warnings. */
static enum fc_err verdict_json(struct fc_json *json, struct fc_document_validator *validator,
                                const struct fc_planned_offer *offer, struct verdict_counts *counts)
{
    struct fc_conformance result;
    const struct fc_judge_input input = {.content = offer->document};
    enum fc_err err = fc_document_validator_run(validator, &input, &result);
    if (err != FC_OK)
        return err;

    bool with_details = false;
    if (result.outcome == FC_CONFORMANCE_VIOLATES) {
        counts->violating++;
        with_details = counts->violating <= RESULTS_LISTED;
    } else if (result.warnings > 0) {
        counts->with_warnings_only++;
        with_details = counts->with_warnings_only <= RESULTS_LISTED;
    }
    if (with_details)
        fc_conformance_json(json, &result);
    else
        fc_json_text(json, "verdict", fc_conformance_outcome_name(result.outcome));
    return FC_OK;
}

static enum fc_err buyer_filters_json(struct fc_json *json, const struct fc_planned_offer *offer)
{
    struct fc_document document;
    enum fc_err err = fc_document_check(nullptr, offer->document, &document, nullptr);
    if (err != FC_OK)
        return err == FC_E_NOMEM ? err : FC_OK;
    err = fc_buyer_filters_json(json, &document.about, FC_STATUS_ACTIVE, fc_clock_wall_ms());
    fc_document_finish(&document);
    return err;
}

/* Writes the offers that would be added or changed, with their differences from the published
 * versions. */
static enum fc_err offers_json(struct fc_json *json, const struct fc_sheet_plan *plan,
                               struct fc_ruleset *rules)
{
    struct fc_document_validator *validator = nullptr;
    struct verdict_counts counts = {};
    enum fc_err err = FC_OK;
    if (rules)
        err = fc_document_validator_create(rules, &validator);

    fc_json_array(json, "offers");
    for (size_t i = 0; i < plan->offer_count && err == FC_OK; i++) {
        const struct fc_planned_offer *offer = &plan->offers[i];
        if (offer->document.len == 0)
            continue;
        fc_json_object(json, nullptr);
        fc_json_text(json, "change", change_names[offer->change]);
        fc_json_text(json, "key", offer->key);
        fc_json_text(json, "title", offer->title);
        fc_json_text(json, "worksheet", offer->worksheet);
        fc_json_uint(json, "row", offer->row);
        fc_json_text(json, "fields", offer->fields);
        /* add_offer has refused the sheet if the caller may not read this entry. */
        const struct fc_plan_entry *existing = find_entry(plan, offer->key);
        if (offer->change == FC_SHEET_CHANGED) {
            if (existing->changes_audience)
                fc_json_text(json, "moves_from", existing->restricted ? "restricted" : "public");
            err = fc_sheet_differences_json(json, offer->key,
                                            (struct fc_span[]){existing->document, offer->document},
                                            &plan->options.locale);
        }
        if (err == FC_OK)
            err = buyer_filters_json(json, offer);
        if (err == FC_OK && validator)
            err = verdict_json(json, validator, offer, &counts);
        fc_json_end(json);
    }
    fc_json_end(json);
    fc_json_uint(json, "violating", counts.violating);
    fc_document_validator_destroy(validator);
    return err;
}

enum fc_err fc_sheet_plan_json(struct fc_json *json, struct fc_sheet_plan *plan,
                               struct fc_ruleset *rules)
{
    struct fc_buf problems = {};
    fc_json_end(plan->problems);
    enum fc_err err = fc_json_write(plan->problems, &problems);
    if (err == FC_OK) {
        fc_json_object(json, nullptr);
        fc_json_hash(json, "plan", &plan->hash);
        fc_json_bool(json, "refused", plan->refused);
        for (size_t i = 0; i < FC_SHEET_CHANGES; i++)
            fc_json_uint(json, change_names[i], plan->counts[i]);
        fc_json_uint(json, "problem_count", plan->problem_count);
        fc_json_made(json, "problems", fc_buf_span(&problems)); /* inserted as ready-made JSON */
        fc_sheet_columns_json(json, &plan->options.locale);
        err = offers_json(json, plan, rules);
        fc_json_end(json);
    }
    fc_buf_finish(&problems);
    return err;
}

void fc_sheet_plan_finish(struct fc_sheet_plan *plan)
{
    free(plan->offers);
    free(plan->entries);
    free(plan->listed);
    fc_json_destroy(plan->problems);
    fc_arena_finish(&plan->arena);
    fc_arena_finish(&plan->entry_arena);
    fc_arena_finish(&plan->list_arena);
}
