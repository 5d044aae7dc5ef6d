#include "node/formats/convert/data_json.h"

#include "node/formats/convert/data_json_dataset.h"
#include "node/formats/convert/json_map/skim.h"
#include "store/rdf/graph/iri.h"
#include "store/rdf/graph/names.h"
#include "store/util/ascii.h"
#include "store/util/os/page_out.h"

/* -- recognising ------------------------------------------------------------------------------- */

static bool names_standard(struct fc_span value)
{
    static const char *const hosts[] = {"project-open-data.cio.gov", "resources.data.gov"};
    bool string = value.len > 0 && value.data[0] == '"';
    return string && (memmem(value.data, value.len, hosts[0], strlen(hosts[0])) ||
                      (memmem(value.data, value.len, hosts[1], strlen(hosts[1])) &&
                       memmem(value.data, value.len, "v1.1", 4)));
}

static bool has(struct fc_span object, const char *name)
{
    return fc_json_skim_member(object, name).len > 0;
}

/* Whether one of the first items of an array is a record that is not JSON-LD. */
static bool has_records(struct fc_span array)
{
    enum { SAMPLE = 8 };
    struct fc_json_skim skim;
    struct fc_span item;
    bool open = fc_json_skim_open(&skim, array) && !skim.object;
    for (size_t i = 0; open && i < SAMPLE && fc_json_skim_next(&skim, NULL, &item); i++) {
        if (has(item, "@context"))
            return false;
        if (has(item, "title") && (has(item, "accessLevel") || has(item, "identifier")))
            return true;
    }
    return false;
}

static bool is(struct fc_span text)
{
    struct fc_span context = fc_json_skim_member(text, "@context");
    if (context.len > 0)
        return names_standard(context) && has(text, "dataset");
    struct fc_span datasets = fc_json_skim_member(text, "dataset");
    return has_records(datasets.len > 0 ? datasets : text) ||
           (datasets.len > 0 && names_standard(fc_json_skim_member(text, "conformsTo")));
}

/* -- converting -------------------------------------------------------------------------------- */

struct converting {
    struct fc_json_map map;
    char url[2048];          /* of the file; "": unknown */
    struct fc_span host;     /* within `url` */
    fc_rdf_id catalogue;     /* its node */
    struct fc_buf described; /* a byte for each term: it is the key of an earlier record */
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

/* False if an earlier record has this node. */
static bool claim(struct converting *all, fc_rdf_id node)
{
    struct fc_buf *described = &all->described;
    while (all->map.err == FC_OK && described->len <= node) {
        fc_buf_append(described, "", 1);
        all->map.err = fc_buf_check(described);
    }
    if (all->map.err != FC_OK || described->data[node])
        return false;
    described->data[node] = 1;
    return true;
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

static void add_record(struct converting *all, struct fc_span text, size_t number)
{
    struct fc_json_map *map = &all->map;
    char place[32];
    fc_rdf_format(place, sizeof place, "record %zu", number);
    const struct fc_json_view *record = fc_json_map_load(map, text, place);
    if (!record) {
        list_invalid(all, text);
        return;
    }
    fc_data_json_clear_placeholders(record);
    const char *id = fc_json_map_text(map, record, "identifier|@id");
    const char *parent = fc_json_map_text(map, record, "isPartOf");
    map->record = id ? id : map->record;
    if (!id && !fc_json_map_find(map, record, "title")) {
        fc_json_map_report(map, "the record is skipped: it has neither identifier nor title");
        map->catalogue->inventory.unidentified++;
        return;
    }
    fc_rdf_id dataset = fc_json_map_node(map, id ? key_of(all, id) : NULL);
    if (!claim(all, dataset)) {
        fc_json_map_report(map, "the record is skipped: an earlier one has the same identifier");
        return;
    }
    fc_json_map_link(map, all->catalogue, FC_DCAT "dataset", dataset);
    fc_data_json_describe(map, dataset, record);
    fc_json_map_add(map, dataset, FC_DCT "isPartOf", FC_JSON_AS_IRI,
                    parent ? key_of(all, parent) : NULL);
    fc_json_map_add(map, dataset, FC_FOAF "isPrimaryTopicOf", FC_JSON_AS_IRI, all->url);
}

static void find_url(struct converting *all, const struct fc_catalogue_file *file)
{
    copy_string(fc_json_skim_member(file->bytes, "@id"), all->url, sizeof all->url);
    if (!strstr(all->url, "://"))
        fc_rdf_format(all->url, sizeof all->url, "%s", file->base ? file->base : "");
    const char *host = strstr(all->url, "://");
    host = host ? host + 3 : "";
    all->host = fc_span(host, strcspn(host, ":/?#"));
    if (memchr(host, '@', strcspn(host, "/")) || !fc_rdf_iri_ok(fc_span_str(all->url))) {
        all->url[0] = 0;
        all->host.len = 0;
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
    struct fc_span datasets = fc_json_skim_member(file->bytes, "dataset"), record;
    struct fc_json_skim skim;
    if (has_context(catalogue, file->bytes)) {
        return fc_catalogue_add(catalogue, file->name, FC_RDF_JSON_LD, file->bytes, file->base,
                                fault);
    }
    if (!fc_json_skim_open(&skim, datasets.len > 0 ? datasets : file->bytes) || skim.object) {
        fc_rdf_say(fault, 0, 0, "not a data.json catalogue: it has no list named \"dataset\"");
        return FC_E_FORMAT;
    }
    const bool whole = fc_json_skim_is_whole(file->bytes);
    const uint8_t *resident = file->bytes.data;
    find_url(&all, file);
    all.catalogue = fc_json_map_node(&all.map, NULL);
    for (size_t number = 1; all.map.err == FC_OK && fc_json_skim_next(&skim, NULL, &record);
         number++) {
        add_record(&all, record, number);
        fc_page_out(&resident, record.data);
    }
    fc_buf_finish(&all.described);
    enum fc_err err = fc_json_map_finish(&all.map);
    if (err == FC_OK && (skim.broken || !whole)) {
        unsigned line, column;
        fc_json_view_place(file->bytes, skim.at, &line, &column);
        fc_rdf_say(fault, line, column, "the JSON is cut off or malformed: download it again");
        return FC_E_FORMAT;
    }
    return err;
}

const struct fc_converter fc_data_json_converter = {"datajson", is, convert};
