/* Turns expanded JSON-LD, which is a tree of items, into a graph of nodes. Items with the same id
 * are merged into one node, a reverse property becomes an ordinary one of the other node, and named
 * graphs are merged into the rest. Each value is tagged with the issuer of the credential that it
 * stands in.
 *
 * A draft is a node together with the builder's bookkeeping. Strings are copied, unless they are in
 * the document's text. */
#include "store/model/document/stmt_builder.h"

#include <string.h>

#include "store/model/document/text.h"
#include "store/rdf/graph/names.h"

/* A node's first properties and types are searched linearly. Those beyond this number go into the
 * builder's hash table `names`. */
enum { LINEAR_SEARCH_ITEMS = 32 };

/* A property under construction. */
struct property {
    struct fc_stmt_property base; /* must be first */
    struct fc_stmt_value *last;   /* the end of its list of values */
    struct fc_span name;          /* the full name, as expanded */
    uint32_t hash;                /* of `name` */
};

/* A linked list of values. */
struct values {
    struct fc_stmt_value *first, *last;
};

static inline char *copy_text(struct fc_stmt_builder *builder, struct fc_span text)
{
    if (text.len > builder->copy_bytes_left && builder->err == FC_OK)
        builder->err = FC_E_BOUND;
    if (builder->err == FC_OK)
        builder->copy_bytes_left -= text.len;
    char *copy = text.data ? fc_stmt_alloc(builder, text.len + 1) : nullptr;
    if (copy) {
        memcpy(copy, text.data, text.len);
        copy[text.len] = '\0';
    }
    return copy;
}

char *fc_stmt_copy(struct fc_stmt_builder *builder, struct fc_span text)
{
    return copy_text(builder, text);
}

/* Returns the array, or a larger copy if it is full. Returns NULL if that fails. */
static void *reserve_item(struct fc_stmt_builder *builder, const void *items, size_t item_bytes,
                          uint32_t count, uint32_t *cap)
{
    if (count < *cap)
        return (void *)(uintptr_t)items;
    const size_t new_cap = 4 * (size_t)count + 2;
    void *larger = fc_stmt_alloc(builder, new_cap * item_bytes);
    if (!larger)
        return nullptr;
    if (count > 0)
        memcpy(larger, items, count * item_bytes);
    *cap = (uint32_t)new_cap;
    return larger;
}

void fc_stmt_append(struct fc_stmt_builder *builder, struct fc_stmt_list *list, const void *item)
{
    const void **items = reserve_item(builder, list->items, sizeof *items, list->count, &list->cap);
    if (items) {
        items[list->count++] = item;
        list->items = items;
    }
}

struct fc_stmt_slot *fc_stmt_find_or_add_slot(struct fc_stmt_builder *builder,
                                              struct fc_stmt_table *table, uint32_t scope,
                                              struct fc_span text)
{
    struct fc_stmt_slot *slot = nullptr;
    if (builder->err == FC_OK)
        builder->err = fc_stmt_table_put(table, builder->arena, scope, text, &slot);
    return slot;
}

struct fc_stmt_draft *fc_stmt_node(struct fc_stmt_builder *builder, struct fc_span id, bool global)
{
    const char *text = id.len > 0 ? copy_text(builder, id) : nullptr;
    const bool is_label = text && text[0] == '_' && text[1] == ':';
    struct fc_stmt_slot *slot = nullptr;
    if (text && (global || is_label || fc_iri_ok(text))) {
        /* Scope 0 is the whole document. Blank node labels, and ids in the JSON around JWTs, are
         * local to their JSON text. */
        const uint32_t scope = is_label || builder->in_wrapper ? builder->text_number : 0;
        slot = fc_stmt_find_or_add_slot(builder, &builder->tables->nodes, scope,
                                        fc_span(text, id.len));
    }
    if (slot && slot->value)
        return slot->value;

    struct fc_stmt_draft *draft = fc_stmt_alloc(builder, sizeof *draft);
    if (!draft)
        return nullptr;
    *draft = (struct fc_stmt_draft){.node = {.id = is_label ? nullptr : text,
                                             .label = is_label ? text + 2 : nullptr,
                                             .number = builder->nodes.count}};
    fc_stmt_append(builder, &builder->nodes, draft);
    if (slot)
        slot->value = draft;
    return draft;
}

/* Splits a name into its IRI and local name. JSON-LD takes "gx:name" for an IRI if the prefix is
 * undefined, so a name counts as one only with "://" or a known scheme. */
static struct fc_stmt_name split_name(const char *text, size_t len)
{
    if (len > 8 && (memcmp(text, "http://", 7) == 0 || memcmp(text, "https://", 8) == 0)) {
        const char *hash = memrchr(text, '#', len);
        const char *separator = hash ? hash : (const char *)memrchr(text, '/', len);
        return (struct fc_stmt_name){text, separator + 1};
    }
    const char *colon = strchr(text, ':');
    const bool has_authority = colon && colon[1] == '/' && colon[2] == '/';
    const bool has_known_scheme =
        colon && colon == text + 3 &&
        (memcmp(text, "urn", 3) == 0 || memcmp(text, "did", 3) == 0 || memcmp(text, "tag", 3) == 0);
    return (struct fc_stmt_name){has_authority || has_known_scheme ? text : nullptr,
                                 fc_iri_local(text)};
}

static bool same_name(struct fc_stmt_name a, struct fc_stmt_name b)
{
    if (a.iri && b.iri)
        return strcmp(a.iri, b.iri) == 0;
    return !a.iri && !b.iri && strcmp(a.local, b.local) == 0;
}

/* One hash table, the builder's `names`, serves all nodes. Its keys are qualified by a number, the
 * scope. Each node has one scope for its properties and one for its types. */
static uint32_t property_scope(const struct fc_stmt_node *node)
{
    return 2 * node->number;
}

static uint32_t type_scope(const struct fc_stmt_node *node)
{
    return 2 * node->number + 1;
}

static void add_type(struct fc_stmt_builder *builder, struct fc_stmt_draft *draft,
                     struct fc_span iri)
{
    struct fc_stmt_node *node = &draft->node;
    const char *text = fc_stmt_copy(builder, iri);
    if (!text)
        return;
    const struct fc_stmt_name name = split_name(text, iri.len);
    for (uint32_t i = 0; i < node->type_count && i < LINEAR_SEARCH_ITEMS; i++)
        if (same_name(node->types[i], name))
            return;
    if (node->type_count >= LINEAR_SEARCH_ITEMS) {
        struct fc_stmt_slot *slot = fc_stmt_find_or_add_slot(
            builder, &builder->names, type_scope(node), fc_span(text, iri.len));
        if (!slot || slot->value)
            return;
        slot->value = draft; /* any pointer marks the type as seen */
    }

    struct fc_stmt_name *types =
        reserve_item(builder, node->types, sizeof *types, node->type_count, &draft->type_cap);
    if (types) {
        types[node->type_count++] = name;
        node->types = types;
    }
}

/* Returns the node's property with the same name as `from`, adding it if necessary. The caller sets
 * `is_new` if it knows that the node lacks the property, which saves the linear search. */
static struct property *find_or_add_property(struct fc_stmt_builder *builder,
                                             struct fc_stmt_draft *draft,
                                             const struct fc_ld_property *from, bool is_new)
{
    const struct fc_stmt_property *known = is_new ? nullptr : draft->node.properties;
    for (uint32_t i = 0; known && i < LINEAR_SEARCH_ITEMS; i++, known = known->next) {
        struct property *property = (struct property *)(uintptr_t)known;
        if (property->hash == from->hash && fc_span_eq(property->name, from->iri))
            return property;
    }
    struct fc_stmt_slot *slot = nullptr;
    if (draft->property_count >= LINEAR_SEARCH_ITEMS)
        slot = fc_stmt_find_or_add_slot(builder, &builder->names, property_scope(&draft->node),
                                        from->iri);
    if (slot && slot->value)
        return slot->value;

    struct property *property = fc_stmt_alloc(builder, sizeof *property);
    const char *text = copy_text(builder, from->iri);
    if (!property || !text)
        return nullptr;
    *property = (struct property){.base.name = split_name(text, from->iri.len),
                                  .name = fc_span(text, from->iri.len),
                                  .hash = from->hash};
    if (draft->last_property)
        draft->last_property->next = &property->base;
    else
        draft->node.properties = &property->base;
    draft->last_property = &property->base;
    draft->property_count++;
    if (slot)
        slot->value = property;
    return property;
}

static void add_values(struct fc_stmt_builder *builder, struct fc_stmt_draft *draft,
                       const struct fc_ld_property *from, struct values values, bool is_new)
{
    if (!values.first)
        return;
    struct property *property = find_or_add_property(builder, draft, from, is_new);
    if (!property)
        return;
    if (property->last)
        property->last->next = values.first;
    else
        property->base.values = values.first;
    property->last = values.last;
}

static inline struct fc_stmt_value *new_value(struct fc_stmt_builder *builder,
                                              struct values *values, enum fc_stmt_kind kind)
{
    struct fc_stmt_value *value = fc_stmt_alloc(builder, sizeof *value);
    if (!value)
        return nullptr;
    *value = (struct fc_stmt_value){.kind = kind, .issuers = builder->issuer_bit};
    if (values->last)
        values->last->next = value;
    else
        values->first = value;
    values->last = value;
    return value;
}

static void add_reference(struct fc_stmt_builder *builder, struct values *values,
                          const struct fc_stmt_draft *draft)
{
    struct fc_stmt_value *value = draft ? new_value(builder, values, FC_STMT_NODE) : nullptr;
    if (value)
        value->node = &draft->node;
}

static const char *json_text(struct fc_stmt_builder *builder, const struct fc_json_view *json)
{
    struct fc_buf text = {};
    fc_json_view_write(json, &text);
    if (builder->err == FC_OK)
        builder->err = fc_buf_check(&text);
    const char *copy = fc_stmt_copy(builder, fc_buf_span(&text));
    fc_buf_finish(&text);
    return copy;
}

static void add_literal(struct fc_stmt_builder *builder, struct values *values,
                        const struct fc_ld_item *item)
{
    const struct fc_json_view *json = item->value;
    struct fc_stmt_value *value = new_value(builder, values, FC_STMT_STRING);
    if (!value)
        return;
    /* A JSON literal has the type "@json", the only keyword that can be a type. An array or object
     * is one too, even if another type precedes "@json". */
    if ((item->type.len > 0 && item->type.data[0] == '@') || json->kind == FC_JSON_ARRAY ||
        json->kind == FC_JSON_OBJECT) {
        value->kind = FC_STMT_JSON;
        value->text = json_text(builder, json);
        return;
    }
    if (json->kind == FC_JSON_TEXT) {
        value->text = fc_json_view_text(json);
    } else if (json->kind == FC_JSON_BOOL) {
        value->kind = FC_STMT_BOOLEAN;
        value->text = json->truth ? "true" : "false";
    } else {
        value->kind = FC_STMT_NUMBER;
        value->text = fc_stmt_copy(builder, json->text);
    }
    if (item->language.len > 0)
        value->language = fc_stmt_copy(builder, item->language);
    if (item->type.len > 0 && !fc_span_eq(item->type, fc_span_str(FC_XSD "string")))
        value->datatype = fc_stmt_copy(builder, item->type);
}

static struct fc_stmt_draft *add_node(struct fc_stmt_builder *builder,
                                      const struct fc_ld_item *item);

/* Whether a node only holds other nodes, as a graph or as included ones. */
static bool is_container(const struct fc_ld_item *item)
{
    return (item->has_graph || item->included.first) && !item->types && !item->reverse &&
           item->properties.count == 0;
}

/* Converts the items of a property or list, and appends them to `values`. An item that only holds a
 * @graph is replaced by the nodes of that graph. */
static void add_items(struct fc_stmt_builder *builder, struct values *values,
                      const struct fc_ld_items *items)
{
    for (const struct fc_ld_item *item = items->first; item && builder->err == FC_OK;
         item = item->next) {
        if (item->kind == FC_LD_VALUE) {
            add_literal(builder, values, item);
        } else if (item->kind == FC_LD_LIST) {
            struct values list = {};
            struct fc_stmt_value *value = new_value(builder, values, FC_STMT_LIST);
            add_items(builder, &list, &item->list);
            if (value)
                value->items = list.first;
        } else if (is_container(item) && item->graph.first && !item->included.first) {
            add_items(builder, values, &item->graph);
        } else {
            add_reference(builder, values, add_node(builder, item));
        }
    }
}

/* rdf:type may be written as an ordinary property. In that case, this adds its values to the node's
 * types and returns true. It does nothing for any other property. */
static bool add_as_types(struct fc_stmt_builder *builder, struct fc_stmt_draft *draft,
                         const struct fc_ld_property *property)
{
    if (!fc_span_eq(property->iri, fc_span_str(FC_RDF_TYPE)))
        return false;
    for (const struct fc_ld_item *item = property->items.first; item; item = item->next) {
        if (item->kind == FC_LD_NODE) {
            add_type(builder, draft, item->id);
            (void)add_node(builder, item);
        } else if (item->kind == FC_LD_VALUE && item->value->kind == FC_JSON_TEXT) {
            add_type(builder, draft, item->value->text);
        }
    }
    return true;
}

/* Adds a @reverse property of `object`: each of its items gets an ordinary property that points to
 * `object`. */
static void add_reverse(struct fc_stmt_builder *builder, const struct fc_stmt_draft *object,
                        const struct fc_ld_property *property)
{
    for (const struct fc_ld_item *item = property->items.first; item; item = item->next) {
        struct fc_stmt_draft *subject = add_node(builder, item);
        struct values values = {};
        if (subject) {
            add_reference(builder, &values, object);
            add_values(builder, subject, property, values, false);
            /* The subject may be reachable in no other way. */
            fc_stmt_append(builder, &builder->top_nodes, subject);
        }
    }
}

void fc_stmt_add_top_level_items(struct fc_stmt_builder *builder, const struct fc_ld_items *items)
{
    for (const struct fc_ld_item *item = items->first; item && builder->err == FC_OK;
         item = item->next) {
        const uint32_t position = builder->top_nodes.count;
        if (item->kind != FC_LD_NODE)
            continue;
        if (is_container(item)) {
            fc_stmt_add_top_level_items(builder, &item->graph);
            fc_stmt_add_top_level_items(builder, &item->included);
            continue;
        }
        /* Reserve its place, so that it precedes the top-level nodes within it. */
        fc_stmt_append(builder, &builder->top_nodes, nullptr);
        const struct fc_stmt_draft *draft = add_node(builder, item);
        if (draft)
            builder->top_nodes.items[position] = draft;
    }
}

/* Finds or adds the node of the JSON object that begins at `at`. If the envelope lists that object
 * as a presentation, credential or subject, records which node it became, for subjects.c. */
static struct fc_stmt_draft *find_or_add_node_at(struct fc_stmt_builder *builder, const uint8_t *at,
                                                 struct fc_span id, bool global)
{
    struct fc_stmt_draft *draft = fc_stmt_node(builder, id, global);
    if (!(builder->part_bits & fc_stmt_position_bit(at)))
        return draft;
    struct fc_stmt_draft **part = fc_stmt_table_get(&builder->parts, 0, fc_stmt_position_key(&at));
    if (part)
        *part = draft;
    return draft;
}

/* Whether a property is called `local`, in any namespace or none. */
static bool has_local_name(const struct fc_ld_property *property, const char *local)
{
    const struct fc_span iri = property->iri;
    const size_t len = strlen(local);
    if (iri.len < len || memcmp(iri.data + iri.len - len, local, len) != 0)
        return false;
    return iri.len == len || strchr("#/:", iri.data[iri.len - len - 1]);
}

static bool has_credential_subject(const struct fc_ld_item *item)
{
    for (const struct fc_ld_property *property = item->properties.first; property;
         property = property->next)
        if (has_local_name(property, "credentialSubject"))
            return property->items.first != nullptr;
    return false;
}

static struct fc_span id_or_text(const struct fc_ld_item *item)
{
    if (item->kind == FC_LD_VALUE && item->value->kind == FC_JSON_TEXT)
        return item->value->text;
    return item->kind == FC_LD_NODE ? item->id : fc_span_str("");
}

/* Returns the id of a credential's issuer. It is empty if there is none, or if the credential names
 * several, because only one of them can have signed it. */
static struct fc_span issuer_id(const struct fc_ld_item *credential)
{
    struct fc_span id = fc_span_str("");
    for (const struct fc_ld_property *property = credential->properties.first; property;
         property = property->next) {
        if (!has_local_name(property, "issuer"))
            continue;
        for (const struct fc_ld_item *issuer = property->items.first; issuer;
             issuer = issuer->next) {
            if (id.len > 0 && !fc_span_eq(id, id_or_text(issuer)))
                return fc_span_str("");
            id = id_or_text(issuer);
        }
    }
    return id;
}

/* Returns the bit of a credential's issuer, adding the issuer to the list if it is new. */
static uint32_t issuer_bit(struct fc_stmt_builder *builder, const struct fc_ld_item *credential)
{
    const struct fc_span id = issuer_id(credential);
    /* The search stops at the last bit, which all further issuers share. */
    uint32_t number = 0;
    while (number < builder->issuers.count && number < FC_STMT_ISSUERS - 1 &&
           !fc_span_eq(id, fc_span_str(builder->issuers.items[number])))
        number++;
    if (number == builder->issuers.count) {
        /* This copy is not charged to `copy_bytes_left`. Charging it could push a document over the
         * limit, and so change a verdict on which all releases must agree. */
        char *text = id.len > 0 ? fc_stmt_alloc(builder, id.len + 1) : nullptr;
        if (text) {
            memcpy(text, id.data, id.len);
            text[id.len] = '\0';
        }
        fc_stmt_append(builder, &builder->issuers, text ? text : "");
    }
    return 1U << number;
}

/* Adds an item's types and properties to its node, and recursively adds the nodes within it.
 * Returns the node, or NULL after a failure. */
static struct fc_stmt_draft *add_node(struct fc_stmt_builder *builder,
                                      const struct fc_ld_item *item)
{
    /* `has_id` is false for the "id" of plain JSON, which merges nodes only if it is an IRI or a
     * blank node label. */
    struct fc_stmt_draft *draft = find_or_add_node_at(builder, item->at, item->id, item->has_id);
    const uint32_t outer_bit = builder->issuer_bit;
    if (!draft)
        return nullptr;
    /* While a credential is being added, `builder->issuer_bit` tags each new value with its issuer.
     * A credential nested in another is attributed to the outer one's issuer. */
    if (outer_bit == 0 && has_credential_subject(item)) {
        builder->issuer_bit = issuer_bit(builder, item);
        if (!draft->issuer_bit)
            draft->issuer_bit = builder->issuer_bit;
    }

    for (const struct fc_ld_name *type = item->types; type; type = type->next)
        add_type(builder, draft, type->iri);
    /* `added_here` counts the properties that this loop has added to the node. The node may also
     * get properties from other items with the same id. As long as it has not (before ==
     * added_here), the next property must be new, because one item never repeats a property.
     * add_values can then skip its search. */
    uint32_t added_here = 0;
    for (const struct fc_ld_property *property = item->properties.first; property;
         property = property->next) {
        struct values values = {};
        if (property->iri.data && !add_as_types(builder, draft, property))
            add_items(builder, &values, &property->items);
        const uint32_t before = draft->property_count;
        add_values(builder, draft, property, values, before == added_here);
        added_here += draft->property_count - before;
    }

    for (const struct fc_ld_property *property = item->reverse ? item->reverse->first : nullptr;
         property; property = property->next) {
        add_reverse(builder, draft, property);
    }
    fc_stmt_add_top_level_items(builder, &item->graph);
    fc_stmt_add_top_level_items(builder, &item->included);
    builder->issuer_bit = outer_bit;
    return builder->err == FC_OK ? draft : nullptr;
}
