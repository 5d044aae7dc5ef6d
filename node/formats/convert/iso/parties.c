/* Responsible parties of ISO records, by role. */
#include "node/formats/convert/iso/internal.h"
#include "store/util/ascii.h"

/* The property for each role. The order matters: if no party is a publisher, the party with the
 * earliest role here stands in. The two roles without a property are handled in fc_iso_map_parties.
 * The last row matches any other role. */
static const struct role {
    const char *code, *property;
} roles[] = {{"publisher", nullptr},
             {"owner", FC_DCT "rightsHolder"},
             {"rightsHolder", FC_DCT "rightsHolder"},
             {"custodian", FC_ISO_GEODCAT "custodian"},
             {"resourceProvider", FC_ISO_GEODCAT "resourceProvider"},
             {"originator", FC_DCT "creator"},
             {"author", FC_DCT "creator"},
             {"pointOfContact", nullptr},
             {"distributor", FC_ISO_GEODCAT "distributor"},
             {"principalInvestigator", FC_ISO_GEODCAT "principalInvestigator"},
             {"coAuthor", FC_DCT "creator"},
             {"processor", FC_ISO_GEODCAT "processor"},
             {"user", FC_ISO_GEODCAT "user"},
             {nullptr, FC_DCT "contributor"}};

static const struct role *role_of(const struct fc_xml_node *party)
{
    const char *code = fc_iso_value_at(party, "role");
    const struct role *role = roles;
    while (role->code && strcasecmp(role->code, code) != 0)
        role++;
    return role;
}

/* Stores the first name that is not empty in `ctx`, and ends the iteration there. */
static bool stop_at_name(void *ctx, const struct fc_xml_node *name)
{
    bool named = fc_iso_value(name)[0];
    *(const struct fc_xml_node **)ctx = named ? name : nullptr;
    return !named;
}

/* Returns the element that names a party, or NULL. It prefers the organisation, then the person,
 * then the position. */
static const struct fc_xml_node *name_of(const struct fc_xml_node *party)
{
    const struct fc_xml_node *name = nullptr;
    (void)fc_xml_each(party,
                      "organisationName,party/*/name,individualName,party/*/individual/*/name,"
                      "positionName,party/**/positionName",
                      stop_at_name, (void *)&name);
    return name;
}

static void add_mail(struct fc_xml_map *map, struct fc_xml_subject *subject,
                     const struct fc_xml_node *node, const struct fc_xml_rule *rule)
{
    const char *text = fc_iso_value(node);
    while (*text) { /* it may be a list */
        if (fc_ascii_begins(fc_span_str(text), "mailto:"))
            text += strlen("mailto:");
        size_t len = strcspn(text, " \t\r\n,;<>");
        if (memchr(text, '@', len)) {
            fc_xml_add_iri(map, subject, rule->property,
                           fc_xml_sprintf(map, "mailto:%.*s", (int)len, text));
        }
        text += len;
        if (*text) /* the separator */
            text++;
    }
}

static const struct fc_xml_rule agent[] = {
    FC_ISO_CALL("**/electronicMailAddress", FC_FOAF "mbox", add_mail),
    FC_XML_RULE("**/onlineResource/*/linkage/*", FC_FOAF "homepage", FC_XML_IRI, .once = true),
    FC_XML_END};

static const struct fc_xml_rule contact[] = {
    FC_ISO_CALL("**/electronicMailAddress", FC_VCARD "hasEmail", add_mail),
    FC_XML_RULE("**/onlineResource/*/linkage/*", FC_VCARD "hasURL", FC_XML_IRI, .once = true),
    FC_XML_END};

static void add_agent(struct fc_xml_map *map, struct fc_xml_subject *subject, const char *property,
                      const struct fc_xml_node *party)
{
    struct fc_xml_subject node = fc_xml_child(subject, property, FC_FOAF "Agent");
    fc_iso_add_texts(map, &node, FC_FOAF "name", name_of(party));
    /* `added` is set once the node has a statement. An agent without a name is left out. */
    if (node.added)
        fc_xml_map(map, &node, party, agent);
}

static void add_contact(struct fc_xml_map *map, struct fc_xml_subject *subject,
                        const struct fc_xml_node *party)
{
    struct fc_xml_subject node = fc_xml_child(subject, FC_DCAT "contactPoint", FC_VCARD "Kind");
    fc_iso_add_texts(map, &node, FC_VCARD "fn", name_of(party));
    fc_xml_map(map, &node, party, contact);
}

/* Adds each party under the property for its role, and chooses the one publisher that DCAT-AP
 * allows. If no party is a point of contact, the first party with an email address stands in. */
void fc_iso_map_parties(struct fc_xml_map *map, struct fc_xml_subject *subject,
                        const struct fc_xml_node *node, const struct fc_xml_rule *rule)
{
    const struct fc_xml_node *const *parties =
        fc_xml_select(map, node,
                      "identificationInfo/*/pointOfContact/*,identificationInfo/*/citation/*/"
                      "citedResponsibleParty/*,"
                      "distributionInfo/*/distributor/*/distributorContact/*");
    const struct fc_xml_node *publisher = nullptr, *first_with_email = nullptr;
    const struct role *best_so_far = nullptr;
    (void)rule;
    for (; *parties; parties++) {
        const struct role *role = role_of(*parties);
        const bool is_publisher = role == &roles[0];
        /* The publisher is the first named party whose role comes earliest in `roles`. */
        if (name_of(*parties) && (!best_so_far || role < best_so_far)) {
            publisher = *parties;
            best_so_far = role;
        } else if (is_publisher) { /* DCAT-AP allows only one publisher */
            add_agent(map, subject, FC_DCT "contributor", *parties);
        }
        if (role->property)
            add_agent(map, subject, role->property, *parties);
        else if (!is_publisher)
            add_contact(map, subject, *parties); /* a point of contact */
        if (!first_with_email && fc_xml_text(*parties, "**/electronicMailAddress/*")[0])
            first_with_email = *parties;
    }

    /* The contact for the record itself is the last resort. */
    const struct fc_xml_node *record_contact = fc_xml_first(node, "contact/*");
    add_agent(map, subject, FC_DCT "publisher", publisher ? publisher : record_contact);
    if (!fc_xml_has_property(subject, FC_DCAT "contactPoint"))
        add_contact(map, subject, first_with_email ? first_with_email : record_contact);
}
