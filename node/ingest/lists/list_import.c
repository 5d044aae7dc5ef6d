#include "node/ingest/lists/list_import.h"

#include <stdlib.h>

#include "node/formats/lists/listed_offers.h"
#include "node/formats/lists/mapped_list.h"
#include "node/formats/sheet/sheet.h"
#include "node/ingest/crawl/newest.h"
#include "node/ingest/harvesters/signed_documents.h"
#include "node/ingest/lists/list_entries.h"
#include "node/ingest/lists/overlap.h"
#include "node/ingest/publish/existing_entries.h"
#include "node/os/clock.h"
#include "store/model/description/document.h"

static enum fc_err keep_document(void *rdf, const char *key, struct fc_span document)
{
    return fc_newest_put(rdf, key, document);
}

enum fc_err fc_list_convert_saved(struct fc_price_list *list, bool audience_stated,
                                  struct fc_rdf *documents, struct fc_hazard_findings *findings,
                                  struct fc_error *error)
{
    const struct fc_list_sink sink = {documents, keep_document, audience_stated, findings};
    enum fc_err err;
    if (list->settings.mapping)
        err = fc_mapped_list_read(list, true, &sink, error);
    else
        err = fc_listed_offers_read(list, nullptr, &sink, error);
    fc_rdf_sort(documents);
    return err;
}

/* -- entries that the list no longer has ------------------------------------------------------- */

struct search {
    const struct fc_publisher *publisher;
    const struct fc_price_list *list;
    const struct fc_rdf *documents;
    const char *list_key; /* NULL if it has no URL */
    uint64_t delivered;   /* of the feed's entries */
    struct fc_harvest_names *gone;
};

static bool is_of_list(const struct search *search, const char *key, struct fc_span content)
{
    const char *service = search->list->settings.service;
    struct fc_document document;
    if (fc_document_read(content, &document, nullptr) != FC_OK)
        return false;
    const struct fc_description *about = &document.about;
    const bool is_size =
        about->variant_of &&
        strcmp(about->variant_of, service ? service : search->list->service_key) == 0;
    const bool has_service = service || search->list->service_key[0];
    bool is_same = false;
    if (search->list_key && about->list)
        is_same = strcmp(search->list_key, about->list) == 0;
    else if (!search->list_key && !about->list)
        is_same = fc_sheet_listed_document(content) && (is_size || !has_service);
    fc_document_finish(&document);
    return is_same && !(service && strcmp(key, service) == 0);
}

static enum fc_err check_entry(void *ctx, const struct fc_message_entry *entry)
{
    struct search *search = ctx;
    char key[FC_KEY_BYTES_MAX + 1];
    struct fc_buf content = {};
    if (!fc_span_begins(entry->entry.key, fc_span_str(search->list->prefix)))
        return FC_OK;
    (void)snprintf(key, sizeof key, "%.*s", (int)entry->entry.key.len,
                   (const char *)entry->entry.key.data);
    if (fc_rdf_find_iri(search->documents, key) != FC_RDF_NONE) {
        search->delivered++;
        return FC_OK;
    }
    enum fc_err err = fc_held_content(search->publisher, &entry->entry.key_hash, &content);
    if (err == FC_OK && is_of_list(search, key, fc_buf_span(&content)))
        err = fc_harvest_names_add(search->gone, entry->entry.key);
    fc_buf_finish(&content);
    return err == FC_E_MISSING || err == FC_E_WITHHELD ? FC_OK : err;
}

/* Offers with their own ids are known only by their list entry. */
static enum fc_err find_gone(const struct fc_harvest *plan, const struct fc_price_list *list,
                             const struct fc_rdf *documents, struct fc_harvest_names *gone,
                             struct fc_harvest_counts *counts)
{
    char key[FC_LIST_KEY_BYTES];
    struct search search = {plan->publisher,
                            list,
                            documents,
                            list->settings.url ? fc_list_key(list->settings.url, key) : nullptr,
                            0,
                            gone};
    enum fc_err err = FC_OK;
    if (list->prefix[0] || search.list_key)
        err = fc_held_entries(plan->publisher, check_entry, &search);
    fc_harvest_names_sort(gone);
    counts->gone = gone->count;
    counts->earlier = counts->gone + search.delivered;
    return err == FC_E_MISSING ? FC_OK : err;
}

/* -- publishing -------------------------------------------------------------------------------- */

struct preview {
    struct fc_publisher *publisher;
    const char *service_key;
    bool wants_service;
};

static enum fc_err preview_document(void *ctx, const char *key, struct fc_span document)
{
    const struct preview *preview = ctx;
    if ((strcmp(key, preview->service_key) == 0) == preview->wants_service)
        fc_filter_notes_add_document(&preview->publisher->filter_notes,
                                     &preview->publisher->reporter, document);
    return FC_OK;
}

/* Shows the filters that each offer would pass. The service comes first, for its sizes. */
static enum fc_err preview_offers(struct fc_publisher *publisher, const struct fc_price_list *list,
                                  const struct fc_rdf *documents)
{
    struct preview preview = {publisher, list->service_key, true};
    fc_held_notes_begin(publisher, true);
    const enum fc_err err = fc_newest_each(documents, &preview, preview_document);
    preview.wants_service = false;
    return err == FC_OK ? fc_newest_each(documents, &preview, preview_document) : err;
}

static enum fc_err publish(const struct fc_harvest *plan, const struct fc_price_list *list,
                           const struct fc_rdf *documents, struct fc_harvest_counts *counts)
{
    const bool deletes =
        plan->limit.is_given && !plan->keep && list->failed == 0 && !list->lacks_pages;
    struct fc_harvest_names gone = {}, none = {};
    enum fc_err err = find_gone(plan, list, documents, &gone, counts);
    if (err == FC_OK)
        err = fc_signed_documents_import(plan, documents, deletes ? &gone : &none, counts);
    if (err == FC_OK && plan->dry_run)
        err = preview_offers(plan->publisher, list, documents);
    fc_harvest_names_finish(&gone);
    return err;
}

/* The list entry would tell everyone of a list whose offers are restricted. */
static bool has_audience(const struct fc_publisher *publisher, const char *url)
{
    char key[FC_LIST_KEY_BYTES];
    const struct fc_hash key_hash = fc_key_hash(fc_span_str(fc_list_key(url, key)));
    return fc_audience_is_set(&publisher->audience) || !fc_held_is_restricted(publisher, &key_hash);
}

static enum fc_err import_rates(const struct fc_harvest *plan, const struct fc_price_list *list,
                                struct fc_harvest_counts *counts)
{
    const enum fc_err err = fc_rates_publish(plan->publisher, list, true, plan->dry_run, counts);
    if (counts->failed > 0)
        plan->fault(plan->ctx, FC_RATES_KEY, FC_FAULT_NOT_STORED "the node did not take the rates");
    return err;
}

enum fc_err fc_list_import(const struct fc_harvest *plan, const struct fc_price_list *list,
                           struct fc_rdf *documents, struct fc_hazard_findings *findings,
                           struct fc_harvest_counts *counts, struct fc_error *error)
{
    struct fc_publisher *publisher = plan->publisher;
    struct fc_list_overlap overlap = {
        .publisher = publisher, .list = list, .documents = documents, .findings = findings};
    struct fc_harvest rows = *plan;
    rows.input = FC_PLAN_ROWS;
    rows.findings = findings;
    if (list->is_rates)
        return import_rates(plan, list, counts);
    enum fc_err err = fc_list_overlap_find(&overlap, error);
    if (err == FC_OK)
        err = publish(&rows, list, documents, counts);

    const bool is_confirmed = counts->failed == 0 && counts->deleted == counts->gone;
    const uint64_t checked_ms = fc_price_list_checked_ms(list, fc_clock_wall_ms());
    const struct fc_list_check check = {is_confirmed ? checked_ms : 0, list->settings.max_age_days,
                                        true};
    const bool has_entries = counts->fresh + counts->changed + counts->unchanged > 0;
    if (err == FC_OK && list->settings.url && !plan->dry_run && !publisher->review.has_stopped &&
        has_entries && has_audience(publisher, list->settings.url))
        err = fc_list_entry_publish(publisher, list->settings.url, check);
    return err;
}
