/* Entries as datasets, policies as offers, queries, tokens. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <fnmatch.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/http/dsp/token.h"

#define assert_ok(expression) assert_int_equal((expression), FC_OK)

/* -- datasets ---------------------------------------------------------------------------------- */

#define SERVICE(more)                                                                              \
    "{\"id\":\"https://x.example/1\",\"type\":[\"VerifiableCredential\"],\"credentialSubject\":{"  \
    "\"id\":\"https://x.example/1#s\",\"type\":\"gx:ServiceOffering\",\"gx:name\":\"One\"" more    \
    "}}"
#define ENDPOINT     ",\"gx:endpoint\":{\"gx:endpointURL\":\"HTTPS://api.example/1\"}"
#define OFFER(rules) ",\"odrl:hasPolicy\":{\"@type\":\"odrl:Offer\"" rules "}"
#define USE          ",\"odrl:permission\":[{\"odrl:action\":{\"@id\":\"odrl:use\"}}]"
#define CONSTRAINED(constraint)                                                                    \
    OFFER(",\"permission\":{\"action\":\"use\",\"constraint\":" constraint "}")

static enum fc_dsp_outcome dataset_of(const char *key, const char *content,
                                      const char *default_policy, char **text)
{
    struct fc_dsp_offer offer;
    struct fc_hash participant = {{1}};
    struct fc_buf out = {0};
    enum fc_dsp_outcome outcome;
    assert_ok(
        fc_dsp_offer_read(fc_span_str(key), &participant, fc_span_str(content), &offer, &outcome));
    if (outcome == FC_DSP_DATASET) {
        assert_ok(fc_dsp_dataset_write(&offer, fc_span_str(default_policy), false, &out, &outcome));
    }
    assert_true(outcome == FC_DSP_DATASET || out.len == 0);
    *text = (char *)fc_span_dup(fc_buf_span(&out));
    assert_non_null(*text);
    fc_buf_finish(&out);
    fc_dsp_offer_finish(&offer);
    return outcome;
}

static enum fc_dsp_outcome dataset(const char *content, const char *default_policy, char **text)
{
    return dataset_of("https://x.example/1", content, default_policy, text);
}

static void expect(const char *content, enum fc_dsp_outcome outcome, const char *const *parts)
{
    char *text;
    assert_int_equal(dataset(content, "", &text), outcome);
    for (; parts && *parts; parts++) {
        if (!strstr(text, *parts)) {
            print_error("no %s in %s\n", *parts, text);
            fail();
        }
    }
    free(text);
}

static void test_a_dataset(void **state)
{
    (void)state;
    expect(SERVICE(ENDPOINT OFFER(USE)), FC_DSP_DATASET,
           (const char *[]){"\"@id\":\"https://x.example/1\"", "\"@type\":\"Dataset\"",
                            "\"dct:title\":\"One\"", "\"action\":\"use\"", "\"@type\":\"Offer\"",
                            "\"@id\":\"urn:fedcat:offer:", "\"format\":\"https\"",
                            "\"endpointURL\":\"HTTPS://api.example/1\"", NULL});
    expect(
        "{\"@id\":\"urn:d\",\"@type\":\"dcat:Dataset\",\"dct:title\":\"D\",\"dcat:distribution\":"
        "[{\"@type\":\"dcat:Distribution\",\"dct:format\":\"CSV\",\"dcat:downloadURL\":{\"@id\":"
        "\"https://x.example/d.csv\"}},{\"dcat:accessService\":{\"@id\":\"urn:s\",\"dcat:"
        "endpointURL\":\"https://s.example/\"},\"dcat:mediaType\":\"text/turtle\"}]" OFFER(USE) "}",
        FC_DSP_DATASET,
        (const char *[]){"\"format\":\"CSV\"", "\"@id\":\"https://x.example/d.csv\"",
                         "\"format\":\"text/turtle\"", "\"@id\":\"urn:s\"", NULL});
}

/* The service has an identifier of its own, not the dataset's. */
static void has_service(const char *key, const char *content, const char *service)
{
    char *text, part[200];
    assert_int_equal(dataset_of(key, content, "", &text), FC_DSP_DATASET);
    snprintf(part, sizeof part, "\"accessService\":{\"@id\":\"%s\",\"@type\":\"DataService\"",
             service);
    assert_non_null(strstr(text, part));
    free(text);
}

#define DISTRIBUTION(id)                                                                           \
    "{\"@id\":\"https://x.example/1\",\"@type\":\"dcat:Dataset\",\"dcat:distribution\":{"          \
    "\"dcat:accessService\":{\"@id\":\"" id                                                        \
    "\",\"dcat:endpointURL\":\"https://s.example/\"}}" OFFER(USE) "}"

static void test_services(void **state)
{
    (void)state;
    has_service("https://x.example/1", SERVICE(ENDPOINT OFFER(USE)), "https://x.example/1#access");
    has_service("https://x.example/1#a", SERVICE(ENDPOINT OFFER(USE)),
                "https://x.example/1#a-access");
    has_service("HTTPS://api.example/1", SERVICE(ENDPOINT OFFER(USE)),
                "HTTPS://api.example/1#access");
    has_service("https://x.example/1", DISTRIBUTION("urn:s"), "urn:s");
    has_service("https://x.example/1", DISTRIBUTION("https://x.example/1"),
                "https://x.example/1#access");
}

/* Nobody negotiates at the address of a file or a page. */
static void test_files_are_no_services(void **state)
{
    (void)state;
    static const char page[] =
        "{\"@id\":\"https://x.example/1\",\"@type\":\"dcat:Dataset\","
        "\"dcat:landingPage\":{\"@id\":\"https://x.example/about\"}" OFFER(USE) "}";
    expect(page, FC_DSP_DATASET,
           (const char *[]){"\"accessService\":\"https://x.example/1#access\"",
                            "\"dcat:accessURL\":{\"@id\":\"https://x.example/about\"}", NULL});
    expect("{\"@id\":\"https://x.example/1\",\"@type\":\"dcat:Dataset\",\"dcat:distribution\":{"
           "\"dcat:accessService\":{\"dct:endpointUrl\":\"https://s.example/\"}}" OFFER(USE) "}",
           FC_DSP_DATASET, (const char *[]){"\"endpointURL\":\"https://s.example/\"", NULL});
}

/* Of what a dataset refers to it says what it can, and never less of itself. */
static void test_others_in_the_document(void **state)
{
    (void)state;
    static const char before[] =
        "{\"@graph\":[{\"@id\":\"https://x.example/"
        "1\",\"@type\":\"dcat:Dataset\",\"dct:publisher\":"
        "{\"@id\":\"urn:o\"},\"dct:isPartOf\":{\"@id\":\"urn:all\"},\"dcat:distribution\":{\"dcat:"
        "accessURL\":\"https://x.example/f\"}" OFFER(
            USE) ",\"dct:source\":{\"@id\":\"urn:x\"},"
                 "\"dct:issued\":\"2025\"},{\"@id\":\"urn:o\",\"foaf:name\":\"Office\"},{\"@id\":"
                 "\"urn:x\","
                 "\"foaf:name\":{\"@type\":\"strange\",\"@value\":[]}},{\"@id\":\"urn:all\",\"dcat:"
                 "keyword\":[0";
    struct fc_buf content = {0};
    fc_buf_append(&content, before, sizeof before - 1);
    for (int i = 0; i < FC_DSP_VALUES_MAX; i++) {
        char item[16];
        fc_buf_append(&content, item, (size_t)snprintf(item, sizeof item, ",%d", i + 1));
    }
    fc_buf_append(&content, "]}]}", 5);
    expect(
        (const char *)content.data, FC_DSP_DATASET,
        (const char *[]){"\"dct:publisher\":{\"@id\":\"urn:o\",\"http://xmlns.com/foaf/0.1/name\":"
                         "\"Office\"}",
                         "\"dct:isPartOf\":{\"@id\":\"urn:all\"}",
                         "\"dct:source\":{\"@id\":\"urn:x\"}", "\"dct:issued\":\"2025\"", NULL});
    fc_buf_finish(&content);
}

static void test_a_service_is_listed_once(void **state)
{
    (void)state;
    char id[16];
    struct fc_dsp_services services = {.count = 0};
    const struct fc_dsp_service second = {NULL, "urn:s", "https://b.example/"},
                                first = {&second, "urn:s", "https://a.example/"};
    for (int i = 0; i < 3; i++) {
        assert_ok(fc_dsp_services_add(&services, &first));
    }
    assert_int_equal(services.count, 2);
    for (int i = 0; i < FC_DSP_SERVICES_MAX + 5; i++) {
        snprintf(id, sizeof id, "urn:%d", i);
        assert_ok(fc_dsp_services_add(&services, &(struct fc_dsp_service){NULL, id, "urn:e"}));
    }
    assert_int_equal(services.count, FC_DSP_SERVICES_MAX);
    fc_dsp_services_finish(&services);
}

/* Words of a context that others publish, which the program holds. */
static void test_published_contexts(void **state)
{
    (void)state;
    static const char content[] =
        "{\"@context\":\"https://w3id.org/gaia-x/2511#\",\"@id\":\"https://x.example/1\",\"@type\":"
        "\"ServiceOffering\",\"keyword\":\"compute\",\"endpoint\":{\"endpointURL\":\"https://"
        "s.example/\"}" OFFER(USE) "}";
    expect(content, FC_DSP_DATASET,
           (const char *[]){"\"https://w3id.org/gaia-x/2511#keyword\":\"compute\"", NULL});
}

static void test_what_is_left_out(void **state)
{
    (void)state;
    expect(SERVICE(ENDPOINT), FC_DSP_NO_POLICY, NULL);
    expect(SERVICE(ENDPOINT ",\"gx:policy\":\"\""), FC_DSP_NO_POLICY, NULL);
    expect(SERVICE(OFFER(USE)), FC_DSP_NO_ENDPOINT, NULL);
    expect(SERVICE(",\"gx:endpoint\":\"no address\"" OFFER(USE)), FC_DSP_NO_ENDPOINT, NULL);
    expect("{\"id\":\"urn:p\",\"type\":\"gx:LegalPerson\"}", FC_DSP_OTHER, NULL);
    expect("nothing", FC_DSP_OTHER, NULL);
    static const char *const foreign[] = {
        SERVICE(ENDPOINT ",\"gx:policy\":\"default: allow\""),
        SERVICE(ENDPOINT OFFER("")),
        SERVICE(ENDPOINT ",\"odrl:hasPolicy\":{\"@id\":\"https://elsewhere.example/p\"}"),
        SERVICE(ENDPOINT ",\"odrl:hasPolicy\":{\"@type\":\"odrl:Agreement\"" USE "}"),
        SERVICE(ENDPOINT OFFER(USE ",\"odrl:target\":\"urn:another\"")),
        SERVICE(ENDPOINT OFFER(USE ",\"odrl:inheritFrom\":\"urn:p\"")),
        SERVICE(
            ENDPOINT OFFER(",\"permission\":[{\"action\":\"use\",\"target\":\"urn:another\"}]")),
        SERVICE(ENDPOINT OFFER(",\"permission\":[{\"action\":[\"use\",\"print\"]}]")),
        SERVICE(ENDPOINT OFFER(
            ",\"permission\":[{\"action\":{\"value\":\"print\",\"refinement\":[]}}]")),
        SERVICE(ENDPOINT CONSTRAINED(
            "{\"leftOperand\":\"count\",\"operator\":\"about\",\"rightOperand\":\"1\"}")),
        SERVICE(ENDPOINT CONSTRAINED("{\"leftOperand\":\"count\",\"operator\":\"eq\"}")),
        SERVICE(ENDPOINT CONSTRAINED(
            "{\"leftOperand\":\"count\",\"operator\":\"eq\",\"rightOperand\":null}")),
        SERVICE(ENDPOINT CONSTRAINED("{\"and\":[],\"or\":[]}")),
        SERVICE(
            ENDPOINT CONSTRAINED("{\"and\":{\"and\":{\"and\":{\"and\":{\"and\":{\"leftOperand\":"
                                 "\"a\",\"operator\":\"eq\",\"rightOperand\":\"b\"}}}}}}")),
    };
    for (size_t i = 0; i < sizeof foreign / sizeof foreign[0]; i++) {
        expect(foreign[i], FC_DSP_FOREIGN, NULL);
    }
}

/* The default is for those that publish none, never for those that publish another. */
static void test_the_default_policy(void **state)
{
    (void)state;
    char *text;
    const char *policy = "[{\"@id\":\"urn:default\",\"default\":1}]";
    assert_int_equal(dataset(SERVICE(ENDPOINT), policy, &text), FC_DSP_DATASET);
    assert_non_null(strstr(text, "\"default\":1"));
    free(text);
    assert_int_equal(dataset(SERVICE(ENDPOINT OFFER(USE)), policy, &text), FC_DSP_DATASET);
    assert_null(strstr(text, "\"default\":1"));
    free(text);
    assert_int_equal(dataset(SERVICE(ENDPOINT ",\"gx:policy\":\"rego\""), policy, &text),
                     FC_DSP_FOREIGN);
    free(text);
}

static void test_an_operators_policy(void **state)
{
    (void)state;
    struct fc_buf out = {0};
    struct fc_error fault;
    assert_ok(fc_dsp_policy_default(
        fc_span_str("{\"@type\":\"Offer\",\"permission\":{\"action\":\"use\"}}"), &out, &fault));
    assert_int_equal(out.data[0], '[');
    fc_buf_clear(&out);
    assert_int_equal(fc_dsp_policy_default(fc_span_str("{\"@type\":\"Offer\"}"), &out, &fault),
                     FC_E_FORMAT);
    assert_non_null(strstr(fault.text, "not a valid ODRL offer"));
    assert_int_equal(fc_dsp_policy_default(fc_span_str("{"), &out, &fault), FC_E_JSON);
    assert_int_equal(fc_dsp_policy_load("/nowhere/policy.json", &out, &fault), FC_E_MISSING);
    assert_non_null(strstr(fault.text, "/nowhere/policy.json"));
    assert_int_equal(out.len, 0);
    fc_buf_finish(&out);
}

/* -- queries ----------------------------------------------------------------------------------- */

static enum fc_err read_filter(const char *filter, struct fc_dsp_query *query)
{
    struct fc_json_value *value;
    struct fc_buf message = {0};
    struct fc_error fault;
    fc_buf_append(&message, "{\"filter\":", 10);
    fc_buf_append(&message, filter, strlen(filter));
    fc_buf_append(&message, "}", 1);
    assert_ok(fc_json_parse(fc_buf_span(&message), &value, NULL));
    fc_buf_finish(&message);
    enum fc_err err = fc_dsp_query_read(fc_json_get(value, "filter"), query, &fault);
    assert_true((err == FC_OK) == (fault.text[0] == 0));
    fc_json_free(value);
    return err;
}

static uint64_t cost_ns; /* of the last match */

static bool may_match(const struct fc_dsp_query *query, const char *content)
{
    return fc_dsp_query_may_match_bytes(query, fc_span_str(content), &(uint64_t){0});
}

static bool matches_in(const char *content, const char *left, const char *op, const char *right)
{
    struct fc_dsp_query query;
    struct fc_dsp_offer offer;
    struct fc_hash participant = {{1}};
    enum fc_dsp_outcome outcome;
    char filter[800];
    snprintf(filter, sizeof filter,
             "[{\"@type\":\"QuerySpec\",\"filterExpression\":[{\"@type\":\"Criterion\","
             "\"operandLeft\":\"%s\",\"operator\":\"%s\",\"operandRight\":%s}]}]",
             left, op, right);
    assert_ok(read_filter(filter, &query));
    assert_ok(fc_dsp_offer_read(fc_span_str("https://x.example/1"), &participant,
                                fc_span_str(content), &offer, &outcome));
    cost_ns = 0;
    bool found = fc_dsp_query_matches(&query, &offer, &cost_ns);
    assert_true(!found || may_match(&query, content));
    fc_dsp_offer_finish(&offer);
    fc_dsp_query_finish(&query);
    return found;
}

static bool matches(const char *left, const char *op, const char *right)
{
    return matches_in(
        SERVICE(",\"gx:keyword\":[\"compute\",\"edge\"],\"gx:providedBy\":{\"id\":\"did:web:p\"}"),
        left, op, right);
}

/* How connectors look for a partner's registry. */
static void test_a_published_type(void **state)
{
    (void)state;
    static const char registry[] =
        "{\"@context\":{\"@vocab\":\"https://w3id.org/edc/v0.0.1/ns/\",\"dcat\":\"http://"
        "www.w3.org/"
        "ns/dcat#\",\"dct\":\"http://purl.org/dc/terms/\",\"cx\":\"https://w3id.org/catenax/"
        "taxonomy#\"},\"@id\":\"urn:r\",\"@type\":\"dcat:Dataset\",\"contenttype\":\"text/csv\","
        "\"dct:type\":{\"@id\":\"cx:DigitalTwinRegistry\"}}";
    const char *type = "\"https://w3id.org/catenax/taxonomy#DigitalTwinRegistry\"";
    assert_true(matches_in(registry, "http://purl.org/dc/terms/type", "=", type));
    assert_true(matches_in(registry, "'http://purl.org/dc/terms/type'.'@id'", "=", type));
    assert_true(matches_in(registry, "dct:type", "=", "\"dataset\"")); /* its kind */
    assert_false(matches_in(registry, "dct:type", "=", "\"service\""));
    assert_false(matches_in(registry, "dct:type", "!=", type));
    assert_true(matches_in(registry, "contenttype", "=", "\"text/csv\""));
    assert_true(matches_in(registry, "contenttype", "=", "\"application/ld+json\""));
}

/* EDC's operandLeft: what is read, and what becomes of it. */
static void test_operands(void **state)
{
    (void)state;
    static const struct {
        const char *text;
        enum fc_dsp_field field;
        const char *way; /* NULL: it cannot be read */
    } cases[] = {
        {"id", FC_DSP_ID, ""},
        {"@id", FC_DSP_ID, ""},
        {"'https://w3id.org/edc/v0.0.1/ns/id'", FC_DSP_ID, ""},
        {"name", FC_DSP_NAME, ""},
        {"dct:title", FC_DSP_NAME, "http://purl.org/dc/terms/title"},
        {"dct:type", FC_DSP_TYPE, "http://purl.org/dc/terms/type"},
        {"'http://purl.org/dc/terms/type'.'@id'", FC_DSP_TYPE,
         "http://purl.org/dc/terms/type\n@id"},
        {"http://purl.org/dc/terms/type.'@id'", FC_DSP_TYPE, "http://purl.org/dc/terms/type\n@id"},
        {"properties.'http://purl.org/dc/terms/type'.'@id'", FC_DSP_TYPE,
         "http://purl.org/dc/terms/type\n@id"},
        {"'http://purl.org/dc/terms/subject'.'@id'", FC_DSP_NO_FIELD,
         "http://purl.org/dc/terms/subject\n@id"},
        {"https://w3id.org/catenax/ontology/common#version", FC_DSP_NO_FIELD,
         "https://w3id.org/catenax/ontology/common#version"},
        {"edc:colour", FC_DSP_NO_FIELD, "https://w3id.org/edc/v0.0.1/ns/colour"},
        {"'dct:temporal'.'dcat:startDate'", FC_DSP_NO_FIELD,
         "http://purl.org/dc/terms/temporal\nhttp://www.w3.org/ns/dcat#startDate"},
        {"dct:title.'@id'", FC_DSP_NO_FIELD, "http://purl.org/dc/terms/title\n@id"},
        {"@type", FC_DSP_NO_FIELD, "@type"},
        {"urn:id", FC_DSP_NO_FIELD, "urn:id"},
        {"", FC_DSP_NO_FIELD, NULL},
        {"colour", FC_DSP_NO_FIELD, NULL},
        {"cx:version", FC_DSP_NO_FIELD, NULL},
        {"'dct:type", FC_DSP_NO_FIELD, NULL},
        {"''", FC_DSP_NO_FIELD, NULL},
        {"'dct:type'.", FC_DSP_NO_FIELD, NULL},
        {"'@id'.'dct:type'", FC_DSP_NO_FIELD, NULL},
        {"'dct:a'.'dct:b'.'dct:c'.'dct:d'.'dct:e'", FC_DSP_NO_FIELD, NULL},
        {"'dct:temporal'.'startDate'", FC_DSP_NO_FIELD, NULL},
        {"privateProperties.'dct:type'", FC_DSP_NO_FIELD, NULL},
        {"http://x.example/a b", FC_DSP_NO_FIELD, NULL},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct fc_buf way = {0};
        enum fc_dsp_field field;
        const char *fault = fc_dsp_operand_read(cases[i].text, &field, &way);
        bool same = cases[i].way ? !fault && field == cases[i].field &&
                                       fc_span_eq(fc_buf_span(&way), fc_span_str(cases[i].way))
                                 : fault != NULL;
        if (!same) {
            fail_msg("%s: %d %.*s %s", cases[i].text, field, (int)way.len, (char *)way.data,
                     fault ? fault : "");
        }
        fc_buf_finish(&way);
    }
}

/* Whatever a document says can be asked for, also where nothing is known of it here. */
static void test_any_property(void **state)
{
    (void)state;
    static const char twin[] =
        "{\"@context\":{\"dcat\":\"http://www.w3.org/ns/dcat#\",\"dct\":\"http://purl.org/dc/terms/"
        "\","
        "\"cx\":\"https://w3id.org/catenax/ontology/common#\"},\"@id\":\"urn:t\",\"@type\":"
        "\"dcat:Dataset\",\"dct:title\":[{\"@value\":\"Twin\",\"@language\":\"en\"},{\"@value\":"
        "\"Zwilling\",\"@language\":\"de\"}],\"dct:subject\":{\"@id\":\"cx:Part\"},\"cx:version\":"
        "\"3.0\",\"cx:level\":3.0,\"cx:open\":true,\"dct:temporal\":{\"dcat:startDate\":\"2020\"},"
        "\"cx:steps\":{\"@list\":[\"a\",\"b\"]}}";
    const char *version = "https://w3id.org/catenax/ontology/common#version";
    const char *level = "https://w3id.org/catenax/ontology/common#level";
    assert_true(matches_in(twin, version, "=", "\"3.0\""));
    assert_false(matches_in(twin, version, "=", "\"3\""));
    assert_false(matches_in(twin, version, "!=", "\"3.0\""));
    assert_true(matches_in(twin, version, "in", "\"3.0\""));
    assert_true(matches_in(twin, version, "like", "\"3.%\""));
    assert_true(matches_in(twin, level, "=", "3"));
    assert_true(matches_in(twin, level, "<", "10"));
    assert_true(matches_in(twin, "https://w3id.org/catenax/ontology/common#open", "=", "true"));
    assert_true(
        matches_in(twin, "https://w3id.org/catenax/ontology/common#steps", "contains", "\"b\""));
    assert_true(matches_in(twin, "'http://purl.org/dc/terms/subject'.'@id'", "=",
                           "\"https://w3id.org/catenax/ontology/common#Part\""));
    assert_true(matches_in(twin, "'dct:temporal'.'dcat:startDate'", ">=", "\"2020\""));
    assert_false(matches_in(twin, "'dct:temporal'.'dcat:startDate'", ">", "\"2020\""));
    assert_true(matches_in(twin, "dct:title", "=", "\"Zwilling\""));
    assert_true(matches_in(twin, "@type", "=", "\"http://www.w3.org/ns/dcat#Dataset\""));
    assert_false(matches_in(twin, "urn:unsaid", "=", "\"3.0\""));
}

static void test_operators(void **state)
{
    (void)state;
    assert_true(matches("https://w3id.org/edc/v0.0.1/ns/id", "=", "\"https://x.example/1\""));
    assert_true(matches("'https://w3id.org/edc/v0.0.1/ns/id'", "=", "\"https://x.example/1\""));
    assert_false(matches("id", "=", "\"https://x.example/2\""));
    assert_true(matches("@id", "!=", "\"https://x.example/2\""));
    assert_true(matches("dct:title", "=", "\"One\""));
    assert_true(matches("name", "in", "[\"Two\",\"One\"]"));
    assert_false(matches("name", "not in", "[\"Two\",\"One\"]"));
    assert_false(matches("name", "in", "[]"));
    assert_true(matches("name", "in", "\"One\"")); /* as JSON-LD writes a list of one */
    assert_true(matches("name", "in", "[{\"@list\":[\"Two\",{\"@value\":\"One\"}]}]"));
    assert_true(matches("name", "like", "\"O%e\""));
    assert_true(matches("name", "like", "\"_n_\""));
    assert_false(matches("name", "like", "\"o%\""));
    assert_true(matches("name", "ilike", "\"o%\""));
    assert_false(matches("name", "like", "\"On\""));
    assert_true(matches("dcat:keyword", "contains", "\"edge\""));
    assert_true(matches("keyword", "=", "\"compute\""));
    assert_false(matches("keyword", "contains", "\"ed\""));
    assert_true(matches("name", "<", "\"P\""));
    assert_false(matches("name", ">", "\"P\""));
    assert_true(matches("name", "<=", "\"One\""));
    assert_true(matches("name", ">=", "\"One\""));
    assert_true(matches("provider", "=", "\"did:web:p\""));
    assert_true(matches("kind", "=", "\"service\""));
    assert_false(matches("country", "=", "\"DE\"")); /* it says none */
    assert_true(matches("country", "!=", "\"DE\""));
}

/* A pattern spares reading documents that lack its words, unless they could be hidden. */
static void test_patterns_skip_documents(void **state)
{
    struct fc_dsp_query query;
    (void)state;
    assert_ok(read_filter("{\"filterExpression\":[{\"operandLeft\":\"name\",\"operator\":\"ilike\","
                          "\"operandRight\":\"%river_ 2%\"}]}",
                          &query));
    assert_true(may_match(&query, "{\"name\":\"RIVERS 20\"}"));
    assert_false(may_match(&query, "{\"name\":\"Rivers 3\"}"));
    assert_true(may_match(&query, "{\"name\":\"<b>R</b>ivers 2\"}"));
    assert_true(may_match(&query, "{\"name\":\"\\u0052ivers 2\"}"));
    fc_dsp_query_finish(&query);
}

static bool is_like(const char *title, const char *op, const char *pattern)
{
    char content[800], right[300];
    snprintf(content, sizeof content,
             "{\"@id\":\"urn:a\",\"@type\":\"dcat:Dataset\",\"dct:title\":\"%s\"}", title);
    snprintf(right, sizeof right, "\"%s\"", pattern);
    return matches_in(content, "name", op, right);
}

static void test_ilike_folds_unicode(void **state)
{
    static const struct {
        const char *title, *pattern;
        bool like, ilike;
    } rows[] = {
        {"Österreich", "öSTERREICH", false, true},
        {"Österreich", "%oster%", false, true},
        {"Straße", "STRASSE", false, true},
        {"STRASSE", "%straße", false, true},
        {"Straße", "Stra_e", true, true},
        {"Straße", "Stra__e", false, false},
        {"Οδός", "ΟΔΟΣ", false, true},
        {"İzmir", "izmir", false, true},
        {"Москва 1", "%МОСКВА _", false, true},
        {"Москва", "%МОСКВЕ%", false, false},
        {"5 \u212A", "% k", false, true},
        {"ab", "a\uFF05", false, false},
        {"서울시", "_울_", true, true},
        {"a b", "ab", false, false},
    };
    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++)
        if (is_like(rows[i].title, "like", rows[i].pattern) != rows[i].like ||
            is_like(rows[i].title, "ilike", rows[i].pattern) != rows[i].ilike)
            fail_msg("%s, %s", rows[i].title, rows[i].pattern);
}

/* Patterns are made from their text, and are long enough for several words of state. */
static void test_patterns_agree_with_fnmatch(void **state)
{
    unsigned seed = 1, matched = 0;
    (void)state;
    for (int round = 0; round < 2000; round++) {
        char text[257] = "", pattern[257] = "", glob[257] = "";
        size_t len = 1 + (size_t)rand_r(&seed) % 256, at = 0;
        for (size_t i = 0; i < len; i++) {
            const int kind = rand_r(&seed) % (round % 2 ? 300 : 20);
            text[i] = "ab"[rand_r(&seed) % 2];
            pattern[at] = kind < 5 ? "%%__a"[kind] : text[i];
            glob[at] = kind < 5 ? "**??a"[kind] : text[i];
            at += kind != 5;
        }
        const bool expected = fnmatch(glob, text, 0) == 0;
        if (is_like(text, "like", pattern) != expected)
            fail_msg("%s, %s", text, pattern);
        matched += expected;
    }
    assert_in_range(matched, 200, 1800);
}

/* A long text that many links lead to is compared once, and a pattern costs at most five steps a
 * byte. */
static void test_the_cost_of_a_match(void **state)
{
    enum { BYTES = 100000 };
    char pattern[260] = "\"%";
    struct fc_buf content = {0};
    (void)state;
    memcpy((char *)memset(pattern + 2, '_', 250) + 250, "#%\"", 4);
    fc_buf_format(&content,
                  "{\"@id\":\"urn:a\",\"@type\":\"dcat:Dataset\",\"urn:to\":[{\"@id\":\"urn:b\","
                  "\"urn:text\":\"%0*d\"}",
                  BYTES, 0);
    for (int i = 0; i < 100; i++)
        fc_buf_format(&content, ",{\"@id\":\"urn:b\"}");
    fc_buf_append(&content, "]}", 3);
    assert_false(matches_in((const char *)content.data, "'urn:to'.'urn:text'", "like", pattern));
    assert_in_range(cost_ns, 5 * BYTES, 12 * BYTES);
    fc_buf_finish(&content);
}

static void test_expanded_json_ld(void **state)
{
    (void)state;
    struct fc_dsp_query query;
    assert_ok(read_filter("{\"@type\":[\"https://w3id.org/edc/v0.0.1/ns/QuerySpec\"],"
                          "\"https://w3id.org/edc/v0.0.1/ns/offset\":[{\"@value\":5}],"
                          "\"https://w3id.org/edc/v0.0.1/ns/filterExpression\":[{"
                          "\"https://w3id.org/edc/v0.0.1/ns/operandLeft\":[{\"@value\":\"id\"}],"
                          "\"https://w3id.org/edc/v0.0.1/ns/operator\":[{\"@value\":\"=\"}],"
                          "\"https://w3id.org/edc/v0.0.1/ns/operandRight\":[{\"@value\":\"x\"}]}]}",
                          &query));
    assert_int_equal(query.offset, 5);
    assert_int_equal(query.count, 1);
    assert_string_equal(query.criteria[0].rights[0], "x");
    fc_dsp_query_finish(&query);
}

static void test_refusals(void **state)
{
    (void)state;
    static const char *const bad[] = {
        "\"x\"",
        "5",
        "[5]",
        "[[]]",
        "[{},{}]",
        "{\"colour\":1}",
        "{\"@type\":\"Other\"}",
        "{\"limit\":0}",
        "{\"limit\":-1}",
        "{\"limit\":1.5}",
        "{\"limit\":\"5\"}",
        "{\"offset\":-1}",
        "{\"offset\":100000001}",
        "{\"sortOrder\":\"UP\"}",
        "{\"sortField\":\"\"}",
        "{\"sortField\":5}",
        "{\"filterExpression\":[5]}",
        "{\"filterExpression\":[{}]}",
        "{\"filterExpression\":[{\"operandLeft\":\"id\",\"operator\":\"=\"}]}",
        "{\"filterExpression\":[{\"operandLeft\":\"colour\",\"operator\":\"=\",\"operandRight\":"
        "\"x\"}]}",
        "{\"filterExpression\":[{\"operandLeft\":\"id\",\"operator\":\"~\",\"operandRight\":\"x\"}]"
        "}",
        "{\"filterExpression\":[{\"operandLeft\":\"id\",\"operator\":\"=\",\"operandRight\":[\"x\","
        "\"y\"]}]}",
        "{\"filterExpression\":[{\"operandLeft\":\"id\",\"operator\":\"=\",\"operandRight\":\"x\","
        "\"more\":1}]}",
    };
    struct fc_dsp_query query;
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++) {
        if (read_filter(bad[i], &query) != FC_E_FORMAT) {
            print_error("taken: %s\n", bad[i]);
            fail();
        }
        fc_dsp_query_finish(&query);
    }
    static const char *const good[] = {"[]",
                                       "null",
                                       "{}",
                                       "[{}]",
                                       "{\"limit\":1}",
                                       "{\"offset\":100000000}",
                                       "{\"sortOrder\":\"ASC\"}",
                                       "{\"filterExpression\":[]}",
                                       "{\"sortField\":null}",
                                       "{\"sortField\":\"http://purl.org/dc/terms/type\"}"};
    for (size_t i = 0; i < sizeof good / sizeof good[0]; i++) {
        assert_ok(read_filter(good[i], &query));
        fc_dsp_query_finish(&query);
    }
}

/* -- bounds, each at its edge ------------------------------------------------------------------ */

static void repeat(struct fc_buf *out, const char *part, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        fc_buf_append(out, i ? "," : "", i ? 1 : 0);
        fc_buf_append(out, part, strlen(part));
    }
}

static enum fc_err with(const char *before, const char *part, size_t count, const char *after)
{
    struct fc_buf text = {0};
    struct fc_dsp_query query;
    fc_buf_append(&text, before, strlen(before));
    repeat(&text, part, count);
    fc_buf_append(&text, after, strlen(after) + 1);
    enum fc_err err = read_filter((const char *)text.data, &query);
    fc_dsp_query_finish(&query);
    fc_buf_finish(&text);
    return err;
}

static void test_bounds_of_queries(void **state)
{
    (void)state;
    const char *criterion = "{\"operandLeft\":\"id\",\"operator\":\"=\",\"operandRight\":\"x\"}";
    const char *list = "{\"filterExpression\":[{\"operandLeft\":\"id\",\"operator\":\"in\","
                       "\"operandRight\":[";
    assert_ok(with("{\"filterExpression\":[", criterion, FC_DSP_CRITERIA_MAX, "]}"));
    assert_int_equal(with("{\"filterExpression\":[", criterion, FC_DSP_CRITERIA_MAX + 1, "]}"),
                     FC_E_FORMAT);
    assert_ok(with(list, "\"x\"", FC_DSP_RIGHT_MAX, "]}]}"));
    assert_int_equal(with(list, "\"x\"", FC_DSP_RIGHT_MAX + 1, "]}]}"), FC_E_FORMAT);
    char pattern[FC_DSP_PATTERN_BYTES_MAX + 2] = "";
    const char *like = "{\"filterExpression\":[{\"operandLeft\":\"id\",\"operator\":\"like\","
                       "\"operandRight\":\"";
    memset(pattern, '%', FC_DSP_PATTERN_BYTES_MAX);
    assert_ok(with(like, pattern, 1, "\"}]}"));
    pattern[FC_DSP_PATTERN_BYTES_MAX] = '%';
    assert_int_equal(with(like, pattern, 1, "\"}]}"), FC_E_FORMAT);
    char *long_text = malloc(FC_DSP_FILTER_BYTES_MAX + 16);
    const char *frame = "{\"filterExpression\":[{\"operandLeft\":\"id\",\"operator\":\"=\","
                        "\"operandRight\":\"";
    size_t rest = FC_DSP_FILTER_BYTES_MAX - strlen(frame) - strlen("\"}]}");
    memset(long_text, 'x', rest + 1);
    long_text[rest] = 0;
    assert_ok(with(frame, long_text, 1, "\"}]}"));
    long_text[rest] = 'x';
    long_text[rest + 1] = 0;
    assert_int_equal(with(frame, long_text, 1, "\"}]}"), FC_E_FORMAT);
    free(long_text);
}

/* -- places ------------------------------------------------------------------------------------ */

static void test_tokens(void **state)
{
    (void)state;
    struct fc_dsp_token token = {.offset = 7,
                                 .skip = 3,
                                 .limit = 50,
                                 .place = {true, {{1}}, {{2}}},
                                 .filter = fc_span_str("{}")};
    struct fc_dsp_token read;
    struct fc_buf text = {0}, hold = {0};
    fc_dsp_token_write(&token, &text);
    assert_ok(fc_dsp_token_read(fc_buf_span(&text), &hold, &read));
    assert_true(read.offset == 7 && read.skip == 3 && read.limit == 50 && read.place.placed);
    assert_true(fc_hash_eq(&read.place.participant, &token.place.participant));
    assert_true(fc_span_eq(read.filter, token.filter));
    for (size_t len = 0; len < text.len; len++) {
        assert_int_not_equal(fc_dsp_token_read(fc_span(text.data, len), &hold, &read), FC_OK);
    }
    token.limit = 0;
    fc_buf_clear(&text);
    fc_dsp_token_write(&token, &text);
    assert_int_not_equal(fc_dsp_token_read(fc_buf_span(&text), &hold, &read), FC_OK);
    fc_buf_finish(&text);
    fc_buf_finish(&hold);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_a_dataset),
        cmocka_unit_test(test_services),
        cmocka_unit_test(test_files_are_no_services),
        cmocka_unit_test(test_others_in_the_document),
        cmocka_unit_test(test_a_service_is_listed_once),
        cmocka_unit_test(test_published_contexts),
        cmocka_unit_test(test_what_is_left_out),
        cmocka_unit_test(test_the_default_policy),
        cmocka_unit_test(test_an_operators_policy),
        cmocka_unit_test(test_operands),
        cmocka_unit_test(test_any_property),
        cmocka_unit_test(test_operators),
        cmocka_unit_test(test_a_published_type),
        cmocka_unit_test(test_patterns_skip_documents),
        cmocka_unit_test(test_ilike_folds_unicode),
        cmocka_unit_test(test_patterns_agree_with_fnmatch),
        cmocka_unit_test(test_the_cost_of_a_match),
        cmocka_unit_test(test_expanded_json_ld),
        cmocka_unit_test(test_refusals),
        cmocka_unit_test(test_bounds_of_queries),
        cmocka_unit_test(test_tokens),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
