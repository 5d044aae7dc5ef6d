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

struct foreign {
    const struct fc_rdf *rdf;
    fc_rdf_id main;
};

/* Other catalogues' own frame is not part of this one's. */
static bool own(void *ctx, const struct fc_rdf_triple *triple)
{
    struct foreign *foreign = ctx;
    return triple->s == foreign->main ||
           (!fc_rdf_has_type(foreign->rdf, triple->s, FC_DCAT "Catalog") &&
            !fc_rdf_has_type(foreign->rdf, triple->s, FC_DCAT "CatalogRecord"));
}

/* Merely declaring DCAT's prefix, as documents in other vocabularies do, is not enough. */
static bool is_dcat(const struct fc_rdf *rdf, fc_rdf_id id, const struct fc_dcat_entry *entry,
                    const struct fc_document *document)
{
    bool listed;
    size_t head;
    (void)fc_dcat_entry_listed(rdf, id, &listed);
    if (listed || fc_rdf_has_type(rdf, id, FC_DCAT "Resource") || fc_dcat_is_agent(rdf, id))
        return true;
    bool imported = fc_rdf_json_begins(entry->content, &head);
    return strcmp(document->format, "dcat") == 0 &&
           (imported || fc_rdf_object(rdf, id, FC_DCT "title") != FC_RDF_NONE);
}

/* The sorted graph of an entry and its parts. It is empty if the entry is not JSON-LD. */
static enum fc_err read_graph(struct fc_rdf *rdf, const struct fc_dcat_entry *entry,
                              const struct fc_contexts *contexts)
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
    fc_rdf_diagnostics_finish(&odds);
    return err == FC_E_FORMAT || err == FC_E_BOUND ? fc_rdf_empty(rdf) : err;
}

static enum fc_err copy_own(struct fc_rdf *rdf, struct foreign *foreign)
{
    const struct fc_rdf *read = foreign->rdf;
    size_t count;
    const struct fc_rdf_triple *all = fc_rdf_all(read, &count);
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        struct fc_rdf_term s = fc_rdf_term(read, all[i].s), p = fc_rdf_term(read, all[i].p);
        struct fc_rdf_term o = fc_rdf_term(read, all[i].o);
        if (own(foreign, &all[i]))
            err = fc_rdf_add(rdf, &s, &p, &o);
    }
    return err;
}

static enum fc_err add_document(struct fc_rdf *rdf, const struct fc_dcat_entry *entry,
                                const struct fc_contexts *contexts, const char *key,
                                const struct fc_document *document)
{
    struct fc_rdf *read = NULL;
    size_t count = 0;
    if (document->statements.credential_count > 0)
        return fc_dcat_map(rdf, key, &document->about);
    enum fc_err err = fc_rdf_create(&read);
    if (err == FC_OK)
        err = read_graph(read, entry, contexts);
    struct foreign foreign = {read, err == FC_OK ? fc_rdf_find_iri(read, key) : FC_RDF_NONE};
    if (foreign.main != FC_RDF_NONE)
        fc_rdf_of(read, foreign.main, &count);
    if (count > 0 && is_dcat(read, foreign.main, entry, document)) {
        err = copy_own(rdf, &foreign);
        if (err == FC_OK)
            err = fc_dcat_map_missing(rdf, key, &document->about, read);
    } else if (err == FC_OK) {
        err = fc_dcat_map(rdf, key, &document->about);
    }
    fc_rdf_destroy(read);
    return err == FC_E_FORMAT || err == FC_E_BOUND ? FC_OK : err;
}

enum fc_err fc_dcat_entry_describe(struct fc_rdf *rdf, const struct fc_dcat_entry *entry,
                                   const struct fc_contexts *contexts)
{
    struct fc_document document = {0};
    char *key = (char *)fc_span_dup(entry->key);
    enum fc_err err = key ? fc_document_read(entry->content, &document, NULL) : FC_E_NOMEM;
    if (err == FC_OK)
        err = add_document(rdf, entry, contexts, key, &document);
    else if (err != FC_E_NOMEM)
        err = fc_dcat_say_iri(rdf, key, FC_RDF_TYPE, FC_DCAT "Resource");
    fc_document_finish(&document);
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
