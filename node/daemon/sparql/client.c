/* Triple store client: replaces, drops and reads named graphs, with SPARQL 1.1 Update or the Graph
 * Store Protocol. For one thread at a time. */
#include "node/daemon/sparql/internal.h"

#include <stdlib.h>

#include "node/daemon/sparql/mirror.h"
#include "store/rdf/graph/characters.h"
#include "store/util/append.h"
#include "store/util/os/file.h"
#include "store/util/text.h"

enum {
    SECRET_BYTES = 16 * 1024,
    RESPONSE_BYTES = 64 * 1024 * 1024,
    TIMEOUT_MS = 120 * 1000,
    REASON_BYTES = 200,
};

/* Appends a file's one line and a NUL, without a byte order mark or the line's end. */
static enum fc_err read_secret(const struct fc_home *home, const char *name, struct fc_buf *out,
                               struct fc_error *error)
{
    struct fc_buf file = {};
    char *path = fc_home_resolve(home, name);
    enum fc_err err = path ? fc_file_read(path, SECRET_BYTES, &file) : FC_E_NOMEM;
    struct fc_span text = fc_buf_span(&file);
    if (text.len >= 3 && memcmp(text.data, "\xef\xbb\xbf", 3) == 0)
        text = fc_span(text.data + 3, text.len - 3);
    while (text.len > 0 && text.data[text.len - 1] && strchr(" \t\r\n", text.data[text.len - 1]))
        text.len--;
    bool valid = err == FC_OK && fc_text_valid(text, 1, SECRET_BYTES);
    if (valid) {
        fc_buf_put(out, text);
        fc_buf_append(out, "", 1);
    } else {
        (void)fc_error_set(error, FC_E_IO, "cannot use %.200s: %s", name,
                           err == FC_OK ? "it must contain one line of UTF-8 text"
                                        : fc_file_err_text(err));
    }
    fc_buf_finish(&file);
    free(path);
    if (!valid)
        return FC_E_IO;
    return fc_buf_check(out);
}

enum fc_err fc_sparql_check_credentials(const struct fc_config_sparql *config,
                                        const struct fc_home *home, struct fc_error *error)
{
    const char *name = config->token_file ? config->token_file : config->password_file;
    struct fc_buf secret = {};
    const enum fc_err err = name ? read_secret(home, name, &secret, error) : FC_OK;
    fc_buf_finish(&secret);
    return err;
}

enum fc_err fc_sparql_open(struct fc_sparql_endpoint *endpoint,
                           const struct fc_config_sparql *config, const struct fc_home *home,
                           const atomic_bool *stop)
{
    struct fc_buf password = {};
    enum fc_err err = FC_OK;
    *endpoint = (struct fc_sparql_endpoint){.config = config};
    if (config->token_file) {
        fc_buf_text(&endpoint->authorization, "Bearer ");
        err = read_secret(home, config->token_file, &endpoint->authorization, &endpoint->error);
    } else if (config->password_file) {
        err = read_secret(home, config->password_file, &password, &endpoint->error);
    }
    const struct fc_fetch_setup setup = {
        .timeout_ms = TIMEOUT_MS,
        .bytes_max = RESPONSE_BYTES,
        .accept = config->update ? "application/sparql-results+json, */*;q=0.1"
                                 : "text/turtle, */*;q=0.1",
        .no_redirects = true,
        .user = config->user,
        .password = (const char *)password.data,
        .stop = stop};
    if (err == FC_OK)
        err = fc_fetch_create(&setup, &endpoint->fetch);
    fc_buf_finish(&password);
    return err;
}

void fc_sparql_close(struct fc_sparql_endpoint *endpoint)
{
    fc_fetch_destroy(endpoint->fetch);
    fc_buf_finish(&endpoint->authorization);
    fc_buf_finish(&endpoint->url);
    fc_buf_finish(&endpoint->body);
    fc_buf_finish(&endpoint->response);
    *endpoint = (struct fc_sparql_endpoint){};
}

/* Describes an HTTP error status in `endpoint->error`. Returns FC_E_FORMAT if the data may be to
 * blame, and otherwise FC_E_IO. */
static enum fc_err explain_status(struct fc_sparql_endpoint *endpoint, unsigned status)
{
    const struct fc_buf *response = &endpoint->response;
    char line[REASON_BYTES + 1];
    size_t len = 0;
    /* Only the first line: stores go on to quote the whole request. */
    for (; len < REASON_BYTES && len < response->len && response->data[len] >= ' '; len++)
        line[len] = (char)(response->data[len] < 0x7f ? response->data[len] : '?');
    line[len] = 0;
    const char *reason = line;
    if (status == 401 || status == 403)
        reason = "check the credentials under sparql in fedcat.yaml, and their right to write";
    else if (status / 100 == 3 || status == 404 || status == 405 || status == 415)
        reason = "check the URLs under sparql in fedcat.yaml";
    /* The data may have caused these statuses, so the caller can go on with other graphs. */
    bool refused = status == 400 || status == 413 || status == 422 || status == 500;
    return fc_error_set(&endpoint->error, refused ? FC_E_FORMAT : FC_E_IO,
                        "the store answered with status %u%s%s", status, reason[0] ? ": " : "",
                        reason);
}

/* With `may_be_absent`, 404 means that the graph does not exist, which is not an error. */
static enum fc_err send_request(struct fc_sparql_endpoint *endpoint,
                                struct fc_fetch_request request, bool may_be_absent)
{
    struct fc_fetch_head head;
    unsigned status = 0;
    if (endpoint->url.failed || endpoint->body.failed)
        return FC_E_NOMEM;
    request.authorization = (const char *)endpoint->authorization.data;
    fc_buf_clear(&endpoint->response);
    enum fc_err err = fc_fetch_ask(endpoint->fetch, &request, &endpoint->response, &head, &status,
                                   &endpoint->error);
    if (err != FC_OK)
        return err == FC_E_NOMEM ? err : FC_E_IO;
    if (may_be_absent && status == 404) {
        fc_buf_clear(&endpoint->response);
        return FC_OK;
    }
    if (status / 100 == 2)
        return FC_OK;
    return explain_status(endpoint, status);
}

static void percent_encode(struct fc_buf *out, const char *text)
{
    for (const uint8_t *at = (const uint8_t *)text; *at; at++)
        if (fc_ascii_letter(*at) || fc_ascii_digit(*at))
            fc_buf_append(out, at, 1);
        else
            fc_buf_format(out, "%%%02X", *at);
}

static const char *graph_url(struct fc_sparql_endpoint *endpoint, const char *name)
{
    fc_buf_clear(&endpoint->url);
    fc_buf_format(&endpoint->url, "%s?graph=", endpoint->config->graph_store);
    percent_encode(&endpoint->url, name);
    fc_buf_append(&endpoint->url, "", 1);
    return (const char *)endpoint->url.data;
}

/* Appends N-Triples to a SPARQL update, and protects literals from being unescaped twice.
 *
 * A store may expand code point escapes (a backslash, "u" or "U", and hex digits) before it parses
 * the update (SPARQL 1.1 Query, 19.2). In a literal such as "C:\\users", it would mistake the
 * second backslash and the "u" for the start of one. So a "u" or "U" after an escaped backslash is
 * itself written as a code point escape. That gives the right text whether the store expands
 * escapes before or during parsing. */
static void append_escaped_triples(struct fc_buf *out, struct fc_span triples)
{
    size_t from = 0;
    for (size_t i = 0; i + 2 < triples.len; i++) {
        if (triples.data[i] != '\\')
            continue;
        i++; /* now at the escaped character */
        uint8_t next = triples.data[i + 1];
        if (triples.data[i] == '\\' && (next == 'u' || next == 'U')) {
            fc_buf_append(out, triples.data + from, i + 1 - from);
            fc_buf_text(out, next == 'u' ? "\\u0075" : "\\u0055");
            from = i + 2;
        }
    }
    fc_buf_append(out, triples.data + from, triples.len - from);
}

/* Replaces all the graphs with one SPARQL Update request: a DROP for each graph, followed by one
 * INSERT DATA for those that have triples. */
static enum fc_err update(struct fc_sparql_endpoint *endpoint, const struct fc_sparql_graph *graphs,
                          size_t count)
{
    struct fc_buf *body = &endpoint->body;
    bool inserts = false;
    fc_buf_clear(body);
    for (size_t i = 0; i < count; i++)
        fc_buf_format(body, "%sDROP SILENT GRAPH <%s>", i > 0 ? ";\n" : "", graphs[i].name);
    for (size_t i = 0; i < count; i++) {
        if (graphs[i].triples.len == 0)
            continue;
        fc_buf_format(body, "%sGRAPH <%s> {\n", inserts ? "" : ";\nINSERT DATA {\n",
                      graphs[i].name);
        append_escaped_triples(body, graphs[i].triples);
        fc_buf_text(body, "}\n");
        inserts = true;
    }
    fc_buf_text(body, inserts ? "}\n" : "\n");
    return send_request(endpoint,
                        (struct fc_fetch_request){.url = endpoint->config->update,
                                                  .type = "application/sparql-update",
                                                  .body = fc_buf_span(body)},
                        false);
}

enum fc_err fc_sparql_write(struct fc_sparql_endpoint *endpoint,
                            const struct fc_sparql_graph *graphs, size_t count)
{
    enum fc_err err = FC_OK;
    /* `config->update` is the URL for SPARQL Update. Without it, the Graph Store Protocol is used,
     * which takes one request per graph. */
    if (count > 0 && endpoint->config->update)
        return update(endpoint, graphs, count);
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        bool drop = graphs[i].triples.len == 0;
        err = send_request(endpoint,
                           (struct fc_fetch_request){.url = graph_url(endpoint, graphs[i].name),
                                                     .method = drop ? "DELETE" : "PUT",
                                                     .type = drop ? nullptr : "text/turtle",
                                                     .body = graphs[i].triples},
                           drop);
    }
    return err;
}

enum fc_err fc_sparql_read(struct fc_sparql_endpoint *endpoint, const char *name,
                           struct fc_span *text)
{
    const struct fc_config_sparql *config = endpoint->config;
    struct fc_fetch_request request = {};
    if (config->update) {
        fc_buf_clear(&endpoint->body);
        fc_buf_text(&endpoint->body, "query=");
        percent_encode(&endpoint->body, "SELECT ?o WHERE { GRAPH <");
        percent_encode(&endpoint->body, name);
        percent_encode(&endpoint->body, "> { ?s ?p ?o } }");
        request.url = config->query ? config->query : config->update;
        request.type = "application/x-www-form-urlencoded";
        request.body = fc_buf_span(&endpoint->body);
    } else {
        request.url = graph_url(endpoint, name);
    }
    enum fc_err err = send_request(endpoint, request, !config->update);
    *text = fc_buf_span(&endpoint->response);
    return err;
}
