#include "node/ingest/harvesters/csw_response.h"

#include <stdlib.h>

#include "node/formats/convert/xml_map/xml_sniff.h"
#include "node/formats/convert/xml_map/xml_tree.h"
#include "node/ingest/harvesters/csw_request.h"
#include "store/util/ascii.h"
#include "store/util/date.h"

enum fc_csw_response_kind fc_csw_response_kind(struct fc_span bytes)
{
    static const char csw_namespace[] = "opengis.net/cat/csw";
    char root[FC_XML_NAME_BYTES];
    enum { HEAD_BYTES = 16384 };
    struct fc_span head = fc_span(bytes.data, bytes.len < HEAD_BYTES ? bytes.len : HEAD_BYTES);
    struct fc_span rest = head;
    if (!fc_xml_begins(head) || !fc_xml_next_name(&rest, root))
        return FC_CSW_IS_OTHER;
    if (strcmp(root, "ExceptionReport") == 0 || strcmp(root, "ServiceExceptionReport") == 0)
        return FC_CSW_IS_EXCEPTION;
    if (strcmp(root, "Capabilities") == 0 &&
        memmem(head.data, head.len, csw_namespace, sizeof csw_namespace - 1))
        return FC_CSW_IS_CAPABILITIES;
    if (strcmp(root, "GetRecordByIdResponse") == 0)
        return FC_CSW_IS_RECORDS_BY_ID;
    return strcmp(root, "GetRecordsResponse") == 0 ? FC_CSW_IS_RECORDS : FC_CSW_IS_OTHER;
}

struct reader {
    struct fc_csw_response *response;
    bool in_results; /* inside the SearchResults element */
};

static unsigned parse_count(const char *text)
{
    enum { LARGEST = 1000000000 }; /* so that the sum of two counts cannot overflow */
    unsigned long long value = fc_ascii_digit((uint8_t)text[0]) ? strtoull(text, nullptr, 10) : 0;
    return value < LARGEST ? (unsigned)value : LARGEST;
}

/* Called for each start tag. Reads the announced counts, and counts the records. Returns whether
 * the element should be built as a tree and passed to on_element. Capabilities and exception
 * reports are passed on whole. */
static bool on_start_tag(void *ctx, const char *name, const char **attributes, unsigned depth)
{
    struct reader *reader = ctx;
    struct fc_csw_response *response = reader->response;
    bool by_id = response->kind == FC_CSW_IS_RECORDS_BY_ID;
    if (response->kind == FC_CSW_IS_CAPABILITIES || response->kind == FC_CSW_IS_EXCEPTION)
        return true;

    if (depth == 1)
        reader->in_results = strcmp(name, "SearchResults") == 0;
    if (depth == 1 && reader->in_results) {
        const char *total = fc_xml_attribute_of(attributes, "numberOfRecordsMatched", "");
        response->has_results = true;
        response->has_total = fc_ascii_digit((uint8_t)total[0]);
        response->total = parse_count(total);
        response->returned =
            parse_count(fc_xml_attribute_of(attributes, "numberOfRecordsReturned", ""));
        response->next = parse_count(fc_xml_attribute_of(attributes, "nextRecord", ""));
    } else if (depth == 1 && strcmp(name, "SearchStatus") == 0) {
        (void)fc_time_read(fc_xml_attribute_of(attributes, "timestamp", ""), &response->time_ms);
    }

    /* Records are children of the root for GetRecordById, and otherwise of SearchResults. */
    bool record = by_id ? depth == 1 : depth == 2 && reader->in_results;
    if (record)
        response->count++;
    return record && response->record;
}

static bool add_offered_schema(void *ctx, const struct fc_xml_node *value)
{
    struct fc_csw_response *response = ctx;
    response->offered |= 1U << fc_csw_schema_of(value->text);
    return true;
}

static enum fc_err on_element(void *ctx, const struct fc_xml_node *node)
{
    struct fc_csw_response *response = ((struct reader *)ctx)->response;
    if (response->kind == FC_CSW_IS_CAPABILITIES) {
        (void)fc_xml_each(
            node,
            "OperationsMetadata/Operation[name=GetRecords]/Parameter[name=outputSchema]/**/Value",
            add_offered_schema, response);
    } else if (response->kind == FC_CSW_IS_EXCEPTION) {
        /* The commas separate alternatives: the exception's text element, its own text, or its
         * code. */
        const char *text = fc_xml_text(node, "*/ExceptionText,*,*/@exceptionCode");
        fc_rdf_snprintf(response->problem, sizeof response->problem, "the server reports \"%.*s\"",
                        (int)strcspn(text, "\r\n"), text);
    } else {
        return response->record(response->ctx, node);
    }
    return FC_OK;
}

enum fc_err fc_csw_response_read(struct fc_span bytes, struct fc_csw_response *response,
                                 struct fc_rdf_diagnostics *diagnostics)
{
    struct reader reader = {.response = response};
    struct fc_xml_records records = {.ctx = &reader, .is_record = on_start_tag, .each = on_element};
    struct fc_rdf_diagnostics ignored = {};
    struct fc_error error = {};
    response->kind = fc_csw_response_kind(bytes);
    if (response->kind == FC_CSW_IS_OTHER) {
        fc_rdf_snprintf(response->problem, sizeof response->problem, "it is not a CSW response");
        return FC_OK;
    }
    enum fc_err err =
        fc_xml_records_read(bytes, &records, diagnostics ? diagnostics : &ignored, &error);
    fc_rdf_diagnostics_finish(&ignored);
    if (err == FC_E_FORMAT) {
        fc_rdf_snprintf(response->problem, sizeof response->problem, "line %u: %s", error.line,
                        error.text);
    } else if (response->kind == FC_CSW_IS_RECORDS && !response->has_results) {
        fc_rdf_snprintf(response->problem, sizeof response->problem, "it has no SearchResults");
    }
    return err == FC_E_FORMAT ? FC_OK : err;
}
