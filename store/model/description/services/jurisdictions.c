/* Finds the countries whose law an offer is under.
 *
 * Each result is a country in a role: the provider's seat (its registered office), its
 * headquarters, a parent company, a subcontractor, a transfer of data, or the law that governs the
 * contract. Parents and subcontractors are followed transitively. The owners and operators of its
 * sites, and the providers of services that it depends on, are subcontractors too. A site outside
 * the EEA is a transfer.
 *
 * A buyer must be able to tell three cases apart for each role: the document names parties (perhaps
 * without a known country, which is then NULL), it denies having any ("subContractors": "none"), or
 * it does not mention the role. */
#include <stdlib.h>
#include <strings.h>

#include "store/model/description/walk.h"
#include "store/model/document/country.h"
#include "store/model/document/country_set.h"

struct collector {
    struct fc_describer *describer;
    struct fc_desc_list list; /* struct fc_desc_jurisdiction */
    uint8_t none;             /* a bit for each role that the document explicitly denies */
};

static void add_jurisdiction(struct collector *collector, struct fc_desc_jurisdiction jurisdiction)
{
    fc_desc_append(collector->describer, &collector->list, &jurisdiction, sizeof jurisdiction);
}

/* Whether the object is the word "none" or an empty RDF list. */
static bool is_none(const struct fc_desc_object *object)
{
    const char *text = object->node ? fc_desc_id(object->node) : object->text;
    return text &&
           (strcasecmp(text, "none") == 0 || fc_span_ends(fc_span_str(text), "rdf-syntax-ns#nil"));
}

/* Returns the country of a text or an address, or NULL if it is unknown. */
static const char *country_of(struct fc_describer *describer, struct fc_desc_object *object)
{
    const char *text = object->node ? nullptr : object->text;
    const char *code = text ? fc_country_of_site(fc_span_str(text)) : nullptr;
    /* "Europe" must stay unknown, and the fallback below would read it as the EU. */
    const char *name = object->node ? fc_desc_id(object->node) : text;
    if (code || (name && fc_country_is_continent(fc_span_str(name)))) {
        object->is_used = code != nullptr;
        return code;
    }
    /* An address in "Europe", or in several countries, does not say whose law applies. */
    struct fc_desc_list countries = {};
    if (!fc_desc_all_countries(describer, fc_desc_node_of(describer, object), &countries) ||
        fc_desc_dedup_strings(describer, &countries).count > 1)
        return nullptr;
    return fc_desc_country_of(describer, object);
}

/* Adds a copy of `jurisdiction` for each country that the properties give. Returns whether the node
 * has any of the properties. */
static bool add_countries(struct collector *collector, const struct fc_desc_node *node,
                          const enum fc_property *properties,
                          struct fc_desc_jurisdiction jurisdiction)
{
    bool stated = false;
    for (; *properties; properties++) {
        struct fc_desc_objects objects =
            fc_desc_objects_of(collector->describer, node, *properties);
        for (uint32_t i = 0; i < objects.count; i++) {
            stated = true;
            if (*properties == FC_PROP_JURISDICTION)
                objects.items[i].is_placed = true;
            /* "none" denies the role. As the country of a named party, it only means unknown. */
            if (is_none(&objects.items[i]) && !jurisdiction.party) {
                collector->none |= 1U << jurisdiction.role;
                objects.items[i].is_used = true;
            } else {
                jurisdiction.country = country_of(collector->describer, &objects.items[i]);
                add_jurisdiction(collector, jurisdiction);
                if (!jurisdiction.country)
                    objects.items[i].unread = FC_UNREAD_JURISDICTION;
            }
        }
    }
    return stated;
}

static const char *name_of(struct fc_describer *describer, struct fc_desc_object *link,
                           const struct fc_desc_node *node)
{
    const struct fc_desc_texts names = fc_desc_names(describer, node);
    if (names.count > 0)
        return names.items[0].text;
    return node ? fc_desc_id(node) : fc_desc_scalar(describer, link);
}

static bool names_subcontractor(struct fc_describer *describer, const struct fc_desc_node *node)
{
    const struct fc_desc_objects links = fc_desc_objects_of(describer, node, FC_PROP_SUBCONTRACTOR);
    for (uint32_t i = 0; i < links.count; i++)
        if (!is_none(&links.items[i]))
            return true;
    return false;
}

static void add_parties(struct collector *collector, const struct fc_desc_node *from,
                        enum fc_property property, enum fc_jurisdiction_role role, unsigned hops);

/* Adds a party, and recursively its parents and subcontractors. All get the same `role`, so a
 * subcontractor's parent counts as a subcontractor. A party that is not described, or is more than
 * `hops` links away, is added with an unknown country. */
/* NOLINTNEXTLINE(misc-no-recursion): bounded by the hops */
static void add_party(struct collector *collector, struct fc_desc_object *link,
                      enum fc_jurisdiction_role role, unsigned hops)
{
    struct fc_describer *describer = collector->describer;
    struct fc_desc_node *node = fc_desc_node_of(describer, link);
    if (is_none(link)) {
        collector->none |= 1U << role;
        link->is_used = true;
        return;
    }
    if (node && node->visit_mark == describer->visit_mark)
        return;

    const struct fc_desc_jurisdiction jurisdiction = {.role = role,
                                                      .party = name_of(describer, link, node)};
    bool is_known = false;
    if (node && hops > 0) {
        node->visit_mark = describer->visit_mark;
        is_known = add_countries(
            collector, node,
            FC_PROPS(FC_PROP_JURISDICTION, FC_PROP_ADDRESS, FC_PROP_HEADQUARTERS, FC_PROP_COUNTRY),
            jurisdiction);
        /* A transfer to a subcontractor takes its country from that subcontractor. */
        is_known =
            is_known || (role == FC_JURISDICTION_TRANSFER && names_subcontractor(describer, node));
        add_parties(collector, node, FC_PROP_PARENT, role, hops - 1);
        add_parties(collector, node, FC_PROP_SUBCONTRACTOR, role, hops - 1);
    }
    if (!is_known) {
        add_jurisdiction(collector, jurisdiction);
        link->unread = FC_UNREAD_JURISDICTION;
    }
}

/* NOLINTNEXTLINE(misc-no-recursion): bounded by the hops */
static void add_parties(struct collector *collector, const struct fc_desc_node *from,
                        enum fc_property property, enum fc_jurisdiction_role role, unsigned hops)
{
    struct fc_desc_objects links = fc_desc_objects_of(collector->describer, from, property);
    for (uint32_t i = 0; i < links.count; i++)
        add_party(collector, &links.items[i], role, hops);
}

/* Calls add_parties in a new traversal, so that a party can appear in several roles. */
static void add_chain(struct collector *collector, const struct fc_desc_node *from,
                      enum fc_property property, enum fc_jurisdiction_role role)
{
    collector->describer->visit_mark++;
    add_parties(collector, from, property, role, FC_CHAIN_HOPS_MAX);
}

/* Adds a provider's seat, headquarters, parents and subcontractors. If `node` is NULL or does not
 * state its seat or headquarters, these are added with an unknown country. */
static void add_provider(struct collector *collector, const struct fc_desc_node *node)
{
    const struct fc_desc_jurisdiction seat = {.role = FC_JURISDICTION_SEAT};
    const struct fc_desc_jurisdiction headquarters = {.role = FC_JURISDICTION_HEADQUARTERS};
    /* The seat is the country of the legal address, or else the country that the node states
     * directly. */
    if (!add_countries(collector, node, FC_PROPS(FC_PROP_ADDRESS), seat) &&
        !add_countries(collector, node, FC_PROPS(FC_PROP_COUNTRY), seat))
        add_jurisdiction(collector, seat);
    if (!add_countries(collector, node, FC_PROPS(FC_PROP_HEADQUARTERS), headquarters))
        add_jurisdiction(collector, headquarters);
    add_chain(collector, node, FC_PROP_PARENT, FC_JURISDICTION_PARENT);
    /* fc_describe_jurisdictions adds the main subject's subcontractors. */
    if (node != collector->describer->subject)
        add_chain(collector, node, FC_PROP_SUBCONTRACTOR, FC_JURISDICTION_SUBCONTRACTOR);
}

static bool has_headquarters_or_parent(const struct fc_desc_node *node)
{
    return fc_desc_has(node, FC_PROP_HEADQUARTERS) || fc_desc_has(node, FC_PROP_PARENT);
}

static const struct fc_desc_node *provider_node(const struct fc_describer *describer,
                                                uint32_t index)
{
    const struct fc_stmt_node *source = describer->result->providers.items[index].node;
    return source ? &describer->nodes[source->number] : nullptr;
}

/* Adds each provider. The main subject counts as one if it is a company, or if it is an offer that
 * states headquarters or a parent itself. Such an offer also stands in for providers that are only
 * named, which would otherwise add unknown countries. */
static void add_providers(struct collector *collector)
{
    const struct fc_describer *describer = collector->describer;
    const bool is_participant = describer->class == FC_CLASS_PARTICIPANT;
    if (is_participant || has_headquarters_or_parent(describer->subject))
        add_provider(collector, describer->subject);
    for (uint32_t i = 0; !is_participant && i < describer->result->providers.count; i++) {
        const struct fc_desc_node *node = provider_node(describer, i);
        if (node || !has_headquarters_or_parent(describer->subject))
            add_provider(collector, node);
    }
}

static bool is_own_provider(struct fc_describer *describer, struct fc_desc_object *link)
{
    const struct fc_desc_node *node = fc_desc_node_of(describer, link);
    const char *text = link->node ? fc_desc_id(link->node) : link->text;
    for (uint32_t i = 0; i < describer->result->providers.count; i++) {
        const struct fc_desc_agent *provider = &describer->result->providers.items[i];
        const char *name = provider->names.count > 0 ? provider->names.items[0].text : nullptr;
        if (node ? provider->node == node->source
                 : text && (fc_desc_compare(text, provider->iri) == 0 ||
                            fc_desc_compare(text, name) == 0))
            return true;
    }
    return false;
}

static void add_subcontractor(struct collector *collector, struct fc_desc_object *link)
{
    if (!is_none(link) && !is_own_provider(collector->describer, link))
        add_party(collector, link, FC_JURISDICTION_SUBCONTRACTOR, FC_CHAIN_HOPS_MAX);
}

/* The provider of a service that the offer depends on is a subcontractor. */
static void add_dependency(struct collector *collector, const struct fc_walk_step *step)
{
    struct fc_describer *describer = collector->describer;
    const struct fc_desc_objects providers =
        fc_desc_objects_of(describer, step->target, FC_PROP_PROVIDER);
    if (step->target == describer->subject)
        return;
    for (uint32_t i = 0; i < providers.count; i++)
        add_subcontractor(collector, &providers.items[i]);
    if (providers.count == 0) {
        add_jurisdiction(collector, (struct fc_desc_jurisdiction){
                                        .role = FC_JURISDICTION_SUBCONTRACTOR,
                                        .party = name_of(describer, step->object, step->target)});
        step->object->unread = FC_UNREAD_JURISDICTION;
    }
}

/* A walk's visitor, for what may stand at any depth: dependencies, the owners and operators of
 * sites, and the subcontractors of either. */
static void add_deep_party(void *ctx, const struct fc_walk_step *step)
{
    const enum fc_property property = step->object->property;
    const bool is_of_company = step->above && step->above->context == FC_WALK_COMPANY;
    if (step->context == FC_WALK_HARMLESS || is_of_company)
        return;
    if (property == FC_PROP_DEPENDENCY)
        add_dependency(ctx, step);
    else if ((property == FC_PROP_OWNER && step->holder->is_site) ||
             (property == FC_PROP_SUBCONTRACTOR && step->above))
        add_subcontractor(ctx, step->object);
}

static void add_deep_transfer(void *ctx, const struct fc_walk_step *step)
{
    if (step->context != FC_WALK_HARMLESS && step->object->property == FC_PROP_TRANSFER &&
        step->above && !is_none(step->object))
        add_party(ctx, step->object, FC_JURISDICTION_TRANSFER, FC_CHAIN_HOPS_MAX);
}

/* A site outside the EEA is within reach of that country's law, whoever runs it. So is one in an
 * unknown country, for all that anyone can tell. */
static void add_sites_abroad(struct collector *collector)
{
    const struct fc_desc_strings sites = collector->describer->result->hosting;
    struct fc_desc_jurisdiction transfer = {.role = FC_JURISDICTION_TRANSFER};
    if (collector->describer->has_unknown_site)
        add_jurisdiction(collector, transfer);
    for (uint32_t i = 0; i < sites.count; i++) {
        transfer.country = fc_desc_country_of_text(sites.items[i], false);
        if (transfer.country && !fc_country_is_in(transfer.country, "EEA"))
            add_jurisdiction(collector, transfer);
    }
}

/* Any law that is not a party's governs some document of the offer. Its own policy is one, although
 * the other countries there are harmless. */
static void add_governing_law(void *ctx, const struct fc_walk_step *step)
{
    const struct fc_desc_object *object = step->object;
    const bool is_of_policy =
        step->above && !step->above->above && step->above->object->property == FC_PROP_POLICY;
    if ((step->context != FC_WALK_HARMLESS || is_of_policy) &&
        object->property == FC_PROP_JURISDICTION && !object->is_placed)
        add_countries(ctx, step->holder, FC_PROPS(FC_PROP_JURISDICTION),
                      (struct fc_desc_jurisdiction){.role = FC_JURISDICTION_LAW});
}

/* Whether the entry gets jurisdictions at all. Services and companies always do. Other entries do
 * only if they state more than an address: a dataset whose publisher merely has one says nothing
 * about foreign law. */
static bool is_relevant(const struct fc_describer *describer)
{
    if (strcmp(describer->result->kind, "service") == 0 || describer->class == FC_CLASS_PARTICIPANT)
        return true;
    for (uint32_t i = 0; i < describer->result->providers.count; i++)
        if (has_headquarters_or_parent(provider_node(describer, i)))
            return true;
    return fc_desc_has(describer->subject, FC_PROP_SUBCONTRACTOR) ||
           fc_desc_has(describer->subject, FC_PROP_TRANSFER);
}

static int compare_jurisdictions(const void *a, const void *b)
{
    const struct fc_desc_jurisdiction *left = a, *right = b;
    if (left->role != right->role)
        return (int)left->role - (int)right->role;
    const int order = fc_desc_compare(left->country, right->country);
    return order != 0 ? order : fc_desc_compare(left->party, right->party);
}

/* Builds the result from the sorted list, and determines which roles are stated, denied or not
 * mentioned. Sets of roles are bit masks.
 *
 * add_provider adds a seat and headquarters even if their countries are unknown. If no seat at all
 * has a known country, those placeholders are dropped here, and the seat counts as not mentioned.
 * The same goes for the headquarters. */
static struct fc_desc_jurisdictions finish_jurisdictions(struct collector *collector)
{
    const unsigned required_roles =
        (1U << FC_JURISDICTION_SEAT) | (1U << FC_JURISDICTION_HEADQUARTERS);
    struct fc_desc_jurisdiction *items = collector->list.items;
    unsigned roles_with_country = 0, stated_roles = 0;
    uint32_t count = 0;
    /* The result is complete if the seat and headquarters are stated, and every party's country is
     * known. Nor may anything have been missed, because the work budget ran out or a link to
     * another entry was not resolved. */
    bool complete =
        collector->describer->budget > 0 && !collector->describer->result->law_unresolved;
    for (uint32_t i = 0; i < collector->list.count; i++)
        if (items[i].country)
            roles_with_country |= 1U << items[i].role;

    for (uint32_t i = 0; i < collector->list.count; i++) {
        const unsigned role = 1U << items[i].role;
        if ((role & required_roles) && !(role & roles_with_country))
            continue;
        stated_roles |= role;
        complete = complete && items[i].country;
        items[count++] = items[i];
    }

    /* A denial counts only if no party has that role. A seat and headquarters cannot be denied. */
    const unsigned denied_roles = collector->none & ~stated_roles & ~required_roles;
    const unsigned all_roles = (1U << FC_JURISDICTION_ROLES) - 1;
    const bool is_offer = fc_document_is_offer(fc_span_str(collector->describer->result->kind));
    return (struct fc_desc_jurisdictions){
        .items = items,
        .count = count,
        .none = (uint8_t)denied_roles,
        .unstated = (uint8_t)(is_offer ? all_roles & ~stated_roles & ~denied_roles : 0),
        .complete = complete && (stated_roles & required_roles) == required_roles};
}

void fc_describe_jurisdictions(struct fc_describer *describer)
{
    struct collector collector = {.describer = describer};
    if (!is_relevant(describer))
        return;
    add_providers(&collector);
    add_chain(&collector, describer->subject, FC_PROP_SUBCONTRACTOR, FC_JURISDICTION_SUBCONTRACTOR);
    if (fc_desc_any_has(describer, FC_PROP_DEPENDENCY) ||
        fc_desc_any_has(describer, FC_PROP_OWNER) ||
        fc_desc_any_has(describer, FC_PROP_SUBCONTRACTOR))
        fc_desc_walk(describer, add_deep_party, &collector);
    add_chain(&collector, describer->subject, FC_PROP_TRANSFER, FC_JURISDICTION_TRANSFER);
    if (fc_desc_any_has(describer, FC_PROP_TRANSFER))
        fc_desc_walk(describer, add_deep_transfer, &collector);
    add_sites_abroad(&collector);
    if (fc_desc_any_has(describer, FC_PROP_JURISDICTION))
        fc_desc_walk(describer, add_governing_law, &collector);

    if (collector.list.count > 1)
        qsort(collector.list.items, collector.list.count, sizeof(struct fc_desc_jurisdiction),
              compare_jurisdictions);
    fc_desc_dedup(describer, &collector.list, sizeof(struct fc_desc_jurisdiction),
                  compare_jurisdictions);
    describer->result->jurisdictions = finish_jurisdictions(&collector);
}
