#include "node/formats/convert/datacite_values.h"

#include "store/rdf/graph/names.h"
#include "store/util/ascii.h"
#include "store/util/text/value_name.h"

bool fc_oai_is_dataset_type(const char *type)
{
    /* The identifiers are COAR's resource type "dataset" and its narrower types. */
    static const char *const marks[] = {
        "dataset",   "data set",  "research data", "researchdata", "forschungsdaten",
        "c_ddb1",    "c_cb28",    "ACF7-8YT9",     "FXF3-D3G7",    "AM6W-6QAW",
        "63NG-B465", "A8F1-NPV9", "2H0M-X761",     "H41Y-FW7B",    "DD58-GFSX",
        "FF4C-28RK", "CQMR-7K63", "W2XT-7017",     "NHD0-W6SY"};
    for (size_t i = 0; i < sizeof marks / sizeof marks[0]; i++)
        if (strcasestr(type, marks[i]))
            return true;
    const char *kind = fc_kind_named(fc_span_str(type));
    return kind && strcmp(kind, "dataset") == 0;
}

const char *fc_oai_date_property(const char **date)
{
    static const char *const qualifiers[][2] = {
        {"info:eu-repo/date/embargoEnd/", FC_DCT "available"},
        {"info:eu-repo/date/publication/", FC_DCT "issued"},
        {"Available:", FC_DCT "available"},
        {"Created:", FC_DCT "created"},
        {"Issued:", FC_DCT "issued"},
        {"Updated:", FC_DCT "modified"},
    };
    for (size_t i = 0; i < sizeof qualifiers / sizeof qualifiers[0]; i++) {
        if (fc_ascii_begins(fc_span_str(*date), qualifiers[i][0])) {
            *date += strlen(qualifiers[i][0]);
            *date += strspn(*date, " ");
            return qualifiers[i][1];
        }
    }
    return fc_ascii_digit((uint8_t)**date) ? NULL : FC_DCT "date";
}

bool fc_oai_is_license_url(const char *url)
{
    return fc_code_find(FC_CODES_LICENSE, fc_span_str(url)) || strcasestr(url, "licen") ||
           strcasestr(url, "lizenz");
}

const struct fc_code *fc_oai_license_in(const char *text)
{
    const struct fc_code *code = fc_code_find(FC_CODES_LICENSE, fc_span_str(text));
    for (const char *at = text; !code && (at = strstr(at, "http"));) {
        size_t len = strcspn(at, " \t\r\n\"'<>)");
        code = fc_code_find(FC_CODES_LICENSE, fc_span(at, len));
        at += len;
    }
    return code;
}
