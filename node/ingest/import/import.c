#include "node/ingest/import/import.h"

#include <stdlib.h>
#include <string.h>

#include "node/formats/dcat_import/listed.h"
#include "node/formats/lists/price_list.h"
#include "node/ingest/import/attribution.h"
#include "node/ingest/import/deletions.h"
#include "node/ingest/import/import_run.h"
#include "node/ingest/publish/existing_entries.h"
#include "store/core/record/part.h"

/* What is gone. */

static enum fc_err note_listed(struct fc_harvesting *run)
{
    size_t count;
    const struct fc_rdf_triple *all = fc_rdf_all(run->rdf, &count);
    const struct fc_dcat_lists lists = fc_dcat_lists_in(run->rdf);
    run->listed = calloc(fc_rdf_term_count(run->rdf) / 8 + 1, 1);
    for (size_t i = 0; i < count && run->listed; i++)
        if (fc_dcat_lists(&lists, &all[i]))
            run->listed[all[i].o / 8] |= (uint8_t)(1u << (all[i].o % 8));
    return run->listed ? FC_OK : FC_E_NOMEM;
}

static bool is_still_there(const struct fc_harvesting *run, const char *key)
{
    fc_rdf_id id = fc_rdf_find_iri(run->rdf, key);
    return fc_dcat_has(run->rdf, key) ||
           (id != FC_RDF_NONE && (run->listed[id / 8] & (1u << (id % 8))));
}

static enum fc_err look_at(void *ctx, const struct fc_message_entry *entry)
{
    struct fc_harvesting *run = ctx;
    if (fc_harvest_keys_add(&run->there, &entry->entry.key_hash) != FC_OK)
        return FC_E_NOMEM;
    if (fc_harvest_memory_see(run->memory, entry) != FC_OK)
        return FC_E_NOMEM;
    if (!fc_harvesting_has(run->harvest, entry->entry.key) ||
        (run->harvest->mine && !fc_harvest_keys_have(run->harvest->mine, &entry->entry.key_hash)))
        return FC_OK;
    if (fc_part_is(entry->entry.key))
        return fc_harvest_names_add(&run->parts, entry->entry.key);
    char key[FC_KEY_BYTES_MAX + 1];
    *(char *)mempcpy(key, entry->entry.key.data, entry->entry.key.len) = 0;
    if (!is_still_there(run, key))
        return fc_harvest_keys_add(&run->unlisted, &entry->entry.key_hash);
    run->counts->earlier++;
    return fc_harvesting_note(run, &entry->entry.key_hash);
}

static enum fc_err note_if_gone(void *ctx, size_t index, const struct fc_feed_item *item)
{
    struct fc_harvesting *run = ctx;
    (void)index;
    /* A source knows its own keys, so it does not need a document that a takedown has erased. */
    if (!item || !(item->document.len > 0 ? fc_dcat_is_split(item->document) : !!run->harvest->mine))
        return FC_OK;
    run->counts->earlier++;
    run->counts->gone++;
    return fc_harvest_names_add(&run->gone, fc_span_str(item->key));
}

/* Leaves out what the index knows to be from no import, such as the sizes of a price list. */
static enum fc_err keep_imported(struct fc_plan_feed *feed, struct fc_harvest_keys *keys)
{
    struct fc_buf found = {0};
    size_t kept = 0;
    enum fc_err err = fc_plan_feed_look_up(feed, FC_LOOKUP_IMPORTED, (uint32_t[]){1}, 1, &found);
    struct fc_harvest_keys imported = {(struct fc_hash *)(void *)found.data,
                                       found.len / sizeof(struct fc_hash)};
    fc_harvest_keys_sort(&imported);
    for (size_t i = 0; i < keys->count; i++)
        if (fc_harvest_keys_have(&imported, &keys->list[i]))
            keys->list[kept++] = keys->list[i];
    keys->count = kept;
    fc_buf_finish(&found);
    return err;
}

static enum fc_err ask_node(void *client, enum fc_verb verb, struct fc_buf *arguments,
                            struct fc_unpack *answer)
{
    return fc_client_call(client, verb, arguments, answer);
}

static enum fc_err find_gone(struct fc_harvesting *run)
{
    const struct fc_publisher *publisher = run->harvest->publisher;
    struct fc_harvest_keys *unlisted = &run->unlisted;
    struct fc_plan_feed *feed = NULL;
    if (unlisted->count == 0)
        return FC_OK;
    enum fc_err err = fc_plan_feed_open(ask_node, publisher->client, &publisher->participant, &feed);
    if (err == FC_OK && !run->harvest->mine && !publisher->audience.group &&
        unlisted->count > run->total)
        err = keep_imported(feed, unlisted);
    if (err == FC_OK)
        err = fc_plan_feed_read(feed, unlisted->list, unlisted->count, note_if_gone, run);
    fc_plan_feed_close(feed);
    return err;
}

/* Whether nothing leads to a part any more: its dataset has others now, or is gone. One that could
 * not be read this time keeps its own. */
static bool is_left_over(const struct fc_harvesting *run, const char *part,
                         const struct fc_harvest_keys *gone)
{
    struct fc_span whole = fc_part_whole(fc_span_str(part));
    struct fc_hash part_hash = fc_key_hash(fc_span_str(part)), whole_hash = fc_key_hash(whole);
    return !fc_harvest_keys_have(&run->given, &part_hash) &&
           ((fc_harvest_keys_have(&run->given, &whole_hash) && run->counts->failed == 0) ||
            (!run->harvest->keep && (fc_harvest_keys_have(gone, &whole_hash) ||
                                     !fc_harvest_keys_have(&run->there, &whole_hash))));
}

static enum fc_err delete_parts(struct fc_harvesting *run)
{
    struct fc_harvest_names old = {0};
    struct fc_harvest_keys gone = {0};
    uint64_t deleted = 0;
    enum fc_err err = FC_OK;
    const struct fc_harvest_names *wholes = run->harvest->deleted;
    for (size_t i = 0; wholes && i < wholes->count && err == FC_OK; i++) {
        struct fc_hash key_hash = fc_key_hash(fc_span_str(wholes->list[i]));
        err = fc_harvest_keys_add(&gone, &key_hash);
    }
    fc_harvest_keys_sort(&gone);
    fc_harvest_keys_sort(&run->given);
    for (size_t i = 0; i < run->parts.count && err == FC_OK; i++) {
        struct fc_hash key_hash = fc_key_hash(fc_span_str(run->parts.list[i]));
        err = is_left_over(run, run->parts.list[i], &gone)
                  ? fc_harvest_names_add(&old, fc_span_str(run->parts.list[i]))
                  : fc_harvesting_note(run, &key_hash);
    }
    if (err == FC_OK && old.count > 0 && !run->harvest->dry_run)
        err = fc_harvest_delete(run->harvest->publisher, &old, &deleted);
    fc_harvest_names_finish(&old);
    free(gone.list);
    return err;
}

/* What was not deleted is still this catalogue's. */
static enum fc_err note_kept(struct fc_harvesting *run, bool keep)
{
    const struct fc_harvest *harvest = run->harvest;
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < run->gone.count && keep && err == FC_OK; i++) {
        struct fc_hash key_hash = fc_key_hash(fc_span_str(run->gone.list[i]));
        err = fc_harvesting_note(run, &key_hash);
        if (err == FC_OK && harvest->absent)
            err = fc_harvest_keys_add(harvest->absent, &key_hash);
    }
    for (size_t i = 0; harvest->part && harvest->mine && i < harvest->mine->count && err == FC_OK;
         i++)
        err = fc_harvesting_note(run, &harvest->mine->list[i]);
    if (harvest->now)
        fc_harvest_keys_sort(harvest->now);
    if (harvest->absent)
        fc_harvest_keys_sort(harvest->absent);
    return err;
}

/* What the feed has, and of that what the catalogue has no longer. */
static enum fc_err look_at_feed(struct fc_harvesting *run)
{
    const struct fc_publisher *publisher = run->harvest->publisher;
    enum fc_err err =
        fc_harvest_memory_open(publisher->home, &publisher->participant, &run->memory);
    if (err == FC_OK)
        err = fc_held_entries(publisher, look_at, run);
    if (err != FC_OK && err != FC_E_MISSING) /* else nothing was published yet */
        return err;
    fc_harvest_keys_sort(&run->there);
    fc_harvest_memory_seen(run->memory);
    return find_gone(run);
}

/* A prefix says what belongs to the catalogue. */
static enum fc_err spare_other_catalogues(struct fc_harvesting *run)
{
    const struct fc_harvest *harvest = run->harvest;
    struct fc_harvest_counts *counts = run->counts;
    if (harvest->keep || harvest->prefix || counts->gone == 0)
        return FC_OK;
    enum fc_err err =
        fc_attribution_divide(harvest->publisher, run->rdf, &run->gone, harvest->unattributed);
    fc_harvest_names_sort(harvest->unattributed);
    counts->gone -= harvest->unattributed->count;
    counts->earlier -= harvest->unattributed->count;
    return err;
}

enum fc_err fc_harvest_run(const struct fc_harvest *harvest, const struct fc_rdf *rdf,
                           struct fc_harvest_counts *counts)
{
    struct fc_harvesting run = {.harvest = harvest, .rdf = rdf, .counts = counts};
    struct fc_publisher *publisher = harvest->publisher;
    *counts = (struct fc_harvest_counts){0};
    run.total = fc_dcat_count(rdf);
    enum fc_err err = note_listed(&run);
    if (err == FC_OK && !harvest->part)
        err = look_at_feed(&run);
    if (err == FC_OK)
        err = spare_other_catalogues(&run);
    fc_harvest_names_sort(&run.gone);
    if (err == FC_OK)
        err = fc_harvesting_put(&run);
    /* The cache would reveal the keys of restricted offers to anyone who can guess them. */
    if (err == FC_OK && run.memory && !harvest->dry_run && !publisher->audience.group)
        fc_harvest_memory_save(run.memory);
    /* The node has deleted the parts that a document named. */
    if (err == FC_OK && !publisher->review.has_stopped)
        err = delete_parts(&run);
    if (err == FC_OK)
        err = note_kept(&run, harvest->keep);
    fc_harvest_memory_close(run.memory);
    fc_harvest_names_finish(&run.gone);
    free(run.unlisted.list);
    fc_harvest_names_finish(&run.parts);
    free(run.given.list);
    free(run.there.list);
    free(run.listed);
    return err;
}

void fc_import_report_finish(struct fc_import_report *report)
{
    fc_faults_finish(&report->faults);
    fc_harvest_names_finish(&report->deleted);
    fc_harvest_names_finish(&report->unattributed);
}

static void put_pages(struct fc_json *json, const struct fc_dcat_pages *pages)
{
    if (!pages->part) {
        fc_json_null(json, "part");
        return;
    }
    fc_json_object(json, "part");
    fc_json_uint(json, "page", pages->page);
    fc_json_uint(json, "pages", pages->pages);
    fc_json_uint(json, "entries", pages->entries);
    fc_json_uint(json, "total", pages->total);
    fc_json_text(json, "next", pages->next);
    fc_json_end(json);
}

void fc_import_report_json(struct fc_json *json, const struct fc_import_report *report)
{
    const struct fc_harvest_counts *counts = &report->counts;
    fc_json_uint(json, "new", counts->fresh);
    fc_json_uint(json, "changed", counts->changed);
    fc_json_uint(json, "unchanged", counts->unchanged);
    fc_json_uint(json, "deleted", counts->deleted);
    fc_json_uint(json, "gone", counts->gone + report->unattributed.count);
    fc_faults_json(json, &report->faults, "entry");
    fc_rdf_diagnostics_json(json, &report->catalogue->odds);
    put_pages(json, &report->catalogue->pages);
    if (report->list)
        fc_price_list_json(json, report->list);
}
