/* The time to read one entry: into statements, and on to the description that is indexed. */
#include <stdio.h>
#include <stdlib.h>

#include "store/model/description/document.h"
#include "store/rdf/write/write.h"
#include "store/util/append.h"
#include "tests/bench/bench.h"
#include "tests/bench/offers.h"

enum { DOCUMENTS = 500, ROUNDS = 21 };

/* A dataset as `fedcat import` stores it. */
static void write_dataset(unsigned number, struct fc_buf *out)
{
    char text[1600];
    bench_check(fc_rdf_json_head(out), "a context");
    (void)snprintf(
        text, sizeof text,
        "{\"@id\":\"https://data.example/dataset/%u\",\"@type\":\"dcat:Dataset\",\"dct:title\":[{"
        "\"@value\":\"Air quality, part %u\",\"@language\":\"en\"},{\"@value\":\"Luftqualität\","
        "\"@language\":\"de\"}],\"dct:description\":{\"@value\":\"Measured every ten minutes at "
        "all stations of the network since 2011, with a note for each replaced value.\","
        "\"@language\":\"en\"},\"dcat:keyword\":[\"air\",\"ozone\",\"station\"],\"dct:modified\":{"
        "\"@value\":\"2026-03-01T10:00:00Z\",\"@type\":\"xsd:dateTime\"},\"dct:publisher\":{\"@id\""
        ":\"https://data.example/city\"},\"dcat:distribution\":{\"@id\":\"_:b0\"}},"
        "{\"@id\":\"https://data.example/city\",\"@type\":\"foaf:Agent\",\"foaf:name\":\"City\"},"
        "{\"@id\":\"_:b0\",\"@type\":\"dcat:Distribution\",\"dct:format\":{\"@id\":\"http://"
        "publications.europa.eu/resource/authority/file-type/CSV\"},\"dct:license\":{\"@id\":"
        "\"https://creativecommons.org/licenses/by/4.0/\"},\"dcat:accessURL\":{\"@id\":"
        "\"https://data.example/files/%u.csv\"}}]}",
        number, number, number);
    fc_buf_text(out, text);
}

static void read_statements(struct fc_span text)
{
    const struct fc_statements_options options = {};
    struct fc_arena arena = {};
    struct fc_statements statements;
    bench_check(fc_statements_read(text, &options, &arena, &statements, nullptr), "statements");
    fc_arena_finish(&arena);
}

static void read_description(struct fc_span text)
{
    struct fc_document document;
    bench_check(fc_document_read(text, &document, nullptr), "a description");
    fc_document_finish(&document);
}

static void figure(struct bench *bench, const char *name, const struct fc_buf *documents,
                   void (*reader)(struct fc_span text))
{
    double took_us[ROUNDS];
    for (size_t round = 0; round < ROUNDS; round++) {
        const double start = bench_cpu_s();
        for (size_t i = 0; i < DOCUMENTS; i++)
            reader(fc_buf_span(&documents[i]));
        took_us[round] = (bench_cpu_s() - start) * 1e6 / DOCUMENTS;
    }
    qsort(took_us, ROUNDS, sizeof took_us[0], bench_compare_doubles);
    bench_figure(bench, name, took_us[ROUNDS / 2], "us", BENCH_LOWER, 0, "");
}

void bench_describe(struct bench *bench)
{
    static const char *const names[] = {"describe_offer_statements_us", "describe_offer_us",
                                        "describe_dataset_statements_us", "describe_dataset_us",
                                        nullptr};
    if (!bench_wants(bench, names))
        return;
    for (size_t kind = 0; kind < 2; kind++) {
        struct fc_buf documents[DOCUMENTS] = {};
        for (unsigned i = 0; i < DOCUMENTS; i++)
            if (kind == 0)
                offer_write(i, 0, &documents[i]);
            else
                write_dataset(i, &documents[i]);
        figure(bench, names[2 * kind], documents, read_statements);
        figure(bench, names[2 * kind + 1], documents, read_description);
        for (size_t i = 0; i < DOCUMENTS; i++)
            fc_buf_finish(&documents[i]);
    }
}
