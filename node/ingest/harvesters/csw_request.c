#include "node/ingest/harvesters/csw_request.h"

#include <stdlib.h>

#include "store/rdf/graph/parse_error.h"
#include "store/util/append.h"
#include "store/util/ascii.h"
#include "store/util/date.h"
#include "store/util/url.h"

#define CSW_NS "http://www.opengis.net/cat/csw/2.0.2"
#define GMD_NS "http://www.isotc211.org/2005/gmd"

static const char *const schemas[FC_CSW_SCHEMAS] = {
    GMD_NS, "http://standards.iso.org/iso/19115/-3/mdb/2.0", "http://www.w3.org/ns/dcat#", CSW_NS};
static const char fragment_prefix[] = "#csw";

const char *fc_csw_schema_iri(unsigned schema)
{
    return schemas[schema];
}

unsigned fc_csw_schema_of(const char *iri)
{
    unsigned schema = 0;
    while (schema < FC_CSW_SCHEMAS && strcmp(iri, schemas[schema]) != 0)
        schema++;
    return schema;
}

/* The fragment is "#csw" followed by these members as decimal numbers, each after a comma. */
struct fc_csw_request fc_csw_request_of(const char *url)
{
    struct fc_csw_request request = {};
    unsigned *const fields[] = {&request.step,      &request.schema,   &request.sort,
                                &request.since_day, &request.start,    &request.size,
                                &request.total,     &request.received, &request.failures};
    const char *at = strstr(url, fragment_prefix);
    at = at ? at + strlen(fragment_prefix) : "";
    for (size_t i = 0; i < sizeof fields / sizeof fields[0] && *at == ','; i++) {
        char *end;
        *fields[i] = (unsigned)strtoul(at + 1, &end, 10);
        at = end;
    }
    bool valid = request.step < FC_CSW_STEPS && request.schema < FC_CSW_SCHEMAS &&
                 request.sort <= FC_CSW_UNSORTED;
    return valid ? request : (struct fc_csw_request){};
}

/* Copies `text` to a string, and frees it. Returns false, leaving "", if it does not fit. */
static bool copy_out(struct fc_buf *text, char *out, size_t size)
{
    bool fits = !text->failed && text->len < size;
    out[0] = 0;
    if (fits && text->len > 0) {
        memcpy(out, text->data, text->len);
        out[text->len] = 0;
    }
    fc_buf_finish(text);
    return fits;
}

bool fc_csw_parameter(const char *url, const char *name, char *out, size_t size)
{
    struct fc_url_parameter parameter;
    out[0] = 0;
    for (struct fc_span query = fc_url_query(url); fc_url_next_parameter(&query, &parameter);) {
        if (parameter.value.data && fc_ascii_eq(parameter.name, name)) {
            struct fc_buf value = {};
            if (fc_percent_decode(parameter.value, true, &value) != FC_OK)
                value.len = 0;
            (void)copy_out(&value, out, size);
            return true;
        }
    }
    return false;
}

/* Whether a parameter of the given URL is dropped, because the harvest sets it itself. */
static bool is_replaced(struct fc_span name, bool drop_constraint)
{
    static const char *const names[] = {
        "service",     "version",      "request",      "acceptVersions",
        "sections",    "resultType",   "typeNames",    "elementSetName",
        "elementName", "outputSchema", "outputFormat", "startPosition",
        "maxRecords",  "sortBy",       "id",           nullptr};
    return name.len == 0 || fc_ascii_is_one_of(name, names) ||
           (drop_constraint && fc_ascii_begins(name, "constraint"));
}

/* Writes `url` without the parameters that a harvest sets, and then the operation.
 * `drop_constraint` drops its constraint too. */
static void begin_url(struct fc_buf *out, const char *url, const char *operation,
                      bool drop_constraint)
{
    struct fc_span query = fc_url_query(url);
    struct fc_url_parameter parameter;
    fc_buf_append(out, url, (size_t)((const char *)query.data - url));
    fc_buf_text(out, "?");
    while (fc_url_next_parameter(&query, &parameter)) {
        if (!is_replaced(parameter.name, drop_constraint)) {
            fc_buf_append(out, parameter.whole.data, parameter.whole.len);
            fc_buf_text(out, "&");
        }
    }
    fc_buf_text(out, "service=CSW&version=2.0.2&request=");
    fc_buf_text(out, operation);
}

static void add_parameter(struct fc_buf *url, const char *name, const char *value)
{
    fc_buf_format(url, "&%s=", name);
    fc_percent_encode(fc_span_str(value), url);
}

/* Selects the changed records. It compares days, since many records are stamped without a time. */
static void add_filter(struct fc_buf *url, const struct fc_csw_request *request)
{
    char day[FC_DATE_TEXT_BYTES], filter[400];
    bool iso = request->schema == FC_CSW_ISO19139;
    fc_time_text((int64_t)request->since_day * 24 * 60 * 60, day);
    fc_rdf_snprintf(
        filter, sizeof filter,
        "<Filter xmlns=\"http://www.opengis.net/ogc\" xmlns:%s><PropertyIsGreaterThanOrEqualTo>"
        "<PropertyName>%s</PropertyName><Literal>%.10s</Literal>"
        "</PropertyIsGreaterThanOrEqualTo></Filter>",
        iso ? "apiso=\"http://www.opengis.net/cat/csw/apiso/1.0\""
            : "dct=\"http://purl.org/dc/terms/\"",
        iso ? "apiso:Modified" : "dct:modified", day);
    fc_buf_text(url, "&constraintLanguage=FILTER&constraint_language_version=1.1.0");
    add_parameter(url, "constraint", filter);
}

/* Appends the parameters of a GetRecords request. */
static void add_query(struct fc_buf *out, const char *url, const struct fc_csw_request *request)
{
    /* Servers differ in their name for the identifier. ":A" means ascending. */
    static const char *const sorts[FC_CSW_UNSORTED] = {"dc:identifier:A", "Identifier:A"};
    char text[100];
    unsigned schema = request->step == FC_CSW_FALLBACK ? FC_CSW_DUBLIN_CORE : request->schema;
    if (!fc_csw_parameter(url, "namespace", text, sizeof text)) {
        add_parameter(out, "namespace",
                      "xmlns(csw=" CSW_NS "),xmlns(gmd=" GMD_NS
                      "),xmlns(dc=http://purl.org/dc/elements/1.1/)");
    }
    fc_buf_text(out,
                schema == FC_CSW_ISO19139 ? "&typeNames=gmd:MD_Metadata" : "&typeNames=csw:Record");
    fc_buf_text(out, "&elementSetName=full");
    add_parameter(out, "outputSchema", schemas[schema]);
    if (request->step != FC_CSW_SIZE && request->sort < FC_CSW_UNSORTED)
        add_parameter(out, "sortBy", sorts[request->sort]);
    if (request->step != FC_CSW_SIZE && request->since_day > 0)
        add_filter(out, request);
    /* The steps before FC_CSW_PAGE need only the number of matching records. */
    if (request->step < FC_CSW_PAGE) {
        fc_buf_text(out, "&resultType=hits");
        return;
    }
    fc_buf_format(out, "&resultType=results&maxRecords=%u&startPosition=%u", request->size,
                  request->start);
}

bool fc_csw_request_url(const char *url, const struct fc_csw_request *request,
                        char out[FC_FETCH_URL_BYTES])
{
    struct fc_buf text = {};
    bool capabilities = request->step == FC_CSW_CAPABILITIES;
    /* If the last request asked for changes, its constraint is ours and must not be copied. */
    const struct fc_csw_request before = fc_csw_request_of(url);
    begin_url(&text, url, capabilities ? "GetCapabilities" : "GetRecords", before.since_day > 0);
    if (capabilities)
        fc_buf_text(&text, "&acceptVersions=2.0.2");
    else
        add_query(&text, url, request);
    fc_buf_format(&text, "%s,%u,%u,%u,%u,%u,%u,%u,%u,%u", fragment_prefix, request->step,
                  request->schema, request->sort, request->since_day, request->start, request->size,
                  request->total, request->received, request->failures);
    return copy_out(&text, out, FC_FETCH_URL_BYTES);
}

bool fc_csw_record_url(const char *url, const char *ids, char out[FC_FETCH_URL_BYTES])
{
    struct fc_buf text = {};
    begin_url(&text, url, "GetRecordById&elementSetName=brief&id=", true);
    fc_buf_text(&text, ids);
    fc_buf_text(&text, FC_CSW_RECORD_MARK);
    return copy_out(&text, out, FC_FETCH_URL_BYTES);
}
