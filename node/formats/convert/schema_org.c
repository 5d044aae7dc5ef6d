/* The conversion has four steps:
 * 1. Copy the graph's statements, sorted by subject, and note the meaning of each schema.org
 * property. A meaning (enum fc_property) groups synonyms, such as name and headline, and their rank
 * says which is preferred.
 * 2. Describe each dataset in DCAT, with its agents, places and distributions. Each kind of node
 * has a shape: a table that maps meanings to DCAT properties.
 * 3. Convert the lists of datasets.
 * 4. Remove the original statements that were converted.
 *
 * No JSON is involved: the JSON mapper is used only to normalise values and add statements. */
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

/* The flags in `conversion.marks`, which has one byte for each term. The five low bits record which
 * shapes the term has been described with (`shape.bit`). These three say how the original
 * statements use the term. */
enum {
    LISTED = 32,      /* the value of a listing property, such as schema:dataset */
    CITED = 64,       /* the value of any other property */
    IS_DATASET = 128, /* its class is a schema.org dataset */
};

enum { CREDIT_BYTES_MAX = 1024 };

/* An original statement. Adding to the graph unsorts it, so these are read from a copy. */
struct statement {
    struct fc_rdf_triple triple;
    uint16_t rank;   /* of properties with one meaning, the lowest is preferred */
    uint8_t meaning; /* enum fc_property; OTHER if it is not schema.org's */
    bool converted;
};

struct conversion {
    struct fc_json_map map;
    struct fc_rdf *rdf; /* the catalogue's graph */
    struct statement *originals;
    size_t count;     /* the number of originals */
    size_t filtered;  /* how many statements is_kept has seen */
    uint8_t *marks;   /* flags, indexed by the id of an original term */
    const char *page; /* the landing page of the current dataset; may be NULL */
};

/* The original statements about one node. */
struct statement_range {
    struct statement *at, *end;
};

struct shape;

/* The DCAT property for one meaning (store/model/vocabulary/terms.h) of schema.org properties. */
struct row {
    enum fc_property meaning;
    const char *property;   /* NULL ends a table */
    enum fc_json_form form; /* CUSTOM: a period, a geometry or a size, by its meaning */
    /* Convert only the preferred statement with this meaning. Convert none if the preceding row has
     * already given the same DCAT property a value, which makes this row a fallback. */
    bool only_best;
    const struct shape *shape; /* how to convert the value if it is a node; else NULL */
};

/* How one kind of node is converted. */
struct shape {
    uint8_t bit; /* marks the nodes that have been described with this shape */
    const char *type;
    /* If the node is given as a mere text, that text becomes the first row's property. */
    const struct row *rows;
};

/* Rows that convert all values, only the preferred one, and values that are nodes. */
#define ALL(meaning, property, form)                                                               \
    {FC_PROP_##meaning, property, FC_JSON_AS_##form, false, nullptr}
#define ONE(meaning, property, form) {FC_PROP_##meaning, property, FC_JSON_AS_##form, true, nullptr}
#define NODE(meaning, property, only_best, shape)                                                  \
    {FC_PROP_##meaning, property, FC_JSON_AS_NODE, only_best, shape}

static const struct row agent_rows[] = {
    ALL(TITLE, FC_FOAF "name", TEXT),
    ONE(LEGAL_NAME, FC_FOAF "name", TEXT),
    ALL(URL, FC_FOAF "homepage", IRI),
    ALL(EMAIL, FC_FOAF "mbox", MAILTO),
    {0},
};

static const struct shape agent = {1, FC_FOAF "Agent", agent_rows};

static const struct row contact_rows[] = {
    ALL(TITLE, FC_VCARD "fn", TEXT),
    ONE(CONTACT_NAME, FC_VCARD "fn", TEXT),
    ALL(EMAIL, FC_VCARD "hasEmail", MAILTO),
    ALL(URL, FC_VCARD "hasURL", IRI),
    {0},
};

static const struct shape contact = {2, FC_VCARD "Kind", contact_rows};

static const struct row location_rows[] = {
    ALL(TITLE, "http://www.w3.org/2004/02/skos/core#prefLabel", TEXT),
    ONE(GEOMETRY, FC_DCAT "bbox", CUSTOM),
    {0},
};

static const struct shape schema_location = {4, FC_DCT "Location", location_rows};

static const struct row distribution_rows[] = {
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

static const struct shape schema_distribution = {8, FC_DCAT "Distribution", distribution_rows};

static const struct row dataset_rows[] = {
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
    /* A provider becomes the publisher only if there is none (the row above). Otherwise it is often
     * just the platform, such as DataCite, and gets this property. */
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

static const struct shape schema_dataset = {16, FC_DCAT "Dataset", dataset_rows};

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
    return nullptr;
}

bool fc_schema_org_is_dataset(const struct fc_rdf *rdf, const struct fc_rdf_triple *triple)
{
    const char *name =
        fc_rdf_is(rdf, triple->p, FC_RDF_TYPE) ? schema_name(rdf, triple->o) : nullptr;
    return name && fc_vocabulary_class(&(struct fc_stmt_name){text_of(rdf, triple->o), name}) ==
                       FC_CLASS_DATASET;
}

static struct statement_range statements_of(const struct conversion *conv, fc_rdf_id node)
{
    size_t first = fc_lower_bound(i, conv->count, conv->originals[i].triple.s < node), end = first;
    while (end < conv->count && conv->originals[end].triple.s == node)
        end++;
    return (struct statement_range){conv->originals + first, conv->originals + end};
}

/* Returns the statement of the preferred property with this meaning, or NULL if there is none. */
static struct statement *best_statement(struct statement_range statements, enum fc_property meaning)
{
    struct statement *found = nullptr;
    for (struct statement *at = statements.at; at < statements.end; at++)
        if (at->meaning == meaning && (!found || at->rank < found->rank))
            found = at;
    return found;
}

/* The text of that statement's value, unless it is a blank node. */
static const char *value_of(const struct conversion *conv, struct statement_range statements,
                            enum fc_property meaning)
{
    const struct statement *found = best_statement(statements, meaning);
    if (found && fc_rdf_kind(conv->rdf, found->triple.o) != FC_RDF_BLANK)
        return text_of(conv->rdf, found->triple.o);
    return nullptr;
}

/* -- values ------------------------------------------------------------------------------------ */

/* Returns the text that stands for a value, or NULL. A literal stands for itself, and so does an
 * IRI unless text is wanted. For a node such as a DefinedTerm, the choice is its title (if text is
 * wanted) or its URL, then its value, its title, and lastly its own IRI. */
static const char *simple_text(const struct conversion *conv, fc_rdf_id value,
                               enum fc_json_form form)
{
    enum fc_rdf_kind kind = fc_rdf_kind(conv->rdf, value);
    if (kind == FC_RDF_LITERAL || (kind == FC_RDF_IRI && form != FC_JSON_AS_TEXT))
        return text_of(conv->rdf, value);
    const struct statement_range statements = statements_of(conv, value);
    const char *text = form == FC_JSON_AS_TEXT ? value_of(conv, statements, FC_PROP_TITLE)
                                               : value_of(conv, statements, FC_PROP_URL);
    if (!text)
        text = value_of(conv, statements, FC_PROP_VALUE);
    if (!text)
        text = value_of(conv, statements, FC_PROP_TITLE);
    if (!text && kind != FC_RDF_BLANK)
        return text_of(conv->rdf, value);
    return text;
}

/* Adds the bounding box of a geometry to `location`, and returns false if it cannot be parsed.
 * `value` is a text, or a node with either a geometry or a latitude and a longitude. schema.org
 * writes the latitude first, whereas the WKT point made here has the longitude first. */
static bool add_geometry(struct conversion *conv, fc_rdf_id location, fc_rdf_id value)
{
    struct fc_bbox box;
    const struct statement_range statements = statements_of(conv, value);
    const char *latitude = value_of(conv, statements, FC_PROP_LATITUDE);
    const char *longitude = value_of(conv, statements, FC_PROP_LONGITUDE);
    const char *text = statements.at < statements.end ? value_of(conv, statements, FC_PROP_GEOMETRY)
                                                      : text_of(conv->rdf, value);
    if (latitude && longitude)
        text = fc_json_map_sprintf(&conv->map, "POINT(%s %s)", longitude, latitude);
    if (!text || !fc_bbox_parse(fc_span_str(text), &box))
        return false;
    fc_coverage_add_box(&conv->map, location, &box);
    return true;
}

static void add_keywords(struct fc_json_map *map, fc_rdf_id subject, const char *property,
                         const char *list)
{
    while (*list) {
        size_t len = strcspn(list, ",");
        fc_json_map_add(map, subject, property, FC_JSON_AS_TEXT,
                        fc_json_map_sprintf(map, "%.*s", (int)len, list));
        list += len;
        if (*list == ',')
            list++;
    }
}

/* Returns false if the text does not fit the property. */
static bool add_text(struct conversion *conv, fc_rdf_id subject, const struct row *row,
                     const char *text)
{
    struct fc_json_map *map = &conv->map;
    if (row->meaning == FC_PROP_PERIOD) {
        fc_coverage_add_period(map, subject, text);
    } else if (row->meaning == FC_PROP_KEYWORD_LIST) {
        add_keywords(map, subject, row->property, text);
    } else if (row->meaning == FC_PROP_SIZE) {
        size_t digits = strspn(text, "0123456789");
        if (digits == 0 || (text[digits] && strcmp(text + digits, " B") != 0))
            return false; /* "1.5 MB" is not exact */
        fc_json_map_add(map, subject, row->property, FC_JSON_AS_COUNT,
                        fc_json_map_sprintf(map, "%.*s", (int)digits, text));
    } else if (row->form == FC_JSON_AS_IRI && !fc_iri_is_absolute(fc_span_str(text))) {
        return false; /* Croissant has paths within an archive here */
    } else {
        fc_json_map_add(map, subject, row->property, row->form, text);
    }
    return true;
}

/* -- nodes ------------------------------------------------------------------------------------- */

static void describe_node(struct conversion *conv, fc_rdf_id node, const struct shape *shape);

/* Adds a value that DCAT wants as a node, and that may be given as a URL, a text or a node. */
static void add_node(struct conversion *conv, fc_rdf_id subject, const struct row *row,
                     fc_rdf_id value)
{
    struct fc_json_map *map = &conv->map;
    const struct row *first = row->shape->rows;
    const char *text = text_of(conv->rdf, value);
    const struct statement_range statements = statements_of(conv, value);
    bool literal = fc_rdf_kind(conv->rdf, value) == FC_RDF_LITERAL;
    bool is_bare_url = statements.at == statements.end &&
                       fc_ascii_begins(fc_span_str(text), "http") && !strchr(text, ' ');
    /* A bare URL normally identifies the agent or place. A distribution's is its access URL
     * instead, so like a text it becomes the first property of a new node. */
    if (is_bare_url && first->form != FC_JSON_AS_IRI) {
        fc_json_map_add(map, subject, row->property, FC_JSON_AS_IRI, text);
    } else if (literal || is_bare_url) {
        fc_rdf_id node = fc_json_map_node(map, nullptr);
        fc_json_map_link(map, subject, row->property, node);
        fc_json_map_add(map, node, FC_RDF_TYPE, FC_JSON_AS_IRI, row->shape->type);
        fc_json_map_add(map, node, first->property, first->form, text);
        if (row->meaning == FC_PROP_DOWNLOAD_URL && is_bare_url)
            fc_json_map_add(map, node, FC_DCAT "downloadURL", FC_JSON_AS_IRI, text);
    } else {
        fc_json_map_link(map, subject, row->property, value);
        describe_node(conv, value, row->shape);
    }
}

/* Returns whether the value was converted. */
static bool add_value(struct conversion *conv, const struct row *row, struct statement *statement)
{
    const struct fc_rdf_triple triple = statement->triple;
    const struct fc_span language = fc_rdf_term(conv->rdf, triple.o).language;
    bool converted = true;
    conv->map.language = language.len > 0 ? (const char *)language.data : nullptr;
    if (row->shape) {
        add_node(conv, triple.s, row, triple.o);
    } else if (row->meaning == FC_PROP_GEOMETRY) {
        /* not marked as converted: the exact geometry stays */
        return add_geometry(conv, triple.s, triple.o);
    } else {
        const char *text = simple_text(conv, triple.o, row->form);
        converted = text && add_text(conv, triple.s, row, text);
    }
    statement->converted = statement->converted || converted;
    return converted;
}

/* DCAT-AP requires an access URL. A distribution without one gets its download URL, or else the
 * dataset's landing page. */
static void add_access_url(struct conversion *conv, fc_rdf_id node,
                           struct statement_range statements)
{
    const struct statement *url = best_statement(statements, FC_PROP_URL),
                           *file = best_statement(statements, FC_PROP_DOWNLOAD_URL);
    if (!url || !url->converted) {
        fc_json_map_add(&conv->map, node, FC_DCAT "accessURL", FC_JSON_AS_IRI,
                        file && file->converted ? simple_text(conv, file->triple.o, FC_JSON_AS_IRI)
                                                : conv->page);
    }
}

/* Returns a property's value with the lowest term id above `previous`, or FC_RDF_NONE after the
 * last. Start with FC_RDF_NONE. */
static fc_rdf_id next_value(struct statement_range statements, fc_rdf_id property,
                            fc_rdf_id previous)
{
    fc_rdf_id next = FC_RDF_NONE;
    for (const struct statement *at = statements.at; at < statements.end; at++) {
        const bool is_later = previous == FC_RDF_NONE || at->triple.o > previous;
        if (at->triple.p == property && is_later && (next == FC_RDF_NONE || at->triple.o < next))
            next = at->triple.o;
    }
    return next;
}

/* Adds schema:creditText "A; B" for several authors, since RDF does not keep their order. Terms are
 * numbered as they are read, so ascending ids give the order in the file. An id below the dataset's
 * means that the author was mentioned earlier: the order is then unknown, and nothing is added. */
static void add_credit(struct conversion *conv, fc_rdf_id node, struct statement_range statements)
{
    const struct statement *first = best_statement(statements, FC_PROP_CREATOR);
    const char *text = "";
    fc_rdf_id author = FC_RDF_NONE;
    while (first && strlen(text) < CREDIT_BYTES_MAX) {
        author = next_value(statements, first->triple.p, author);
        if (author == FC_RDF_NONE)
            break;
        const char *name = simple_text(conv, author, FC_JSON_AS_TEXT);
        if (!name || !name[0] || author < node || conv->map.err != FC_OK)
            return;
        text = fc_json_map_sprintf(&conv->map, "%s%s%s", text, text[0] ? "; " : "", name);
    }
    if (strchr(text, ';'))
        fc_json_map_add(&conv->map, node, "http://schema.org/creditText", FC_JSON_AS_PLAIN, text);
}

/* Whether a row converts this statement. `best` is the preferred one with the row's meaning. */
static bool row_applies(const struct row *row, const struct statement *statement,
                        const struct statement *best)
{
    if (row->meaning == FC_PROP_PROVIDER && statement->converted) /* it became the publisher */
        return false;
    if (row->only_best)
        return statement == best;
    if (statement->meaning != row->meaning)
        return false;
    /* A second title or description, such as a headline, would compete with the first. */
    if (row->meaning == FC_PROP_TITLE || row->meaning == FC_PROP_DESCRIPTION)
        return statement->rank == best->rank;
    return true;
}

/* Adds the DCAT class and properties of `node`, by applying each row of `shape` to the node's
 * original statements. A node is described only once with each shape. */
static void describe_node(struct conversion *conv, fc_rdf_id node, const struct shape *shape)
{
    if (conv->marks[node] & shape->bit)
        return;
    const struct statement_range statements = statements_of(conv, node);
    const char *last_property = nullptr; /* the last property that got a value */
    conv->marks[node] |= shape->bit;
    fc_json_map_add(&conv->map, node, FC_RDF_TYPE, FC_JSON_AS_IRI, shape->type);

    for (const struct row *row = shape->rows; row->property; row++) {
        const struct statement *first = best_statement(statements, row->meaning);
        /* Skip a row that has no statement to convert, and a fallback row whose property has just
         * got a value. */
        if (!first ||
            (row->only_best && last_property && strcmp(last_property, row->property) == 0))
            continue;
        for (struct statement *at = statements.at; at < statements.end; at++)
            if (row_applies(row, at, first) && add_value(conv, row, at))
                last_property = row->property;
    }
    if (shape == &schema_distribution)
        add_access_url(conv, node, statements);
}

/* -- the graph --------------------------------------------------------------------------------- */

static bool is_listing(const struct fc_rdf *rdf, fc_rdf_id property)
{
    static const char *const names[] = {"dataset", "itemListElement", "item", "mainEntity",
                                        "hasPart", "dataFeedElement", nullptr};
    return fc_is_one_of(schema_name(rdf, property), names) ||
           fc_rdf_is(rdf, property, FC_DCAT "dataset");
}

/* Step 1: copies the graph's statements to `conv->originals` with their meanings, and marks the
 * terms as IS_DATASET, LISTED or CITED. */
static void read_statements(struct conversion *conv)
{
    const struct fc_rdf_triple *triples = fc_rdf_all(conv->rdf, &conv->count);
    for (size_t i = 0; i < conv->count; i++) {
        const char *name = schema_name(conv->rdf, triples[i].p);
        struct fc_property_meaning meaning = {.property = FC_PROP_OTHER};
        if (name) {
            meaning = fc_vocabulary_property(
                &(struct fc_stmt_name){text_of(conv->rdf, triples[i].p), name});
        }
        conv->originals[i] =
            (struct statement){triples[i], meaning.rank, (uint8_t)meaning.property, false};
        if (fc_schema_org_is_dataset(conv->rdf, &triples[i]))
            conv->marks[triples[i].s] |= IS_DATASET;
        if (triples[i].o != triples[i].s)
            conv->marks[triples[i].o] |= is_listing(conv->rdf, triples[i].p) ? LISTED : CITED;
    }
}

/* Whether to convert a schema.org dataset. One that has a DCAT class is left alone. One that is
 * listed, or that nothing refers to, needs a title, description or distribution. One that is only
 * cited, as in isBasedOn, needs an IRI and a description or distribution. */
static bool is_entry(const struct conversion *conv, fc_rdf_id node,
                     struct statement_range statements)
{
    for (const struct statement *at = statements.at; at < statements.end; at++) {
        if (fc_rdf_is(conv->rdf, at->triple.p, FC_RDF_TYPE) &&
            fc_span_begins(fc_rdf_term(conv->rdf, at->triple.o).text, fc_span_str(FC_DCAT))) {
            return false;
        }
    }
    bool described = best_statement(statements, FC_PROP_DESCRIPTION) ||
                     best_statement(statements, FC_PROP_DISTRIBUTION);
    if (conv->marks[node] & LISTED || !(conv->marks[node] & CITED))
        return described || best_statement(statements, FC_PROP_TITLE);
    return described && fc_rdf_kind(conv->rdf, node) == FC_RDF_IRI;
}

/* Converts a statement that lists a dataset. schema:dataset becomes dcat:dataset, and its subject a
 * dcat:Catalog. From any other kind of list, a converted dataset that is a blank node is removed:
 * the importer generates a key only for a blank node that no other node refers to. */
static void convert_listing(struct conversion *conv, struct statement *statement)
{
    const struct fc_rdf_triple triple = statement->triple;
    const char *name = schema_name(conv->rdf, triple.p);
    bool is_dataset_entry = conv->marks[triple.o] & schema_dataset.bit;
    bool blank = fc_rdf_kind(conv->rdf, triple.o) == FC_RDF_BLANK;
    if (name && strcmp(name, "dataset") == 0 && (is_dataset_entry || !blank)) {
        fc_json_map_add(&conv->map, triple.s, FC_RDF_TYPE, FC_JSON_AS_IRI, FC_DCAT "Catalog");
        if (fc_rdf_kind(conv->rdf, triple.o) == FC_RDF_LITERAL) {
            fc_json_map_add(&conv->map, triple.s, FC_DCAT "dataset", FC_JSON_AS_IRI,
                            text_of(conv->rdf, triple.o));
        } else {
            fc_json_map_link(&conv->map, triple.s, FC_DCAT "dataset", triple.o);
        }
        statement->converted = true;
    } else if (name && is_dataset_entry && blank) {
        statement->converted = true; /* removes it without a replacement */
    }
}

/* The filter for step 4: keeps all new statements, and the originals that were not converted.
 * fc_rdf_filter visits the statements in order, the originals first, so the number of earlier calls
 * is an index into `originals`. */
static bool is_kept(void *ctx, const struct fc_rdf_triple *triple)
{
    struct conversion *conv = ctx;
    size_t index = conv->filtered++;
    (void)triple;
    return index >= conv->count || !conv->originals[index].converted;
}

static void convert_all(struct conversion *conv)
{
    bool convert_lists = false;
    read_statements(conv);
    for (size_t i = 0; i < conv->count && conv->map.err == FC_OK; i++) {
        fc_rdf_id node = conv->originals[i].triple.s;
        /* Visit each dataset once, at its first statement. */
        if ((i > 0 && node == conv->originals[i - 1].triple.s) || !(conv->marks[node] & IS_DATASET))
            continue;
        const struct statement_range statements = statements_of(conv, node);
        if (is_entry(conv, node, statements)) {
            const char *title = value_of(conv, statements, FC_PROP_TITLE),
                       *url = value_of(conv, statements, FC_PROP_URL);
            fc_arena_clear(&conv->map.arena);
            conv->map.record = title;
            conv->page = url && fc_iri_is_absolute(fc_span_str(url)) ? url : nullptr;
            describe_node(conv, node, &schema_dataset);
            add_credit(conv, node, statements);
            convert_lists = true;
        }
    }

    /* Lists are converted if a dataset was, or if the graph has no DCAT datasets. So a DCAT
     * catalogue that also has a schema.org list stays as it is. */
    convert_lists = convert_lists || fc_rdf_find_iri(conv->rdf, FC_DCAT "Dataset") == FC_RDF_NONE;
    conv->map.record = "the catalogue";
    for (size_t i = 0; i < conv->count && convert_lists; i++)
        if (is_listing(conv->rdf, conv->originals[i].triple.p))
            convert_listing(conv, &conv->originals[i]);
    fc_rdf_filter(conv->rdf, is_kept, conv);
    fc_rdf_sort(conv->rdf);
}

static bool has_schema_datasets(const struct fc_rdf *rdf)
{
    static const char *const names[] = {"Dataset", "DataFeed", "dataset"};
    char iri[FC_RDF_NAME_BYTES];
    for (size_t i = 0; i < sizeof namespaces / sizeof namespaces[0]; i++) {
        for (size_t k = 0; k < sizeof names / sizeof names[0]; k++) {
            fc_rdf_snprintf(iri, sizeof iri, "%s%s", namespaces[i], names[k]);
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
    struct conversion conv = {.map = {.catalogue = catalogue}, .rdf = catalogue->rdf};
    if (!conv.rdf || !has_schema_datasets(conv.rdf))
        return FC_OK;
    /* Record whether the catalogue has entries only thanks to this conversion. */
    catalogue->converted = catalogue->converted || !has_dcat_entries(conv.rdf);
    enum fc_err err = fc_rdf_join_graphs(conv.rdf);
    if (err != FC_OK)
        return err;
    fc_rdf_sort(conv.rdf);

    (void)fc_rdf_all(conv.rdf, &conv.count);
    size_t originals_bytes = (conv.count + 1) * sizeof *conv.originals,
           terms = fc_rdf_term_count(conv.rdf);
    conv.originals = fc_spill_alloc(originals_bytes);
    conv.marks = fc_spill_alloc(terms);
    catalogue->odds.file = nullptr; /* for diagnostics: the statements' files are no longer known */
    if (conv.originals && conv.marks)
        convert_all(&conv);
    else
        conv.map.err = FC_E_NOMEM;
    fc_spill_free(conv.originals, originals_bytes);
    fc_spill_free(conv.marks, terms);
    return fc_json_map_finish(&conv.map);
}
