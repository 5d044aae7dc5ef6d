#include <dirent.h>
#include <ftw.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include <cmocka.h>

#include "store/model/description/document.h"
#include "store/model/document/country.h"
#include "store/model/document/text.h"
#include "store/util/json/base64.h"
#include "store/util/text/iso639.h"
#include "tests/support/data.h"

static struct fc_span load(const char *path)
{
    FILE *file = fopen(path, "rb");
    uint8_t *data = malloc(FC_CONTENT_BYTES_MAX + 1);
    assert_non_null(data);
    if (!file)
        fail_msg("%s cannot be read", path);
    size_t len = fread(data, 1, FC_CONTENT_BYTES_MAX + 1, file);
    fclose(file);
    return fc_span(data, len);
}

static void unload(struct fc_span span)
{
    free((void *)(uintptr_t)span.data);
}

static enum fc_err read_text(const char *text, struct fc_document *out, struct fc_error *fault)
{
    return fc_document_read(fc_span_str(text), out, fault);
}

/* What a text field must be: NULL says nothing, a trailing * allows for more. */
static void check_field(const char *where, const char *name, const char *is, const char *wanted)
{
    size_t len = wanted ? strlen(wanted) : 0;
    bool right = wanted ? is != NULL && (wanted[len - 1] == '*' ? strncmp(is, wanted, len - 1) == 0
                                                                : strcmp(is, wanted) == 0)
                        : is == NULL;
    if (!right)
        fail_msg("%s: %s is %s, not %s", where, name, is ? is : "absent",
                 wanted ? wanted : "absent");
}

struct sample {
    const char *path, *key, *media_type, *kind, *format, *proof;
    const char *name, *provider, *provider_name, *country, *issuer, *terms, *endpoint, *license;
    const char *valid_from, *valid_until;
    uint32_t subjects;
};

static void check_sample(const char *where, const struct fc_document *document,
                         const struct sample *sample)
{
    check_field(where, "key", document->key, sample->key);
    check_field(where, "media type", document->media_type, sample->media_type);
    check_field(where, "kind", document->kind, sample->kind);
    check_field(where, "format", document->format, sample->format);
    check_field(where, "proof", document->proof, sample->proof);
    check_field(where, "name", document->name, sample->name);
    check_field(where, "provider", document->provider, sample->provider);
    check_field(where, "provider name", document->provider_name, sample->provider_name);
    check_field(where, "country", document->country, sample->country);
    check_field(where, "issuer", document->issuer, sample->issuer);
    check_field(where, "terms", document->terms, sample->terms);
    check_field(where, "endpoint", document->endpoint, sample->endpoint);
    check_field(where, "license", document->license, sample->license);
    check_field(where, "valid from", document->valid_from, sample->valid_from);
    check_field(where, "valid until", document->valid_until, sample->valid_until);
    if (document->subject_count != sample->subjects)
        fail_msg("%s: %u subjects, not %u", where, document->subject_count, sample->subjects);
}

#define IOTA_A "did:iota:testnet:0x1a7bded4d22dc54722435d624e4323e10fcbc570cd57462eabbf3a5ab2ced24f"
#define IOTA_B "did:iota:testnet:0xb0d60698c3ad801241881650176245556f90ca0c9ed7584ca250f312e9ec95c8"
#define IOTA_C "did:iota:testnet:0x858478793a53bae2136466dc8097466337e4189a19943f928fb27d39a5d5badd"
#define TWIN   "https://twinfoundation.github.io/federated-catalogue/public-web/test-credentials/"
#define WIZARD "https://wizard.lab.gaia-x.eu/"
#define AISBL  "Gaia-X European Association for Data and Cloud AISBL"

static const struct sample samples[] = {
    {.path = "gaia-x/loire/acme-legal-entity.json",
     .key = TWIN "acme-legal-entity.json",
     .media_type = "application/json",
     .kind = "participant",
     .format = "loire",
     .proof = "jwt",
     .name = "ACME, Inc.",
     .country = "KE",
     .issuer = IOTA_B,
     .valid_from = "2025-03-11T14:45:41Z",
     .valid_until = "2027-06-22T22:45:41Z",
     .subjects = 1},
    {.path = "gaia-x/loire/company-with-label.vp.jwt",
     .key = "https://did.dumss.me/legalPerson",
     .media_type = "application/vp+jwt",
     .kind = "participant",
     .format = "loire",
     .proof = "jwt",
     .name = "Posedio GmbH",
     .country = "AT",
     .issuer = "did:web:did.dumss.me",
     .valid_from = "2026-05-07T15:06:30.242+02:00",
     .subjects = 4}, /* of five credentials, one has a subject without an id */
    {.path = "gaia-x/loire/data-space-connector.json",
     .key = TWIN "data-space-connector-1.json",
     .media_type = "application/json",
     .kind = "data service",
     .format = "loire",
     .proof = "jwt",
     .provider = IOTA_A,
     .issuer = IOTA_A,
     .endpoint = "https://my-twin-node.example.org:9000/twin-ds-connector",
     .valid_from = "2025-03-24T15:43:20Z",
     .valid_until = "2027-07-05T23:43:20Z",
     .subjects = 1},
    {.path = "gaia-x/loire/invoice-service-offering.json",
     .key = TWIN "service-offering-1.json",
     .media_type = "application/json",
     .kind = "service",
     .format = "loire",
     .proof = "jwt",
     .name = "Service 1",
     .provider = IOTA_A,
     .issuer = IOTA_A,
     .endpoint = "https://endpoint.example.org/api",
     .valid_from = "2025-03-24T15:39:39Z",
     .valid_until = "2027-07-05T23:39:39Z",
     .subjects = 1},
    {.path = "gaia-x/loire/service-offering-compliance-credential.json",
     .key = "https://example.org/iota/onboarding/credentials/1742830835",
     .media_type = "application/json",
     .name = "Compliance credential",
     .kind = "compliance",
     .format = "loire",
     .proof = "jwt",
     .issuer = IOTA_C,
     .valid_from = "2025-03-24T15:40:35Z",
     .valid_until = "2027-07-05T23:40:35Z",
     .subjects = 1},
    {.path = "gaia-x/loire/digital-service-offering.jsonld",
     .key = "https://www.example.org/DigitalService1",
     .media_type = "application/vp+ld+json",
     .kind = "service",
     .format = "loire",
     .proof = "none",
     .provider = "did:web:example.com",
     .issuer = "did:web:example.com",
     .terms = "https://example.com/tac",
     .valid_from = "2024-01-01T00:00:00Z",
     .subjects = 1},
    {.path = "gaia-x/loire/legal-person-missing-required.jsonld",
     .key = "https://example.com/vc/loire-lp-invalid-1",
     .media_type = "application/vp+ld+json",
     .kind = "participant",
     .format = "loire",
     .proof = "none",
     .name = "Missing Registration Corp",
     .issuer = "did:web:issuer.example.com",
     .valid_from = "2026-01-01T00:00:00Z",
     .subjects = 1},
    {.path = "gaia-x/loire/legal-person-valid.jsonld",
     .key = "https://example.com/vc/loire-lp-valid-1",
     .media_type = "application/vp+ld+json",
     .kind = "participant",
     .format = "loire",
     .proof = "none",
     .name = "Example Corp GmbH",
     .issuer = "did:web:issuer.example.com",
     .valid_from = "2026-01-01T00:00:00Z",
     .subjects = 1},
    {.path = "gaia-x/loire/service-offering.jsonld",
     .key = "https://www.example.org/SoftwareOffering.json",
     .media_type = "application/vp+ld+json",
     .kind = "service",
     .format = "loire",
     .proof = "none",
     .provider = "http://gaiax.de",
     .country = "DE",
     .issuer = "http://gaiax.de",
     .terms = "https://www.example.org/tac",
     .valid_from = "2022-10-19T18:48:09Z",
     .subjects = 1},
    {.path = "gaia-x/did/did-iota.json",
     .key = IOTA_A,
     .media_type = "application/did+json",
     .kind = "did",
     .format = "did",
     .proof = "none",
     .subjects = 1},
    {.path = "gaia-x/did/did-web-x5u.json",
     .key = "did:web:did-server",
     .media_type = "application/did+ld+json",
     .kind = "did",
     .format = "did",
     .proof = "none",
     .subjects = 1},
    {.path = "gaia-x/tagus/ovh-did.json",
     .key = "did:web:compliance.gaia-x.eu",
     .media_type = "application/did+ld+json",
     .kind = "did",
     .format = "did",
     .proof = "none",
     .subjects = 1},
    {.path = "gaia-x/tagus/ovh-participantOVH.json",
     .key = "https://compliance.gaia-x.eu/.well-known/participantOVH.json",
     .media_type = "application/json",
     .kind = "participant",
     .format = "tagus",
     .proof = "jws-2020",
     .name = "OVH",
     .country = "FR",
     .issuer = "did:web:delta-dao.com",
     .valid_from = "2022-09-23T23:23:23.235Z",
     .subjects = 1},
    {.path = "gaia-x/tagus/ovh-serviceManagedK8sOVH.json",
     .key = "https://compliance.gaia-x.eu/.well-known/serviceManagedK8sOVH.json",
     .media_type = "application/json",
     .kind = "service",
     .format = "tagus",
     .proof = "jws-2020",
     .name = "Managed OVH Cloud K8s Cluster",
     .provider = "https://compliance.gaia-x.eu/.well-known/participantOVH.json",
     .issuer = "did:web:delta-dao.com",
     .terms = "https://www.ovhcloud.com/fr/terms-and-conditions/",
     .valid_from = "2022-09-26T23:23:23.235Z",
     .subjects = 1},
    {.path = "gaia-x/tagus/participant-vp.json",
     .key = WIZARD "api/credentials/2d37wb*",
     .media_type = "application/vp+ld+json",
     .kind = "participant",
     .format = "tagus",
     .proof = "jws-2020",
     .name = AISBL,
     .country = "BE",
     .issuer = "did:web:wizard.lab.gaia-x.eu:api:credentials:*",
     .valid_from = "2023-07-12T08:58:07.859Z",
     .subjects = 3},
    {.path = "gaia-x/tagus/participant-vp-faulty-missing-proof.json",
     .key = "did:web:raw.githubusercontent.com:egavard:payload-sign:master",
     .media_type = "application/vp+ld+json",
     .kind = "participant",
     .format = "tagus",
     .proof = "none",
     .name = AISBL,
     .country = "BE",
     .issuer = "did:web:raw.githubusercontent.com:egavard:payload-sign:master",
     .valid_from = "2023-03-21T12:00:00.148Z",
     .subjects = 2},
    {.path = "gaia-x/tagus/service-offering-vp.json",
     .key = WIZARD "api/credentials/2d37wb*",
     .media_type = "application/vp+ld+json",
     .kind = "service",
     .format = "tagus",
     .proof = "jws-2020",
     .provider = WIZARD "api/credentials/2d37wb*",
     .provider_name = AISBL,
     .country = "BE",
     .issuer = "did:web:wizard.lab.gaia-x.eu:api:credentials:*",
     .terms = "*",
     .valid_from = "2023-07-12T09:37:01.595Z",
     .subjects = 4},
    {.path = "gaia-x/tagus/service-offering-and-ressources-vp.json",
     .key = WIZARD "development/api/credentials/2d37wb*",
     .media_type = "application/vp+ld+json",
     .kind = "service",
     .format = "tagus",
     .proof = "jws-2020",
     .provider = "did:web:wizard.lab.gaia-x.eu:development:api:credentials:*",
     .provider_name = "Gaia-X AISBL",
     .country = "BE",
     .issuer = "did:web:wizard.lab.gaia-x.eu:development:api:credentials:*",
     .terms = "https://lab.gaia-x.eu/soterms.json",
     .license = "EPL-2.0, https://www.ovh.com/*", /* those of all its resources */
     .valid_from = "2023-10-02T08:41:30.703Z",
     .subjects = 10},
    {.path = "gaia-x/tagus/service-input.json",
     .key = "https://www.msg.group/serviceoffering",
     .media_type = "application/json",
     .kind = "service",
     .format = "tagus",
     .proof = "jws-2020",
     .provider = "https://participant.gxfs.gx4fm.org/.well-known/legalParticipant.json",
     .provider_name = "msg systems AG",
     .country = "DE",
     .terms = "https://www.msg.group/sotermsandconditions",
     .subjects = 9},
    {.path = "dsp-2025-1/example/catalog.json",
     .key = "urn:uuid:3afeadd8-ed2d-569e-d634-8394a8836d57",
     .media_type = "application/ld+json",
     .kind = "dataset",
     .format = "dcat",
     .proof = "none",
     .provider = "urn:example:DataProviderA",
     .endpoint = "https://provider-a.com/connector",
     .subjects = 3},
    {.path = "dsp-2025-1/example/dataset.json",
     .key = "urn:uuid:3afeadd8-ed2d-569e-d634-8394a8836d57",
     .media_type = "application/ld+json",
     .kind = "dataset",
     .format = "dcat",
     .proof = "none",
     .endpoint = "https://provider-a.com/connector",
     .subjects = 1},
    {.path = "dcat-ap-3.0.1/example/bee-population.jsonld",
     .key = "example-ds:BeePopulation",
     .media_type = "application/ld+json",
     .kind = "dataset",
     .format = "dcat",
     .proof = "none",
     .name = "Bee population",
     .provider = "example-ag:GreekEnvironmentAgency",
     .subjects = 1},
    {.path = "dcat-ap-3.0.1/example/ms-catalogue.jsonld",
     .key = "https://data.exampleMS.gov/id/dataset/HVD-reporting-2023",
     .media_type = "application/ld+json",
     .kind = "dataset",
     .format = "dcat",
     .proof = "none",
     .name = "MS HVD Reporting 2023",
     .endpoint = "https://orgea.exampleMS.gov/api/v2/",
     .subjects = 3},
};
enum { SAMPLES = sizeof samples / sizeof samples[0] };

static void documents_of_others_say_what_they_are(void **state)
{
    char path[512];
    (void)state;
    for (size_t i = 0; i < SAMPLES; i++) {
        struct fc_document document;
        struct fc_error fault;
        snprintf(path, sizeof path, "%s", data_path("%s", samples[i].path));
        struct fc_span bytes = load(path);
        if (fc_document_read(bytes, &document, &fault) != FC_OK)
            fail_msg("%s: %s", samples[i].path, fault.text);
        check_sample(samples[i].path, &document, &samples[i]);
        for (size_t k = 0; k < i; k++) /* the two examples of one dataset share its key */
            if (strcmp(samples[i].key, samples[k].key) == 0 && !strchr(samples[i].key, '*'))
                assert_non_null(strstr(samples[i].path, "dsp-2025-1/example/dataset.json"));
        fc_document_finish(&document);
        unload(bytes);
    }
}

/* None of the credentials there may be forgotten above. */
static void no_document_of_others_is_left_out(void **state)
{
    static const char *const folders[] = {"gaia-x/loire", "gaia-x/tagus", "gaia-x/did"};
    (void)state;
    for (size_t f = 0; f < 3; f++) {
        char path[512];
        snprintf(path, sizeof path, "%s", data_path("%s", folders[f]));
        DIR *dir = opendir(path);
        assert_non_null(dir);
        for (struct dirent *entry; (entry = readdir(dir));) {
            bool found = entry->d_name[0] == '.';
            snprintf(path, sizeof path, "%s/%s", folders[f], entry->d_name);
            for (size_t i = 0; !found && i < SAMPLES; i++)
                found = strcmp(samples[i].path, path) == 0;
            if (!found)
                fail_msg("%s is not tested", path);
        }
        closedir(dir);
    }
}

struct shelf {
    char *keys[512];
    size_t count, participants, offers;
};

static int check_own(const char *path, const struct stat *info, int type, struct FTW *where,
                     struct shelf *shelf)
{
    struct fc_document document;
    struct fc_error fault;
    (void)info;
    (void)where;
    if (type != FTW_F || (!strstr(path, ".json") && !strstr(path, ".jwt")))
        return 0;
    struct fc_span bytes = load(path);
    if (fc_document_read(bytes, &document, &fault) != FC_OK)
        fail_msg("%s: %s", path, fault.text);
    unload(bytes);
    for (size_t i = 0; i < shelf->count; i++)
        if (strcmp(shelf->keys[i], document.key) == 0)
            fail_msg("%s: the key %s is taken", path, document.key);
    assert_true(shelf->count < 512);
    shelf->keys[shelf->count++] = strdup(document.key);
    bool participant = strcmp(document.kind, "participant") == 0;
    bool did = strcmp(document.kind, "did") == 0;
    if (!did && !document.name)
        fail_msg("%s has no name", path);
    if (participant && (!document.country || strlen(document.country) != 2))
        fail_msg("%s has no country", path);
    if (!participant && !did &&
        (!document.provider || !document.description || !document.language ||
         strlen(document.language) != 2 || document.keyword_count == 0 || !document.theme_count))
        fail_msg("%s says too little of itself", path);
    shelf->participants += participant;
    shelf->offers += !participant && !did;
    fc_document_finish(&document);
    return 0;
}

static struct shelf *current; /* nftw hands nothing on */

static int check_own_file(const char *path, const struct stat *info, int type, struct FTW *where)
{
    return check_own(path, info, type, where, current);
}

static void documents_of_our_own_say_enough(void **state)
{
    struct shelf shelf = {0};
    (void)state;
    current = &shelf;
    assert_int_equal(nftw(FEDCAT_SOURCE_DIR "/node/samples", check_own_file, 16, FTW_PHYS), 0);
    print_message("%zu documents: %zu participants, %zu offers\n", shelf.count, shelf.participants,
                  shelf.offers);
    assert_true(shelf.offers >= 60);
    for (size_t i = 0; i < shelf.count; i++)
        free(shelf.keys[i]);
}

static void a_public_fault_has_a_place(void **state)
{
    struct fc_document document;
    struct fc_error fault;
    (void)state;
    struct fc_span bytes = load(data_path("gaia-x/bad/missing-quote.jsonld"));
    assert_int_equal(fc_document_read(bytes, &document, &fault), FC_E_JSON);
    assert_int_equal(fault.line, 8);
    assert_true(fault.column > 1);
    assert_non_null(strstr(fault.text, "verifiableCredential"));
    unload(bytes);
}

static void a_fault_has_a_place(void **state)
{
    struct fc_document document;
    struct fc_error fault;
    (void)state;
    static const struct {
        const char *text;
        enum fc_err err;
        unsigned line;
        const char *says;
    } faults[] = {
        {"", FC_E_JSON, 0, "is empty"},
        {"  \r\n\n\t", FC_E_JSON, 0, "is empty"},
        {"  \n\n x", FC_E_JSON, 3, "expected"},
        {"{\"id\": \"https://a.example/\"\n", FC_E_JSON, 2, "the end of the text"},
        {"{\"id\": \"https://a.example/\",\n\"id\": \"x\"}", FC_E_JSON, 2, "duplicate"},
        {"{\"id\": \"https://a.example/\",\n\n\"name\": \"\xff\"}", FC_E_JSON, 3, "0xff"},
        {"{\"id\": \"https://a.example/\", \"name\": \"\xc3\"}", FC_E_JSON, 1, "not UTF-8"},
        {"{\"id\": \"https://a.example/\", \"name\": \"\xed\xa0\x80\"}", FC_E_JSON, 1, "not UTF-8"},
        {"{\"id\": \"https://a.example/\", \"name\": \"a\\u0000b\"}", FC_E_JSON, 1, "u0000"},
        {"{\"id\": \"https://a.example/\"} {}", FC_E_JSON, 1, "nothing after"},
        {"\"https://a.example/\"", FC_E_JSON, 1, "expected"},
        {"{}", FC_E_SUBJECT, 0, "id\""},
        {"[]", FC_E_SUBJECT, 0, "id\""},
        {"{\"@graph\": []}", FC_E_SUBJECT, 0, "id\""},
        {"{\"id\": \"no iri\", \"name\": \"x\"}", FC_E_SUBJECT, 0, "id\""},
        {"{\"id\": \"_:blank\", \"name\": \"x\"}", FC_E_SUBJECT, 0, "id\""},
        {"{\"id\": 7, \"credentialSubject\": {\"id\": \"\"}}", FC_E_SUBJECT, 0, "id\""},
        {"{\"verifiableCredential\": []}", FC_E_SUBJECT, 0, "id\""},
        {"YWJj.YWJj.YWJj", FC_E_JSON, 0, "header of a JWT"},
        {"e30.YWJj.", FC_E_JSON, 0, "payload of a JWT"},
        {"e30.e30.", FC_E_SUBJECT, 0, "id\""},
        {"e31.e30.", FC_E_JSON, 0, "not base64url"}, /* a spare bit is set */
        {"W10.e30.", FC_E_JSON, 0, "not an object"},
    };
    for (size_t i = 0; i < sizeof faults / sizeof faults[0]; i++) {
        enum fc_err err = read_text(faults[i].text, &document, &fault);
        if (err != faults[i].err || fault.line != faults[i].line ||
            !strstr(fault.text, faults[i].says))
            fail_msg("%s: %s, line %u: %s", faults[i].text, fc_err_name(err), fault.line,
                     fault.text);
        assert_null(document.key);
        fc_document_finish(&document);
        assert_int_equal(read_text(faults[i].text, &document, NULL), faults[i].err);
    }
}

static struct fc_span nested(size_t depth)
{
    char *text = malloc(2 * depth + 64), *to = text;
    assert_non_null(text);
    to += sprintf(to, "{\"id\":\"https://a.example/\",\"x\":");
    for (size_t i = 0; i < depth - 1; i++)
        *to++ = '[';
    for (size_t i = 0; i < depth - 1; i++)
        *to++ = ']';
    *to++ = '}';
    return fc_span(text, (size_t)(to - text));
}

static void bounds_are_kept(void **state)
{
    struct fc_document document;
    struct fc_error fault;
    (void)state;
    for (size_t depth = 64; depth <= 65; depth++) {
        struct fc_span text = nested(depth);
        assert_int_equal(fc_document_read(text, &document, &fault),
                         depth == 64 ? FC_OK : FC_E_BOUND);
        fc_document_finish(&document);
        unload(text);
    }
    for (size_t extra = 0; extra < 2; extra++) { /* a key of 1,024 bytes, and of one more */
        char text[1200] = "{\"id\":\"urn:";
        memset(text + 11, 'k', 1020 + extra);
        strcpy(text + 11 + 1020 + extra, "\"}");
        assert_int_equal(read_text(text, &document, &fault), extra ? FC_E_BOUND : FC_OK);
        fc_document_finish(&document);
    }
    for (size_t extra = 0; extra < 2; extra++) { /* the largest document, and one byte more */
        size_t len = FC_CONTENT_BYTES_MAX + extra;
        char *text = malloc(len);
        assert_non_null(text);
        int head = sprintf(text, "{\"id\":\"https://a.example/\",\"description\":\"");
        memset(text + head, 'd', len - (size_t)head);
        memcpy(text + len - 2, "\"}", 2);
        assert_int_equal(fc_document_read(fc_span(text, len), &document, &fault),
                         extra ? FC_E_BOUND : FC_OK);
        if (!extra)
            assert_int_equal(strlen(document.description), 16 * 1024);
        fc_document_finish(&document);
        free(text);
    }
    static const char *const items[] = {",0", ",{}", ",[[[[]]]]"};
    for (size_t i = 0; i < sizeof items / sizeof items[0]; i++) { /* as many values as fit */
        char *text = malloc(FC_CONTENT_BYTES_MAX + 1), *to = text;
        assert_non_null(text);
        to += sprintf(to, "{\"id\":\"https://a.example/\",\"x\":[0");
        while ((size_t)(to - text) + strlen(items[i]) + 2 <= FC_CONTENT_BYTES_MAX)
            to = stpcpy(to, items[i]);
        to += sprintf(to, "]}");
        assert_int_equal(fc_document_read(fc_span(text, (size_t)(to - text)), &document, &fault),
                         FC_OK);
        fc_document_finish(&document);
        free(text);
    }
}

static void subjects_are_bounded_and_keywords_are_not(void **state)
{
    struct fc_document document;
    char *text = malloc(64 * 1024), *to = text;
    (void)state;
    assert_non_null(text);
    to += sprintf(to, "{\"@graph\":[{\"@id\":\"https://a.example/0\",\"@type\":\"dcat:Dataset\","
                      "\"dcat:keyword\":[\"same\",\"same\"");
    for (int i = 0; i < 100; i++)
        to += sprintf(to, ",\"word %d\"", i);
    to += sprintf(to,
                  "],\"dcat:theme\":[\"https://t.example/1\",{\"@id\":\"https://t.example/1\"}]}");
    for (int i = 0; i < 100; i++)
        to += sprintf(to, ",{\"@id\":\"https://a.example/%d\"}", i);
    sprintf(to, "]}");
    assert_int_equal(read_text(text, &document, NULL), FC_OK);
    assert_int_equal(document.keyword_count, 101);
    assert_string_equal(document.keywords[1], "word 0");
    assert_int_equal(document.theme_count, 1);
    assert_int_equal(document.subject_count, FC_DOCUMENT_SUBJECTS_MAX);
    assert_string_equal(document.subjects[0], "https://a.example/0");
    assert_string_equal(document.subjects[1], "https://a.example/1");
    fc_document_finish(&document);
    free(text);
}

/* The same statement in the ways that it is written in. */
static void vocabularies_and_shapes_mean_the_same(void **state)
{
    static const char *const ways[] = {
        "{\"id\":\"https://a.example/s\",\"type\":\"gx:ServiceOffering\",\"gx:name\":\"N\","
        "\"gx:description\":\"D\",\"gx:providedBy\":{\"id\":\"did:web:a.example\"},"
        "\"gx:keyword\":[\"k\",\"l\"]}",
        "{\"@id\":\"https://a.example/s\",\"@type\":[\"ServiceOffering\"],"
        "\"name\":{\"@value\":\"N\",\"@type\":\"xsd:string\"},\"description\":[\"D\"],"
        "\"providedBy\":\"did:web:a.example\",\"keyword\":{\"@list\":[\"k\",\"l\"]}}",
        "{\"@id\":\"https://a.example/s\",\"@type\":"
        "[\"https://w3id.org/gaia-x/2511#ServiceOffering\",\"x:Other\"],"
        "\"https://schema.org/name\":[{\"@value\":\"N\"}],"
        "\"https://w3id.org/gaia-x/development#description\":{\"@set\":[\"D\"]},"
        "\"https://w3id.org/gaia-x/2511#providedBy\":[{\"@id\":\"did:web:a.example\"}],"
        "\"http://www.w3.org/ns/dcat#keyword\":[{\"@value\":\"k\"},{\"@value\":\"l\"}]}",
        "{\"@context\":{\"e\":\"https://a.example/\"},\"@id\":\"e:s\","
        "\"@type\":\"gx-service-offering:ServiceOffering\",\"dct:title\":{\"en\":\"N\",\"de\":"
        "\"M\"},"
        "\"dct:description\":[{\"@value\":\"X\",\"@language\":\"fr\"},"
        "{\"@value\":\"D\",\"@language\":\"en\"}],"
        "\"gx-service-offering:providedBy\":{\"@id\":\"did:web:a.example\"},"
        "\"dcat:keyword\":{\"en\":[\"k\"],\"de\":\"l\"}}",
    };
    (void)state;
    for (size_t i = 0; i < sizeof ways / sizeof ways[0]; i++) {
        struct fc_document document;
        struct fc_error fault;
        if (read_text(ways[i], &document, &fault) != FC_OK)
            fail_msg("way %zu: %s", i, fault.text);
        check_field(ways[i], "key", document.key, "https://a.example/s");
        check_field(ways[i], "kind", document.kind, "service");
        check_field(ways[i], "name", document.name, "N");
        check_field(ways[i], "description", document.description, "D");
        check_field(ways[i], "provider", document.provider, "did:web:a.example");
        assert_int_equal(document.keyword_count, 2);
        assert_string_equal(document.keywords[i == 3], "k"); /* sorted by language */
        check_field(ways[i], "language", document.language, i == 3 ? "en" : NULL);
        fc_document_finish(&document);
    }
}

static void which_key_a_document_has(void **state)
{
    static const struct {
        const char *text, *key, *kind;
    } cases[] = {
        /* the credential's own id */
        {"{\"id\":\"urn:vc\",\"credentialSubject\":{\"id\":\"urn:s\"}}", "urn:vc", "credential"},
        /* else its subject's */
        {"{\"credentialSubject\":[{\"name\":\"x\"},{\"@id\":\"urn:s\"}]}", "urn:s", "credential"},
        {"{\"credentialSubject\":\"urn:s\"}", "urn:s", "credential"},
        /* a presentation of one credential is that credential */
        {"{\"id\":\"urn:vp\",\"verifiableCredential\":{\"id\":\"urn:vc\","
         "\"credentialSubject\":{\"id\":\"urn:s\"}}}",
         "urn:vc", "credential"},
        {"{\"id\":\"urn:vp\",\"verifiableCredential\":[{\"credentialSubject\":{}}]}", "urn:vp",
         "credential"},
        /* one of several is itself, or what it offers */
        {"{\"id\":\"urn:vp\",\"verifiableCredential\":["
         "{\"id\":\"urn:1\",\"credentialSubject\":{\"type\":\"gx:VatID\"}},"
         "{\"id\":\"urn:2\",\"credentialSubject\":{\"type\":\"gx:ServiceOffering\"}}]}",
         "urn:vp", "service"},
        {"{\"verifiableCredential\":["
         "{\"id\":\"urn:1\",\"credentialSubject\":{\"type\":\"gx:VatID\"}},"
         "{\"id\":\"urn:2\",\"credentialSubject\":{\"type\":\"gx:ServiceOffering\"}}]}",
         "urn:2", "service"},
        {"{\"verifiableCredential\":["
         "{\"id\":\"urn:1\",\"credentialSubject\":{\"id\":\"urn:a\"}},"
         "{\"id\":\"urn:2\",\"credentialSubject\":{\"id\":\"urn:b\"}}]}",
         "urn:1", "credential"},
        /* a graph's catalogue before its datasets, those before services */
        {"{\"@graph\":[{\"@id\":\"urn:1\",\"@type\":\"dcat:DataService\"},"
         "{\"@id\":\"urn:2\",\"@type\":\"dcat:Dataset\"},"
         "{\"@id\":\"urn:3\",\"@type\":\"dcat:Catalog\"}]}",
         "urn:3", "dataset"},
        {"[{\"@id\":\"urn:1\",\"@type\":\"http://www.w3.org/ns/dcat#DataService\"},"
         "{\"@id\":\"urn:2\",\"@type\":\"http://www.w3.org/ns/dcat#Distribution\"}]",
         "urn:1", "data service"},
        {"{\"id\":\"did:web:x.example\",\"verificationMethod\":[]}", "did:web:x.example", "did"},
        {"{\"id\":\"urn:x\",\"anything\":1}", "urn:x", "other"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct fc_document document;
        struct fc_error fault;
        if (read_text(cases[i].text, &document, &fault) != FC_OK)
            fail_msg("%s: %s", cases[i].text, fault.text);
        check_field(cases[i].text, "key", document.key, cases[i].key);
        check_field(cases[i].text, "kind", document.kind, cases[i].kind);
        fc_document_finish(&document);
    }
}

static void tokens_are_read_in_every_wrapping(void **state)
{
    static const struct {
        const char *file, *media_type, *proof;
    } cases[] = {
        {"vc.json", "application/vc+ld+json", "none"},
        {"vc.jwt", "application/vc+jwt", "jwt"},
        {"vp.jwt", "application/vp+jwt", "jwt"},
        {"vp.json", "application/vp+ld+json", "enveloped"},
        {"enveloped.json", "application/vc+ld+json", "enveloped"},
        {"enveloped-semicolon.json", "application/vc+ld+json", "enveloped"},
        {"wrapper.json", "application/json", "jwt"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct fc_document document;
        char path[512];
        snprintf(path, sizeof path, FEDCAT_SOURCE_DIR "/tests/fuzz/corpus/fuzz_document/%s",
                 cases[i].file);
        struct fc_span bytes = load(path);
        assert_int_equal(fc_document_read(bytes, &document, NULL), FC_OK);
        const struct sample sample = {.key = "https://alpha.example/vc/1",
                                      .media_type = cases[i].media_type,
                                      .kind = "service",
                                      .format = "loire",
                                      .proof = cases[i].proof,
                                      .name = "Storage",
                                      .provider = "did:web:alpha.example",
                                      .issuer = "did:web:alpha.example",
                                      .terms = "https://alpha.example/tac",
                                      .valid_from = "2026-01-01T00:00:00Z",
                                      .valid_until = "2027-01-01T00:00:00Z",
                                      .subjects = 1};
        check_sample(cases[i].file, &document, &sample);
        fc_document_finish(&document);
        unload(bytes);
    }
}

static void append_base64url(struct fc_buf *out, const void *data, size_t len)
{
    static const char digits[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
    const uint8_t *bytes = data;
    for (size_t i = 0; i < len; i += 3) {
        size_t some = len - i < 3 ? len - i : 3;
        uint32_t bits = (uint32_t)bytes[i] << 16 | (some > 1 ? (uint32_t)bytes[i + 1] << 8 : 0) |
                        (some > 2 ? bytes[i + 2] : 0);
        for (size_t k = 0; k <= some; k++)
            fc_buf_append(out, &digits[bits >> (18 - 6 * k) & 63], 1);
    }
}

/* Tokens in tokens: each layer is a presentation that holds the one before. */
static void wrappings_are_bounded(void **state)
{
    static const char innermost[] = "{\"id\":\"urn:x\",\"credentialSubject\":{}}";
    struct fc_buf inner = {0};
    enum fc_err err = FC_OK;
    unsigned layers = 0;
    (void)state;
    fc_buf_append(&inner, "e30.", 4);
    append_base64url(&inner, innermost, sizeof innermost - 1);
    fc_buf_append(&inner, ".", 1);
    while (err == FC_OK && layers < 20) {
        struct fc_document document;
        err = fc_document_read(fc_buf_span(&inner), &document, NULL);
        if (err == FC_OK)
            assert_string_equal(document.key, "urn:x");
        fc_document_finish(&document);
        struct fc_buf payload = {0}, outer = {0};
        fc_buf_append(&payload, "{\"verifiableCredential\":[\"", 26);
        fc_buf_append(&payload, inner.data, inner.len);
        fc_buf_append(&payload, "\"]}", 3);
        fc_buf_append(&outer, "e30.", 4);
        append_base64url(&outer, payload.data, payload.len);
        fc_buf_append(&outer, ".", 1);
        fc_buf_finish(&payload);
        fc_buf_finish(&inner);
        inner = outer;
        layers++;
    }
    fc_buf_finish(&inner);
    assert_int_equal(err, FC_E_BOUND);
    assert_in_range(layers, 2, 6);
}

static void base64url_has_one_form(void **state)
{
    static const struct {
        const char *text, *bytes;
    } good[] = {
        {"", ""},           {"Zg", "f"},          {"Zm8", "fo"},          {"Zm9v", "foo"},
        {"Zm9vYg", "foob"}, {"Zm9vYmE", "fooba"}, {"Zm9vYmFy", "foobar"}, {"-_-_", "\xfb\xff\xbf"}};
    static const char *const bad[] = {"Z", "Zh", "Zm9", "Zg==", "Zm9v\n", "Zm+v", "Zm/v", "Zm9vY"};
    struct fc_buf out = {0};
    (void)state;
    for (size_t i = 0; i < sizeof good / sizeof good[0]; i++) {
        fc_buf_clear(&out);
        assert_int_equal(fc_base64url_decode(fc_span_str(good[i].text), &out), FC_OK);
        assert_true(fc_span_eq(fc_buf_span(&out), fc_span_str(good[i].bytes)));
    }
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++)
        assert_int_equal(fc_base64url_decode(fc_span_str(bad[i]), &out), FC_E_FORMAT);
    fc_buf_finish(&out);
}

static void countries_and_languages_are_understood(void **state)
{
    static const char *const cases[][2] = {
        {"DE", "DE"},
        {" de ", "DE"},
        {"BE-BRU", "BE"},
        {"DEU", "DE"},
        {"Germany", "DE"},
        {"ALLEMAGNE\n", "DE"},
        {"Österreich", "AT"},
        {"Ελλάδα", "GR"},
        {"Česká republika", "CZ"},
        {"Côte d'Ivoire", "CI"},
        {"EL", "GR"},
        {"il-Ġermanja", "DE"}, /* Maltese, and not in Israel */
        {"UK", "GB"},
        {"http://publications.europa.eu/resource/authority/country/FRA", "FR"},
        {"D", NULL},
        {"", NULL},
        {"D1", NULL},
        {"ZZZ", NULL},
        {"QQ", NULL},
        {"Germany|france", NULL},
        {"Berlin", NULL},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        const char *code = fc_country_find(fc_span_str(cases[i][0]));
        if (cases[i][1])
            assert_string_equal(code, cases[i][1]);
        else
            assert_null(code);
    }
    assert_string_equal(fc_iso639_alpha2("ELL"), "el");
    assert_null(fc_iso639_alpha2("zzz"));
}

static void long_text_is_cut_between_characters(void **state)
{
    struct fc_document document;
    char text[8192], *to = text;
    (void)state;
    to += sprintf(to, "{\"id\":\"urn:x\",\"name\":\"a");
    for (int i = 0; i < 2000; i++)
        to += sprintf(to, "\u00e9");
    sprintf(to, "\"}");
    assert_int_equal(read_text(text, &document, NULL), FC_OK);
    assert_int_equal(strlen(document.name), 2047); /* 2,048 would split an e with an accent */
    fc_document_finish(&document);
    fc_document_finish(&document);
}

static void gather(void *ctx, const struct fc_document_text *text)
{
    char line[256];
    int len = snprintf(line, sizeof line, "%d %.*s\n", (int)text->tier, (int)text->text.len,
                       (const char *)text->text.data);
    fc_buf_append(ctx, line, (size_t)len);
}

/* Also what the credential says in its subject's place, and what the document is about first. */
static void texts_of_the_main_subject_come_first(void **state)
{
    static const struct {
        const char *text, *said;
    } cases[] = {
        {"{\"id\":\"urn:vc\",\"name\":\"N\",\"description\":\"D\","
         "\"credentialSubject\":{\"id\":\"urn:s\",\"keyword\":\"k\"}}",
         "0 N\n1 k\n3 D\n"},
        {"{\"id\":\"urn:vc\",\"name\":\"N\",\"description\":\"D\","
         "\"credentialSubject\":{\"id\":\"urn:s\",\"name\":\"S\"}}",
         "0 S\n3 D\n4 N\n"},
        {"{\"@graph\":[{\"@id\":\"urn:1\",\"@type\":\"dcat:Distribution\",\"title\":\"file\"},"
         "{\"@id\":\"urn:2\",\"@type\":\"dcat:Dataset\",\"title\":\"data\"}]}",
         "0 data\n4 file\n"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct fc_document document;
        struct fc_buf said = {0};
        assert_int_equal(fc_document_index(fc_span_str(cases[i].text), &document, gather, &said),
                         FC_OK);
        fc_buf_append(&said, "", 1);
        assert_string_equal((const char *)said.data, cases[i].said);
        fc_document_finish(&document);
        fc_buf_finish(&said);
    }
}

/* JSON-LD 1.1 section 4.2.4: one language for all texts that do not say theirs. */
static void a_context_says_the_language(void **state)
{
    struct fc_document document;
    (void)state;
    assert_int_equal(
        fc_document_describe(
            fc_span_str("{\"@context\":[\"https://x.example/\",{\"@language\":\"cs\"}],"
                        "\"@id\":\"urn:x\",\"name\":\"Data\"}"),
            &document, NULL),
        FC_OK);
    assert_string_equal(document.language, "cs");
    assert_int_equal(document.fact_count, 1);
    assert_string_equal(document.facts[0].language, "cs");
    fc_document_finish(&document);
}

/* What a buyer may do, in words that are the same for all vocabularies. */
static void policies_are_read(void **state)
{
    static const char text[] =
        "{\"@id\":\"urn:x\",\"@type\":\"Dataset\",\"hasPolicy\":[{\"@id\":\"Y2QtMQ==:cGVnZWw=:"
        "ZTM3\",\"permission\":"
        "["
        "{\"action\":\"odrl:use\",\"constraint\":[{\"leftOperand\":{\"@id\":\"odrl:purpose\"},"
        "\"operator\":\"isAnyOf\",\"rightOperand\":[\"research\",\"teaching\"]}],"
        "\"duty\":{\"action\":{\"@id\":\"odrl:compensate\",\"refinement\":[{\"leftOperand\":"
        "\"payAmount\","
        "\"operator\":\"eq\",\"rightOperand\":{\"@value\":\"500.00\"},"
        "\"unit\":\"http://dbpedia.org/resource/"
        "Euro\"}]}}}],\"prohibition\":{\"action\":\"sell\"}}]}";
    static const char *const rules[] = {"permission use purpose isAnyOf research,teaching",
                                        "obligation compensate payAmount eq 500.00",
                                        "prohibition sell"};
    struct fc_document document;
    unsigned count = 0;
    bool named = false;
    (void)state;
    assert_int_equal(fc_document_describe(fc_span_str(text), &document, NULL), FC_OK);
    for (uint32_t i = 0; i < document.fact_count; i++) {
        if (document.facts[i].field == FC_FACT_CONDITIONS)
            assert_string_equal(document.facts[i].text, rules[count++]);
        named = named || (document.facts[i].field == FC_FACT_OFFER_ID &&
                          strcmp(document.facts[i].text, "Y2QtMQ==:cGVnZWw=:ZTM3") == 0);
        if (document.facts[i].field == FC_FACT_PRICE)
            assert_string_equal(document.facts[i].text, "500.00");
        if (document.facts[i].field == FC_FACT_CURRENCY)
            assert_string_equal(document.facts[i].text, "EUR");
    }
    assert_int_equal(count, 3);
    assert_true(named);
    fc_document_finish(&document);
}

static void count_text(void *ctx, const struct fc_document_text *text)
{
    (void)text;
    ++*(unsigned *)ctx;
}

/* However many there are: what nobody reads can also not be found. */
static void texts_of_all_subjects_are_read(void **state)
{
    enum { SUBJECTS = 1000 };
    struct fc_document document;
    unsigned texts = 0;
    char *json = malloc((size_t)SUBJECTS * 64), *to = json;
    (void)state;
    assert_non_null(json);
    to += sprintf(to, "{\"id\":\"urn:vc\",\"credentialSubject\":[{\"name\":\"n0\"}");
    for (int i = 1; i < SUBJECTS; i++)
        to += sprintf(to, ",{\"id\":\"urn:%d\",\"name\":\"n%d\"}", i, i);
    sprintf(to, "]}");
    assert_int_equal(fc_document_index(fc_span_str(json), &document, count_text, &texts), FC_OK);
    assert_int_equal(texts, SUBJECTS);
    fc_document_finish(&document);
    free(json);
}

/* What a specification's version is called is no label; its words are found nevertheless. */
static void standards_are_no_labels(void **state)
{
    static const char text[] =
        "{\"@id\":\"urn:s\",\"@type\":\"gx:ServiceOffering\","
        "\"dct:conformsTo\":[{\"@id\":\"https://spec.openapis.org/oas/v3.1.0\"},"
        "{\"@id\":\"https://geo.example/inspire\",\"dct:title\":{\"de\":\"Straßennetz\"}}],"
        "\"gx:standardConformity\":{\"gx:title\":\"OpenID Connect\"},"
        "\"gx:certifications\":\"ISO 27001\",\"gx:labelLevel\":\"SC\"}";
    struct fc_document document;
    struct fc_buf said = {0};
    (void)state;
    assert_int_equal(fc_document_index(fc_span_str(text), &document, gather, &said), FC_OK);
    assert_int_equal(document.label_count, 2);
    assert_string_equal(document.labels[0], "SC");
    assert_string_equal(document.labels[1], "ISO 27001");
    fc_buf_append(&said, "", 1);
    assert_string_equal((const char *)said.data,
                        "1 SC\n1 ISO 27001\n1 Straßennetz\n1 inspire\n1 v3.1.0\n"
                        "1 OpenID Connect\n");
    fc_document_finish(&document);
    fc_buf_finish(&said);
}

/* An id that is longer than a key may be: two credentials of one subject stay two entries. */
static void long_ids(void **state)
{
    static const struct {
        const char *subject, *begins;
    } rows[] = {{"https://firma.example/1", "https://firma.example/1#"},
                {"https://firma.example/1#cs", "https://firma.example/1#cs-"}};
    char text[2048], keys[2][64];
    struct fc_document document;
    (void)state;
    for (size_t i = 0; i < 4; i++) {
        snprintf(text, sizeof text,
                 "{\"type\":[\"VerifiableCredential\"],\"id\":\"https://x.example/%01100zu\","
                 "\"credentialSubject\":{\"id\":\"%s\",\"type\":\"gx:compliance\"}}",
                 i % 2, rows[i / 2].subject);
        assert_int_equal(fc_document_read(fc_span_str(text), &document, NULL), FC_OK);
        assert_int_equal(document.id_bytes, strlen("https://x.example/") + 1100);
        assert_true(fc_span_begins(fc_span_str(document.key), fc_span_str(rows[i / 2].begins)));
        snprintf(keys[i % 2], sizeof keys[0], "%s", document.key);
        fc_document_finish(&document);
        if (i % 2 == 1)
            assert_string_not_equal(keys[0], keys[1]);
    }
    snprintf(text, sizeof text, "{\"type\":\"Dataset\",\"id\":\"https://x.example/%01100d\"}", 1);
    assert_int_equal(fc_document_read(fc_span_str(text), &document, NULL), FC_E_BOUND);
}

/* An apostrophe in `members` stands for a quotation mark. */
static struct fc_document dataset_with(const char *members)
{
    static char text[2048];
    struct fc_document document;
    snprintf(text, sizeof text,
             "{'@context':{'@vocab':'http://purl.org/dc/terms/','dcat':'http://www.w3.org/ns/dcat#',"
             "'foaf':'http://xmlns.com/foaf/0.1/','v':'http://www.w3.org/2006/vcard/ns#'},"
             "'@id':'https://x.example/d','@type':'dcat:Dataset',%s}",
             members);
    for (char *at = text; (at = strchr(at, '\''));)
        *at = '"';
    assert_int_equal(fc_document_describe(fc_span_str(text), &document, NULL), FC_OK);
    return document;
}

static void data_comes_before_documents(void **state)
{
    struct fc_document document = dataset_with(
        "'dcat:distribution':[{'title':'a','format':'PDF','dcat:downloadURL':'https://x.example/a'},"
        "{'title':'b','dcat:downloadURL':'https://x.example/news.wmv'},"
        "{'title':'c','format':'CSV','dcat:downloadURL':'https://x.example/documentation/c.csv'},"
        "{'title':'d','format':'WMS','dcat:accessURL':'https://x.example/d'},"
        "{'title':'e','format':'WFS','dcat:accessURL':'https://x.example/e'},"
        "{'title':'f','dcat:accessURL':'https://x.example/f'},"
        "{'title':'g','format':'CSV','dcat:downloadURL':'https://x.example/g'}]");
    char order[8] = "";
    (void)state;
    for (uint32_t i = 0; i < document.about.distribution_count; i++)
        order[i] = document.about.distributions[i].titles.items[0].text[0];
    assert_string_equal(order, "gfedabc");
    fc_document_finish(&document);
}

static void authors_keep_their_order(void **state)
{
    struct fc_document document = dataset_with(
        "'creator':['Al','Li','Lin','Zoe'],'http://schema.org/creditText':'Zoe; Lin; Bo; Li'");
    const char *const names[] = {"Zoe", "Lin", "Li", "Al"};
    (void)state;
    for (size_t i = 0; i < 4; i++)
        assert_string_equal(document.about.creators.items[i].names.items[0].text, names[i]);
    fc_document_finish(&document);
}

static void an_employee_stands_for_the_organisation(void **state)
{
#define MEMBER "'foaf:name':'Ann','http://www.w3.org/ns/org#memberOf':{'foaf:name':'Parks'}}"
    static const char *const cases[][2] = {
        {"'rightsHolder':{'@type':'foaf:Person'," MEMBER, "Parks"},
        {"'publisher':{'v:fn':'Ann','v:organization-name':'Parks'}", "Parks"},
        {"'publisher':{'@type':'foaf:Organization'," MEMBER, "Ann"},
        {"'creator':{'@type':'foaf:Person'," MEMBER, "Ann"}};
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct fc_document document = dataset_with(cases[i][0]);
        assert_string_equal(document.about.provider.names.items[0].text, cases[i][1]);
        fc_document_finish(&document);
    }
}

static void formats_and_rights_in_words(void **state)
{
    struct fc_document document =
        dataset_with("'format':[{'title':'Geotiff, Shapefile'},'Carte au format PDF'],"
                     "'rights':[{'title':'otherRestrictions'},'Ask us']");
    const struct fc_desc_values formats = document.about.formats;
    (void)state;
    assert_int_equal(formats.count, 3);
    for (uint32_t i = 0; i < formats.count; i++)
        assert_true(formats.items[i].code && strstr("GEOTIFF SHP PDF", formats.items[i].code->code));
    assert_int_equal(document.about.rights.count, 1);
    fc_document_finish(&document);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(long_ids),
        cmocka_unit_test(documents_of_others_say_what_they_are),
        cmocka_unit_test(no_document_of_others_is_left_out),
        cmocka_unit_test(documents_of_our_own_say_enough),
        cmocka_unit_test(a_public_fault_has_a_place),
        cmocka_unit_test(a_fault_has_a_place),
        cmocka_unit_test(bounds_are_kept),
        cmocka_unit_test(subjects_are_bounded_and_keywords_are_not),
        cmocka_unit_test(vocabularies_and_shapes_mean_the_same),
        cmocka_unit_test(which_key_a_document_has),
        cmocka_unit_test(tokens_are_read_in_every_wrapping),
        cmocka_unit_test(wrappings_are_bounded),
        cmocka_unit_test(base64url_has_one_form),
        cmocka_unit_test(countries_and_languages_are_understood),
        cmocka_unit_test(long_text_is_cut_between_characters),
        cmocka_unit_test(texts_of_the_main_subject_come_first),
        cmocka_unit_test(texts_of_all_subjects_are_read),
        cmocka_unit_test(a_context_says_the_language),
        cmocka_unit_test(policies_are_read),
        cmocka_unit_test(data_comes_before_documents),
 cmocka_unit_test(authors_keep_their_order),
 cmocka_unit_test(an_employee_stands_for_the_organisation),
 cmocka_unit_test(formats_and_rights_in_words),
        cmocka_unit_test(standards_are_no_labels),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
