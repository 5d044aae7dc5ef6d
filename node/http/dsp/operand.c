#include "node/http/dsp/operand.h"

#include <string.h>

#include "node/formats/dsp/vocabulary.h"
#include "store/model/document/text.h"
#include "store/rdf/graph/names.h"
#include "store/util/append.h"

#define DSPACE "https://w3id.org/dspace/2025/1/"

/* When the document is checked as well as the index: never, for full IRIs only, or always (where
 * connectors expect it). */
enum said { NEVER, IN_FULL, ALWAYS };
static const struct {
    const char *ns, *word;
    enum fc_dsp_field field;
    enum said said;
} fields[] = {
    {FC_EDC, "id", FC_DSP_ID, NEVER},
    {FC_DCT, "identifier", FC_DSP_ID, IN_FULL},
    {FC_EDC, "name", FC_DSP_NAME, IN_FULL},
    {FC_DCT, "title", FC_DSP_NAME, IN_FULL},
    {FC_EDC, "description", FC_DSP_DESCRIPTION, IN_FULL},
    {FC_DCT, "description", FC_DSP_DESCRIPTION, IN_FULL},
    {FC_EDC, "keyword", FC_DSP_KEYWORD, IN_FULL},
    {FC_DCAT, "keyword", FC_DSP_KEYWORD, IN_FULL},
    {FC_EDC, "theme", FC_DSP_THEME, IN_FULL},
    {FC_DCAT, "theme", FC_DSP_THEME, IN_FULL},
    {FC_EDC, "provider", FC_DSP_PROVIDER, IN_FULL},
    {FC_DCT, "publisher", FC_DSP_PROVIDER, IN_FULL},
    {FC_EDC, "participantId", FC_DSP_PARTICIPANT, IN_FULL},
    {DSPACE, "participantId", FC_DSP_PARTICIPANT, IN_FULL},
    {FC_EDC, "kind", FC_DSP_KIND, IN_FULL},
    {FC_DCT, "type", FC_DSP_TYPE, ALWAYS},
    {FC_EDC, "contenttype", FC_DSP_CONTENT_TYPE, ALWAYS},
    {FC_DCAT, "mediaType", FC_DSP_CONTENT_TYPE, ALWAYS},
    {FC_EDC, "country", FC_DSP_COUNTRY, IN_FULL},
    {FC_EDC, "license", FC_DSP_LICENSE, IN_FULL},
    {FC_DCT, "license", FC_DSP_LICENSE, IN_FULL},
    {FC_EDC, "language", FC_DSP_LANGUAGE, IN_FULL},
    {FC_DCT, "language", FC_DSP_LANGUAGE, IN_FULL},
    {FC_EDC, "endpointURL", FC_DSP_ENDPOINT, IN_FULL},
    {FC_DCAT, "endpointURL", FC_DSP_ENDPOINT, IN_FULL},
    {FC_EDC, "issuer", FC_DSP_ISSUER, IN_FULL},
    {FC_EDC, "validUntil", FC_DSP_VALID_UNTIL, IN_FULL},
};

/* Whether the field's values are nodes with an identifier. */
static bool has_things(enum fc_dsp_field field)
{
    return field == FC_DSP_TYPE || field == FC_DSP_THEME || field == FC_DSP_PROVIDER ||
           field == FC_DSP_LICENSE;
}

/* -- steps ------------------------------------------------------------------------------------- */

/* A step is quoted, and may then contain dots, or runs up to the next quoted step, because IRIs
 * contain dots too. False: the quote is unterminated or the step is empty. */
static bool next_step(const char **at, struct fc_span *step)
{
    bool quoted = **at == '\'';
    const char *text = *at + quoted, *end = strstr(text, quoted ? "'" : ".'");
    if (!end && quoted)
        return false;
    *step = fc_span(text, end ? (size_t)(end - text) : strlen(text));
    *at = text + step->len + quoted;
    bool more = **at == '.' && (*at)[1];
    *at += more;
    return step->len > 0 && (more || **at == 0);
}

static bool is_keyword(struct fc_span step)
{
    return fc_span_eq(step, fc_span_str("@id")) || fc_span_eq(step, fc_span_str("@type")) ||
           fc_span_eq(step, fc_span_str("@value"));
}

/* Appends a property's full IRI. False: the name is not an IRI and has no known prefix. */
static bool add_property(struct fc_span name, struct fc_buf *way)
{
    const uint8_t *colon = memchr(name.data, ':', name.len);
    size_t len = colon ? (size_t)(colon - name.data) : 0, start = way->len;
    const char *ns = colon ? NULL : FC_EDC;
    if (len > 0 && !fc_span_begins(fc_span(colon, name.len - len), fc_span_str("://")))
        ns = fc_dsp_vocabulary_prefix((const char *)name.data, len);
    fc_buf_put(way, fc_span_str(ns ? ns : ""));
    fc_buf_put(way, ns && colon ? fc_span(colon + 1, name.len - len - 1) : name);
    fc_buf_append(way, "", 1);
    const char *full = way->failed ? "" : (const char *)way->data + start;
    bool is_iri = way->failed || (fc_iri_ok(full) && fc_dsp_vocabulary_is_iri(full));
    way->len -= !way->failed;
    return is_iri;
}

/* -- fields ------------------------------------------------------------------------------------ */

/* Finds the index field for a one-step path, and removes the step if the document need not be
 * checked. False: the name is unknown. */
static bool find_field(bool in_full, bool of_things, enum fc_dsp_field *field, struct fc_buf *way)
{
    for (size_t i = 0; i < sizeof fields / sizeof fields[0]; i++) {
        struct fc_span ns = fc_span_str(fields[i].ns), word = fc_span_str(fields[i].word);
        struct fc_span full = fc_buf_span(way);
        if (full.len != ns.len + word.len || !fc_span_begins(full, ns) ||
            !fc_span_eq(fc_span(full.data + ns.len, word.len), word)) {
            continue;
        }
        *field = !of_things || has_things(fields[i].field) ? fields[i].field : FC_DSP_NO_FIELD;
        if (*field && (fields[i].said == NEVER || (fields[i].said == IN_FULL && !in_full)))
            fc_buf_clear(way);
        return true;
    }
    return in_full;
}

const char *fc_dsp_operand_read(const char *text, enum fc_dsp_field *field, struct fc_buf *way)
{
    static const char own[] = "properties.'"; /* EDC's name for an asset's properties */
    static const char unknown[] = "is unknown: use the full IRI of the property";
    struct fc_span steps[FC_DSP_WAY_MAX];
    size_t count = 0;
    const char *at = text + (strncmp(text, own, sizeof own - 1) == 0 ? sizeof own - 2 : 0);
    *field = FC_DSP_NO_FIELD;
    do {
        if (count == FC_DSP_WAY_MAX || (count > 0 && is_keyword(steps[count - 1])) ||
            !next_step(&at, &steps[count++])) {
            return "is malformed: use 'PROPERTY' or 'PROPERTY'.'PROPERTY'.'@id', with at most 4 "
                   "steps";
        }
    } while (*at);
    size_t properties = count - is_keyword(steps[count - 1]);
    for (size_t i = 0; i < properties; i++) {
        fc_buf_put(way, fc_span_str(i ? "\n" : ""));
        bool in_full = memchr(steps[i].data, ':', steps[i].len);
        if (!add_property(steps[i], way) || (properties > 1 && !in_full))
            return unknown;
    }
    if (properties == 0 && fc_span_eq(steps[0], fc_span_str("@id"))) {
        *field = FC_DSP_ID;
        return NULL;
    }
    bool in_full = properties > 0 && memchr(steps[0].data, ':', steps[0].len);
    if (properties == 1 && !find_field(in_full, count > 1, field, way))
        return unknown;
    if (properties < count && (properties == 0 || way->len > 0)) {
        fc_buf_put(way, fc_span_str(properties ? "\n" : ""));
        fc_buf_put(way, steps[count - 1]);
    }
    return NULL;
}
