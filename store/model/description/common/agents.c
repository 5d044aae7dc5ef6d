/* Reads the agents of an entry, which are the organisations and people that it names: providers,
 * publishers, creators and contacts. If the entry is about a company rather than an offer, it also
 * reads that company's address and registration numbers.
 *
 * A node is a node of the document's RDF graph, and an object is a value of one of its properties.
 * An agent may be a described node, or just an IRI or a name. */
#include "store/model/codes/gazetteer.h"
#include "store/model/description/describer.h"
#include "store/model/document/contact.h"
#include "store/model/document/country.h"
#include "store/model/document/text.h"
#include "store/util/ascii.h"

static const char *country_named(const char *text, bool is_country_field)
{
    const char *country = text ? fc_country_find(fc_span_str(text)) : nullptr;
    if (text && !country && is_country_field)
        country = fc_country_find_by_number(fc_span_str(text));
    return country;
}

const char *fc_desc_country_of_text(const char *text, bool is_country_field)
{
    if (!text || fc_country_is_continent(fc_span_str(text)))
        return nullptr;
    const char *country = fc_country_of_site(fc_span_str(text));
    if (!country && is_country_field && strlen(text) <= 3)
        country = country_named(text, true);
    if (!country && fc_iri_ok(text))
        country = fc_gazetteer_find(text).country;
    return country;
}

enum { ADDRESS_LEVELS = 2 }; /* how deeply addresses may be nested */

static const char *country_within(struct fc_describer *describer, const struct fc_desc_node *node,
                                  unsigned levels);

/* NOLINTNEXTLINE(misc-no-recursion): bounded by the levels */
static const char *country_of(struct fc_describer *describer, struct fc_desc_object *object,
                              unsigned levels)
{
    /* Try the addresses within the object, then its title if the object stands for a country, and
     * then its own text or IRI. */
    const struct fc_desc_node *inner = levels > 0 ? fc_desc_node_of(describer, object) : nullptr;
    const char *country = inner ? country_within(describer, inner, levels - 1) : nullptr;
    const bool is_country_field =
        object->property == FC_PROP_COUNTRY || object->property == FC_PROP_JURISDICTION;
    if (!country && is_country_field)
        country = country_named(fc_desc_first_scalar(describer, inner, FC_PROP_TITLE), false);
    if (!country)
        country = country_named(fc_desc_scalar(describer, object), is_country_field);
    /* A text that names no country counts as unused, which leaves it to the full-text search. */
    object->is_used = country != nullptr;
    return country;
}

/* NOLINTNEXTLINE(misc-no-recursion): bounded by the levels */
static const char *country_within(struct fc_describer *describer, const struct fc_desc_node *node,
                                  unsigned levels)
{
    const char *country = nullptr;
    for (const enum fc_property *property =
             FC_PROPS(FC_PROP_ADDRESS, FC_PROP_COUNTRY, FC_PROP_HEADQUARTERS, FC_PROP_LOCATION);
         *property; property++) {
        struct fc_desc_objects objects = fc_desc_objects_of(describer, node, *property);
        for (uint32_t i = 0; !country && i < objects.count; i++)
            country = country_of(describer, &objects.items[i], levels);
    }
    return country;
}

const char *fc_desc_country(struct fc_describer *describer, const struct fc_desc_node *node)
{
    return country_within(describer, node, ADDRESS_LEVELS);
}

const char *fc_desc_country_of(struct fc_describer *describer, struct fc_desc_object *object)
{
    return country_of(describer, object, ADDRESS_LEVELS);
}

/* NOLINTNEXTLINE(misc-no-recursion): bounded by the levels */
static bool all_countries_within(struct fc_describer *describer, const struct fc_desc_node *node,
                                 unsigned levels, struct fc_desc_list *countries)
{
    /* Collect the countries of this node, and of the addresses and locations nested in it. The
     * result is false only if one of them is "Europe", which names no definite country. */
    bool all_known = true;
    for (const enum fc_property *property =
             FC_PROPS(FC_PROP_ADDRESS, FC_PROP_COUNTRY, FC_PROP_LOCATION);
         node && *property; property++) {
        struct fc_desc_objects objects = fc_desc_objects_of(describer, node, *property);
        for (uint32_t i = 0; i < objects.count; i++) {
            struct fc_desc_object *object = &objects.items[i];
            const struct fc_desc_node *inner =
                levels > 0 ? fc_desc_node_of(describer, object) : nullptr;
            const char *name = object->node ? fc_desc_id(object->node) : object->text;
            if (inner && *property == FC_PROP_COUNTRY)
                name = fc_desc_first_scalar(describer, inner, FC_PROP_TITLE);

            if (name && fc_country_is_continent(fc_span_str(name)))
                all_known = false;
            else if (*property == FC_PROP_COUNTRY)
                fc_desc_add_string(describer, countries, country_of(describer, object, levels));
            else if (inner)
                all_known &= all_countries_within(describer, inner, levels - 1, countries);
        }
    }
    return all_known;
}

bool fc_desc_all_countries(struct fc_describer *describer, const struct fc_desc_node *node,
                           struct fc_desc_list *countries)
{
    return all_countries_within(describer, node, ADDRESS_LEVELS, countries);
}

/* Returns a copy of an e-mail address or phone number as `normalise` writes it, or NULL if it is
 * invalid. */
static const char *normalise_contact(struct fc_describer *describer, const char *text,
                                     const char *(*normalise)(const char *, char *))
{
    char out[FC_CONTACT_BYTES];
    return text && normalise(text, out) ? fc_desc_copy(describer, out, strlen(out)) : nullptr;
}

/* Returns the first value of the property that `normalise` accepts, or NULL. */
static const char *first_valid_contact(struct fc_describer *describer,
                                       const struct fc_desc_node *node, enum fc_property property,
                                       const char *(*normalise)(const char *, char *))
{
    struct fc_desc_objects objects = fc_desc_objects_of(describer, node, property);
    const char *found = nullptr;
    for (uint32_t i = 0; !found && i < objects.count; i++)
        found =
            normalise_contact(describer, fc_desc_scalar(describer, &objects.items[i]), normalise);
    return found;
}

/* Returns the names of the organisation that a vCard or a person belongs to. The vocabulary tables
 * have no separate meaning for that relation, so it is looked up by name in the node as parsed.
 *
 * The value is either one node that describes the organisation, or a list of literal names. Reading
 * literals in this way bypasses fc_desc_objects_of, so they are charged here to the budget that
 * limits the work for one document. */
static struct fc_desc_texts organisation_of(struct fc_describer *describer,
                                            const struct fc_stmt_node *node)
{
    const struct fc_stmt_value *value = fc_stmt_values_named(node, "organization-name");
    struct fc_desc_list names = {};
    if (!value && fc_stmt_has_type_named(node, "Person"))
        value = fc_stmt_values_named(node, "memberOf");
    if (value && value->kind == FC_STMT_NODE && !value->next)
        return fc_desc_names(describer, &describer->nodes[value->node->number]);
    for (; value && value->text && !fc_iri_ok(value->text) && describer->budget > 0;
         value = value->next) {
        struct fc_desc_object name = {
            .text = value->text, .language = value->language, .len = (uint32_t)strlen(value->text)};
        describer->budget -= fc_desc_object_cost(&name);
        fc_desc_add_texts(describer, &names, (struct fc_desc_objects){&name, 1});
    }
    return fc_desc_dedup_texts(describer, &names);
}

/* Fills in an agent from the node that describes it. `role` is the property by which the entry
 * refers to the agent. Authors and contacts go by their own names; providers and publishers go by
 * their organisation's. */
static void read_agent_node(struct fc_describer *describer, const struct fc_desc_node *node,
                            enum fc_property role, struct fc_desc_agent *agent)
{
    struct fc_desc_list names = {};
    struct fc_desc_list aliases = {};
    struct fc_desc_list urls = {};
    if (role != FC_PROP_CREATOR && role != FC_PROP_CONTACT)
        agent->names = organisation_of(describer, node->source);
    agent->names = agent->names.count > 0 ? agent->names : fc_desc_names(describer, node);
    if (agent->names.count == 0) {
        fc_desc_add_texts(describer, &names,
                          fc_desc_preferred_objects(describer, node, FC_PROP_CONTACT_NAME));
        agent->names = fc_desc_dedup_texts(describer, &names);
    }
    fc_desc_add_texts(describer, &aliases,
                      fc_desc_objects_of(describer, node, FC_PROP_ALTERNATIVE_TITLE));
    agent->aliases = fc_desc_dedup_texts(describer, &aliases);
    agent->member = fc_desc_member_identifier(describer, node);
    agent->country = fc_desc_country(describer, node);
    agent->email = first_valid_contact(describer, node, FC_PROP_EMAIL, fc_contact_email);
    agent->phone = first_valid_contact(describer, node, FC_PROP_PHONE, fc_contact_phone);
    /* The agent's URL is the first address that is a web URL (`true`). */
    fc_desc_add_addresses(describer, &urls, node,
                          FC_PROPS(FC_PROP_URL, FC_PROP_HOMEPAGE, FC_PROP_PAGE), true);
    agent->url = urls.count > 0 ? *(const char **)urls.items : nullptr;
}

/* Returns the node that describes an agent. A reference may name the agent's credential, whose
 * subject is then used. */
static const struct fc_desc_node *agent_node(struct fc_describer *describer,
                                             struct fc_desc_object *object)
{
    const struct fc_desc_node *node = fc_desc_node_of(describer, object);
    if (fc_desc_has(node, FC_PROP_TITLE) || fc_desc_has(node, FC_PROP_LEGAL_NAME))
        return node;
    struct fc_desc_objects inner = fc_desc_objects_of(describer, node, FC_PROP_CREDENTIAL_SUBJECT);
    if (inner.count == 1 && inner.items[0].node && inner.items[0].node != describer->subject)
        return inner.items[0].node;
    return node;
}

static bool is_identified(const struct fc_desc_agent *agent)
{
    return agent->iri || agent->names.count > 0 || agent->email || agent->phone || agent->url;
}

/* Reads an agent whose node is also the offer's own node. This happens because Gaia-X offerings and
 * DCAT catalogues often use their provider's id as their own.
 *
 * The node then has the names of both. The preferred title belongs to the offer. The agent gets the
 * legal name or, if there is none, the titles that other properties state. */
static void read_shared_node(struct fc_describer *describer, struct fc_desc_agent *agent)
{
    struct fc_desc_objects titles =
        fc_desc_objects_of(describer, describer->subject, FC_PROP_TITLE);
    struct fc_desc_list names = {};
    fc_desc_add_texts(describer, &names,
                      fc_desc_preferred_objects(describer, describer->subject, FC_PROP_LEGAL_NAME));
    bool has_legal_name = names.count > 0;
    /* A different rank means a different property, such as foaf:name beside dct:title. */
    for (uint32_t i = 1; !has_legal_name && i < titles.count; i++)
        if (titles.items[i].synonym_rank != titles.items[0].synonym_rank)
            fc_desc_add_texts(describer, &names, (struct fc_desc_objects){&titles.items[i], 1});
    agent->names = fc_desc_dedup_texts(describer, &names);
    agent->country = fc_desc_country(describer, describer->subject);
}

static struct fc_desc_agent read_agent(struct fc_describer *describer,
                                       struct fc_desc_object *object)
{
    struct fc_desc_agent agent = {.iri = fc_desc_iri(describer, object)};
    const struct fc_desc_node *node = agent_node(describer, object);
    agent.node = node ? node->source : nullptr;
    if (node == describer->subject && describer->class != FC_CLASS_PARTICIPANT)
        read_shared_node(describer, &agent);
    else if (node)
        read_agent_node(describer, node, object->property, &agent);

    if (object->property == FC_PROP_CONTACT) { /* it may be nothing but an address */
        const char *text = fc_desc_scalar(describer, object);
        if (!agent.email)
            agent.email = normalise_contact(describer, text, fc_contact_email);
        if (!agent.phone)
            agent.phone = normalise_contact(describer, text, fc_contact_phone);
        agent.url = !node && fc_desc_is_web_url(text) ? text : agent.url;
    }
    /* A literal that is neither an IRI nor an address is the agent's name. */
    if (!is_identified(&agent) && object->text) {
        struct fc_desc_list names = {};
        fc_desc_add_texts(describer, &names, (struct fc_desc_objects){object, 1});
        agent.names = fc_desc_dedup_texts(describer, &names);
    }
    return agent;
}

/* Finds providers among TM Forum's related parties and GeoDCAT-AP's attributions. The first of
 * `roles` that any party has wins. */
static struct fc_desc_agents responsible_parties(struct fc_describer *describer)
{
    static const char *const roles[] = {"seller",           "publisher",   "provider",
                                        "resourceProvider", "owner",       "supplier",
                                        "vendor",           "distributor", "custodian"};
    struct fc_desc_objects parties =
        fc_desc_objects_of(describer, describer->subject, FC_PROP_PARTY);
    struct fc_desc_list agents = {};
    for (size_t k = 0; agents.count == 0 && k < sizeof roles / sizeof roles[0]; k++) {
        for (uint32_t i = 0; i < parties.count; i++) {
            const char *role = fc_desc_first_scalar(describer, parties.items[i].node, FC_PROP_ROLE);
            if (!role || strcasecmp(fc_iri_local(role), roles[k]) != 0)
                continue;
            /* An attribution wraps its agent (prov:agent), whereas a related party may be the agent
             * itself. */
            struct fc_desc_objects inner =
                fc_desc_objects_of(describer, parties.items[i].node, FC_PROP_VALUE);
            struct fc_desc_agent agent =
                read_agent(describer, inner.count > 0 ? inner.items : &parties.items[i]);
            if (is_identified(&agent))
                fc_desc_append(describer, &agents, &agent, sizeof agent);
        }
    }
    return (struct fc_desc_agents){agents.items, agents.count};
}

static int compare_agents(const void *a, const void *b)
{
    const struct fc_desc_agent *left = a;
    const struct fc_desc_agent *right = b;
    int order = fc_desc_compare(left->names.count ? left->names.items[0].text : left->iri,
                                right->names.count ? right->names.items[0].text : right->iri);
    if (!order)
        order = fc_desc_compare(left->email, right->email);
    if (!order)
        order = fc_desc_compare(left->phone, right->phone);
    return order ? order : fc_desc_compare(left->url, right->url);
}

/* Puts the authors in the order in which schema:creditText names them, as in "A; B". RDF itself has
 * no order. Each author found is swapped to the front, behind the `placed` authors found before. */
static void order_authors(struct fc_describer *describer, struct fc_desc_agent *agents,
                          uint32_t count)
{
    enum { CREDITED_NAMES = 256 }; /* further ones are ignored */
    const char *text = fc_stmt_text(fc_stmt_values_named(describer->subject->source, "creditText"));
    for (uint32_t placed = 0, part = 0; text && *text && part < CREDITED_NAMES; part++) {
        const struct fc_span name = fc_span(text, strcspn(text, ";"));
        for (uint32_t i = placed; i < count; i++) {
            const struct fc_desc_agent agent = agents[i];
            if (agent.names.count > 0 && fc_span_eq(name, fc_span_str(agent.names.items[0].text))) {
                agents[i] = agents[placed];
                agents[placed++] = agent;
                break;
            }
        }
        text += name.len + strspn(text + name.len, "; ");
    }
}

static struct fc_desc_agents read_agents(struct fc_describer *describer, enum fc_property property)
{
    struct fc_desc_objects objects = fc_desc_objects_of(describer, describer->subject, property);
    struct fc_desc_list agents = {};
    for (uint32_t i = 0; i < objects.count; i++) {
        struct fc_desc_agent agent = read_agent(describer, &objects.items[i]);
        if (is_identified(&agent))
            fc_desc_append(describer, &agents, &agent, sizeof agent);
    }
    if (property == FC_PROP_CONTACT) { /* the subject's own addresses */
        struct fc_desc_agent own = {.email = first_valid_contact(describer, describer->subject,
                                                                 FC_PROP_EMAIL, fc_contact_email),
                                    .phone = first_valid_contact(describer, describer->subject,
                                                                 FC_PROP_PHONE, fc_contact_phone)};
        if (is_identified(&own))
            fc_desc_append(describer, &agents, &own, sizeof own);
    }
    fc_desc_dedup(describer, &agents, sizeof(struct fc_desc_agent), compare_agents);
    if (property == FC_PROP_CREATOR && agents.count > 1)
        order_authors(describer, agents.items, agents.count);
    return (struct fc_desc_agents){agents.items, agents.count};
}

static bool is_acronym(const char *name)
{
    return name[strspn(name, "ABCDEFGHIJKLMNOPQRSTUVWXYZ.")] == '\0';
}

/* Whether the names are translations, spellings or abbreviations of one name: ignoring case, each
 * language has at most one full name and one acronym. Portals often give all their departments the
 * same IRI, so that one node has dozens of names. */
static bool is_one_name(struct fc_desc_texts names)
{
    enum { COMPARED_NAMES = 48 }; /* each is compared with all the others */
    if (names.count > COMPARED_NAMES)
        return false;
    for (uint32_t i = 0; i < names.count; i++) {
        for (uint32_t k = 0; k < i; k++) {
            const struct fc_desc_text *a = &names.items[i], *b = &names.items[k];
            if (fc_desc_compare(a->language, b->language) == 0 &&
                is_acronym(a->text) == is_acronym(b->text) && strcasecmp(a->text, b->text) != 0)
                return false;
        }
    }
    return true;
}

static bool are_different_parties(const struct fc_desc_agent *a, const struct fc_desc_agent *b)
{
    if (!a->iri || !b->iri || strcmp(a->iri, b->iri) == 0)
        return false;
    const bool same_name = a->names.count > 0 && b->names.count > 0 &&
                           strcmp(a->names.items[0].text, b->names.items[0].text) == 0;
    return !same_name;
}

/* Sets the description's single `provider` by merging the agents, of which there must be at least
 * one. If their IRIs or names show them to be different parties, sets `several_providers`
 * instead. */
static void choose_provider(struct fc_describer *describer, struct fc_desc_agents agents)
{
    struct fc_description *about = describer->result;
    struct fc_desc_agent chosen = agents.items[0];
    struct fc_desc_list names = {};
    bool several = false;
    for (uint32_t i = 0; i < agents.count && !several; i++) {
        const struct fc_desc_agent *agent = &agents.items[i];
        several = are_different_parties(&chosen, agent);
        if (!chosen.iri)
            chosen.iri = agent->iri;
        chosen.names = chosen.names.count > 0 ? chosen.names : agent->names;
        for (uint32_t k = 0; agents.count > 1 && k < agent->names.count; k++)
            fc_desc_append(describer, &names, &agent->names.items[k], sizeof agent->names.items[k]);
    }
    if (agents.count > 1)
        chosen.names = fc_desc_dedup_texts(describer, &names);

    /* A renamed member is one party, whichever of its names are stated. */
    if (agents.count == 1 && chosen.member && !is_one_name(chosen.names))
        chosen.names.count = 1;
    about->several_providers = several || !is_one_name(chosen.names);
    /* A single node with unrelated names keeps its IRI and country, but gets no name. */
    if (!about->several_providers)
        about->provider = chosen;
    else if (agents.count == 1)
        about->provider = (struct fc_desc_agent){.iri = chosen.iri, .country = chosen.country};
}

static const char *address_part(struct fc_describer *describer, enum fc_property property)
{
    struct fc_desc_objects addresses =
        fc_desc_objects_of(describer, describer->subject, FC_PROP_ADDRESS);
    const char *text = nullptr;
    if (addresses.count == 0)
        addresses = fc_desc_objects_of(describer, describer->subject, FC_PROP_HEADQUARTERS);
    for (uint32_t i = 0; !text && i < addresses.count; i++)
        text = fc_desc_first_scalar(describer, fc_desc_node_of(describer, &addresses.items[i]),
                                    property);
    return text;
}

static void describe_participant(struct fc_describer *describer)
{
    struct fc_description *about = describer->result;
    struct fc_desc_objects objects =
        fc_desc_objects_of(describer, describer->subject, FC_PROP_REGISTRATION);
    struct fc_desc_list numbers = {};
    about->street = address_part(describer, FC_PROP_STREET);
    about->postcode = address_part(describer, FC_PROP_POSTCODE);
    about->locality = address_part(describer, FC_PROP_LOCALITY);
    for (uint32_t i = 0; i < objects.count; i++) {
        const struct fc_desc_node *node = fc_desc_node_of(describer, &objects.items[i]);
        const char *number = node ? fc_desc_first_scalar(describer, node, FC_PROP_REGISTRATION)
                                  : fc_desc_text(describer, &objects.items[i]);
        fc_desc_add_string(describer, &numbers,
                           number ? number : fc_desc_first_scalar(describer, node, FC_PROP_VALUE));
    }
    about->registration_numbers = fc_desc_dedup_strings(describer, &numbers);
}

/* A service without a contact is reached through its provider. */
static void use_provider_as_contact(struct fc_describer *describer)
{
    const struct fc_desc_agent *provider = &describer->result->provider;
    if (describer->result->contacts.count > 0 || !(provider->email || provider->phone))
        return;
    struct fc_desc_agent *contact = fc_desc_alloc(describer, sizeof *contact);
    if (contact) {
        *contact = (struct fc_desc_agent){.email = provider->email, .phone = provider->phone};
        describer->result->contacts = (struct fc_desc_agents){contact, 1};
    }
}

void fc_describe_agents(struct fc_describer *describer)
{
    struct fc_description *about = describer->result;
    struct fc_desc_agents publishers = read_agents(describer, FC_PROP_PUBLISHER);
    if (publishers.count > 0)
        about->publisher = publishers.items[0];
    about->creators = read_agents(describer, FC_PROP_CREATOR);
    about->contacts = read_agents(describer, FC_PROP_CONTACT);

    /* The providers are the first of these that the document has: stated providers, publishers,
     * parties with a provider's role, owners, creators. */
    about->providers = read_agents(describer, FC_PROP_PROVIDER);
    if (about->providers.count == 0)
        about->providers = publishers.count > 0 ? publishers : responsible_parties(describer);
    if (about->providers.count == 0)
        about->providers = read_agents(describer, FC_PROP_OWNER);
    if (about->providers.count == 0)
        about->providers = about->creators;
    if (about->providers.count > 0)
        choose_provider(describer, about->providers);
    if (strcmp(about->kind, "service") == 0)
        use_provider_as_contact(describer);

    about->country = fc_desc_country(describer, describer->subject);
    about->name_is_linked =
        about->provider.names.count > 0 && fc_desc_is_from_linked_entry(about->provider.node);
    about->country_is_linked = !about->country && about->provider.country &&
                               fc_desc_is_from_linked_entry(about->provider.node);
    if (!fc_document_is_offer(fc_span_str(about->kind)))
        describe_participant(describer);
}
