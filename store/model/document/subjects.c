/* Finds the nodes of a document's RDF graph that are its verifiable credentials and its subjects. A
 * subject is a thing that the document describes: a credential's subject or, in plain JSON-LD, a
 * top-level node or something that a catalogue lists. They come from two sources, in this order.
 *
 * The envelope (envelope.h) has found them in the JSON as written, and calls those JSON objects its
 * parts. To learn which nodes the parts become, their positions in the text are registered before
 * the graph is built.
 *
 * The finished graph is then searched for others, which the envelope missed because the document
 * uses aliases, references or @included.
 *
 * These written subjects depend on the layout, because a flattened graph has all its nodes at the
 * top level. So those that are only details of another subject are then left out. */
#include <string.h>

#include "store/model/document/key_rank.h"
#include "store/model/document/stmt_builder.h"
#include "store/model/document/text.h"

enum {
    NESTING_LEVELS = 6, /* of catalogues in catalogues, and of presentations in presentations */
    TYPES_CHECKED = 16, /* of a node, when deciding whether a catalogue can list it */
};

struct lister {
    struct fc_stmt_builder *builder;
    struct fc_statements *out;
    /* Each subject takes two consecutive items: its node, and then the credential that it is a
     * subject of, or NULL. */
    struct fc_stmt_list subjects;
    struct fc_stmt_list credentials;
    uint8_t *visited; /* by node number, in the current pass */
};

/* Asks the builder to record which node a JSON object becomes. This stores an empty pointer in the
 * builder's table of parts, under the object's position in the text, and adds the position to that
 * table's Bloom filter. The builder fills in the pointer when it reaches the object. */
static void register_part(struct fc_stmt_builder *builder, const struct fc_json_view *json)
{
    if (!fc_json_view_is_object(json))
        return;
    struct fc_stmt_draft **node = fc_stmt_alloc(builder, sizeof(struct fc_stmt_draft *));
    struct fc_stmt_slot *slot =
        fc_stmt_find_or_add_slot(builder, &builder->parts, 0, fc_stmt_position_key(&json->at));
    if (node && slot) {
        *node = nullptr;
        builder->part_bits |= fc_stmt_position_bit(json->at);
        slot->value = (void *)node;
    }
}

void fc_stmt_register_envelope_parts(struct fc_stmt_builder *builder,
                                     const struct fc_envelope *envelope)
{
    register_part(builder, envelope->presentation);
    for (const struct fc_envelope_part *part = envelope->credentials.first; part; part = part->next)
        register_part(builder, part->json);
    for (const struct fc_envelope_part *part = envelope->subjects.first; part; part = part->next)
        register_part(builder, part->json);
}

/* Returns the node that an object of the envelope became, or NULL. */
static struct fc_stmt_draft *node_of_json(const struct fc_stmt_builder *builder,
                                          const struct fc_json_view *json)
{
    struct fc_stmt_draft **node =
        json ? fc_stmt_table_get(&builder->parts, 0, fc_stmt_position_key(&json->at)) : nullptr;
    return node ? *node : nullptr;
}

/* A draft is a node with the builder's bookkeeping. Every node is the first member of its draft. */
static struct fc_stmt_draft *draft_of(const struct fc_stmt_node *node)
{
    return (struct fc_stmt_draft *)(uintptr_t)node;
}

static void add_subject(struct lister *lister, struct fc_stmt_draft *node,
                        const struct fc_stmt_draft *credential)
{
    node->is_subject = true;
    fc_stmt_append(lister->builder, &lister->subjects, node);
    fc_stmt_append(lister->builder, &lister->subjects, credential);
}

static void add_credential(struct lister *lister, struct fc_stmt_draft *node)
{
    if (node && !node->is_credential) {
        node->is_credential = true;
        fc_stmt_append(lister->builder, &lister->credentials, node);
    }
}

/* Finds or adds the node for a subject that expansion dropped, because it is only an id or is
 * empty. */
static struct fc_stmt_draft *node_for_reference(struct lister *lister,
                                                const struct fc_envelope_part *part)
{
    const char *id = part->json->kind == FC_JSON_OBJECT ? fc_member_id(part->json)
                                                        : fc_json_view_text(part->json);
    if (!id)
        return nullptr;
    const char *iri = fc_statements_iri(lister->out, lister->builder->arena, id);
    /* For a valid IRI, NULL can only mean that memory ran out. */
    if (!iri && fc_iri_ok(id) && lister->builder->err == FC_OK)
        lister->builder->err = FC_E_NOMEM;
    return fc_stmt_node(lister->builder, fc_span_str(iri ? iri : id), true);
}

static void collect_from_envelope(struct lister *lister, const struct fc_envelope *envelope)
{
    const struct fc_stmt_draft *presentation =
        node_of_json(lister->builder, envelope->presentation);
    lister->out->presentation = presentation ? &presentation->node : nullptr;
    for (const struct fc_envelope_part *part = envelope->credentials.first; part; part = part->next)
        add_credential(lister, node_of_json(lister->builder, part->json));
    for (const struct fc_envelope_part *part = envelope->subjects.first; part; part = part->next) {
        struct fc_stmt_draft *node = node_of_json(lister->builder, part->json);
        if (!node)
            node = node_for_reference(lister, part);
        if (node)
            add_subject(lister, node, node_of_json(lister->builder, part->credential));
    }
}

/* Whether the node has one of DCAT's classes, so that a catalogue can list it. */
static bool has_dcat_class(const struct fc_stmt_node *node)
{
    for (uint32_t i = 0; i < node->type_count && i < TYPES_CHECKED; i++) {
        const struct fc_key_rank *rank = fc_key_rank_of_type(node->types[i].local);
        if (rank && rank->is_dcat_class)
            return true;
    }
    return false;
}

static bool is_listing(const struct fc_stmt_property *property)
{
    const char *name = property->name.local;
    return (name[0] == 'd' && strcmp(name, "dataset") == 0) ||
           (name[0] == 's' && strcmp(name, "service") == 0) ||
           (name[0] == 'c' && strcmp(name, "catalog") == 0);
}

/* Marks the node as visited. Returns false if it was marked already. */
static bool mark_if_unvisited(struct lister *lister, const struct fc_stmt_node *node)
{
    const bool first = !lister->visited[node->number];
    lister->visited[node->number] = true;
    return first;
}

static void clear_visited(struct lister *lister)
{
    memset(lister->visited, 0, lister->builder->nodes.count);
}

/* Adds a node of plain JSON-LD as a subject. If it is a catalogue, its datasets, services and
 * catalogues are added too. */
static void add_plain_subject(struct lister *lister, const struct fc_stmt_node *node,
                              unsigned level)
{
    if (level > NESTING_LEVELS || !mark_if_unvisited(lister, node))
        return;
    if (!draft_of(node)->is_subject)
        add_subject(lister, draft_of(node), nullptr);
    for (const struct fc_stmt_property *property = node->properties; property;
         property = property->next) {
        if (!is_listing(property))
            continue;
        for (const struct fc_stmt_value *value = property->values; value; value = value->next)
            if (value->node && has_dcat_class(value->node))
                add_plain_subject(lister, value->node, level + 1);
    }
}

/* Lists a credential with its subjects, or all the credentials of a presentation. */
static void collect_credentials(struct lister *lister, const struct fc_stmt_node *node,
                                unsigned level)
{
    if (level > NESTING_LEVELS || !mark_if_unvisited(lister, node))
        return;
    const struct fc_stmt_value *presented = fc_stmt_values_named(node, "verifiableCredential");
    const struct fc_stmt_value *subjects = fc_stmt_values_named(node, "credentialSubject");
    if (presented && !lister->out->presentation)
        lister->out->presentation = node;
    for (const struct fc_stmt_value *value = presented; value; value = value->next)
        if (value->node)
            collect_credentials(lister, value->node, level + 1);
    /* Stop at a presentation, at a node that is not a credential, and at a credential that is
     * already listed. */
    if (presented || !subjects || draft_of(node)->is_credential)
        return;
    add_credential(lister, draft_of(node));
    for (const struct fc_stmt_value *value = subjects; value; value = value->next)
        if (value->node)
            add_subject(lister, draft_of(value->node), draft_of(node));
}

/* Copies the subjects and credentials to the output. A subject that was found with a credential is
 * always kept. One that was found without a credential is dropped if it is a duplicate, or is
 * itself a credential or the presentation. Duplicates arise in a flattened document, where a
 * credential's subject is also a top-level node. */
static void write_results(struct lister *lister)
{
    struct fc_stmt_subject *subjects =
        fc_stmt_alloc(lister->builder, (lister->subjects.count / 2 + 1) * sizeof *subjects);
    if (!subjects)
        return;

    /* Mark the subjects that have a credential, so that the second loop sees them as duplicates
     * wherever they occur without one. */
    clear_visited(lister);
    for (uint32_t i = 0; i < lister->subjects.count; i += 2) {
        const struct fc_stmt_node *node = lister->subjects.items[i];
        const bool has_credential = lister->subjects.items[i + 1] != nullptr;
        if (has_credential)
            lister->visited[node->number] = true;
    }
    for (uint32_t i = 0; i < lister->subjects.count; i += 2) {
        const struct fc_stmt_subject subject = {lister->subjects.items[i],
                                                lister->subjects.items[i + 1]};
        const bool is_wrapper =
            draft_of(subject.node)->is_credential || subject.node == lister->out->presentation;
        if (subject.credential || (!is_wrapper && mark_if_unvisited(lister, subject.node)))
            subjects[lister->out->written_subject_count++] = subject;
    }

    lister->out->written_subjects = subjects;
    lister->out->credentials = (const struct fc_stmt_node *const *)lister->credentials.items;
    lister->out->credential_count = lister->credentials.count;
}

void fc_stmt_list_subjects(struct fc_stmt_builder *builder, const struct fc_envelope *envelope,
                           struct fc_statements *out)
{
    struct lister lister = {.builder = builder, .out = out};
    collect_from_envelope(&lister, envelope);
    lister.visited = fc_stmt_alloc(builder, builder->nodes.count + 1);
    if (!lister.visited)
        return;

    clear_visited(&lister);
    for (uint32_t i = 0; i < builder->top_nodes.count; i++)
        collect_credentials(&lister, builder->top_nodes.items[i], 0);

    /* Top-level nodes are subjects only in a plain document, not where they surround credentials.
     * The last two tests are for the non-standard wrappers that envelope.c opens. */
    const bool is_plain = lister.credentials.count == 0 && !out->presentation &&
                          !envelope->is_bare_jwt && !envelope->has_jwt_string &&
                          !envelope->has_jwt_data_url &&
                          !fc_member_named(envelope->root, "selfDescriptionCredential") &&
                          !fc_json_view_is_array(fc_member_named(envelope->root, "claims"));
    clear_visited(&lister);
    for (uint32_t i = 0; is_plain && i < builder->top_nodes.count; i++)
        add_plain_subject(&lister, builder->top_nodes.items[i], 0);
    write_results(&lister);
}

/* -- leaving out the details ------------------------------------------------------------------- */

enum mark {
    REFERRED_TO = 1, /* by another node */
    REACHED = 2,     /* from a credential, or from a subject that stands alone */
    STANDS_ALONE = 4,
};

struct selector {
    uint8_t *marks;                    /* by node number */
    const struct fc_stmt_node **queue; /* the nodes that have been reached */
    uint32_t queued;
};

static void mark_node(struct selector *selector, const struct fc_stmt_node *node, enum mark mark)
{
    if (mark == REACHED && !(selector->marks[node->number] & REACHED))
        selector->queue[selector->queued++] = node;
    selector->marks[node->number] |= mark;
}

/* NOLINTNEXTLINE(misc-no-recursion): bounded by the nesting of JSON */
static void mark_values(struct selector *selector, const struct fc_stmt_node *holder,
                        const struct fc_stmt_value *value, enum mark mark)
{
    for (; value; value = value->next)
        if (value->kind == FC_STMT_LIST)
            mark_values(selector, holder, value->items, mark);
        else if (value->kind == FC_STMT_NODE && value->node != holder)
            mark_node(selector, value->node, mark);
}

static void mark_targets(struct selector *selector, const struct fc_stmt_node *node, enum mark mark)
{
    for (const struct fc_stmt_property *each = node->properties; each; each = each->next)
        mark_values(selector, node, each->values, mark);
}

/* Marks a subject of plain JSON-LD, and what it lists if it is a catalogue. */
/* NOLINTNEXTLINE(misc-no-recursion): bounded by the level */
static void mark_plain_subject(struct selector *selector, const struct fc_stmt_node *node,
                               unsigned level)
{
    if (level > NESTING_LEVELS || (selector->marks[node->number] & STANDS_ALONE))
        return;
    mark_node(selector, node, STANDS_ALONE);
    mark_node(selector, node, REACHED);
    for (const struct fc_stmt_property *each = node->properties; each; each = each->next)
        for (const struct fc_stmt_value *value = is_listing(each) ? each->values : nullptr; value;
             value = value->next)
            if (value->node && has_dcat_class(value->node))
                mark_plain_subject(selector, value->node, level + 1);
}

static void mark_graph(struct selector *selector, const struct fc_statements *statements)
{
    const char *key = statements->key;
    for (uint32_t i = 0; i < statements->node_count; i++)
        mark_targets(selector, statements->nodes[i], REFERRED_TO);
    for (uint32_t i = 0; i < statements->written_subject_count; i++) {
        const struct fc_stmt_node *node = statements->written_subjects[i].node;
        const bool has_key = key && node->id && strcmp(node->id, key) == 0;
        if (statements->written_subjects[i].credential)
            mark_node(selector, node, REACHED);
        else if (has_key || !(selector->marks[node->number] & REFERRED_TO))
            mark_plain_subject(selector, node, 0);
    }
    for (uint32_t i = 0; i < statements->credential_count; i++)
        mark_node(selector, statements->credentials[i], REACHED);
    if (statements->presentation)
        mark_node(selector, statements->presentation, REACHED);
    /* The queue grows during this loop. */
    for (uint32_t i = 0; i < selector->queued; i++)
        mark_targets(selector, selector->queue[i], REACHED);
}

enum fc_err fc_stmt_select_subjects(struct fc_statements *statements, struct fc_arena *arena)
{
    const uint32_t count = statements->written_subject_count;
    if (count < 2) {
        statements->subjects = statements->written_subjects;
        statements->subject_count = count;
        return FC_OK;
    }
    struct fc_stmt_subject *subjects = fc_arena_alloc(arena, count * sizeof *subjects);
    struct selector selector = {.marks = fc_arena_alloc(arena, statements->node_count),
                                .queue = (const struct fc_stmt_node **)fc_arena_alloc(
                                    arena, statements->node_count * sizeof(void *))};
    if (!subjects || !selector.marks || !selector.queue)
        return FC_E_NOMEM;
    memset(selector.marks, 0, statements->node_count);
    mark_graph(&selector, statements);

    statements->subjects = subjects;
    statements->subject_count = 0;
    for (uint32_t i = 0; i < count; i++) {
        const struct fc_stmt_subject subject = statements->written_subjects[i];
        const uint8_t marks = selector.marks[subject.node->number];
        /* Nodes that only refer to each other are not reached, and are nobody's details. */
        if (subject.credential || (marks & STANDS_ALONE) || !(marks & REACHED))
            subjects[statements->subject_count++] = subject;
        else
            draft_of(subject.node)->is_subject = false;
    }
    return FC_OK;
}
