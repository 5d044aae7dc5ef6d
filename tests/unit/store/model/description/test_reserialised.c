/* Property test: however the same statements are written, they give the same description. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "store/model/description/cache.h"
#include "store/model/description/document.h"
#include "store/rdf/parse/read.h"
#include "store/rdf/write/write.h"
#include "store/util/append.h"
#include "tests/support/rng.h"

enum { ROUNDS = 400, TRIPLES = 64, LINES = 256, LINE_BYTES = 400 };

/* An object is a literal if it has a language, which may be "". The first subject is the entry. */
struct triple {
    const char *subject, *predicate, *object, *language;
};

#define SET     "https://water.example/rivers"
#define CITY    "https://water.example/city"
#define CSV     "https://water.example/rivers#csv"
#define EU      "http://publications.europa.eu/resource/authority/"
#define SERVICE "https://cloud.example/storage"

static const struct triple dcat[] = {
    {SET, "a", "dcat:Dataset"},
    {SET, "dct:title", "Rivers", "en"},
    {SET, "dct:title", "Flüsse", "de"},
    {SET, "dct:description", "Levels of all rivers", "en"},
    {SET, "dct:identifier", "rivers-1", ""},
    {SET, "dcat:keyword", "water", "en"},
    {SET, "dcat:keyword", "level", "en"},
    {SET, "dcat:keyword", "Pegel", "de"},
    {SET, "dct:language", EU "language/DEU"},
    {SET, "dct:language", EU "language/ENG"},
    {SET, "dcat:theme", EU "data-theme/ENVI"},
    {SET, "dct:modified", "2024-03-01", ""},
    {SET, "dct:publisher", CITY},
    {SET, "dcat:contactPoint", "_:contact"},
    {SET, "dct:temporal", "_:period"},
    {SET, "dcat:distribution", CSV},
    {SET, "dcat:distribution", "_:json"},
    {CITY, "a", "foaf:Organization"},
    {CITY, "foaf:name", "City of Water", ""},
    {"_:contact", "vcard:fn", "Help desk", ""},
    {"_:contact", "vcard:hasEmail", "mailto:help@water.example"},
    {"_:period", "dcat:startDate", "2020-01-01", ""},
    {CSV, "a", "dcat:Distribution"},
    {CSV, "dct:title", "Table", "en"},
    {CSV, "dcat:downloadURL", SET ".csv"},
    {CSV, "dct:format", EU "file-type/CSV"},
    {CSV, "dcat:byteSize", "1200", ""},
    {CSV, "dct:license", "https://creativecommons.org/publicdomain/zero/1.0/"},
    {"_:json", "dcat:accessURL", SET ".json"},
    {"_:json", "dct:license", "_:licence"},
    {"_:json", "dcat:accessService", SET "/api"},
    {"_:licence", "dct:title", "Our own licence", "en"},
    {SET "/api", "a", "dcat:DataService"},
    {SET "/api", "dct:title", "River API", "en"},
    {SET "/api", "dcat:endpointURL", SET "/api/v1"},
    {nullptr},
};
static const struct triple schema_org[] = {
    {SET, "a", "schema:Dataset"},
    {SET, "schema:name", "Rivers", ""},
    {SET, "schema:alternateName", "Streams", ""},
    {SET, "schema:keywords", "water", ""},
    {SET, "schema:keywords", "level", ""},
    {SET, "schema:license", "https://creativecommons.org/licenses/by/4.0/"},
    {SET, "schema:creator", "_:ada"},
    {SET, "schema:creator", CITY},
    {SET, "schema:publisher", CITY},
    {SET, "schema:spatialCoverage", "_:place"},
    {SET, "schema:distribution", "_:file"},
    {"_:ada", "schema:name", "Ada", ""},
    {CITY, "a", "schema:Organization"},
    {CITY, "schema:name", "City of Water", ""},
    {"_:place", "schema:name", "Rhineland", ""},
    {"_:file", "a", "schema:DataDownload"},
    {"_:file", "schema:contentUrl", SET ".csv"},
    {"_:file", "schema:encodingFormat", "text/csv", ""},
    {nullptr},
};
static const struct triple gaia_x[] = {
    {SERVICE, "a", "gx:ServiceOffering"},
    {SERVICE, "gx:name", "Storage", "en"},
    {SERVICE, "gx:name", "Stockage", "fr"},
    {SERVICE, "gx:keyword", "backup", ""},
    {SERVICE, "gx:providedBy", CITY},
    {SERVICE, "gx:dataProtectionRegime", "GDPR2016", ""},
    {SERVICE, "gx:serviceOfferingTermsAndConditions", "_:terms"},
    {CITY, "a", "gx:LegalPerson"},
    {CITY, "gx:legalName", "Cloud SA", ""},
    {CITY, "gx:legalAddress", "_:address"},
    {"_:address", "gx:countryCode", "FR", ""},
    {"_:terms", "gx:url", SERVICE "/terms", ""},
    {nullptr},
};

static const char *const namespaces[][2] = {
    {"dcat", "http://www.w3.org/ns/dcat#"}, {"dct", "http://purl.org/dc/terms/"},
    {"foaf", "http://xmlns.com/foaf/0.1/"}, {"vcard", "http://www.w3.org/2006/vcard/ns#"},
    {"schema", "http://schema.org/"},       {"gx", "https://w3id.org/gaia-x/2511#"},
};
enum { NAMESPACES = sizeof namespaces / sizeof namespaces[0] };

struct writer {
    uint64_t rng;
    struct triple triples[TRIPLES];
    size_t count;
    bool written[TRIPLES];
    const char *subjects[TRIPLES]; /* that have been written */
    size_t subject_count;
    bool expanded, flat;
    unsigned terms;
    struct fc_buf context;
};

__attribute__((format(printf, 2, 3))) static void put(struct fc_buf *out, const char *format, ...)
{
    char text[LINE_BYTES];
    va_list args;
    va_start(args, format);
    (void)vsnprintf(text, sizeof text, format, args);
    va_end(args);
    fc_buf_text(out, text);
}

static bool chance(struct writer *w, uint32_t one_in)
{
    return test_rng_below(&w->rng, one_in) == 0;
}

/* A keyword, or its alias, which lacks the "@". */
static const char *keyword(struct writer *w, const char *name)
{
    return name + (!w->expanded && chance(w, 2));
}

/* In full, or with a prefix that is not the conventional one. */
static void put_name(struct writer *w, struct fc_buf *out, const char *name)
{
    const char *colon = strchr(name, ':');
    size_t i = 0;
    while (i + 1 < NAMESPACES && strncmp(name, namespaces[i][0], (size_t)(colon - name)) != 0)
        i++;
    if (w->expanded || chance(w, 2))
        put(out, "\"%s%s\"", namespaces[i][1], colon + 1);
    else
        put(out, "\"p%zu:%s\"", i, colon + 1);
}

static bool is_subject(struct writer *w, const char *id, bool mark)
{
    for (size_t i = 0; i < w->subject_count; i++)
        if (strcmp(w->subjects[i], id) == 0)
            return true;
    if (mark)
        w->subjects[w->subject_count++] = id;
    return false;
}

static void put_node(struct writer *w, struct fc_buf *out, const char *id, bool with_id);

static void put_object(struct writer *w, struct fc_buf *out, const struct triple *t, bool with_id)
{
    if (t->language && t->language[0]) {
        put(out, "{\"%s\":\"%s\",", keyword(w, "@value"), t->object);
        put(out, "\"%s\":\"%s\"}", keyword(w, "@language"), t->language);
    } else if (t->language) {
        put(out, w->expanded || chance(w, 2) ? "{\"@value\":\"%s\"}" : "\"%s\"", t->object);
    } else if (!w->flat && !chance(w, 3)) {
        put_node(w, out, t->object, with_id);
    } else if (with_id) {
        put(out, "{\"%s\":\"%s\"}", keyword(w, "@id"), t->object);
    } else {
        put(out, "{}");
    }
}

enum form { ALIAS, NEST, INDEX_MAP, MAP, COERCED, FORMS };

/* Writes a statement under a term of its own. */
static void put_with_term(struct writer *w, struct fc_buf *out, const struct triple *t)
{
    const enum form form = test_rng_below(&w->rng, FORMS);
    const unsigned term = w->terms++;
    put(&w->context, ",\"t%u\":{\"@id\":", term);
    put_name(w, &w->context, t->predicate);
    if (form == NEST) {
        put(&w->context, "},\"n%u\":\"@nest\"", term);
        put(out, "\"n%u\":{\"t%u\":", term, term);
        put_object(w, out, t, true);
        put(out, "}");
    } else if (form == MAP && t->language) {
        put(&w->context, ",\"@container\":\"@language\"}");
        put(out, "\"t%u\":{\"%s\":\"%s\"}", term, t->language[0] ? t->language : "@none",
            t->object);
    } else if (form == MAP || form == INDEX_MAP) {
        put(&w->context, ",\"@container\":\"%s\"}", form == MAP ? "@id" : "@index");
        put(out, "\"t%u\":{\"%s\":", term, form == MAP ? t->object : "de");
        put_object(w, out, t, form != MAP);
        put(out, "}");
    } else if (form == COERCED && (!t->language || t->language[0])) {
        put(&w->context, ",\"%s\":\"%s\"}", t->language ? "@language" : "@type",
            t->language ? t->language : "@id");
        put(out, "\"t%u\":\"%s\"", term, t->object);
    } else {
        put(&w->context, "}");
        put(out, "\"t%u\":", term);
        put_object(w, out, t, true);
    }
}

/* Writes the statement at `first` and the later ones with its subject and predicate. */
static void put_property(struct writer *w, struct fc_buf *out, size_t first)
{
    const struct triple *t = &w->triples[first];
    const bool type = strcmp(t->predicate, "a") == 0;
    if (type)
        put(out, "\"%s\"", keyword(w, "@type"));
    else
        put_name(w, out, t->predicate);
    for (size_t i = first; i < w->count; i++) {
        const struct triple *other = &w->triples[i];
        if (w->written[i] || strcmp(other->subject, t->subject) != 0 ||
            strcmp(other->predicate, t->predicate) != 0) {
            continue;
        }
        w->written[i] = true;
        put(out, i == first ? ":[" : ",");
        if (type)
            put_name(w, out, other->object);
        else
            put_object(w, out, other, true);
    }
    put(out, "]");
}

static void put_node(struct writer *w, struct fc_buf *out, const char *id, bool with_id)
{
    bool comma = with_id;
    put(out, "{");
    if (with_id)
        put(out, "\"%s\":\"%s\"", keyword(w, "@id"), id);
    for (size_t i = is_subject(w, id, true) ? w->count : 0; i < w->count; i++) {
        const struct triple *t = &w->triples[i];
        if (w->written[i] || strcmp(t->subject, id) != 0)
            continue;
        put(out, comma ? "," : " ");
        comma = true;
        if (w->expanded || strcmp(t->predicate, "a") == 0 || chance(w, 3)) {
            put_property(w, out, i);
        } else {
            w->written[i] = true;
            put_with_term(w, out, t);
        }
    }
    put(out, "}");
}

static void write_randomly(const struct triple *triples, uint64_t seed, struct fc_buf *out)
{
    struct writer w = {.rng = seed};
    struct fc_buf nodes[TRIPLES] = {};
    size_t count = 0;
    for (; triples[w.count].subject; w.count++) {
        const size_t other = test_rng_below(&w.rng, (uint32_t)w.count + 1);
        w.triples[w.count] = w.triples[other];
        w.triples[other] = triples[w.count];
    }
    w.expanded = chance(&w, 4);
    w.flat = chance(&w, 3);
    put_node(&w, &nodes[count++], triples[0].subject, true);
    for (size_t i = 0; i < w.count; i++)
        if (!is_subject(&w, w.triples[i].subject, false))
            put_node(&w, &nodes[count++], w.triples[i].subject, true);
    if (!w.expanded) {
        put(out, "{\"@context\":{\"id\":\"@id\",\"type\":\"@type\",\"value\":\"@value\","
                 "\"language\":\"@language\",\"graph\":\"@graph\",\"included\":\"@included\"");
        for (size_t i = 0; i < NAMESPACES; i++)
            put(out, ",\"p%zu\":\"%s\"", i, namespaces[i][1]);
        fc_buf_put(out, fc_buf_span(&w.context));
        put(out, "},\"%s\":", keyword(&w, chance(&w, 4) ? "@included" : "@graph"));
    }
    const size_t start = test_rng_below(&w.rng, (uint32_t)count);
    for (size_t i = 0; i < count; i++) {
        put(out, i == 0 ? "[" : ",");
        fc_buf_put(out, fc_buf_span(&nodes[(start + i) % count]));
        fc_buf_finish(&nodes[(start + i) % count]);
    }
    put(out, w.expanded ? "]" : "]}");
    fc_buf_finish(&w.context);
}

/* JSON-LD becomes Turtle, and Turtle becomes JSON-LD. */
static void convert(struct fc_buf *text, enum fc_rdf_syntax from)
{
    struct fc_rdf *rdf;
    struct fc_error fault;
    struct fc_rdf_turtle *turtle = nullptr;
    char *written;
    size_t len;
    FILE *out = open_memstream(&written, &len);
    assert_int_equal(fc_rdf_create(&rdf), FC_OK);
    assert_int_equal(fc_rdf_read(rdf, from, fc_buf_span(text), nullptr, nullptr, &fault), FC_OK);
    fc_rdf_sort(rdf);
    if (from == FC_RDF_TURTLE) {
        assert_int_equal(fc_rdf_json_print(rdf, out), FC_OK);
    } else {
        assert_int_equal(fc_rdf_turtle_create(out, &turtle), FC_OK);
        assert_int_equal(fc_rdf_turtle_add(turtle, rdf), FC_OK);
        assert_int_equal(fc_rdf_turtle_end(turtle), FC_OK);
    }
    fc_rdf_turtle_destroy(turtle);
    assert_int_equal(fclose(out), 0);
    fc_buf_clear(text);
    fc_buf_append(text, written, len);
    free(written);
    fc_rdf_destroy(rdf);
}

/* A description as a set of lines, because RDF has no order. */
struct lines {
    char items[LINES][LINE_BYTES];
    size_t count;
    const char *of; /* the distribution or agent that the next lines belong to */
};

static void add(struct lines *lines, const char *name, const char *text, const char *more)
{
    assert_true(lines->count < LINES);
    if (text) {
        (void)snprintf(lines->items[lines->count++], LINE_BYTES, "%s %s: %s %s\n", lines->of, name,
                       text, more ? more : "");
    }
}

static void add_texts(struct lines *lines, const char *name, struct fc_desc_texts texts)
{
    for (uint32_t i = 0; i < texts.count; i++)
        add(lines, name, texts.items[i].text, texts.items[i].language);
}

static void add_strings(struct lines *lines, const char *name, struct fc_desc_strings strings)
{
    for (uint32_t i = 0; i < strings.count; i++)
        add(lines, name, strings.items[i], nullptr);
}

static void add_values(struct lines *lines, const char *name, struct fc_desc_values values)
{
    for (uint32_t i = 0; i < values.count; i++)
        add(lines, name, fc_desc_value_name(&values.items[i], nullptr, nullptr),
            values.items[i].iri);
}

static void add_agents(struct lines *lines, const char *name, struct fc_desc_agents agents)
{
    for (uint32_t i = 0; i < agents.count; i++) {
        add_texts(lines, name, agents.items[i].names);
        add(lines, name, agents.items[i].iri, agents.items[i].country);
        add(lines, name, agents.items[i].email, nullptr);
    }
}

static void add_description(struct lines *lines, const struct fc_description *about)
{
    lines->of = "entry";
    add(lines, "kind", about->kind, about->node ? about->node->id : nullptr);
    add(lines, "language", about->language, nullptr);
    add(lines, "modified", about->modified, nullptr);
    add_texts(lines, "title", about->titles);
    add_texts(lines, "alternative", about->alternative_titles);
    add_texts(lines, "description", about->descriptions);
    add_texts(lines, "keyword", about->keywords);
    add_texts(lines, "other", about->other_texts);
    add_strings(lines, "identifier", about->identifiers);
    add_strings(lines, "endpoint", about->endpoints);
    add_strings(lines, "terms", about->terms);
    add_strings(lines, "warning", about->warnings);
    add_values(lines, "license", about->licenses);
    add_values(lines, "format", about->formats);
    add_values(lines, "languages", about->languages);
    add_values(lines, "theme", about->themes);
    add_values(lines, "place", about->places);
    add_values(lines, "protection", about->data_protection);
    add_agents(lines, "provider", (struct fc_desc_agents){&about->provider, 1});
    add_agents(lines, "publisher", (struct fc_desc_agents){&about->publisher, 1});
    add_agents(lines, "creator", about->creators);
    add_agents(lines, "contact", about->contacts);
    for (uint32_t i = 0; i < about->period_count; i++)
        add(lines, "period", about->periods[i].start, about->periods[i].end);
    for (uint32_t i = 0; i < about->distribution_count; i++) {
        const struct fc_desc_distribution *one = &about->distributions[i];
        lines->of = fc_desc_distribution_url(one) ? fc_desc_distribution_url(one) : "no URL";
        add(lines, one->service ? "service" : "file", one->bytes ? "with size" : "", one->iri);
        add_texts(lines, "title", one->titles);
        add_values(lines, "format", one->formats);
        add_values(lines, "license", one->licenses);
    }
}

static int by_text(const void *a, const void *b)
{
    return strcmp(a, b);
}

static void describe(struct fc_desc_cache *cache, struct fc_span text, struct fc_buf *out)
{
    struct fc_document document;
    struct lines *lines = calloc(1, sizeof *lines);
    assert_non_null(lines);
    assert_int_equal(fc_document_index_cached(cache, text, nullptr, &document, nullptr, nullptr),
                     FC_OK);
    add_description(lines, &document.about);
    qsort(lines->items, lines->count, LINE_BYTES, by_text);
    fc_buf_clear(out);
    for (size_t i = 0; i < lines->count; i++)
        fc_buf_text(out, lines->items[i]);
    fc_buf_append(out, "", 1);
    fc_document_finish(&document);
    free(lines);
}

static void check_identity(struct fc_span text)
{
    struct fc_document full;
    struct fc_document brief;
    enum fc_err err = fc_document_read(text, &full, nullptr);
    assert_int_equal(fc_document_identify(text, &brief, nullptr), err);
    if (err == FC_OK) {
        assert_string_equal(brief.key, full.key);
        assert_string_equal(brief.media_type, full.media_type);
        assert_string_equal(brief.proof, full.proof);
    }
    fc_document_finish(&full);
    fc_document_finish(&brief);
}

static void check(const struct triple *triples, const char *title, const char *nested)
{
    struct fc_buf text = {};
    struct fc_buf first = {};
    static struct fc_desc_cache cache; /* all documents share it, and it must change nothing */
    struct fc_buf other = {};
    for (uint64_t seed = 1; seed <= ROUNDS; seed++) {
        fc_buf_clear(&text);
        write_randomly(triples, seed, &text);
        if (seed % 8 == 0) {
            convert(&text, FC_RDF_JSON_LD);
            convert(&text, FC_RDF_TURTLE);
        }
        check_identity(fc_buf_span(&text));
        describe(seed % 2 ? nullptr : &cache, fc_buf_span(&text), seed == 1 ? &first : &other);
        if (seed > 1 && !fc_span_eq(fc_buf_span(&first), fc_buf_span(&other))) {
            (void)fprintf(stderr, "%.*s\ngives\n%sand not\n%s", (int)text.len, text.data,
                          other.data, first.data);
            fail_msg("seed %u gives another description", (unsigned)seed);
        }
    }
    assert_non_null(strstr((const char *)first.data, title));
    assert_non_null(strstr((const char *)first.data, nested));
    fc_buf_finish(&text);
    fc_buf_finish(&first);
    fc_buf_finish(&other);
}

static void a_dcat_dataset(void **state)
{
    (void)state;
    check(dcat, "entry title: Flüsse de", SET ".json license: Our own licence");
}

static void a_schema_org_dataset(void **state)
{
    (void)state;
    check(schema_org, "entry title: Rivers", "entry creator: Ada");
}

static void a_gaia_x_service(void **state)
{
    (void)state;
    check(gaia_x, "entry title: Stockage fr", "entry provider: Cloud SA");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_dcat_dataset),
        cmocka_unit_test(a_schema_org_dataset),
        cmocka_unit_test(a_gaia_x_service),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
