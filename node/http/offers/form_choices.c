/* The values that a form offers for a field. They are written as "choices". "closed" says whether
 * the user must pick one of them, and "list" names the built-in code list that they come from, if
 * any. */
#include "node/http/offers/internal.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>

#include "store/model/codes/codes.h"
#include "store/model/document/country.h"
#include "store/util/text/theme.h"

#define DCT     "http://purl.org/dc/terms/"
#define DCAT_AP "http://data.europa.eu/r5r/"
#define SKOS    "http://www.w3.org/2004/02/skos/core#"

/* A longer vocabulary is truncated, and the user may then also type an IRI. */
enum { CHOICES_LISTED = 2000 };

static bool is_in_language(const struct fc_rdf_term *term, const char *language)
{
    const struct fc_span wanted = fc_span_str(language);
    return fc_span_begins(term->language, wanted) &&
           (term->language.len == wanted.len || term->language.data[wanted.len] == '-');
}

/* Writes the "label" of a term of the vocabulary, if it has one. The reader's language is
 * preferred, then English, and then any other. */
static void label_json(struct fc_json *json, const struct fc_choice_source *source, fc_rdf_id id)
{
    const struct fc_rdf *graph = source->vocabulary;
    size_t count = 0;
    const struct fc_rdf_triple *triples =
        id == FC_RDF_NONE ? nullptr : fc_rdf_of(graph, id, &count);
    struct fc_rdf_term best = {};
    int best_rank = 0;
    for (size_t i = 0; i < count; i++) {
        if (!fc_rdf_is(graph, triples[i].p, SKOS "prefLabel") &&
            !fc_rdf_is(graph, triples[i].p, "http://www.w3.org/2000/01/rdf-schema#label")) {
            continue;
        }
        const struct fc_rdf_term label = fc_rdf_term(graph, triples[i].o);
        int rank = 1;
        if (is_in_language(&label, source->language))
            rank = 3;
        else if (is_in_language(&label, "en"))
            rank = 2;
        if (label.kind == FC_RDF_LITERAL && rank > best_rank) {
            best = label;
            best_rank = rank;
        }
    }
    if (best_rank > 0)
        fc_json_span(json, "label", best.text);
}

static void term_json(struct fc_json *json, const struct fc_choice_source *source,
                      const struct fc_rdf_term *term)
{
    if (term->kind == FC_RDF_BLANK)
        return;
    fc_json_object(json, nullptr);
    fc_json_span(json, "value", term->text);
    if (term->kind == FC_RDF_LITERAL)
        fc_json_bool(json, "literal", true);
    else if (source->vocabulary)
        label_json(json, source, fc_rdf_find(source->vocabulary, term));
    if (term->datatype.len > 0)
        fc_json_span(json, "datatype", term->datatype);
    if (term->language.len > 0)
        fc_json_span(json, "language", term->language);
    fc_json_end(json);
}

/* Lists the values of sh:in or sh:hasValue. Returns false if the field has neither. */
static bool enumerated_json(struct fc_json *json, const struct fc_choice_source *source,
                            const struct fc_shacl_field *field)
{
    if (!field->in && !field->has_value)
        return false;
    fc_json_array(json, "choices");
    if (field->in)
        for (size_t i = 0; i < field->in->value_count; i++)
            term_json(json, source, &field->in->values[i]);
    else
        term_json(json, source, &field->has_value->parameter);
    fc_json_end(json);
    fc_json_bool(json, "closed", field->in != nullptr);
    return true;
}

/* Lists the vocabulary's subjects that have this predicate and object. Returns false if there are
 * none. */
static bool subjects_json(struct fc_json *json, const struct fc_choice_source *source,
                          const char *predicate, const char *object)
{
    const struct fc_rdf *graph = source->vocabulary;
    if (!graph || !object)
        return false;
    const fc_rdf_id predicate_id = fc_rdf_find_iri(graph, predicate),
                    object_id = fc_rdf_find_iri(graph, object);
    size_t count = 0, found = 0;
    const struct fc_rdf_triple *triples = fc_rdf_all(graph, &count);
    for (size_t i = 0; i < count && object_id != FC_RDF_NONE && found <= CHOICES_LISTED; i++) {
        if (triples[i].p != predicate_id || triples[i].o != object_id)
            continue;
        const struct fc_rdf_term term = fc_rdf_term(graph, triples[i].s);
        if (found == 0)
            fc_json_array(json, "choices");
        found++;
        term_json(json, source, &term);
    }
    if (found > 0) {
        fc_json_end(json);
        fc_json_bool(json, "closed", found <= CHOICES_LISTED);
    }
    return found > 0;
}

/* Returns the SKOS concept scheme that the field's values must belong to, or NULL. Rules state it
 * as "sh:node [ sh:property [ sh:path skos:inScheme; sh:hasValue SCHEME ] ]". */
static const char *scheme_of(const struct fc_choice_source *source,
                             const struct fc_shacl_field *field)
{
    struct fc_shacl_field *inner = nullptr;
    size_t count = 0;
    const char *scheme = nullptr;
    if (!field->node || fc_shacl_shape_fields(source->shapes, field->node, &inner, &count) != FC_OK)
        return nullptr;
    for (size_t i = 0; i < count; i++)
        if (inner[i].has_value && strcmp(inner[i].predicate, SKOS "inScheme") == 0)
            scheme = (const char *)inner[i].has_value->parameter.text.data;
    free(inner);
    return scheme;
}

static void code_json(struct fc_json *json, const char *iri, const char *code, const char *label)
{
    fc_json_object(json, nullptr);
    fc_json_text(json, "value", iri);
    fc_json_text(json, "code", code);
    fc_json_text(json, "label", label);
    fc_json_end(json);
}

static void codes_json(struct fc_json *json, enum fc_code_list list)
{
    size_t position = 0;
    for (const struct fc_code *code = fc_code_next_with_iri(list, &position); code;
         code = fc_code_next_with_iri(list, &position))
        code_json(json, code->iri, code->code, code->name);
}

static void themes_json(struct fc_json *json)
{
    const char *code, *names;
    for (size_t i = 0; fc_theme_names(i, &code, &names); i++) {
        char upper[16] = "", iri[100];
        for (size_t k = 0; code[k] && k + 1 < sizeof upper; k++)
            upper[k] = (char)toupper((unsigned char)code[k]);
        (void)snprintf(iri, sizeof iri,
                       "http://publications.europa.eu/resource/authority/data-theme/%s", upper);
        code_json(json, iri, upper, fc_theme_english(fc_span_str(code)));
    }
}

/* Maps two-letter to three-letter country codes, so that the form can take a place by name. */
static void countries_json(struct fc_json *json)
{
    fc_json_object(json, "countries");
    for (char code[] = "AA"; code[0] <= 'Z'; code[0]++)
        for (code[1] = 'A'; code[1] <= 'Z'; code[1]++)
            if (fc_country_alpha3(code))
                fc_json_text(json, code, fc_country_alpha3(code));
    fc_json_end(json);
}

/* Lists the built-in code list for the field's property. Returns false if it has none. */
static bool code_list_json(struct fc_json *json, const struct fc_shacl_field *field)
{
    enum { THEMES = -1 };
    static const struct {
        const char *predicate, *name;
        int list; /* an enum fc_code_list, or THEMES */
    } lists[] = {
        {DCT "license", "license", FC_CODES_LICENSE},
        {"https://schema.org/license", "license", FC_CODES_LICENSE},
        {DCT "format", "format", FC_CODES_FORMAT},
        {DCT "language", "language", FC_CODES_LANGUAGE},
        {DCT "accrualPeriodicity", "frequency", FC_CODES_FREQUENCY},
        {DCT "accessRights", "access", FC_CODES_ACCESS},
        {DCAT_AP "applicableLegislation", "legislation", FC_CODES_LEGISLATION},
        {DCAT_AP "hvdCategory", "hvd", FC_CODES_HVD_CATEGORY},
        {"http://www.w3.org/ns/dcat#theme", "theme", THEMES},
    };
    for (size_t i = 0; i < sizeof lists / sizeof lists[0]; i++) {
        if (strcmp(field->predicate, lists[i].predicate) != 0)
            continue;
        fc_json_text(json, "list", lists[i].name);
        fc_json_array(json, "choices");
        if (lists[i].list == THEMES)
            themes_json(json);
        else
            codes_json(json, (enum fc_code_list)lists[i].list);
        fc_json_end(json);
        fc_json_bool(json, "closed", false);
        return true;
    }
    return false;
}

bool fc_form_choices_json(struct fc_json *json, const struct fc_choice_source *source,
                          const struct fc_shacl_field *field)
{
    if (enumerated_json(json, source, field))
        return true;
    /* All other sources of choices yield IRIs, so the field must accept those. */
    if (field->datatype || !(field->node_kinds & FC_SHACL_KIND_IRI))
        return false;
    if (strcmp(field->predicate, DCT "spatial") == 0)
        countries_json(json);
    /* Each of these calls writes choices only if it finds some, and the first that does ends the
     * search. */
    return subjects_json(json, source, SKOS "inScheme", scheme_of(source, field)) ||
           code_list_json(json, field) ||
           subjects_json(json, source, "http://www.w3.org/1999/02/22-rdf-syntax-ns#type",
                         field->class_iri);
}
