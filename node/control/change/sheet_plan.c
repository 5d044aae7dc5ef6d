#include "node/control/change/sheet_plan.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "store/util/append.h"

/* -- what the reader asks about the feed ------------------------------------------------------- */

static bool may_read(const struct fc_sheet_plan *sheets, const struct fc_feed_entry *entry)
{
    return entry->audience == FC_PLAN_PUBLIC || !fc_plan_options_of(sheets->plan)->is_outsider;
}

static enum fc_err read_ahead(void *ctx, const char *const *keys, size_t count)
{
    const struct fc_sheet_plan *sheets = ctx;
    struct fc_plan_feed *feed = fc_plan_feed_of(sheets->plan);
    struct fc_hash key_hashes[FC_SHEET_READ_AHEAD_KEYS];
    size_t wanted = 0;
    if (fc_plan_feed_size(feed) == 0)
        return FC_OK;
    for (size_t i = 0; i < count; i++) {
        key_hashes[wanted] = fc_key_hash(fc_span_str(keys[i]));
        if (!fc_plan_feed_lacks(feed, &key_hashes[wanted]))
            wanted++;
    }
    return fc_plan_feed_read_ahead(feed, key_hashes, wanted);
}

static enum fc_err get_published(void *ctx, const char *key, struct fc_buf *document)
{
    const struct fc_sheet_plan *sheets = ctx;
    const struct fc_hash key_hash = fc_key_hash(fc_span_str(key));
    struct fc_feed_entry entry;
    const enum fc_err err =
        fc_plan_feed_find(fc_plan_feed_of(sheets->plan), &key_hash, &entry, document);
    if (err == FC_OK && !may_read(sheets, &entry))
        return FC_E_DENIED;
    if ((err != FC_OK && err != FC_E_MISSING) || entry.has_document)
        return err;
    return sheets->is_blocked && sheets->is_blocked(sheets->ctx, &key_hash) ? FC_E_WITHHELD
                                                                            : FC_E_MISSING;
}

/* Without "public", a row keeps the audience of its entry. */
static bool would_expose(void *ctx, const char *key)
{
    const struct fc_sheet_plan *sheets = ctx;
    const struct fc_hash key_hash = fc_key_hash(fc_span_str(key));
    struct fc_feed_entry entry;
    return fc_plan_options_of(sheets->plan)->audience.is_public &&
           fc_plan_feed_find(fc_plan_feed_of(sheets->plan), &key_hash, &entry, nullptr) == FC_OK &&
           entry.audience != FC_PLAN_PUBLIC;
}

struct listing {
    const struct fc_sheet_plan *sheets;
    const struct fc_sheet_listing *wanted;
};

static bool is_listed(void *ctx, const struct fc_entry *entry)
{
    const struct fc_sheet_listing *wanted = ((const struct listing *)ctx)->wanted;
    char key[FC_KEY_BYTES_MAX + 1];
    if (entry->key.len >= sizeof key || !fc_span_begins(entry->key, fc_span_str(wanted->prefix)))
        return false;
    *(char *)mempcpy(key, entry->key.data, entry->key.len) = 0;
    return !wanted->is_wanted || wanted->is_wanted(wanted->ctx, key);
}

static enum fc_err visit_listed(void *ctx, size_t, const struct fc_feed_item *item)
{
    const struct listing *listing = ctx;
    if (!item || item->document.len == 0 || !may_read(listing->sheets, &item->entry))
        return FC_OK;
    return listing->wanted->each(listing->wanted->ctx, item->key, item->document);
}

static enum fc_err list_published(void *ctx, const struct fc_sheet_listing *wanted)
{
    struct listing listing = {ctx, wanted};
    return fc_plan_feed_scan(fc_plan_feed_of(listing.sheets->plan), is_listed, visit_listed,
                             &listing);
}

static bool is_current(void *ctx, const char *key, const struct fc_hash *fingerprint)
{
    const struct fc_sheet_plan *sheets = ctx;
    return sheets->is_current(sheets->ctx, key, fingerprint);
}

/* -- what the reader delivers ------------------------------------------------------------------ */

static void on_problem(void *ctx, const struct fc_sheet_problem *problem)
{
    const struct fc_sheet_plan *sheets = ctx;
    sheets->problem(sheets->ctx, sheets->files[sheets->file].path, problem);
}

static void report_repeated(struct fc_sheet_plan *sheets, const struct fc_sheet_offer *offer)
{
    char message[FC_KEY_BYTES_MAX + 64];
    (void)snprintf(message, sizeof message, "an earlier file has the same entry: %s", offer->key);
    on_problem(sheets, &(struct fc_sheet_problem){.code = "conflict",
                                                  .worksheet = offer->worksheet,
                                                  .row = offer->row,
                                                  .column = "",
                                                  .heading = "",
                                                  .value = offer->title,
                                                  .message = fc_sheet_printable(message),
                                                  .published = ""});
    sheets->failed++;
}

static enum fc_err add_change(struct fc_sheet_plan *sheets, const struct fc_sheet_offer *offer)
{
    struct fc_buf fields = {};
    for (size_t i = 0; i < offer->field_count; i++)
        fc_buf_format(&fields, "%s%c", offer->fields[i], FC_CHANGE_FIELD_END);
    fc_buf_append(&fields, "", 1);
    const struct fc_change change = {.kind = FC_OP_PUT,
                                     .key = offer->key,
                                     .media_type = "application/ld+json",
                                     .document = offer->document,
                                     .status = FC_STATUS_ACTIVE,
                                     .place = sheets->files[sheets->file].path,
                                     .title = offer->title,
                                     .worksheet = offer->worksheet,
                                     .fields = (const char *)fields.data,
                                     .row = offer->row,
                                     .names_its_entry = offer->exported || offer->is_update};
    const enum fc_err err = fields.failed ? FC_E_NOMEM : fc_plan_add(sheets->plan, &change);
    fc_buf_finish(&fields);
    if (err == FC_E_KNOWN)
        report_repeated(sheets, offer);
    return err == FC_E_KNOWN ? FC_OK : err;
}

/* Whether the user has named another audience than the entry has. */
static bool changes_audience(const struct fc_sheet_plan *sheets, const struct fc_hash *key_hash)
{
    struct fc_plan_feed *feed = fc_plan_feed_of(sheets->plan);
    const struct fc_audience *audience = &fc_plan_options_of(sheets->plan)->audience;
    struct fc_feed_entry entry;
    if (!sheets->options.audience_stated || fc_plan_place(sheets->plan, key_hash) ||
        fc_plan_feed_find(feed, key_hash, &entry, nullptr) != FC_OK)
        return false;
    const char *group = fc_plan_feed_group(feed, entry.audience);
    return group && audience->group ? strcmp(group, audience->group) != 0
                                    : group || audience->group;
}

static enum fc_err on_offer(void *ctx, const struct fc_sheet_offer *read)
{
    struct fc_sheet_plan *sheets = ctx;
    struct fc_sheet_offer offer = *read;
    const struct fc_hash key_hash = fc_key_hash(fc_span_str(offer.key));
    const enum fc_err err = sheets->see_offer ? sheets->see_offer(sheets->ctx, &offer) : FC_OK;
    if (err != FC_OK)
        return err;
    if (!fc_spill_room(sheets->keys, sheets->key_count, sheets->key_cap))
        return FC_E_NOMEM;
    sheets->keys[sheets->key_count++] =
        (struct fc_sheet_key){key_hash, (uint32_t)sheets->file, offer.exported || offer.is_update};
    sheets->has_updates |= offer.is_update;
    if (offer.exported && (!sheets->exported || offer.exported < sheets->exported))
        sheets->exported = offer.exported;

    switch (offer.change) {
    case FC_SHEET_ADDED:
    case FC_SHEET_CHANGED:
        return add_change(sheets, &offer);
    case FC_SHEET_UNCHANGED:
        if (changes_audience(sheets, &key_hash))
            return add_change(sheets, &offer);
        sheets->unchanged++;
        break;
    case FC_SHEET_SKIPPED:
        sheets->skipped++;
        break;
    case FC_SHEET_FAILED:
    case FC_SHEET_CHANGES:
        sheets->failed++;
        break;
    }
    return fc_plan_keep(sheets->plan, &key_hash);
}

enum fc_err fc_sheet_plan_read(struct fc_sheet_plan *sheets)
{
    const struct fc_plan_options *of_plan = fc_plan_options_of(sheets->plan);
    struct fc_sheet_options options = sheets->options;
    char base[FC_SHEET_BASE_BYTES];
    const struct fc_sheet_sink sink = {.ctx = sheets,
                                       .get_published = get_published,
                                       .offer = on_offer,
                                       .problem = on_problem,
                                       .list_published = list_published,
                                       .would_expose = would_expose,
                                       .is_current = sheets->is_current ? is_current : nullptr,
                                       .read_ahead = read_ahead};
    sheets->options.audience_stated = of_plan->audience.group || of_plan->audience.is_public;
    options.audience_stated = sheets->options.audience_stated;
    options.force = of_plan->accepted & FC_HAZARD_CONFLICT;
    options.participant = fc_plan_feed_participant(fc_plan_feed_of(sheets->plan));
    if (!options.base)
        options.base = fc_sheet_key_base(options.participant, base);

    enum fc_err err = FC_OK;
    for (sheets->file = 0; sheets->file < sheets->file_count && err == FC_OK; sheets->file++)
        err = fc_sheet_read(sheets->files[sheets->file].bytes, &options, &sink);
    fc_plan_feed_end_read_ahead(fc_plan_feed_of(sheets->plan));
    if (err == FC_OK)
        err = fc_plan_check_puts(sheets->plan);
    return err == FC_OK ? fc_sheet_plan_trace(sheets) : err;
}

void fc_sheet_plan_finish(struct fc_sheet_plan *sheets)
{
    fc_sheet_origins_finish(&sheets->origins);
    fc_spill_free(sheets->keys, sheets->key_cap * sizeof *sheets->keys);
    free(sheets->sheets);
    fc_buf_finish(&sheets->gone);
    fc_buf_finish(&sheets->adopted);
}
