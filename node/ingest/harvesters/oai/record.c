#include "node/ingest/harvesters/oai/record.h"

#include <string.h>

#include "node/formats/convert/datacite.h"
#include "node/formats/convert/iso/record.h"
#include "node/formats/convert/oai_dc.h"
#include "node/formats/dcat_import/split.h"
#include "node/ingest/harvesters/oai/response.h"
#include "store/model/document/text.h"
#include "store/rdf/graph/names.h"

/* Whether the root element has this name, with any prefix. `metadata` starts with its '<'. */
static bool has_root(struct fc_span metadata, const char *name)
{
    size_t name_start = 1, name_end = 1;
    for (; name_end < metadata.len && !memchr(" \t\r\n/>", metadata.data[name_end], 6); name_end++)
        name_start = metadata.data[name_end] == ':' ? name_end + 1 : name_start;
    return metadata.len > 0 &&
           fc_span_eq(fc_span(metadata.data + name_start, name_end - name_start),
                      fc_span_str(name));
}

/* Checks the root element first, because unused RDF namespace declarations are common. */
static enum fc_oai_format format_of(struct fc_span metadata)
{
    static const char rdf[] = FC_RDF_NS;
    if (has_root(metadata, "MD_Metadata") || has_root(metadata, "MI_Metadata"))
        return FC_OAI_ISO;
    if (has_root(metadata, "resource") || has_root(metadata, "oai_datacite"))
        return FC_OAI_DATACITE;
    return !has_root(metadata, "dc") && memmem(metadata.data, metadata.len, rdf, sizeof rdf - 1)
               ? FC_OAI_RDF
               : FC_OAI_DUBLIN_CORE;
}

void fc_oai_record_skip(struct fc_catalogue *catalogue, const char *key, const char *why)
{
    char text[300];
    fc_rdf_snprintf(text, sizeof text, "the record is skipped: %s", why);
    /* `odds` collects the import's diagnostics. Listing the record in the inventory, even without
     * an entry, prevents the deletion of entries that were made from it earlier. */
    (void)fc_rdf_diagnostics_add(&catalogue->odds, FC_RDF_DIAGNOSTIC_PLACE, fc_span_str(key),
                                 fc_span_str(text));
    fc_inventory_record(&catalogue->inventory, key, nullptr);
}

/* -- RDF --------------------------------------------------------------------------------------- */

/* Tells the inventory, which tracks what the source still has, which entries the record `key`
 * describes. `rdf` is the record's sorted graph. A record without entries is listed too. */
static void list_entries(struct fc_inventory *inventory, const char *key, const struct fc_rdf *rdf)
{
    size_t count, before = inventory->records.count;
    const struct fc_rdf_triple *triples = fc_rdf_all(rdf, &count);
    for (size_t i = 0; i < count; i++) {
        const struct fc_rdf_term subject = fc_rdf_term(rdf, triples[i].s);
        if ((i == 0 || triples[i].s != triples[i - 1].s) && subject.kind == FC_RDF_IRI &&
            fc_dcat_has(rdf, (const char *)subject.text.data))
            fc_inventory_record(inventory, key, (const char *)subject.text.data);
    }
    if (inventory->records.count == before)
        fc_inventory_record(inventory, key, nullptr);
}

/* Parses the record separately first, so that an invalid one cannot corrupt the shared graph. */
static enum fc_err add_rdf(struct fc_catalogue *catalogue, const char *key, struct fc_span metadata,
                           struct fc_error *error)
{
    struct fc_catalogue scratch = {.contexts = catalogue->contexts};
    enum fc_err err = fc_catalogue_add(&scratch, key, FC_RDF_XML, metadata, nullptr, error);
    if (err == FC_OK) {
        fc_rdf_sort(scratch.rdf);
        list_entries(&catalogue->inventory, key, scratch.rdf);
    }
    fc_catalogue_finish(&scratch);
    /* A record that exceeds a limit by itself counts as unreadable, so that the harvest goes on. */
    if (err != FC_OK)
        return err == FC_E_BOUND ? FC_E_FORMAT : err;
    return fc_catalogue_add(catalogue, key, FC_RDF_XML, metadata, nullptr, error);
}

/* -- any format -------------------------------------------------------------------------------- */

static enum fc_err convert(struct fc_catalogue *catalogue, const char *key, const char *url,
                           struct fc_span metadata, struct fc_error *error)
{
    enum fc_oai_format format = format_of(metadata);
    enum fc_err err;
    if (format == FC_OAI_RDF)
        return add_rdf(catalogue, key, metadata, error);
    if (format == FC_OAI_ISO)
        err = fc_iso_add_bytes(catalogue, key, metadata);
    else if (format == FC_OAI_DATACITE)
        err = fc_datacite_add(catalogue, key, metadata, error);
    else
        err = fc_oai_dc_add(catalogue, key, metadata, error);
    if (err == FC_OK && fc_iri_ok(url)) {
        const struct fc_rdf_term entry = fc_rdf_iri(key), original = fc_rdf_iri(url);
        const struct fc_rdf_term link = fc_rdf_iri(FC_FOAF "isPrimaryTopicOf");
        err = fc_rdf_add(catalogue->rdf, &entry, &link, &original);
    }
    if (err == FC_OK)
        fc_inventory_record(&catalogue->inventory, key, key);
    return err;
}

enum fc_err fc_oai_record_add(struct fc_catalogue *catalogue, const char *key, const char *url,
                              struct fc_span metadata)
{
    fc_rdf_id id;
    struct fc_error error = {};
    enum fc_err err = catalogue->rdf ? FC_OK : fc_rdf_create(&catalogue->rdf);
    if (err == FC_OK)
        err = fc_rdf_intern_iri(catalogue->rdf, key, &id);
    if (err != FC_OK)
        return err;
    /* The diagnostics (`odds`) keep a pointer to the file name. So they get the graph's copy of the
     * key, which outlives this call. */
    key = (const char *)fc_rdf_term(catalogue->rdf, id).text.data;
    catalogue->odds.file = key;
    err = convert(catalogue, key, url, metadata, &error);
    if (err == FC_E_FORMAT)
        fc_oai_record_skip(catalogue, key, error.text[0] ? error.text : "it cannot be read");
    return err == FC_E_FORMAT ? FC_OK : err;
}
