#include "node/http/ckan/package.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "node/http/ckan/category.h"
#include "node/http/ckan/id.h"
#include "store/derived/offers/lookup.h"
#include "store/index/analyser/analyser.h"
#include "store/model/description/datasets/openness.h"
#include "store/model/document/text.h"
#include "store/util/date.h"
#include "store/util/hash_table.h"
#include "store/util/quick_hash.h"

/* The state for writing one package. */
struct writer {
    struct fc_json *json;
    const struct fc_query_document *package;
    const struct fc_document *document;
    const struct fc_description *about; /* the document's description */
    struct fc_entry entry;
    char id[FC_CKAN_ID_BYTES];
    struct fc_buf text;   /* scratch space */
    uint64_t modified_ms; /* when this node received the entry's last change */
    /* `seen` and `names` form a set of strings, which removes duplicates from the list that is
     * being written. `seen` maps a string's hash to its offset in `names`. */
    struct fc_hash_table seen;
    struct fc_buf names; /* NUL-terminated strings */
    enum fc_err err;
};

/* Returns the value's code if it was recognised in a code list, such as that of licences or
 * formats. Otherwise returns its name, preferably in `language`. */
static const char *code_or_name(const struct fc_desc_value *value, const char *language)
{
    return value->code ? value->code->code : fc_desc_value_name(value, nullptr, language);
}

/* CKAN has one licence per package. Returns the first licence that the dataset itself states, or
 * else the one licence that all its files have. Otherwise returns NULL. */
static const struct fc_desc_value *license_of(const struct fc_description *about)
{
    if (about->own_licenses.count > 0)
        return about->own_licenses.items;
    const bool is_shared = about->licenses.count == 1 && !fc_openness_has_unlicensed_file(about);
    return is_shared ? about->licenses.items : nullptr;
}

/* Returns the date of issue in Unix milliseconds, or 0 if there is none from 1970 on. */
static uint64_t issued_time(const struct fc_description *about)
{
    struct fc_date date;
    uint64_t time_ms;
    if (!about->issued || !fc_date_parse(fc_span_str(about->issued), FC_DATE_ISO8601, &date) ||
        date.year < 1970) {
        return 0;
    }
    /* A full RFC 3339 time is used as it is. Of any other form, only the day counts. */
    if (fc_time_read(about->issued, &time_ms))
        return time_ms;
    const struct fc_date day = {.year = date.year, .month = date.month, .day = date.day};
    return (uint64_t)fc_date_ms(&day);
}

/* Picks one translation, preferring the entry's own language. */
static const char *pick_translation(const struct writer *writer, struct fc_desc_texts texts,
                                    const char *fallback)
{
    const struct fc_desc_text *text = fc_desc_text_for(texts, nullptr, writer->about->language);
    return text ? text->text : fallback;
}

/* CKAN writes UTC with microseconds and without a zone. */
static void format_time(uint64_t time_ms, char out[2 * FC_DATE_TEXT_BYTES])
{
    char seconds[FC_DATE_TEXT_BYTES];
    fc_time_text((int64_t)(time_ms / 1000), seconds);
    (void)snprintf(out, (size_t)2 * FC_DATE_TEXT_BYTES, "%.19s.%03u000", seconds,
                   (unsigned)(time_ms % 1000));
}

/* The fields that `fl` can select. write_fields has their values in the same order. */
static const char *const field_names[] = {
    "id",    "name", "title", "notes",   "metadata_created", "metadata_modified",
    "state", "type", "url",   "version", "license_id",       "owner_org"};
enum { FIELDS = sizeof field_names / sizeof field_names[0] };

unsigned fc_ckan_field_bit(struct fc_span name)
{
    for (unsigned i = 0; i < FIELDS; i++)
        if (fc_span_eq(name, fc_span_str(field_names[i])))
            return 1u << i;
    return 0;
}

static void write_fields(struct writer *writer, const char *organization_id, unsigned fields)
{
    const struct fc_description *about = writer->about;
    const struct fc_desc_value *license = license_of(about);
    char created[2 * FC_DATE_TEXT_BYTES], modified[2 * FC_DATE_TEXT_BYTES];
    uint64_t issued_ms = issued_time(about);
    format_time(issued_ms ? issued_ms : writer->modified_ms, created);
    format_time(writer->modified_ms, modified);
    const char *const values[FIELDS] = {writer->id,
                                        writer->id,
                                        pick_translation(writer, about->titles, writer->id),
                                        pick_translation(writer, about->descriptions, ""),
                                        created,
                                        modified,
                                        "active",
                                        "dataset",
                                        about->homepages.count ? about->homepages.items[0]
                                                               : nullptr,
                                        about->version,
                                        license ? code_or_name(license, about->language) : nullptr,
                                        organization_id};
    for (unsigned i = 0; i < FIELDS; i++)
        if (fields == FC_CKAN_ALL_FIELDS || (fields & (1u << i)))
            fc_json_text(writer->json, field_names[i], values[i]);
}

static const char *iri_of(const struct fc_desc_value *value)
{
    return value->code && value->code->iri ? value->code->iri : value->iri;
}

static void write_license(struct writer *writer, const struct fc_desc_value *license)
{
    fc_json_text(writer->json, "license_title",
                 license ? fc_desc_value_name(license, nullptr, writer->about->language) : nullptr);
    if (license && iri_of(license))
        fc_json_text(writer->json, "license_url", iri_of(license));
}

/* Adds a string to `writer->seen`. Returns false if it was already there, or memory ran out. */
static bool add_if_unseen(struct writer *writer, const char *name)
{
    uint32_t hash = (uint32_t)fc_quick_hash(0, fc_span_str(name)),
             offset = (uint32_t)writer->names.len;
    struct fc_hash_probe probe = fc_hash_table_probe(&writer->seen, hash);
    while (fc_hash_probe_next(&probe))
        if (strcmp((const char *)writer->names.data + probe.value, name) == 0)
            return false;
    fc_buf_append(&writer->names, name, strlen(name) + 1);
    if (writer->names.failed || fc_hash_table_reserve(&writer->seen, 1) != FC_OK) {
        writer->err = FC_E_NOMEM;
        return false;
    }
    fc_hash_table_add(&writer->seen, hash, offset);
    return true;
}

/* Writes the themes as groups. They are normalised as in the search index, so that the names agree
 * with those in facets. */
static void write_groups(struct writer *writer)
{
    fc_hash_table_clear(&writer->seen);
    fc_json_array(writer->json, "groups");
    for (uint32_t i = 0; i < writer->document->theme_count; i++) {
        char value[FC_INDEX_VALUE_BYTES + 1], name[FC_CKAN_NAME_BYTES];
        const char *text = writer->document->themes[i];
        /* A theme that is an IRI is known by its last segment. */
        text = fc_iri_ok(text) ? fc_iri_local(text) : text;
        size_t len = fc_index_facet_value(FC_FACET_THEME, fc_span_str(text), value);
        value[len] = '\0';
        if (value[0] && add_if_unseen(writer, value)) {
            const char *title = fc_ckan_group_name(value, name);
            fc_json_object(writer->json, nullptr);
            fc_ckan_group_write(writer->json, name, title);
            fc_json_end(writer->json);
        }
    }
    fc_json_end(writer->json);
}

static void write_tags(struct writer *writer)
{
    const struct fc_desc_texts keywords = writer->about->keywords;
    fc_hash_table_clear(&writer->seen);
    fc_json_array(writer->json, "tags");
    for (uint32_t i = 0; i < keywords.count; i++) {
        if (add_if_unseen(writer, keywords.items[i].text)) {
            fc_json_object(writer->json, nullptr);
            fc_ckan_tag_write(writer->json, keywords.items[i].text);
            fc_json_end(writer->json);
        }
    }
    fc_json_end(writer->json);
}

/* Derives the id of a resource. A description lists its distributions sorted by rank, and `number`
 * is the index that a distribution had before that sorting. So it may differ from the resource's
 * "position". */
static struct fc_ckan_id resource_id(const char *package_id, uint32_t number)
{
    char name[FC_CKAN_ID_BYTES + 12];
    (void)snprintf(name, sizeof name, "%s/%" PRIu32, package_id, number);
    return fc_ckan_id(nullptr, fc_span_str(name));
}

/* Returns the media type that a distribution states, such as "text/csv", or NULL. */
static const char *media_type_of(const struct fc_desc_distribution *distribution)
{
    static const char registry[] = "iana.org/assignments/media-types/";
    const struct fc_stmt_value *value =
        distribution->node ? fc_stmt_values_named(distribution->node, "mediaType") : nullptr;
    const char *text = fc_stmt_text(value);
    if (!text)
        return nullptr;
    const char *registered = strstr(text, registry);
    if (registered)
        return registered + strlen(registry);
    return strchr(text, '/') && !fc_iri_ok(text) ? text : nullptr;
}

static void write_resource(struct writer *writer, const char *key, uint32_t position)
{
    const struct fc_desc_distribution *distribution = &writer->about->distributions[position];
    const char *url = fc_desc_distribution_url(distribution), *language = writer->about->language;
    struct fc_json *json = writer->json;
    char id[FC_CKAN_ID_BYTES];
    fc_json_object(json, key);
    fc_json_text(json, "id", fc_ckan_id_text(resource_id(writer->id, distribution->number), id));
    fc_json_text(json, "package_id", writer->id);
    fc_json_uint(json, "position", position);
    fc_json_text(json, "state", "active");
    fc_json_text(json, "name", pick_translation(writer, distribution->titles, nullptr));
    fc_json_text(json, "description", pick_translation(writer, distribution->descriptions, ""));
    fc_json_text(json, "url", url ? url : "");
    fc_json_text(json, "format",
                 distribution->formats.count ? code_or_name(distribution->formats.items, language)
                                             : "");
    fc_json_text(json, "mimetype", media_type_of(distribution));
    fc_json_text(json, "resource_type", distribution->service ? "api" : nullptr);
    fc_json_null(json, "url_type");
    if (distribution->bytes > 0)
        fc_json_uint(json, "size", distribution->bytes);
    else
        fc_json_null(json, "size");

    const char *license =
        distribution->licenses.count ? iri_of(distribution->licenses.items) : nullptr;
    if (!license && distribution->licenses.count)
        license = code_or_name(distribution->licenses.items, language);
    const char *const optional[][2] = {
        {"access_url",
         distribution->access_urls.count ? distribution->access_urls.items[0] : nullptr},
        {"download_url",
         distribution->download_urls.count ? distribution->download_urls.items[0] : nullptr},
        {"license", license},
        {"modified", distribution->modified},
        {"uri", distribution->iri}};
    for (size_t i = 0; i < sizeof optional / sizeof optional[0]; i++)
        if (optional[i][1])
            fc_json_text(json, optional[i][0], optional[i][1]);
    fc_json_end(json);
}

void fc_ckan_extra_write(struct fc_json *json, const char *key, struct fc_span value)
{
    if (value.len > 0) {
        fc_json_object(json, nullptr);
        fc_json_text(json, "key", key);
        fc_json_span(json, "value", value);
        fc_json_end(json);
    }
}

/* Extras are text, so CKAN's DCAT extension writes a list as JSON inside it. */
static void write_list_extra(struct writer *writer, const char *key, struct fc_desc_values values)
{
    if (values.count == 0)
        return;
    struct fc_json *list = fc_json_create();
    fc_json_array(list, nullptr);
    for (uint32_t i = 0; i < values.count; i++) {
        const char *iri = iri_of(&values.items[i]);
        fc_json_text(list, nullptr, iri ? iri : code_or_name(&values.items[i], nullptr));
    }
    fc_json_end(list);
    fc_buf_clear(&writer->text);
    if (fc_json_write(list, &writer->text) != FC_OK)
        writer->err = FC_E_NOMEM;
    fc_json_destroy(list);
    fc_ckan_extra_write(writer->json, key, fc_buf_span(&writer->text));
}

/* Returns the first value's IRI, or else its code or name. Returns NULL for an empty list. */
static const char *first_iri(struct fc_desc_values values)
{
    if (values.count == 0)
        return nullptr;
    const char *iri = iri_of(values.items);
    return iri ? iri : code_or_name(values.items, nullptr);
}

static void append_polygon(struct fc_buf *text, const struct fc_bbox *box, double west, double east)
{
    fc_buf_format(text, "[[[%.10g,%.10g],[%.10g,%.10g],[%.10g,%.10g],[%.10g,%.10g],[%.10g,%.10g]]]",
                  west, box->south, east, box->south, east, box->north, west, box->north, west,
                  box->south);
}

/* Writes a box as the extra "spatial", which is GeoJSON. A box across the antimeridian is cut there
 * (RFC 7946, 3.1.9). */
static void write_spatial_extra(struct writer *writer, const struct fc_bbox *box)
{
    struct fc_buf *text = &writer->text;
    fc_buf_clear(text);
    if (box->west > box->east) {
        fc_buf_format(text, "{\"type\":\"MultiPolygon\",\"coordinates\":[");
        append_polygon(text, box, box->west, 180);
        fc_buf_format(text, ",");
        append_polygon(text, box, -180, box->east);
        fc_buf_format(text, "]}");
    } else if (box->west < box->east || box->south < box->north) {
        fc_buf_format(text, "{\"type\":\"Polygon\",\"coordinates\":");
        append_polygon(text, box, box->west, box->east);
        fc_buf_format(text, "}");
    } else {
        fc_buf_format(text, "{\"type\":\"Point\",\"coordinates\":[%.10g,%.10g]}", box->west,
                      box->south);
    }
    if (text->failed)
        writer->err = FC_E_NOMEM;
    fc_ckan_extra_write(writer->json, "spatial", fc_buf_span(text));
}

/* The names are those of CKAN's DCAT extension. */
static void write_extras(struct writer *writer, const char *base)
{
    const struct fc_description *about = writer->about;
    const struct fc_desc_agent *publisher =
        about->publisher.iri || about->publisher.names.count ? &about->publisher : &about->provider;
    const struct fc_desc_agent *contact = about->contacts.count ? about->contacts.items : nullptr;
    const struct fc_desc_value *place = about->places.count ? about->places.items : nullptr;
    const char *const texts[][2] = {
        {"identifier", about->identifiers.count ? about->identifiers.items[0] : nullptr},
        {"issued", about->issued},
        {"modified", about->modified},
        {"publisher_name", pick_translation(writer, publisher->names, nullptr)},
        {"publisher_uri", publisher->iri},
        {"contact_name", contact ? pick_translation(writer, contact->names, nullptr) : nullptr},
        {"contact_email", contact ? contact->email : nullptr},
        {"frequency", first_iri(about->frequencies)},
        {"access_rights", first_iri(about->access_rights)},
        {"spatial_uri", place ? place->iri : nullptr},
        {"spatial_text",
         place && !place->iri ? fc_desc_value_name(place, nullptr, about->language) : nullptr},
        {"temporal_start", about->period_count ? about->periods[0].start : nullptr},
        {"temporal_end", about->period_count ? about->periods[0].end : nullptr},
        {"fedcat_kind", about->kind},
        {"fedcat_status", fc_status_name(writer->entry.status)}};

    fc_json_array(writer->json, "extras");
    fc_ckan_extra_write(writer->json, "uri", writer->entry.key);
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++)
        fc_ckan_extra_write(writer->json, texts[i][0], fc_span_str(texts[i][1] ? texts[i][1] : ""));
    if (about->bbox)
        write_spatial_extra(writer, about->bbox);
    write_list_extra(writer, "language", about->languages);
    write_list_extra(writer, "theme", about->themes);
    write_list_extra(writer, "applicable_legislation", about->legislation);
    write_list_extra(writer, "hvd_category", about->hvd_categories);

    fc_buf_clear(&writer->text);
    fc_buf_format(&writer->text, "%s/v1/participants/%s/entries/%s", base,
                  fc_hex_of(&writer->package->participant), fc_hex_of(&writer->package->key_hash));
    if (writer->text.failed)
        writer->err = FC_E_NOMEM;
    fc_ckan_extra_write(writer->json, "fedcat_document", fc_buf_span(&writer->text));
    fc_json_end(writer->json);
}

/* Writes a text in all its languages, as CKAN's fluent extension does. Writes nothing unless each
 * has a language tag. */
static void write_translations(struct writer *writer, const char *key, struct fc_desc_texts texts)
{
    if (texts.count == 0)
        return;
    for (uint32_t i = 0; i < texts.count; i++)
        if (!texts.items[i].language)
            return;

    fc_hash_table_clear(&writer->seen);
    fc_json_object(writer->json, key);
    for (uint32_t i = 0; i < texts.count; i++)
        if (add_if_unseen(writer, texts.items[i].language))
            fc_json_text(writer->json, texts.items[i].language, texts.items[i].text);
    fc_json_end(writer->json);
}

/* Writes the fields that `fl` cannot select. */
static void write_remaining_fields(struct writer *writer, const struct fc_ckan_organization *owner,
                                   const char *base)
{
    static const char *const always_null[] = {"author", "author_email", "maintainer",
                                              "maintainer_email"};
    const struct fc_desc_value *license = license_of(writer->about);
    struct fc_json *json = writer->json;
    write_translations(writer, "title_translated", writer->about->titles);
    write_translations(writer, "notes_translated", writer->about->descriptions);
    for (size_t i = 0; i < sizeof always_null / sizeof always_null[0]; i++)
        fc_json_null(json, always_null[i]);
    fc_json_bool(json, "private", false);
    fc_json_bool(json, "isopen", fc_openness_of(writer->about) == FC_OPENNESS_OPEN);
    write_license(writer, license);

    fc_json_object(json, "organization");
    fc_ckan_organization_write(json, owner);
    fc_json_end(json);
    write_groups(writer);
    write_tags(writer);
    fc_json_uint(json, "num_tags", writer->seen.count); /* write_tags left the tags there */

    fc_json_uint(json, "num_resources", writer->about->distribution_count);
    fc_json_array(json, "resources");
    for (uint32_t i = 0; i < writer->about->distribution_count; i++)
        write_resource(writer, nullptr, i);
    fc_json_end(json);
    write_extras(writer, base);
}

/* The fc_document_index functions parse a document, and pass each of its texts to a callback for
 * the search index. This file needs only the parsed description. */
static void ignore_text(void *ctx, const struct fc_document_text *text)
{
    (void)ctx;
    (void)text;
}

/* A package's parsed document. Here `extras` are not CKAN's: they are what other entries add to the
 * description, such as attestations. */
struct loaded_package {
    struct fc_offer_extras extras;
    struct fc_document document;
};

/* Reads the entry's document into `content`, and parses it. On success, the caller calls
 * loaded_package_finish on `out`, which borrows `content`. */
static enum fc_err load_package(struct fc_replica *replica, const struct fc_query_document *package,
                                struct fc_buf *content, struct loaded_package *out)
{
    out->extras = (struct fc_offer_extras){};
    enum fc_err err =
        fc_replica_content(replica, &package->participant, &package->key_hash, content);
    if (err == FC_OK)
        err = fc_offer_extras_get(replica, &package->participant, &package->key_hash, &out->extras);
    if (err == FC_OK) {
        const struct fc_document_extras extras = fc_offer_extras_view(&out->extras);
        err = fc_document_index_cached(nullptr, fc_buf_span(content), &extras, &out->document,
                                       ignore_text, nullptr);
    }
    if (err != FC_OK)
        fc_offer_extras_finish(&out->extras);
    return err;
}

static void loaded_package_finish(struct loaded_package *loaded)
{
    fc_document_finish(&loaded->document);
    fc_offer_extras_finish(&loaded->extras);
}

enum fc_err fc_ckan_package_write(struct fc_json *json, const char *key, struct fc_replica *replica,
                                  const char *base, const struct fc_query_document *package,
                                  unsigned fields, struct fc_buf *content)
{
    struct loaded_package loaded;
    struct fc_ckan_organization owner;
    struct fc_buf entry_buf = {};
    struct writer writer = {json, package, &loaded.document, .about = &loaded.document.about};
    fc_buf_clear(content);
    const enum fc_err err = load_package(replica, package, content, &loaded);
    if (err != FC_OK)
        return err;

    writer.err = fc_replica_entry(replica, &package->participant, &package->key_hash, &entry_buf,
                                  &writer.entry);
    if (writer.err == FC_OK) {
        writer.err = fc_key_order_time(replica, &package->participant, writer.entry.version,
                                       &writer.modified_ms);
    }
    fc_ckan_id_text(fc_ckan_package_id(package), writer.id);
    fc_ckan_organization(fc_replica_ledger(replica), &package->participant, &owner);

    fc_json_object(json, key);
    write_fields(&writer, owner.id, fields);
    if (writer.err == FC_OK && fields == FC_CKAN_ALL_FIELDS)
        write_remaining_fields(&writer, &owner, base);
    fc_json_end(json);

    fc_hash_table_finish(&writer.seen);
    fc_buf_finish(&writer.names);
    fc_buf_finish(&writer.text);
    fc_buf_finish(&entry_buf);
    loaded_package_finish(&loaded);
    return writer.err;
}

enum fc_err fc_ckan_resource_write(struct fc_json *json, const char *key,
                                   struct fc_replica *replica,
                                   const struct fc_query_document *package, struct fc_ckan_id id)
{
    struct loaded_package loaded;
    const struct fc_description *about = &loaded.document.about;
    struct fc_buf content = {};
    struct writer writer = {json, package, &loaded.document, .about = about};
    fc_ckan_id_text(fc_ckan_package_id(package), writer.id);
    enum fc_err err = load_package(replica, package, &content, &loaded);
    if (err == FC_OK) {
        err = FC_E_MISSING;
        for (uint32_t i = 0; i < about->distribution_count && err != FC_OK; i++) {
            const struct fc_ckan_id candidate =
                resource_id(writer.id, about->distributions[i].number);
            if (candidate.high == id.high && candidate.low == id.low) {
                write_resource(&writer, key, i);
                err = FC_OK;
            }
        }
        loaded_package_finish(&loaded);
    }
    fc_buf_finish(&content);
    return err;
}

enum fc_err fc_ckan_index_resource_ids(void *ctx, struct fc_name_index *index,
                                       const struct fc_hash *participant,
                                       const struct fc_entry *entry, struct fc_span content)
{
    const struct fc_query_document package = {0, *participant, entry->key_hash};
    struct fc_document document;
    char id[FC_CKAN_ID_BYTES];
    enum fc_err err = fc_document_index(content, &document, ignore_text, ctx);
    if (err != FC_OK)
        return err == FC_E_NOMEM ? err : FC_OK; /* an unreadable entry is no package */
    fc_ckan_id_text(fc_ckan_package_id(&package), id);
    /* The distributions' numbers are a permutation of their positions, so this loop covers every
     * id. */
    for (uint32_t i = 0; i < document.about.distribution_count && err == FC_OK; i++)
        err = fc_name_index_add(index, resource_id(id, i).high, &entry->key_hash);
    fc_document_finish(&document);
    return err;
}
