#include "node/formats/dcat_export/export.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "node/formats/dcat_export/agents.h"
#include "node/formats/dcat_export/entry.h"
#include "store/model/document/text.h"
#include "store/rdf/graph/iri.h"
#include "store/rdf/graph/names.h"
#include "store/rdf/graph/strict.h"
#include "store/rdf/write/write.h"
#include "store/util/date.h"

struct fc_dcat_export {
    enum fc_dcat_syntax syntax;
    FILE *out;
    struct fc_dcat_catalog catalog;
    struct fc_rdf_turtle *turtle;
    uint32_t graphs; /* settled */
    bool nodes;      /* some are written as JSON-LD */
    struct fc_dcat_described *described;
    struct fc_dcat_conformed conformed;
};

const char *fc_dcat_media_type(enum fc_dcat_syntax syntax)
{
    if (syntax == FC_DCAT_RDF_XML)
        return "application/rdf+xml";
    return syntax == FC_DCAT_TURTLE ? "text/turtle" : "application/ld+json";
}

struct fc_dcat_conformed fc_dcat_export_conformed(const struct fc_dcat_export *dcat)
{
    return dcat->conformed;
}

void fc_dcat_export_destroy(struct fc_dcat_export *dcat)
{
    if (!dcat)
        return;
    fc_rdf_turtle_destroy(dcat->turtle);
    fc_dcat_described_destroy(dcat->described);
    free(dcat);
}

/* Writing graphs. */

/* Nodes as values of one array, each on a line of its own. */
static enum fc_err write_nodes(struct fc_rdf *rdf, const char *first, uint32_t number,
                               struct fc_buf *text)
{
    char label[32];
    struct fc_buf hold = {0};
    struct fc_json *json = fc_json_create();
    snprintf(label, sizeof label, "g%" PRIu32 "b", number);
    fc_json_array(json, NULL);
    enum fc_err err = json ? fc_rdf_strict(rdf, NULL) : FC_E_NOMEM;
    first = (const char *)fc_iri_strict(fc_span_str(first), &hold).data;
    if (err == FC_OK)
        err = fc_rdf_json_nodes(json, rdf, fc_rdf_find_iri(rdf, first), label, NULL);
    fc_buf_finish(&hold);
    fc_json_end(json);
    if (err == FC_OK)
        err = fc_json_write(json, text);
    fc_json_destroy(json);
    return err;
}

static enum fc_err write_piece(const struct fc_dcat_export *dcat, struct fc_dcat_piece *piece,
                               const char *first)
{
    if (dcat->syntax == FC_DCAT_RDF_XML)
        return fc_rdf_xml_nodes(piece->rdf, piece->number, &piece->text);
    return dcat->syntax == FC_DCAT_TURTLE
               ? fc_rdf_turtle_write(piece->rdf, piece->number, &piece->text)
               : write_nodes(piece->rdf, first, piece->number, &piece->text);
}

/* Nodes go out without the brackets around them. */
static enum fc_err put_nodes(struct fc_dcat_export *dcat, struct fc_span text)
{
    if (text.len <= 2)
        return FC_OK;
    fputs(dcat->nodes ? ",\n" : "\n", dcat->out);
    dcat->nodes = true;
    return fwrite(text.data + 1, 1, text.len - 2, dcat->out) == text.len - 2 ? FC_OK : FC_E_IO;
}

static enum fc_err put_text(struct fc_dcat_export *dcat, const struct fc_buf *text)
{
    return text->len == 0 || fwrite(text->data, 1, text->len, dcat->out) == text->len ? FC_OK
                                                                                      : FC_E_IO;
}

enum fc_err fc_dcat_export_put(struct fc_dcat_export *dcat, const struct fc_dcat_piece *piece)
{
    if (!piece->rdf)
        return FC_OK;
    dcat->conformed.retyped += piece->conformed.retyped;
    dcat->conformed.dropped += piece->conformed.dropped;
    dcat->conformed.demoted += piece->conformed.demoted;
    dcat->conformed.stood_in += piece->conformed.stood_in;
    if (dcat->syntax == FC_DCAT_RDF_XML)
        return put_text(dcat, &piece->text);
    return dcat->syntax == FC_DCAT_TURTLE
               ? fc_rdf_turtle_add_written(dcat->turtle, piece->rdf, fc_buf_span(&piece->text))
               : put_nodes(dcat, fc_buf_span(&piece->text));
}

void fc_dcat_piece_finish(struct fc_dcat_piece *piece)
{
    fc_rdf_destroy(piece->rdf);
    fc_buf_finish(&piece->text);
    *piece = (struct fc_dcat_piece){.rdf = NULL};
}

struct describing {
    const struct fc_dcat_export *dcat;
    const struct fc_rdf *rdf;
};
/* Records are ours to write. */
static bool is_entrys(void *ctx, const struct fc_rdf_triple *triple)
{
    const struct describing *describing = ctx;
    struct fc_rdf_term s = fc_rdf_term(describing->rdf, triple->s);
    const char *base = describing->dcat->catalog.record_base;
    return s.kind != FC_RDF_IRI || strncmp((const char *)s.text.data, base, strlen(base)) != 0;
}

/* The catalogue's own head. */

struct saying {
    struct fc_rdf *rdf;
    enum fc_err err;
};

static void iri(struct saying *say, const char *s, const char *p, const char *o)
{
    if (say->err == FC_OK && o && !fc_iri_ok(o))
        say->err = FC_E_FORMAT;
    if (say->err == FC_OK)
        say->err = fc_dcat_say_iri(say->rdf, s, p, o);
}

static void text(struct saying *say, const char *s, const char *p, const char *o,
                 const char *datatype)
{
    if (say->err == FC_OK && o)
        say->err = fc_dcat_say_text(say->rdf, s, p, fc_span_str(o), datatype, NULL);
}

static void say_page(struct saying *say, const struct fc_dcat_page *page)
{
    char number[24];
    const char *s = page->collection;
    iri(say, s, FC_RDF_TYPE, FC_HYDRA "PagedCollection");
    iri(say, s, FC_RDF_TYPE, FC_HYDRA "Collection");
    snprintf(number, sizeof number, "%" PRIu64, page->items);
    text(say, s, FC_HYDRA "totalItems", page->uncounted ? NULL : number, FC_XSD "integer");
    snprintf(number, sizeof number, "%" PRIu64, page->items_per_page);
    text(say, s, FC_HYDRA "itemsPerPage", number, FC_XSD "integer");
    iri(say, s, FC_HYDRA "firstPage", page->first);
    iri(say, s, FC_HYDRA "previousPage", page->previous);
    iri(say, s, FC_HYDRA "nextPage", page->next);
    iri(say, s, FC_HYDRA "lastPage", page->last);
    iri(say, s, FC_HYDRA "view", page->self);
    iri(say, page->self, FC_RDF_TYPE, FC_HYDRA "PartialCollectionView");
    iri(say, page->self, FC_HYDRA "first", page->first);
    iri(say, page->self, FC_HYDRA "previous", page->previous);
    iri(say, page->self, FC_HYDRA "next", page->next);
    iri(say, page->self, FC_HYDRA "last", page->last);
}

/* The catalogue is ours to describe; of its publisher a participant may say more. */
static enum fc_err reserve(struct fc_dcat_export *dcat, const struct fc_rdf *rdf)
{
    size_t count;
    const struct fc_rdf_triple *all = fc_rdf_all(rdf, &count);
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        const char *iri = (const char *)fc_rdf_term(rdf, all[i].s).text.data;
        if (!dcat->catalog.others.members || strcmp(iri, dcat->catalog.publisher_iri) != 0)
            err = fc_dcat_described_reserve(dcat->described, iri);
    }
    return err;
}

static enum fc_err write_head(struct fc_dcat_export *dcat, const struct fc_dcat_page *page)
{
    const struct fc_dcat_catalog *catalog = &dcat->catalog;
    struct fc_dcat_piece piece = {.number = dcat->graphs++};
    struct saying say = {.err = fc_rdf_create(&piece.rdf)};
    say.rdf = piece.rdf;
    iri(&say, catalog->iri, FC_RDF_TYPE, FC_DCAT "Catalog");
    text(&say, catalog->iri, FC_DCT "title", catalog->title, NULL);
    text(&say, catalog->iri, FC_DCT "description", catalog->description, NULL);
    iri(&say, catalog->iri, FC_DCT "publisher", catalog->publisher_iri);
    iri(&say, catalog->publisher_iri, FC_RDF_TYPE, FC_FOAF "Agent");
    text(&say, catalog->publisher_iri, FC_FOAF "name", catalog->publisher_name, NULL);
    if (page)
        say_page(&say, page);
    enum fc_err err = say.err;
    if (err == FC_OK) {
        fc_rdf_sort(say.rdf);
        err = reserve(dcat, say.rdf);
    }
    if (err == FC_OK)
        err = write_piece(dcat, &piece, catalog->iri);
    if (err == FC_OK)
        err = fc_dcat_export_put(dcat, &piece);
    fc_dcat_piece_finish(&piece);
    return err;
}

static enum fc_err start(struct fc_dcat_export *dcat)
{
    if (dcat->syntax == FC_DCAT_TURTLE)
        return fc_rdf_turtle_create(dcat->out, &dcat->turtle);
    struct fc_buf head = {0};
    bool xml = dcat->syntax == FC_DCAT_RDF_XML;
    if (xml)
        fc_buf_append(&head, FC_RDF_XML_DECLARATION, sizeof FC_RDF_XML_DECLARATION - 1);
    enum fc_err err = xml ? fc_rdf_xml_open(&head) : fc_rdf_json_head(&head);
    if (err == FC_OK)
        err = put_text(dcat, &head);
    fc_buf_finish(&head);
    return err;
}

enum fc_err fc_dcat_export_create(enum fc_dcat_syntax syntax, FILE *out,
                                  const struct fc_dcat_catalog *catalog,
                                  const struct fc_dcat_page *page, struct fc_dcat_export **dcat)
{
    *dcat = calloc(1, sizeof **dcat);
    if (!*dcat)
        return FC_E_NOMEM;
    (*dcat)->syntax = syntax;
    (*dcat)->out = out;
    (*dcat)->catalog = *catalog;
    enum fc_err err =
        fc_dcat_described_create(&(*dcat)->catalog.others, catalog->strict, &(*dcat)->described);
    if (err == FC_OK)
        err = start(*dcat);
    if (err == FC_OK)
        err = write_head(*dcat, page);
    if (err != FC_OK) {
        fc_dcat_export_destroy(*dcat);
        *dcat = NULL;
    }
    return err;
}

/* Entries. */

/* Who answers for an entry: its participant by the address of its certificate, else by its id. */
struct agent {
    char *url;
    char participant[65], origin[128];
    const char *iri;
};

static enum fc_err name_agent(const struct fc_dcat_entry *entry, struct agent *agent)
{
    fc_hex(entry->participant.b, 32, agent->participant);
    snprintf(agent->origin, sizeof agent->origin, "urn:fedcat:participant:%s", agent->participant);
    agent->url = (char *)fc_span_dup(entry->participant_url);
    agent->iri = agent->url && fc_iri_ok(agent->url) ? agent->url : agent->origin;
    return agent->url ? FC_OK : FC_E_NOMEM;
}

static char *record_of(const struct fc_dcat_catalog *catalog, const char *participant,
                       const struct fc_dcat_entry *entry, const char *suffix)
{
    char *record = NULL;
    int made = asprintf(&record, "%s%s%s%s%s", catalog->record_base, participant,
                        catalog->separator, fc_hex_of(&entry->key_hash), suffix ? suffix : "");
    return made < 0 ? NULL : record;
}

/* Where an entry is from: its record's own statements. */
static void say_record(struct saying *say, const struct fc_dcat_export *dcat,
                       const struct fc_dcat_entry *entry, const char *key, bool is_record,
                       bool introduces)
{
    const struct fc_dcat_catalog *catalog = &dcat->catalog;
    struct agent agent;
    char time[32], version[128];
    say->err = name_agent(entry, &agent);
    char *record = record_of(catalog, agent.participant, entry, catalog->record_suffix);
    char *proof = record_of(catalog, agent.participant, entry, catalog->proof_suffix);
    char *name = (char *)fc_span_dup(entry->participant_name);
    if (!record || !proof || !name)
        say->err = FC_E_NOMEM;
    fc_time_text((int64_t)(entry->signed_ms / 1000), time);
    snprintf(version, sizeof version, "%s:%u.%" PRIu64, agent.participant,
             fc_version_incarnation(entry->version), fc_version_seq(entry->version));
    iri(say, catalog->iri, FC_DCAT "record", is_record ? record : NULL);
    iri(say, record, FC_RDF_TYPE, is_record ? FC_DCAT "CatalogRecord" : FC_FOAF "Document");
    iri(say, record, FC_FOAF "primaryTopic", key);
    iri(say, is_record ? NULL : key, FC_FOAF "isPrimaryTopicOf", record);
    text(say, record, FC_DCT "modified", time, FC_XSD "dateTime");
    text(say, record, FC_DCT "identifier", version, NULL);
    iri(say, record, FC_PROV "wasAttributedTo", agent.iri);
    iri(say, record, FC_PROV "wasInfluencedBy", catalog->federation);
    iri(say, introduces ? agent.iri : NULL, FC_RDF_TYPE, FC_FOAF "Agent");
    text(say, introduces ? agent.iri : NULL, FC_FOAF "name",
         name && *name ? name : agent.participant, NULL);
    if (catalog->proof_suffix) {
        iri(say, record, FC_DCT "provenance", proof);
        iri(say, proof, FC_RDF_TYPE, FC_DCT "ProvenanceStatement");
    }
    free(record);
    free(proof);
    free(name);
    free(agent.url);
}

/* How it is listed follows from what is said of it. */
static enum fc_err list(const struct fc_dcat_export *dcat, const struct fc_dcat_entry *entry,
                        const struct fc_dcat_piece *piece, const char *key)
{
    struct saying say = {.rdf = piece->rdf};
    bool record = false;
    fc_rdf_id main = fc_rdf_find_iri(piece->rdf, key);
    const char *listed =
        main == FC_RDF_NONE ? NULL : fc_dcat_entry_listed(piece->rdf, main, &record);
    iri(&say, dcat->catalog.iri, listed ? listed : FC_DCAT "resource", listed ? key : NULL);
    if (say.err == FC_OK)
        say_record(&say, dcat, entry, key, record, piece->introduces);
    return say.err;
}

enum fc_err fc_dcat_export_read(const struct fc_dcat_export *dcat,
                                const struct fc_dcat_entry *entry,
                                const struct fc_contexts *contexts, struct fc_dcat_piece *piece)
{
    struct fc_contexts own = *contexts;
    struct fc_rdf **rdf = &piece->rdf;
    char *key = (char *)fc_span_dup(entry->key);
    bool goes = key && fc_iri_ok(key); /* no document has another key; a peer's might */
    enum fc_err err = key ? FC_OK : FC_E_NOMEM;
    free(key);
    own.publisher = entry->participant;
    if (err == FC_OK && goes)
        err = fc_rdf_create(rdf);
    if (err == FC_OK && goes)
        err = fc_dcat_entry_describe(*rdf, entry, &own);
    if (err == FC_OK && goes) {
        struct describing describing = {dcat, *rdf};
        fc_rdf_sort(*rdf);
        fc_rdf_filter(*rdf, is_entrys, &describing);
    }
    return err;
}

/* Leaves of what it says what no other has said, and adds what agents that it names say. */
enum fc_err fc_dcat_export_settle(struct fc_dcat_export *dcat, const struct fc_dcat_entry *entry,
                                  struct fc_dcat_piece *piece)
{
    struct fc_dcat_catalog *catalog = &dcat->catalog;
    struct agent agent;
    if (!piece->rdf)
        return FC_OK;
    catalog->contexts.publisher = entry->participant;
    piece->number = dcat->graphs++;
    enum fc_err err =
        fc_dcat_described_take(dcat->described, piece->rdf, entry->key, &entry->participant);
    if (err == FC_OK)
        err = fc_dcat_agents_add(piece->rdf, dcat->described, &catalog->others, &catalog->contexts);
    if (err == FC_OK)
        err = name_agent(entry, &agent);
    if (err != FC_OK)
        return err;
    err = fc_dcat_described_first(dcat->described, "participant ", agent.iri, &piece->introduces);
    free(agent.url);
    return err;
}

enum fc_err fc_dcat_export_write(const struct fc_dcat_export *dcat,
                                 const struct fc_dcat_entry *entry, struct fc_dcat_piece *piece)
{
    if (!piece->rdf)
        return FC_OK;
    char *key = (char *)fc_span_dup(entry->key);
    enum fc_err err = !key                   ? FC_E_NOMEM
                      : dcat->catalog.strict ? fc_dcat_conform(piece->rdf, &piece->conformed)
                                             : fc_dcat_tidy(piece->rdf, &piece->conformed);
    if (err == FC_OK)
        err = list(dcat, entry, piece, key);
    if (err == FC_OK) {
        fc_rdf_sort(piece->rdf);
        err = write_piece(dcat, piece, key);
    }
    free(key);
    return err;
}

enum fc_err fc_dcat_export_add(struct fc_dcat_export *dcat, const struct fc_dcat_entry *entry)
{
    struct fc_dcat_piece piece = {.rdf = NULL};
    enum fc_err err = fc_dcat_export_read(dcat, entry, &dcat->catalog.contexts, &piece);
    if (err == FC_OK)
        err = fc_dcat_export_settle(dcat, entry, &piece);
    if (err == FC_OK)
        err = fc_dcat_export_write(dcat, entry, &piece);
    if (err == FC_OK)
        err = fc_dcat_export_put(dcat, &piece);
    fc_dcat_piece_finish(&piece);
    return err;
}

enum fc_err fc_dcat_export_alone(enum fc_dcat_syntax syntax, const struct fc_dcat_catalog *catalog,
                                 const struct fc_dcat_entry *entry, struct fc_dcat_piece *piece)
{
    struct fc_dcat_export dcat = {.syntax = syntax, .catalog = *catalog};
    dcat.catalog.iri = NULL;
    enum fc_err err =
        fc_dcat_described_create(&dcat.catalog.others, catalog->strict, &dcat.described);
    if (err == FC_OK)
        err = fc_dcat_export_read(&dcat, entry, &catalog->contexts, piece);
    if (err == FC_OK)
        err = fc_dcat_export_settle(&dcat, entry, piece);
    if (err == FC_OK)
        err = fc_dcat_export_write(&dcat, entry, piece);
    fc_dcat_described_destroy(dcat.described);
    return err;
}

enum fc_err fc_dcat_export_end(struct fc_dcat_export *dcat)
{
    enum fc_err err = FC_OK;
    if (dcat->syntax == FC_DCAT_TURTLE)
        err = fc_rdf_turtle_end(dcat->turtle);
    else if (fputs(dcat->syntax == FC_DCAT_RDF_XML ? FC_RDF_XML_CLOSE : "\n]}\n", dcat->out) == EOF)
        err = FC_E_IO;
    if (fflush(dcat->out) != 0 || ferror(dcat->out))
        err = FC_E_IO;
    return err;
}
