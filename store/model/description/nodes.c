/* Prepares a document's RDF nodes for the steps of the description (describer.h).
 *
 * All values of a node become one array of objects. Each object has the meaning of its property
 * (dct:title and schema:name are both FC_PROP_TITLE), and a rank that says which of such synonyms
 * is preferred. Lists, language maps and NGSI-LD wrappers are replaced by the values in them.
 *
 * The array is sorted, so that the description does not depend on the order of the statements.
 * Blank nodes have no id to sort by, so they are ordered by a hash of their content, their
 * fingerprint. */
#include <stdlib.h>

#include "store/model/description/describer.h"
#include "store/model/document/text.h"
#include "store/util/quick_hash.h"
#include "store/util/text/iso639.h"

static_assert(FC_PROP_COUNT <= UINT8_MAX, "an object has one byte for its property");

/* The work budget (describer.h) is the base, plus the factor times the cost of reading every object
 * once. */
enum {
    BUDGET_BASE = 100000,
    BUDGET_FACTOR = 16, /* how often each object can be read, on average */
};

static uint64_t hash_text(uint64_t hash, const char *text)
{
    return fc_fnv_byte(text ? fc_fnv(hash, fc_span_str(text)) : hash, 0);
}

static uint64_t fingerprint(struct fc_describer *describer, const struct fc_stmt_node *source,
                            unsigned level);

/* NOLINTNEXTLINE(misc-no-recursion): bounded by the level and by the nesting of JSON */
static uint64_t hash_values(struct fc_describer *describer, uint64_t name_hash,
                            const struct fc_stmt_value *value, unsigned level)
{
    uint64_t sum = 0; /* a sum does not depend on the order */
    for (; value; value = value->next) {
        uint64_t hash = hash_text(hash_text(name_hash, value->text), value->language);
        if (value->kind == FC_STMT_LIST)
            hash += hash_values(describer, name_hash, value->items, level);
        /* A node with an id counts by its id alone. A blank node counts by its content, while
         * levels remain. */
        else if (value->kind == FC_STMT_NODE && (level > 0 || value->node->id))
            hash += fingerprint(describer, value->node, value->node->id ? 0 : level - 1);
        sum += fc_quick_hash_fold(hash, FC_FNV_BASIS);
    }
    return sum;
}

/* A hash of the node's id, or of a blank node's statements down to `level` further blank nodes. */
/* NOLINTNEXTLINE(misc-no-recursion): bounded by the level */
static uint64_t fingerprint(struct fc_describer *describer, const struct fc_stmt_node *source,
                            unsigned level)
{
    uint64_t *cached = &describer->nodes[source->number].fingerprints[level];
    if (*cached == 0) {
        uint64_t sum = hash_text(FC_FNV_BASIS, source->id);
        for (const struct fc_stmt_property *p = source->properties; p && !source->id; p = p->next)
            sum += hash_values(describer, hash_text(FC_FNV_BASIS, p->name.local), p->values, level);
        *cached = sum | 1; /* never 0, which means "not computed" */
    }
    return *cached;
}

static const char *id_or_text(const struct fc_desc_object *object)
{
    return object->node ? object->node->source->id : object->text;
}

/* Orders objects by property, preferred synonym, position in a list, language, text or id, and
 * lastly fingerprint. `ctx` is the describer. */
static int compare_objects(const void *a, const void *b, void *ctx)
{
    const struct fc_desc_object *left = a;
    const struct fc_desc_object *right = b;
    if (left->property != right->property)
        return left->property - right->property;
    /* Objects of FC_PROP_OTHER and FC_PROP_IGNORED are never shown, so they need no finer order. */
    if (left->synonym_rank != right->synonym_rank || left->property <= FC_PROP_IGNORED)
        return left->synonym_rank - right->synonym_rank;
    if (left->position != right->position)
        return left->position < right->position ? -1 : 1;

    int order = fc_desc_compare(left->language, right->language);
    if (order == 0)
        order = fc_desc_compare(id_or_text(left), id_or_text(right));
    if (order != 0)
        return order;
    if (!left->node || !right->node)
        return (left->node != nullptr) - (right->node != nullptr); /* literals first */

    uint64_t first = fingerprint(ctx, left->node->source, FC_DESC_FINGERPRINT_LEVELS - 1);
    uint64_t second = fingerprint(ctx, right->node->source, FC_DESC_FINGERPRINT_LEVELS - 1);
    return (first > second) - (first < second);
}

static void sort_objects(struct fc_describer *describer, struct fc_desc_objects objects)
{
    enum { SHORT_LIST = 48 };
    if (objects.count > SHORT_LIST) {
        qsort_r(objects.items, objects.count, sizeof *objects.items, compare_objects, describer);
        return;
    }

    /* An insertion sort that needs the full comparison only within one property. */
    for (uint32_t i = 1; i < objects.count; i++) {
        struct fc_desc_object object = objects.items[i];
        uint32_t at = i;
        for (; at > 0 && objects.items[at - 1].property > object.property; at--)
            objects.items[at] = objects.items[at - 1];
        for (; at > 0 && objects.items[at - 1].property == object.property &&
               compare_objects(&objects.items[at - 1], &object, describer) > 0;
             at--) {
            objects.items[at] = objects.items[at - 1];
        }
        objects.items[at] = object;
    }
}

/* "or" is the language Odia, but also ODRL's operator, whose values are constraints. */
static bool is_logical_or(const struct fc_stmt_property *property)
{
    const struct fc_stmt_value *value = property->values;
    if (value && value->kind == FC_STMT_LIST)
        value = value->items;
    return strcmp(property->name.local, "or") == 0 && value && value->kind == FC_STMT_NODE;
}

static bool is_language_key(const char *name)
{
    if (strcmp(name, "@none") == 0)
        return true;
    if (!fc_language_ok(name))
        return false;
    /* Any two letters will do, with or without a subtag. Three must be a known code, or "und"
     * (undetermined). */
    const bool is_language =
        name[2] == '\0' || name[2] == '-' || fc_iso639_alpha2(name) || strcmp(name, "und") == 0;
    /* These are more likely vCard's name and phone number, and a latitude. */
    return is_language && strcmp(name, "fn") != 0 && strcmp(name, "tel") != 0 &&
           strcmp(name, "lat") != 0;
}

/* Whether a blank node is plain JSON such as {"en": "Rivers", "de": "Flüsse"}. */
static bool is_language_map(const struct fc_stmt_node *node)
{
    /* An Indonesian text, under the key "id", has become the node's id. So only an id that looks
     * like an IRI rules out a map. */
    if (node->type_count > 0 || !node->properties || (node->id && strchr(node->id, ':')))
        return false;
    for (const struct fc_stmt_property *p = node->properties; p; p = p->next)
        if (!is_language_key(p->name.local) || is_logical_or(p))
            return false;
    return true;
}

/* The values that an attribute of NGSI-LD wraps: {"type": "Property", "value": ...}. */
static const struct fc_stmt_value *wrapped_values(const struct fc_stmt_node *node)
{
    if (node->id || node->type_count != 1 || strcmp(node->types[0].local, "Property") != 0)
        return nullptr;
    const struct fc_stmt_value *values = fc_stmt_values_named(node, "value");
    return values ? values : fc_stmt_values_named(node, "hasValue");
}

/* A node is mapped in two passes: the first counts its objects, and the second stores them. */
struct mapping {
    struct fc_describer *describer;
    struct fc_desc_node *node;          /* NULL in the first pass */
    struct fc_property_meaning meaning; /* of the current property */
    const struct fc_stmt_name *name;    /* likewise */
    /* `count` is the number of the node's objects so far. `position` is the number of ordered
     * values so far in the current property. */
    uint32_t count, position;
};

/* Adds an object for each value in a linked list; the first pass only counts them. Three kinds of
 * value are replaced by their contents: an RDF list, a language map and an NGSI-LD wrapper.
 *
 * `language` has two jobs. Being non-NULL, it says that we are inside a map or wrapper, where no
 * further one is unpacked. If it is not "", it is also the language tag for the texts, such as "de"
 * for {"de": "Wasser"}.
 *
 * `ordered` says that the values come from a list or a plain JSON array, and so get positions. */
/* NOLINTNEXTLINE(misc-no-recursion): bounded by the nesting of JSON */
static void add_objects(struct mapping *mapping, const struct fc_stmt_value *value,
                        const char *language, bool ordered)
{
    for (; value; value = value->next) {
        struct fc_desc_node *node =
            value->kind == FC_STMT_NODE ? &mapping->describer->nodes[value->node->number] : nullptr;
        /* A map or wrapper is flattened only at the first reference to it, and not within another.
         * `inlined_at` remembers that reference, so that the second pass decides as the first
         * did. */
        if (value->kind == FC_STMT_LIST) {
            add_objects(mapping, value->items, language, true);
        } else if (node && node->is_language_map && !language &&
                   (!node->inlined_at || node->inlined_at == value)) {
            node->inlined_at = value; /* so that a shared map is copied only once */
            for (const struct fc_stmt_property *p = value->node->properties; p; p = p->next) {
                bool tagged = p->name.local[0] != '@' && strcmp(p->name.local, "und") != 0;
                add_objects(mapping, p->values, tagged ? p->name.local : "", ordered);
            }
        } else if (node && node->wrapped && !language &&
                   (!node->inlined_at || node->inlined_at == value)) {
            node->inlined_at = value;
            add_objects(mapping, node->wrapped, "", ordered);
        } else if (!mapping->node) {
            mapping->count++;
        } else {
            const char *text = node ? value->node->id : value->text;
            const char *tag = language && language[0] ? language : value->language;
            struct fc_desc_object *object = &mapping->node->objects.items[mapping->count++];
            if (ordered)
                mapping->position++;
            *object = (struct fc_desc_object){.text = node ? nullptr : text,
                                              .language = node ? nullptr : tag,
                                              .node = node,
                                              .name = mapping->name,
                                              .position = ordered ? mapping->position : 0,
                                              .len = text ? (uint32_t)strlen(text) : 0,
                                              .synonym_rank = mapping->meaning.rank,
                                              .property = (uint8_t)mapping->meaning.property};
            /* Each object raises the work budget, and sets its property's bit in the node's
             * bitmap. */
            mapping->describer->budget += BUDGET_FACTOR * fc_desc_object_cost(object);
            mapping->node->properties[object->property / 64] |= (uint64_t)1
                                                                << (object->property % 64);
        }
    }
}

static void warn_misspelt(struct fc_describer *describer, const char *iri,
                          enum fc_property property)
{
#define NAME(id, name) name,
    static const char *const names[] = {FC_PROPERTY_TABLE(NAME)};
#undef NAME
    fc_desc_add_string(
        describer, &describer->warnings,
        fc_desc_printf(
            describer,
            "%.200s is not in its vocabulary and was read as \"%s\"; check its spelling and prefix",
            iri, names[property]));
}

static void map_properties(struct fc_describer *describer, struct fc_desc_node *node)
{
    struct mapping mapping = {.describer = describer};
    /* First pass: count the objects. A single literal, the usual case, needs no call. */
    for (const struct fc_stmt_property *p = node->source->properties; p; p = p->next)
        if (p->values->text && !p->values->next)
            mapping.count++;
        else
            add_objects(&mapping, p->values, nullptr, false);
    node->objects.items =
        mapping.count ? fc_desc_alloc(describer, mapping.count * sizeof *node->objects.items)
                      : nullptr;
    if (!node->objects.items)
        return;

    /* Second pass: store them. */
    mapping = (struct mapping){.describer = describer, .node = node};
    for (const struct fc_stmt_property *p = node->source->properties; p; p = p->next) {
        /* A dialect is a format with its own table of property names, such as Ocean Protocol's. */
        mapping.meaning = describer->dialect
                              ? fc_vocabulary_dialect_property(describer->dialect, &p->name)
                              : fc_desc_cache_property(describer->cache, &p->name);
        mapping.position = 0;
        mapping.name = &p->name;
        if (mapping.meaning.misspelt)
            warn_misspelt(describer, p->name.iri, mapping.meaning.property);
        const bool is_plain_json = !p->name.iri; /* its arrays are ordered */
        add_objects(&mapping, p->values, nullptr, is_plain_json);
    }
    node->objects.count = mapping.count;
    sort_objects(describer, node->objects);
}

/* Of several classes, a node keeps the one that comes first in FC_CLASS_TABLE. */
static void add_class(struct fc_describer *describer, struct fc_desc_node *node,
                      const struct fc_stmt_name *name)
{
    enum fc_term_class class = fc_desc_cache_class(describer->cache, name);
    if (class < node->class)
        node->class = class;
}

/* Sets the node's class from its RDF types, and from types that it states as ordinary
 * properties. */
static void map_classes(struct fc_describer *describer, struct fc_desc_node *node)
{
    const struct fc_stmt_node *source = node->source;
    for (uint32_t i = 0; i < source->type_count; i++)
        add_class(describer, node, &source->types[i]);
    struct fc_desc_objects types = fc_desc_objects_of(describer, node, FC_PROP_TYPE);
    for (uint32_t i = 0; i < types.count; i++) {
        const char *iri = id_or_text(&types.items[i]);
        types.items[i].is_used = true;
        if (iri)
            add_class(describer, node, &(struct fc_stmt_name){iri, fc_iri_local(iri)});
    }
}

void fc_desc_map_nodes(struct fc_describer *describer)
{
    uint32_t count = describer->statements->node_count;
    describer->budget = BUDGET_BASE;
    describer->nodes = fc_desc_alloc(describer, (count + 1) * sizeof *describer->nodes);
    if (!describer->nodes)
        return;
    memset(describer->nodes, 0, count * sizeof *describer->nodes);
    for (uint32_t i = 0; i < count; i++) {
        struct fc_desc_node *node = &describer->nodes[i];
        node->source = describer->statements->nodes[i];
        node->class = FC_CLASS_UNKNOWN;
        node->is_language_map = is_language_map(node->source);
        node->wrapped = wrapped_values(node->source);
    }

    for (uint32_t i = 0; i < describer->statements->subject_count; i++)
        describer->nodes[describer->statements->subjects[i].node->number].is_subject = true;
    for (uint32_t i = 0; !describer->failed && i < count; i++)
        if (describer->nodes[i].source->properties)
            map_properties(describer, &describer->nodes[i]);
    for (uint32_t i = 0; !describer->failed && i < count; i++)
        if (describer->nodes[i].source->properties || describer->nodes[i].source->type_count > 0)
            map_classes(describer, &describer->nodes[i]);
}

void fc_desc_remap_nodes(struct fc_describer *describer)
{
    const struct fc_stmt_node *main = describer->subject->source;
    const struct fc_stmt_node *credential =
        describer->credential ? describer->credential->source : nullptr;
    describer->warnings.count = 0; /* mapping will give the same warnings again */
    fc_desc_map_nodes(describer);
    describer->subject = describer->failed ? nullptr : &describer->nodes[main->number];
    describer->credential =
        describer->failed || !credential ? nullptr : &describer->nodes[credential->number];
}

/* Appends the objects of `from` to `list`, which will become the objects of `to`. The originals are
 * marked as used, so that their texts are not indexed twice. */
static void move_objects(struct fc_describer *describer, struct fc_desc_list *list,
                         struct fc_desc_node *to, struct fc_desc_node *from, uint16_t rank_offset)
{
    for (uint32_t i = 0; i < from->objects.count; i++) {
        struct fc_desc_object object = from->objects.items[i];
        object.synonym_rank = (uint16_t)(object.synonym_rank + rank_offset);
        fc_desc_append(describer, list, &object, sizeof object);
        from->objects.items[i].is_used = true;
    }
    for (size_t i = 0; i < FC_DESC_PROPERTY_WORDS; i++)
        to->properties[i] |= from->properties[i];
    from->visit_mark = describer->visit_mark;
}

/* NOLINTNEXTLINE(misc-no-recursion): bounded by the levels */
static void move_sections(struct fc_describer *describer, struct fc_desc_list *list,
                          struct fc_desc_node *to, struct fc_desc_objects sections, unsigned levels)
{
    /* A section is a nested object that only groups properties, such as Simpl's "dataProperties".
     * This offset ranks its values after all of the node's own. */
    enum { SECTION_RANK = 0x4000 };
    for (uint32_t i = 0; i < sections.count; i++) {
        struct fc_desc_node *section = sections.items[i].node;
        if (!section || section->visit_mark == describer->visit_mark)
            continue;
        move_objects(describer, list, to, section, SECTION_RANK);
        if (levels > 1)
            move_sections(describer, list, to,
                          fc_desc_objects_of(describer, section, FC_PROP_SECTION), levels - 1);
    }
}

/* Makes the objects of the node's sections its own. The new array starts with the objects that the
 * node already has. */
void fc_desc_merge_sections(struct fc_describer *describer, struct fc_desc_node *node)
{
    const unsigned levels = describer->dialect ? 2 : 1; /* ENVITED-X has sections within sections */
    struct fc_desc_objects sections = fc_desc_objects_of(describer, node, FC_PROP_SECTION);
    struct fc_desc_list list = {};
    if (sections.count == 0)
        return;
    describer->visit_mark++;
    move_objects(describer, &list, node, node, 0);
    move_sections(describer, &list, node, sections, levels);
    node->objects = (struct fc_desc_objects){list.items, list.count};
    sort_objects(describer, node->objects);
}

void fc_desc_absorb_nodes(struct fc_describer *describer, struct fc_desc_node *node,
                          struct fc_desc_node *const *others, uint32_t count)
{
    struct fc_desc_list list = {};
    describer->visit_mark++;
    for (uint32_t i = 0; i < count; i++) {
        if (others[i] == node || others[i]->visit_mark == describer->visit_mark)
            continue;
        move_objects(describer, &list, node, others[i], 0);
    }
    if (list.count == 0)
        return;
    move_objects(describer, &list, node, node, 0);
    node->objects = (struct fc_desc_objects){list.items, list.count};
    sort_objects(describer, node->objects);
}
