/* Finds where an offer's data is stored.
 *
 * The search starts at the offer's RDF node, and follows its links to hosts, parts and access
 * services until it reaches nodes that state a location. Each stated location is a site, and is
 * recorded as one of:
 * - a country code: "DE" for "Germany", or for an address there;
 * - a place name whose country is not known: "Frankfurt", "Europe";
 * - a site code, which is a provider's own name for a data centre: "fsn1".
 *
 * The filter "only in the EU" must not match an offer that may also have sites elsewhere. So the
 * result is marked as incomplete if the country of any site is unknown, or if a link that may lead
 * to further sites cannot be followed. */
#include "store/model/codes/gazetteer.h"
#include "store/model/description/describer.h"
#include "store/model/document/country.h"
#include "store/model/document/text.h"
#include "store/util/ascii.h"

enum { SITE_HOPS_MAX = 6, PLACE_NAME_WORDS = 5 };

struct sites {
    /* Lists of strings. `places` has both country codes and place names. */
    struct fc_desc_list places, site_codes;
    bool incomplete; /* the country of some site is unknown */
};

/* Whether a text looks like a provider's code rather than a place name: "fsn1", "bhs", "GRA",
 * "eu-west-2", "other". */
static bool is_site_code(const char *text)
{
    if (strchr(text, ' '))
        return false;
    const bool is_lower_case = text[0] >= 'a' && text[0] <= 'z';
    const bool is_acronym =
        strlen(text) <= 4 && text[strspn(text, "ABCDEFGHIJKLMNOPQRSTUVWXYZ")] == '\0';
    return is_lower_case || is_acronym || strpbrk(text, "0123456789_");
}

/* Whether the text has too many words to be a place name. */
static bool is_sentence(const char *text)
{
    unsigned words = 1;
    for (; *text; text++)
        if (*text == ' ')
            words++;
    return words > PLACE_NAME_WORDS;
}

/* Returns the code of the country that a text names, or in which the place with that IRI lies; else
 * NULL. */
static const char *country_of_text(const char *text, bool is_country_field)
{
    const char *country = fc_country_of_site(fc_span_str(text));
    /* fc_country_of_site refuses three-letter country codes, because site codes look the same:
     * "BHS" is both a data centre and the Bahamas. In a field meant for countries, they are
     * safe. */
    if (!country && is_country_field && strlen(text) == 3)
        country = fc_country_find(fc_span_str(text));
    if (!country && fc_iri_ok(text))
        country = fc_gazetteer_find(text).country;
    return country;
}

/* Adds each country of "Germany, France". Adds nothing and returns false unless all are
 * countries. */
static bool add_countries(struct fc_describer *describer, struct sites *sites, const char *text)
{
    const uint32_t before = sites->places.count;
    for (text += strspn(text, ",; "); *text; text += strspn(text, ",; ")) {
        const size_t len = strcspn(text, ",;");
        const char *country = fc_country_of_site(fc_span(text, len));
        if (!country) {
            sites->places.count = before;
            return false;
        }
        fc_desc_add_string(describer, &sites->places, country);
        text += len;
    }
    return sites->places.count > before;
}

/* Returns the text that best identifies a site, or NULL. If the document describes the site in a
 * `node`, this is its country, town, title or id, in that order. Otherwise it is the object's own
 * text or IRI. */
static const char *site_text(struct fc_describer *describer, struct fc_desc_object *object,
                             const struct fc_desc_node *node)
{
    const char *text = node ? NULL : fc_desc_scalar(describer, object);
    for (const enum fc_property *property =
             FC_PROPS(FC_PROP_COUNTRY, FC_PROP_LOCALITY, FC_PROP_TITLE);
         !text && *property; property++)
        text = fc_desc_first_scalar(describer, node, *property);
    return text ? text : fc_desc_id(node);
}

/* Records the site that is one value of a location property. */
static void add_site(struct fc_describer *describer, struct sites *sites,
                     struct fc_desc_object *object)
{
    const struct fc_desc_node *node = fc_desc_node_of(describer, object);
    const char *text = site_text(describer, object, node);
    const char *country = text ? country_of_text(text, object->property == FC_PROP_COUNTRY) : NULL;
    /* "Europe" is not a known country, as it is larger than the EU. country_of_text refuses it,
     * whereas fc_country_find_by_name and fc_desc_country read it as "EU". So it is detected as a
     * name that only the more lenient lookup accepts, and its address is then not consulted. */
    const bool is_europe =
        text && !country && fc_country_find_by_name(fc_span_str(fc_iri_local(text)));

    /* Record every country in the site's addresses. This returns false if one of them is
     * "Europe". */
    if (!is_europe && !fc_desc_all_countries(describer, node, &sites->places)) {
        sites->incomplete = true;
        return;
    }
    const char *address_country = node && !is_europe ? fc_desc_country(describer, node) : NULL;

    /* The country in the site's address is preferred to the one that its text names. Without
     * either, the text may still be a list of countries. If it is not, the site's country is
     * unknown, and the text is kept only if it is a place name or a site code. */
    if (address_country || country) {
        fc_desc_add_string(describer, &sites->places, address_country ? address_country : country);
    } else if (!text || fc_iri_ok(text)) {
        sites->incomplete = true;
    } else if (!add_countries(describer, sites, text)) {
        sites->incomplete = true;
        if (is_sentence(text))
            object->is_used = false; /* leave it to the full-text search */
        else
            fc_desc_add_string(describer, is_site_code(text) ? &sites->site_codes : &sites->places,
                               text);
    }
}

/* Adds the sites that the node itself states, and returns false if it states none. Only the first
 * of these properties that it has is read: an explicit storage location (FC_PROP_HOSTING), a
 * general location, a country, a postal address. A postal address counts only for a resource,
 * because that of an offer or a company says where the provider is, not the data. */
static bool add_sites_of(struct fc_describer *describer, struct sites *sites,
                         const struct fc_desc_node *node)
{
    const bool is_resource = node != describer->subject && node->class != FC_CLASS_PARTICIPANT;
    for (const enum fc_property *property =
             FC_PROPS(FC_PROP_HOSTING, FC_PROP_LOCATION, FC_PROP_COUNTRY, FC_PROP_ADDRESS);
         *property; property++) {
        struct fc_desc_objects objects = fc_desc_objects_of(describer, node, *property);
        if (objects.count == 0 || (*property == FC_PROP_ADDRESS && !is_resource))
            continue;
        for (uint32_t i = 0; i < objects.count; i++)
            add_site(describer, sites, &objects.items[i]);
        return true;
    }
    return false;
}

/* Whether the node has one of Gaia-X's classes for things that must be at some place. */
static bool is_physical(const struct fc_desc_node *node)
{
    static const char *const classes[] = {"Datacenter", "Region", "AvailabilityZone",
                                          "PhysicalResource", "PointOfPresence"};
    for (size_t i = 0; i < sizeof classes / sizeof classes[0]; i++)
        if (fc_stmt_has_type_named(node->source, classes[i]))
            return true;
    return false;
}

static bool visit_node(struct fc_describer *describer, struct sites *sites,
                       struct fc_desc_node *node, unsigned hops);

/* Adds the sites behind a link, and returns whether there are any. `hops` is the number of links
 * that may still be followed. */
/* NOLINTNEXTLINE(misc-no-recursion): bounded by the hops */
static bool follow_link(struct fc_describer *describer, struct sites *sites,
                        struct fc_desc_object *link, unsigned hops)
{
    struct fc_desc_node *node = fc_desc_node_of(describer, link);
    const bool is_host = link->property == FC_PROP_HOSTED_ON;

    /* A host that is given as plain text, as in "region": "eu-west-2", is itself the site. */
    if (!node && is_host && link->text && !fc_iri_ok(link->text)) {
        add_site(describer, sites, link);
        return true;
    }

    /* The target is not described, or is too many links away, so it may be anywhere. That makes the
     * result incomplete for a host or a part, but not for FC_PROP_SERVICE, which links to a service
     * that only gives access to the data (dcat:accessService, gx:exposedThrough). */
    if (!node || hops == 0) {
        if (link->property != FC_PROP_SERVICE)
            sites->incomplete = true;
        return false;
    }
    if (node == describer->subject)
        return false;

    /* If the node has been reached by another path, its sites have been added already. */
    const bool visited = node->visit_mark == describer->visit_mark;
    const bool located = visited ? node->located : visit_node(describer, sites, node, hops - 1);

    /* A host or a physical resource is somewhere, even if the document does not say where. Other
     * parts, such as software, need not have a location. */
    if (!located && (is_host || is_physical(node)))
        sites->incomplete = true;
    return located;
}

/* Adds the sites of a node and of what it links to, and returns whether there are any. The search
 * stops at a resource that states its location, because its parts are taken to be there too. The
 * links of the offer itself are always followed. */
/* NOLINTNEXTLINE(misc-no-recursion): bounded by the hops */
static bool visit_node(struct fc_describer *describer, struct sites *sites,
                       struct fc_desc_node *node, unsigned hops)
{
    node->visit_mark = describer->visit_mark;
    node->located = add_sites_of(describer, sites, node);
    if (node->located && node != describer->subject)
        return true;
    for (const enum fc_property *property =
             FC_PROPS(FC_PROP_HOSTED_ON, FC_PROP_PART, FC_PROP_SERVICE);
         *property; property++) {
        struct fc_desc_objects links = fc_desc_objects_of(describer, node, *property);
        for (uint32_t i = 0; i < links.count; i++)
            if (follow_link(describer, sites, &links.items[i], hops))
                node->located = true;
    }
    return node->located;
}

/* Adds the sites of the document's other resources, if their credentials have the same issuer as
 * the offer's. Before 2024, a Gaia-X offering did not link to its resources: they only stood in the
 * same document. */
static void visit_unlinked_resources(struct fc_describer *describer, struct sites *sites)
{
    const uint32_t offer_issuer =
        fc_stmt_issuer_bit(describer->credential ? describer->credential->source : NULL);
    for (uint32_t i = 0; i < describer->statements->subject_count; i++) {
        const struct fc_stmt_subject *subject = &describer->statements->subjects[i];
        struct fc_desc_node *node = &describer->nodes[subject->node->number];
        const bool is_resource =
            node->class == FC_CLASS_RESOURCE || node->class == FC_CLASS_ACCESS_POINT;
        if (!is_resource || node->visit_mark == describer->visit_mark ||
            fc_stmt_issuer_bit(subject->credential) != offer_issuer)
            continue;
        if (!visit_node(describer, sites, node, SITE_HOPS_MAX) && is_physical(node))
            sites->incomplete = true;
    }
}

void fc_describe_hosting(struct fc_describer *describer)
{
    struct sites sites = {0};
    if (!fc_document_is_offer(fc_span_str(describer->result->kind)))
        return;
    describer->visit_mark++; /* starts a traversal with no node visited */
    if (!visit_node(describer, &sites, describer->subject, SITE_HOPS_MAX))
        visit_unlinked_resources(describer, &sites);
    describer->result->hosting = fc_desc_dedup_strings(describer, &sites.places);
    describer->result->site_codes = fc_desc_dedup_strings(describer, &sites.site_codes);
    /* Sites may also have been missed if the describer's work budget ran out, or if a limit kept
     * links to other entries from being followed. */
    describer->result->hosting_incomplete =
        sites.incomplete || describer->budget <= 0 || describer->result->links_cut;
}
