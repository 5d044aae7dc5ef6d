/* Online resources of ISO records: distributions, web pages, service endpoints and formats.
 *
 * Records list all these alike, as links with an optional protocol and function. fc_iso_add_link
 * guesses what a link is from those two, its URL and its name. */
#include "node/formats/convert/iso/internal.h"
#include "store/model/document/text.h"
#include "store/util/url.h"

/* Service protocols, by a part of their name or IRI, and their formats. */
static const char *const protocols[][2] = {{"wmts", "WMTS_SRVC"},
                                           {"wms", "WMS_SRVC"},
                                           {"wfs", "WFS_SRVC"},
                                           {"wcs", "WCS_SRVC"},
                                           {"web map service", "WMS_SRVC"},
                                           {"web feature service", "WFS_SRVC"},
                                           {"atom", "ATOM"},
                                           {"rfc4287", "ATOM"},
                                           {"esri:rest", "REST"},
                                           {"kml", "KML"},
                                           {"ogc:", "API"},
                                           {"ogc api", "API"},
                                           {"opendap", "API"}};

static const char *service_format(const char *protocol)
{
    for (size_t i = 0; i < sizeof protocols / sizeof protocols[0]; i++)
        if (strcasestr(protocol, protocols[i][0]))
            return protocols[i][1];
    return nullptr;
}

static void add_format(struct fc_xml_map *map, struct fc_xml_subject *subject, const char *name)
{
    struct fc_xml_subject other =
        fc_xml_child(subject, FC_DCT "format", FC_DCT "MediaTypeOrExtent");
    if (!fc_iso_add_code(map, subject, FC_DCT "format", FC_CODES_FORMAT, name))
        fc_xml_add_text(map, &other, FC_ISO_LABEL, name, nullptr);
}

static const char *format_name(const struct fc_xml_node *format)
{
    const char *name = fc_iso_value_at(format, "name,formatSpecificationCitation/*/title");
    return strcasecmp(name, "unknown") == 0 || strcasecmp(name, "N/A") == 0 ? "" : name;
}

void fc_iso_map_format(struct fc_xml_map *map, struct fc_xml_subject *subject,
                       const struct fc_xml_node *node, const struct fc_xml_rule *rule)
{
    (void)rule;
    add_format(map, subject, format_name(node));
}

/* Adds a service's endpoint. If the URL is that of an OGC request, its query is dropped. */
static void add_endpoint(struct fc_xml_map *map, struct fc_xml_subject *subject, const char *url)
{
    const char *request = fc_iso_parameter(map, url, "request");
    if (strcasecmp(request, "GetCapabilities") == 0)
        fc_xml_add_iri(map, subject, FC_DCAT "endpointDescription", url);
    /* MapServer needs its "map" parameter to find the service, so that query stays. */
    if (request[0] && !fc_iso_parameter(map, url, "map")[0])
        url = fc_xml_sprintf(map, "%.*s", (int)strcspn(url, "?"), url);
    fc_xml_add_iri(map, subject, FC_DCAT "endpointURL", url);
}

void fc_iso_map_operation(struct fc_xml_map *map, struct fc_xml_subject *subject,
                          const struct fc_xml_node *node, const struct fc_xml_rule *rule)
{
    const char *url = fc_iso_value_at(node, "connectPoint/*/linkage");
    (void)rule;
    if (fc_xml_is_url(url))
        add_endpoint(map, subject, url);
}

/* The first link that is not a file becomes the landing page; the others are further pages. */
static void add_page(struct fc_xml_map *map, struct fc_xml_subject *subject, const char *url,
                     bool is_file)
{
    bool is_landing_page = !is_file && !fc_xml_has_property(subject, FC_DCAT "landingPage");
    fc_xml_add_iri(map, subject, is_landing_page ? FC_DCAT "landingPage" : FC_FOAF "page", url);
}

/* Whether `word` is in a list that has a space before and after each word. */
static bool is_word_of(const char *words, const char *word)
{
    size_t len = strlen(word);
    const char *at = len > 0 ? strcasestr(words, word) : nullptr;
    return at && at > words && at[-1] == ' ' && at[len] == ' ';
}

/* Whether the text is a usable URL. Any scheme will do except "file", whose paths mean nothing on
 * other machines. */
static bool is_link(const char *url)
{
    size_t len = strspn(url, "abcdefghijklmnopqrstuvwxyz0123456789");
    return fc_xml_is_url(url) || (len > 1 && strncmp(url + len, "://", 3) == 0 &&
                                  strncmp(url, "file:", 5) != 0 && fc_iri_ok(url));
}

/* Returns the code of a file's format, or NULL. It looks for a file extension in the URL's path,
 * then in the last value of the query ("?file=a.csv"), and then in the link's name. The last two
 * get a leading slash, because fc_xml_file_format expects a URL's path. */
static const char *file_format_of(struct fc_xml_map *map, const char *url, const char *name)
{
    const char *format = fc_xml_file_format(url), *value = strrchr(url, '=');
    if (!format && value && !strstr(value, "://") && !strchr(url, '#'))
        format = fc_xml_file_format(fc_xml_sprintf(map, "/%s", value + 1));
    if (!format && !strpbrk(name, " /"))
        format = fc_xml_file_format(fc_xml_sprintf(map, "/%s", name));
    return format;
}

/* Guesses whether a link leads to data. Editors offer "WWW:LINK" as the default protocol, so many
 * downloads are marked as nothing more. The first rule that applies decides:
 * 1. Yes, if the protocol or function says so.
 * 2. No, for a preview image or metadata.
 * 3. Yes, for a file in a data format, that is, one not in `documents`.
 * 4. No, if the function is to inform, search or browse.
 * 5. For any other file: yes, unless the protocol is "WWW:LINK".
 * 6. Otherwise yes, if the URL or the name says "download" in some language. */
static bool is_download(const struct fc_iso_link *link, const char *file_format, const char *name)
{
    static const char documents[] = " PDF DOC DOCX ODT RTF PPT PPTX ODP EPUB TXT XML SCHEMA_XML "
                                    "XSLT JPEG PNG GIF BMP SVG MPEG4 WMV AVI MOV WEBM JS CSS ";
    static const char *const words[] = {"download", "élécharge", "telecharge", "herunterladen",
                                        "descarga", "scarica",   "pobierz",    "ladda ner",
                                        "last ned", "ke stažení"};
    if (strcasestr(link->protocol, "download") ||
        is_word_of(" download order offlineAccess fileAccess ", link->function)) {
        return true;
    }
    if (is_word_of(" browseGraphic completeMetadata ", link->function))
        return false;
    if (file_format && !is_word_of(documents, file_format))
        return true;
    if (is_word_of(" information search browsing ", link->function))
        return false;
    bool mentions_download =
        strcasestr(link->url, "/download/") || strcasestr(link->url, "/download?");
    for (size_t i = 0; i < sizeof words / sizeof words[0] && !mentions_download; i++)
        mentions_download = strcasestr(name, words[i]) != nullptr;
    return file_format ? !strcasestr(link->protocol, "WWW:LINK") : mentions_download;
}

/* Returns the format of the service that a link leads to, or NULL if it is not a service. */
static const char *detect_service(struct fc_xml_map *map, const char *protocol, const char *url,
                                  bool is_file)
{
    const char *service = service_format(protocol);
    if (!service)
        service = service_format(fc_iso_parameter(map, url, "service"));
    if (service)
        return service;

    const struct fc_span path = fc_url_split(fc_span_str(url)).path;
    if (!is_file && fc_span_contains(path, "/rest/services/") && fc_span_contains(path, "Server"))
        return "REST"; /* ArcGIS */
    /* An OGC request may name its protocol only in the path, as in "/wms?request=...". */
    if (path.len > 0 && fc_iso_parameter(map, url, "request")[0])
        service =
            service_format(fc_xml_sprintf(map, "%.*s", (int)path.len, (const char *)path.data));
    if (!service && fc_span_contains(path, "/thredds/catalog"))
        return "THREDDS";
    return service;
}

/* Classifies a link and adds it. Three clues are gathered first, each of which may be NULL:
 * `file_format` if the link leads to a file, `service_type` if it leads to a service such as WMS,
 * and `output_format` if its query asks for a known format. */
void fc_iso_add_link(struct fc_xml_map *map, struct fc_xml_subject *subject,
                     const struct fc_iso_link *link)
{
    const struct fc_iso_record *record = map->ctx;
    const char *url = link->url;
    if (strncasecmp(url, "www.", 4) == 0)
        url = fc_xml_sprintf(map, "http://%s", url);
    if (!is_link(url)) {
        if (url[0]) {
            (void)fc_rdf_diagnostics_add(map->diagnostics, FC_RDF_DIAGNOSTIC_TEXT, fc_span_str(url),
                                         fc_span_str("is not a URL: the link is skipped"));
        }
        return;
    }

    const char *name = fc_iso_value(fc_iso_value(link->title)[0] ? link->title : link->description);
    const char *file_format = file_format_of(map, url, name);
    const char *service_type = detect_service(map, link->protocol, url, file_format != nullptr);
    const char *output = fc_iso_parameter(map, url, "outputFormat");
    const struct fc_code *output_format = fc_code_find(FC_CODES_FORMAT, fc_span_str(output));
    if (output_format && !record->is_service && strcasestr(url, "request=GetFeature")) {
        file_format = output_format->code; /* a complete WFS query gives a file */
        service_type = nullptr;
    }

    /* A service's record gets endpoints and pages. In any other record, a link to a service or to
     * data is a distribution, and the rest are pages. */
    if (record->is_service && service_type) {
        if (!fc_xml_has_property(subject, FC_DCAT "endpointURL"))
            add_endpoint(map, subject, url);
        add_format(map, subject, service_type);
    } else if (record->is_service ||
               !(service_type || output_format || is_download(link, file_format, name))) {
        add_page(map, subject, url, file_format);
    } else {
        struct fc_xml_subject node =
            fc_xml_child(subject, FC_DCAT "distribution", FC_DCAT "Distribution");
        fc_xml_add_iri(map, &node, FC_DCAT "accessURL", url);
        fc_xml_add_iri(map, &node, FC_DCAT "downloadURL",
                       file_format && !service_type ? url : nullptr);
        fc_iso_add_texts(map, &node, FC_DCT "title", link->title);
        fc_iso_add_texts(map, &node, FC_DCT "description", link->description);
        const char *format = service_type ? service_type : file_format;
        add_format(map, &node, format ? format : link->format);
        fc_xml_add_iri(map, &node, FC_DCT "license", record->license);
    }
}

void fc_iso_map_links(struct fc_xml_map *map, struct fc_xml_subject *subject,
                      const struct fc_xml_node *node, const struct fc_xml_rule *rule)
{
    const struct fc_iso_record *record = map->ctx;
    const struct fc_xml_node *const *formats =
        fc_xml_select(map, node, "distributionInfo/**/distributionFormat|distributorFormat/*");
    const struct fc_xml_node *const *links = fc_xml_select(
        map, node, "distributionInfo/**/onLine/*,identificationInfo/*/citation/*/onlineResource/*");
    /* A record lists its formats apart from its links. If it lists exactly one, that is the default
     * for all links. */
    const char *format = formats[0] && !formats[1] ? format_name(formats[0]) : "";
    (void)rule;
    for (const struct fc_xml_node *const *at = links; *at; at++) {
        const struct fc_xml_node *protocol = fc_xml_first(*at, "protocol");
        const struct fc_iso_link link = {
            .url = fc_iso_value_at(*at, "linkage"),
            .protocol = fc_xml_sprintf(map, "%s %s", fc_iso_value(protocol), fc_iso_href(protocol)),
            .function = fc_iso_value_at(*at, "function"),
            .format = format,
            .title = fc_xml_first(*at, "name"),
            .description = fc_xml_first(*at, "description")};
        fc_iso_add_link(map, subject, &link);
    }

    /* INSPIRE gives a service's endpoint as its resource locator, often without a protocol. */
    for (; record->is_service && *links && !fc_xml_has_property(subject, FC_DCAT "endpointURL");
         links++)
        add_endpoint(map, subject, fc_iso_value_at(*links, "linkage"));
}

/* Adds a dataset that a service operates on, by the key of its record if that can be determined. */
void fc_iso_map_served_dataset(struct fc_xml_map *map, struct fc_xml_subject *subject,
                               const struct fc_xml_node *node, const struct fc_xml_rule *rule)
{
    const char *href = fc_xml_text(node, "@href"), *id = fc_iso_parameter(map, href, "id");
    /* A CSW link has the record's identifier in its "id" parameter. If the link is not a URL, or is
     * one of GeoNetwork's own ("/srv/"), use the "uuidref" attribute instead. */
    if (!id[0] && (!fc_xml_is_url(href) || strstr(href, "/srv/")))
        id = fc_xml_text(node, "@uuidref");
    fc_xml_add_iri(map, subject, rule->property, id[0] ? fc_iso_key(map, id) : href);
}
