/* Reads a service's attributes (attributes.h): from schema:additionalProperty, or else along their
 * paths in Gaia-X. A value that cannot be read, or that another contradicts, is unknown. */
#include <stdlib.h>

#include "store/model/description/describer.h"
#include "store/model/document/text.h"
#include "store/util/ascii.h"

/* The values of one attribute that have been found so far. */
struct finding {
    enum fc_attribute attribute;
    struct fc_attribute_value value;
    bool is_stated, is_spoiled;
};

static bool is_worse(enum fc_attribute attribute, const struct fc_attribute_value *a,
                     const struct fc_attribute_value *b)
{
    return fc_attributes[attribute].lower_is_better ? a->steps > b->steps : a->steps < b->steps;
}

/* Of several quantities the worst counts. Codes must agree. */
static void add_value(struct finding *finding, struct fc_attribute_value value)
{
    const bool is_first = !finding->is_stated;
    finding->is_stated = true;
    finding->is_spoiled |=
        !value.is_known || (!is_first && strcmp(value.code, finding->value.code) != 0);
    if (is_first || is_worse(finding->attribute, &value, &finding->value))
        finding->value = value;
}

static struct fc_attribute_value result_of(const struct finding *finding)
{
    return finding->is_spoiled ? (struct fc_attribute_value){} : finding->value;
}

static void add_text(struct fc_describer *describer, struct finding *finding, const char *text,
                     const char *unit)
{
    const struct fc_attribute_value value = fc_attribute_read(
        finding->attribute, fc_span_str(text ? text : ""), fc_span_str(unit ? unit : ""));
    if (!value.is_known)
        fc_desc_add_string(
            describer, &describer->warnings,
            fc_desc_printf(
                describer,
                "\"%.40s%s%.40s\" is not understood as %s, so that filter does not find the offer",
                text ? text : "", unit ? " " : "", unit ? unit : "",
                fc_attributes[finding->attribute].name));
    add_value(finding, value);
}

static bool is_named(const struct fc_desc_object *object, struct fc_span name)
{
    return fc_span_eq(name, fc_span_str(object->name->local));
}

/* Returns the node's first member with one of these local names, or NULL. */
static struct fc_desc_object *find_member(const struct fc_desc_node *node, const char *const *names)
{
    for (uint32_t i = 0; node && i < node->objects.count; i++)
        if (fc_is_one_of(node->objects.items[i].name->local, names))
            return &node->objects.items[i];
    return nullptr;
}

static const char *member_text(struct fc_describer *describer, const struct fc_desc_node *node,
                               const char *const *names)
{
    struct fc_desc_object *member = find_member(node, names);
    return member ? fc_desc_scalar(describer, member) : nullptr;
}

#define NAMES(...)  ((const char *const[]){__VA_ARGS__, nullptr})
#define VALUE_NAMES NAMES("value", "quantityValue", "numericValue")
#define UNIT_NAMES  NAMES("unit", "applicableUnit", "hasUnit", "unitText", "unitCode")

/* -- Gaia-X's paths ---------------------------------------------------------------------------- */

/* A size needs its unit, because memory is as often counted in megabytes. */
static void read_path_end(struct fc_describer *describer, struct fc_desc_object *object,
                          struct finding *finding)
{
    const struct fc_attribute_definition *definition = &fc_attributes[finding->attribute];
    const struct fc_desc_node *node = fc_desc_node_of(describer, object);
    const char *text =
        node ? member_text(describer, node, VALUE_NAMES) : fc_desc_scalar(describer, object);
    const char *unit = member_text(describer, node, UNIT_NAMES);
    if (text && definition->type == FC_ATTRIBUTE_FLAG &&
        fc_span_is_made_of(fc_span_str(text), "0123456789."))
        text = strtod(text, nullptr) == 1 ? "yes" : "no";
    else if (text && definition->type == FC_ATTRIBUTE_CODE && fc_iri_ok(text))
        text = fc_iri_local(text);
    else if (text && definition->unit == FC_UNIT_GIGABYTES && !unit &&
             fc_ascii_digit((uint8_t)text[strlen(text) - 1]))
        unit = "without a unit";
    add_text(describer, finding, text, unit);
}

/* Whether a node only states a target, to be attained after the document was written. */
static bool is_target(struct fc_describer *describer, const struct fc_desc_node *node)
{
    const struct fc_description *about = describer->result;
    const char *stated = member_text(describer, node, NAMES("attainmentDate"));
    if (!stated)
        return false;
    const char *date = fc_desc_iso_date(describer, stated);
    const char *written = about->modified ? about->modified : about->issued;
    written = written ? written : about->valid_from;
    return !date || !written || strncmp(date, written, strlen("2026-01-01")) > 0;
}

/* NOLINTNEXTLINE(misc-no-recursion): bounded by the path */
static void read_path(struct fc_describer *describer, const struct fc_desc_node *node,
                      struct fc_span path, struct finding *finding)
{
    const struct fc_span name = fc_span_take(&path, '/');
    for (uint32_t i = 0; i < node->objects.count && fc_desc_spend_budget(describer); i++) {
        struct fc_desc_object *object = &node->objects.items[i];
        if (!is_named(object, name))
            continue;
        const struct fc_desc_node *next =
            path.len > 0 ? fc_desc_node_of(describer, object) : nullptr;
        if (path.len == 0)
            read_path_end(describer, object, finding);
        else if (next && !is_target(describer, next))
            read_path(describer, next, path, finding);
    }
}

/* -- schema:additionalProperty ----------------------------------------------------------------- */

static void read_properties(struct fc_describer *describer, const struct fc_desc_node *node,
                            struct finding *finding)
{
    const struct fc_desc_objects properties =
        fc_desc_objects_of(describer, node, FC_PROP_ATTRIBUTE);
    for (uint32_t i = 0; i < properties.count; i++) {
        const struct fc_desc_node *property = fc_desc_node_of(describer, &properties.items[i]);
        const struct fc_desc_object *id = find_member(property, NAMES("propertyID"));
        if (id && id->text &&
            fc_ascii_eq(fc_span_str(id->text), fc_attributes[finding->attribute].name)) {
            (void)member_text(describer, property,
                              NAMES("propertyID")); /* so that it is not searched */
            add_text(describer, finding, member_text(describer, property, VALUE_NAMES),
                     member_text(describer, property, UNIT_NAMES));
        }
    }
}

static void read_node(struct fc_describer *describer, const struct fc_desc_node *node,
                      bool has_paths, struct finding *finding)
{
    const char *paths = has_paths ? fc_attributes[finding->attribute].paths : nullptr;
    read_properties(describer, node, finding);
    for (struct fc_span rest = fc_span_str(paths ? paths : "");
         rest.len > 0 && !finding->is_stated;)
        read_path(describer, node, fc_span_take(&rest, ' '), finding);
}

/* -- the offer --------------------------------------------------------------------------------- */

static struct fc_attribute_value value_of_node(struct fc_describer *describer,
                                               const struct fc_desc_node *node,
                                               enum fc_attribute attribute)
{
    struct finding finding = {.attribute = attribute};
    if (node)
        read_node(describer, node, true, &finding);
    return result_of(&finding);
}

/* A site that is silent may be the worst. */
static void read_sites(struct fc_describer *describer, struct finding *finding)
{
    const struct fc_desc_node *const *sites = describer->site_nodes.items;
    for (uint32_t i = 0; i < describer->site_nodes.count && !finding->is_spoiled; i++)
        add_value(finding, value_of_node(describer, sites[i], finding->attribute));
    finding->is_spoiled |= describer->result->hosting_incomplete;
}

static void read_flavours(struct fc_describer *describer, struct fc_desc_objects links)
{
    struct fc_desc_flavour *flavours = fc_desc_alloc(describer, links.count * sizeof *flavours);
    for (uint32_t i = 0; flavours && i < links.count; i++) {
        const struct fc_desc_node *node = fc_desc_node_of(describer, &links.items[i]);
        flavours[i] =
            (struct fc_desc_flavour){.name = fc_desc_first_scalar(describer, node, FC_PROP_TITLE)};
        for (unsigned k = 0; k < FC_ATTRIBUTES; k++)
            if (fc_attributes[k].owner == FC_OF_FLAVOUR)
                flavours[i].values.of[k] = value_of_node(describer, node, (enum fc_attribute)k);
    }
    describer->result->flavours = flavours;
    describer->result->flavour_count = flavours ? links.count : 0;
}

static void set_value(struct fc_describer *describer, const struct finding *finding)
{
    struct fc_description *about = describer->result;
    if (!result_of(finding).is_known)
        return;
    if (!about->attributes) {
        about->attributes = fc_desc_alloc(describer, sizeof *about->attributes);
        if (!about->attributes)
            return;
        *about->attributes = (struct fc_attribute_values){};
    }
    about->attributes->of[finding->attribute] = finding->value;
}

void fc_describe_own_attributes(struct fc_describer *describer)
{
    for (unsigned i = 0; i < FC_ATTRIBUTES; i++) {
        struct finding finding = {.attribute = (enum fc_attribute)i};
        read_node(describer, describer->subject, fc_attributes[i].owner == FC_OF_OFFER, &finding);
        set_value(describer, &finding);
        describer->own_attributes |= (uint32_t)finding.is_stated << i;
    }
}

/* Most services have none, so one look at the names of their members decides. */
static bool may_have_attributes(const struct fc_describer *describer)
{
    const struct fc_desc_node *const *sites = describer->site_nodes.items;
    const struct fc_desc_node *subject = describer->subject;
    bool may_have = fc_desc_has(subject, FC_PROP_ATTRIBUTE) ||
                    fc_desc_has(subject, FC_PROP_FLAVOUR) || fc_desc_has(subject, FC_PROP_OTHER);
    for (uint32_t i = 0; i < describer->site_nodes.count && !may_have; i++)
        may_have = fc_desc_has(sites[i], FC_PROP_ATTRIBUTE) || fc_desc_has(sites[i], FC_PROP_OTHER);
    return may_have;
}

/* A model such as "a100-80gb" names its memory. */
static void read_gpu_model(const struct fc_description *about, struct finding *finding)
{
    const char *model = about->attributes ? about->attributes->of[FC_ATTRIBUTE_GPU].code : "";
    const char *dash = strrchr(model, '-');
    if (dash && fc_ascii_letter((uint8_t)model[0]) && fc_span_ends(fc_span_str(dash), "gb"))
        add_value(finding, fc_attribute_read(FC_ATTRIBUTE_GPU_MEMORY, fc_span_str(dash + 1),
                                             fc_span_str("")));
}

/* A model such as "2x-l40s" says how many there are. */
static void read_gpu_count(const struct fc_description *about, struct finding *finding)
{
    const char *model = about->attributes ? about->attributes->of[FC_ATTRIBUTE_GPU].code : "";
    const size_t digits = strspn(model, "0123456789");
    if (digits > 0 && digits <= 2 && model[digits] == 'x' && model[digits + 1])
        add_value(finding,
                  fc_attribute_read(FC_ATTRIBUTE_GPUS, fc_span(model, digits), fc_span_str("")));
}

/* A single flavour is the offer's size. */
void fc_describe_attributes(struct fc_describer *describer)
{
    if (strcmp(describer->result->kind, "service") != 0 || !may_have_attributes(describer))
        return;
    const struct fc_desc_objects flavours =
        fc_desc_objects_of(describer, describer->subject, FC_PROP_FLAVOUR);
    const struct fc_desc_node *flavour =
        flavours.count == 1 ? fc_desc_node_of(describer, flavours.items) : nullptr;
    uint32_t stated = describer->own_attributes;
    if (flavours.count > 1)
        read_flavours(describer, flavours);
    for (unsigned i = 0; i < FC_ATTRIBUTES; i++) {
        struct finding finding = {.attribute = (enum fc_attribute)i};
        const unsigned owner = fc_attributes[i].owner;
        if (describer->own_attributes >> i & 1 || (owner == FC_OF_FLAVOUR && flavours.count > 1))
            continue;
        if (owner == FC_OF_FLAVOUR && flavour)
            read_node(describer, flavour, true, &finding);
        if (!finding.is_stated)
            read_node(describer, describer->subject, owner == FC_OF_OFFER, &finding);
        if (!finding.is_stated && owner == FC_OF_SITE)
            read_sites(describer, &finding);
        set_value(describer, &finding);
        stated |= (uint32_t)finding.is_stated << i;
    }
    if (!(stated >> FC_ATTRIBUTE_GPUS & 1)) {
        struct finding finding = {.attribute = FC_ATTRIBUTE_GPUS};
        read_gpu_count(describer->result, &finding);
        set_value(describer, &finding);
    }
    if (!(stated >> FC_ATTRIBUTE_GPU_MEMORY & 1)) {
        struct finding finding = {.attribute = FC_ATTRIBUTE_GPU_MEMORY};
        read_gpu_model(describer->result, &finding);
        set_value(describer, &finding);
    }
}
