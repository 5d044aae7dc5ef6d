#include "node/formats/dcat_export/entry.h"

#include <stdlib.h>
#include <string.h>

#include "node/formats/dcat_export/reassemble.h"
#include "node/formats/dcat_export/written.h"
#include "store/description/document.h"
#include "store/document/text.h"
#include "store/rdf/graph/diagnostics.h"
#include "store/rdf/graph/names.h"
#include "store/rdf/parse/read.h"

static struct fc_rdf_term node(const char *name)
{
    return strncmp(name, "_:", 2) == 0 ? fc_rdf_blank(name + 2) : fc_rdf_iri(name);
}

/* What cannot be said is not said. */
static enum fc_err lenient(enum fc_err err)
{
    return err == FC_E_FORMAT || err == FC_E_BOUND ? FC_OK : err;
}

enum fc_err fc_dcat_say_iri(struct fc_rdf *rdf, const char *s, const char *p, const char *o)
{
    if (!s || !o)
        return FC_OK;
    struct fc_rdf_term subject = node(s), predicate = fc_rdf_iri(p), object = node(o);
    return lenient(fc_rdf_add(rdf, &subject, &predicate, &object));
}

enum fc_err fc_dcat_say_text(struct fc_rdf *rdf, const char *s, const char *p, struct fc_span text,
                             const char *datatype, const char *language)
{
    if (!s || text.len == 0)
        return FC_OK;
    struct fc_rdf_term subject = node(s), predicate = fc_rdf_iri(p);
    struct fc_rdf_term object = {.kind = FC_RDF_LITERAL, .text = text};
    if (datatype)
        object.datatype = fc_span_str(datatype);
    else if (language && fc_language_ok(language))
        object.language = fc_span_str(language);
    return lenient(fc_rdf_add(rdf, &subject, &predicate, &object));
}

/* Entries that are DCAT already. */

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

bool fc_dcat_is_agent(const struct fc_rdf *rdf, fc_rdf_id id)
{
    static const char *const types[] = {
        FC_FOAF "Agent",  FC_FOAF "Organization",  FC_FOAF "Person",
        FC_FOAF "Group",  FC_ORG "Organization",   FC_ORG "FormalOrganization",
        FC_VCARD "Kind",  FC_VCARD "Organization", FC_VCARD "Individual",
        FC_VCARD "Group",
    };
    for (size_t i = 0; i < sizeof types / sizeof types[0]; i++)
        if (fc_rdf_has_type(rdf, id, types[i]))
            return true;
    return false;
}

/* What the index knows of the entry and its statements do not say, as their key was in no context.
 */
static enum fc_err complete(struct fc_rdf *rdf, const struct fc_rdf *read, const char *key,
                            const struct fc_document *document)
{
    fc_rdf_id main = fc_rdf_find_iri(read, key);
    bool agent = fc_dcat_is_agent(read, main);
    const struct {
        const char *property, *text;
    } fields[] = {{agent ? FC_FOAF "name" : FC_DCT "title", document->name},
                  {FC_DCT "description", document->description}};
    enum fc_err err =
        agent && document->name ? fc_dcat_say_iri(rdf, key, FC_RDF_TYPE, FC_FOAF "Agent") : FC_OK;
    for (size_t i = 0; i < 2 && err == FC_OK; i++)
        if (fields[i].text && fc_rdf_object(read, main, fields[i].property) == FC_RDF_NONE)
            err = fc_dcat_say_text(rdf, key, fields[i].property, fc_span_str(fields[i].text), NULL,
                                   document->language);
    return err;
}

/* Reads the document's own statements; *done is false when they cannot be read as such, or are of a
 * vocabulary that harvesters of DCAT do not know. */
static enum fc_err read_dcat(struct fc_rdf *rdf, const struct fc_dcat_entry *entry,
                             const struct fc_contexts *contexts, const char *key,
                             const struct fc_document *document, bool *done)
{
    const struct fc_rdf_from from = {.contexts = contexts};
    struct fc_rdf *read = NULL;
    struct fc_rdf_diagnostics odds = {0}; /* one odd value costs that value */
    struct fc_rdf_fault fault;
    size_t count, own_count = 0;
    *done = false;
    enum fc_err err = fc_rdf_create(&read);
    if (err == FC_OK)
        err = fc_rdf_read_from(read, FC_RDF_JSON_LD, entry->content, &from, &odds, &fault);
    if (err == FC_OK) /* what it says in a graph of its own it says as well */
        err = fc_rdf_join_graphs(read);
    if (err == FC_OK) {
        fc_rdf_sort(read);
        err = fc_dcat_whole_read(read, entry, contexts);
    }
    if (err == FC_OK) {
        struct foreign foreign = {read, fc_rdf_find_iri(read, key)};
        if (foreign.main != FC_RDF_NONE &&
            (strcmp(document->format, "dcat") == 0 || fc_dcat_is_agent(read, foreign.main)))
            fc_rdf_of(read, foreign.main, &own_count);
        const struct fc_rdf_triple *all = fc_rdf_all(read, &count);
        for (size_t i = 0; own_count > 0 && i < count && err == FC_OK; i++) {
            struct fc_rdf_term s = fc_rdf_term(read, all[i].s), p = fc_rdf_term(read, all[i].p);
            struct fc_rdf_term o = fc_rdf_term(read, all[i].o);
            if (own(&foreign, &all[i]))
                err = fc_rdf_add(rdf, &s, &p, &o);
        }
        if (err == FC_OK && own_count > 0)
            err = complete(rdf, read, key, document);
        *done = err == FC_OK && own_count > 0;
    }
    fc_rdf_diagnostics_finish(&odds);
    fc_rdf_destroy(read);
    return lenient(err);
}

/* Whether nothing is missing that `complete` would add, and no part. */
static bool is_complete(const struct fc_rdf *rdf, fc_rdf_id main)
{
    return fc_rdf_object(rdf, main, FC_DCT "title") != FC_RDF_NONE &&
           fc_rdf_object(rdf, main, FC_DCT "description") != FC_RDF_NONE &&
           fc_rdf_object(rdf, main, FC_DCT "hasPart") == FC_RDF_NONE &&
           !fc_dcat_is_agent(rdf, main);
}

static bool has_frame(const struct fc_rdf *rdf, struct foreign *foreign)
{
    size_t count;
    const struct fc_rdf_triple *all = fc_rdf_all(rdf, &count);
    if (fc_rdf_find_iri(rdf, FC_DCAT "Catalog") == FC_RDF_NONE &&
        fc_rdf_find_iri(rdf, FC_DCAT "CatalogRecord") == FC_RDF_NONE)
        return false;
    while (count > 0 && own(foreign, &all[count - 1]))
        count--;
    return count > 0;
}

/* The same in a fraction of the time, for most of what an import has brought. */
static enum fc_err read_written(struct fc_rdf *rdf, const struct fc_dcat_entry *entry,
                                const char *key, bool *done)
{
    *done = false;
    if (fc_rdf_term_count(rdf) > 0)
        return FC_OK;
    enum fc_err err = fc_dcat_written_read(rdf, entry->key, entry->content, done);
    if (err != FC_OK || !*done)
        return err;
    struct foreign foreign = {rdf, fc_rdf_find_iri(rdf, key)};
    *done = is_complete(rdf, foreign.main) && !has_frame(rdf, &foreign);
    return *done ? fc_rdf_renumber(rdf) : fc_rdf_empty(rdf);
}

/* All others. */

struct saying {
    struct fc_rdf *rdf;
    const char *s;
    const struct fc_document *document;
    enum fc_err err;
};

static void say_iri(struct saying *say, const char *p, const char *o)
{
    if (say->err == FC_OK)
        say->err = fc_dcat_say_iri(say->rdf, say->s, p, o);
}

static void say_text(struct saying *say, const char *p, const char *text)
{
    if (say->err == FC_OK && text)
        say->err =
            fc_dcat_say_text(say->rdf, say->s, p, fc_span_str(text), NULL, say->document->language);
}

static void say_publisher(struct saying *say)
{
    const struct fc_document *document = say->document;
    const char *agent = document->provider ? document->provider : "_:publisher";
    if (!document->provider && !document->provider_name)
        return;
    say_iri(say, FC_DCT "publisher", agent);
    if (document->provider_name && say->err == FC_OK) {
        say->err = fc_dcat_say_iri(say->rdf, agent, FC_RDF_TYPE, FC_FOAF "Agent");
        if (say->err == FC_OK)
            say->err = fc_dcat_say_text(say->rdf, agent, FC_FOAF "name",
                                        fc_span_str(document->provider_name), NULL, NULL);
    }
}

static void say_distribution(struct saying *say)
{
    const char *access = say->document->endpoint;
    if (!access || !fc_iri_ok(access))
        return;
    say_iri(say, FC_DCAT "distribution", "_:distribution");
    struct saying of = *say;
    of.s = "_:distribution";
    say_iri(&of, FC_RDF_TYPE, FC_DCAT "Distribution");
    say_iri(&of, FC_DCAT "accessURL", access);
    say_iri(&of, FC_DCT "license", say->document->license);
    say->err = of.err;
}

/* Others name it by the credential's subject. */
static void say_agent(struct saying *say)
{
    const char *subject = say->document->subject, *names[] = {say->s, subject};
    for (size_t i = 0; i < 2; i++) {
        struct saying of = *say;
        if (!names[i] || !fc_iri_ok(names[i]) || (i > 0 && strcmp(subject, say->s) == 0))
            continue;
        of.s = names[i];
        say_iri(&of, FC_RDF_TYPE, FC_FOAF "Agent");
        if (of.err == FC_OK)
            of.err = fc_dcat_say_text(of.rdf, of.s, FC_FOAF "name",
                                      fc_span_str(say->document->name), NULL, NULL);
        say->err = of.err;
    }
}

static void say_resource(struct saying *say)
{
    const struct fc_document *document = say->document;
    bool dataset = strcmp(document->kind, "dataset") == 0;
    bool endpoint = document->endpoint && fc_iri_ok(document->endpoint);
    bool service = strcmp(document->kind, "data service") == 0 ||
                   (strcmp(document->kind, "service") == 0 && endpoint && document->name);
    say_iri(say, FC_RDF_TYPE,
            service   ? FC_DCAT "DataService"
            : dataset ? FC_DCAT "Dataset"
                      : FC_DCAT "Resource");
    say_text(say, FC_DCT "title", document->name);
    say_text(say, FC_DCT "description", document->description);
    say_publisher(say);
    say_iri(say, FC_DCT "license", dataset ? NULL : document->license);
    say_iri(say, FC_DCT "rights", document->terms);
    for (uint32_t i = 0; i < document->keyword_count; i++)
        say_text(say, FC_DCAT "keyword", document->keywords[i]);
    for (uint32_t i = 0; i < document->theme_count; i++)
        say_iri(say, FC_DCAT "theme", document->themes[i]);
    if (service && endpoint)
        say_iri(say, FC_DCAT "endpointURL", document->endpoint);
    if (dataset)
        say_distribution(say);
}

static enum fc_err from_fields(struct fc_rdf *rdf, const char *key,
                               const struct fc_document *document)
{
    struct saying say = {.rdf = rdf, .s = key, .document = document};
    if (strcmp(document->kind, "participant") == 0 && document->name)
        say_agent(&say);
    else
        say_resource(&say);
    return say.err;
}

enum fc_err fc_dcat_entry_describe(struct fc_rdf *rdf, const struct fc_dcat_entry *entry,
                                   const struct fc_contexts *contexts)
{
    struct fc_document document = {0};
    bool done = false;
    char *key = (char *)fc_span_dup(entry->key);
    if (!key)
        return FC_E_NOMEM;
    enum fc_err err = read_written(rdf, entry, key, &done);
    if (err != FC_OK || done) {
        free(key);
        return err;
    }
    err = fc_document_read(entry->content, &document, NULL);
    if (err == FC_OK &&
        (strcmp(document.format, "dcat") == 0 || strcmp(document.format, "json") == 0))
        err = read_dcat(rdf, entry, contexts, key, &document, &done);
    if (err == FC_OK && !done)
        err = from_fields(rdf, key, &document);
    else if (err != FC_OK && err != FC_E_NOMEM)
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
