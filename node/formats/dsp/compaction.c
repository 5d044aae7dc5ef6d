#include "node/formats/dsp/compaction.h"

#include <string.h>

#include "node/formats/dsp/vocabulary.h"
#include "store/model/document/text.h"
#include "store/rdf/graph/iri.h"
#include "store/rdf/graph/names.h"
#include "store/rdf/graph/strict.h"
#include "store/rdf/write/write.h"

/* Terms of https://w3id.org/dspace/2025/1/odrl-profile.jsonld, each surrounded by spaces. */
static const char odrl_terms[] =
    " Action Agreement Assertion Asset Constraint Duty LeftOperand Offer Operator Permission Policy"
    " Prohibition RightOperand Rule Set action and andSequence assignee assigner constraint duty eq"
    " gt gteq hasPart hasPolicy isA isAllOf isAnyOf isNoneOf isPartOf leftOperand lt lteq neq"
    " obligation operator or permission profile prohibit prohibition rightOperand target use xone ";

/* The other terms that https://w3id.org/dspace/2025/1/context.jsonld defines in a dataset. */
static const char other_terms[] =
    " ACCEPTED AGREED COMPLETED Catalog CatalogError CatalogRequestMessage CatalogService"
    " ContractAgreementMessage ContractAgreementVerificationMessage ContractNegotiation"
    " ContractNegotiationError ContractNegotiationEventMessage "
    "ContractNegotiationTerminationMessage"
    " ContractOfferMessage ContractRequestMessage DataAddress DataService Dataset"
    " DatasetRequestMessage Distribution EndpointProperty FINALIZED OFFERED REQUESTED STARTED"
    " SUSPENDED TERMINATED TransferCompletionMessage TransferError TransferProcess"
    " TransferRequestMessage TransferStartMessage TransferSuspensionMessage"
    " TransferTerminationMessage VERIFIED VersionsError accessService distribution format ";

/* The prefixes that the protocol's context or a connector defines. A connector expands any string
 * that starts with one of them and a colon, such as "edc:id". */
static const char prefixes[] = " cx-policy dcat dct dspace edc odrl tx tx-auth xsd ";

/* Shortens an ODRL IRI to the protocol's term for it, such as "use". Returns any other IRI
 * unchanged. */
const char *fc_dsp_form_word(const char *iri)
{
    size_t len = sizeof FC_ODRL - 1;
    if (strncmp(iri, FC_ODRL, len) != 0)
        return iri;
    const char *local = iri + len;
    return fc_dsp_vocabulary_contains(odrl_terms, local, strlen(local)) ? local : iri;
}

/* Shortens a property's IRI to "dct:NAME" or "dcat:NAME" where possible. Returns NULL if memory ran
 * out. */
const char *fc_dsp_form_name(struct fc_dsp_scratch *scratch, const char *iri)
{
    static const struct {
        const char *prefix, *ns;
    } short_names[] = {{"dct:", FC_DCT}, {"dcat:", FC_DCAT}};
    for (size_t i = 0; i < sizeof short_names / sizeof short_names[0]; i++) {
        size_t len = strlen(short_names[i].ns);
        /* A local part that starts with a slash or contains "#" keeps the full IRI. */
        if (strncmp(iri, short_names[i].ns, len) == 0 && iri[len] != '/' && !strchr(iri + len, '#'))
            return fc_dsp_scratch_join(scratch, short_names[i].prefix, iri + len);
    }
    return iri;
}

/* Whether a connector would read `id` as it is written. It would not for an empty string, a keyword
 * ("@..."), a blank node's label ("_:..."), or a name with one of the `prefixes`. */
bool fc_dsp_form_id_ok(const char *id)
{
    return id[0] && id[0] != '@' && strncmp(id, "_:", 2) != 0 &&
           !fc_dsp_vocabulary_contains(prefixes, id, strcspn(id, ":"));
}

/* Whether `text` is reserved, so that it cannot be written as a free name such as a format. The
 * four tests find, in order:
 * - a keyword, a blank node's label or a name with a known prefix;
 * - any other text with a colon that is not a real IRI, and so looks like a prefixed name;
 * - one of ODRL's terms;
 * - one of the protocol's other terms. */
bool fc_dsp_form_is_taken(const char *text)
{
    return !fc_dsp_form_id_ok(text) || (strchr(text, ':') && !fc_dsp_vocabulary_is_iri(text)) ||
           fc_dsp_vocabulary_contains(odrl_terms, text, strlen(text)) ||
           fc_dsp_vocabulary_contains(other_terms, text, strlen(text));
}

/* Whether a literal's datatype is safe to write. Connectors parse it with java.net.URI, and reject
 * the whole page if that fails. So the datatype must need no repair for a strict parser, be a valid
 * IRI, not be an unexpanded name such as "xsd:date", and have no square bracket. */
static bool is_datatype(const char *type)
{
    /* fc_rdf_term_strict repairs a term, and returns whether it had to. Only that answer is wanted,
     * so the datatype is put on a dummy literal. */
    struct fc_rdf_term literal = {.kind = FC_RDF_LITERAL, .datatype = fc_span_str(type)};
    struct fc_buf buffer = {};
    const bool repaired = fc_rdf_term_strict(&literal, &buffer);
    fc_buf_finish(&buffer);
    return !repaired && fc_iri_ok(type) && fc_dsp_vocabulary_is_iri(type) && !strchr(type, '[');
}

static bool is_language(const char *tag)
{
    enum { TAG_CHARS_MAX = 35 };
    size_t len = strspn(tag, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-");
    return len > 0 && len <= TAG_CHARS_MAX && tag[len] == 0;
}

static const char *find_problem(struct fc_dsp_scratch *scratch, const struct fc_dsp_value *value);

static const char *find_problem_in_list(struct fc_dsp_scratch *scratch,
                                        const struct fc_dsp_value *values)
{
    const char *problem = nullptr;
    for (; values && !problem; values = values->next)
        problem = find_problem(scratch, values);
    return problem;
}

/* Returns a message about the first thing in `value`, at any depth, that cannot be written. Returns
 * NULL if there is none. */
static const char *find_problem(struct fc_dsp_scratch *scratch, const struct fc_dsp_value *value)
{
    /* `unknown` is the framer's message about a part of the value that it did not understand. */
    if (value->unknown)
        return value->unknown;
    /* A type that starts with "@" is the keyword "@json", not an IRI. */
    if (value->type && value->type[0] != '@' && !is_datatype(value->type)) {
        return FC_DSP_SAY(scratch, "a value has the type \"", value->type,
                          "\", which is not an IRI");
    }
    if (value->language && !is_language(value->language))
        return "a literal has an invalid language tag";
    if (value->id && !fc_dsp_form_id_ok(value->id)) {
        return FC_DSP_SAY(scratch, "\"", value->id,
                          "\" begins with a prefix that the document does not define");
    }

    const char *problem = find_problem_in_list(scratch, value->items);
    for (const struct fc_dsp_property *property = value->properties; property && !problem;
         property = property->next) {
        const char *name = property->name;
        if (!name || !fc_iri_ok(name) || !fc_dsp_vocabulary_is_iri(name))
            problem = FC_DSP_SAY(scratch, "\"", name ? name : property->local,
                                 "\" is not a valid property IRI");
        else
            problem = find_problem_in_list(scratch, property->values);
    }
    return problem;
}

/* Checks a value before it is written. Returns the reason why it cannot be, or NULL. */
const char *fc_dsp_form_fault(struct fc_dsp_scratch *scratch, const struct fc_dsp_value *value)
{
    enum { LEVELS_MAX = 16 }; /* the limit of store/util/json/json.h */
    if (!value->unknown && fc_dsp_nesting_depth(value) > LEVELS_MAX)
        return "it is nested too deeply to be written (the limit is 16 levels)";
    return find_problem(scratch, value);
}

/* A literal has either a string in `text`, or finished JSON in `raw`, which fc_json_made inserts
 * verbatim. */
static void write_literal(struct fc_json *json, const struct fc_dsp_value *value)
{
    if (value->text)
        fc_json_text(json, "@value", value->text);
    else
        fc_json_made(json, "@value", fc_span_str(value->raw));
    if (value->type)
        fc_json_text(json, "@type", value->type);
    else if (value->language)
        fc_rdf_json_language(json, value->language);
}

static void write_node(struct fc_json *json, const struct fc_dsp_value *node)
{
    bool has_types = false;
    if (node->id)
        fc_rdf_json_iri(json, "@id", node->id);
    for (const struct fc_dsp_value *type = node->types; type; type = type->next) {
        if (type->id && fc_dsp_vocabulary_is_iri(type->id)) {
            if (!has_types) {
                fc_json_array(json, "@type");
                has_types = true;
            }
            fc_rdf_json_iri(json, nullptr, type->id);
        }
    }
    if (has_types)
        fc_json_end(json);
    for (const struct fc_dsp_property *property = node->properties; property;
         property = property->next)
        fc_dsp_form_write(json, property->name, property->values, false);
}

/* Writes one value as a JSON-LD object: {"@value": ...}, {"@list": [...]} or a node. */
void fc_dsp_form_object(struct fc_json *json, const char *key, const struct fc_dsp_value *value)
{
    fc_json_object(json, key);
    switch (value->kind) {
    case FC_DSP_LITERAL:
        write_literal(json, value);
        break;
    case FC_DSP_NODE:
        write_node(json, value);
        break;
    case FC_DSP_LIST:
        fc_dsp_form_write(json, "@list", value->items, true);
        break;
    }
    fc_json_end(json);
}

/* Writes a literal without type and language as a bare JSON value, and any other value as an
 * object. */
static void write_one(struct fc_json *json, const char *key, const struct fc_dsp_value *value)
{
    bool bare = value->kind == FC_DSP_LITERAL && !value->type && !value->language;
    if (bare && value->text)
        fc_json_text(json, key, value->text);
    else if (bare)
        fc_json_made(json, key, fc_span_str(value->raw));
    else
        fc_dsp_form_object(json, key, value);
}

/* Writes the member `key` with a linked list of values. A single value gets no array unless
 * `as_array` is set. */
void fc_dsp_form_write(struct fc_json *json, const char *key, const struct fc_dsp_value *values,
                       bool as_array)
{
    struct fc_buf buffer = {};
    /* Percent-encode the characters that a strict parser would refuse in an IRI. */
    key = (const char *)fc_iri_strict(fc_span_str(key), &buffer).data;
    if (fc_dsp_only(values) && !as_array) {
        write_one(json, key, values);
    } else {
        fc_json_array(json, key);
        for (; values; values = values->next)
            write_one(json, nullptr, values);
        fc_json_end(json);
    }
    fc_buf_finish(&buffer);
}
