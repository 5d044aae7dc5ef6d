/* Completes an offer from the other entries that it links to.
 *
 * An offer often gives only the IRI of its provider, data centre or price, which is published as an
 * entry of its own. The statements of that entry are copied into the offer's (grafted), so that the
 * rest of the description reads them as if they were in one document. The linked entries come from
 * the offer's stored supplement, or from a callback while that supplement is being built
 * (supplement.h).
 *
 * Grafted statements may have links of their own, so the work proceeds in steps, each of which
 * follows the links that the previous one brought in. They are taken in sorted order, so that every
 * replica stops at the same link when a limit is reached.
 *
 * A second round follows the links that can only reveal further sites, parties or laws. A label
 * need not list the entries that it adds. That round begins with
 * what a size inherits from its service (inheritance.h). */
#include <stdlib.h>

#include "store/model/codes/gazetteer.h"
#include "store/model/description/inheritance.h"
#include "store/model/description/list_entry.h"
#include "store/model/description/walk.h"
#include "store/model/document/country.h"
#include "store/model/document/graft.h"
#include "store/model/document/text.h"
#include "store/util/ascii.h"

/* How a link is treated, depending on its property. */
enum link_rule {
    NOT_FOLLOWED,
    PASS_THROUGH, /* the target is not looked up, but the links within it are */
    OPTIONAL,     /* often a mere web address or name, so a miss is not reported */
    REQUIRED,     /* a miss is reported as unresolved */
};

static const uint8_t rules[FC_PROP_COUNT] = {
    [FC_PROP_DISTRIBUTION] = PASS_THROUGH,
    [FC_PROP_CREDENTIAL_SUBJECT] = PASS_THROUGH,
    [FC_PROP_OWNER] = OPTIONAL,
    [FC_PROP_PARTY] = OPTIONAL,
    [FC_PROP_CONTACT] = OPTIONAL,
    [FC_PROP_REGISTRATION] = OPTIONAL,
    [FC_PROP_TERMS] = OPTIONAL,
    [FC_PROP_CERTIFICATION] = OPTIONAL,
    [FC_PROP_PLAN] = OPTIONAL,
    [FC_PROP_PORTABILITY] = REQUIRED,
    [FC_PROP_LEGAL_DOCUMENT] = REQUIRED,
    [FC_PROP_PROVIDER] = REQUIRED,
    [FC_PROP_ADDRESS] = REQUIRED,
    [FC_PROP_HEADQUARTERS] = REQUIRED,
    [FC_PROP_PARENT] = REQUIRED,
    [FC_PROP_HOSTING] = REQUIRED,
    [FC_PROP_LOCATION] = REQUIRED,
    [FC_PROP_HOSTED_ON] = REQUIRED,
    [FC_PROP_PART] = REQUIRED,
    [FC_PROP_SUBCONTRACTOR] = REQUIRED,
    [FC_PROP_TRANSFER] = REQUIRED,
    [FC_PROP_SECTION] = REQUIRED,
    [FC_PROP_OFFER] = REQUIRED,
    [FC_PROP_PRICE_COMPONENT] = REQUIRED,
    [FC_PROP_SERVICE] = REQUIRED,
};

/* The properties whose targets bring countries. In the second round, such a target is looked up
 * even if the document describes it too, and the values of both descriptions add up. */
static const bool brings_countries[FC_PROP_COUNT] = {
    [FC_PROP_PROVIDER] = true,     [FC_PROP_OWNER] = true,          [FC_PROP_PARTY] = true,
    [FC_PROP_PARENT] = true,       [FC_PROP_SUBCONTRACTOR] = true,  [FC_PROP_TRANSFER] = true,
    [FC_PROP_ADDRESS] = true,      [FC_PROP_HEADQUARTERS] = true,   [FC_PROP_COUNTRY] = true,
    [FC_PROP_JURISDICTION] = true, [FC_PROP_LEGAL_DOCUMENT] = true, [FC_PROP_HOSTING] = true,
    [FC_PROP_LOCATION] = true,     [FC_PROP_HOSTED_ON] = true,      [FC_PROP_PART] = true,
    [FC_PROP_BACKUP] = true,       [FC_PROP_DEPENDENCY] = true,
};

struct link {
    const char *iri;
    const struct fc_stmt_node *node; /* NULL if the link is written as a string */
    enum fc_property property;
    bool report_if_missing;
};

/* The state while one offer is assembled from its linked entries. */
struct assembly {
    struct fc_describer *describer;
    bool services_only; /* follow only distributions and services */
    bool is_second_round;
    struct fc_desc_list pending; /* the struct link items of the current step */
    struct fc_desc_list tried;   /* the IRIs looked up so far */
    /* Strings: the keys of grafted entries, the unresolved IRIs, and the issuers of grafted
     * entries. */
    struct fc_desc_list keys, unresolved, issuers;
    uint32_t graft_count;
    size_t grafted_bytes;
};

/* Whether a node only refers to something that is described elsewhere. Such a node may still have a
 * title, description, version or price type, because TM Forum's references repeat those of their
 * target. */
static bool is_reference(const struct fc_desc_node *node)
{
    if (node->is_subject)
        return false;
    /* NGSI-LD writes a link as {"type": "Relationship", "object": IRI}. */
    if (fc_stmt_has_type_named(node->source, "Relationship"))
        return true;
    for (uint32_t i = 0; i < node->objects.count; i++) {
        const enum fc_property property = node->objects.items[i].property;
        const bool repeats = property == FC_PROP_TITLE || property == FC_PROP_DESCRIPTION ||
                             property == FC_PROP_VERSION || property == FC_PROP_PRICE_TYPE;
        if (!repeats && property != FC_PROP_IGNORED && property != FC_PROP_TYPE &&
            property != FC_PROP_ROLE)
            return false;
    }
    return true;
}

static bool is_linkable_iri(const char *text)
{
    if (!text || strnlen(text, FC_KEY_BYTES_MAX + 1) > FC_KEY_BYTES_MAX)
        return false;
    const bool is_global =
        strstr(text, "://") || strncmp(text, "urn:", 4) == 0 || strncmp(text, "did:", 4) == 0;
    return is_global && fc_iri_ok(text) && !fc_is_list_key(text);
}

/* Returns the key that the entry behind a reference would have, or NULL. It mirrors how keys are
 * chosen in store/model/document/identity.c. "href" is TM Forum's member for the target, and
 * "object" is NGSI-LD's. */
static const char *target_of(struct fc_describer *describer, const struct fc_stmt_node *node)
{
    if (is_linkable_iri(node->id))
        return node->id;
    if (node->id && fc_ascii_is_uuid(node->id))
        return fc_desc_printf(describer, "urn:uuid:%s", node->id);
    const char *address = fc_stmt_text(fc_stmt_values_named(node, "href"));
    if (!address)
        address = fc_stmt_text(fc_stmt_values_named(node, "object"));
    return is_linkable_iri(address) ? address : nullptr;
}

/* Whether the link is listed as unresolved if no entry is found. There are two exceptions among the
 * REQUIRED links: a provider whose name the reference already gives, and exit terms or a legal
 * document written as a string, which may just be the URL of a web page. */
static bool should_report_missing(const struct fc_desc_object *object,
                                  const struct fc_desc_node *node)
{
    const enum fc_property property = object->property;
    if (property == FC_PROP_PROVIDER)
        return !fc_desc_has(node, FC_PROP_TITLE);
    if (property == FC_PROP_PORTABILITY || property == FC_PROP_LEGAL_DOCUMENT)
        return object->node != nullptr;
    return rules[property] == REQUIRED || property == FC_PROP_BACKUP ||
           property == FC_PROP_DEPENDENCY;
}

/* Whether the IRI is that of a known country or town, which needs no entry. */
static bool is_place(const struct link *link)
{
    const bool may_be_place = link->property == FC_PROP_LOCATION ||
                              link->property == FC_PROP_HOSTING || link->property == FC_PROP_BACKUP;
    return may_be_place &&
           (fc_country_of_site(fc_span_str(link->iri)) || fc_gazetteer_find(link->iri).country);
}

/* Queues the object if it refers to something that the document does not describe itself. */
static void queue_link(struct assembly *assembly, const struct fc_desc_object *object,
                       const struct fc_desc_node *node)
{
    struct link link = {.node = node ? node->source : nullptr,
                        .property = object->property,
                        .report_if_missing = should_report_missing(object, node)};
    if (node && is_reference(node))
        link.iri = target_of(assembly->describer, node->source);
    else if (!node && is_linkable_iri(object->text))
        link.iri = object->text;
    if (!link.iri && node && assembly->is_second_round && brings_countries[link.property] &&
        is_linkable_iri(node->source->id)) {
        link.iri = node->source->id;
        link.report_if_missing = false;
    }
    if (link.iri && !is_place(&link))
        fc_desc_append(assembly->describer, &assembly->pending, &link, sizeof link);
}

static enum link_rule rule_of(const struct assembly *assembly, const struct fc_desc_object *object)
{
    const enum fc_property property = object->property;
    if (assembly->services_only && property != FC_PROP_DISTRIBUTION && property != FC_PROP_SERVICE)
        return NOT_FOLLOWED;
    if (!assembly->is_second_round)
        return rules[property];
    if (fc_desc_is_harmless(object))
        return NOT_FOLLOWED;
    if (property == FC_PROP_BACKUP || property == FC_PROP_DEPENDENCY)
        return REQUIRED;
    if (property == FC_PROP_FLAVOUR)
        return OPTIONAL;
    if (rules[property] != NOT_FOLLOWED)
        return rules[property];
    /* Gaia-X gives every detail of an offer a credential of its own. Elsewhere, an unknown link may
     * as well lead to a similar offer. */
    const bool is_detail = (property == FC_PROP_OTHER || property == FC_PROP_EXPORT_MEANS) &&
                           object->node && object->name->iri && strstr(object->name->iri, "gaia-x");
    return is_detail ? OPTIONAL : PASS_THROUGH;
}

/* NOLINTNEXTLINE(misc-no-recursion): bounded by the depth */
static void find_links(struct assembly *assembly, struct fc_desc_node *from, unsigned depth)
{
    enum { DEPTH_MAX = 32 };
    struct fc_describer *describer = assembly->describer;
    from->visit_mark = describer->visit_mark;
    /* Walk the offer's graph depth first, and queue every link that leads out of the document. */
    for (uint32_t i = 0; i < from->objects.count && depth < DEPTH_MAX; i++) {
        struct fc_desc_object *object = &from->objects.items[i];
        const enum link_rule rule = rule_of(assembly, object);
        if (rule == NOT_FOLLOWED)
            continue;
        struct fc_desc_node *node =
            object->node ? object->node : fc_desc_node_of(describer, object);
        const bool is_visited = node && node->visit_mark == describer->visit_mark;
        /* In the second round, a node may have been passed through before its link is met. */
        if (is_visited && (!assembly->is_second_round || node == describer->subject))
            continue;
        if (rule != PASS_THROUGH)
            queue_link(assembly, object, node);
        if (node && !is_visited)
            find_links(assembly, node, depth + 1);
    }
}

static bool find_in_supplement(struct fc_span supplement, const char *iri, bool is_service,
                               struct fc_linked_entry *out)
{
    while (fc_supplement_next(&supplement, out))
        if (fc_span_eq(out->iri, fc_span_str(iri)) && out->is_service == is_service)
            return true;
    return false;
}

/* Looks up the linked entry with this IRI: through the callback while a supplement is being built,
 * and otherwise in the stored supplement. */
static bool find_entry(const struct fc_document_extras *extras, const struct link *link,
                       struct fc_linked_entry *out)
{
    const bool is_service = link->property == FC_PROP_VARIANT_OF;
    if (!extras)
        return false;
    if (extras->find)
        return extras->find(extras->ctx, link->iri, is_service, out);
    return find_in_supplement(extras->supplement, link->iri, is_service, out);
}

static void add_copy(struct fc_describer *describer, struct fc_desc_list *list, struct fc_span text)
{
    if (text.len > 0)
        fc_desc_add_string(describer, list,
                           fc_desc_copy(describer, (const char *)text.data, text.len));
}

/* Records that a link added no statements. `hit_limit` is false if no entry has that IRI. It is
 * true if a limit or a failed graft made us skip the link.
 *
 * A skipped entry or a missing legal document might have named a country whose law applies.
 * `law_unresolved` tells jurisdictions.c that its list is therefore incomplete. */
static void leave_unresolved(struct assembly *assembly, const struct link *link, bool hit_limit)
{
    struct fc_description *about = assembly->describer->result;
    if (link->report_if_missing || hit_limit)
        fc_desc_add_string(assembly->describer, &assembly->unresolved, link->iri);
    about->links_cut |= hit_limit;
    about->law_unresolved |=
        hit_limit || (link->report_if_missing && link->property == FC_PROP_LEGAL_DOCUMENT);
}

static bool adds_up(const struct fc_stmt_name *name)
{
    return brings_countries[fc_vocabulary_property(name).property];
}

static void graft_entry(struct assembly *assembly, const struct link *link,
                        const struct fc_linked_entry *entry)
{
    struct fc_describer *describer = assembly->describer;
    /* The describer only reads the statements elsewhere, so const is cast away here. */
    struct fc_statements *statements = (struct fc_statements *)(uintptr_t)describer->statements;
    fc_graft_filter *filter = assembly->is_second_round ? adds_up : nullptr;
    const enum fc_err err =
        fc_graft(statements, describer->arena, link->node, link->iri, entry->statements,
                 entry->is_service ? fc_inheritance_adds_up : filter);
    describer->failed |= err == FC_E_NOMEM;
    assembly->graft_count++;
    assembly->grafted_bytes += entry->statements.len;
    if (err != FC_OK) {
        leave_unresolved(assembly, link, true);
        return;
    }
    describer->result->has_inherited |= entry->is_service;
    if (entry->is_service && entry->name.len > 0)
        describer->result->service_name =
            fc_desc_copy(describer, (const char *)entry->name.data, entry->name.len);
    add_copy(describer, &assembly->keys, entry->key);
    add_copy(describer, &assembly->issuers, entry->issuer);
}

/* Looks up a link's entry and grafts its statements. `step` counts from 1, for the links in the
 * offer's own document. Returns false if there is no such entry. */
static bool follow_link(struct assembly *assembly, const struct link *link, unsigned step)
{
    const struct fc_document_extras *extras = assembly->describer->extras;
    struct fc_linked_entry entry;
    if (!find_entry(extras, link, &entry)) {
        leave_unresolved(assembly, link, false);
        return false;
    }

    /* An entry beyond a limit is recorded in the supplement without its statements. */
    if (step > FC_LINK_STEPS_MAX || assembly->graft_count == FC_LINKED_ENTRIES_MAX ||
        entry.statements.len > FC_SUPPLEMENT_BYTES_MAX - assembly->grafted_bytes)
        entry.statements.len = 0;
    /* Record the entry in the supplement that is being built, if there is one. */
    entry.is_secondary = assembly->is_second_round;
    entry.is_service = link->property == FC_PROP_VARIANT_OF;
    if (extras->supplement_out)
        fc_supplement_append(extras->supplement_out, &entry);
    if (entry.is_service)
        assembly->describer->result->service_status = entry.status;
    if (entry.statements.len > 0)
        graft_entry(assembly, link, &entry);
    else
        leave_unresolved(assembly, link,
                         entry.status != FC_SERVICE_TAKEN_DOWN && !entry.gives_only_status);
    return true;
}

/* Orders links by IRI, and those of one IRI by node, with strings last. */
static int compare_links(const void *a, const void *b)
{
    const struct link *left = a, *right = b;
    const int order = strcmp(left->iri, right->iri);
    if (order != 0)
        return order;
    if (!left->node || !right->node)
        return (left->node == nullptr) - (right->node == nullptr);
    return (left->node->number > right->node->number) - (left->node->number < right->node->number);
}

/* Whether the IRI is among the first `count` that were looked up. */
static bool was_tried(const struct assembly *assembly, uint32_t count, const char *iri)
{
    const char *const *tried = (const char *const *)assembly->tried.items;
    for (uint32_t i = 0; i < count; i++)
        if (strcmp(tried[i], iri) == 0)
            return true;
    return false;
}

/* Follows all links that have not been tried yet. Returns whether that added statements, which may
 * have further links. */
static bool take_step(struct assembly *assembly, unsigned step)
{
    struct fc_describer *describer = assembly->describer;
    const uint32_t grafts_before = assembly->graft_count, tried_before = assembly->tried.count;
    assembly->pending.count = 0;
    describer->visit_mark++;
    find_links(assembly, describer->subject, 0);
    struct link *links = assembly->pending.items;
    if (assembly->pending.count > 1)
        qsort(links, assembly->pending.count, sizeof *links, compare_links);

    for (uint32_t i = 0; i < assembly->pending.count && !describer->failed; i++) {
        const struct link *link = &links[i];
        /* Each node that refers to an IRI needs one graft. A string is skipped if the previous
         * link has the same IRI. */
        const bool repeated = i > 0 && (!link->node || link->node == link[-1].node) &&
                              strcmp(link[-1].iri, link->iri) == 0;
        if (repeated || was_tried(assembly, tried_before, link->iri))
            continue;
        if (assembly->tried.count == FC_LINK_LOOKUPS_MAX) {
            leave_unresolved(assembly, link, true);
            break;
        }
        fc_desc_add_string(describer, &assembly->tried, link->iri);
        (void)follow_link(assembly, link, step);
    }

    /* The describer's nodes must be rebuilt from the extended statements. If memory runs out, that
     * leaves no main subject. */
    if (assembly->graft_count > grafts_before)
        fc_desc_remap_nodes(describer);
    return assembly->graft_count > grafts_before && describer->subject;
}

static void take_steps(struct assembly *assembly)
{
    unsigned step = 1;
    while (take_step(assembly, step))
        step++;
}

const char *fc_desc_list_key(struct fc_describer *describer)
{
    const struct fc_desc_objects others =
        fc_desc_objects_of(describer, describer->subject, FC_PROP_OTHER);
    for (uint32_t i = 0; i < others.count; i++) {
        const struct fc_desc_object *object = &others.items[i];
        const char *iri = object->node ? object->node->source->id : object->text;
        if (strcmp(object->name->local, "wasDerivedFrom") == 0 && fc_is_list_key(iri))
            return iri;
    }
    return nullptr;
}

/* Whether a link to a size's service may well mean a manufacturer's page: it calls its target a
 * model, or is a web address on another host that is written as a string. `node` is NULL for
 * a string. */
static bool may_be_web_page(const struct fc_describer *describer, const struct fc_desc_node *node,
                            const char *iri)
{
    if (node)
        return fc_stmt_has_type_named(node->source, "ProductModel");
    const char *key = describer->statements->key;
    const struct fc_span host = fc_url_host(fc_span_str(iri));
    return host.len > 0 && !fc_span_eq(host, fc_url_host(fc_span_str(key ? key : "")));
}

/* Whether a size is off sale unless its link finds an entry. The items of a harvested OfferCatalog
 * are not, because their provider wrote those links for the web. */
static bool needs_service(struct fc_describer *describer, const struct fc_desc_node *node,
                          const char *iri)
{
    if (!describer->extras || !describer->extras->is_assembled)
        return false;
    const bool is_copied_item = !describer->is_mapped && fc_desc_list_key(describer);
    return !is_copied_item && !may_be_web_page(describer, node, iri);
}

/* Grafts the statements of a size's service onto the size. A service that the document describes
 * itself need not be an entry; its countries are then leftovers. */
static void inherit(struct assembly *assembly)
{
    struct fc_describer *describer = assembly->describer;
    struct fc_description *about = describer->result;
    const struct fc_desc_objects services =
        fc_desc_objects_of(describer, describer->subject, FC_PROP_VARIANT_OF);
    if (services.count == 0 || strcmp(about->kind, "service") != 0)
        return;
    const struct fc_desc_node *node = fc_desc_node_of(describer, services.items);
    const char *iri =
        node ? target_of(describer, node->source) : fc_desc_scalar(describer, services.items);
    const bool is_described = node && (!iri || !is_reference(node));
    const struct link link = {.iri = is_linkable_iri(iri) && services.count == 1 ? iri : nullptr,
                              .node = describer->subject->source,
                              .property = FC_PROP_VARIANT_OF,
                              .report_if_missing = !is_described};
    about->variant_of = link.iri;
    if (link.iri) {
        fc_describe_own_attributes(describer);
        if (!follow_link(assembly, &link, 1) && !is_described &&
            needs_service(describer, services.items->node, link.iri))
            about->service_status = FC_SERVICE_MISSING;
    }
    describer->has_unknown_service = !about->has_inherited && (!is_described || services.count > 1);
    about->law_unresolved |= describer->has_unknown_service;
    if (about->has_inherited)
        fc_desc_remap_nodes(describer);
}

/* Adds the issuers of the grafted entries to `other_issuers`, except for the offer's own. */
static void add_linked_issuers(struct assembly *assembly)
{
    struct fc_describer *describer = assembly->describer;
    const char *own_issuer = fc_desc_first_scalar(describer, describer->credential, FC_PROP_ISSUER);
    const struct fc_desc_strings linked = fc_desc_dedup_strings(describer, &assembly->issuers);
    struct fc_desc_list all = {};
    for (uint32_t i = 0; i < describer->result->other_issuers.count; i++)
        fc_desc_add_string(describer, &all, describer->result->other_issuers.items[i]);
    for (uint32_t i = 0; i < linked.count; i++)
        if (fc_desc_compare(linked.items[i], own_issuer) != 0)
            fc_desc_add_string(describer, &all, linked.items[i]);
    describer->result->other_issuers = fc_desc_dedup_strings(describer, &all);
}

void fc_describe_links(struct fc_describer *describer)
{
    struct fc_description *about = describer->result;
    /* A dataset or data service outside a credential links only to the services that give access to
     * it. */
    const bool is_data =
        describer->class == FC_CLASS_DATA_SERVICE || strcmp(about->kind, "dataset") == 0;
    struct assembly assembly = {.describer = describer,
                                .services_only = is_data && !describer->credential};
    if (!fc_document_is_offer(fc_span_str(about->kind)) && describer->class != FC_CLASS_PARTICIPANT)
        return;

    take_steps(&assembly);
    assembly.is_second_round = true;
    if (describer->subject)
        inherit(&assembly);
    if (describer->subject && !assembly.services_only)
        take_steps(&assembly);

    about->links_service_twice =
        about->variant_of && was_tried(&assembly, assembly.tried.count, about->variant_of);
    fc_desc_add_string(describer, &assembly.tried, about->variant_of);
    about->has_links = assembly.tried.count > 0;
    if (!about->has_links)
        return;
    about->links = fc_desc_dedup_strings(describer, &assembly.tried);
    about->assembled_from = fc_desc_dedup_strings(describer, &assembly.keys);
    about->unresolved = fc_desc_dedup_strings(describer, &assembly.unresolved);
    if (assembly.issuers.count > 0)
        add_linked_issuers(&assembly);
}
