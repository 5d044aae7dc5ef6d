/* Runs the checks of a plan in their order, and decides from their findings what is held.
 *
 * Most findings are fixed, because they follow from a change and its entry. Those about services
 * and their sizes depend on what else is held, so each decision makes them again. */
#include "node/control/change/internal.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "node/formats/sheet/sheet.h"
#include "store/core/record/part.h"

/* -- findings ---------------------------------------------------------------------------------- */

static struct fc_plan_item *item_named(const struct fc_plan *plan, const char *key)
{
    const struct fc_hash key_hash = fc_key_hash(fc_span_str(key));
    return fc_plan_item_of(plan, &key_hash);
}

enum fc_err fc_plan_report(struct fc_plan *plan, const struct fc_hazard_finding *finding)
{
    struct fc_plan_item *item = item_named(plan, finding->key);
    return item ? fc_plan_add_finding(plan, item, finding) : FC_OK;
}

enum fc_err fc_plan_limit_deletions(struct fc_plan *plan, const struct fc_deletion_limit *limit,
                                    uint64_t gone, uint64_t total, const char *example)
{
    char message[FC_PLAN_MESSAGE_BYTES], count[24];
    if (gone == 0 || fc_deletion_limit_allows(limit, gone, total))
        return FC_OK;
    (void)snprintf(count, sizeof count, "%" PRIu64, gone);
    (void)snprintf(message, sizeof message,
                   "the input lacks %s of its %" PRIu64
                   " earlier entries, such as %.600s, and they "
                   "would be deleted",
                   count, total, example);
    const struct fc_hazard_finding finding = {.hazard = FC_HAZARD_DELETES,
                                              .problem = {.code = "too_many_deletions",
                                                          .value = count,
                                                          .message = fc_sheet_printable(message)}};
    return fc_plan_add_finding(plan, nullptr, &finding);
}

/* -- checking ---------------------------------------------------------------------------------- */

/* A mark of secrecy counts even if its row changes nothing, because the author believes that a
 * public offer is restricted. Other findings count only for a change. */
static enum fc_err take_input_finding(struct fc_plan *plan, const struct fc_hazard_finding *finding)
{
    const struct fc_hash key_hash = fc_key_hash(fc_span_str(finding->key));
    struct fc_plan_item *item = fc_plan_item_of(plan, &key_hash);
    if (finding->hazard != FC_HAZARD_EXPOSES)
        return item && !item->is_void ? fc_plan_add_finding(plan, item, finding) : FC_OK;
    if (item)
        return item->audience == FC_PLAN_PUBLIC ? fc_plan_add_finding(plan, item, finding) : FC_OK;
    struct fc_feed_entry entry;
    const enum fc_err err = fc_plan_feed_find(plan->feed, &key_hash, &entry, nullptr);
    if (err == FC_OK && entry.audience == FC_PLAN_PUBLIC)
        return fc_plan_add_finding(plan, nullptr, finding);
    return err == FC_E_MISSING ? FC_OK : err;
}

/* The audience of a mixed input may have been forgotten, so its new entries must not be public. */
static enum fc_err check_mixed(struct fc_plan *plan)
{
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < plan->item_count && plan->is_mixed && err == FC_OK; i++) {
        struct fc_plan_item *item = &plan->items[i];
        if (item->kind == FC_OP_PUT && !item->exists && !item->is_void &&
            !(item->found & FC_HAZARD_EXPOSES) &&
            !fc_part_is(fc_span_str(fc_plan_key_of(plan, item))))
            err = fc_plan_find(plan, item, FC_HAZARD_EXPOSES,
                               (struct fc_sheet_problem){.code = "audience"},
                               "it is new and would be public, but the input has restricted offers "
                               "too");
    }
    return err;
}

enum fc_err fc_plan_check_puts(struct fc_plan *plan)
{
    const struct fc_hazard_findings *found = plan->options.input_findings;
    if (plan->has_checked_puts)
        return FC_OK;
    plan->has_checked_puts = true;
    plan->has_streamed = plan->stream != nullptr;
    plan->stream = nullptr;
    enum fc_err err = fc_plan_check_items(plan);
    for (size_t i = 0; found && i < found->count && err == FC_OK; i++) {
        const struct fc_hazard_finding finding = fc_hazard_findings_at(found, i);
        err = take_input_finding(plan, &finding);
    }
    if (err == FC_OK)
        err = fc_plan_find_duplicates(plan);
    if (err == FC_OK)
        err = check_mixed(plan);
    return err == FC_OK ? fc_plan_find_lost_labels(plan) : err;
}

/* -- deciding ---------------------------------------------------------------------------------- */

/* The parts of a large dataset stay as they are if its main entry does. */
static void protect_parts(struct fc_plan *plan)
{
    for (size_t i = 0; i < plan->item_count; i++) {
        const struct fc_span whole =
            fc_part_whole(fc_span_str(fc_plan_key_of(plan, &plan->items[i])));
        if (whole.len == 0)
            continue;
        const struct fc_hash key_hash = fc_key_hash(whole);
        if (fc_plan_protects(plan, &key_hash))
            plan->items[i].is_protected = true;
    }
}

static enum fc_err protect_twins(struct fc_plan *plan)
{
    struct fc_plan_twins *twins = &plan->twins;
    enum fc_err err = FC_OK;
    fc_hash_map_finish(&twins->protected);
    for (size_t i = 0; i < twins->count && err == FC_OK; i++) {
        const struct fc_span name = fc_span(twins->existing[i].b, sizeof twins->existing[i].b);
        struct fc_plan_item *deletion = fc_plan_item_of(plan, &twins->existing[i]);
        if (!plan->items[twins->items[i]].held || fc_hash_map_get(&twins->protected, name))
            continue;
        if (deletion)
            deletion->is_protected = true;
        err = fc_hash_map_add(&twins->protected, name, nullptr, 0);
    }
    return err;
}

static enum fc_err decide(struct fc_plan *plan)
{
    fc_hazard_findings_truncate(&plan->findings, plan->fixed_findings);
    for (size_t i = 0; i < plan->item_count; i++) {
        struct fc_plan_item *item = &plan->items[i];
        item->held = item->found & plan->holding;
        item->sizes = 0;
        item->is_protected = false;
    }
    plan->is_deciding = true;
    enum fc_err err = protect_twins(plan);
    if (err == FC_OK && plan->service_count > 0)
        err = fc_plan_find_orphans(plan);
    if (err == FC_OK && plan->service_count > 0) /* more sizes may be held now */
        err = protect_twins(plan);
    plan->is_deciding = false;

    plan->holds = 0;
    for (size_t i = 0; i < plan->findings.count; i++)
        plan->holds |= fc_hazard_findings_at(&plan->findings, i).hazard & plan->holding;
    if (plan->holds)
        protect_parts(plan);
    plan->is_stopped = plan->has_fault || (plan->holds & FC_HAZARD_DELETES) ||
                       (plan->options.is_strict && plan->holds);
    return err;
}

/* Whoever is told to force a hidden row must not publish a confidential worksheet by that. */
static void limit_forced_exposure(struct fc_plan *plan)
{
    const struct fc_plan_options *options = &plan->options;
    if (!(options->accepted & FC_HAZARD_HIDDEN) ||
        (options->audience.is_public && !options->is_harvest))
        return;
    for (size_t i = 0; i < plan->findings.count; i++)
        if (fc_hazard_findings_at(&plan->findings, i).hazard == FC_HAZARD_HIDDEN)
            plan->holding |= FC_HAZARD_EXPOSES;
}

enum fc_err fc_plan_review(struct fc_plan *plan)
{
    if (plan->is_reviewed)
        return FC_OK;
    enum fc_err err = fc_plan_check_puts(plan);
    if (err == FC_OK)
        err = fc_plan_check_items(plan);
    if (err == FC_OK)
        err = fc_plan_find_sizes(plan);
    plan->fixed_findings = plan->findings.count;
    limit_forced_exposure(plan);
    if (err == FC_OK)
        err = decide(plan);
    plan->is_reviewed = err == FC_OK;
    return err;
}

enum fc_err fc_plan_accept(struct fc_plan *plan, fc_hazards hazards)
{
    plan->holding &= ~hazards;
    return decide(plan);
}

void fc_plan_stop(struct fc_plan *plan)
{
    plan->has_fault = plan->is_stopped = true;
}

/* -- the result -------------------------------------------------------------------------------- */

fc_hazards fc_plan_holds(const struct fc_plan *plan)
{
    return plan->holds;
}

bool fc_plan_is_stopped(const struct fc_plan *plan)
{
    return plan->is_stopped;
}

bool fc_plan_protects(const struct fc_plan *plan, const struct fc_hash *key_hash)
{
    const struct fc_plan_item *item = fc_plan_item_of(plan, key_hash);
    return (item && (item->held || item->is_protected)) ||
           fc_hash_map_get(&plan->twins.protected, fc_span(key_hash->b, sizeof key_hash->b));
}

static bool is_private(const struct fc_plan_item *item, enum fc_hazard hazard)
{
    const fc_hazards secret = FC_HAZARD_EXPOSES | FC_HAZARD_HIDDEN;
    return (hazard & secret) ||
           (item && (item->audience != FC_PLAN_PUBLIC || item->old_audience != FC_PLAN_PUBLIC ||
                     item->has_secret_twin || ((item->found | item->held) & secret)));
}

void fc_plan_each_finding(const struct fc_plan *plan, fc_plan_finding_visit *each, void *ctx)
{
    struct fc_hash_map seen = {}; /* the keys of the holds so far */
    for (size_t i = 0; i < plan->findings.count; i++) {
        struct fc_plan_finding found = {.finding = fc_hazard_findings_at(&plan->findings, i),
                                        .place = ""};
        struct fc_sheet_problem *problem = &found.finding.problem;
        const struct fc_hash key_hash = fc_key_hash(fc_span_str(found.finding.key));
        const struct fc_span name = fc_span(key_hash.b, sizeof key_hash.b);
        const struct fc_plan_item *item = fc_plan_item_of(plan, &key_hash);
        problem->warning = !(plan->holding & found.finding.hazard);
        /* fc_plan_label_losses tells of the labels that accepted changes end. */
        if (problem->warning && strcmp(problem->code, FC_PLAN_LABEL_LOST) == 0)
            continue;
        if (found.finding.key[0]) {
            found.kind = item ? item->kind : FC_OP_PUT;
            found.is_first = !problem->warning && !fc_hash_map_get(&seen, name);
        }
        /* If memory runs out, a change with two findings is counted twice. */
        if (found.is_first)
            (void)!fc_hash_map_add(&seen, name, nullptr, 0);
        if (fc_plan_place(plan, &key_hash))
            found.place = fc_plan_place(plan, &key_hash);
        found.is_private = is_private(item, found.finding.hazard);
        found.sizes = item && found.finding.hazard == FC_HAZARD_ORPHANS ? item->sizes : 0;
        each(ctx, &found);
    }
    fc_hash_map_finish(&seen);
}

void fc_plan_finding_json(struct fc_json *json, const struct fc_plan_finding *found)
{
    fc_json_object(json, nullptr);
    fc_json_text(json, "key", found->finding.key[0] ? found->finding.key : nullptr);
    fc_sheet_problem_json(json, &found->finding.problem);
    if (found->sizes > 0)
        fc_json_uint(json, "sizes", found->sizes);
    fc_json_end(json);
}

struct listing {
    struct fc_json *json;
    size_t counts[2]; /* of holds and of warnings */
};

static void list_finding(void *ctx, const struct fc_plan_finding *found)
{
    struct listing *listing = ctx;
    if (listing->counts[0] + listing->counts[1] == 0)
        fc_json_array(listing->json, "hazards");
    if (listing->counts[found->finding.problem.warning]++ < FC_PLAN_LISTED_MAX)
        fc_plan_finding_json(listing->json, found);
}

void fc_plan_findings_json(struct fc_json *json, const struct fc_plan *plan)
{
    struct listing listing = {.json = json};
    fc_plan_each_finding(plan, list_finding, &listing);
    if (listing.counts[0] + listing.counts[1] > 0)
        fc_json_end(json);
}
