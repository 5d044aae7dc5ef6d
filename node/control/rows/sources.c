#include "node/control/rows/sources.h"

#include <stdlib.h>

#include "node/control/render/show.h"
#include "store/model/description/cache.h"
#include "store/search/parse/machine_ranges.h"
#include "store/util/append.h"
#include "store/util/text.h"
#include "store/util/url.h"

struct fc_row_reader fc_result_reader(const struct fc_query_result *result,
                                      struct fc_row_reader reader)
{
    reader.conversion = &result->conversion;
    reader.exchange = &result->exchange;
    return reader;
}

/* Whether the hit has any fact that a card shows. Most datasets have none, so their documents need
 * not be read. */
static bool has_card_rows(const struct fc_query_hit *hit)
{
    if (fc_span_eq(hit->kind, fc_span_str("service")) || hit->attestations.len > 0)
        return true;
    for (uint32_t i = 0; i < hit->fact_count; i++) {
        const int field = hit->facts[i].field;
        if (field == FC_FACT_PRICE || field == FC_FACT_FREE || field == FC_FACT_CERTIFIED ||
            field == FC_FACT_LOCATIONS || field == FC_FACT_JURISDICTIONS || field == FC_FACT_EXIT)
            return true;
    }
    return false;
}

static void write_group(const struct fc_query *query, const struct fc_query_hit *hit,
                        struct fc_hit_rows *out)
{
    const struct fc_document *document = &out->document;
    const char *service =
        document->about.variant_of ? document->about.variant_of : document->subject;
    const char *provider = document->provider ? document->provider : document->provider_name;
    const bool by_service = fc_query_collapse(query) == FC_COLLAPSE_SERVICE;
    const char *value = by_service ? service : provider;
    char id[(2 * sizeof hit->participant.b) + 1];
    fc_hex(hit->participant.b, sizeof hit->participant.b, id);
    fc_buf_format(&out->group, "participant=%s", id);
    if (!value)
        return;
    fc_buf_text(&out->group, "&");
    out->filter_at = out->group.len;
    fc_buf_text(&out->group, by_service ? "variant-of=" : "provider=");
    fc_percent_encode(fc_span_str(value), &out->group);
}

static void add_distance(const struct fc_query_hit *hit, struct fc_hit_rows *out)
{
    struct fc_row_item *site = &out->rows.cells[FC_MACHINE_SITE];
    const struct fc_span places = fc_span_str(site->note ? site->note : "");
    (void)snprintf(out->site_note, sizeof out->site_note, "%.*s%s%u\u00a0km",
                   (int)fc_utf8_fit(places, sizeof out->site_note - 32), places.data,
                   places.len > 0 ? " · " : "", hit->distance_km);
    site->note = out->site_note;
    fc_machine_line_add_distance(&out->rows, hit->distance_km);
}

/* fc_offer_provenance_get parses a size and its service once more each. That adds to the signer's
 * name and marks only what a copy cites, and a price list that is not plainly the entry's own. */
static bool needs_full_provenance(const struct fc_hit_reading *reading,
                                  const struct fc_query_hit *hit, const struct fc_hit_rows *rows)
{
    const char *list = rows->document.about.list;
    return (reading->shows_sources && hit->origin == FC_OFFER_COPY) ||
           (list && !fc_span_contains(fc_buf_span(&rows->content), list));
}

/* Completes a provenance that has only the signer. */
static enum fc_err add_price_list(struct fc_replica *replica, const struct fc_hash *participant,
                                  struct fc_hit_rows *rows)
{
    struct fc_description *about = &rows->document.about;
    struct fc_buf list_entry = {};
    if (!about->list || !about->provenance)
        return FC_OK;
    const enum fc_err err = fc_offer_list_entry(replica, participant, about->list, &list_entry);
    rows->provenance = *about->provenance;
    (void)fc_list_entry_read(fc_buf_span(&list_entry), &rows->provenance.list);
    about->provenance = &rows->provenance;
    fc_buf_finish(&list_entry);
    return err;
}

static enum fc_err add_provenance(const struct fc_hit_reading *reading, struct fc_replica *replica,
                                  const struct fc_query_hit *hit, struct fc_hit_rows *rows)
{
    const bool is_full = needs_full_provenance(reading, hit, rows);
    struct fc_offer_extras of_signer = {}, *extras = is_full ? &rows->extras : &of_signer;
    const struct fc_span content = is_full ? fc_buf_span(&rows->content) : fc_span_str("");
    enum fc_err err = fc_offer_provenance_get(replica, &hit->participant, content, extras);
    if (err == FC_OK)
        fc_provenance_describe(&rows->document, fc_buf_span(&extras->provenance));
    if (err == FC_OK && !is_full)
        err = add_price_list(replica, &hit->participant, rows);
    fc_offer_extras_finish(&of_signer);
    return err;
}

enum fc_err fc_hit_rows_rebuild(const struct fc_hit_reading *reading,
                                const struct fc_query_hit *hit, struct fc_hit_rows *rows)
{
    struct fc_row_reader searcher = *reading->reader;
    if (!rows->has_document)
        return FC_OK;
    searcher.asks_about_law = fc_query_is_about_law(reading->query);
    fc_fact_rows_finish(&rows->rows);
    const enum fc_err err =
        fc_fact_rows_of_entry(&rows->document.about, &searcher, reading->scope, &rows->rows);
    if (err == FC_OK && hit->has_distance)
        add_distance(hit, rows);
    return err;
}

enum fc_err fc_hit_rows_read(struct fc_hit_reading *reading, const struct fc_query_hit *hit,
                             struct fc_hit_rows *out)
{
    const struct fc_readable *readable = reading->readable;
    /* `hit->view` is 0 for a public entry. A restricted offer is in a private view, which is a
     * separate replica with decrypted entries. `hit->view` is then that view's index plus 1. */
    struct fc_replica *replica = hit->view > 0 ? readable->views[hit->view - 1] : readable->replica;
    *out = (struct fc_hit_rows){};
    if (!has_card_rows(hit))
        return FC_OK;
    if (!reading->cache)
        reading->cache = calloc(1, sizeof *reading->cache);
    enum fc_err err = fc_replica_content(replica, &hit->participant, &hit->key_hash, &out->content);
    if (err == FC_OK)
        err = fc_offer_extras_get(replica, &hit->participant, &hit->key_hash, &out->extras);
    const struct fc_document_extras extras = fc_offer_extras_view(&out->extras);
    /* Parse the document and extract its description, `about`. */
    if (err == FC_OK)
        err = fc_document_index_cached(reading->cache, fc_buf_span(&out->content), &extras,
                                       &out->document, nullptr, nullptr);
    if (err == FC_OK)
        err = add_provenance(reading, replica, hit, out);
    out->has_document = err == FC_OK;
    if (err == FC_OK && hit->more > 0)
        write_group(reading->query, hit, out);
    if (err == FC_OK)
        err = fc_hit_rows_rebuild(reading, hit, out);
    /* If the document cannot be read, the hit is shown without rows. */
    return err == FC_E_NOMEM ? err : FC_OK;
}

void fc_hit_reading_finish(struct fc_hit_reading *reading)
{
    free(reading->cache);
}

struct fc_span fc_hit_rows_group_filter(const struct fc_hit_rows *rows)
{
    return fc_span_from(fc_buf_span(&rows->group), rows->filter_at);
}

void fc_hit_rows_finish(struct fc_hit_rows *rows)
{
    fc_buf_finish(&rows->group);
    fc_fact_rows_finish(&rows->rows);
    fc_document_finish(&rows->document);
    fc_buf_finish(&rows->content);
    fc_offer_extras_finish(&rows->extras);
}

enum fc_err fc_holder_rows_read(struct fc_replica *replica, const struct fc_hash *participant,
                                const struct fc_row_reader *reader, struct fc_holder_rows *out)
{
    struct fc_buf packed = {};
    *out = (struct fc_holder_rows){};
    enum fc_err err = fc_offer_holder_attestations(replica, participant, &packed);
    if (err == FC_OK)
        err = fc_attestations_unpack(fc_buf_span(&packed), &out->arena, &out->attestations);
    if (err == FC_OK && reader)
        err = fc_fact_rows_of_participant(out->attestations, reader, &out->rows);
    fc_buf_finish(&packed);
    return err;
}

void fc_holder_rows_finish(struct fc_holder_rows *rows)
{
    fc_fact_rows_finish(&rows->rows);
    fc_arena_finish(&rows->arena);
}

static enum fc_err put_file_rows(const void *reader, struct fc_json *json,
                                 const struct fc_desc_distribution *file, const char *language)
{
    struct fc_fact_rows rows;
    const enum fc_err err = fc_fact_rows_of_file(file, language, reader, &rows);
    fc_fact_rows_json(json, &rows);
    fc_fact_rows_finish(&rows);
    return err;
}

void fc_files_with_rows(struct fc_files *files, const struct fc_row_reader *reader)
{
    files->extend_json = put_file_rows;
    files->extend_ctx = reader;
}

enum fc_err fc_description_with_rows_json(struct fc_json *json, const struct fc_document *document,
                                          const struct fc_hash *participant, struct fc_files files,
                                          const struct fc_row_reader *reader)
{
    struct fc_fact_rows rows = {};
    if (reader)
        fc_files_with_rows(&files, reader);
    enum fc_err err = fc_show_description_json(json, document, files);
    if (err == FC_OK && reader && document)
        err = fc_fact_rows_in_feed(&document->about, participant, reader, &rows);
    if (reader)
        fc_fact_rows_json(json, &rows);
    fc_fact_rows_finish(&rows);
    return err;
}
