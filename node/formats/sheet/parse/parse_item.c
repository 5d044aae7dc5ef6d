/* Converts one item of a cell to an RDF value, according to the type of its field. An item is one
 * element of a list, or the whole text if the field is not a list. `field->property.range` is the
 * class that a new node gets, and `model->subject` is the offer. */

#include "node/formats/sheet/service.h"
#include "node/formats/sheet/translation.h"
#include "node/formats/sheet/urls.h"
#include "store/model/document/text.h"
#include "store/rdf/graph/names.h"

#define PREFERRED_LABEL "http://www.w3.org/2004/02/skos/core#prefLabel"
#define LABEL           "http://www.w3.org/2000/01/rdf-schema#label"

/* Reads a URL or an email address, from the cell's hyperlink if the text is only a caption. Returns
 * NULL after reporting an error. */
static const char *read_address(struct fc_sheet_reading *reading, const struct fc_sheet_cell *cell,
                                const char *item, bool is_email)
{
    const char *(*convert)(struct fc_sheet_model *, const char *) =
        is_email ? fc_sheet_parse_email : fc_sheet_parse_url;
    const char *iri = convert(&reading->model, item);
    if (!iri && cell->link[0])
        iri = convert(&reading->model, cell->link);
    if (!iri)
        fc_sheet_report(reading, cell, is_email ? "invalid_email" : "invalid_url", false,
                        "\"%.80s\" is not %s", item,
                        is_email ? "an email address: write it like data@example.org"
                                 : "a URL: write it in full, like https://example.org/data");
    return iri;
}

/* Makes the node for an agent, a place, a theme or a code. Its IRI comes from the field's list,
 * from the item if that is a URL, or from the cell's hyperlink. For example:
 * - the theme "Health" gets the listed IRI, a class and the English name as its label;
 * - the licence "CC0" gets the listed IRI and a class;
 * - the publisher "https://example.org" gets only that IRI;
 * - the publisher "Acme" gets a class and a name, and is a blank node unless the cell has a
 *   hyperlink. */
static struct fc_sheet_node *read_named_node(struct fc_sheet_reading *reading,
                                             const struct fc_sheet_field *field,
                                             const struct fc_sheet_cell *cell, const char *item)
{
    struct fc_sheet_model *model = &reading->model;
    /* If the item is in the field's list of codes or themes, `listed_name` gets its English
     * name. */
    const char *listed_name = nullptr, *iri = fc_sheet_listed_iri(model, field, item, &listed_name);
    if (!iri && !strchr(item, ' '))
        iri = fc_sheet_parse_url(model, item);
    bool item_gave_iri = iri != nullptr; /* through the list or as a URL */
    /* The cell's hyperlink counts only if this is the cell's only item. */
    if (!iri && cell->link[0] && strcmp(item, cell->text) == 0)
        iri = fc_sheet_parse_url(model, cell->link);
    /* Only fields whose values should come from a list have examples. */
    if (!iri && !listed_name && field->examples)
        fc_sheet_report(reading, cell, "unknown_value", true,
                        "\"%.80s\" is not in the list for this column and is kept as text: use a "
                        "value such as %s, or a URL",
                        item, field->examples);

    /* DCAT-AP's shapes require every agent and every concept (skos:Concept, such as a theme) to
     * have a name. If we know only the IRI of one, we link to it without stating its class, so that
     * the rule does not apply. A link to the offer itself gets no class either, because that would
     * become a class of the offer. */
    bool is_agent = field->type == FC_VALUE_AGENT;
    bool is_concept =
        field->property.range && strcmp(fc_iri_local(field->property.range), "Concept") == 0;
    bool is_bare_link = (iri && strcmp(iri, model->subject->iri) == 0) ||
                        (item_gave_iri && !listed_name && (is_agent || is_concept));
    struct fc_sheet_node *node =
        fc_sheet_node(model, iri, is_bare_link ? nullptr : field->property.range);

    /* A node whose IRI came from the item needs no label, unless it is a concept. All other nodes
     * are labelled with the listed name, or else with the item's text. */
    if (is_bare_link || (item_gave_iri && !is_concept))
        return node;

    const char *predicate = LABEL;
    if (is_agent)
        predicate = FC_FOAF "name";
    else if (is_concept || field->type == FC_VALUE_PLACE)
        predicate = PREFERRED_LABEL;
    fc_sheet_add_statement(
        model, node, predicate,
        fc_sheet_literal(listed_name ? listed_name : item, "", listed_name ? "en" : ""));
    return node;
}

bool fc_sheet_parse_item(struct fc_sheet_reading *reading, enum fc_sheet_field_id id,
                         const struct fc_sheet_cell *cell, const char *item,
                         struct fc_sheet_statement *value)
{
    struct fc_sheet_model *model = &reading->model;
    const struct fc_sheet_field *field = &fc_sheet_fields[id];
    const char *text = item, *datatype = "";
    char currency[4];
    if (field->type >= FC_VALUE_AGENT) { /* the types that are nodes with a name */
        *value = fc_sheet_link_to(read_named_node(reading, field, cell, item));
        return true;
    }
    if (field->type == FC_VALUE_URL || field->type == FC_VALUE_EMAIL) {
        text = read_address(reading, cell, item, field->type == FC_VALUE_EMAIL);
        /* A URL that is the offer's own IRI gets no class, which would become a class of the
         * offer. */
        bool typed = text && strcmp(text, model->subject->iri) != 0;
        *value =
            fc_sheet_link_to(fc_sheet_node(model, text, typed ? field->property.range : nullptr));
        return text != nullptr;
    }
    if (field->type == FC_VALUE_OFFER) {
        *value = fc_sheet_link_to(fc_sheet_node(model, fc_sheet_key_of_id(reading, item), nullptr));
        return true;
    }
    if (field->type == FC_VALUE_DATE) {
        text = fc_sheet_parse_date_or_number(reading, cell, id, cell->text);
        datatype = text ? fc_local_date_type(text) : "";
    } else if (field->type == FC_VALUE_BYTES) {
        text = fc_sheet_parse_date_or_number(reading, cell, id, cell->text);
        datatype = FC_XSD "nonNegativeInteger";
    } else if (field->type == FC_VALUE_CURRENCY &&
               fc_local_parse_currency(fc_span_str(item), currency)) {
        text = fc_sheet_copy_text(model, fc_span_str(currency));
    } else if (field->type == FC_VALUE_CURRENCY) {
        fc_sheet_report(reading, cell, "unknown_value", false,
                        "\"%.40s\" is not a currency: write its code, such as EUR", item);
        return false;
    }
    *value = fc_sheet_literal(text, datatype, "");
    return text != nullptr;
}
