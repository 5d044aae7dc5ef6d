/* The mapping consists of rule tables (json_map/json_map.h). A rule gives a path in the JSON, the
 * RDF property, the form of the value, and flags. In a path, "a.b" is a nested member, "a|b" takes
 * the first that has a value, and "" is the current value. A shape is a class with the rules for a
 * node of that class. The add_* functions handle fields that need more than a rule. */
#include "node/formats/convert/ckan_package.h"

#include <stdio.h>
#include <stdlib.h>

#include "node/formats/convert/json_map/coverage.h"
#include "store/rdf/graph/names.h"
#include "store/util/ascii.h"
#include "store/util/date.h"

#define ADMS   "http://www.w3.org/ns/adms#"
#define DCATAP "http://data.europa.eu/r5r/"
#define SPDX   "http://spdx.org/rdf/terms#"

enum {
    ONE = FC_JSON_RULE_ONE,           /* use only the first value */
    REQUIRED = FC_JSON_RULE_REQUIRED, /* without this value, leave out the whole node */
    ENCODED = FC_JSON_RULE_ENCODED,   /* a string may contain JSON */
    LIST = FC_JSON_RULE_ENCODED | FC_JSON_RULE_COMMAS, /* or a comma-separated list */
};

struct package {
    const struct fc_json_view *fields;
    const char *site; /* NULL: unknown */
    const char *key;
};

/* Looks up a field in the package's "extras". Returns NULL if it is not there. */
static const struct fc_json_view *find_extra(const struct fc_json_view *object, struct fc_span name)
{
    const struct fc_json_view *extras = fc_json_view_get(object, "extras");
    bool is_list = fc_json_view_is_array(extras); /* in the oldest API they are an object */
    if (!is_list && !fc_json_view_is_object(extras))
        return nullptr;
    for (const struct fc_json_view *extra = extras->first; extra; extra = extra->next) {
        const char *key = is_list ? fc_json_view_text(fc_json_view_get(extra, "key"))
                                  : (const char *)extra->name.data;
        if (key && fc_span_eq(fc_span_str(key), name)) {
            const struct fc_json_view *value = is_list ? fc_json_view_get(extra, "value") : extra;
            return fc_json_view_is(value, "None") ? nullptr : value; /* Python's null */
        }
    }
    return nullptr;
}

/* Returns the ISO form of a date as DKAN writes it, "Mon, 02/11/2013 - 05:13". The order of day and
 * month is a setting of the site, so both are tried. If both give a date, the one that falls on the
 * stated weekday wins. Any other text, or one that stays ambiguous, is returned as it is. */
static const char *dkan_date(struct fc_json_map *map, const char *text)
{
    /* Each weekday's abbreviations in several languages. The table starts with Thursday, the
     * weekday of 1970-01-01, so that a day number modulo 7 is an index. */
    static const char *const weekdays[] = {" Thu, jeu, Do, Jue, Gio, ", " Fri, ven, Fr, Vie, ",
                                           " Sat, sam, Sa, Sáb, Sab, ", " Sun, dim, So, Dom, ",
                                           " Mon, lun, Mo, ",           " Tue, mar, Di, ",
                                           " Wed, mer, Mi, Mié, "};
    char weekday[12], digits[3][5];
    const char *from = text;
    if (fc_ascii_begins(fc_span_str(text), "Date changed"))
        from += strlen("Date changed");
    if (sscanf(from, "%11s %2[0-9]/%2[0-9]/%4[0-9]", weekday, digits[0], digits[1], digits[2]) != 4)
        return text;

    const unsigned numbers[2] = {(unsigned)strtoul(digits[0], nullptr, 10),
                                 (unsigned)strtoul(digits[1], nullptr, 10)};
    const unsigned year = (unsigned)strtoul(digits[2], nullptr, 10);
    const unsigned orders = numbers[0] == numbers[1] ? 1 : 2; /* month/day, then day/month */
    const char *found = text;
    for (unsigned i = 0; i < orders && year >= 1970; i++) {
        const unsigned month = numbers[i], day = numbers[1 - i];
        if (!fc_date_valid(year, month, day))
            continue;
        const int32_t days = fc_date_days((int32_t)year, (int32_t)month, (int32_t)day);
        const bool is_ambiguous = day <= 12 && day != month;
        if (is_ambiguous &&
            !strcasestr(weekdays[days % 7], fc_json_map_sprintf(map, " %s ", weekday)))
            continue;
        if (found != text)
            return text; /* both fit */
        found = fc_json_map_sprintf(map, "%u-%02u-%02u", year, month, day);
    }
    return found;
}

/* CKAN writes its times in UTC, without a zone. */
static void add_time(struct fc_json_map *map, fc_rdf_id subject, const char *property,
                     const struct fc_json_view *value)
{
    struct fc_date date;
    const char *text = fc_json_map_text(map, value, "");
    if (text && fc_date_parse(fc_span_str(text), FC_DATE_ISO8601, &date) &&
        date.precision == FC_DATE_TIME && !date.zone) {
        text = fc_json_map_sprintf(map, "%sZ", text);
    }
    fc_json_map_add(map, subject, property, FC_JSON_AS_DATE, text ? dkan_date(map, text) : nullptr);
}

/* Adds a size in bytes. DKAN gives a rounded size with a unit, such as "1.2 MB", which becomes
 * dct:extent instead. */
static void add_size(struct fc_json_map *map, fc_rdf_id subject, const char *property,
                     const struct fc_json_view *value)
{
    const char *text = fc_json_map_text(map, value, ""), *unit = text ? strchr(text, ' ') : nullptr;
    if (unit && fc_ascii_digit((uint8_t)text[0]) && fc_ascii_letter((uint8_t)unit[1]))
        fc_json_map_add(map, subject, FC_DCT "extent", FC_JSON_AS_RESOURCE, text);
    else
        fc_json_map_add(map, subject, property, FC_JSON_AS_COUNT, text);
}

/* Adds one licence, from the first of these that applies:
 * 1. its URL, id, title or "license" field, if our code list has an IRI for it;
 * 2. our name for its id, unless there is a URL or the id is a catch-all such as "other-open";
 * 3. its URL or name as written. */
static void add_license(struct fc_json_map *map, fc_rdf_id subject, const char *property,
                        const struct fc_json_view *value)
{
    static const char *const paths[] = {"license_url", "license_id", "license_title", "license"};
    const char *text =
        fc_json_map_text(map, value, "license_url|license_title|license_id|license|licence_url");
    if (!text || strcmp(text, "License not specified") == 0 || strcmp(text, "notspecified") == 0)
        return;
    /* "cc-by" has no version and thus no IRI, but a name that the licence filter knows. */
    const char *id = fc_json_map_text(map, value, "license_id");
    const struct fc_code *known = id ? fc_code_find(FC_CODES_LICENSE, fc_span_str(id)) : nullptr;
    if (known && strncmp(id, "other", 5) != 0 && !fc_json_map_text(map, value, "license_url"))
        text = known->name;
    for (size_t i = 0; i < sizeof paths / sizeof paths[0]; i++) {
        const char *name = fc_json_map_text(map, value, paths[i]);
        const struct fc_code *code =
            name ? fc_code_find(FC_CODES_LICENSE, fc_span_str(name)) : nullptr;
        if (code && code->iri) {
            text = name;
            break;
        }
    }
    fc_json_map_add(map, subject, property, FC_JSON_AS_LICENSE, text);
}

static const char *checksum_algorithm(size_t hex_digits)
{
    switch (hex_digits) {
    case 32:
        return SPDX "checksumAlgorithm_md5";
    case 40:
        return SPDX "checksumAlgorithm_sha1";
    case 64:
        return SPDX "checksumAlgorithm_sha256";
    case 128:
        return SPDX "checksumAlgorithm_sha512";
    default:
        return nullptr;
    }
}

/* A checksum needs its algorithm, which CKAN leaves to be told from the length. */
static void add_checksum(struct fc_json_map *map, fc_rdf_id subject, const char *property,
                         const struct fc_json_view *value)
{
    const char *hash = fc_json_map_text(map, value, "");
    /* Skip a prefix such as "sha256:". */
    hash = hash && strchr(hash, ':') ? strchr(hash, ':') + 1 : hash;
    size_t len = hash ? strspn(hash, "0123456789abcdefABCDEF") : 0;
    const char *algorithm = checksum_algorithm(len);
    if (algorithm && !hash[len]) {
        fc_rdf_id node = fc_json_map_node(map, nullptr);
        fc_json_map_add(map, node, FC_RDF_TYPE, FC_JSON_AS_IRI, SPDX "Checksum");
        fc_json_map_add(map, node, SPDX "algorithm", FC_JSON_AS_IRI, algorithm);
        fc_json_map_add(map, node, SPDX "checksumValue", FC_JSON_AS_HEX, hash);
        fc_json_map_link(map, subject, property, node);
    }
}

static const struct fc_json_rule resource_rules[] = {
    FC_JSON_RULE("name_translated|title|name", FC_DCT "title", TEXT, ENCODED),
    FC_JSON_RULE("description_translated|description", FC_DCT "description", TEXT, ENCODED),
    FC_JSON_RULE("access_url|url", FC_DCAT "accessURL", IRI, 0),
    FC_JSON_RULE("download_url", FC_DCAT "downloadURL", IRI, 0),
    FC_JSON_RULE("format", FC_DCT "format", FORMAT, ONE),
    FC_JSON_RULE("mimetype|media_type", FC_DCAT "mediaType", MEDIA_TYPE, ONE),
    FC_JSON_CUSTOM("size|byte_size", FC_DCAT "byteSize", add_size, ONE),
    FC_JSON_CUSTOM("issued|created", FC_DCT "issued", add_time, ONE),
    FC_JSON_CUSTOM("modified|last_modified", FC_DCT "modified", add_time, ONE),
    FC_JSON_CUSTOM("hash", SPDX "checksum", add_checksum, ONE),
    FC_JSON_RULE("rights", FC_DCT "rights", RESOURCE, ONE),
    FC_JSON_RULE("language", FC_DCT "language", LANGUAGE, LIST),
    FC_JSON_RULE("conforms_to", FC_DCT "conformsTo", RESOURCE, ENCODED),
    FC_JSON_RULE("documentation", FC_FOAF "page", RESOURCE, ENCODED),
    FC_JSON_RULE("availability", DCATAP "availability", RESOURCE, ONE),
    FC_JSON_RULE("applicable_legislation", DCATAP "applicableLegislation", IRI, ENCODED),
    FC_JSON_END};
static const struct fc_json_shape resource_shape = {FC_DCAT "Distribution", resource_rules};

/* Adds a resource, CKAN's term for a file or link, as a distribution. Its IRI is its page on the
 * portal. Without a licence of its own, it inherits the package's. */
static void add_resource(struct fc_json_map *map, fc_rdf_id subject, const char *property,
                         const struct fc_json_view *resource)
{
    const struct package *package = map->ctx;
    const char *id = fc_json_map_text(map, resource, "id"), *page = nullptr;
    if (!fc_json_view_is_object(resource) ||
        fc_json_view_is(fc_json_view_get(resource, "state"), "deleted")) {
        return;
    }

    if (id && package->site)
        page =
            fc_json_map_sprintf(map, "%s/resource/%s", package->key, fc_json_map_escape(map, id));
    fc_rdf_id node = fc_json_map_node(map, page);
    fc_json_map_describe(map, node, &resource_shape, resource);
    if (!fc_json_map_find(map, resource, "access_url|url"))
        fc_json_map_add(map, node, FC_DCAT "accessURL", FC_JSON_AS_IRI, page);
    if (fc_json_view_is(fc_json_view_get(resource, "url_type"), "upload") &&
        !fc_json_map_find(map, resource, "download_url")) {
        fc_json_map_add(map, node, FC_DCAT "downloadURL", FC_JSON_AS_IRI,
                        fc_json_map_text(map, resource, "url"));
    }

    bool has_own_license =
        fc_json_map_text(map, resource, "license_url|license_id|license") != nullptr;
    add_license(map, node, FC_DCT "license", has_own_license ? resource : package->fields);
    fc_json_map_link(map, subject, property, node);
}

/* Agents are blank nodes, because each package has its own copy of its organisation, and the copies
 * may be from different times. The flat_* shapes read fields of the package itself, not of a nested
 * object. */
FC_JSON_SHAPE(
    agent, FC_FOAF "Agent",
    FC_JSON_RULE("title_translated|name_translated|title|display_name|name|publisher_name|",
                 FC_FOAF "name", TEXT, REQUIRED | ENCODED),
    FC_JSON_RULE("email|publisher_email", FC_FOAF "mbox", MAILTO, 0),
    FC_JSON_RULE("url|publisher_url", FC_FOAF "homepage", IRI, ONE),
    FC_JSON_RULE("identifier|uri|publisher_uri", FC_DCT "identifier", PLAIN, ONE));
FC_JSON_SHAPE(flat_publisher, FC_FOAF "Agent",
              FC_JSON_RULE("publisher_name", FC_FOAF "name", TEXT, REQUIRED | ENCODED),
              FC_JSON_RULE("publisher_email", FC_FOAF "mbox", MAILTO, 0),
              FC_JSON_RULE("publisher_url", FC_FOAF "homepage", IRI, ONE),
              FC_JSON_RULE("publisher_identifier|publisher_uri", FC_DCT "identifier", PLAIN, ONE));
FC_JSON_SHAPE(contact, FC_VCARD "Kind",
              FC_JSON_RULE("name_translated|name|contact_name", FC_VCARD "fn", TEXT, 0),
              FC_JSON_RULE("email|contact_email", FC_VCARD "hasEmail", MAILTO, 0));
FC_JSON_SHAPE(flat_contact, FC_VCARD "Kind",
              FC_JSON_RULE("contact_name|contact-name", FC_VCARD "fn", TEXT, ENCODED),
              FC_JSON_RULE("contact_email|contact-email", FC_VCARD "hasEmail", MAILTO, 0));
FC_JSON_SHAPE(maintainer, FC_VCARD "Kind",
              FC_JSON_RULE("maintainer.name|maintainer", FC_VCARD "fn", TEXT, ENCODED),
              FC_JSON_RULE("maintainer_email|maintainer.email", FC_VCARD "hasEmail", MAILTO,
                           ENCODED));
FC_JSON_SHAPE(author, FC_VCARD "Kind",
              FC_JSON_RULE("author.name|author", FC_VCARD "fn", TEXT, ENCODED),
              FC_JSON_RULE("author_email", FC_VCARD "hasEmail", MAILTO, REQUIRED));
FC_JSON_SHAPE(period, FC_DCT "PeriodOfTime",
              FC_JSON_RULE("start|start_date", FC_DCAT "startDate", DATE, ONE),
              FC_JSON_RULE("end|end_date", FC_DCAT "endDate", DATE, ONE));
FC_JSON_SHAPE(
    flat_period, FC_DCT "PeriodOfTime",
    FC_JSON_RULE("temporal_start|temporal_coverage_from|temporal_coverage-from|"
                 "temporal-extent-begin|time_period_coverage_start",
                 FC_DCAT "startDate", DATE, ONE | ENCODED),
    FC_JSON_RULE("temporal_end|temporal_coverage_to|temporal_coverage-to|temporal-extent-end|"
                 "time_period_coverage_end",
                 FC_DCAT "endDate", DATE, ONE | ENCODED));
#define PREF_LABEL "http://www.w3.org/2004/02/skos/core#prefLabel"
FC_JSON_SHAPE(place, FC_DCT "Location", FC_JSON_RULE("text", PREF_LABEL, TEXT, 0),
              FC_JSON_RULE("geom", "http://www.w3.org/ns/locn#geometry", GEOMETRY, ONE),
              FC_JSON_RULE("bbox", FC_DCAT "bbox", GEOMETRY, ONE),
              FC_JSON_RULE("centroid", FC_DCAT "centroid", GEOMETRY, ONE));
FC_JSON_SHAPE(geometry, FC_DCT "Location",
              FC_JSON_RULE("", "http://www.w3.org/ns/locn#geometry", GEOMETRY, ONE));
FC_JSON_SHAPE(place_name, FC_DCT "Location", FC_JSON_RULE("", PREF_LABEL, TEXT, 0));
FC_JSON_SHAPE(other_id, ADMS "Identifier",
              FC_JSON_RULE("", "http://www.w3.org/2004/02/skos/core#notation", PLAIN, ONE));

/* "spatial" is GeoJSON for the spatial extension, and a place's name or IRI elsewhere. */
static void add_spatial(struct fc_json_map *map, fc_rdf_id subject, const char *property,
                        const struct fc_json_view *value)
{
    struct fc_bbox box;
    const char *text = fc_json_view_text(value);
    if (text && fc_ascii_begins(value->text, "http")) {
        fc_json_map_add(map, subject, property, FC_JSON_AS_RESOURCE, text);
        return;
    }
    bool is_geometry =
        text ? fc_bbox_parse(value->text, &box) : fc_json_view_get(value, "type") != nullptr;
    fc_json_map_nest(map, subject, property, is_geometry ? &geometry : &place_name, value);
}

/* Adds the box that the spatial extension's harvester writes as four fields, unless the package
 * also has a geometry in "spatial". */
static void add_bounding_box(struct fc_json_map *map, fc_rdf_id subject, const char *property,
                             const struct fc_json_view *package)
{
    static const char *const names[] = {"bbox-west-long", "bbox-south-lat", "bbox-east-long",
                                        "bbox-north-lat"};
    const char *sides = "";
    for (size_t i = 0; i < 4; i++) {
        const char *side = fc_json_map_text(map, package, names[i]);
        if (!side)
            return;
        sides = fc_json_map_sprintf(map, "%s %s", sides, side);
    }
    if (!fc_json_map_find(map, package, "spatial") &&
        !fc_coverage_add_coordinates(map, subject, property, sides)) {
        fc_json_map_report(map, "the bounding box is not in degrees: skipped");
    }
}

/* CKAN's form calls "url" the source, so it often holds the name of an office. */
static void add_source(struct fc_json_map *map, fc_rdf_id subject, const char *property,
                       const struct fc_json_view *value)
{
    const char *text = fc_json_map_text(map, value, "");
    if (text && (strstr(text, "://") || fc_ascii_begins(fc_span_str(text), "www.")))
        fc_json_map_add(map, subject, property, FC_JSON_AS_IRI, text);
    else
        fc_json_map_add(map, subject, FC_DCT "source", FC_JSON_AS_RESOURCE, text);
}

/* DKAN capitalises these values, which CKAN writes in lower case. */
static bool is_dkan(const struct fc_json_view *package)
{
    return fc_json_view_is(fc_json_view_get(package, "state"), "Active") &&
           fc_json_view_is(fc_json_view_get(package, "type"), "Dataset");
}

/* DCAT-AP allows one publisher, so the first source that adds a statement wins: "publisher", the
 * publisher_* fields, then the package's organisation. DKAN stores the organisation as a group, and
 * the site as the maintainer. */
static void add_publisher(struct fc_json_map *map, fc_rdf_id subject, const char *property,
                          const struct fc_json_view *package)
{
    uint64_t before = map->statements;
    fc_json_map_nest(map, subject, property, &agent, fc_json_map_find(map, package, "publisher"));
    if (map->statements == before)
        fc_json_map_nest(map, subject, property, &flat_publisher, package);
    if (map->statements == before) {
        fc_json_map_nest(
            map, subject, property, &agent,
            fc_json_map_find(map, package,
                             is_dkan(package) ? "organization|groups|maintainer" : "organization"));
    }
}

static const struct fc_json_rule package_rules[] = {
    FC_JSON_RULE("title_translated|title|name", FC_DCT "title", TEXT, ENCODED),
    FC_JSON_RULE("notes_translated|notes|description", FC_DCT "description", TEXT, ENCODED),
    FC_JSON_RULE("identifier|guid|id", FC_DCT "identifier", PLAIN, ONE),
    FC_JSON_NODE("alternate_identifier|doi", ADMS "identifier", &other_id, ENCODED),
    FC_JSON_RULE("uri", "http://www.w3.org/2002/07/owl#sameAs", IRI, ONE),
    FC_JSON_CUSTOM("url|landing_page", FC_DCAT "landingPage", add_source, 0),
    FC_JSON_RULE("tags_translated|tags.display_name|tags.name|tags", FC_DCAT "keyword", TEXT,
                 ENCODED),
    FC_JSON_RULE("keywords", FC_DCAT "keyword", TEXT, LIST),
    FC_JSON_RULE("theme.theme|theme", FC_DCAT "theme", THEME, ENCODED),
    FC_JSON_RULE("groups.title|groups.display_name|groups.name|groups", FC_DCAT "theme", THEME,
                 ENCODED),
    FC_JSON_RULE("version", FC_DCAT "version", PLAIN, ONE),
    FC_JSON_RULE("version_notes", ADMS "versionNotes", TEXT, ENCODED),
    FC_JSON_CUSTOM("issued|metadata_created", FC_DCT "issued", add_time, ONE),
    FC_JSON_CUSTOM("modified|metadata_modified", FC_DCT "modified", add_time, ONE),
    FC_JSON_RULE("language", FC_DCT "language", LANGUAGE, LIST),
    FC_JSON_RULE("frequency|accrual_periodicity|update_frequency|frequency-of-update",
                 FC_DCT "accrualPeriodicity", FREQUENCY, ONE),
    FC_JSON_RULE("access_rights", FC_DCT "accessRights", ACCESS, ONE),
    FC_JSON_RULE("licence", FC_DCT "rights", RESOURCE, ENCODED),
    FC_JSON_RULE("rights|access_constraints", FC_DCT "rights", RESOURCE, ENCODED),
    FC_JSON_RULE("provenance|lineage", FC_DCT "provenance", RESOURCE, 0),
    FC_JSON_RULE("dcat_type", FC_DCT "type", RESOURCE, 0),
    FC_JSON_RULE("conforms_to", FC_DCT "conformsTo", RESOURCE, ENCODED),
    FC_JSON_RULE("documentation", FC_FOAF "page", RESOURCE, ENCODED),
    FC_JSON_RULE("related_resource", FC_DCT "relation", RESOURCE, ENCODED),
    FC_JSON_RULE("is_referenced_by", FC_DCT "isReferencedBy", RESOURCE, ENCODED),
    FC_JSON_RULE("applicable_legislation", DCATAP "applicableLegislation", IRI, ENCODED),
    FC_JSON_RULE("hvd_category", DCATAP "hvdCategory", RESOURCE, ENCODED),
    FC_JSON_RULE("temporal_resolution", FC_DCAT "temporalResolution", DURATION, ONE | ENCODED),
    FC_JSON_RULE("spatial_resolution_in_meters", FC_DCAT "spatialResolutionInMeters", DECIMAL,
                 ONE | ENCODED),
    FC_JSON_CUSTOM("", FC_DCT "license", add_license, 0),
    FC_JSON_CUSTOM("", FC_DCT "publisher", add_publisher, 0),
    FC_JSON_NODE("creator|creator_name|author", FC_DCT "creator", &agent, ENCODED),
    FC_JSON_NODE("contact|contact_points|contact_point", FC_DCAT "contactPoint", &contact, ENCODED),
    FC_JSON_NODE("", FC_DCAT "contactPoint", &flat_contact, 0),
    FC_JSON_NODE("", FC_DCAT "contactPoint", &maintainer, 0),
    FC_JSON_NODE("", FC_DCAT "contactPoint", &author, 0),
    FC_JSON_NODE("temporal_coverage|temporals", FC_DCT "temporal", &period, ENCODED),
    FC_JSON_NODE("", FC_DCT "temporal", &flat_period, 0),
    FC_JSON_NODE("spatial_coverage", FC_DCT "spatial", &place, ENCODED),
    FC_JSON_RULE("spatial_coverage.uri|spatial_uri", FC_DCT "spatial", RESOURCE, ENCODED),
    FC_JSON_NODE("spatial_text", FC_DCT "spatial", &place_name, 0),
    FC_JSON_CUSTOM("spatial", FC_DCT "spatial", add_spatial, 0),
    FC_JSON_CUSTOM("", FC_DCT "spatial", add_bounding_box, 0),
    FC_JSON_CUSTOM("resources", FC_DCAT "distribution", add_resource, 0),
    FC_JSON_END};
static const struct fc_json_shape package_shape = {FC_DCAT "Dataset", package_rules};

/* A DKAN package is always accepted: DKAN lists only published datasets, and uses "private" with
 * another meaning, namely whether the dataset is published. */
static bool is_public_dataset(const struct fc_json_view *package)
{
    if (is_dkan(package))
        return true;
    const struct fc_json_view *private = fc_json_view_get(package, "private");
    const struct fc_json_view *state = fc_json_view_get(package, "state");
    const struct fc_json_view *type = fc_json_view_get(package, "type");
    if (private && private->kind == FC_JSON_BOOL && private->truth)
        return false;
    if (fc_json_view_text(private) && fc_ascii_eq(private->text, "true"))
        return false;
    if (fc_json_view_text(state) && !fc_ascii_eq(state->text, "active"))
        return false;
    return !fc_json_view_is(type, "harvest") && !fc_json_view_is(type, "showcase");
}

/* Whether the package was added before. `original` is an IRI that is in the graph once the package
 * has been added: the URL of the package in the portal's API, or its key if the portal is
 * unknown. */
static bool is_added(const struct fc_json_map *map, const char *original)
{
    return fc_rdf_find_iri(map->catalogue->rdf, original) != FC_RDF_NONE;
}

void fc_ckan_package_add(struct fc_json_map *map, struct fc_span site,
                         const struct fc_json_view *fields)
{
    struct fc_inventory *inventory = &map->catalogue->inventory;
    struct package package = {.fields = fields};
    const char *id = fc_json_map_text(map, fields, "id|name");
    const char *name = fc_json_map_text(map, fields, "name|id");
    if (!id) {
        fc_json_map_report(map, "the package is skipped: it has neither an id nor a name");
        fc_inventory_record(inventory, map->record, nullptr);
        inventory->unidentified++;
        return;
    }
    name = name ? name : id; /* "name" may be an object, which has no text */
    if (!is_public_dataset(fields)) {
        fc_inventory_report_deletion(inventory, id);
        return;
    }

    const char *escaped = fc_json_map_escape(map, id), *original = nullptr;
    if (site.len > 0) {
        package.site = fc_json_map_sprintf(map, "%.*s", (int)site.len, (const char *)site.data);
        package.key = fc_json_map_sprintf(map, "%s/dataset/%s", package.site, escaped);
        original =
            fc_json_map_sprintf(map, "%s/api/3/action/package_show?id=%s", package.site, escaped);
    } else {
        bool uuid = strlen(id) == 36 && strspn(id, "0123456789abcdef-") == 36;
        package.key = fc_json_map_sprintf(map, "urn:%s:%s", uuid ? "uuid" : "ckan", escaped);
    }
    if (map->err != FC_OK || is_added(map, original ? original : package.key))
        return;

    map->record = name;
    map->base = package.site ? package.key : nullptr;
    map->ctx = &package;
    map->fallback = find_extra;
    fc_rdf_id node = fc_json_map_node(map, package.key);
    fc_json_map_describe(map, node, &package_shape, fields);
    if (package.site) {
        fc_json_map_add(map, node, FC_FOAF "isPrimaryTopicOf", FC_JSON_AS_IRI, original);
        fc_json_map_add(
            map, node, FC_DCAT "landingPage", FC_JSON_AS_IRI,
            fc_json_map_sprintf(map, "%s/dataset/%s", package.site, fc_json_map_escape(map, name)));
    }
    fc_inventory_record(inventory, id, package.key);

    map->ctx = nullptr;
    map->base = nullptr;
    map->fallback = nullptr;
}

struct fc_span fc_ckan_site(const char *url)
{
    const char *api = strstr(url, "/api/3/action/");
    if (!api)
        api = strstr(url, "/api/action/");
    return api && api < url + strcspn(url, "?#") ? fc_span(url, (size_t)(api - url))
                                                 : fc_span(nullptr, 0);
}
