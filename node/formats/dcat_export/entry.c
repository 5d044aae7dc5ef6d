#include "node/formats/dcat_export/entry.h"

#include <stdlib.h>
#include <string.h>

#include "node/formats/dcat_export/export.h"
#include "node/formats/dcat_export/mapping.h"
#include "store/core/record/part.h"
#include "store/model/description/document.h"
#include "store/rdf/graph/diagnostics.h"
#include "store/rdf/graph/names.h"
#include "store/rdf/parse/read.h"
#include "store/rdf/write/write.h"
#include "store/util/list.h"

/* -- parts ------------------------------------------------------------------------------------- */

/* Reassembly of entries that were split into parts (node/formats/dcat_import/parts.h). */

struct keys {
    char **list; /* owned */
    size_t count;
};

static enum fc_err list_parts(const struct fc_rdf *rdf, struct fc_span key, struct keys *keys)
{
    size_t count;
    struct fc_rdf_term main = {.kind = FC_RDF_IRI, .text = key};
    fc_rdf_id id = fc_rdf_find(rdf, &main);
    const struct fc_rdf_triple *of = id == FC_RDF_NONE ? NULL : fc_rdf_of(rdf, id, &count);
    for (size_t i = 0; of && i < count; i++) {
        struct fc_span part = fc_rdf_term(rdf, of[i].o).text;
        if (!fc_rdf_is(rdf, of[i].p, FC_DCT "hasPart") || !fc_span_eq(fc_part_whole(part), key))
            continue;
        if (!fc_list_room_of(keys->list, keys->count))
            return FC_E_NOMEM;
        keys->list[keys->count] = (char *)fc_span_dup(part);
        if (!keys->list[keys->count++])
            return FC_E_NOMEM;
    }
    return FC_OK;
}

static enum fc_err read_part(struct fc_rdf *rdf, struct fc_span document)
{
    const struct fc_rdf_from from = {0}; /* a part embeds its context */
    struct fc_rdf_diagnostics odds = {0};
    struct fc_error fault;
    enum fc_err err = fc_rdf_read_from(rdf, FC_RDF_JSON_LD, document, &from, &odds, &fault);
    fc_rdf_diagnostics_finish(&odds);
    return err == FC_E_NOMEM ? err : FC_OK;
}

static bool is_said(void *ctx, const struct fc_rdf_triple *triple)
{
    const struct fc_rdf *rdf = ctx;
    return !fc_part_is(fc_rdf_term(rdf, triple->s).text) &&
           !(fc_rdf_term(rdf, triple->o).kind == FC_RDF_IRI &&
             fc_part_is(fc_rdf_term(rdf, triple->o).text));
}

void fc_dcat_entry_drop_part_references(struct fc_rdf *rdf)
{
    fc_rdf_filter(rdf, is_said, rdf);
    fc_rdf_sort(rdf);
}

/* Replaces the references to parts in `rdf`, the sorted graph of an entry, with the parts'
 * statements. Parts are looked up like the contexts that the entry's publisher has published; a
 * missing part is skipped. FC_E_NOMEM. */
static enum fc_err read_whole(struct fc_rdf *rdf, const struct fc_dcat_entry *entry,
                              const struct fc_contexts *contexts)
{
    struct keys keys = {0};
    struct fc_buf content = {0};
    uint64_t bytes = 0;
    enum fc_err err = list_parts(rdf, entry->key, &keys);
    for (size_t i = 0; i < keys.count && contexts && contexts->entry && err == FC_OK; i++) {
        fc_buf_clear(&content);
        enum fc_err found = contexts->entry(contexts->ctx, &entry->participant,
                                            fc_span_str(keys.list[i]), &content);
        bytes += content.len;
        if (found == FC_OK && bytes <= FC_DCAT_WHOLE_BYTES_MAX)
            err = read_part(rdf, fc_buf_span(&content));
    }
    if (err == FC_OK && keys.count > 0)
        fc_dcat_entry_drop_part_references(rdf);
    for (size_t i = 0; i < keys.count; i++)
        free(keys.list[i]);
    free(keys.list);
    fc_buf_finish(&content);
    return err;
}

/* -- entries ----------------------------------------------------------------------------------- */

static bool is_outside_frame(void *ctx, const struct fc_rdf_triple *triple)
{
    const bool *is_frame = ctx;
    return !is_frame[triple->s];
}

/* Removes other catalogues' own frame, which is not part of this one's. The remaining terms are
 * numbered in the order of the sorted statements, so that a document's layout matters less to the
 * export's. */
static enum fc_err keep_own(struct fc_rdf *rdf, const char *key)
{
    const fc_rdf_id type = fc_rdf_find_iri(rdf, FC_RDF_TYPE), main = fc_rdf_find_iri(rdf, key);
    const fc_rdf_id catalog = fc_rdf_find_iri(rdf, FC_DCAT "Catalog");
    const fc_rdf_id record = fc_rdf_find_iri(rdf, FC_DCAT "CatalogRecord");
    size_t count;
    const struct fc_rdf_triple *all = fc_rdf_all(rdf, &count);
    bool *is_frame = calloc(fc_rdf_term_count(rdf), sizeof *is_frame); /* by term */
    if (!is_frame)
        return FC_E_NOMEM;
    for (size_t i = 0; i < count; i++)
        if (all[i].p == type && (all[i].o == catalog || all[i].o == record) && all[i].s != main)
            is_frame[all[i].s] = true;
    fc_rdf_filter(rdf, is_outside_frame, is_frame);
    free(is_frame);
    return fc_rdf_renumber(rdf);
}

static bool has_dcat_class(const struct fc_rdf *rdf, fc_rdf_id id)
{
    bool listed;
    (void)fc_dcat_entry_listed(rdf, id, &listed);
    return listed || fc_rdf_has_type(rdf, id, FC_DCAT "Resource");
}

static bool is_imported(const struct fc_dcat_entry *entry)
{
    size_t head;
    return fc_rdf_json_begins(entry->content, &head);
}

/* Merely declaring DCAT's prefix, as documents in other vocabularies do, is not enough. */
static bool is_dcat(const struct fc_rdf *rdf, fc_rdf_id id, const struct fc_dcat_entry *entry,
                    const struct fc_document *document)
{
    if (has_dcat_class(rdf, id) || fc_dcat_is_agent(rdf, id))
        return true;
    return strcmp(document->format, "dcat") == 0 &&
           (is_imported(entry) || fc_rdf_object(rdf, id, FC_DCT "title") != FC_RDF_NONE);
}

/* The sorted graph of an entry and its parts. It is empty if the entry is not JSON-LD.
 * `*skipped_keys`: whether it has keys that no context defines, which only its description reads. */
static enum fc_err read_graph(struct fc_rdf *rdf, const struct fc_dcat_entry *entry,
                              const struct fc_contexts *contexts, bool *skipped_keys)
{
    const struct fc_rdf_from from = {.contexts = contexts};
    struct fc_rdf_diagnostics odds = {0}; /* an invalid value loses only that value */
    struct fc_error fault;
    enum fc_err err = fc_rdf_read_from(rdf, FC_RDF_JSON_LD, entry->content, &from, &odds, &fault);
    if (err == FC_OK)
        err = fc_rdf_join_graphs(rdf);
    if (err == FC_OK) {
        fc_rdf_sort(rdf);
        err = read_whole(rdf, entry, contexts);
    }
    *skipped_keys = odds.kept[FC_RDF_DIAGNOSTIC_KEY][0].count > 0;
    fc_rdf_diagnostics_finish(&odds);
    return err == FC_E_FORMAT || err == FC_E_BOUND ? fc_rdf_empty(rdf) : err;
}

/* Whether a sorted graph is plainly DCAT, and lacks nothing that the entry's description could
 * add. */
static bool is_complete(const struct fc_rdf *rdf, const char *key)
{
    const fc_rdf_id main = fc_rdf_find_iri(rdf, key);
    if (main == FC_RDF_NONE || !has_dcat_class(rdf, main) || fc_dcat_is_agent(rdf, main) ||
        fc_rdf_object(rdf, main, FC_DCT "title") == FC_RDF_NONE ||
        fc_rdf_object(rdf, main, FC_DCT "description") == FC_RDF_NONE)
        return false;
    for (fc_rdf_id id = 0; id < fc_rdf_term_count(rdf); id++)
        if (fc_rdf_kind(rdf, id) == FC_RDF_IRI &&
            fc_dcat_is_credential_property(fc_rdf_term(rdf, id).text))
            return false;
    return true;
}

/* Turns the graph into the entry's export, with the help of its description. `has_graph`: whether
 * read_graph has been called. */
static enum fc_err add_document(struct fc_rdf *rdf, bool has_graph,
                                const struct fc_dcat_entry *entry,
                                const struct fc_contexts *contexts, const char *key,
                                const struct fc_document *document)
{
    const bool is_credential = document->statements.credential_count > 0;
    size_t count = 0;
    bool skipped_keys;
    enum fc_err err =
        has_graph || is_credential ? FC_OK : read_graph(rdf, entry, contexts, &skipped_keys);
    if (err != FC_OK)
        return err;
    const fc_rdf_id main = is_credential ? FC_RDF_NONE : fc_rdf_find_iri(rdf, key);
    if (main != FC_RDF_NONE)
        fc_rdf_of(rdf, main, &count);
    if (count > 0 && is_dcat(rdf, main, entry, document)) {
        const struct fc_dcat_missing missing = fc_dcat_find_missing(rdf, main);
        err = keep_own(rdf, key);
        return err == FC_OK ? fc_dcat_map_missing(rdf, key, &document->about, missing) : err;
    }
    err = fc_rdf_term_count(rdf) > 0 ? fc_rdf_empty(rdf) : FC_OK;
    return err == FC_OK ? fc_dcat_map(rdf, key, &document->about) : err;
}

/* The graph and the description cost about the same, and many entries need only one of them: a
 * credential its description, and an imported dataset its graph. So the likelier is read first. */
static enum fc_err describe(struct fc_rdf *rdf, const struct fc_dcat_entry *entry,
                            const struct fc_contexts *contexts, const char *key)
{
    struct fc_document document = {0};
    const bool graph_first = is_imported(entry);
    bool skipped_keys = false;
    enum fc_err err = graph_first ? read_graph(rdf, entry, contexts, &skipped_keys) : FC_OK;
    if (err != FC_OK)
        return err;
    if (graph_first && !skipped_keys && is_complete(rdf, key))
        return keep_own(rdf, key);

    err = fc_document_read(entry->content, &document, NULL);
    if (err == FC_OK)
        err = add_document(rdf, graph_first, entry, contexts, key, &document);
    else if (err != FC_E_NOMEM && (err = fc_rdf_empty(rdf)) == FC_OK)
        err = fc_dcat_say_iri(rdf, key, FC_RDF_TYPE, FC_DCAT "Resource");
    fc_document_finish(&document);
    return err;
}

enum fc_err fc_dcat_entry_describe(struct fc_rdf *rdf, const struct fc_dcat_entry *entry,
                                   const struct fc_contexts *contexts)
{
    char *key = (char *)fc_span_dup(entry->key);
    enum fc_err err = key ? describe(rdf, entry, contexts, key) : FC_E_NOMEM;
    free(key);
    return err;
}

const char *fc_dcat_entry_listed(const struct fc_rdf *rdf, fc_rdf_id id, bool *record)
{
    static const char *const classes[][2] = {
        {FC_DCAT "Catalog", FC_DCAT "catalog"},
        {FC_DCAT "Dataset", FC_DCAT "dataset"},
        {FC_DCAT "DatasetSeries", FC_DCAT "dataset"},
        {FC_DCAT "DataService", FC_DCAT "service"},
    };
    *record = false;
    for (size_t i = 0; i < sizeof classes / sizeof classes[0]; i++) {
        if (fc_rdf_has_type(rdf, id, classes[i][0])) {
            *record = true;
            return classes[i][1];
        }
    }
    return fc_dcat_is_agent(rdf, id) ? NULL : FC_DCAT "resource";
}
