/* Turns expanded JSON-LD into nodes: merges those with one id, turns reverse properties round and
 * dissolves graphs. Strings are copied, unless they are in the document's text. */
#include "store/model/document/nodes.h"

#include <string.h>

#include "store/model/document/text.h"
#include "store/rdf/graph/names.h"

enum { FEW = 32 }; /* up to this many properties or types of a node are searched linearly */

struct property {
    struct fc_stmt_property is;
    struct fc_stmt_value *last;
    struct fc_span name;
    uint32_t hash;
};
struct values {
    struct fc_stmt_value *first, *last;
};

static inline char *copy_text(struct fc_stmt_builder *b, struct fc_span text)
{
    if (text.len > b->copy_bytes && b->err == FC_OK)
        b->err = FC_E_BOUND;
    b->copy_bytes -= b->err == FC_OK ? text.len : 0;
    char *copy = text.data ? fc_stmt_take(b, text.len + 1) : NULL;
    if (copy) {
        memcpy(copy, text.data, text.len);
        copy[text.len] = '\0';
    }
    return copy;
}

char *fc_stmt_copy(struct fc_stmt_builder *b, struct fc_span text)
{
    return copy_text(b, text);
}

/* An array with room for one more item; NULL after a failure. */
static void *with_room(struct fc_stmt_builder *b, const void *items, size_t item_bytes,
                       uint32_t count, uint32_t *cap)
{
    if (count < *cap)
        return (void *)(uintptr_t)items;
    void *larger = fc_stmt_take(b, (4 * (size_t)count + 2) * item_bytes);
    if (larger && count > 0)
        memcpy(larger, items, count * item_bytes);
    *cap = larger ? 4 * count + 2 : *cap;
    return larger;
}

void fc_stmt_append(struct fc_stmt_builder *b, struct fc_stmt_list *list, const void *item)
{
    const void **items = with_room(b, list->items, sizeof *items, list->count, &list->cap);
    if (items) {
        items[list->count++] = item;
        list->items = items;
    }
}

struct fc_stmt_slot *fc_stmt_put(struct fc_stmt_builder *b, struct fc_stmt_table *table,
                                 uint32_t scope, struct fc_span text)
{
    struct fc_stmt_slot *slot = NULL;
    if (b->err == FC_OK)
        b->err = fc_stmt_table_put(table, b->arena, scope, text, &slot);
    return slot;
}

struct fc_stmt_draft *fc_stmt_node(struct fc_stmt_builder *b, struct fc_span id, bool global)
{
    const char *text = id.len > 0 ? copy_text(b, id) : NULL;
    const bool label = text && text[0] == '_' && text[1] == ':';
    struct fc_stmt_slot *slot = NULL;
    if (text && (global || label || fc_iri_ok(text))) {
        slot = fc_stmt_put(b, &b->tables->nodes, label || b->wrapper ? b->text : 0,
                           fc_span(text, id.len));
    }
    if (slot && slot->value)
        return slot->value;
    struct fc_stmt_draft *draft = fc_stmt_take(b, sizeof *draft);
    if (!draft)
        return NULL;
    *draft = (struct fc_stmt_draft){.node = {.id = label ? NULL : text,
                                             .label = label ? text + 2 : NULL,
                                             .number = b->nodes.count}};
    fc_stmt_append(b, &b->nodes, draft);
    if (slot)
        slot->value = draft;
    return draft;
}

/* JSON-LD takes "gx:name" for an IRI if the prefix is undefined, so the scheme must be credible. */
static struct fc_stmt_name split_name(const char *text, size_t len)
{
    if (len > 8 && (memcmp(text, "http://", 7) == 0 || memcmp(text, "https://", 8) == 0)) {
        const char *hash = memrchr(text, '#', len);
        return (struct fc_stmt_name){text,
                                     (hash ? hash : (const char *)memrchr(text, '/', len)) + 1};
    }
    const char *colon = strchr(text, ':');
    const bool iri =
        colon &&
        ((colon[1] == '/' && colon[2] == '/') ||
         (colon == text + 3 && (memcmp(text, "urn", 3) == 0 || memcmp(text, "did", 3) == 0 ||
                                memcmp(text, "tag", 3) == 0)));
    return (struct fc_stmt_name){iri ? text : NULL, fc_iri_local(text)};
}

static bool same_name(struct fc_stmt_name a, struct fc_stmt_name b)
{
    return a.iri && b.iri ? strcmp(a.iri, b.iri) == 0
                          : a.iri == b.iri && strcmp(a.local, b.local) == 0;
}

static void add_type(struct fc_stmt_builder *b, struct fc_stmt_draft *draft, struct fc_span iri)
{
    struct fc_stmt_node *node = &draft->node;
    const char *text = fc_stmt_copy(b, iri);
    if (!text)
        return;
    const struct fc_stmt_name name = split_name(text, iri.len);
    for (uint32_t i = 0; i < node->type_count && i < FEW; i++)
        if (same_name(node->types[i], name))
            return;
    if (node->type_count >= FEW) {
        struct fc_stmt_slot *slot =
            fc_stmt_put(b, &b->names, 2 * node->number + 1, fc_span(text, iri.len));
        if (!slot || slot->value)
            return;
        slot->value = draft;
    }
    struct fc_stmt_name *types =
        with_room(b, node->types, sizeof *types, node->type_count, &draft->type_cap);
    if (types) {
        types[node->type_count++] = name;
        node->types = types;
    }
}

/* `fresh`: the node is known not to have the property. */
static struct property *property_of(struct fc_stmt_builder *b, struct fc_stmt_draft *draft,
                                    const struct fc_ld_property *from, bool fresh)
{
    const struct fc_stmt_property *known = fresh ? NULL : draft->node.properties;
    for (uint32_t i = 0; known && i < FEW; i++, known = known->next) {
        struct property *property = (struct property *)(uintptr_t)known;
        if (property->hash == from->hash && fc_span_eq(property->name, from->iri))
            return property;
    }
    struct fc_stmt_slot *slot = draft->property_count < FEW
                                    ? NULL
                                    : fc_stmt_put(b, &b->names, 2 * draft->node.number, from->iri);
    if (slot && slot->value)
        return slot->value;
    struct property *property = fc_stmt_take(b, sizeof *property);
    const char *text = copy_text(b, from->iri);
    if (!property || !text)
        return NULL;
    *property = (struct property){.is.name = split_name(text, from->iri.len),
                                  .name = fc_span(text, from->iri.len),
                                  .hash = from->hash};
    *(draft->last ? &draft->last->next : &draft->node.properties) = &property->is;
    draft->last = &property->is;
    draft->property_count++;
    if (slot)
        slot->value = property;
    return property;
}

static void add_values(struct fc_stmt_builder *b, struct fc_stmt_draft *draft,
                       const struct fc_ld_property *from, struct values values, bool fresh)
{
    struct property *property = values.first ? property_of(b, draft, from, fresh) : NULL;
    if (property) {
        *(property->last ? &property->last->next : &property->is.values) = values.first;
        property->last = values.last;
    }
}

static inline struct fc_stmt_value *new_value(struct fc_stmt_builder *b, struct values *values,
                                              enum fc_stmt_kind kind)
{
    struct fc_stmt_value *value = fc_stmt_take(b, sizeof *value);
    if (!value)
        return NULL;
    *value = (struct fc_stmt_value){.kind = kind, .issuers = b->issuer_bit};
    if (values->last)
        values->last->next = value;
    else
        values->first = value;
    values->last = value;
    return value;
}

static void add_reference(struct fc_stmt_builder *b, struct values *values,
                          const struct fc_stmt_draft *draft)
{
    struct fc_stmt_value *value = draft ? new_value(b, values, FC_STMT_NODE) : NULL;
    if (value)
        value->node = &draft->node;
}

static const char *json_text(struct fc_stmt_builder *b, const struct fc_json_view *json)
{
    struct fc_buf text = {0};
    fc_json_view_write(json, &text);
    if (b->err == FC_OK)
        b->err = fc_buf_check(&text);
    const char *copy = fc_stmt_copy(b, fc_buf_span(&text));
    fc_buf_finish(&text);
    return copy;
}

static void add_literal(struct fc_stmt_builder *b, struct values *values,
                        const struct fc_ld_item *item)
{
    const struct fc_json_view *json = item->value;
    struct fc_stmt_value *value = new_value(b, values, FC_STMT_STRING);
    if (!value)
        return;
    /* An array or object may also have "@json" after another type. */
    if ((item->type.len > 0 && item->type.data[0] == '@') || json->kind == FC_JSON_ARRAY ||
        json->kind == FC_JSON_OBJECT) {
        value->kind = FC_STMT_JSON;
        value->text = json_text(b, json);
        return;
    }
    if (json->kind == FC_JSON_TEXT) {
        value->text = fc_json_view_text(json);
    } else if (json->kind == FC_JSON_BOOL) {
        value->kind = FC_STMT_BOOLEAN;
        value->text = json->truth ? "true" : "false";
    } else {
        value->kind = FC_STMT_NUMBER;
        value->text = fc_stmt_copy(b, json->text);
    }
    if (item->language.len > 0)
        value->language = fc_stmt_copy(b, item->language);
    if (item->type.len > 0 && !fc_span_eq(item->type, fc_span_str(FC_XSD "string")))
        value->datatype = fc_stmt_copy(b, item->type);
}

static struct fc_stmt_draft *add_node(struct fc_stmt_builder *b, const struct fc_ld_item *item);

/* Whether a node only holds other nodes, as a graph or as included ones. */
static bool is_container(const struct fc_ld_item *item)
{
    return (item->has_graph || item->included.first) && !item->types && !item->reverse &&
           item->properties.count == 0;
}

static void add_items(struct fc_stmt_builder *b, struct values *values,
                      const struct fc_ld_items *items)
{
    for (const struct fc_ld_item *item = items->first; item && b->err == FC_OK; item = item->next) {
        if (item->kind == FC_LD_VALUE) {
            add_literal(b, values, item);
        } else if (item->kind == FC_LD_LIST) {
            struct values list = {0};
            struct fc_stmt_value *value = new_value(b, values, FC_STMT_LIST);
            add_items(b, &list, &item->list);
            if (value)
                value->items = list.first;
        } else if (is_container(item) && item->graph.first && !item->included.first) {
            add_items(b, values, &item->graph);
        } else {
            add_reference(b, values, add_node(b, item));
        }
    }
}

/* rdf:type may be written as an ordinary property. */
static bool add_as_types(struct fc_stmt_builder *b, struct fc_stmt_draft *draft,
                         const struct fc_ld_property *property)
{
    if (!fc_span_eq(property->iri, fc_span_str(FC_RDF_TYPE)))
        return false;
    for (const struct fc_ld_item *item = property->items.first; item; item = item->next) {
        if (item->kind == FC_LD_NODE) {
            add_type(b, draft, item->id);
            (void)add_node(b, item);
        } else if (item->kind == FC_LD_VALUE && item->value->kind == FC_JSON_TEXT) {
            add_type(b, draft, item->value->text);
        }
    }
    return true;
}

static void add_reverse(struct fc_stmt_builder *b, const struct fc_stmt_draft *object,
                        const struct fc_ld_property *property)
{
    for (const struct fc_ld_item *item = property->items.first; item; item = item->next) {
        struct fc_stmt_draft *subject = add_node(b, item);
        struct values values = {0};
        if (subject) {
            add_reference(b, &values, object);
            add_values(b, subject, property, values, false);
            fc_stmt_append(b, &b->top_nodes, subject); /* nothing else need lead to it */
        }
    }
}

void fc_stmt_add_text(struct fc_stmt_builder *b, const struct fc_ld_items *items)
{
    for (const struct fc_ld_item *item = items->first; item && b->err == FC_OK; item = item->next) {
        const uint32_t position = b->top_nodes.count;
        if (item->kind != FC_LD_NODE)
            continue;
        if (is_container(item)) {
            fc_stmt_add_text(b, &item->graph);
            fc_stmt_add_text(b, &item->included);
            continue;
        }
        fc_stmt_append(b, &b->top_nodes, NULL); /* it comes before those within it */
        const struct fc_stmt_draft *draft = add_node(b, item);
        if (draft)
            b->top_nodes.items[position] = draft;
    }
}

/* The node of the object at a position in the text. */
static struct fc_stmt_draft *node_at(struct fc_stmt_builder *b, const uint8_t *at,
                                     struct fc_span id, bool global)
{
    struct fc_stmt_draft *draft = fc_stmt_node(b, id, global);
    struct fc_stmt_draft **part = b->part_bits & fc_stmt_position_bit(at)
                                      ? fc_stmt_table_get(&b->parts, 0, fc_stmt_position(&at))
                                      : NULL;
    if (part)
        *part = draft;
    return draft;
}

static const struct fc_ld_item *first_named(const struct fc_ld_item *item, const char *local)
{
    const size_t len = strlen(local);
    for (const struct fc_ld_property *p = item->properties.first; p; p = p->next)
        if (p->iri.len >= len && memcmp(p->iri.data + p->iri.len - len, local, len) == 0)
            return p->items.first;
    return NULL;
}

static uint32_t issuer_bit(struct fc_stmt_builder *b, const struct fc_ld_item *credential)
{
    const struct fc_ld_item *issuer = first_named(credential, "issuer");
    struct fc_span id = issuer && issuer->kind == FC_LD_NODE ? issuer->id : fc_span_str("");
    if (issuer && issuer->kind == FC_LD_VALUE && issuer->value->kind == FC_JSON_TEXT)
        id = issuer->value->text;
    uint32_t number = 0;
    while (number < b->issuers.count && number < FC_STMT_ISSUERS - 1 &&
           !fc_span_eq(id, fc_span_str(b->issuers.items[number])))
        number++;
    if (number == b->issuers.count) {
        /* It is not charged to `copy_bytes`, which verdicts depend on. */
        char *text = id.len > 0 ? fc_stmt_take(b, id.len + 1) : NULL;
        if (text)
            *(char *)mempcpy(text, id.data, id.len) = '\0';
        fc_stmt_append(b, &b->issuers, text ? text : "");
    }
    return 1U << number;
}

uint32_t fc_stmt_issuer_bit(const struct fc_stmt_node *credential)
{
    return credential ? ((const struct fc_stmt_draft *)credential)->issuer_bit : 0;
}

uint32_t fc_stmt_issuers_of(const struct fc_stmt_node *node)
{
    uint32_t bits = 0;
    for (const struct fc_stmt_property *p = node->properties; p; p = p->next)
        for (const struct fc_stmt_value *v = p->values; v; v = v->next)
            bits |= v->issuers;
    return bits;
}

void fc_stmt_keep_issuer(const struct fc_stmt_node *node, uint32_t bit)
{
    const struct fc_stmt_property **link = &((struct fc_stmt_node *)(uintptr_t)node)->properties;
    while (*link) {
        struct fc_stmt_property *property = (struct fc_stmt_property *)(uintptr_t)*link;
        for (const struct fc_stmt_value **at = &property->values; *at;)
            if ((*at)->issuers & bit)
                at = &((struct fc_stmt_value *)(uintptr_t)*at)->next;
            else
                *at = (*at)->next;
        if (property->values)
            link = &property->next;
        else
            *link = property->next;
    }
}

static struct fc_stmt_draft *add_node(struct fc_stmt_builder *b, const struct fc_ld_item *item)
{
    struct fc_stmt_draft *draft = node_at(b, item->at, item->id, item->has_id);
    const uint32_t outer_bit = b->issuer_bit;
    if (!draft)
        return NULL;
    /* What a credential quotes from another is still its own issuer's word. */
    if (outer_bit == 0 && first_named(item, "credentialSubject")) {
        b->issuer_bit = issuer_bit(b, item);
        draft->issuer_bit = draft->issuer_bit ? draft->issuer_bit : b->issuer_bit;
    }
    for (const struct fc_ld_name *type = item->types; type; type = type->next)
        add_type(b, draft, type->iri);
    uint32_t own = 0; /* properties from this item, which all differ */
    for (const struct fc_ld_property *p = item->properties.first; p; p = p->next) {
        struct values values = {0};
        if (p->iri.data && !add_as_types(b, draft, p))
            add_items(b, &values, &p->items);
        const uint32_t before = draft->property_count;
        add_values(b, draft, p, values, before == own);
        own += draft->property_count - before;
    }
    for (const struct fc_ld_property *p = item->reverse ? item->reverse->first : NULL; p;
         p = p->next) {
        add_reverse(b, draft, p);
    }
    fc_stmt_add_text(b, &item->graph);
    fc_stmt_add_text(b, &item->included);
    b->issuer_bit = outer_bit;
    return b->err == FC_OK ? draft : NULL;
}
