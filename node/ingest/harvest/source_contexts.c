#include "node/ingest/harvest/source_contexts.h"

#include <stdlib.h>
#include <sys/stat.h>
#include <time.h>

#include "node/os/fetch.h"
#include "store/rdf/contexts/contexts.h"
#include "store/rdf/graph/parse_error.h"
#include "store/util/append.h"
#include "store/util/os/file.h"
#include "store/util/url.h"

enum { TIMEOUT_MS = 30 * 1000, FRESH_S = 24 * 60 * 60, NAME_BYTES = 16 };

/* Appends a document with only the "@context" of a response. Returns FC_E_FORMAT if it has none. */
static enum fc_err extract_context(struct fc_span body, struct fc_buf *out)
{
    struct fc_json_value *document = nullptr;
    enum fc_err err = fc_json_parse(body, &document, nullptr);
    const struct fc_json_value *context =
        err == FC_OK ? fc_json_get(document, "@context") : nullptr;
    if (context) {
        fc_buf_text(out, "{\"@context\":");
        err = fc_json_dump(context, out);
        fc_buf_text(out, "}");
    }
    fc_json_free(document);
    if (!context && err != FC_E_NOMEM)
        return FC_E_FORMAT;
    if (err != FC_OK)
        return err;
    return fc_buf_check(out);
}

/* Downloads a context to the file `path`. On failure, writes the reason to `problem`. */
static void download_context(const struct fc_source_contexts *contexts, const char *url,
                             const char *path, char *problem, size_t size)
{
    const struct fc_fetch_setup setup = {.timeout_ms = TIMEOUT_MS,
                                         .bytes_max = FC_CONTEXT_BYTES_MAX,
                                         .accept = "application/ld+json, application/json;q=0.9",
                                         .public_only = !contexts->any_address};
    struct fc_fetch *fetch = nullptr;
    struct fc_buf body = {}, context = {};
    char encoded[FC_FETCH_URL_BYTES];
    struct fc_error error = {};
    unsigned status = 0;

    /* Resolving against a dummy base percent-encodes the absolute URL. */
    enum fc_err err = FC_E_ARG;
    if (fc_fetch_resolve("http://localhost/", url, encoded))
        err = fc_fetch_create(&setup, &fetch);
    if (err == FC_OK)
        err = fc_fetch_get(fetch, encoded, &body, &status, &error);
    if (err == FC_OK && status != 200)
        err = fc_error_set(&error, FC_E_MISSING, "the server responded with status %u", status);
    if (err == FC_OK) {
        err = extract_context(fc_buf_span(&body), &context);
        if (err == FC_E_FORMAT)
            (void)fc_error_set(&error, err, "the response is not a JSON-LD context");
    }
    if (err == FC_OK)
        err = fc_file_write(path, fc_buf_span(&context), 0600, false);
    if (err != FC_OK) {
        fc_rdf_snprintf(problem, size, "this context cannot be downloaded: %s",
                        error.text[0] ? error.text : fc_err_text(err));
    }
    fc_fetch_destroy(fetch);
    fc_buf_finish(&body);
    fc_buf_finish(&context);
}

/* Downloads a context unless its copy is fresh. Each URL is tried once per harvest. */
static enum fc_err refresh_copy(struct fc_source_contexts *contexts, struct fc_span url,
                                const char *path)
{
    struct stat status;
    bool has_copy = stat(path, &status) == 0;
    size_t i = 0;
    while (i < contexts->count && !fc_span_eq(fc_span_str(contexts->tried[i].url), url))
        i++;
    bool is_fresh = has_copy && time(nullptr) - status.st_mtime < FRESH_S;
    bool was_tried = i < contexts->count;
    if (is_fresh || was_tried || i == FC_SOURCE_CONTEXTS_MAX)
        return FC_OK;

    contexts->tried[i].url = (char *)fc_span_dup(url);
    if (!contexts->tried[i].url)
        return FC_E_NOMEM;
    contexts->count++;
    download_context(contexts, contexts->tried[i].url, path, contexts->tried[i].problem,
                     sizeof contexts->tried[i].problem);
    /* The old copy is used if the download failed, so there is nothing to report. */
    if (has_copy)
        contexts->tried[i].problem[0] = 0;
    return FC_OK;
}

enum fc_err fc_source_contexts_get(void *ctx, const struct fc_hash *publisher, struct fc_span url,
                                   struct fc_buf *content)
{
    struct fc_source_contexts *contexts = ctx;
    char name[(2 * NAME_BYTES) + 1], *path;
    (void)publisher;
    contexts->was_used = true;
    if (!fc_url_is_web(url))
        return FC_E_MISSING;
    const struct fc_hash hash = fc_hash("fedcat.context.1", url);
    fc_hex(hash.b, NAME_BYTES, name);
    if (asprintf(&path, "%s/context-%s", contexts->folder, name) < 0)
        return FC_E_NOMEM;
    enum fc_err err = refresh_copy(contexts, url, path);
    if (err == FC_OK)
        err = fc_file_read(path, FC_CONTEXT_BYTES_MAX, content);
    free(path);
    return err;
}

bool fc_source_contexts_failed(const struct fc_source_contexts *contexts)
{
    size_t i = 0;
    while (i < contexts->count && !contexts->tried[i].problem[0])
        i++;
    return i < contexts->count;
}

void fc_source_contexts_report(const struct fc_source_contexts *contexts,
                               struct fc_rdf_diagnostics *diagnostics)
{
    diagnostics->file = nullptr;
    for (size_t i = 0; i < contexts->count; i++) {
        if (contexts->tried[i].problem[0]) {
            (void)fc_rdf_diagnostics_add(diagnostics, FC_RDF_DIAGNOSTIC_PLACE,
                                         fc_span_str(contexts->tried[i].url),
                                         fc_span_str(contexts->tried[i].problem));
        }
    }
}

void fc_source_contexts_finish(struct fc_source_contexts *contexts)
{
    for (size_t i = 0; i < contexts->count; i++)
        free(contexts->tried[i].url);
    contexts->count = 0;
}
