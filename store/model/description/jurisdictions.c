/* The countries whose law an offer is under: through its provider's seat, headquarters and parents,
 * its subcontractors, its transfers of data and its contracts. */
#include <stdlib.h>
#include <strings.h>

#include "store/model/description/describer.h"
#include "store/model/document/country.h"

enum { CHAIN_HOPS_MAX = 6 }; /* of parents' parents and subcontractors' subcontractors */

struct survey {
    struct fc_describer *d;
    struct fc_desc_list list;
    uint8_t none;
};

static void add(struct survey *survey, struct fc_desc_jurisdiction one)
{
    fc_desc_append(survey->d, &survey->list, &one, sizeof one);
}

/* "none", or the empty list. */
static bool is_none(const struct fc_desc_object *object)
{
    const char *text = object->node ? fc_desc_id(object->node) : object->text;
    return text &&
           (strcasecmp(text, "none") == 0 || fc_span_ends(fc_span_str(text), "rdf-syntax-ns#nil"));
}

static const char *country_of(struct fc_describer *d, struct fc_desc_object *object)
{
    const char *text = object->node ? NULL : object->text;
    const char *code = text ? fc_country_of_site(fc_span_str(text)) : NULL;
    if (code || (text && fc_country_named(fc_span_str(text)))) { /* "Europe" stays unknown */
        object->taken = code != NULL;
        return code;
    }
    return fc_desc_country_of(d, object);
}

/* Adds `one` with each country that the properties give. Returns whether the node has any. */
static bool add_countries(struct survey *survey, const struct fc_desc_node *node,
                          const enum fc_property *properties, struct fc_desc_jurisdiction one)
{
    bool stated = false;
    for (; *properties; properties++) {
        struct fc_desc_objects objects = fc_desc_all(survey->d, node, *properties);
        for (uint32_t i = 0; i < objects.count; i++) {
            stated = true;
            if (is_none(&objects.items[i]) && !one.party) {
                survey->none |= 1U << one.role;
                objects.items[i].taken = true;
            } else {
                one.country = country_of(survey->d, &objects.items[i]);
                add(survey, one);
            }
        }
    }
    return stated;
}

static const char *name_of(struct fc_describer *d, struct fc_desc_object *link,
                           const struct fc_desc_node *node)
{
    const struct fc_desc_texts names = fc_desc_names(d, node);
    if (names.count > 0)
        return names.items[0].text;
    return node ? fc_desc_id(node) : fc_desc_scalar(d, link);
}

/* Adds the parties that `property` leads to, and those behind them. */
/* NOLINTNEXTLINE(misc-no-recursion): bounded by the hops */
static void add_parties(struct survey *survey, const struct fc_desc_node *from,
                        enum fc_property property, enum fc_jurisdiction_role role, unsigned hops)
{
    struct fc_describer *d = survey->d;
    struct fc_desc_objects links = fc_desc_all(d, from, property);
    for (uint32_t i = 0; i < links.count; i++) {
        struct fc_desc_node *node = fc_desc_node_of(d, &links.items[i]);
        if (is_none(&links.items[i])) {
            survey->none |= 1U << role;
            links.items[i].taken = true;
            continue;
        }
        if (node && node->visit == d->visit)
            continue;
        const struct fc_desc_jurisdiction one = {.role = role,
                                                 .party = name_of(d, &links.items[i], node)};
        if (!node || hops == 0) {
            add(survey, one);
            continue;
        }
        node->visit = d->visit;
        const bool located = add_countries(
            survey, node,
            FC_PROPS(FC_PROP_JURISDICTION, FC_PROP_ADDRESS, FC_PROP_HEADQUARTERS, FC_PROP_COUNTRY),
            one);
        const bool delegates =
            role == FC_JURISDICTION_TRANSFER && fc_desc_has(node, FC_PROP_SUBCONTRACTOR);
        if (!located && !delegates)
            add(survey, one);
        add_parties(survey, node, FC_PROP_PARENT, role, hops - 1);
        add_parties(survey, node, FC_PROP_SUBCONTRACTOR, role, hops - 1);
    }
}

static void add_chain(struct survey *survey, const struct fc_desc_node *from,
                      enum fc_property property, enum fc_jurisdiction_role role)
{
    survey->d->visit++;
    add_parties(survey, from, property, role, CHAIN_HOPS_MAX);
}

static void add_provider(struct survey *survey, const struct fc_desc_node *node)
{
    const struct fc_desc_jurisdiction seat = {.role = FC_JURISDICTION_SEAT};
    const struct fc_desc_jurisdiction headquarters = {.role = FC_JURISDICTION_HEADQUARTERS};
    if (!add_countries(survey, node, FC_PROPS(FC_PROP_ADDRESS), seat) &&
        !add_countries(survey, node, FC_PROPS(FC_PROP_COUNTRY), seat))
        add(survey, seat);
    if (!add_countries(survey, node, FC_PROPS(FC_PROP_HEADQUARTERS), headquarters))
        add(survey, headquarters);
    add_chain(survey, node, FC_PROP_PARENT, FC_JURISDICTION_PARENT);
    if (node != survey->d->main)
        add_chain(survey, node, FC_PROP_SUBCONTRACTOR, FC_JURISDICTION_SUBCONTRACTOR);
}

static bool has_control_facts(const struct fc_desc_node *node)
{
    return fc_desc_has(node, FC_PROP_HEADQUARTERS) || fc_desc_has(node, FC_PROP_PARENT);
}

static const struct fc_desc_node *provider_node(const struct fc_describer *d, uint32_t index)
{
    const struct fc_stmt_node *source = d->about->providers.items[index].node;
    return source ? &d->nodes[source->number] : NULL;
}

static void add_providers(struct survey *survey)
{
    const struct fc_describer *d = survey->d;
    const bool is_participant = d->class == FC_CLASS_PARTICIPANT;
    if (is_participant || has_control_facts(d->main))
        add_provider(survey, d->main);
    for (uint32_t i = 0; !is_participant && i < d->about->providers.count; i++) {
        const struct fc_desc_node *node = provider_node(d, i);
        if (node || !has_control_facts(d->main))
            add_provider(survey, node);
    }
}

static void add_governing_law(struct survey *survey)
{
    struct fc_describer *d = survey->d;
    const struct fc_desc_jurisdiction law = {.role = FC_JURISDICTION_LAW};
    add_countries(survey, d->main, FC_PROPS(FC_PROP_JURISDICTION), law);
    for (const enum fc_property *p = FC_PROPS(FC_PROP_LEGAL_DOCUMENT, FC_PROP_TERMS); *p; p++) {
        struct fc_desc_objects documents = fc_desc_all(d, d->main, *p);
        for (uint32_t i = 0; i < documents.count; i++)
            add_countries(survey, fc_desc_node_of(d, &documents.items[i]),
                          FC_PROPS(FC_PROP_JURISDICTION), law);
    }
}

/* A dataset whose publisher merely has an address says nothing about foreign law. */
static bool is_relevant(const struct fc_describer *d)
{
    if (strcmp(d->about->kind, "service") == 0 || d->class == FC_CLASS_PARTICIPANT)
        return true;
    for (uint32_t i = 0; i < d->about->providers.count; i++)
        if (has_control_facts(provider_node(d, i)))
            return true;
    return fc_desc_has(d->main, FC_PROP_SUBCONTRACTOR) || fc_desc_has(d->main, FC_PROP_TRANSFER);
}

static int compare_jurisdictions(const void *a, const void *b)
{
    const struct fc_desc_jurisdiction *left = a, *right = b;
    if (left->role != right->role)
        return (int)left->role - (int)right->role;
    const int order = fc_desc_compare(left->country, right->country);
    return order != 0 ? order : fc_desc_compare(left->party, right->party);
}

/* A seat or headquarters of which no country is known is not stated at all. */
static struct fc_desc_jurisdictions conclude(struct survey *survey)
{
    const unsigned required = (1U << FC_JURISDICTION_SEAT) | (1U << FC_JURISDICTION_HEADQUARTERS);
    struct fc_desc_jurisdiction *items = survey->list.items;
    unsigned known = 0, stated = 0;
    uint32_t count = 0;
    bool complete = survey->d->budget > 0 && !survey->d->about->law_unresolved;
    for (uint32_t i = 0; i < survey->list.count; i++)
        known |= items[i].country ? 1U << items[i].role : 0;
    for (uint32_t i = 0; i < survey->list.count; i++) {
        const unsigned role = 1U << items[i].role;
        if ((role & required) && !(role & known))
            continue;
        stated |= role;
        complete = complete && items[i].country;
        items[count++] = items[i];
    }
    const unsigned none = survey->none & ~stated & ~required;
    const unsigned all = (1U << FC_JURISDICTION_ROLES) - 1;
    const bool is_offer = fc_document_is_offer(fc_span_str(survey->d->about->kind));
    return (struct fc_desc_jurisdictions){.items = items,
                                          .count = count,
                                          .none = (uint8_t)none,
                                          .unstated =
                                              (uint8_t)(is_offer ? all & ~stated & ~none : 0),
                                          .complete = complete && (stated & required) == required};
}

void fc_describe_jurisdictions(struct fc_describer *d)
{
    struct survey survey = {.d = d};
    if (!is_relevant(d))
        return;
    add_providers(&survey);
    add_chain(&survey, d->main, FC_PROP_SUBCONTRACTOR, FC_JURISDICTION_SUBCONTRACTOR);
    add_chain(&survey, d->main, FC_PROP_TRANSFER, FC_JURISDICTION_TRANSFER);
    add_governing_law(&survey);
    if (survey.list.count > 1)
        qsort(survey.list.items, survey.list.count, sizeof(struct fc_desc_jurisdiction),
              compare_jurisdictions);
    fc_desc_unique(d, &survey.list, sizeof(struct fc_desc_jurisdiction), compare_jurisdictions);
    d->about->jurisdictions = conclude(&survey);
}
