/* Finds where an offer's data is stored.
 *
 * The search starts at the offer's RDF node, and follows its links to hosts, parts and access
 * services. Backups and the services that it depends on count too. Each stated location is a site,
 * and is recorded as one of:
 * - a country code: "DE" for "Germany", or for an address there;
 * - a place name whose country is not known: "Frankfurt", "Europe";
 * - a site code, which is a provider's own name for a data centre: "fsn1".
 *
 * The filter "only in the EU" must not match an offer that may also have sites elsewhere. So the
 * result is marked as incomplete if the country of any site is unknown, or if a link that may lead
 * to further sites cannot be followed. */
#include "store/model/description/walk.h"
#include "store/model/document/country.h"
#include "store/model/document/text.h"
#include "store/util/ascii.h"

enum { SITE_HOPS_MAX = 6, PLACE_NAME_WORDS = 5 };

struct sites {
    /* Lists of strings. `places` has both country codes and place names. */
    struct fc_desc_list places, site_codes;
    struct fc_desc_list located; /* struct fc_desc_site */
    bool incomplete;             /* the country of some site is unknown */
    bool has_unknown;            /* and the document states that site */
    bool is_further;             /* backups and dependencies are being added */
};

static void add_unknown(struct sites *sites, struct fc_desc_object *object)
{
    sites->incomplete = true;
    /* A part or a dependency that says nothing about its location need not be a site. */
    if (object->property != FC_PROP_PART && object->property != FC_PROP_DEPENDENCY)
        sites->has_unknown = true;
    object->unread = FC_UNREAD_HOSTING;
}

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
    const char *text = node ? nullptr : fc_desc_scalar(describer, object);
    for (const enum fc_property *property =
             FC_PROPS(FC_PROP_COUNTRY, FC_PROP_LOCALITY, FC_PROP_TITLE);
         !text && *property; property++)
        text = fc_desc_first_scalar(describer, node, *property);
    return text ? text : fc_desc_id(node);
}

/* Records a site's town and coordinates, if it has any. `country` may be NULL. */
static void locate(struct fc_describer *describer, struct sites *sites,
                   struct fc_desc_object *object, const struct fc_desc_node *holder,
                   const char *country)
{
    const struct fc_desc_node *node = fc_desc_node_of(describer, object);
    struct fc_desc_site site = {.country = country && strlen(country) == 2 ? country : nullptr};
    if (sites->is_further)
        return;
    if (!node && !country && object->text &&
        fc_town_find(fc_span_str(object->text), nullptr).country)
        site.town = object->text;
    site =
        fc_desc_read_site(describer, node, holder == describer->subject ? nullptr : holder, site);
    if (site.town || site.has_point)
        fc_desc_append(describer, &sites->located, &site, sizeof site);
}

static int compare_sites(const void *left, const void *right)
{
    const struct fc_desc_site *a = left, *b = right;
    const int orders[] = {fc_desc_compare(a->country, b->country),
                          fc_desc_compare(a->town, b->town),
                          FC_PRICE_ORDER(a->point.latitude, b->point.latitude),
                          FC_PRICE_ORDER(a->point.longitude, b->point.longitude)};
    for (size_t i = 0; i < sizeof orders / sizeof orders[0]; i++)
        if (orders[i] != 0)
            return orders[i];
    return 0;
}

static void add_site_node(struct fc_describer *describer, const struct fc_desc_node *node)
{
    fc_desc_append(describer, &describer->site_nodes, (const void *)&node, sizeof(void *));
}

/* Records the site that is one value of a location property of `holder`, which may be NULL. */
static void add_site(struct fc_describer *describer, struct sites *sites,
                     struct fc_desc_object *object, const struct fc_desc_node *holder)
{
    const struct fc_desc_node *node = fc_desc_node_of(describer, object);
    const char *text = site_text(describer, object, node);
    const char *country = fc_desc_country_of_text(text, object->property == FC_PROP_COUNTRY);
    /* "Europe" is larger than the EU, for which fc_desc_country would take it. */
    const bool is_europe = text && fc_country_is_continent(fc_span_str(text));
    object->is_placed = true;

    /* Record every country in the site's addresses. This returns false if one of them is
     * "Europe". */
    if (!is_europe && !fc_desc_all_countries(describer, node, &sites->places)) {
        add_unknown(sites, object);
        return;
    }
    const char *address_country = node && !is_europe ? fc_desc_country(describer, node) : nullptr;

    /* The country in the site's address is preferred to the one that its text names. Without
     * either, the text may still be a list of countries. If it is not, the site's country is
     * unknown, and the text is kept only if it is a place name or a site code. */
    locate(describer, sites, object, holder, address_country ? address_country : country);
    if (!holder || holder == describer->subject)
        add_site_node(describer, node);
    if (address_country || country) {
        fc_desc_add_string(describer, &sites->places, address_country ? address_country : country);
    } else if (!text || fc_iri_ok(text)) {
        add_unknown(sites, object);
    } else if (!add_countries(describer, sites, text)) {
        add_unknown(sites, object);
        if (is_sentence(text))
            object->is_used = false; /* leave it to the full-text search */
        else
            fc_desc_add_string(describer, is_site_code(text) ? &sites->site_codes : &sites->places,
                               text);
    }
}

/* Adds the sites that the node itself states, and returns false if it states none. A resource is at
 * all of these: an explicit storage location (FC_PROP_HOSTING), a general location, a country, a
 * postal address. Of an offer or a company only the first that it has is read, and never the postal
 * address, which says where the provider is, not the data. */
static bool add_sites_of(struct fc_describer *describer, struct sites *sites,
                         const struct fc_desc_node *node)
{
    const bool is_resource = node != describer->subject && node->class != FC_CLASS_PARTICIPANT;
    bool has_site = false;
    for (const enum fc_property *property =
             FC_PROPS(FC_PROP_HOSTING, FC_PROP_LOCATION, FC_PROP_COUNTRY, FC_PROP_ADDRESS);
         *property && (is_resource || !has_site); property++) {
        struct fc_desc_objects objects = fc_desc_objects_of(describer, node, *property);
        if (objects.count == 0 || (*property == FC_PROP_ADDRESS && !is_resource))
            continue;
        for (uint32_t i = 0; i < objects.count; i++)
            add_site(describer, sites, &objects.items[i], node);
        has_site = true;
    }
    return has_site;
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

/* How far a search has come. */
struct reach {
    unsigned hops;      /* the number of links that may still be followed */
    bool is_in_a_place; /* within a located data centre, where parts without a location are too */
};

static const struct reach start = {SITE_HOPS_MAX, false};

static bool visit_node(struct fc_describer *describer, struct sites *sites,
                       struct fc_desc_node *node, struct reach reach);

/* Adds the sites behind a link, and returns whether there are any. */
/* NOLINTNEXTLINE(misc-no-recursion): bounded by the hops */
static bool follow_link(struct fc_describer *describer, struct sites *sites,
                        struct fc_desc_object *link, struct reach reach)
{
    struct fc_desc_node *node = fc_desc_node_of(describer, link);
    const bool is_elsewhere =
        link->property == FC_PROP_BACKUP || link->property == FC_PROP_DEPENDENCY;
    const bool is_host = link->property == FC_PROP_HOSTED_ON || link->property == FC_PROP_BACKUP;

    /* A host that is given as plain text, as in "region": "eu-west-2", is itself the site. Within a
     * located data centre, such a text only names its zone, unless it is a country. */
    const char *text = link->node ? fc_desc_id(link->node) : link->text;
    const bool is_name = link->text && !fc_iri_ok(text) && !reach.is_in_a_place;
    if (!node && is_host && (is_name || fc_desc_country_of_text(text, false))) {
        add_site(describer, sites, link, nullptr);
        return true;
    }
    if (node == describer->subject)
        return false;

    /* If the node has been reached by another path, its sites have been added already. */
    const bool is_new = node && node->visit_mark != describer->visit_mark;
    if (is_new && reach.hops == 0) {
        add_unknown(sites, link);
        return false;
    }
    if (is_new)
        visit_node(describer, sites, node, (struct reach){reach.hops - 1, reach.is_in_a_place});
    if (node && node->located)
        return true;

    /* A host or a physical resource is somewhere, even if the document does not say where, and so
     * may be a part that is not described. Other parts, such as software, need no location. Nor
     * does a service that only gives access to the data (dcat:accessService). */
    const bool is_somewhere = node ? is_physical(node) : link->property != FC_PROP_SERVICE;
    if ((is_host || is_elsewhere || is_somewhere) && !reach.is_in_a_place)
        add_unknown(sites, link);
    return false;
}

/* Adds the sites of a node and of what it links to, and returns whether there are any. */
/* NOLINTNEXTLINE(misc-no-recursion): bounded by the hops */
static bool visit_node(struct fc_describer *describer, struct sites *sites,
                       struct fc_desc_node *node, struct reach reach)
{
    node->visit_mark = describer->visit_mark;
    node->located = add_sites_of(describer, sites, node);
    /* What a located data centre contains is no further site, but what a region contains is. */
    const bool is_outermost = node->located && node != describer->subject && !reach.is_in_a_place;
    const uint32_t sites_before = describer->site_nodes.count;
    node->is_site = node != describer->subject && (node->located || is_physical(node));
    /* A region's own address says nothing about its data centres. */
    if (fc_stmt_has_type_named(node->source, "Region"))
        reach.is_in_a_place = reach.is_in_a_place && !node->located;
    else if (node->is_site && node->located && is_physical(node))
        reach.is_in_a_place = true;
    for (const enum fc_property *property =
             FC_PROPS(FC_PROP_HOSTED_ON, FC_PROP_PART, FC_PROP_SERVICE);
         *property; property++) {
        struct fc_desc_objects links = fc_desc_objects_of(describer, node, *property);
        for (uint32_t i = 0; i < links.count; i++)
            if (follow_link(describer, sites, &links.items[i], reach))
                node->located = true;
    }
    if (is_outermost && describer->site_nodes.count == sites_before)
        add_site_node(describer, node);
    return node->located;
}

struct further_sites {
    struct fc_describer *describer;
    struct sites *sites;
};

/* A walk's visitor, because a backup policy or a dependency may stand at any depth. */
static void add_further_site(void *ctx, const struct fc_walk_step *step)
{
    const struct further_sites *further = ctx;
    const enum fc_property property = step->object->property;
    if (step->context != FC_WALK_HARMLESS &&
        (property == FC_PROP_BACKUP || property == FC_PROP_DEPENDENCY))
        follow_link(further->describer, further->sites, step->object, start);
}

/* Adds the sites of the document's other resources, if their credentials have the same issuer as
 * the offer's. Before 2024, a Gaia-X offering did not link to its resources: they only stood in the
 * same document. */
static void visit_unlinked_resources(struct fc_describer *describer, struct sites *sites)
{
    const uint32_t offer_issuer =
        fc_stmt_issuer_bit(describer->credential ? describer->credential->source : nullptr);
    for (uint32_t i = 0; i < describer->statements->subject_count; i++) {
        const struct fc_stmt_subject *subject = &describer->statements->subjects[i];
        struct fc_desc_node *node = &describer->nodes[subject->node->number];
        const bool is_resource =
            node->class == FC_CLASS_RESOURCE || node->class == FC_CLASS_ACCESS_POINT;
        if (!is_resource || node->visit_mark == describer->visit_mark ||
            fc_stmt_issuer_bit(subject->credential) != offer_issuer)
            continue;
        if (!visit_node(describer, sites, node, start) && is_physical(node))
            sites->incomplete = true;
    }
}

void fc_describe_hosting(struct fc_describer *describer)
{
    struct sites sites = {};
    if (!fc_document_is_offer(fc_span_str(describer->result->kind)))
        return;
    describer->visit_mark++; /* starts a traversal with no node visited */
    if (!visit_node(describer, &sites, describer->subject, start))
        visit_unlinked_resources(describer, &sites);
    if (fc_desc_any_has(describer, FC_PROP_BACKUP) ||
        fc_desc_any_has(describer, FC_PROP_DEPENDENCY)) {
        const bool has_own_site = sites.places.count > 0;
        sites.is_further = true;
        fc_desc_walk(describer, add_further_site, &(struct further_sites){describer, &sites});
        /* These do not say where the data itself is. */
        sites.incomplete = sites.incomplete || (!has_own_site && sites.places.count > 0);
    }
    fc_desc_dedup(describer, &sites.located, sizeof(struct fc_desc_site), compare_sites);
    describer->has_unknown_site = sites.has_unknown;
    describer->result->sites = sites.located.items;
    describer->result->site_count = sites.located.count;
    describer->result->hosting = fc_desc_dedup_strings(describer, &sites.places);
    describer->result->site_codes = fc_desc_dedup_strings(describer, &sites.site_codes);
    /* Sites may also have been missed if the describer's work budget ran out, or if a limit kept
     * links to other entries from being followed. */
    describer->result->hosting_incomplete = sites.incomplete || describer->budget <= 0 ||
                                            describer->result->links_cut ||
                                            describer->has_unknown_service;
}
