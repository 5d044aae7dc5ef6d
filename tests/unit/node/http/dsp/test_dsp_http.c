/* A connector's requests to the catalogue, and those of a person who tries one out. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "tests/support/running.h"

#define CATALOG "POST /dsp/2025-1/catalog/request"
#define CONTEXT "{\"@context\":[\"https://w3id.org/dspace/2025/1/context.jsonld\"],\"@type\":"
#define DATASET "GET /dsp/2025-1/catalog/datasets/"

static int setup(void **state)
{
    static const char offer[] =
        "{\"@context\":[\"http://www.w3.org/ns/odrl.jsonld\"],\"@id\":\"https://x.example/data\","
        "\"@type\":\"dcat:Dataset\",\"dct:title\":\"Data\",\"hasPolicy\":{\"permission\":{"
        "\"action\":"
        "\"use\"}},\"dcat:distribution\":{\"dcat:accessURL\":\"https://x.example/get\"}}";
    running_setup(state);
    command_file(&((struct running *)*state)->shell, "data.json", offer);
    return command_run(&((struct running *)*state)->shell, nullptr, "publish data.json");
}

static void catalogues_are_requested(void **state)
{
    static const struct running_case cases[] = {
        {"GET /.well-known/dspace-version", nullptr, nullptr, 200, "\"path\":\"/dsp/2025-1\""},
        {CATALOG, nullptr, CONTEXT "\"CatalogRequestMessage\"}", 200, "https://x.example/data"},
        {CATALOG, nullptr, "", 400, "CatalogError"},
        {CATALOG, nullptr, "{", 400, "CatalogError"},
        {CATALOG, nullptr, "{}", 400, "CatalogError"},
        {CATALOG, nullptr, CONTEXT "\"ContractRequestMessage\"}", 400, "CatalogRequestMessage"},
        {CATALOG "?continuationToken=x", nullptr, CONTEXT "\"CatalogRequestMessage\"}", 400,
         "CatalogError"},
        {CATALOG, nullptr, CONTEXT "\"CatalogRequestMessage\",\"filter\":[]}", 200,
         "https://x.example/data"},
        {CATALOG, nullptr, CONTEXT "\"CatalogRequestMessage\",\"filter\":[5]}", 400,
         "CatalogError"},
    };
    RUNNING_HOLDS(*state, cases);
}

/* However a client writes it; and whatever is refused is refused in the protocol's words. */
static void requests_are_read_as_clients_write_them(void **state)
{
    static const char alone[] = "{\"@context\":\"https://w3id.org/dspace/2025/1/context.jsonld\","
                                "\"@type\":\"CatalogRequestMessage\"}";
    static const struct running_case cases[] = {
        {CATALOG, "Content-Type: application/json\r\n", alone, 200, "https://x.example/data"},
        {CATALOG, "Content-Type: Application/JSON; Charset=UTF-8\r\n", alone, 200,
         "\"service\":[{"},
        {CATALOG, "Content-Type: text/plain\r\n", alone, 415, "CatalogError"},
        {CATALOG, "Content-Type: application/jsonl\r\n", alone, 415, "CatalogError"},
        {"GET /dsp/2025-1/catalog/request", nullptr, nullptr, 405, "\"@type\":\"CatalogError\""},
        {"GET /dsp/2025-1/nothing", nullptr, nullptr, 404,
         "\r\n\r\n{\"code\":\"PATH\",\"@context\":["},
        {"GET /dsp/2025-1/nothing", "Accept: application/problem+json\r\n", nullptr, 404,
         "\"title\":\"Not Found\""},
        {"POST /dsp/2025-1/negotiations/request", nullptr, "{\"consumerPid\":\"urn:c\"}", 404,
         "\"@type\":\"ContractNegotiationError\""},
        {"POST /dsp/2025-1/negotiations/request", nullptr, "{\"consumerPid\":\"urn:c\"}", 404,
         "\"consumerPid\":\"urn:c\""},
        {"POST /dsp/2025-1/transfers/request", nullptr, "{}", 404, "\"@type\":\"TransferError\""},
    };
    RUNNING_HOLDS(*state, cases);
}

/* Nothing to negotiate for: a file is had from where it is. */
static void files_have_no_connector(void **state)
{
    static const struct running_case cases[] = {
        {DATASET "https://x.example/data", nullptr, nullptr, 200,
         "\"accessService\":\"https://x.example/data#access\""},
        {"GET /v1/participants/@/entries/#/meta", nullptr, nullptr, 200, "\"negotiation\":null"},
    };
    RUNNING_HOLDS(*state, cases);
}

static void datasets_are_named(void **state)
{
    static const struct running_case cases[] = {
        {DATASET "https://x.example/data", nullptr, nullptr, 200, "\"hasPolicy\""},
        {DATASET "https%3A%2F%2Fx.example%2Fdata", nullptr, nullptr, 200, "\"hasPolicy\""},
        {DATASET "https://x.example/1", nullptr, nullptr, 404, "CatalogError"},
        {DATASET "https://x.example/none", nullptr, nullptr, 404, "CatalogError"},
        {DATASET, nullptr, nullptr, 404, "CatalogError"},
    };
    RUNNING_HOLDS(*state, cases);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(catalogues_are_requested),
        cmocka_unit_test(requests_are_read_as_clients_write_them),
        cmocka_unit_test(files_have_no_connector),
        cmocka_unit_test(datasets_are_named),
    };
    return cmocka_run_group_tests(tests, setup, running_teardown);
}
