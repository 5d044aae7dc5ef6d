#include "node/formats/convert/data_json.h"

#include "node/formats/convert/data_json_dataset.h"
#include "node/formats/convert/json_map/sequence.h"
#include "node/formats/convert/json_map/skim.h"
#include "store/rdf/graph/iri.h"
#include "store/rdf/graph/names.h"
#include "store/util/append.h"
#include "store/util/ascii.h"
#include "store/util/os/memory_budget.h"

/* -- recognising ------------------------------------------------------------------------------- */

static bool names_standard(struct fc_span value)
{
    return fc_span_has_at(value, 0, "\"") &&
           (fc_span_contains(value, "project-open-data.cio.gov") ||
            (fc_span_contains(value, "resources.data.gov") && fc_span_contains(value, "v1.1")));
}

static bool has(struct fc_span object, const char *name)
{
    return fc_json_skim_member(object, name).len > 0;
}

/* A catalogue's lists, with the class of their records and the property that lists them. */
static const struct list {
    const char *name, *type, *property;
} lists[] = {{"dataset", "Dataset", FC_DCAT "dataset"},
             {"service", "DataService", FC_DCAT "service"},
             {"datasetSeries", "DatasetSeries", FC_DCAT "dataset"},
             {"catalog", "Catalog", FC_DCAT "catalog"},
             {"hasPart", "Catalog", FC_DCAT "catalog"}};
enum { DATASETS, SERVICES, SERIES, CATALOGUES, LISTS = sizeof lists / sizeof lists[0] };

/* The list for an "@type", with or without its prefix; `otherwise` if it is none of them. */
static const struct list *list_for(const char *type, const struct list *otherwise)
{
    type = type && strncmp(type, "dcat:", 5) == 0 ? type + 5 : type;
    for (size_t i = 0; type && i < LISTS; i++)
        if (strcmp(type, lists[i].type) == 0)
            return &lists[i];
    return otherwise;
}

static const struct list *list_of(struct fc_span object)
{
    char type[32];
    fc_json_skim_text(fc_json_skim_member(object, "@type"), type, sizeof type);
    return list_for(type, NULL);
}

/* Whether one of the first items of a list is a record that is not JSON-LD. */
static bool has_records(struct fc_span list)
{
    enum { SAMPLE = 8 };
    struct fc_json_skim skim;
    struct fc_span item;
    bool open = fc_json_skim_open(&skim, list);
    for (size_t i = 0; open && i < SAMPLE && fc_json_skim_next(&skim, NULL, &item); i++) {
        if (has(item, "@context"))
            return false;
        if (has(item, "title") && (has(item, "accessLevel") || has(item, "identifier") ||
                                   has(item, "endpointURL") || list_of(item))) {
            return true;
        }
    }
    return false;
}

/* The records of a search in DKAN 2, an object with a member for each; empty for any other text. */
static struct fc_span results_of(struct fc_span text)
{
    const struct fc_span results = fc_json_skim_member(text, "results");
    return fc_span_contains(fc_span_head(results, 100), "\"dkan_dataset") ? results
                                                                          : fc_span(NULL, 0);
}

static bool is(struct fc_span text)
{
    struct fc_json_skim skim;
    struct fc_span context = fc_json_skim_member(text, "@context");
    if (context.len > 0)
        return names_standard(context) && has(text, "dataset");
    if (!fc_json_skim_open(&skim, text) || !skim.object)
        return has_records(text);
    for (size_t i = 0; i < LISTS; i++)
        if (has_records(fc_json_skim_member(text, lists[i].name)))
            return true;
    return (has(text, "title") && (list_of(text) || has(text, "accessLevel"))) ||
           has_records(results_of(text)) ||
           (has(text, "dataset") && names_standard(fc_json_skim_member(text, "conformsTo")));
}

/* -- converting -------------------------------------------------------------------------------- */

enum { CATALOGUE_DEPTH_MAX = 16 };

struct converting {
    struct fc_json_map map;
    char url[2048];          /* of the file; "": unknown */
    struct fc_span host;     /* within `url` */
    fc_rdf_id catalogue;     /* the node of the one that is being read */
    size_t records;          /* read so far */
    struct fc_buf described; /* a byte for each term: it is the key of an earlier record */
    /* Records within others: each is the digit of its list, its JSON and a NUL. They are read last,
     * since the catalogue's own lists may have them too, and in more detail. */
    struct fc_buf embedded;
    const uint8_t *broken; /* where a list is malformed */
};

/* Copies a JSON string that has no escapes but "\/"; anything else gives "". */
static void copy_string(struct fc_span value, char *out, size_t size)
{
    size_t len = 0;
    bool plain = value.len >= 2 && value.len < size && value.data[0] == '"';
    for (size_t i = 1; plain && i + 1 < value.len; i++)
        if (value.data[i] != '\\')
            out[len++] = (char)value.data[i];
        else
            plain = value.data[i + 1] == '/';
    out[plain ? len : 0] = 0;
}

/* An identifier that is not globally unique is qualified by the catalogue's host. */
static const char *key_of(struct converting *all, const char *id)
{
    const struct fc_span span = fc_span_str(id);
    if (fc_iri_is_absolute(span) && fc_rdf_iri_ok(span) &&
        (strstr(id, "://") || fc_ascii_begins(span, "urn:"))) {
        return id;
    }
    if (fc_ascii_is_uuid(id))
        return fc_json_map_format(&all->map, "urn:uuid:%s", id);
    return fc_json_map_format(&all->map, "urn:fedcat:data-json:%.*s:%s", (int)all->host.len,
                              (const char *)all->host.data, fc_json_map_escape(&all->map, id));
}

/* False if an earlier record has this key. */
static bool claim(struct converting *all, fc_rdf_id key)
{
    struct fc_buf *described = &all->described;
    while (all->map.err == FC_OK && described->len <= key) {
        fc_buf_append(described, "", 1);
        all->map.err = fc_buf_check(described);
    }
    if (all->map.err != FC_OK || described->data[key])
        return false;
    described->data[key] = 1;
    return true;
}

/* What tells a record from all others. Services and series often have no identifier. */
static const char *id_of(struct converting *all, const struct fc_json_view *record,
                         const struct list *list)
{
    struct fc_json_map *map = &all->map;
    const char *id =
        fc_json_map_text(map, record, "identifier.@id|identifier.notation|identifier|@id|");
    const char *name = fc_json_map_text(map, record, "endpointURL|title");
    return id || !name || !list ? id : fc_json_map_format(map, "%s/%s", list->type, name);
}

/* A dataset whose identifier is an object stays a blank node, and gets a generated key: released
 * versions gave it one. */
static fc_rdf_id node_of(struct converting *all, const struct fc_json_view *record,
                         const struct list *list, fc_rdf_id key)
{
    struct fc_json_map *map = &all->map;
    if (list == &lists[DATASETS] &&
        fc_json_view_is_object(fc_json_map_find(map, record, "identifier"))) {
        const struct fc_rdf_term blank = fc_rdf_blank(fc_json_map_format(map, "data-json/%u", key));
        map->err = map->err == FC_OK ? fc_rdf_intern(map->catalogue->rdf, &blank, &key) : map->err;
    }
    return key;
}

static void refer(void *ctx, fc_rdf_id subject, const char *property,
                  const struct fc_json_view *other)
{
    struct converting *all = ctx;
    struct fc_json_map *map = &all->map;
    const size_t usual = strcmp(property, FC_DCAT "inSeries") == 0        ? SERIES
                         : strcmp(property, FC_DCAT "accessService") == 0 ? SERVICES
                                                                          : DATASETS;
    const struct list *list = list_for(fc_json_map_text(map, other, "@type"), &lists[usual]);
    const char *id = id_of(all, other, list);
    if (!id) {
        fc_json_map_report(map,
                           "a record within it is skipped: it has neither identifier nor title");
        return;
    }
    fc_rdf_id node = node_of(all, other, list, fc_json_map_node(map, key_of(all, id)));
    if (strcmp(property, FC_DCAT "seriesMember") == 0) /* DCAT-AP has only this direction */
        fc_json_map_link(map, node, FC_DCAT "inSeries", subject);
    else
        fc_json_map_link(map, subject, property, node);
    if (fc_json_map_find(map, other, "title")) {
        fc_buf_append(&all->embedded, &(char){(char)('0' + (list - lists))}, 1);
        fc_json_view_write(other, &all->embedded);
        fc_buf_append(&all->embedded, "", 1);
        map->err = map->err == FC_OK ? fc_buf_check(&all->embedded) : map->err;
    }
}

/* An invalid record stays listed, so that its entry is not deleted. */
static void list_invalid(struct converting *all, struct fc_span text)
{
    char id[1024];
    copy_string(fc_json_skim_member(text, "identifier"), id, sizeof id);
    if (id[0]) {
        fc_json_map_link(&all->map, all->catalogue, FC_DCAT "dataset",
                         fc_json_map_node(&all->map, key_of(all, id)));
    } else {
        all->map.catalogue->inventory.unidentified++;
    }
}

/* Returns the record's node, or FC_RDF_NONE if it is skipped. */
static fc_rdf_id add_record(struct converting *all, struct fc_span text, const struct list *from,
                            bool embedded)
{
    struct fc_json_map *map = &all->map;
    char place[32];
    fc_rdf_format(place, sizeof place, "record %zu", ++all->records);
    const struct fc_json_view *record = fc_json_map_load(map, text, place);
    if (!record) {
        list_invalid(all, text);
        return FC_RDF_NONE;
    }
    fc_data_json_clean(record);
    const struct list *list = list_for(fc_json_map_text(map, record, "@type"), from);
    const char *id = id_of(all, record, embedded || from != &lists[DATASETS] ? list : NULL);
    const char *parent = fc_json_map_text(map, record, "isPartOf");
    map->record = id ? id : map->record;
    if (!id && !fc_json_map_find(map, record, "title")) {
        fc_json_map_report(map, "the record is skipped: it has neither identifier nor title");
        map->catalogue->inventory.unidentified++;
        return FC_RDF_NONE;
    }
    const fc_rdf_id key = fc_json_map_node(map, id ? key_of(all, id) : NULL);
    const fc_rdf_id node = node_of(all, record, list, key);
    if (!claim(all, key)) {
        if (!embedded)
            fc_json_map_report(map,
                               "the record is skipped: an earlier one has the same identifier");
        return FC_RDF_NONE;
    }
    fc_json_map_link(map, all->catalogue, list->property, node);
    fc_data_json_describe(
        map, node,
        &(struct fc_data_json_record){record, fc_json_map_format(map, FC_DCAT "%s", list->type),
                                      refer, all});
    fc_json_map_add(map, node, FC_DCT "isPartOf", FC_JSON_AS_IRI,
                    parent ? key_of(all, parent) : NULL);
    fc_json_map_add(map, node, FC_FOAF "isPrimaryTopicOf", FC_JSON_AS_IRI, all->url);
    return node;
}

static void add_embedded(struct converting *all)
{
    while (all->embedded.len > 0 && all->map.err == FC_OK) { /* they may hold further ones */
        struct fc_buf records = all->embedded;
        all->embedded = (struct fc_buf){0};
        for (size_t at = 0; at < records.len && all->map.err == FC_OK;) {
            const char *text = (const char *)records.data + at;
            (void)add_record(all, fc_span_str(text + 1), &lists[text[0] - '0'], true);
            at += strlen(text) + 1;
        }
        fc_buf_finish(&records);
    }
}

static const struct list *list_named(struct fc_span name)
{
    for (size_t i = 0; i < LISTS; i++)
        if (fc_span_eq(name, fc_span_str(lists[i].name)))
            return &lists[i];
    return NULL;
}

static void add_lists(struct converting *all, struct fc_span catalogue, unsigned depth);

/* A nested catalogue with a title is an entry. It is described without its lists, which may be of
 * any length. */
static void add_nested(struct converting *all, struct fc_span text, unsigned depth)
{
    struct fc_json_skim skim;
    struct fc_span name, value;
    struct fc_buf own = {0};
    const fc_rdf_id outer = all->catalogue;
    bool listing = false, open = fc_json_skim_open(&skim, text) && skim.object;
    while (open && fc_json_skim_next(&skim, &name, &value)) {
        listing = listing || list_named(name);
        if (!list_named(name) && !fc_span_eq(name, fc_span_str("record"))) {
            fc_buf_text(&own, own.len > 0 ? ",\"" : "{\"");
            fc_buf_append(&own, name.data, (size_t)(value.data + value.len - name.data));
        }
    }
    fc_buf_text(&own, "}");
    all->broken = open && skim.broken ? skim.at : all->broken;
    all->map.err = all->map.err == FC_OK ? fc_buf_check(&own) : all->map.err;
    if (all->map.err == FC_OK && has(text, "title")) {
        fc_json_map_add(&all->map, outer, FC_RDF_TYPE, FC_JSON_AS_IRI, FC_DCAT "Catalog");
        const fc_rdf_id node = add_record(all, fc_buf_span(&own), &lists[CATALOGUES], false);
        all->catalogue = node == FC_RDF_NONE ? outer : node;
    }
    fc_buf_finish(&own);
    if (listing && depth < CATALOGUE_DEPTH_MAX) {
        add_lists(all, text, depth + 1);
    } else if (listing) {
        fc_json_map_report(&all->map, "its records are skipped: catalogues are nested too deeply");
        all->map.catalogue->inventory.unidentified++;
    } else {
        fc_catalogue_leave_out(all->map.catalogue,
                               "the records of a nested catalogue that are not in this file");
    }
    all->catalogue = outer;
}

static void add_item(struct converting *all, struct fc_span item, const struct list *list,
                     unsigned depth)
{
    const struct list *stated = list_of(item);
    if ((stated ? stated : list) < &lists[CATALOGUES])
        (void)add_record(all, item, list, false);
    else
        add_nested(all, item, depth);
}

static void add_items(struct converting *all, struct fc_span items, const struct list *list,
                      unsigned depth)
{
    struct fc_json_skim skim;
    struct fc_span item;
    const uint8_t *resident = items.data;
    bool open = fc_json_skim_open(&skim, items);
    while (open && all->map.err == FC_OK && fc_json_skim_next(&skim, NULL, &item)) {
        add_item(all, item, list, depth);
        fc_page_out(&resident, item.data);
    }
    all->broken = open && skim.broken ? skim.at : all->broken;
}

/* Datasets come first, so that one keeps its key if a service has the same identifier. */
static void add_lists(struct converting *all, struct fc_span catalogue, unsigned depth)
{
    struct fc_json_skim skim;
    struct fc_span name, value, found[LISTS] = {0};
    (void)fc_json_skim_open(&skim, catalogue);
    while (fc_json_skim_next(&skim, &name, &value))
        if (list_named(name) && !found[list_named(name) - lists].len)
            found[list_named(name) - lists] = value;
    for (size_t i = 0; i < LISTS; i++)
        if (fc_span_begins(found[i], fc_span_str("{"))) /* in place of a list of one */
            add_item(all, found[i], &lists[i], depth);
        else
            add_items(all, found[i], &lists[i], depth);
}

/* False if the text is neither a catalogue, nor a list of records, nor a record. */
static bool add_top(struct converting *all, struct fc_span text)
{
    struct fc_json_skim skim;
    uint64_t total;
    if (!fc_json_skim_open(&skim, text))
        return false;
    const struct list *list = list_of(text);
    if (!skim.object) {
        add_items(all, text, &lists[DATASETS], 0);
    } else if (list ? list < &lists[CATALOGUES] : has(text, "accessLevel")) {
        (void)add_record(all, text, list ? list : &lists[DATASETS], false);
    } else if (!has(text, "dataset") && results_of(text).len > 0) {
        add_items(all, results_of(text), &lists[DATASETS], 0);
        if (fc_json_skim_count(fc_json_skim_member(text, "total"), &total))
            fc_json_sequence_total(&all->map, total);
    } else {
        add_lists(all, text, 0);
        return all->records > 0 ||
               fc_span_begins(fc_json_skim_member(text, "dataset"), fc_span_str("["));
    }
    return true;
}

/* The file's "@id" is its address, unless it is missing or DKAN's default. */
static void find_url(struct converting *all, const struct fc_catalogue_file *file)
{
    struct fc_catalogue *catalogue = all->map.catalogue;
    copy_string(fc_json_skim_member(file->bytes, "@id"), all->url, sizeof all->url);
    const char *scheme_end = strstr(all->url, "://");
    const bool is_dkan_default = scheme_end && strncmp(scheme_end, "://dkan/", 8) == 0;
    if (!scheme_end || is_dkan_default)
        fc_rdf_format(all->url, sizeof all->url, "%s", file->base ? file->base : "");
    const char *host = strstr(all->url, "://");
    host = host ? host + 3 : "";
    all->host = fc_span(host, strcspn(host, ":/?#"));
    if (memchr(host, '@', strcspn(host, "/")) || !fc_rdf_iri_ok(fc_span_str(all->url))) {
        all->url[0] = 0;
        all->host.len = 0;
    }
    if (is_dkan_default && all->host.len > 0) {
        fc_rdf_format(catalogue->dkan_prefix, sizeof catalogue->dkan_prefix,
                      "urn:fedcat:data-json:%.*s:", (int)all->host.len, host);
    } else if (is_dkan_default) {
        all->host = fc_span_str("dkan");
        fc_catalogue_leave_out(catalogue,
                               "the portal's address, since DKAN does not state it. Give it with "
                               "--base, or another portal's entries may replace these");
    }
}

/* Someone who installed the standard's context has entries that were read as JSON-LD. */
static bool has_context(const struct fc_catalogue *catalogue, struct fc_span text)
{
    char url[256];
    struct fc_buf context = {0};
    const struct fc_contexts installed = {.folder = catalogue->contexts.folder};
    copy_string(fc_json_skim_member(text, "@context"), url, sizeof url);
    bool found = fc_contexts_find(&installed, fc_span_str(url), &context) == FC_OK;
    fc_buf_finish(&context);
    return found;
}

static enum fc_err convert(struct fc_catalogue *catalogue, const struct fc_catalogue_file *file,
                           struct fc_error *fault)
{
    struct converting all = {.map = {.catalogue = catalogue, .base = file->base}};
    if (has_context(catalogue, file->bytes)) {
        return fc_catalogue_add(catalogue, file->name, FC_RDF_JSON_LD, file->bytes, file->base,
                                fault);
    }
    find_url(&all, file);
    all.catalogue = fc_json_map_node(&all.map, NULL);
    const bool found = add_top(&all, file->bytes);
    add_embedded(&all);
    fc_buf_finish(&all.described);
    fc_buf_finish(&all.embedded);
    enum fc_err err = fc_json_map_finish(&all.map);
    if (err == FC_OK && !found) {
        fc_rdf_say(fault, 0, 0, "not a data.json catalogue: it has no list named \"dataset\"");
        return FC_E_FORMAT;
    }
    if (err == FC_OK && (all.broken || !fc_json_skim_is_whole(file->bytes))) {
        unsigned line, column;
        fc_json_view_place(file->bytes,
                           all.broken ? all.broken : file->bytes.data + file->bytes.len, &line,
                           &column);
        fc_rdf_say(fault, line, column, "the JSON is cut off or malformed: download it again");
        return FC_E_FORMAT;
    }
    return err;
}

const struct fc_converter fc_data_json_converter = {"datajson", is, convert};
