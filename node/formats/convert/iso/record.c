#include "node/formats/convert/iso/record.h"

#include "node/formats/convert/iso/internal.h"
#include "node/formats/convert/xml_map/xml_sniff.h"
#include "node/formats/convert/xml_map/xml_tree.h"

enum { KEY_BYTES = 1000 };

static bool is_dublin_core(const char *name)
{
    return strcmp(name, "Record") == 0 || strcmp(name, "SummaryRecord") == 0 ||
           strcmp(name, "BriefRecord") == 0;
}

/* Whether an element is the root of an ISO record. `name` has no namespace prefix, but profiles
 * extend it, as in CHE_MD_Metadata. */
static bool is_iso_record(const char *name)
{
    const struct fc_span text = fc_span_str(name);
    return fc_span_ends(text, "MD_Metadata") || fc_span_ends(text, "MI_Metadata");
}

/* Returns the DCAT class for the kind of resource that the record describes. */
static const char *class_of(const struct fc_iso_record *record, bool dublin_core)
{
    static const char *const classes[][2] = {
        {"service", FC_DCAT "DataService"},    {"series", FC_DCAT "DatasetSeries"},
        {"software", FC_DCAT "Resource"},      {"application", FC_DCAT "Resource"},
        {"document", FC_DCAT "Resource"},      {"text", FC_DCAT "Resource"},
        {"featureCatalog", FC_DCAT "Resource"}};
    const char *level = fc_iso_value_at(
        record->root, dublin_core ? "type" : "hierarchyLevel,metadataScope/*/resourceScope");
    if (record->resource && strstr(record->resource->name, "ServiceIdentification"))
        return FC_DCAT "DataService";
    /* The kind may be given as a URL, whose last segment is the code. */
    level = strrchr(level, '/') ? strrchr(level, '/') + 1 : level;
    for (size_t i = 0; i < sizeof classes / sizeof classes[0]; i++)
        if (strcasecmp(level, classes[i][0]) == 0)
            return classes[i][1];
    return FC_DCAT "Dataset";
}

/* Links to the original record: its URL at the CSW (catalogue service), or the one that it states.
 * Without either, a blank node gives its identifier and its file. */
static void add_original(struct fc_xml_map *map, struct fc_xml_subject *subject, const char *id)
{
    const struct fc_iso_record *record = map->ctx;
    const struct fc_iso_origin *origin = record->origin;
    const char *url = fc_iso_value_at(record->root, "metadataLinkage/*/linkage");
    if (origin->service && id[0]) {
        url = fc_xml_sprintf(map,
                             "%s?service=CSW&version=2.0.2&request=GetRecordById"
                             "&elementSetName=full&outputSchema=%s&id=%s",
                             origin->service, fc_xml_escape(map, origin->schema, true),
                             fc_xml_escape(map, id, true));
    }
    if (fc_xml_is_url(url)) {
        fc_xml_add_iri(map, subject, FC_FOAF "isPrimaryTopicOf", url);
        return;
    }
    struct fc_xml_subject original = {.parent = subject, .property = FC_FOAF "isPrimaryTopicOf"};
    fc_xml_add_text(map, &original, FC_DCT "identifier", id, nullptr);
    fc_xml_add_iri(map, &original, FC_DCT "source", origin->file);
}

static void describe_record(struct fc_xml_map *map, const char *key, const char *id,
                            bool dublin_core)
{
    struct fc_iso_record *record = map->ctx;
    struct fc_xml_subject subject = {.iri = key, .type = class_of(record, dublin_core)};
    const struct fc_code *language =
        fc_iso_language(fc_iso_value_at(record->root, "language,defaultLocale/*/language"));
    /* Texts default to the record's language. Dublin Core states only the language of the resource,
     * so its texts get none. */
    map->language = language && !dublin_core ? language->code : nullptr;
    record->is_service = strcmp(subject.type, FC_DCAT "DataService") == 0;
    record->locales = fc_xml_select(map, record->root, "locale|defaultLocale|otherLocale/*");
    fc_xml_map(map, &subject, record->root, dublin_core ? fc_iso_dublin_core_rules : fc_iso_rules);
    add_original(map, &subject, id);
}

const char *fc_iso_identifier(const struct fc_xml_node *record)
{
    return fc_xml_text(record, is_dublin_core(record->name)
                                   ? "identifier"
                                   : "fileIdentifier/*,metadataIdentifier/*/code/*,@uuid");
}

enum fc_err fc_iso_add(struct fc_catalogue *catalogue, const struct fc_xml_node *record,
                       const struct fc_iso_origin *origin)
{
    struct fc_iso_record context = {
        .root = record, .resource = fc_xml_first(record, "identificationInfo/*"), .origin = origin};
    struct fc_xml_map map = {
        .rdf = catalogue->rdf, .diagnostics = &catalogue->odds, .ctx = &context};
    bool dublin_core = is_dublin_core(record->name);
    const char *id = fc_iso_identifier(record), *problem = nullptr;
    const char *key = origin->key ? origin->key : fc_iso_key(&map, id);

    /* Convert the record, unless it is unusable or its key was used before. */
    if (!dublin_core && !is_iso_record(record->name))
        problem = "skipped: it is neither an ISO 19115 record nor a Dublin Core record";
    else if (!dublin_core && !context.resource)
        problem = "skipped: the record has no identificationInfo";
    else if (key && !origin->key && (strlen(key) > KEY_BYTES || !fc_rdf_iri_ok(fc_span_str(key))))
        problem = "skipped: the record's identifier is too long or not valid";
    else if (!key || !fc_xml_test_and_mark_key(&map, key))
        describe_record(&map, key, id, dublin_core);
    else if (!origin->service) /* pages of a service may overlap */
        problem = "skipped: an earlier record has the same identifier";

    if (problem) {
        (void)fc_rdf_diagnostics_add(&catalogue->odds, FC_RDF_DIAGNOSTIC_PLACE,
                                     fc_span_str(id[0] ? id : record->name), fc_span_str(problem));
    }

    /* A harvest uses the inventory to decide which entries were deleted at the source. Note skipped
     * records there too, with a NULL key or at least by their number, so that their entries are not
     * taken for deleted. */
    if (origin->service && id[0])
        fc_inventory_record(&catalogue->inventory, id, problem ? nullptr : key);
    else if (problem && !origin->key)
        catalogue->inventory.unidentified++;
    return fc_xml_map_finish(&map);
}

struct reader {
    struct fc_catalogue *catalogue;
    struct fc_iso_origin origin;
    unsigned results_depth; /* of the records in a CSW response; 0: outside one */
};

/* Selects ISO and Dublin Core records anywhere. Every child of a CSW response's <SearchResults>
 * counts too, so that one of an unknown kind is reported. */
static bool is_record(void *ctx, const char *name, const char **attributes, unsigned depth)
{
    struct reader *reader = ctx;
    (void)attributes;
    if (depth < reader->results_depth)
        reader->results_depth = 0;
    if (strcmp(name, "SearchResults") == 0)
        reader->results_depth = depth + 1;
    return (depth > 0 && depth == reader->results_depth) || is_iso_record(name) ||
           is_dublin_core(name);
}

static enum fc_err add_record(void *ctx, const struct fc_xml_node *record)
{
    struct reader *reader = ctx;
    return fc_iso_add(reader->catalogue, record, &reader->origin);
}

enum fc_err fc_iso_add_bytes(struct fc_catalogue *catalogue, const char *key, struct fc_span bytes)
{
    struct reader reader = {.catalogue = catalogue, .origin = {.key = key}};
    struct fc_xml_records records = {.ctx = &reader, .each = add_record};
    struct fc_error error = {};
    enum fc_err err = fc_xml_records_read(bytes, &records, &catalogue->odds, &error);
    if (err == FC_E_FORMAT) {
        (void)fc_rdf_diagnostics_add(&catalogue->odds, FC_RDF_DIAGNOSTIC_PLACE,
                                     fc_span_str(key ? key : "record"), fc_span_str(error.text));
    }
    return err == FC_E_FORMAT ? FC_OK : err;
}

/* The start of the text must mention an ISO or CSW namespace, and have a record's element before
 * any <RDF> or <html>. */
bool fc_iso_is_file(struct fc_span text)
{
    enum { HEAD_BYTES = 64 * 1024 };
    char name[FC_XML_NAME_BYTES];
    text.len = text.len < HEAD_BYTES ? text.len : HEAD_BYTES;
    bool csw = fc_span_contains(text, "opengis.net/cat/csw");
    struct fc_span rest = text;
    if (!fc_xml_begins(text) || !(csw || fc_span_contains(text, "isotc211.org") ||
                                  fc_span_contains(text, "standards.iso.org"))) {
        return false;
    }
    while (fc_xml_next_name(&rest, name)) {
        if (is_iso_record(name) || (csw && is_dublin_core(name)))
            return true;
        if (strcmp(name, "RDF") == 0 || strcmp(name, "html") == 0)
            break;
    }
    return false;
}

enum fc_err fc_iso_add_file(struct fc_catalogue *catalogue, const struct fc_catalogue_file *file,
                            struct fc_error *error)
{
    struct reader reader = {.catalogue = catalogue};
    struct fc_xml_records records = {.ctx = &reader, .is_record = is_record, .each = add_record};
    reader.origin.file = file->base && fc_xml_is_url(file->base) ? file->base : nullptr;
    catalogue->odds.file = file->name;
    enum fc_err err = fc_xml_records_read(file->bytes, &records, &catalogue->odds, error);
    catalogue->inventory.unidentified += records.skipped;
    return err;
}
