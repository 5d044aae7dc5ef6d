/* The hazard "duplicate": a new key for an offer that the feed has under another, as after the
 * column of IDs was renamed. The index finds the entries with the titles of the new ones. */
#include "node/control/change/internal.h"

#include <stdlib.h>
#include <string.h>

#include "store/core/record/part.h"
#include "store/util/list.h"

enum { URLS_MAX = 16 }; /* of a dataset that are compared */

struct search {
    struct fc_plan *plan;
    struct fc_hash_map identities; /* of the new entries: the index of the first item with each */
    uint32_t *titles;              /* their values in the index */
    size_t title_count, title_cap;
    size_t item;                    /* that is being read */
    const struct fc_feed_item *old; /* the entry that is being compared */
    const char *old_title, *old_list;
};

typedef enum fc_err identity_visit(struct search *search, const struct fc_hash *identity);

static void add_text(struct fc_hasher *hasher, const char *text)
{
    fc_hasher_add(hasher, text ? fc_span(text, strlen(text) + 1) : fc_span("", 1));
}

/* The order of the sites does not count. */
static uint64_t digest_of_sites(const struct fc_description *about)
{
    uint64_t digest = 0;
    for (uint32_t i = 0; i < about->hosting.count; i++)
        digest += fc_column_of_name(about->hosting.items[i]);
    for (uint32_t i = 0; i < about->site_codes.count; i++)
        digest += fc_column_of_name(about->site_codes.items[i]);
    for (uint32_t i = 0; i < about->site_count; i++)
        if (about->sites[i].town)
            digest += fc_column_of_name(about->sites[i].town);
    return digest;
}

/* A service is known by its title, the service that it is a size of, and its sites. Anything else
 * is known by its title and any of its download URLs. */
static enum fc_err each_identity(struct search *search, const struct fc_document *document,
                                 identity_visit *each)
{
    const struct fc_description *about = &document->about;
    struct fc_hasher titled;
    if (!document->name)
        return FC_OK;
    fc_hasher_init(&titled, "fedcat.duplicate");
    add_text(&titled, document->name);
    if (strcmp(document->kind, "service") == 0) {
        const uint64_t sites = digest_of_sites(about);
        add_text(&titled, about->variant_of);
        fc_hasher_add(&titled, fc_span(&sites, sizeof sites));
        const struct fc_hash identity = fc_hasher_end(&titled);
        return each(search, &identity);
    }
    enum fc_err err = FC_OK;
    /* Portals change the keys of their datasets, and nobody is there to ask. */
    if (search->plan->options.is_harvest)
        return FC_OK;
    for (uint32_t i = 0; i < about->distribution_count && i < URLS_MAX && err == FC_OK; i++) {
        struct fc_hasher hasher = titled;
        if (about->distributions[i].download_urls.count == 0)
            continue;
        add_text(&hasher, about->distributions[i].download_urls.items[0]);
        const struct fc_hash identity = fc_hasher_end(&hasher);
        err = each(search, &identity);
    }
    return err;
}

static enum fc_err add_identity(struct search *search, const struct fc_hash *identity)
{
    const struct fc_span name = fc_span(identity->b, sizeof identity->b / 2);
    if (fc_hash_map_get(&search->identities, name))
        return FC_OK;
    return fc_hash_map_add(&search->identities, name, &search->item, sizeof search->item);
}

static enum fc_err add_new_entry(struct search *search)
{
    struct fc_plan *plan = search->plan;
    struct fc_document document;
    const size_t known = search->identities.table.count;
    enum fc_err err = fc_plan_describe(plan, fc_plan_document_of(plan, &plan->items[search->item]),
                                       nullptr, &document);
    if (err == FC_OK)
        err = each_identity(search, &document, add_identity);
    if (err == FC_OK && search->identities.table.count > known) {
        if (fc_list_room(search->titles, search->title_count, search->title_cap))
            search->titles[search->title_count++] = fc_column_of_name(document.name);
        else
            err = FC_E_NOMEM;
    }
    fc_document_finish(&document);
    return err;
}

/* A provider's lists for two regions often name their service alike. */
static bool is_from_another_list(const struct search *search, size_t index)
{
    struct fc_plan *plan = search->plan;
    struct fc_document document = {};
    const bool differs = search->old_list &&
                         fc_plan_describe(plan, fc_plan_document_of(plan, &plan->items[index]),
                                          nullptr, &document) == FC_OK &&
                         document.about.list && strcmp(document.about.list, search->old_list) != 0;
    fc_document_finish(&document);
    return differs;
}

static enum fc_err report_twins(struct search *search, const struct fc_hash *identity)
{
    struct fc_plan *plan = search->plan;
    struct fc_plan_twins *twins = &plan->twins;
    const size_t *index =
        fc_hash_map_get(&search->identities, fc_span(identity->b, sizeof identity->b / 2));
    if (!index || is_from_another_list(search, *index))
        return FC_OK;
    if (!fc_list_room(twins->existing, twins->count, twins->existing_cap) ||
        !fc_list_room(twins->items, twins->count, twins->item_cap))
        return FC_E_NOMEM;
    twins->existing[twins->count] = search->old->entry.key_hash;
    twins->items[twins->count++] = *index;

    const bool is_restricted = search->old->entry.audience != FC_PLAN_PUBLIC;
    if (is_restricted)
        fc_plan_note_restricted(plan);
    struct fc_plan_item *item = &plan->items[*index];
    if (item->found & FC_HAZARD_DUPLICATE)
        return FC_OK;
    item->has_secret_twin = is_restricted;
    return fc_plan_find(plan, item, FC_HAZARD_DUPLICATE,
                        (struct fc_sheet_problem){.code = "duplicate",
                                                  .value = search->old_title,
                                                  .published = search->old->key},
                        "\"%.100s\" is published already, as %.300s. If they are the same, "
                        "use that entry's ID, and check the heading of the ID column",
                        search->old_title, search->old->key);
}

static bool is_lacking(const struct fc_plan *plan, const struct fc_feed_item *old)
{
    const struct fc_plan_item *item = fc_plan_item_of(plan, &old->entry.key_hash);
    if (plan->options.lacks)
        return plan->options.lacks(plan->options.lacks_ctx, old->key);
    return !fc_plan_place(plan, &old->entry.key_hash) || (item && item->kind == FC_OP_DELETE);
}

static enum fc_err compare_entry(void *ctx, size_t, const struct fc_feed_item *old)
{
    struct search *search = ctx;
    struct fc_plan *plan = search->plan;
    struct fc_document document;
    if (!old || !is_lacking(plan, old) ||
        (plan->options.is_outsider && old->entry.audience != FC_PLAN_PUBLIC))
        return FC_OK;
    enum fc_err err = fc_plan_describe(plan, old->document, nullptr, &document);
    search->old = old;
    search->old_title = document.name;
    search->old_list = document.about.list;
    if (err == FC_OK)
        err = each_identity(search, &document, report_twins);
    fc_document_finish(&document);
    return err;
}

static bool is_new_entry(const struct fc_plan *plan, const struct fc_plan_item *item)
{
    return item->kind == FC_OP_PUT && !item->exists && !item->is_void &&
           !fc_part_is(fc_span_str(fc_plan_key_of(plan, item)));
}

enum fc_err fc_plan_find_duplicates(struct fc_plan *plan)
{
    struct search search = {.plan = plan};
    struct fc_buf found = {};
    size_t count;
    enum fc_err err = FC_OK;
    if (!(plan->checked & FC_HAZARD_DUPLICATE) || plan->options.lacks_nothing ||
        plan->existing_keys >= fc_plan_feed_size(plan->feed))
        return FC_OK;
    for (; search.item < plan->item_count && err == FC_OK; search.item++)
        if (is_new_entry(plan, &plan->items[search.item]))
            err = add_new_entry(&search);
    if (err == FC_OK)
        err = fc_plan_feed_look_up(plan->feed, FC_LOOKUP_TITLE, search.titles, search.title_count,
                                   &found);
    const struct fc_hash *key_hashes = fc_hashes_in(&found, &count);
    if (err == FC_OK)
        err = fc_plan_feed_read(plan->feed, key_hashes, count, compare_entry, &search);
    fc_buf_finish(&found);
    fc_hash_map_finish(&search.identities);
    free(search.titles);
    return err;
}

const struct fc_hash *fc_plan_duplicated(const struct fc_plan *plan, size_t *count)
{
    *count = plan->twins.count;
    return plan->twins.existing;
}
