/* The packed form is MessagePack, with one array for each node, the root first:
 * - A node is [id, statements]. The statements are a binary, so that they can be skipped. It holds
 *   two arrays: the names of the node's types, and its properties as [name, [value...]].
 * - A name is [text, 0] if it has no IRI, and otherwise [IRI, 1 + the offset of its local name].
 * - A value is [kind, text, language, datatype] for a literal, [kind, position among the packed
 *   nodes] for a node, or [kind, [value...]] for a list.
 *
 * Texts are binaries that include their NUL, so that they can be used in place. An empty binary
 * stands for NULL. */
#include "store/model/document/graft.h"

#include <stdlib.h>

#include "store/model/document/stmt_builder.h"
#include "store/model/document/text.h"
#include "store/util/limits.h"
#include "store/util/pack.h"

/* -- packing ----------------------------------------------------------------------------------- */

struct packer {
    struct fc_buf node;  /* the packed statements of the current node */
    uint32_t *positions; /* by node number: 1 + its index in `order`, or 0 if not reached */
    const struct fc_stmt_node **order; /* the nodes reached so far, breadth first */
    uint32_t count;
    fc_graft_filter *keeps; /* of the root's properties; may be NULL */
};

/* Returns the node's position in the output, and queues it if it is new. */
static uint32_t find_or_queue_node(struct packer *packer, const struct fc_stmt_node *node)
{
    if (packer->positions[node->number] == 0) {
        packer->order[packer->count++] = node;
        packer->positions[node->number] = packer->count;
    }
    return packer->positions[node->number] - 1;
}

static void pack_text(struct fc_buf *out, const char *text)
{
    fc_pack_bin(out, text ? fc_span(text, strlen(text) + 1) : fc_span("", 0));
}

static void pack_name(struct fc_buf *out, const struct fc_stmt_name *name)
{
    fc_pack_array(out, 2);
    pack_text(out, name->iri ? name->iri : name->local);
    fc_pack_uint(out, name->iri ? 1 + strlen(name->iri) - strlen(name->local) : 0);
}

/* NOLINTNEXTLINE(misc-no-recursion): bounded by the nesting of JSON */
static void pack_values(struct packer *packer, const struct fc_stmt_value *first)
{
    struct fc_buf *out = &packer->node;
    uint32_t count = 0;
    for (const struct fc_stmt_value *value = first; value; value = value->next)
        count++;
    fc_pack_array(out, count);
    for (const struct fc_stmt_value *value = first; value; value = value->next) {
        const bool is_literal = value->kind != FC_STMT_NODE && value->kind != FC_STMT_LIST;
        fc_pack_array(out, is_literal ? 4 : 2);
        fc_pack_uint(out, value->kind);
        if (value->kind == FC_STMT_NODE) {
            fc_pack_uint(out, find_or_queue_node(packer, value->node));
        } else if (value->kind == FC_STMT_LIST) {
            pack_values(packer, value->items);
        } else {
            pack_text(out, value->text);
            pack_text(out, value->language);
            pack_text(out, value->datatype);
        }
    }
}

static bool is_left_out(const struct packer *packer, const struct fc_stmt_node *node,
                        const struct fc_stmt_property *property)
{
    static const char *const names[] = {"proof", "servesDataset", nullptr};
    return fc_is_one_of(property->name.local, names) ||
           (packer->keeps && node == packer->order[0] && !packer->keeps(&property->name));
}

static void pack_statements(struct packer *packer, const struct fc_stmt_node *node)
{
    struct fc_buf *out = &packer->node;
    uint32_t count = 0;
    fc_buf_clear(out);
    fc_pack_array(out, node->type_count);
    for (uint32_t i = 0; i < node->type_count; i++)
        pack_name(out, &node->types[i]);

    for (const struct fc_stmt_property *p = node->properties; p; p = p->next)
        if (!is_left_out(packer, node, p))
            count++;
    fc_pack_array(out, count);
    for (const struct fc_stmt_property *p = node->properties; p; p = p->next) {
        if (is_left_out(packer, node, p))
            continue;
        fc_pack_array(out, 2);
        pack_name(out, &p->name);
        pack_values(packer, p->values);
    }
}

enum fc_err fc_graft_pack(const struct fc_statements *statements, const struct fc_stmt_node *root,
                          fc_graft_filter *keeps, struct fc_buf *out)
{
    struct packer packer = {
        .keeps = keeps,
        .positions = calloc(statements->node_count, sizeof *packer.positions),
        .order = (const struct fc_stmt_node **)calloc(statements->node_count, sizeof(void *))};
    const bool has_memory = packer.positions && packer.order;
    if (has_memory)
        (void)find_or_queue_node(&packer, root);
    /* Packing a node queues the nodes that it refers to, so the count grows during the loop. */
    for (uint32_t i = 0; i < packer.count; i++) {
        pack_statements(&packer, packer.order[i]);
        fc_pack_array(out, 2);
        pack_text(out, packer.order[i]->id);
        fc_pack_bin(out, fc_buf_span(&packer.node));
        out->failed |= packer.node.failed;
    }

    fc_buf_finish(&packer.node);
    free(packer.positions);
    free((void *)packer.order);
    if (!has_memory)
        return FC_E_NOMEM;
    return fc_buf_check(out);
}

/* -- grafting ---------------------------------------------------------------------------------- */

struct packed_node {
    struct fc_span statements;
    const char *id;
    struct fc_stmt_node *target; /* its node in the document; NULL until something refers to it */
    bool is_described;           /* by the document already */
};

struct grafter {
    struct fc_stmt_builder builder;
    struct fc_unpack in;       /* reads the list of nodes, and later each node's statements */
    struct packed_node *nodes; /* all `count` packed nodes; the first is the root */
    uint32_t count;
    struct fc_stmt_list queue; /* packed nodes whose statements are to be added */
    fc_graft_filter *adds_up;  /* may be NULL */
};

static bool is_ok(const struct grafter *grafter)
{
    return grafter->builder.err == FC_OK && grafter->in.err == FC_OK;
}

static const char *unpack_text(struct fc_unpack *in)
{
    const struct fc_span text = fc_unpack_bin(in, SIZE_MAX);
    if (text.len > 0 && text.data[text.len - 1] != '\0')
        fc_unpack_fail(in, FC_E_FORMAT);
    return text.len > 0 && in->err == FC_OK ? (const char *)text.data : nullptr;
}

static struct fc_stmt_name unpack_name(struct fc_unpack *in)
{
    fc_unpack_array(in, 2, 2);
    const char *text = unpack_text(in);
    if (!text) {
        fc_unpack_fail(in, FC_E_FORMAT);
        return (struct fc_stmt_name){nullptr, ""};
    }
    const size_t offset_plus_one = (size_t)fc_unpack_uint(in, strlen(text) + 1);
    if (offset_plus_one == 0)
        return (struct fc_stmt_name){nullptr, text};
    return (struct fc_stmt_name){text, text + offset_plus_one - 1};
}

/* Returns the document's node for a packed one, creating it on first use. Its statements are queued
 * if it can receive any. */
static struct fc_stmt_node *find_or_add_target(struct grafter *grafter, struct packed_node *node)
{
    if (node->target)
        return node->target;
    /* Find the document's node with this id, or add one. With `false`, an id such as "42" that is
     * not an IRI always gives a new node, because it means nothing outside its own document. The
     * result is a draft, which is a node with the builder's bookkeeping. */
    struct fc_stmt_draft *draft = fc_stmt_node(
        &grafter->builder, node->id ? fc_span_str(node->id) : (struct fc_span){}, false);
    if (!draft)
        return nullptr;
    node->target = &draft->node;
    node->is_described = draft->node.properties != nullptr;
    if ((!node->is_described || grafter->adds_up) && !draft->is_subject && !draft->is_credential)
        fc_stmt_append(&grafter->builder, &grafter->queue, node);
    return node->target;
}

/* NOLINTNEXTLINE(misc-no-recursion): bounded by the depth */
static const struct fc_stmt_value *unpack_values(struct grafter *grafter, unsigned depth)
{
    struct fc_unpack *in = &grafter->in;
    /* At the depth limit, only an empty list is accepted. */
    const uint32_t count_max = depth < FC_JSON_LOAD_DEPTH_MAX ? UINT32_MAX : 0;
    const uint32_t count = fc_unpack_array(in, 0, count_max);
    struct fc_stmt_value *values = fc_stmt_alloc(&grafter->builder, count * sizeof *values);
    for (uint32_t i = 0; values && i < count && is_ok(grafter); i++) {
        struct fc_stmt_value *value = &values[i];
        fc_unpack_array(in, 2, 4);
        *value = (struct fc_stmt_value){.next = i + 1 < count ? value + 1 : nullptr,
                                        .kind = (enum fc_stmt_kind)fc_unpack_uint(in, FC_STMT_LIST),
                                        .issuers = FC_STMT_GRAFTED};
        if (value->kind == FC_STMT_NODE) {
            value->node = find_or_add_target(
                grafter, &grafter->nodes[fc_unpack_uint(in, grafter->count - 1)]);
        } else if (value->kind == FC_STMT_LIST) {
            value->items = unpack_values(grafter, depth + 1);
        } else {
            value->text = unpack_text(in);
            value->language = unpack_text(in);
            value->datatype = unpack_text(in);
            if (!value->text)
                fc_unpack_fail(in, FC_E_FORMAT);
        }
    }
    return count > 0 && is_ok(grafter) ? values : nullptr;
}

static void add_types(struct grafter *grafter, struct fc_stmt_node *node)
{
    const uint32_t count = fc_unpack_array(&grafter->in, 0, UINT32_MAX);
    struct fc_stmt_name *types =
        fc_stmt_alloc(&grafter->builder, ((size_t)node->type_count + count) * sizeof *types);
    if (!types || count == 0)
        return;
    for (uint32_t i = 0; i < node->type_count; i++)
        types[i] = node->types[i];
    for (uint32_t i = 0; i < count; i++)
        types[node->type_count++] = unpack_name(&grafter->in);
    node->types = types;
}

/* Adds the packed properties that the node lacks, and skips the others. `original` is the node
 * before any were added. Each new property is linked in after the previous new one, and in front of
 * the original list. */
static void add_properties(struct grafter *grafter, const struct packed_node *packed)
{
    struct fc_stmt_node *node = packed->target;
    struct fc_unpack *in = &grafter->in;
    const struct fc_stmt_node original = *node;
    const struct fc_stmt_property **link = &node->properties;
    for (uint32_t left = fc_unpack_array(in, 0, UINT32_MAX); left > 0 && is_ok(grafter); left--) {
        fc_unpack_array(in, 2, 2);
        const struct fc_stmt_name name = unpack_name(in);
        const bool is_new = !packed->is_described && !fc_stmt_values_named(&original, name.local);
        if (!is_new && !(grafter->adds_up && grafter->adds_up(&name))) {
            (void)fc_unpack_any(in);
            continue;
        }
        const struct fc_stmt_value *values = unpack_values(grafter, 0);
        struct fc_stmt_property *property = fc_stmt_alloc(&grafter->builder, sizeof *property);
        if (values && property) {
            *property = (struct fc_stmt_property){original.properties, name, values};
            *link = property;
            link = &property->next;
        }
    }
}

/* Splits the input into `grafter->nodes`, leaving their statements packed. The input does not state
 * how many nodes it has, so a first pass counts them. */
static void unpack_node_list(struct grafter *grafter)
{
    struct fc_unpack *in = &grafter->in;
    while (in->pos < in->len && in->err == FC_OK) {
        (void)fc_unpack_any(in);
        grafter->count++;
    }
    if (grafter->count == 0)
        fc_unpack_fail(in, FC_E_FORMAT);

    grafter->nodes = fc_stmt_alloc(&grafter->builder, grafter->count * sizeof *grafter->nodes);
    in->pos = 0;
    for (uint32_t i = 0; grafter->nodes && i < grafter->count && is_ok(grafter); i++) {
        fc_unpack_array(in, 2, 2);
        const char *id = unpack_text(in);
        grafter->nodes[i] =
            (struct packed_node){.statements = fc_unpack_bin(in, in->len), .id = id};
    }
}

/* Adds the root's statements to the anchor, and then those of each node that they refer to. The
 * queue grows during the loop. */
static void graft_nodes(struct grafter *grafter, const struct fc_stmt_node *anchor, const char *iri)
{
    if (!anchor) {
        struct fc_stmt_draft *draft = fc_stmt_node(&grafter->builder, fc_span_str(iri), true);
        anchor = draft ? &draft->node : nullptr;
    }
    grafter->nodes[0].target = (struct fc_stmt_node *)(uintptr_t)anchor;
    fc_stmt_append(&grafter->builder, &grafter->queue, grafter->nodes);
    for (uint32_t i = 0; i < grafter->queue.count && anchor && is_ok(grafter); i++) {
        const struct packed_node *node = grafter->queue.items[i];
        fc_unpack_init(&grafter->in, node->statements);
        add_types(grafter, node->target);
        add_properties(grafter, node);
    }
}

enum fc_err fc_graft(struct fc_statements *statements, struct fc_arena *arena,
                     const struct fc_stmt_node *anchor, const char *iri, struct fc_span packed,
                     fc_graft_filter *adds_up)
{
    /* Resume building the document. Its statements are const only for their readers. The list of
     * nodes is given no spare capacity, so the first append copies it. Text number 1 makes the
     * builder treat new nodes as part of the document's outermost JSON. */
    struct grafter grafter = {
        .builder = {.arena = arena,
                    .tables = (struct fc_stmt_tables *)(uintptr_t)statements->tables,
                    .nodes = {(const void **)(uintptr_t)statements->nodes, statements->node_count,
                              statements->node_count},
                    .copy_bytes_left = SIZE_MAX,
                    .text_number = 1},
        .adds_up = adds_up};
    const char *copy = fc_arena_copy(arena, packed);
    if (!copy)
        return FC_E_NOMEM;
    fc_unpack_init(&grafter.in, fc_span(copy, packed.len));
    unpack_node_list(&grafter);
    if (grafter.nodes && is_ok(&grafter))
        graft_nodes(&grafter, anchor, iri);

    statements->nodes = (const struct fc_stmt_node *const *)grafter.builder.nodes.items;
    statements->node_count = grafter.builder.nodes.count;
    if (grafter.builder.err != FC_OK)
        return grafter.builder.err;
    return grafter.in.err == FC_OK ? FC_OK : FC_E_FORMAT;
}
