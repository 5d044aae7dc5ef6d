#include "node/governance/member_client.h"

#include <poll.h>
#include <stdlib.h>
#include <string.h>

#include "node/governance/governance.h"
#include "node/ingest/crawl/credential.h"
#include "node/os/fetch.h"
#include "node/state/config/config.h"
#include "node/state/config/outbound.h"
#include "node/state/home/record_file.h"
#include "store/core/record/record.h"
#include "store/util/json/base64.h"

enum {
    STALL_MS = 30 * 1000,
    TIMEOUT_MS = 10 * 60 * 1000, /* the largest delta takes four minutes at 256 kbit/s */
    RATE_LIMIT_RETRIES = 5,
    RATE_LIMIT_WAIT_MS = 5000, /* if a node asks for a longer wait, the request fails instead */
    NODES_WANTED = 16,
    RESPONSE_BYTES_MAX = 32 * 1024 * 1024,
    LOG_PAGES_MAX = 10000
};

struct fc_member_client {
    struct fc_cli *cli;
    struct fc_fetch *fetch;
    char *base;                  /* without a trailing slash */
    struct fc_buf authorization; /* the NUL-terminated Authorization header value, or empty */
};

bool fc_member_is_url(const char *text)
{
    return strncmp(text, "https://", 8) == 0 || strncmp(text, "http://", 7) == 0;
}

void fc_member_close(struct fc_member_client *member)
{
    if (member) {
        fc_fetch_destroy(member->fetch);
        free(member->base);
        fc_buf_finish(&member->authorization);
        free(member);
    }
}

enum fc_exit fc_member_open(struct fc_cli *cli, const char *url, struct fc_member_client **out)
{
    static const struct fc_fetch_setup setup = {.timeout_ms = TIMEOUT_MS,
                                                .stall_ms = STALL_MS,
                                                .bytes_max = RESPONSE_BYTES_MAX,
                                                .accept = "*/*",
                                                .public_redirects = true};
    *out = nullptr;
    struct fc_member_client *member = calloc(1, sizeof *member);
    if (!member)
        return fc_cli_fail(cli, FC_E_NOMEM, "%s", url);

    fc_config_apply_outbound(&cli->home); /* the home's settings for outgoing connections */
    member->cli = cli;
    member->base = strdup(url);
    enum fc_err err = member->base ? fc_fetch_create(&setup, &member->fetch) : FC_E_NOMEM;
    if (err != FC_OK) {
        fc_member_close(member);
        return fc_cli_fail(cli, err, "%s", url);
    }

    for (size_t len = strlen(member->base); len > 0 && member->base[len - 1] == '/'; len--)
        member->base[len - 1] = 0;
    *out = member;
    if (fc_config_url_fits(member->base))
        return FC_EXIT_OK;
    fc_cli_warn(cli, "invalid node URL \"%.200s\"; example: https://node.example", url);
    return FC_EXIT_USAGE;
}

/* Prints the node's error message, or else what the HTTP status means for an applicant. */
static enum fc_exit report_http_error(const struct fc_member_client *member, const char *path,
                                      unsigned status, const struct fc_buf *body)
{
    struct fc_json_value *problem = nullptr;
    enum fc_err err = fc_json_parse(fc_buf_span(body), &problem, nullptr);
    const char *detail = err == FC_OK ? fc_json_get_text(problem, "detail") : nullptr;
    if (detail)
        fc_cli_warn(member->cli, "%s: %.300s", member->base, detail);
    else
        fc_cli_warn(member->cli, "%s%s returned HTTP %u: not a fedcat node", member->base, path,
                    status);
    if (status == 401 && member->authorization.len == 0)
        fc_cli_warn(member->cli, "ask for a reader's token, and name its file with --token-file");
    fc_json_free(problem);
    return detail ? FC_EXIT_REFUSED : FC_EXIT_USAGE;
}

struct response {
    unsigned status;
    struct fc_fetch_head head;
};

/* Sends a GET request, or a POST if there is a `body`, and repeats it if the node's rate limit asks
 * for a short wait. Any HTTP status counts as success. */
static enum fc_exit ask(struct fc_member_client *member, const char *path,
                        const struct fc_span *body, struct fc_buf *out, struct response *response)
{
    char *url = nullptr;
    struct fc_error error = {};
    if (asprintf(&url, "%s%s", member->base, path) < 0)
        return fc_cli_fail(member->cli, FC_E_NOMEM, "%s", member->base);

    const struct fc_fetch_request request = {
        .url = url,
        .authorization = (const char *)member->authorization.data,
        .type = body ? "application/octet-stream" : nullptr,
        .body = body ? *body : fc_span(nullptr, 0),
    };
    const size_t start = out->len;
    enum fc_err err;
    for (int retries = 0;; retries++) {
        err =
            fc_fetch_ask(member->fetch, &request, out, &response->head, &response->status, &error);
        if (err != FC_OK || response->status != 429 || retries == RATE_LIMIT_RETRIES ||
            response->head.retry_ms == 0 || response->head.retry_ms > RATE_LIMIT_WAIT_MS)
            break;
        out->len = start;
        poll(nullptr, 0, (int)response->head.retry_ms);
    }
    free(url);
    if (err == FC_OK)
        return FC_EXIT_OK;
    fc_cli_warn(member->cli, "%s: %s%s", member->base,
                error.text[0] ? error.text : fc_err_text(err),
                err == FC_E_DENIED ? ": specify that node's own URL if this is intended" : "");
    return fc_cli_exit(err);
}

/* Like `ask`, but fails unless the node has done what was asked. */
static enum fc_exit send_request(struct fc_member_client *member, const char *path,
                                 const struct fc_span *body, struct fc_buf *out)
{
    struct response response = {};
    const enum fc_exit status = ask(member, path, body, out, &response);
    if (status != FC_EXIT_OK)
        return status;
    if (response.status / 100 != 2)
        return report_http_error(member, path, response.status, out);
    if (body && strcmp(response.head.type, "text/html") == 0) { /* a proxy's login page */
        fc_cli_warn(member->cli, "%s%s: not a fedcat node; check the URL and its proxy",
                    member->base, path);
        return FC_EXIT_USAGE;
    }
    return FC_EXIT_OK;
}

static enum fc_exit get_json(struct fc_member_client *member, const char *path,
                             struct fc_json_value **value)
{
    struct fc_buf body = {};
    *value = nullptr;
    enum fc_exit status = send_request(member, path, nullptr, &body);
    if (status == FC_EXIT_OK && fc_json_parse(fc_buf_span(&body), value, nullptr) != FC_OK) {
        fc_cli_warn(member->cli, "%s%s: not a fedcat node", member->base, path);
        status = FC_EXIT_USAGE;
    }
    fc_buf_finish(&body);
    return status;
}

enum fc_exit fc_member_fetch_federation(struct fc_member_client *member, struct fc_bootfile *out)
{
    struct fc_json_value *charter = nullptr;
    struct fc_buf record = {};
    char path[96] = "/v1/records/";
    struct fc_error error = {};
    *out = (struct fc_bootfile){};
    enum fc_exit status = get_json(member, "/v1/charter", &charter);
    if (status == FC_EXIT_OK &&
        fc_json_get_hex32(charter, "federation", out->federation.b) != FC_OK) {
        fc_cli_warn(member->cli, "%s: not a fedcat node", member->base);
        status = FC_EXIT_USAGE;
    }
    fc_json_free(charter);

    /* The id is the hash of the first charter, so fetch that record. Parsing it overwrites
     * `out->federation` with the record's real hash, which must match the claimed id. */
    struct fc_hash claimed_id = out->federation;
    fc_hex(claimed_id.b, 32, path + strlen(path));
    if (status == FC_EXIT_OK)
        status = send_request(member, path, nullptr, &record);
    if (status == FC_EXIT_OK) {
        enum fc_err err = fc_bootfile_parse(fc_buf_span(&record), out, &error);
        if (err != FC_OK || !fc_hash_eq(&claimed_id, &out->federation)) {
            fc_cli_warn(member->cli, "%s: invalid first charter: %s", member->base,
                        error.text[0] ? error.text : "it belongs to another federation");
            status = FC_EXIT_REFUSED;
        }
    }
    fc_buf_finish(&record);
    return status;
}

enum fc_exit fc_member_fetch_charter(struct fc_member_client *member, struct fc_member_charter *out)
{
    struct fc_json_value *response = nullptr;
    *out = (struct fc_member_charter){};
    enum fc_exit status = get_json(member, "/v1/charter", &response);
    if (status == FC_EXIT_OK &&
        fc_json_get_hex32(response, "federation", out->federation.b) != FC_OK) {
        fc_cli_warn(member->cli, "%s: not a fedcat node", member->base);
        status = FC_EXIT_USAGE;
    }
    if (fc_json_get_hex32(response, "hash", out->hash.b) != FC_OK)
        out->hash = (struct fc_hash){{0}};
    out->is_disputed = fc_json_as_bool(fc_json_get(response, "disputed"));
    fc_json_free(response);
    return status;
}

static bool read_feed(const struct fc_json_value *participant, struct fc_member_feed *out)
{
    const char *version = fc_json_get_text(participant, "version");
    out->is_revoked = fc_json_as_bool(fc_json_get(participant, "revoked"));
    out->is_contested = fc_json_as_bool(fc_json_get(participant, "contested"));
    if (fc_json_get_uint(participant, "g", &out->g) != FC_OK ||
        fc_json_get_uint(participant, "r", &out->r) != FC_OK)
        return false;
    return !version || (fc_governance_version(version, &out->version) == FC_OK &&
                        fc_json_get_hex32(participant, "head", out->head.b) == FC_OK);
}

enum fc_exit fc_member_fetch_feed(struct fc_member_client *member,
                                  const struct fc_hash *participant, struct fc_member_feed *out)
{
    char path[128];
    struct fc_buf body = {};
    struct fc_json_value *json = nullptr;
    struct response response = {};
    *out = (struct fc_member_feed){};
    (void)snprintf(path, sizeof path, "/v1/participants/%s", fc_hex_of(participant));
    enum fc_exit status = ask(member, path, nullptr, &body, &response);
    if (status != FC_EXIT_OK || response.status == 404) {
        fc_buf_finish(&body);
        return status;
    }
    if (response.status != 200) {
        status = report_http_error(member, path, response.status, &body);
    } else if (fc_json_parse(fc_buf_span(&body), &json, nullptr) != FC_OK ||
               !read_feed(json, out)) {
        fc_cli_warn(member->cli, "%s%s: not a fedcat node", member->base, path);
        status = FC_EXIT_USAGE;
    }
    fc_json_free(json);
    fc_buf_finish(&body);
    return status;
}

enum fc_exit fc_member_fetch_head_proof(struct fc_member_client *member,
                                        const struct fc_hash *participant, struct fc_buf *out)
{
    /* The proof that some key is absent has the head in it, and no document. */
    char path[160];
    (void)snprintf(path, sizeof path, "/v1/participants/%s/proof?key=urn:fedcat:none",
                   fc_hex_of(participant));
    return send_request(member, path, nullptr, out);
}

/* Fetches the charter with this hash, inserts it at the start of `chain`, and sets `*hash` to its
 * predecessor. Returns false on failure, and `chain` must then be discarded. */
static bool prepend_charter(struct fc_member_client *member, struct fc_hash *hash,
                            struct fc_buf *chain)
{
    char path[96] = "/v1/records/";
    struct fc_buf bytes = {};
    struct fc_record record;
    struct fc_charter charter;
    fc_hex(hash->b, 32, path + strlen(path));
    const bool valid = send_request(member, path, nullptr, &bytes) == FC_EXIT_OK &&
                       fc_record_parse(fc_buf_span(&bytes), &record) == FC_OK &&
                       record.type == FC_RECORD_CHARTER && fc_hash_eq(&record.hash, hash) &&
                       fc_charter_parse(&record, &charter) == FC_OK;
    if (valid)
        *hash = charter.previous;
    fc_buf_append(&bytes, chain->data, chain->len);
    fc_buf_finish(chain);
    *chain = bytes;
    return valid && !bytes.failed && bytes.len <= FC_BOOTFILE_CHARTERS_BYTES_MAX;
}

bool fc_member_fetch_charters(struct fc_member_client *member, struct fc_bootfile *out)
{
    struct fc_member_charter charter;
    bool valid = true;
    const bool has_hash =
        fc_member_fetch_charter(member, &charter) == FC_EXIT_OK && !fc_hash_is_zero(&charter.hash);
    struct fc_hash hash = charter.hash;

    /* Walk back from the charter in force to the first, whose hash is the federation's id. */
    while (has_hash && valid && !fc_hash_eq(&hash, &out->federation))
        valid = prepend_charter(member, &hash, &out->charters);
    if (!valid) {
        fc_cli_warn(member->cli, "%s: cannot get its charters; going on without them",
                    member->base);
        fc_buf_finish(&out->charters);
    }
    return has_hash && valid && !charter.is_disputed;
}

/* Adds the nodes that have a public endpoint, up to the limit. */
static void add_nodes(const struct fc_json_value *page, struct fc_bootfile *out)
{
    const struct fc_json_value *nodes = fc_json_get(page, "nodes");
    for (size_t i = 0; i < fc_json_count(nodes) && out->node_count < NODES_WANTED; i++) {
        const struct fc_json_value *node = fc_json_at(nodes, i);
        const char *endpoint = fc_json_as_text(fc_json_at(fc_json_get(node, "endpoints"), 0));
        struct fc_key key;
        if (!endpoint || !fc_config_endpoint_fits(endpoint) ||
            fc_json_get_hex32(node, "key", key.b) != FC_OK)
            continue;
        if (fc_bootfile_add(out, &key, fc_span_str(endpoint)) != FC_OK)
            return;
    }
}

enum fc_exit fc_member_fetch_nodes(struct fc_member_client *member, const struct fc_key *from,
                                   struct fc_bootfile *out)
{
    char after[96] = "/v1/nodes?after=";
    fc_hex(from->b, 32, after + strlen(after));
    /* If too few nodes follow `from`, wrap around to the start of the list. */
    const char *const paths[] = {after, "/v1/nodes"};
    enum fc_exit status = FC_EXIT_OK;
    for (size_t i = 0; i < 2 && status == FC_EXIT_OK && out->node_count < NODES_WANTED; i++) {
        struct fc_json_value *page = nullptr;
        status = get_json(member, paths[i], &page);
        add_nodes(page, out);
        fc_json_free(page);
    }
    if (status == FC_EXIT_OK && out->node_count == 0) {
        fc_cli_warn(member->cli, "%s: no node of this federation accepts connections yet",
                    member->base);
        status = FC_EXIT_MISSING;
    }
    return status;
}

/* Appends the record of one item of /v1/changes, unless it is a head. */
static enum fc_exit append_record(struct fc_member_client *member,
                                  const struct fc_json_value *change, struct fc_buf *out)
{
    const char *type = fc_json_get_text(change, "type");
    const char *bytes = fc_json_get_text(fc_json_get(change, "as_signed"), "record");
    struct fc_buf record = {};
    if (type && strcmp(type, "head") == 0)
        return FC_EXIT_OK;

    enum fc_err err = bytes ? fc_base64_decode(fc_span_str(bytes), &record) : FC_E_FORMAT;
    fc_buf_append(out, record.data, record.len);
    fc_buf_finish(&record);
    if (err == FC_OK)
        err = out->len > FC_RECORD_FILE_BYTES_MAX ? FC_E_BOUND : fc_buf_check(out);
    if (err == FC_OK)
        return FC_EXIT_OK;
    return fc_cli_fail(member->cli, err, "%s: records", member->base);
}

static enum fc_exit use_token(struct fc_member_client *member, const char *token_file)
{
    struct fc_buf token = {};
    struct fc_error error;
    if (!fc_url_is_secure(member->base)) {
        fc_cli_warn(member->cli, "%s: a token is sent only over HTTPS", member->base);
        return FC_EXIT_USAGE;
    }
    enum fc_err err = fc_credential_read_secret("token file", token_file, &token, &error);
    if (err == FC_OK) {
        fc_buf_append(&member->authorization, "Bearer ", strlen("Bearer "));
        fc_buf_append(&member->authorization, token.data, token.len);
        fc_buf_append(&member->authorization, "", 1);
    } else {
        fc_cli_warn(member->cli, "%s", error.text);
    }
    fc_buf_finish(&token);
    if (member->authorization.failed)
        return fc_cli_fail(member->cli, FC_E_NOMEM, "%s", token_file);
    if (err == FC_OK)
        return FC_EXIT_OK;
    return fc_cli_exit(err);
}

static enum fc_exit read_records(struct fc_member_client *member, struct fc_buf *out)
{
    char path[128] = "/v1/changes?signed=1&limit=1000";
    for (int pages = 0; pages < LOG_PAGES_MAX; pages++) {
        struct fc_json_value *page = nullptr;
        enum fc_exit status = get_json(member, path, &page);
        const struct fc_json_value *changes = fc_json_get(page, "changes");
        for (size_t i = 0; i < fc_json_count(changes) && status == FC_EXIT_OK; i++)
            status = append_record(member, fc_json_at(changes, i), out);
        const char *cursor = fc_json_get_text(page, "cursor");
        bool more = cursor && fc_json_as_bool(fc_json_get(page, "more"));
        if (more)
            snprintf(path, sizeof path, "/v1/changes?signed=1&limit=1000&after=%.64s", cursor);
        fc_json_free(page);
        if (status != FC_EXIT_OK || !more)
            return status;
    }
    return fc_cli_fail(member->cli, FC_E_BOUND, "%s: the list of records does not end",
                       member->base);
}

enum fc_exit fc_member_fetch_records(struct fc_member_client *member, const char *token_file,
                                     struct fc_buf *out, struct fc_hash *charter)
{
    struct fc_member_charter in_force;
    enum fc_exit status = FC_EXIT_OK;
    if (token_file)
        status = use_token(member, token_file);
    if (status == FC_EXIT_OK)
        status = read_records(member, out);
    if (status == FC_EXIT_OK && charter) {
        status = fc_member_fetch_charter(member, &in_force);
        *charter = in_force.hash;
    }
    fc_buf_finish(&member->authorization);
    return status;
}

static enum fc_exit post_record(struct fc_member_client *member, const char *path,
                                struct fc_span record)
{
    struct fc_buf response = {};
    enum fc_exit status = send_request(member, path, &record, &response);
    fc_buf_finish(&response);
    return status;
}

enum fc_exit fc_member_submit_for_review(struct fc_member_client *member, struct fc_span record)
{
    return post_record(member, "/v1/applications", record);
}

enum fc_exit fc_member_propose_charter(struct fc_member_client *member, struct fc_span records)
{
    return post_record(member, "/v1/charter/drafts", records);
}

enum fc_exit fc_member_submit(struct fc_member_client *member, struct fc_span record)
{
    return post_record(member, "/v1/records", record);
}

enum fc_exit fc_member_submit_delta(struct fc_member_client *member, struct fc_span bundle)
{
    return post_record(member, "/v1/deltas", bundle);
}
