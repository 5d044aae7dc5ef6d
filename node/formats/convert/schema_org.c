#include "node/formats/convert/schema_org.h"

#include "node/formats/convert/json_map/coverage.h"
#include "node/formats/convert/json_map/json_map.h"
#include "store/model/vocabulary/terms.h"
#include "store/model/vocabulary/vocabulary.h"
#include "store/rdf/graph/iri.h"
#include "store/rdf/graph/names.h"
#include "store/util/ascii.h"
#include "store/util/os/spill.h"
#include "store/util/sorted.h"

enum { LISTED = 32, CITED = 64, CANDIDATE = 128 }; /* marks, after the bits of the shapes */
enum { CREDIT_BYTES_MAX = 1024 };

/* An original statement. Adding to the graph unsorts it, so these are read from a copy. */
struct statement {
    struct fc_rdf_triple triple;
    uint16_t rank;
    uint8_t meaning; /* enum fc_property; OTHER if it is not schema.org's */
    bool converted;
};
struct converting {
    struct fc_json_map map;
    struct fc_rdf *rdf;
    struct statement *all;
    size_t count, filtered;
    uint8_t *marks;   /* for each original term */
    const char *page; /* the landing page of the current dataset; may be NULL */
};
struct run {
    struct statement *at, *end;
};

static const char *text_of(const struct fc_rdf *rdf, fc_rdf_id id)
{
    return (const char *)fc_rdf_term(rdf, id).text.data;
}

static const char *const namespaces[] = {"http://schema.org/", "https://schema.org/",
                                         "http://www.schema.org/", "https://www.schema.org/"};

/* The local name of a term in any spelling of schema.org's namespace; else NULL. */
static const char *schema_name(const struct fc_rdf *rdf, fc_rdf_id id)
{
    const struct fc_rdf_term term = fc_rdf_term(rdf, id);
    for (size_t i = 0; term.kind == FC_RDF_IRI && i < sizeof namespaces / sizeof *namespaces; i++)
        if (fc_span_begins(term.text, fc_span_str(namespaces[i])))
            return (const char *)term.text.data + strlen(namespaces[i]);
    return NULL;
}

bool fc_schema_org_is_dataset(const struct fc_rdf *rdf, const struct fc_rdf_triple *triple)
{
    const char *name = fc_rdf_is(rdf, triple->p, FC_RDF_TYPE) ? schema_name(rdf, triple->o) : NULL;
    return name && fc_vocabulary_class(&(struct fc_stmt_name){text_of(rdf, triple->o), name}) ==
                       FC_CLASS_DATASET;
}

static struct run statements_of(const struct converting *c, fc_rdf_id node)
{
    size_t first = fc_lower_bound(i, c->count, c->all[i].triple.s < node), end = first;
    while (end < c->count && c->all[end].triple.s == node)
        end++;
    return (struct run){c->all + first, c->all + end};
}

/* The statement of the preferred property with a meaning; NULL: there is none. */
static struct statement *best(struct run run, enum fc_property meaning)
{
    struct statement *found = NULL;
    for (struct statement *at = run.at; at < run.end; at++)
        if (at->meaning == meaning && (!found || at->rank < found->rank))
            found = at;
    return found;
}

/* The text of that statement's value, unless it is a blank node. */
static const char *value_of(const struct converting *c, struct run run, enum fc_property meaning)
{
    const struct statement *found = best(run, meaning);
    return found && fc_rdf_kind(c->rdf, found->triple.o) != FC_RDF_BLANK
               ? text_of(c->rdf, found->triple.o)
               : NULL;
}

/* -- values ------------------------------------------------------------------------------------ */

/* The text that stands for a value, which may be an object such as a DefinedTerm. */
static const char *simple_text(const struct converting *c, fc_rdf_id value, enum fc_json_form form)
{
    enum fc_rdf_kind kind = fc_rdf_kind(c->rdf, value);
    if (kind == FC_RDF_LITERAL || (kind == FC_RDF_IRI && form != FC_JSON_AS_TEXT))
        return text_of(c->rdf, value);
    const struct run run = statements_of(c, value);
    const char *text =
        form == FC_JSON_AS_TEXT ? value_of(c, run, FC_PROP_TITLE) : value_of(c, run, FC_PROP_URL);
    text = text ? text : value_of(c, run, FC_PROP_VALUE);
    text = text ? text : value_of(c, run, FC_PROP_TITLE);
    return text || kind == FC_RDF_BLANK ? text : text_of(c->rdf, value);
}

/* schema.org writes the latitude first, also in the pair of a point. */
static bool add_geometry(struct converting *c, fc_rdf_id location, fc_rdf_id value)
{
    struct fc_bbox box;
    const struct run run = statements_of(c, value);
    const char *latitude = value_of(c, run, FC_PROP_LATITUDE);
    const char *longitude = value_of(c, run, FC_PROP_LONGITUDE);
    const char *text =
        run.at < run.end ? value_of(c, run, FC_PROP_GEOMETRY) : text_of(c->rdf, value);
    if (latitude && longitude)
        text = fc_json_map_format(&c->map, "POINT(%s %s)", longitude, latitude);
    if (!text || !fc_bbox_parse(fc_span_str(text), &box))
        return false;
    fc_coverage_box(&c->map, location, &box);
    return true;
}

static void add_keywords(struct fc_json_map *map, fc_rdf_id subject, const char *property,
                         const char *list)
{
    for (size_t len; *list; list += len + (list[len] != 0)) {
        len = strcspn(list, ",");
        fc_json_map_add(map, subject, property, FC_JSON_AS_TEXT,
                        fc_json_map_format(map, "%.*s", (int)len, list));
    }
}

/* The DCAT property for each meaning (store/model/vocabulary/terms.h) of a schema.org property. */

struct fc_schema_shape;
struct fc_schema_row {
    enum fc_property meaning;
    const char *property;   /* NULL ends a table */
    enum fc_json_form form; /* CUSTOM: a period, a geometry or a size, by its meaning */
    /* Only the best value, and none if the previous row gave this property one. */
    bool one;
    const struct fc_schema_shape *shape; /* of a NODE */
};
struct fc_schema_shape {
    uint8_t bit; /* distinct for each shape */
    const char *type;
    const struct fc_schema_row *rows; /* the first is for a value that is only text */
};

#define ALL(meaning, property, form) {FC_PROP_##meaning, property, FC_JSON_AS_##form, false, NULL}
#define ONE(meaning, property, form) {FC_PROP_##meaning, property, FC_JSON_AS_##form, true, NULL}
#define NODE(meaning, property, one, shape)                                                        \
    {FC_PROP_##meaning, property, FC_JSON_AS_NODE, one, shape}

static const struct fc_schema_row agent_rows[] = {
    ALL(TITLE, FC_FOAF "name", TEXT),
    ONE(LEGAL_NAME, FC_FOAF "name", TEXT),
    ALL(URL, FC_FOAF "homepage", IRI),
    ALL(EMAIL, FC_FOAF "mbox", MAILTO),
    {0},
};
static const struct fc_schema_shape agent = {1, FC_FOAF "Agent", agent_rows};

static const struct fc_schema_row contact_rows[] = {
    ALL(TITLE, FC_VCARD "fn", TEXT),
    ONE(CONTACT_NAME, FC_VCARD "fn", TEXT),
    ALL(EMAIL, FC_VCARD "hasEmail", MAILTO),
    ALL(URL, FC_VCARD "hasURL", IRI),
    {0},
};
static const struct fc_schema_shape contact = {2, FC_VCARD "Kind", contact_rows};

static const struct fc_schema_row location_rows[] = {
    ALL(TITLE, "http://www.w3.org/2004/02/skos/core#prefLabel", TEXT),
    ONE(GEOMETRY, FC_DCAT "bbox", CUSTOM),
    {0},
};
static const struct fc_schema_shape schema_location = {4, FC_DCT "Location", location_rows};

static const struct fc_schema_row distribution_rows[] = {
    ALL(URL, FC_DCAT "accessURL", IRI),
    ALL(DOWNLOAD_URL, FC_DCAT "downloadURL", IRI),
    ALL(TITLE, FC_DCT "title", TEXT),
    ALL(DESCRIPTION, FC_DCT "description", TEXT),
    ONE(FORMAT, FC_DCT "format", FORMAT),
    ONE(SIZE, FC_DCAT "byteSize", CUSTOM),
    ONE(LICENSE, FC_DCT "license", LICENSE),
    ALL(LANGUAGE, FC_DCT "language", LANGUAGE),
    ONE(RELEASED, FC_DCT "issued", DATE),
    ONE(MODIFIED, FC_DCT "modified", DATE),
    {0},
};
static const struct fc_schema_shape schema_distribution = {8, FC_DCAT "Distribution",
                                                           distribution_rows};

static const struct fc_schema_row dataset_rows[] = {
    ALL(TITLE, FC_DCT "title", TEXT),
    ALL(ALTERNATIVE_TITLE, FC_DCT "alternative", TEXT),
    ALL(DESCRIPTION, FC_DCT "description", TEXT),
    ALL(KEYWORD_LIST, FC_DCAT "keyword", TEXT),
    ALL(THEME, FC_DCAT "theme", THEME),
    ALL(IDENTIFIER, FC_DCT "identifier", PLAIN),
    ALL(SOURCE, FC_DCT "source", RESOURCE),
    ONE(VERSION, FC_DCAT "version", PLAIN),
    ALL(LANGUAGE, FC_DCT "language", LANGUAGE),
    ALL(URL, FC_DCAT "landingPage", IRI),
    ALL(PAGE, FC_FOAF "page", IRI),
    NODE(PUBLISHER, FC_DCT "publisher", true, &agent),
    NODE(PROVIDER, FC_DCT "publisher", true, &agent),
    /* Beside a publisher it is often only the platform, such as DataCite. */
    NODE(PROVIDER, "http://data.europa.eu/930/resourceProvider", false, &agent),
    NODE(CREATOR, FC_DCT "creator", false, &agent),
    NODE(CONTACT, FC_DCAT "contactPoint", false, &contact),
    NODE(DISTRIBUTION, FC_DCAT "distribution", false, &schema_distribution),
    NODE(DOWNLOAD_URL, FC_DCAT "distribution", false, &schema_distribution),
    ALL(LICENSE, FC_DCT "license", LICENSE),
    ALL(RIGHTS, FC_DCT "rights", RESOURCE),
    ONE(ACCESS_RIGHTS, FC_DCT "accessRights", ACCESS),
    NODE(PLACE, FC_DCT "spatial", false, &schema_location),
    ALL(PERIOD, FC_DCT "temporal", CUSTOM),
    ONE(FREQUENCY, FC_DCT "accrualPeriodicity", FREQUENCY),
    ONE(RELEASED, FC_DCT "issued", DATE),
    ONE(MODIFIED, FC_DCT "modified", DATE),
    {0},
};
static const struct fc_schema_shape schema_dataset = {16, FC_DCAT "Dataset", dataset_rows};

/* False: the text does not fit the property. */
static bool add_text(struct converting *c, fc_rdf_id subject, const struct fc_schema_row *row,
                     const char *text)
{
    struct fc_json_map *map = &c->map;
    if (row->meaning == FC_PROP_PERIOD) {
        fc_coverage_period(map, subject, text);
    } else if (row->meaning == FC_PROP_KEYWORD_LIST) {
        add_keywords(map, subject, row->property, text);
    } else if (row->meaning == FC_PROP_SIZE) {
        size_t digits = strspn(text, "0123456789");
        if (digits == 0 || (text[digits] && strcmp(text + digits, " B") != 0))
            return false; /* "1.5 MB" is not exact */
        fc_json_map_add(map, subject, row->property, FC_JSON_AS_COUNT,
                        fc_json_map_format(map, "%.*s", (int)digits, text));
    } else if (row->form == FC_JSON_AS_IRI && !fc_iri_is_absolute(fc_span_str(text))) {
        return false; /* Croissant has paths within an archive here */
    } else {
        fc_json_map_add(map, subject, row->property, row->form, text);
    }
    return true;
}

/* -- nodes ------------------------------------------------------------------------------------- */

static void describe(struct converting *c, fc_rdf_id node, const struct fc_schema_shape *shape);

static void add_node(struct converting *c, fc_rdf_id subject, const struct fc_schema_row *row,
                     fc_rdf_id value)
{
    struct fc_json_map *map = &c->map;
    const struct fc_schema_row *first = row->shape->rows;
    const char *text = text_of(c->rdf, value);
    const struct run run = statements_of(c, value);
    bool literal = fc_rdf_kind(c->rdf, value) == FC_RDF_LITERAL;
    bool url =
        run.at == run.end && fc_ascii_begins(fc_span_str(text), "http") && !strchr(text, ' ');
    if (url && first->form != FC_JSON_AS_IRI) {
        fc_json_map_add(map, subject, row->property, FC_JSON_AS_IRI, text);
    } else if (literal || url) {
        fc_rdf_id node = fc_json_map_node(map, NULL);
        fc_json_map_link(map, subject, row->property, node);
        fc_json_map_add(map, node, FC_RDF_TYPE, FC_JSON_AS_IRI, row->shape->type);
        fc_json_map_add(map, node, first->property, first->form, text);
        if (row->meaning == FC_PROP_DOWNLOAD_URL && url)
            fc_json_map_add(map, node, FC_DCAT "downloadURL", FC_JSON_AS_IRI, text);
    } else {
        fc_json_map_link(map, subject, row->property, value);
        describe(c, value, row->shape);
    }
}

/* Returns whether the value was converted. */
static bool add_value(struct converting *c, const struct fc_schema_row *row,
                      struct statement *statement)
{
    const struct fc_rdf_triple triple = statement->triple;
    const struct fc_span language = fc_rdf_term(c->rdf, triple.o).language;
    bool done = true;
    c->map.language = language.len > 0 ? (const char *)language.data : NULL;
    if (row->shape) {
        add_node(c, triple.s, row, triple.o);
    } else if (row->meaning == FC_PROP_GEOMETRY) {
        return add_geometry(c, triple.s, triple.o); /* the exact shape stays too */
    } else {
        const char *text = simple_text(c, triple.o, row->form);
        done = text && add_text(c, triple.s, row, text);
    }
    statement->converted = statement->converted || done;
    return done;
}

/* DCAT-AP requires an access URL. */
static void add_access_url(struct converting *c, fc_rdf_id node, struct run run)
{
    const struct statement *url = best(run, FC_PROP_URL), *file = best(run, FC_PROP_DOWNLOAD_URL);
    if (!url || !url->converted) {
        fc_json_map_add(&c->map, node, FC_DCAT "accessURL", FC_JSON_AS_IRI,
                        file && file->converted ? simple_text(c, file->triple.o, FC_JSON_AS_IRI)
                                                : c->page);
    }
}

/* Keeps the order of the authors. Terms are numbered as they are read, so it is known unless the
 * file has mentioned one of them before the dataset. */
static void add_credit(struct converting *c, fc_rdf_id node, struct run run)
{
    const struct statement *first = best(run, FC_PROP_CREATOR);
    const char *text = "";
    for (fc_rdf_id done = FC_RDF_NONE, next; first && strlen(text) < CREDIT_BYTES_MAX;
         done = next) {
        next = done;
        for (const struct statement *at = run.at; at < run.end; at++)
            if (at->triple.p == first->triple.p && (!text[0] || at->triple.o > done) &&
                (next == done || at->triple.o < next))
                next = at->triple.o;
        if (next == done)
            break;
        const char *name = simple_text(c, next, FC_JSON_AS_TEXT);
        if (!name || !name[0] || next < node || c->map.err != FC_OK)
            return;
        text = fc_json_map_format(&c->map, "%s%s%s", text, text[0] ? "; " : "", name);
    }
    if (strchr(text, ';'))
        fc_json_map_add(&c->map, node, "http://schema.org/creditText", FC_JSON_AS_PLAIN, text);
}

static void describe(struct converting *c, fc_rdf_id node, const struct fc_schema_shape *shape)
{
    if (c->marks[node] & shape->bit)
        return;
    const struct run run = statements_of(c, node);
    const char *given = NULL; /* the last property that got a value */
    c->marks[node] |= shape->bit;
    fc_json_map_add(&c->map, node, FC_RDF_TYPE, FC_JSON_AS_IRI, shape->type);
    for (const struct fc_schema_row *row = shape->rows; row->property; row++) {
        const struct statement *first = best(run, row->meaning);
        if (!first || (row->one && given && strcmp(given, row->property) == 0))
            continue;
        /* A second title or description, such as a headline, would compete with the first. */
        bool preferred = row->meaning == FC_PROP_TITLE || row->meaning == FC_PROP_DESCRIPTION;
        for (struct statement *at = run.at; at < run.end; at++) {
            bool wanted =
                row->one ? at == first
                         : at->meaning == row->meaning && (!preferred || at->rank == first->rank);
            wanted = wanted && !(row->meaning == FC_PROP_PROVIDER && at->converted);
            given = wanted && add_value(c, row, at) ? row->property : given;
        }
    }
    if (shape == &schema_distribution)
        add_access_url(c, node, run);
}

/* -- the graph --------------------------------------------------------------------------------- */

static bool is_listing(const struct fc_rdf *rdf, fc_rdf_id property)
{
    static const char *const names[] = {"dataset", "itemListElement", "item", "mainEntity",
                                        "hasPart", "dataFeedElement", NULL};
    return fc_is_one_of(schema_name(rdf, property), names) ||
           fc_rdf_is(rdf, property, FC_DCAT "dataset");
}

static void read_statements(struct converting *c)
{
    const struct fc_rdf_triple *all = fc_rdf_all(c->rdf, &c->count);
    for (size_t i = 0; i < c->count; i++) {
        const char *name = schema_name(c->rdf, all[i].p);
        struct fc_property_meaning meaning = {.property = FC_PROP_OTHER};
        if (name) {
            meaning =
                fc_vocabulary_property(&(struct fc_stmt_name){text_of(c->rdf, all[i].p), name});
        }
        c->all[i] = (struct statement){all[i], meaning.rank, (uint8_t)meaning.property, false};
        c->marks[all[i].s] |= fc_schema_org_is_dataset(c->rdf, &all[i]) ? CANDIDATE : 0;
        if (all[i].o != all[i].s)
            c->marks[all[i].o] |= is_listing(c->rdf, all[i].p) ? LISTED : CITED;
    }
}

/* A dataset that is only mentioned, as in isBasedOn or a citation, is not an entry. */
static bool is_entry(const struct converting *c, fc_rdf_id node, struct run run)
{
    for (const struct statement *at = run.at; at < run.end; at++) {
        if (fc_rdf_is(c->rdf, at->triple.p, FC_RDF_TYPE) &&
            fc_span_begins(fc_rdf_term(c->rdf, at->triple.o).text, fc_span_str(FC_DCAT))) {
            return false;
        }
    }
    bool described = best(run, FC_PROP_DESCRIPTION) || best(run, FC_PROP_DISTRIBUTION);
    if (c->marks[node] & LISTED || !(c->marks[node] & CITED))
        return described || best(run, FC_PROP_TITLE);
    return described && fc_rdf_kind(c->rdf, node) == FC_RDF_IRI;
}

/* The list of a DataCatalog becomes that of a dcat:Catalog. A blank node in any other list is
 * taken out of it, because only a node that belongs to no other gets a key. */
static void convert_listing(struct converting *c, struct statement *at)
{
    const struct fc_rdf_triple triple = at->triple;
    const char *name = schema_name(c->rdf, triple.p);
    bool entry = c->marks[triple.o] & schema_dataset.bit;
    bool blank = fc_rdf_kind(c->rdf, triple.o) == FC_RDF_BLANK;
    if (name && strcmp(name, "dataset") == 0 && (entry || !blank)) {
        fc_json_map_add(&c->map, triple.s, FC_RDF_TYPE, FC_JSON_AS_IRI, FC_DCAT "Catalog");
        if (fc_rdf_kind(c->rdf, triple.o) == FC_RDF_LITERAL) {
            fc_json_map_add(&c->map, triple.s, FC_DCAT "dataset", FC_JSON_AS_IRI,
                            text_of(c->rdf, triple.o));
        } else {
            fc_json_map_link(&c->map, triple.s, FC_DCAT "dataset", triple.o);
        }
        at->converted = true;
    } else if (name && entry && blank) {
        at->converted = true;
    }
}

static bool is_kept(void *ctx, const struct fc_rdf_triple *triple)
{
    struct converting *c = ctx;
    size_t index = c->filtered++;
    (void)triple;
    return index >= c->count || !c->all[index].converted;
}

static void convert_all(struct converting *c)
{
    bool listed = false;
    read_statements(c);
    for (size_t i = 0; i < c->count && c->map.err == FC_OK; i++) {
        fc_rdf_id node = c->all[i].triple.s;
        if ((i > 0 && node == c->all[i - 1].triple.s) || !(c->marks[node] & CANDIDATE))
            continue;
        const struct run run = statements_of(c, node);
        if (is_entry(c, node, run)) {
            const char *title = value_of(c, run, FC_PROP_TITLE),
                       *url = value_of(c, run, FC_PROP_URL);
            fc_arena_clear(&c->map.arena);
            c->map.record = title;
            c->page = url && fc_iri_is_absolute(fc_span_str(url)) ? url : NULL;
            describe(c, node, &schema_dataset);
            add_credit(c, node, run);
            listed = true;
        }
    }
    /* A DCAT catalogue that also has a schema.org list stays as it is. */
    listed = listed || fc_rdf_find_iri(c->rdf, FC_DCAT "Dataset") == FC_RDF_NONE;
    c->map.record = "the catalogue";
    for (size_t i = 0; i < c->count && listed; i++)
        if (is_listing(c->rdf, c->all[i].triple.p))
            convert_listing(c, &c->all[i]);
    fc_rdf_filter(c->rdf, is_kept, c);
    fc_rdf_sort(c->rdf);
}

static bool has_any(const struct fc_rdf *rdf)
{
    static const char *const names[] = {"Dataset", "DataFeed", "dataset"};
    char iri[FC_RDF_NAME_BYTES];
    for (size_t i = 0; i < sizeof namespaces / sizeof namespaces[0]; i++) {
        for (size_t k = 0; k < sizeof names / sizeof names[0]; k++) {
            fc_rdf_format(iri, sizeof iri, "%s%s", namespaces[i], names[k]);
            if (fc_rdf_find_iri(rdf, iri) != FC_RDF_NONE)
                return true;
        }
    }
    return false;
}

/* Whether the graph has one of the terms that make an entry without any conversion. */
static bool has_dcat_entries(const struct fc_rdf *rdf)
{
    static const char *const terms[] = {
        FC_DCAT "Dataset",  FC_DCAT "DataService", FC_DCAT "DatasetSeries",
        FC_DCAT "Resource", FC_DCAT "dataset",     FC_DCAT "service",
        FC_DCAT "resource", FC_DCAT "catalog",     FC_DCAT "inCatalog"};
    for (size_t i = 0; i < sizeof terms / sizeof terms[0]; i++)
        if (fc_rdf_find_iri(rdf, terms[i]) != FC_RDF_NONE)
            return true;
    return false;
}

enum fc_err fc_schema_org_to_dcat(struct fc_catalogue *catalogue)
{
    struct converting c = {.map = {.catalogue = catalogue}, .rdf = catalogue->rdf};
    if (!c.rdf || !has_any(c.rdf))
        return FC_OK;
    catalogue->converted = catalogue->converted || !has_dcat_entries(c.rdf);
    enum fc_err err = fc_rdf_join_graphs(c.rdf);
    if (err != FC_OK)
        return err;
    fc_rdf_sort(c.rdf);
    (void)fc_rdf_all(c.rdf, &c.count);
    size_t all_bytes = (c.count + 1) * sizeof *c.all, terms = fc_rdf_term_count(c.rdf);
    c.all = fc_spill_alloc(all_bytes);
    c.marks = fc_spill_alloc(terms);
    catalogue->odds.file = NULL; /* the statements no longer know theirs */
    if (c.all && c.marks)
        convert_all(&c);
    else
        c.map.err = FC_E_NOMEM;
    fc_spill_free(c.all, all_bytes);
    fc_spill_free(c.marks, terms);
    return fc_json_map_finish(&c.map);
}
