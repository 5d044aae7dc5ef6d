/* Lists a document's subjects and credentials: first those of its envelope, in that order, then
 * those that only the statements show, because of aliases, references or @included. */
#include <string.h>

#include "store/model/document/nodes.h"
#include "store/model/document/text.h"

enum {
    LEVELS = 6, /* of catalogues in catalogues, and of presentations in presentations */
    TYPES = 16, /* of a node, that decide whether a catalogue lists it */
};

struct lister {
    struct fc_stmt_builder *b;
    struct fc_statements *out;
    struct fc_stmt_list subjects; /* a node and its credential in turn */
    struct fc_stmt_list credentials;
    uint8_t *visited; /* by node number, in the current pass */
};

static void expect(struct fc_stmt_builder *b, const struct fc_json_view *json)
{
    if (!fc_json_view_is_object(json))
        return;
    struct fc_stmt_draft **node = fc_stmt_take(b, sizeof(struct fc_stmt_draft *));
    struct fc_stmt_slot *slot = fc_stmt_put(b, &b->parts, 0, fc_stmt_position(&json->at));
    if (node && slot) {
        *node = NULL;
        b->part_bits |= fc_stmt_position_bit(json->at);
        slot->value = (void *)node;
    }
}

void fc_stmt_expect_parts(struct fc_stmt_builder *b, const struct fc_envelope *envelope)
{
    expect(b, envelope->presentation);
    for (const struct fc_envelope_part *p = envelope->credentials.first; p; p = p->next)
        expect(b, p->json);
    for (const struct fc_envelope_part *p = envelope->subjects.first; p; p = p->next)
        expect(b, p->json);
}

/* The node that an object of the envelope became; NULL: none. */
static struct fc_stmt_draft *node_at(const struct fc_stmt_builder *b,
                                     const struct fc_json_view *json)
{
    struct fc_stmt_draft **node =
        json ? fc_stmt_table_get(&b->parts, 0, fc_stmt_position(&json->at)) : NULL;
    return node ? *node : NULL;
}

static struct fc_stmt_draft *draft_of(const struct fc_stmt_node *node)
{
    return (struct fc_stmt_draft *)(uintptr_t)node;
}

static void add_subject(struct lister *l, struct fc_stmt_draft *node,
                        const struct fc_stmt_draft *credential)
{
    node->subject = true;
    fc_stmt_append(l->b, &l->subjects, node);
    fc_stmt_append(l->b, &l->subjects, credential);
}

static void add_credential(struct lister *l, struct fc_stmt_draft *node)
{
    if (node && !node->credential) {
        node->credential = true;
        fc_stmt_append(l->b, &l->credentials, node);
    }
}

/* A subject that expansion made no node of: it is only an id, or it is empty. */
static struct fc_stmt_draft *referenced(struct lister *l, const struct fc_envelope_part *part)
{
    const char *id = part->json->kind == FC_JSON_OBJECT ? fc_member_id(part->json)
                                                        : fc_json_view_text(part->json);
    if (!id)
        return NULL;
    const char *iri = fc_statements_iri(l->out, l->b->arena, id);
    if (!iri && fc_iri_ok(id) && l->b->err == FC_OK)
        l->b->err = FC_E_NOMEM;
    return fc_stmt_node(l->b, fc_span_str(iri ? iri : id), true);
}

static void list_envelope(struct lister *l, const struct fc_envelope *envelope)
{
    const struct fc_stmt_draft *presentation = node_at(l->b, envelope->presentation);
    l->out->presentation = presentation ? &presentation->node : NULL;
    for (const struct fc_envelope_part *p = envelope->credentials.first; p; p = p->next)
        add_credential(l, node_at(l->b, p->json));
    for (const struct fc_envelope_part *p = envelope->subjects.first; p; p = p->next) {
        struct fc_stmt_draft *node = node_at(l->b, p->json);
        if (!node)
            node = referenced(l, p);
        if (node)
            add_subject(l, node, node_at(l->b, p->credential));
    }
}

static bool can_be_listed(const struct fc_stmt_node *node)
{
    for (uint32_t i = 0; i < node->type_count && i < TYPES; i++) {
        const struct fc_key_rank *rank = fc_key_rank_of_type(node->types[i].local);
        if (rank && rank->dcat)
            return true;
    }
    return false;
}

static bool first_visit(struct lister *l, const struct fc_stmt_node *node)
{
    const bool first = !l->visited[node->number];
    l->visited[node->number] = true;
    return first;
}

static void begin_pass(struct lister *l)
{
    memset(l->visited, 0, l->b->nodes.count);
}

/* Lists a node of plain JSON-LD, and what it lists if it is a catalogue. */
static void list_node(struct lister *l, const struct fc_stmt_node *node, unsigned level)
{
    if (level > LEVELS || !first_visit(l, node))
        return;
    if (!draft_of(node)->subject)
        add_subject(l, draft_of(node), NULL);
    for (const struct fc_stmt_property *p = node->properties; p; p = p->next) {
        const char *name = p->name.local;
        const bool lists = (name[0] == 'd' && strcmp(name, "dataset") == 0) ||
                           (name[0] == 's' && strcmp(name, "service") == 0) ||
                           (name[0] == 'c' && strcmp(name, "catalog") == 0);
        for (const struct fc_stmt_value *v = lists ? p->values : NULL; v; v = v->next)
            if (v->node && can_be_listed(v->node))
                list_node(l, v->node, level + 1);
    }
}

/* Lists a node if it is a credential or a presentation. */
static void list_statement(struct lister *l, const struct fc_stmt_node *node, unsigned level)
{
    if (level > LEVELS || !first_visit(l, node))
        return;
    const struct fc_stmt_value *within = fc_stmt_values_named(node, "verifiableCredential");
    const struct fc_stmt_value *subjects = fc_stmt_values_named(node, "credentialSubject");
    if (within && !l->out->presentation)
        l->out->presentation = node;
    for (const struct fc_stmt_value *v = within; v; v = v->next)
        if (v->node)
            list_statement(l, v->node, level + 1);
    if (within || !subjects || draft_of(node)->credential)
        return;
    add_credential(l, draft_of(node));
    for (const struct fc_stmt_value *v = subjects; v; v = v->next)
        if (v->node)
            add_subject(l, draft_of(v->node), draft_of(node));
}

/* In a flattened document, a credential's subject is also a top-level node. It is listed once, with
 * its credential; a credential is not listed as a subject. */
static void publish(struct lister *l)
{
    struct fc_stmt_subject *subjects =
        fc_stmt_take(l->b, (l->subjects.count / 2 + 1) * sizeof *subjects);
    if (!subjects)
        return;
    begin_pass(l);
    for (uint32_t i = 0; i < l->subjects.count; i += 2) {
        const struct fc_stmt_node *node = l->subjects.items[i];
        l->visited[node->number] |= l->subjects.items[i + 1] != NULL;
    }
    for (uint32_t i = 0; i < l->subjects.count; i += 2) {
        const struct fc_stmt_subject subject = {l->subjects.items[i], l->subjects.items[i + 1]};
        if (subject.credential ||
            (!draft_of(subject.node)->credential && subject.node != l->out->presentation &&
             first_visit(l, subject.node))) {
            subjects[l->out->subject_count++] = subject;
        }
    }
    l->out->subjects = subjects;
    l->out->credentials = (const struct fc_stmt_node *const *)l->credentials.items;
    l->out->credential_count = l->credentials.count;
}

void fc_stmt_list_subjects(struct fc_stmt_builder *b, const struct fc_envelope *envelope,
                           struct fc_statements *out)
{
    struct lister l = {.b = b, .out = out};
    list_envelope(&l, envelope);
    l.visited = fc_stmt_take(b, b->nodes.count + 1);
    if (!l.visited)
        return;
    begin_pass(&l);
    for (uint32_t i = 0; i < b->top_nodes.count; i++)
        list_statement(&l, b->top_nodes.items[i], 0);
    /* What surrounds credentials is no subject. */
    const bool plain = l.credentials.count == 0 && !out->presentation && !envelope->bare_jwt &&
                       !envelope->jwt && !envelope->enveloped &&
                       !fc_member_named(envelope->root, "selfDescriptionCredential") &&
                       !fc_json_view_is_array(fc_member_named(envelope->root, "claims"));
    begin_pass(&l);
    for (uint32_t i = 0; plain && i < b->top_nodes.count; i++)
        list_node(&l, b->top_nodes.items[i], 0);
    publish(&l);
}
