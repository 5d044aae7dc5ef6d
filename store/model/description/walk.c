#include "store/model/description/walk.h"

#include "store/model/document/text.h"
#include "store/util/ascii.h"

/* The context that a property starts. Any other leaves it as it is. */
static const uint8_t contexts[FC_PROP_COUNT] = {
    [FC_PROP_PROVIDER] = FC_WALK_COMPANY,      [FC_PROP_PUBLISHER] = FC_WALK_COMPANY,
    [FC_PROP_PARTY] = FC_WALK_COMPANY,         [FC_PROP_OWNER] = FC_WALK_COMPANY,
    [FC_PROP_CREATOR] = FC_WALK_COMPANY,       [FC_PROP_PARENT] = FC_WALK_COMPANY,
    [FC_PROP_SUBCONTRACTOR] = FC_WALK_COMPANY, [FC_PROP_TRANSFER] = FC_WALK_COMPANY,
    [FC_PROP_HEADQUARTERS] = FC_WALK_COMPANY,  [FC_PROP_JURISDICTION] = FC_WALK_COMPANY,

    [FC_PROP_CONTACT] = FC_WALK_HARMLESS,      [FC_PROP_AUDITOR] = FC_WALK_HARMLESS,
    [FC_PROP_ISSUER] = FC_WALK_HARMLESS,       [FC_PROP_REGISTRATION] = FC_WALK_HARMLESS,
    [FC_PROP_AUDIENCE] = FC_WALK_HARMLESS,     [FC_PROP_PLACE] = FC_WALK_HARMLESS,
    [FC_PROP_SCOPE] = FC_WALK_HARMLESS,        [FC_PROP_POLICY] = FC_WALK_HARMLESS,
    [FC_PROP_THEME] = FC_WALK_HARMLESS,        [FC_PROP_KEYWORD] = FC_WALK_HARMLESS,
    [FC_PROP_LANGUAGE] = FC_WALK_HARMLESS,     [FC_PROP_IGNORED] = FC_WALK_HARMLESS,
    [FC_PROP_STATUS] = FC_WALK_HARMLESS,       [FC_PROP_PRICE_PLACE] = FC_WALK_HARMLESS,
};

/* TM Forum uses one property for dependencies and for offerings that are merely related. */
static bool is_alternative(const struct fc_desc_node *link)
{
    static const char *const types[] = {
        "substitution", "substitutes",  "substitute",  "migration", "exclusivity",
        "excludes",     "incompatible", "alternative", "replaces",  "replacedBy",
        "upgrade",      "downgrade",    "upSell",      "crossSell", nullptr};
    const char *type =
        link ? fc_stmt_text(fc_stmt_values_named(link->source, "relationshipType")) : nullptr;
    return type && fc_ascii_is_one_of(fc_span_str(type), types);
}

bool fc_desc_is_harmless(const struct fc_desc_object *object)
{
    /* These have no meaning of their own in the vocabularies. */
    static const char *const names[] = {"manufacturedBy",
                                        "manufacturer",
                                        "copyrightOwnedBy",
                                        "copyrightHolder",
                                        "acceptedIssuers",
                                        "ineligibleRegion",
                                        nullptr};
    if (object->property == FC_PROP_OTHER || object->property == FC_PROP_OWNER)
        return fc_is_one_of(object->name->local, names);
    if (object->property == FC_PROP_DEPENDENCY)
        return is_alternative(object->node);
    return contexts[object->property] == FC_WALK_HARMLESS;
}

static enum fc_walk_context context_of(const struct fc_describer *describer,
                                       const struct fc_walk_step *step)
{
    const struct fc_desc_object *object = step->object;
    const enum fc_walk_context above = step->above ? step->above->context : FC_WALK_OFFER;
    if (above == FC_WALK_HARMLESS || fc_desc_is_harmless(object))
        return FC_WALK_HARMLESS;
    /* An offer's own postal address says where the provider is. */
    const bool is_seat = step->holder == describer->subject && object->property == FC_PROP_ADDRESS;
    const bool is_company = step->target && step->target->class == FC_CLASS_PARTICIPANT;
    if (above == FC_WALK_COMPANY || contexts[object->property] == FC_WALK_COMPANY || is_seat)
        return FC_WALK_COMPANY;
    if (object->is_placed)
        return FC_WALK_SITE;
    return is_company ? FC_WALK_COMPANY : above;
}

struct walk {
    struct fc_describer *describer;
    fc_walk_visitor *visit;
    void *ctx;
};

/* NOLINTNEXTLINE(misc-no-recursion): bounded by the depth */
static void walk_node(const struct walk *walk, struct fc_desc_node *node,
                      const struct fc_walk_step *above, unsigned depth)
{
    for (uint32_t i = 0; i < node->objects.count; i++) {
        struct fc_walk_step step = {
            .above = above, .holder = node, .object = &node->objects.items[i]};
        step.target = fc_desc_node_of(walk->describer, step.object);
        step.context = context_of(walk->describer, &step);
        const bool is_new = step.target && !(step.target->walked >> step.context & 1);
        step.is_cut = is_new && depth == FC_WALK_DEPTH_MAX;
        walk->visit(walk->ctx, &step);
        if (is_new && !step.is_cut) {
            step.target->walked |= 1U << step.context;
            walk_node(walk, step.target, &step, depth + 1);
        }
    }
}

void fc_desc_walk(struct fc_describer *describer, fc_walk_visitor *visit, void *ctx)
{
    const struct walk walk = {describer, visit, ctx};
    for (uint32_t i = 0; i < describer->statements->node_count; i++)
        describer->nodes[i].walked = 0;
    describer->subject->walked = UINT8_MAX;
    walk_node(&walk, describer->subject, nullptr, 1);

    /* Before 2024, a Gaia-X offering did not link to its resources, which hosting.c has found. */
    for (uint32_t i = 0; i < describer->statements->subject_count; i++) {
        struct fc_desc_node *node =
            &describer->nodes[describer->statements->subjects[i].node->number];
        if (node->located && !(node->walked >> FC_WALK_OFFER & 1)) {
            node->walked |= 1U << FC_WALK_OFFER;
            walk_node(&walk, node, nullptr, 1);
        }
    }
}

bool fc_desc_any_has(const struct fc_describer *describer, enum fc_property property)
{
    for (uint32_t i = 0; i < describer->statements->node_count; i++)
        if (fc_desc_has(&describer->nodes[i], property))
            return true;
    return false;
}

const char *fc_walk_path(struct fc_describer *describer, const struct fc_walk_step *step)
{
    enum { NAME_BYTES = 60 };
    size_t size = 0;
    for (const struct fc_walk_step *at = step; at; at = at->above)
        size += strnlen(at->object->name->local, NAME_BYTES) + 1;
    char *path = fc_desc_alloc(describer, size);
    for (char separator = '\0'; path && step; step = step->above, separator = '/') {
        const size_t len = strnlen(step->object->name->local, NAME_BYTES);
        path[--size] = separator;
        size -= len;
        memcpy(path + size, step->object->name->local, len);
    }
    return path;
}
