#include "node/formats/sheet/model.h"

#include "node/formats/dcat_export/entry.h"
#include "node/formats/dcat_import/split.h"
#include "node/formats/sheet/sheet.h"
#include "store/core/record/part.h"
#include "store/model/description/list_entry.h"
#include "store/model/document/text.h"
#include "store/rdf/graph/diagnostics.h"
#include "store/rdf/graph/names.h"
#include "store/rdf/parse/read.h"
#include "store/rdf/write/write.h"

/* A document's origin is recognised by its first bytes. The import of a catalogue writes the plain
 * JSON-LD context. A document that a sheet created starts with SHEET_START, and with LISTED_START
 * if its row was made from a price list. Any other document that a sheet has edited starts with
 * EDITED_START, so that it is not mistaken for an imported one. The extra members have no other
 * effect. */
#define CONTEXT_START "{\"@context\":{"
#define SHEET_START   CONTEXT_START "\"sheet\":\"urn:fedcat:sheet:\","
#define LISTED_START  FC_LIST_MAPPED_START
#define EDITED_START  CONTEXT_START "\"@version\":1.1,"

bool fc_sheet_created_document(struct fc_span document)
{
    return fc_span_begins(document, fc_span_str(SHEET_START));
}

bool fc_sheet_listed_document(struct fc_span document)
{
    return fc_span_begins(document, fc_span_str(LISTED_START));
}

void fc_sheet_model_finish(struct fc_sheet_model *model)
{
    fc_arena_finish(&model->arena);
    fc_rdf_destroy(model->loaded);
    fc_rdf_destroy(model->written);
}

void *fc_sheet_alloc(struct fc_sheet_model *model, size_t size)
{
    void *memory = fc_arena_alloc(&model->arena, size > 0 ? size : 1);
    if (!memory) {
        model->err = FC_E_NOMEM;
        return nullptr;
    }
    return memset(memory, 0, size);
}

const char *fc_sheet_copy_text(struct fc_sheet_model *model, struct fc_span text)
{
    if (text.len == 0)
        return "";
    char *copy = fc_sheet_alloc(model, text.len + 1);
    if (!copy)
        return "";
    return memcpy(copy, text.data, text.len);
}

struct fc_sheet_statement fc_sheet_literal(const char *text, const char *datatype,
                                           const char *language)
{
    return (struct fc_sheet_statement){.text = text, .datatype = datatype, .language = language};
}

struct fc_sheet_statement fc_sheet_link_to(struct fc_sheet_node *node)
{
    return (struct fc_sheet_statement){.node = node, .text = "", .datatype = "", .language = ""};
}

static uint64_t filter_bit(const char *name, size_t len)
{
    return UINT64_C(1) << (((uint8_t)name[0] + (11 * len)) % 64);
}

void fc_sheet_set_predicate(struct fc_sheet_node *node, struct fc_sheet_statement *statement,
                            const char *predicate)
{
    statement->predicate = predicate;
    statement->local_name = fc_iri_local(predicate);
    node->name_filter |= filter_bit(statement->local_name, strlen(statement->local_name));
}

bool fc_sheet_may_have(const struct fc_sheet_node *node, const char *names)
{
    for (const char *name = names + 1, *end; (end = strchr(name, ' ')); name = end + 1)
        if (node->name_filter & filter_bit(name, (size_t)(end - name)))
            return true;
    return false;
}

void fc_sheet_add_statement(struct fc_sheet_model *model, struct fc_sheet_node *node,
                            const char *predicate, struct fc_sheet_statement value)
{
    struct fc_sheet_statement *statement = fc_sheet_alloc(model, sizeof *statement);
    if (!statement || node == &model->spare)
        return;
    *statement = value;
    fc_sheet_set_predicate(node, statement, predicate);
    statement->next = node->first;
    node->first = statement;
}

void fc_sheet_remove_statement(struct fc_sheet_node *node,
                               const struct fc_sheet_statement *statement)
{
    struct fc_sheet_statement **link = &node->first;
    while (*link && *link != statement)
        link = &(*link)->next;
    if (*link)
        *link = statement->next;
}

static struct fc_sheet_node *new_node(struct fc_sheet_model *model, const char *iri)
{
    struct fc_sheet_node *node = fc_sheet_alloc(model, sizeof *node);
    if (!node)
        return &model->spare;
    *node = (struct fc_sheet_node){.iri = iri, .next = model->nodes, .number = model->node_count++};
    model->nodes = node;
    return node;
}

struct fc_sheet_node *fc_sheet_node(struct fc_sheet_model *model, const char *iri, const char *type)
{
    struct fc_sheet_node *node = new_node(model, iri);
    if (type)
        fc_sheet_add_statement(model, node, FC_RDF_TYPE, fc_sheet_link_to(new_node(model, type)));
    return node;
}

struct fc_sheet_statement *fc_sheet_find_statement(struct fc_sheet_statement *from,
                                                   const char *predicate)
{
    while (from && strcmp(from->predicate, predicate) != 0)
        from = from->next;
    return from;
}

const char *fc_sheet_predicate(const struct fc_sheet_node *node,
                               const struct fc_sheet_property *property)
{
    if (!property->aliases || !fc_sheet_may_have(node, property->aliases) ||
        fc_sheet_find_statement(node->first, property->iri))
        return property->iri;
    for (const struct fc_sheet_statement *each = node->first; each; each = each->next) {
        const char *local = each->local_name;
        /* The aliases stand between spaces, so check that the match is a whole word. A local name
         * that is empty or starts with a space cannot be one. */
        const char *found = local[0] > ' ' ? strstr(property->aliases, local) : nullptr;
        if (found && found[-1] == ' ' && found[strlen(local)] == ' ')
            return each->predicate;
    }
    return property->iri;
}

struct fc_sheet_statement *fc_sheet_find_link(struct fc_sheet_statement *from,
                                              const char *predicate)
{
    from = fc_sheet_find_statement(from, predicate);
    while (from && !from->node)
        from = fc_sheet_find_statement(from->next, predicate);
    return from;
}

struct fc_sheet_statement *fc_sheet_first_link(const struct fc_sheet_node *node,
                                               const struct fc_sheet_property *property)
{
    return fc_sheet_find_link(node->first, fc_sheet_predicate(node, property));
}

struct fc_sheet_statement *fc_sheet_label(const struct fc_sheet_node *node)
{
    static const struct fc_sheet_property label = {FC_FOAF "name",
                                                   " name prefLabel label title legalName fn "};
    struct fc_sheet_statement *found =
        fc_sheet_find_statement(node->first, fc_sheet_predicate(node, &label));
    return found && !found->node ? found : nullptr;
}

const char *fc_sheet_adopt_buf(struct fc_sheet_model *model, struct fc_buf *text)
{
    const char *kept = fc_sheet_copy_text(model, fc_buf_span(text));
    if (text->failed)
        model->err = FC_E_NOMEM;
    fc_buf_finish(text);
    return kept;
}

/* Sets `reached` on the nodes that can be reached from the subject or from a detached node, and
 * clears it on the others. The nodes that are still to be visited form a stack, which starts at
 * `queue` and is linked through `queued`. */
static void mark_reached(struct fc_sheet_model *model)
{
    struct fc_sheet_node *queue = nullptr;
    for (struct fc_sheet_node *node = model->nodes; node; node = node->next) {
        node->reached = node == model->subject || node->detached;
        node->queued = queue;
        if (node->reached)
            queue = node;
    }
    while (queue) {
        const struct fc_sheet_node *node = queue;
        queue = node->queued;
        for (const struct fc_sheet_statement *each = node->first; each; each = each->next) {
            if (each->node && !each->node->reached) {
                each->node->reached = true;
                each->node->queued = queue;
                queue = each->node;
            }
        }
    }
}

static enum fc_err clear_or_create_graph(struct fc_rdf **rdf)
{
    if (*rdf)
        return fc_rdf_empty(*rdf);
    return fc_rdf_create(rdf);
}

/* Whether the parser met anything that keeps a document from being edited. An import stores an
 * invalid date as it is, and its entry must stay editable so that the date can be corrected. */
static bool prevents_editing(const struct fc_rdf_diagnostics *diagnostics, bool is_imported)
{
    for (size_t kind = 0; kind < FC_RDF_DIAGNOSTIC_KINDS; kind++) {
        const bool is_tolerated = is_imported && kind == FC_RDF_DIAGNOSTIC_DATE;
        if (!is_tolerated &&
            (diagnostics->kept[kind][0].count > 0 || diagnostics->omitted[kind] > 0))
            return true;
    }
    return false;
}

/* Parses a document into `loaded`. Returns whether it can be edited without loss: it parses
 * strictly, describes `key`, has no named graphs, and is not a credential, whose signature would
 * break. */
static bool read_losslessly(struct fc_sheet_model *model, const char *key, struct fc_span document)
{
    struct fc_rdf_diagnostics diagnostics = {};
    struct fc_error error = {};
    size_t count, named_count;
    enum fc_err err =
        fc_rdf_read(model->loaded, FC_RDF_JSON_LD, document, nullptr, &diagnostics, &error);
    if (err == FC_OK && prevents_editing(&diagnostics, model->origin == FC_ORIGIN_IMPORT))
        err = FC_E_FORMAT;
    fc_rdf_diagnostics_finish(&diagnostics);
    if (err == FC_E_NOMEM)
        model->err = err;
    if (err != FC_OK)
        return false;

    fc_rdf_named(model->loaded, &named_count);
    const struct fc_rdf_triple *triples = fc_rdf_all(model->loaded, &count);
    fc_rdf_id subject = fc_rdf_find_iri(model->loaded, key);
    bool described = false;
    for (size_t i = 0; i < count; i++) {
        if (fc_dcat_is_credential_property(fc_rdf_term(model->loaded, triples[i].p).text))
            return false;
        described = described || triples[i].s == subject;
    }
    return described && named_count == 0;
}

/* Fills `loaded` and sets `origin`. For a document that cannot be edited, it loads the DCAT
 * description instead. */
static void read_statements(struct fc_sheet_model *model, const char *key, struct fc_span document)
{
    /* fc_dcat_is_split recognises the documents into which an import splits a catalogue. */
    if (fc_sheet_created_document(document))
        model->origin = FC_ORIGIN_SHEET;
    else if (fc_dcat_is_split(document))
        model->origin = FC_ORIGIN_IMPORT;
    else
        model->origin = FC_ORIGIN_OTHER;

    model->err = clear_or_create_graph(&model->loaded);
    if (model->err != FC_OK || read_losslessly(model, key, document))
        return;

    const struct fc_dcat_entry entry = {.key = fc_span_str(key), .content = document};
    model->origin = FC_ORIGIN_READ_ONLY;
    fc_rdf_destroy(model->loaded);
    model->loaded = nullptr;
    if (model->err == FC_OK)
        model->err = clear_or_create_graph(&model->loaded);
    if (model->err == FC_OK && fc_dcat_entry_describe(model->loaded, &entry, nullptr) == FC_E_NOMEM)
        model->err = FC_E_NOMEM;
}

static const char *string_of(struct fc_span text)
{
    return text.len > 0 ? (const char *)text.data : "";
}

/* Returns the node for a term, creating it on first use. `nodes` is indexed by term id. */
static struct fc_sheet_node *node_of(struct fc_sheet_model *model, struct fc_sheet_node **nodes,
                                     fc_rdf_id id)
{
    struct fc_rdf_term term = fc_rdf_term(model->loaded, id);
    if (!nodes[id])
        nodes[id] = new_node(model, term.kind == FC_RDF_IRI ? string_of(term.text) : nullptr);
    return nodes[id];
}

static void build_nodes(struct fc_sheet_model *model, const char *key)
{
    size_t count;
    fc_rdf_sort(model->loaded);
    const struct fc_rdf_triple *triples = fc_rdf_all(model->loaded, &count);
    struct fc_sheet_node **nodes =
        fc_sheet_alloc(model, fc_rdf_term_count(model->loaded) * sizeof(struct fc_sheet_node *));
    fc_rdf_id subject = fc_rdf_find_iri(model->loaded, key);
    if (nodes && subject != FC_RDF_NONE)
        nodes[subject] = model->subject;

    /* Go backwards, because each statement is added to the front of its list. */
    for (size_t i = count; nodes && i > 0; i--) {
        const struct fc_rdf_triple *triple = &triples[i - 1];
        struct fc_rdf_term object = fc_rdf_term(model->loaded, triple->o);
        struct fc_sheet_statement value;
        if (object.kind == FC_RDF_LITERAL) {
            value = fc_sheet_literal(string_of(object.text), string_of(object.datatype),
                                     string_of(object.language));
        } else {
            value = fc_sheet_link_to(node_of(model, nodes, triple->o));
            value.node->references++;
        }
        fc_sheet_add_statement(model, node_of(model, nodes, triple->s),
                               string_of(fc_rdf_term(model->loaded, triple->p).text), value);
    }

    /* Mark the nodes that the subject does not reach even before any edit. They are written back as
     * they are, whereas nodes that an edit cuts off are dropped. */
    mark_reached(model);
    for (struct fc_sheet_node *node = model->nodes; node; node = node->next)
        node->detached = !node->reached;
}

void fc_sheet_model_load(struct fc_sheet_model *model, const char *key,
                         const struct fc_span *document)
{
    fc_arena_clear(&model->arena);
    model->nodes = nullptr;
    model->main_plan = nullptr;
    model->node_count = 0;
    model->origin = FC_ORIGIN_SHEET;
    model->has_parts = document && fc_part_has(fc_span_str(key), *document);
    model->is_listed = document && fc_sheet_listed_document(*document);
    model->subject = new_node(model, key);
    if (document && model->err == FC_OK)
        read_statements(model, key, *document);
    if (document && model->err == FC_OK)
        build_nodes(model, key);
}

enum { LABEL_BYTES = 16 };

static struct fc_rdf_term term_of(const struct fc_sheet_node *node, char label[LABEL_BYTES])
{
    if (node->iri)
        return fc_rdf_iri(node->iri);
    (void)snprintf(label, LABEL_BYTES, "n%u", node->number);
    return fc_rdf_blank(label);
}

static enum fc_err add_node_triples(struct fc_rdf *rdf, const struct fc_sheet_node *node)
{
    char label[LABEL_BYTES];
    fc_rdf_id subject_id, predicate_id, object_id;
    if (!node->first)
        return FC_OK;
    const struct fc_rdf_term subject = term_of(node, label);
    enum fc_err err = fc_rdf_intern(rdf, &subject, &subject_id);
    for (const struct fc_sheet_statement *each = node->first; each && err == FC_OK;
         each = each->next) {
        const struct fc_rdf_term predicate = fc_rdf_iri(each->predicate);
        const struct fc_rdf_term object =
            each->node
                ? term_of(each->node, label)
                : (struct fc_rdf_term){FC_RDF_LITERAL, fc_span_str(each->text),
                                       fc_span_str(each->datatype), fc_span_str(each->language)};
        err = fc_rdf_intern(rdf, &predicate, &predicate_id);
        if (err == FC_OK)
            err = fc_rdf_intern(rdf, &object, &object_id);
        if (err == FC_OK)
            err = fc_rdf_add_ids(rdf, subject_id, predicate_id, object_id);
    }
    return err;
}

static enum fc_err write_json(struct fc_sheet_model *model, struct fc_buf *out)
{
    uint64_t work = 0;
    struct fc_json *json = fc_json_create();
    fc_rdf_sort(model->written);
    const fc_rdf_id subject = fc_rdf_find_iri(model->written, model->subject->iri);
    enum fc_err err = FC_E_NOMEM;
    fc_json_object(json, nullptr);
    if (json && model->origin == FC_ORIGIN_SHEET) {
        err = fc_rdf_json_compact(json, model->written, subject);
    } else if (json) {
        fc_rdf_json_context(json);
        fc_json_array(json, "@graph");
        /* "b" is the prefix for the labels of blank nodes. */
        err = fc_rdf_json_nodes(json, model->written, subject, "b", &work);
        fc_json_end(json);
    }
    fc_json_end(json);
    if (err == FC_OK)
        err = fc_json_write(json, out);
    fc_json_destroy(json);
    fc_buf_append(out, "\n", 1);
    if (err != FC_OK)
        return err;
    return fc_buf_check(out);
}

enum fc_err fc_sheet_model_write(struct fc_sheet_model *model, struct fc_buf *out)
{
    const char *start = EDITED_START;
    if (model->origin == FC_ORIGIN_SHEET)
        start = model->is_listed ? LISTED_START : SHEET_START;
    else if (model->origin == FC_ORIGIN_IMPORT)
        start = CONTEXT_START;

    enum fc_err err = model->err;
    if (err == FC_OK)
        err = clear_or_create_graph(&model->written);
    mark_reached(model);
    for (const struct fc_sheet_node *node = model->nodes; node && err == FC_OK; node = node->next)
        if (node->reached)
            err = add_node_triples(model->written, node);

    /* Insert the origin's marker without moving the JSON, which begins with CONTEXT_START. `start`
     * is CONTEXT_START plus the marker, so leave a gap of the marker's length in front, and
     * afterwards write `start` over the gap and the JSON's own CONTEXT_START. */
    size_t len = strlen(start);
    fc_buf_clear(out);
    fc_buf_extend(out, len - strlen(CONTEXT_START));
    if (err == FC_OK)
        err = write_json(model, out);
    if (err == FC_OK)
        memcpy(out->data, start, len);
    return err;
}
