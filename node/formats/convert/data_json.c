/* Finds the records in a data.json file and gives each a key; data_json_dataset.c maps their
 * fields.
 *
 * The file may be huge, so it is only skimmed (json_map/skim.h): a value is a span of unparsed
 * JSON, quotes included, and only single records are parsed. Besides its datasets, a DCAT-US 3
 * catalogue may list services, series and nested catalogues. A record may also embed another, such
 * as the series that it belongs to. */
#include "node/formats/convert/data_json.h"

#include "node/formats/convert/data_json_dataset.h"
#include "node/formats/convert/json_map/sequence.h"
#include "node/formats/convert/json_map/skim.h"
#include "store/rdf/graph/iri.h"
#include "store/rdf/graph/names.h"
#include "store/util/append.h"
#include "store/util/ascii.h"
#include "store/util/os/resident_budget.h"

/* -- recognising ------------------------------------------------------------------------------- */

/* Whether a JSON value is a string with one of the URLs of DCAT-US 1.1. */
static bool names_standard(struct fc_span value)
{
    return fc_span_has_at(value, 0, "\"") &&
           (fc_span_contains(value, "project-open-data.cio.gov") ||
            (fc_span_contains(value, "resources.data.gov") && fc_span_contains(value, "v1.1")));
}

static bool has_member(struct fc_span object, const char *name)
{
    return fc_json_skim_member(object, name).len > 0;
}

/* The members of a catalogue that list records, with the class of those records and the DCAT
 * property that links to them. A pointer to a row also stands for that kind of record. */
static const struct list {
    const char *name, *type, *property;
} lists[] = {{"dataset", "Dataset", FC_DCAT "dataset"},
             {"service", "DataService", FC_DCAT "service"},
             {"datasetSeries", "DatasetSeries", FC_DCAT "dataset"},
             {"catalog", "Catalog", FC_DCAT "catalog"},
             {"hasPart", "Catalog", FC_DCAT "catalog"}};

/* Indexes into `lists`. Those before CATALOGUES hold plain records, that is, not catalogues. */
enum { DATASETS, SERVICES, SERIES, CATALOGUES, LIST_COUNT = sizeof lists / sizeof lists[0] };

/* The list for an "@type", with or without its prefix; `otherwise` if it is none of them. */
static const struct list *list_for_type(const char *type, const struct list *otherwise)
{
    type = type && strncmp(type, "dcat:", 5) == 0 ? type + 5 : type;
    for (size_t i = 0; type && i < LIST_COUNT; i++)
        if (strcmp(type, lists[i].type) == 0)
            return &lists[i];
    return otherwise;
}

static bool holds_plain_records(const struct list *list)
{
    return list < &lists[CATALOGUES];
}

static const struct list *list_for_object(struct fc_span object)
{
    char type[32];
    fc_json_skim_text(fc_json_skim_member(object, "@type"), type, sizeof type);
    return list_for_type(type, nullptr);
}

/* Whether one of the first items of a list is a record that is not JSON-LD. */
static bool has_records(struct fc_span list)
{
    enum { SAMPLE = 8 };
    struct fc_json_skim skim;
    struct fc_span item;
    bool open = fc_json_skim_open(&skim, list);
    for (size_t i = 0; open && i < SAMPLE && fc_json_skim_next(&skim, nullptr, &item); i++) {
        if (has_member(item, "@context"))
            return false;
        if (has_member(item, "title") &&
            (has_member(item, "accessLevel") || has_member(item, "identifier") ||
             has_member(item, "endpointURL") || list_for_object(item))) {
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
                                                                          : fc_span(nullptr, 0);
}

/* A file with a context is left to the JSON-LD parser, unless the context is that of DCAT-US 1.1.
 * Without one, these are accepted: an array of records, a catalogue that lists some, a single
 * record, a DKAN 2 search result, and a catalogue that claims to conform to the standard. */
static bool detect(struct fc_span text)
{
    struct fc_json_skim skim;
    struct fc_span context = fc_json_skim_member(text, "@context");
    if (context.len > 0)
        return names_standard(context) && has_member(text, "dataset");
    if (!fc_json_skim_open(&skim, text) || !skim.is_object)
        return has_records(text);
    for (size_t i = 0; i < LIST_COUNT; i++)
        if (has_records(fc_json_skim_member(text, lists[i].name)))
            return true;
    return (has_member(text, "title") &&
            (list_for_object(text) || has_member(text, "accessLevel"))) ||
           has_records(results_of(text)) ||
           (has_member(text, "dataset") && names_standard(fc_json_skim_member(text, "conformsTo")));
}

/* -- converting -------------------------------------------------------------------------------- */

enum { CATALOGUE_DEPTH_MAX = 16 };

struct conversion {
    struct fc_json_map map;
    char url[2048];      /* of the file; "": unknown */
    struct fc_span host; /* within `url` */
    fc_rdf_id catalogue; /* the node of the catalogue that is being read */
    size_t records;      /* read so far */
    /* one byte per term id of the graph: 1 if the term is an earlier record's key */
    struct fc_buf used_keys;
    /* The queue of records found within others. Each is its index into `lists` as an ASCII digit,
     * its JSON and a NUL. They are read last, since the catalogue's own lists may have them too,
     * and in more detail. */
    struct fc_buf embedded;
    /* The position of a syntax error in a list of records, or NULL. */
    const uint8_t *malformed_at;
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

/* Returns the entry key for an identifier. A URL or URN is its own key, and a UUID becomes
 * urn:uuid:ID. Any other identifier is not globally unique, so it becomes
 * urn:fedcat:data-json:HOST:ID. */
static const char *key_of(struct conversion *conv, const char *id)
{
    const struct fc_span span = fc_span_str(id);
    if (fc_iri_is_absolute(span) && fc_rdf_iri_ok(span) &&
        (strstr(id, "://") || fc_ascii_begins(span, "urn:"))) {
        return id;
    }
    if (fc_ascii_is_uuid(id))
        return fc_json_map_sprintf(&conv->map, "urn:uuid:%s", id);
    return fc_json_map_sprintf(&conv->map, "urn:fedcat:data-json:%.*s:%s", (int)conv->host.len,
                               (const char *)conv->host.data, fc_json_map_escape(&conv->map, id));
}

/* Marks a key as used. Returns false if an earlier record has it. */
static bool claim_key(struct conversion *conv, fc_rdf_id key)
{
    struct fc_buf *used_keys = &conv->used_keys;
    while (conv->map.err == FC_OK && used_keys->len <= key) {
        fc_buf_append(used_keys, "", 1);
        conv->map.err = fc_buf_check(used_keys);
    }
    if (conv->map.err != FC_OK || used_keys->data[key])
        return false;
    used_keys->data[key] = 1;
    return true;
}

/* Returns a record's identifier, or NULL. Services and series often have none; if `list` is given,
 * one is made from its class and the record's endpoint or title. */
static const char *id_of(struct conversion *conv, const struct fc_json_view *record,
                         const struct list *list)
{
    struct fc_json_map *map = &conv->map;
    const char *id =
        fc_json_map_text(map, record, "identifier.@id|identifier.notation|identifier|@id|");
    const char *name = fc_json_map_text(map, record, "endpointURL|title");
    if (!id && name && list)
        return fc_json_map_sprintf(map, "%s/%s", list->type, name);
    return id;
}

/* Returns the node that a record's statements are about, which is normally `key`.
 *
 * The exception is a dataset whose "identifier" is an object. Earlier fedcat releases gave such a
 * dataset a generated key, and its key must not change. So it gets a blank node, for which the
 * importer later generates that key. The blank node's label is made from `key`, so that all
 * references reach the same node. */
static fc_rdf_id node_of(struct conversion *conv, const struct fc_json_view *record,
                         const struct list *list, fc_rdf_id key)
{
    struct fc_json_map *map = &conv->map;
    if (list == &lists[DATASETS] &&
        fc_json_view_is_object(fc_json_map_find(map, record, "identifier"))) {
        const struct fc_rdf_term blank =
            fc_rdf_blank(fc_json_map_sprintf(map, "data-json/%u", key));
        if (map->err == FC_OK)
            map->err = fc_rdf_intern(map->catalogue->rdf, &blank, &key);
    }
    return key;
}

/* The kind of record that a property refers to, for records that do not state their type. */
static const struct list *default_list(const char *property)
{
    if (strcmp(property, FC_DCAT "inSeries") == 0)
        return &lists[SERIES];
    if (strcmp(property, FC_DCAT "accessService") == 0)
        return &lists[SERVICES];
    return &lists[DATASETS];
}

/* Links `subject` to another record. If that is described in place, it is queued in `embedded`. */
static void link_record(void *ctx, fc_rdf_id subject, const char *property,
                        const struct fc_json_view *other)
{
    struct conversion *conv = ctx;
    struct fc_json_map *map = &conv->map;
    const struct list *list =
        list_for_type(fc_json_map_text(map, other, "@type"), default_list(property));
    const char *id = id_of(conv, other, list);
    if (!id) {
        fc_json_map_report(map,
                           "a record within it is skipped: it has neither identifier nor title");
        return;
    }

    fc_rdf_id node = node_of(conv, other, list, fc_json_map_node(map, key_of(conv, id)));
    if (strcmp(property, FC_DCAT "seriesMember") == 0) /* DCAT-AP has only this direction */
        fc_json_map_link(map, node, FC_DCAT "inSeries", subject);
    else
        fc_json_map_link(map, subject, property, node);
    if (fc_json_map_find(map, other, "title")) {
        const char list_digit = (char)('0' + (list - lists));
        fc_buf_append(&conv->embedded, &list_digit, 1);
        fc_json_view_write(other, &conv->embedded);
        fc_buf_append(&conv->embedded, "", 1);
        if (map->err == FC_OK)
            map->err = fc_buf_check(&conv->embedded);
    }
}

/* Keeps the existing entry of an unparsable record from being deleted, by listing its key in the
 * catalogue. If its identifier cannot be read either, it is counted as unidentified. */
static void keep_invalid_listed(struct conversion *conv, struct fc_span text)
{
    char id[1024];
    copy_string(fc_json_skim_member(text, "identifier"), id, sizeof id);
    if (id[0]) {
        fc_json_map_link(&conv->map, conv->catalogue, FC_DCAT "dataset",
                         fc_json_map_node(&conv->map, key_of(conv, id)));
    } else {
        conv->map.catalogue->inventory.unidentified++;
    }
}

/* Converts a record, and returns its node, or FC_RDF_NONE if it is skipped. `from` is the list in
 * which the record was found, and determines its class unless it has an "@type". `embedded` says
 * that it was found within another record; a repetition of such a record is not reported. */
static fc_rdf_id add_record(struct conversion *conv, struct fc_span text, const struct list *from,
                            bool embedded)
{
    struct fc_json_map *map = &conv->map;
    char place[32];
    fc_rdf_snprintf(place, sizeof place, "record %zu", ++conv->records);
    const struct fc_json_view *record = fc_json_map_load(map, text, place);
    if (!record) {
        keep_invalid_listed(conv, text);
        return FC_RDF_NONE;
    }

    fc_data_json_clean(record);
    const struct list *list = list_for_type(fc_json_map_text(map, record, "@type"), from);
    /* Passing a list lets id_of make up a missing identifier. That is not done for a direct item of
     * the "dataset" list, which becomes a blank node instead. */
    const char *id = id_of(conv, record, embedded || from != &lists[DATASETS] ? list : nullptr);
    const char *parent = fc_json_map_text(map, record, "isPartOf");
    if (id)
        map->record = id;
    if (!id && !fc_json_map_find(map, record, "title")) {
        fc_json_map_report(map, "the record is skipped: it has neither identifier nor title");
        map->catalogue->inventory.unidentified++;
        return FC_RDF_NONE;
    }

    const fc_rdf_id key = fc_json_map_node(map, id ? key_of(conv, id) : nullptr);
    const fc_rdf_id node = node_of(conv, record, list, key);
    if (!claim_key(conv, key)) {
        if (!embedded)
            fc_json_map_report(map,
                               "the record is skipped: an earlier one has the same identifier");
        return FC_RDF_NONE;
    }

    fc_json_map_link(map, conv->catalogue, list->property, node);
    fc_data_json_describe(
        map, node,
        &(struct fc_data_json_record){record, fc_json_map_sprintf(map, FC_DCAT "%s", list->type),
                                      link_record, conv});
    fc_json_map_add(map, node, FC_DCT "isPartOf", FC_JSON_AS_IRI,
                    parent ? key_of(conv, parent) : nullptr);
    fc_json_map_add(map, node, FC_FOAF "isPrimaryTopicOf", FC_JSON_AS_IRI, conv->url);
    return node;
}

/* Converts the records that are queued in `conv->embedded`. Each is a digit (its index into
 * `lists`), followed by its JSON. Converting a record may queue further ones, so each round takes
 * the queue over and leaves an empty one. */
static void add_embedded(struct conversion *conv)
{
    while (conv->embedded.len > 0 && conv->map.err == FC_OK) { /* they may hold further ones */
        struct fc_buf records = conv->embedded;
        conv->embedded = (struct fc_buf){};
        for (size_t at = 0; at < records.len && conv->map.err == FC_OK;) {
            const char *text = (const char *)records.data + at;
            (void)add_record(conv, fc_span_str(text + 1), &lists[text[0] - '0'], true);
            at += strlen(text) + 1;
        }
        fc_buf_finish(&records);
    }
}

static const struct list *list_named(struct fc_span name)
{
    for (size_t i = 0; i < LIST_COUNT; i++)
        if (fc_span_eq(name, fc_span_str(lists[i].name)))
            return &lists[i];
    return nullptr;
}

static void add_lists(struct conversion *conv, struct fc_span catalogue, unsigned depth);

/* Adds a nested catalogue and its records. If it has a title, it is also an entry itself. Its lists
 * may be too long to parse at once, so the entry is made from a copy of the object without them. */
static void add_nested(struct conversion *conv, struct fc_span text, unsigned depth)
{
    struct fc_json_skim skim;
    struct fc_span name, value;
    struct fc_buf description = {};
    const fc_rdf_id outer = conv->catalogue;
    bool has_lists = false, open = fc_json_skim_open(&skim, text) && skim.is_object;
    while (open && fc_json_skim_next(&skim, &name, &value)) {
        has_lists = has_lists || list_named(name);
        /* Leave out the lists, and "record", which is DCAT's list of catalogue records. */
        if (!list_named(name) && !fc_span_eq(name, fc_span_str("record"))) {
            fc_buf_text(&description, description.len > 0 ? ",\"" : "{\"");
            /* Copy `name": value`; the name's span starts after its opening quote. */
            fc_buf_append(&description, name.data, (size_t)(value.data + value.len - name.data));
        }
    }
    fc_buf_text(&description, "}");
    if (open && skim.broken)
        conv->malformed_at = skim.at;
    if (conv->map.err == FC_OK)
        conv->map.err = fc_buf_check(&description);

    if (conv->map.err == FC_OK && has_member(text, "title")) {
        fc_json_map_add(&conv->map, outer, FC_RDF_TYPE, FC_JSON_AS_IRI, FC_DCAT "Catalog");
        const fc_rdf_id node =
            add_record(conv, fc_buf_span(&description), &lists[CATALOGUES], false);
        conv->catalogue = node == FC_RDF_NONE ? outer : node;
    }
    fc_buf_finish(&description);

    if (has_lists && depth < CATALOGUE_DEPTH_MAX) {
        add_lists(conv, text, depth + 1);
    } else if (has_lists) {
        fc_json_map_report(&conv->map, "its records are skipped: catalogues are nested too deeply");
        conv->map.catalogue->inventory.unidentified++;
    } else {
        fc_catalogue_report_omission(conv->map.catalogue,
                                     "the records of a nested catalogue that are not in this file");
    }
    conv->catalogue = outer;
}

/* Adds an item of `list` as a plain record or as a nested catalogue. The item's own "@type" takes
 * precedence over the kind of list. */
static void add_item(struct conversion *conv, struct fc_span item, const struct list *list,
                     unsigned depth)
{
    const struct list *stated = list_for_object(item);
    if (holds_plain_records(stated ? stated : list))
        (void)add_record(conv, item, list, false);
    else
        add_nested(conv, item, depth);
}

static void add_items(struct conversion *conv, struct fc_span items, const struct list *list,
                      unsigned depth)
{
    struct fc_json_skim skim;
    struct fc_span item;
    const uint8_t *resident = items.data; /* the input before this point has been paged out */
    bool open = fc_json_skim_open(&skim, items);
    while (open && conv->map.err == FC_OK && fc_json_skim_next(&skim, nullptr, &item)) {
        add_item(conv, item, list, depth);
        fc_memory_page_out(&resident, item.data);
    }
    if (open && skim.broken)
        conv->malformed_at = skim.at;
}

/* Datasets come first, so that one keeps its key if a service has the same identifier. */
static void add_lists(struct conversion *conv, struct fc_span catalogue, unsigned depth)
{
    struct fc_json_skim skim;
    struct fc_span name, value, found[LIST_COUNT] = {};
    (void)fc_json_skim_open(&skim, catalogue);
    while (fc_json_skim_next(&skim, &name, &value)) {
        const struct list *list = list_named(name);
        if (list && found[list - lists].len == 0)
            found[list - lists] = value;
    }
    for (size_t i = 0; i < LIST_COUNT; i++)
        if (fc_span_begins(found[i], fc_span_str("{"))) /* in place of a list of one */
            add_item(conv, found[i], &lists[i], depth);
        else
            add_items(conv, found[i], &lists[i], depth);
}

/* Returns false if the text is neither a catalogue, nor a list of records, nor a record. */
static bool add_top_level(struct conversion *conv, struct fc_span text)
{
    struct fc_json_skim skim;
    uint64_t total;
    if (!fc_json_skim_open(&skim, text))
        return false;
    const struct list *list = list_for_object(text);
    /* The four cases are: a bare array of datasets; a single record, recognised by its type or else
     * by "accessLevel"; a DKAN 2 search result; and a catalogue. */
    if (!skim.is_object) {
        add_items(conv, text, &lists[DATASETS], 0);
    } else if (list ? holds_plain_records(list) : has_member(text, "accessLevel")) {
        (void)add_record(conv, text, list ? list : &lists[DATASETS], false); /* a single record */
    } else if (!has_member(text, "dataset") && results_of(text).len > 0) {
        add_items(conv, results_of(text), &lists[DATASETS], 0);
        if (fc_json_skim_count(fc_json_skim_member(text, "total"), &total))
            fc_json_sequence_add_total(&conv->map, total);
    } else {
        add_lists(conv, text, 0);
        return conv->records > 0 ||
               fc_span_begins(fc_json_skim_member(text, "dataset"), fc_span_str("["));
    }
    return true;
}

/* Sets `conv->url`, and `conv->host`, which goes into keys. The file's "@id" is its address, unless
 * it is missing or DKAN's default; then the base URL is used. A URL that is invalid or has
 * credentials counts as unknown. */
static void set_url(struct conversion *conv, const struct fc_catalogue_file *file)
{
    struct fc_catalogue *catalogue = conv->map.catalogue;
    copy_string(fc_json_skim_member(file->bytes, "@id"), conv->url, sizeof conv->url);
    const char *scheme_end = strstr(conv->url, "://");
    const bool is_dkan_default = scheme_end && strncmp(scheme_end, "://dkan/", 8) == 0;
    if (!scheme_end || is_dkan_default)
        fc_rdf_snprintf(conv->url, sizeof conv->url, "%s", file->base ? file->base : "");

    const char *host = strstr(conv->url, "://");
    host = host ? host + 3 : "";
    conv->host = fc_span(host, strcspn(host, ":/?#"));
    if (memchr(host, '@', strcspn(host, "/")) || !fc_rdf_iri_ok(fc_span_str(conv->url))) {
        conv->url[0] = 0;
        conv->host.len = 0;
    }

    /* For a DKAN portal with the default "@id", tell the caller which prefix its keys have. If its
     * real host is unknown too, the keys use "dkan" (FC_DKAN_DEFAULT_PREFIX). */
    if (is_dkan_default && conv->host.len > 0) {
        fc_rdf_snprintf(catalogue->dkan_prefix, sizeof catalogue->dkan_prefix,
                        "urn:fedcat:data-json:%.*s:", (int)conv->host.len, host);
    } else if (is_dkan_default) {
        conv->host = fc_span_str("dkan");
        fc_catalogue_report_omission(
            catalogue, "the portal's address, since DKAN does not state it. Give it with "
                       "--base, or another portal's entries may replace these");
    }
}

/* Whether the operator has installed the file's context. Such a file is read as JSON-LD, because
 * its existing entries were made that way. */
static bool has_installed_context(const struct fc_catalogue *catalogue, struct fc_span text)
{
    char url[256];
    struct fc_buf context = {};
    const struct fc_contexts installed = {.folder = catalogue->contexts.folder};
    copy_string(fc_json_skim_member(text, "@context"), url, sizeof url);
    bool found = fc_contexts_find(&installed, fc_span_str(url), &context) == FC_OK;
    fc_buf_finish(&context);
    return found;
}

static enum fc_err convert(struct fc_catalogue *catalogue, const struct fc_catalogue_file *file,
                           struct fc_error *error)
{
    struct conversion conv = {.map = {.catalogue = catalogue, .base = file->base}};
    if (has_installed_context(catalogue, file->bytes)) {
        return fc_catalogue_add(catalogue, file->name, FC_RDF_JSON_LD, file->bytes, file->base,
                                error);
    }

    set_url(&conv, file);
    conv.catalogue = fc_json_map_node(&conv.map, nullptr);
    const bool found = add_top_level(&conv, file->bytes);
    add_embedded(&conv);
    fc_buf_finish(&conv.used_keys);
    fc_buf_finish(&conv.embedded);

    enum fc_err err = fc_json_map_finish(&conv.map);
    if (err == FC_OK && !found) {
        fc_rdf_say(error, 0, 0, "not a data.json catalogue: it has no list named \"dataset\"");
        return FC_E_FORMAT;
    }
    if (err == FC_OK && (conv.malformed_at || !fc_json_skim_is_complete(file->bytes))) {
        unsigned line, column;
        fc_json_view_place(
            file->bytes, conv.malformed_at ? conv.malformed_at : file->bytes.data + file->bytes.len,
            &line, &column);
        fc_rdf_say(error, line, column, "the JSON is cut off or malformed: download it again");
        return FC_E_FORMAT;
    }
    return err;
}

const struct fc_converter fc_data_json_converter = {"datajson", detect, convert};
