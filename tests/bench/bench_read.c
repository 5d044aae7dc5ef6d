/* How fast documents become statements, beside the quickest parsers that do less: serd, which calls
 * back for each statement and keeps none, and yajl, which only checks JSON. */
#include <malloc.h>
#include <serd/serd.h>
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>
#include <yajl/yajl_parse.h>

#include "node/formats/vc_proofs/graph.h"
#include "store/rdf/graph/diagnostics.h"
#include "store/rdf/graph/nquads.h"
#include "store/rdf/parse/read.h"
#include "store/util/json/base64.h"
#include "tests/bench/bench.h"
#include "tests/support/memory.h"
#include "tests/support/rdf.h"

enum { DATASETS = 20000, ROUNDS = 9, CREDENTIALS = 2000 };

/* -- texts ------------------------------------------------------------------------------------- */

static struct fc_buf make(void (*put)(FILE *out, int i), const char *head, const char *tail)
{
    char *text;
    size_t len;
    struct fc_buf made = {};
    FILE *out = open_memstream(&text, &len);
    if (!out)
        bench_die("no memory");
    (void)fputs(head, out);
    for (int i = 0; i < DATASETS; i++)
        put(out, i);
    (void)fputs(tail, out);
    if (fclose(out) != 0)
        bench_die("no memory");
    fc_buf_append(&made, text, len);
    free(text);
    return made;
}

#define ABOUT                                                                                      \
    "Measured every ten minutes at all stations of the network since 2011, checked by hand once "  \
    "a month, with a note for each value that was replaced; station"

static void put_turtle(FILE *out, int i)
{
    (void)fprintf(
        out,
        "<https://data.example/dataset/%d> a dcat:Dataset ;\n"
        "  dct:title \"Air quality, part %d\"@en , \"Luftqualität, Teil %d\"@de ;\n"
        "  dct:description \"" ABOUT " %d\"@en ;\n"
        "  dcat:keyword \"air\" , \"ozone\" , \"station %d\" ;\n"
        "  dct:publisher <https://data.example/publisher/%d> ;\n"
        "  dct:modified \"2026-03-01T10:00:00Z\"^^xsd:dateTime ;\n"
        "  dcat:distribution [ a dcat:Distribution ; dct:format <https://e.example/CSV> ;\n"
        "    dcat:accessURL <https://data.example/files/%d.csv> ; dcat:byteSize %d ] .\n\n",
        i, i, i, i, i % 500, i % 50, i, i * 37);
}

static void put_json(FILE *out, int i)
{
    (void)fprintf(
        out,
        "%s{\"@id\":\"https://data.example/dataset/%d\",\"@type\":\"Dataset\",\"title\":"
        "{\"en\":\"Air quality, part %d\",\"de\":\"Luftqualität, Teil %d\"},"
        "\"description\":{\"en\":\"" ABOUT " %d\"},"
        "\"keyword\":[\"air\",\"ozone\",\"station %d\"],"
        "\"publisher\":\"https://data.example/publisher/%d\","
        "\"modificationDate\":\"2026-03-01T10:00:00Z\",\"datasetDistribution\":[{\"@type\":"
        "\"Distribution\",\"format\":\"https://e.example/CSV\",\"accessUrl\":"
        "\"https://data.example/files/%d.csv\",\"byteSize\":\"%d\"}]}",
        i ? "," : "", i, i, i, i, i % 500, i % 50, i, i * 37);
}

/* -- reading ----------------------------------------------------------------------------------- */

static struct fc_rdf *read_text(enum fc_rdf_syntax syntax, struct fc_span text)
{
    struct fc_rdf *rdf;
    struct fc_error fault;
    struct fc_rdf_diagnostics odds = {};
    bench_check(fc_rdf_create(&rdf), "a graph");
    enum fc_err err = fc_rdf_read(rdf, syntax, text, nullptr, &odds, &fault);
    if (err != FC_OK || fc_rdf_diagnostics_count_lossy(&odds) > 0)
        bench_die("line %u: %s", fault.line, fault.text);
    fc_rdf_diagnostics_finish(&odds);
    return rdf;
}

/* How many bytes reading holds at most for each of the text, which is there before. */
static double read_memory(enum fc_rdf_syntax syntax, struct fc_span text)
{
    double ratio = 0;
    int ends[2];
    malloc_trim(0); /* what was freed would be used again */
    if (pipe(ends) != 0)
        bench_die("no pipe");
    pid_t child = fork();
    if (child == 0) {
        FILE *peak = fopen("/proc/self/clear_refs", "we");
        if (!peak || fputs("5", peak) < 0 || fclose(peak) != 0)
            _exit(1);
        double before = own_memory("VmRSS:");
        (void)read_text(syntax, text);
        ratio = (own_memory("VmHWM:") - before) / (double)text.len;
        _exit(write(ends[1], &ratio, sizeof ratio) != sizeof ratio);
    }
    if (child < 0 || read(ends[0], &ratio, sizeof ratio) != sizeof ratio ||
        waitpid(child, nullptr, 0) != child)
        bench_die("no figure of memory");
    close(ends[0]);
    close(ends[1]);
    return ratio;
}

/* -- limits ------------------------------------------------------------------------------------ */

static SerdStatus count(void *handle, SerdStatementFlags flags, const SerdNode *graph,
                        const SerdNode *s, const SerdNode *p, const SerdNode *o,
                        const SerdNode *datatype, const SerdNode *language)
{
    (void)flags, (void)graph, (void)s, (void)p, (void)o, (void)datatype, (void)language;
    ++*(size_t *)handle;
    return SERD_SUCCESS;
}

static void serd_read(SerdSyntax syntax, const struct fc_buf *text)
{
    size_t statements = 0;
    SerdReader *reader =
        serd_reader_new(syntax, &statements, nullptr, nullptr, nullptr, count, nullptr);
    if (serd_reader_read_string(reader, text->data) != SERD_SUCCESS || statements == 0)
        bench_die("serd reads none of it");
    serd_reader_free(reader);
}

static void yajl_read(const struct fc_buf *text)
{
    static const yajl_callbacks none;
    yajl_handle handle = yajl_alloc(&none, nullptr, nullptr);
    if (yajl_parse(handle, text->data, text->len) != yajl_status_ok ||
        yajl_complete_parse(handle) != yajl_status_ok)
        bench_die("yajl reads none of it");
    yajl_free(handle);
}

static void limit_read(enum fc_rdf_syntax syntax, const struct fc_buf *text)
{
    if (syntax == FC_RDF_JSON_LD)
        yajl_read(text);
    else
        serd_read(syntax == FC_RDF_TURTLE ? SERD_TURTLE : SERD_NTRIPLES, text);
}

/* MB/s of both, in the mean of turns that they take: what else the machine does slows both. */
static void read_rates(enum fc_rdf_syntax syntax, const struct fc_buf *text, double *ours,
                       double *limit)
{
    double took[2][ROUNDS];
    for (int i = 0; i < ROUNDS; i++) {
        double start = bench_cpu_s();
        fc_rdf_destroy(read_text(syntax, fc_buf_span(text)));
        double between = bench_cpu_s();
        limit_read(syntax, text);
        took[0][i] = between - start;
        took[1][i] = bench_cpu_s() - between;
    }
    qsort(took[0], ROUNDS, sizeof took[0][0], bench_compare_doubles);
    qsort(took[1], ROUNDS, sizeof took[1][0], bench_compare_doubles);
    *ours = (double)text->len / 1e6 / took[0][ROUNDS / 2];
    *limit = (double)text->len / 1e6 / took[1][ROUNDS / 2];
}

/* -- credentials ------------------------------------------------------------------------------- */

static const char credential[] =
    "{\"@context\":[\"https://www.w3.org/ns/credentials/v2\",{\"gx\":\"https://w3id.org/gaia-x/"
    "2511#\","
    "\"schema\":\"http://schema.org/\"}],\"id\":\"https://firma.example/credentials/1\",\"type\":"
    "[\"VerifiableCredential\",\"gx:ServiceOffering\"],\"issuer\":\"did:web:firma.example\","
    "\"validFrom\":\"2026-03-01T10:00:00Z\",\"credentialSubject\":{\"id\":"
    "\"https://firma.example/services/1\",\"gx:name\":\"Storage\",\"gx:description\":\"" ABOUT
    "\",\"gx:providedBy\":{\"id\":\"https://firma.example/"
    "\"},\"gx:serviceOfferingTermsAndConditions\":"
    "[{\"gx:url\":{\"id\":\"https://firma.example/"
    "terms\"},\"gx:hash\":\"abc\"}],\"gx:dataProtectionRegime\""
    ":[\"GDPR2016\"],\"gx:dataAccountExport\":[{\"gx:requestType\":\"email\",\"gx:accessType\":"
    "\"digital\",\"gx:formatType\":\"application/json\"}]}}";

/* Microseconds for each: reading it and putting it in order, and the latter alone. */
static void credential_times(double *whole, double *order)
{
    const struct fc_graph_options options = {FC_CANON_SHA256, true, FC_CANON_WORK};
    struct fc_arena arena = {};
    const struct fc_json_view *view;
    struct fc_error fault;
    struct fc_buf out = {}, gap = {};
    bench_check(fc_json_view_read(&arena, fc_span_str(credential), nullptr, &view, &fault), "JSON");
    double start = bench_cpu_s();
    for (int i = 0; i < CREDENTIALS; i++) {
        fc_buf_clear(&out);
        bench_check(fc_graph_canonical(view, &options, &out, &gap), "canonical form");
    }
    *whole = (bench_cpu_s() - start) * 1e6 / CREDENTIALS;
    struct fc_rdf *rdf = read_text(FC_RDF_NQUADS, fc_buf_span(&out));
    fc_rdf_sort(rdf);
    start = bench_cpu_s();
    for (int i = 0; i < CREDENTIALS; i++) {
        fc_buf_clear(&out);
        bench_check(fc_canon(rdf, FC_CANON_SHA256, FC_CANON_WORK, &out, nullptr), "canonical form");
    }
    *order = (bench_cpu_s() - start) * 1e6 / CREDENTIALS;
    fc_rdf_destroy(rdf);
    fc_arena_finish(&arena);
    fc_buf_finish(&out);
    fc_buf_finish(&gap);
}

/* -- figures ----------------------------------------------------------------------------------- */

static struct fc_buf as_ntriples(const struct fc_buf *turtle)
{
    char *text;
    size_t len;
    struct fc_buf made = {};
    struct fc_rdf *rdf = read_text(FC_RDF_TURTLE, fc_buf_span(turtle));
    FILE *out = open_memstream(&text, &len);
    fc_rdf_sort(rdf);
    if (!out || fc_nquads_print(rdf, false, out) != FC_OK || fclose(out) != 0)
        bench_die("no memory");
    fc_buf_append(&made, text, len);
    free(text);
    fc_rdf_destroy(rdf);
    return made;
}

static void figures(struct bench *bench, const char *name, enum fc_rdf_syntax syntax,
                    const struct fc_buf *text, double part, const char *limit_text)
{
    char full[64];
    double ours, limit;
    read_rates(syntax, text, &ours, &limit);
    (void)snprintf(full, sizeof full, "read_%s_mb_per_s", name);
    bench_figure(bench, full, ours, "MB/s", BENCH_HIGHER, limit * part, limit_text);
    (void)snprintf(full, sizeof full, "read_%s_memory", name);
    bench_figure(bench, full, read_memory(syntax, fc_buf_span(text)), "B/B", BENCH_LOWER, 2,
                 "twice the text");
}

/* Decoding a JWT's payload, compared with libsodium. */
static void base64url_figure(struct bench *bench)
{
    struct fc_buf text = {}, out = {};
    fc_base64url_encode(fc_span_str(credential), &text);
    double start = bench_cpu_s();
    for (int i = 0; i < CREDENTIALS; i++) {
        fc_buf_clear(&out);
        bench_check(fc_base64url_decode(fc_buf_span(&text), &out), "base64url");
    }
    double between = bench_cpu_s(), mb = (double)text.len * CREDENTIALS / 1e6;
    for (int i = 0; i < CREDENTIALS; i++)
        if (sodium_base642bin(out.data, out.len, (const char *)text.data, text.len, nullptr,
                              nullptr, nullptr, sodium_base64_VARIANT_URLSAFE_NO_PADDING) != 0)
            bench_die("libsodium cannot decode the text");
    double limit = mb / (bench_cpu_s() - between);
    bench_figure(bench, "read_base64url_mb_per_s", mb / (between - start), "MB/s", BENCH_HIGHER,
                 limit, "libsodium");
    fc_buf_finish(&text);
    fc_buf_finish(&out);
}

void bench_read(struct bench *bench)
{
    static const char *const names[] = {
        "read_turtle_mb_per_s", "read_turtle_memory",   "read_ntriples_mb_per_s",
        "read_ntriples_memory", "read_jsonld_mb_per_s", "read_jsonld_memory",
        "canonical_us",         "credential_us",        nullptr};
    static const char *const base64_names[] = {"read_base64url_mb_per_s", nullptr};
    double whole, order;
    if (bench_wants(bench, base64_names))
        base64url_figure(bench);
    if (!bench_wants(bench, names))
        return;
    struct fc_buf turtle = make(put_turtle,
                                "@prefix dcat: <http://www.w3.org/ns/dcat#> .\n"
                                "@prefix dct: <http://purl.org/dc/terms/> .\n"
                                "@prefix xsd: <http://www.w3.org/2001/XMLSchema#> .\n",
                                "");
    struct fc_buf ntriples = as_ntriples(&turtle);
    struct fc_buf json = make(put_json,
                              "{\"@context\":\"https://semiceu.github.io/DCAT-AP/releases/3.0.0/"
                              "context/dcat-ap.jsonld\",\"@graph\":[",
                              "]}");
    fc_buf_append(&turtle, "", 1);
    fc_buf_append(&ntriples, "", 1);
    turtle.len--;
    ntriples.len--;
    figures(bench, "turtle", FC_RDF_TURTLE, &turtle, 1, "serd");
    figures(bench, "ntriples", FC_RDF_NTRIPLES, &ntriples, 1, "serd");
    figures(bench, "jsonld", FC_RDF_JSON_LD, &json, 1 / 3.0, "a third of yajl");
    credential_times(&whole, &order);
    bench_figure(bench, "canonical_us", order, "us", BENCH_LOWER, 100, "");
    bench_figure(bench, "credential_us", whole, "us", BENCH_LOWER, 0, "");
    fc_buf_finish(&turtle);
    fc_buf_finish(&ntriples);
    fc_buf_finish(&json);
}
