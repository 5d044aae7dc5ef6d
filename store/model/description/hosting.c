/* Where an offer's data is stored. A filter that promises "only in the EU" must also know whether
 * the offer has sites whose country the document does not give. */
#include "store/model/codes/gazetteer.h"
#include "store/model/description/describer.h"
#include "store/model/document/country.h"
#include "store/model/document/text.h"
#include "store/util/ascii.h"

enum { SITE_HOPS_MAX = 6, PLACE_NAME_WORDS = 5 };

struct sites {
    /* Lists of strings: countries or place names, and providers' site codes. */
    struct fc_desc_list places, codes;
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

static bool is_sentence(const char *text)
{
    unsigned words = 1;
    for (; *text; text++)
        if (*text == ' ')
            words++;
    return words > PLACE_NAME_WORDS;
}

static const char *country_of_text(const char *text, bool is_country_field)
{
    const char *code = fc_country_of_site(fc_span_str(text));
    if (!code && is_country_field && strlen(text) == 3)
        code = fc_country_find(fc_span_str(text));
    if (!code && fc_iri_ok(text))
        code = fc_gazetteer_find(text).country;
    return code;
}

/* Adds each country of "Germany, France". Adds nothing and returns false unless all are
 * countries. */
static bool add_countries(struct fc_describer *describer, struct sites *sites, const char *text)
{
    const uint32_t before = sites->places.count;
    for (text += strspn(text, ",; "); *text; text += strspn(text, ",; ")) {
        const size_t len = strcspn(text, ",;");
        const char *code = fc_country_of_site(fc_span(text, len));
        if (!code) {
            sites->places.count = before;
            return false;
        }
        fc_desc_add_string(describer, &sites->places, code);
        text += len;
    }
    return sites->places.count > before;
}

static const char *text_of(struct fc_describer *describer, struct fc_desc_object *object,
                           const struct fc_desc_node *node)
{
    const char *text = node ? NULL : fc_desc_scalar(describer, object);
    for (const enum fc_property *property =
             FC_PROPS(FC_PROP_COUNTRY, FC_PROP_LOCALITY, FC_PROP_TITLE);
         !text && *property; property++)
        text = fc_desc_first_scalar(describer, node, *property);
    return text ? text : fc_desc_id(node);
}

static void add_site(struct fc_describer *describer, struct sites *sites,
                     struct fc_desc_object *object)
{
    const struct fc_desc_node *node = fc_desc_node_of(describer, object);
    const char *text = text_of(describer, object, node);
    const char *code = text ? country_of_text(text, object->property == FC_PROP_COUNTRY) : NULL;
    /* fc_country_named takes "Europe" for the EU, which country_of_text refuses to do. */
    const bool is_continent = text && !code && fc_country_named(fc_span_str(fc_iri_local(text)));
    const char *stated = node && !is_continent ? fc_desc_country(describer, node) : NULL;

    if (stated || code) {
        fc_desc_add_string(describer, &sites->places, stated ? stated : code);
    } else if (!text || fc_iri_ok(text)) {
        sites->incomplete = true;
    } else if (!add_countries(describer, sites, text)) {
        sites->incomplete = true;
        if (is_sentence(text))
            object->is_used = false; /* leave it to the full-text search */
        else
            fc_desc_add_string(describer, is_site_code(text) ? &sites->codes : &sites->places,
                               text);
    }
}

/* Returns false if the node does not say where it is. A postal address counts only for a resource,
 * because an offer's is that of its provider. */
static bool add_sites_of(struct fc_describer *describer, struct sites *sites,
                         const struct fc_desc_node *node)
{
    const bool is_resource = node != describer->main && node->class != FC_CLASS_PARTICIPANT;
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

/* Adds the sites behind a link, and returns whether it leads to a location. */
/* NOLINTNEXTLINE(misc-no-recursion): bounded by the hops */
static bool follow_link(struct fc_describer *describer, struct sites *sites,
                        struct fc_desc_object *link, unsigned hops)
{
    struct fc_desc_node *node = fc_desc_node_of(describer, link);
    const bool is_host = link->property == FC_PROP_HOSTED_ON;
    if (!node && is_host && link->text && !fc_iri_ok(link->text)) {
        add_site(describer, sites, link);
        return true;
    }
    if (!node || hops == 0) { /* what it links may be anywhere */
        if (link->property != FC_PROP_SERVICE)
            sites->incomplete = true;
        return false;
    }
    if (node == describer->main)
        return false;
    const bool visited =
        node->visit_mark == describer->visit_mark; /* then its sites have been added */
    const bool located = visited ? node->located : visit_node(describer, sites, node, hops - 1);
    if (!located && (is_host || is_physical(node)))
        sites->incomplete = true;
    return located;
}

/* Returns whether the node, or something that it links, has a location. What lies inside a located
 * resource is at the same place. */
/* NOLINTNEXTLINE(misc-no-recursion): bounded by the hops */
static bool visit_node(struct fc_describer *describer, struct sites *sites,
                       struct fc_desc_node *node, unsigned hops)
{
    node->visit_mark = describer->visit_mark;
    node->located = add_sites_of(describer, sites, node);
    if (node->located && node != describer->main)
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

/* Before 2024, a Gaia-X offering did not refer to the resources that its issuer states beside it.
 */
static void visit_unlinked(struct fc_describer *describer, struct sites *sites)
{
    const uint32_t issuer =
        fc_stmt_issuer_bit(describer->credential ? describer->credential->source : NULL);
    for (uint32_t i = 0; i < describer->statements->subject_count; i++) {
        const struct fc_stmt_subject *subject = &describer->statements->subjects[i];
        struct fc_desc_node *node = &describer->nodes[subject->node->number];
        const bool is_resource =
            node->class == FC_CLASS_RESOURCE || node->class == FC_CLASS_ACCESS_POINT;
        if (!is_resource || node->visit_mark == describer->visit_mark ||
            fc_stmt_issuer_bit(subject->credential) != issuer)
            continue;
        if (!visit_node(describer, sites, node, SITE_HOPS_MAX) && is_physical(node))
            sites->incomplete = true;
    }
}

void fc_describe_hosting(struct fc_describer *describer)
{
    struct sites sites = {0};
    if (!fc_document_is_offer(fc_span_str(describer->about->kind)))
        return;
    describer->visit_mark++;
    if (!visit_node(describer, &sites, describer->main, SITE_HOPS_MAX))
        visit_unlinked(describer, &sites);
    describer->about->hosting = fc_desc_strings_of(describer, &sites.places);
    describer->about->site_codes = fc_desc_strings_of(describer, &sites.codes);
    describer->about->hosting_incomplete =
        sites.incomplete || describer->budget <= 0 || describer->about->links_cut;
}
