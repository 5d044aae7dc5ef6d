#include "node/governance/member_request.h"

#include <inttypes.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "node/ingest/crawl/credential.h"
#include "node/os/fetch_retry.h"
#include "node/state/config/config.h"
#include "node/state/config/outbound.h"

enum {
    STALL_MS = 30 * 1000,
    TIMEOUT_MS = 10 * 60 * 1000, /* the largest response takes nine minutes at 500 kbit/s */
    RESPONSE_BYTES_MAX = 32 * 1024 * 1024,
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

enum fc_exit fc_member_use_token(struct fc_member_client *member, const char *token_file)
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

static void end_progress(const struct fc_member_client *member)
{
    if (member->progress)
        fc_progress_end(member->progress);
}

enum fc_exit fc_member_fail_as_stranger(const struct fc_member_client *member, const char *path)
{
    end_progress(member);
    fc_cli_warn(member->cli, "%s%s: not a fedcat node; check the URL and its proxy", member->base,
                path);
    return FC_EXIT_USAGE;
}

/* For an error page that does not come from a node. */
static enum fc_exit report_proxy_error(const struct fc_member_client *member,
                                       const struct fc_member_request *request,
                                       const struct fc_fetch_head *head)
{
    const unsigned status = request->status;
    if (fc_fetch_says_later(status, head) || fc_fetch_status_is_temporary(status)) {
        char text[100];
        fc_fetch_explain_later(status, head, text, sizeof text);
        fc_cli_warn(member->cli, "%s %s", member->base, text);
        return FC_EXIT_BUSY;
    }
    if (status == 413 && request->body) {
        fc_cli_warn(
            member->cli,
            "%s: its proxy refuses a request of %zu bytes as too large; ask its operator to "
            "raise the limit on the size of requests",
            member->base, request->body->len);
        return FC_EXIT_REFUSED;
    }
    if (status == 401 || status == 403 || status == 407) {
        fc_cli_warn(member->cli, "%s%s: a proxy or firewall denies access (HTTP %u)", member->base,
                    request->path, status);
        return FC_EXIT_REFUSED;
    }
    fc_cli_warn(member->cli, "%s%s returned HTTP %u: not a fedcat node", member->base,
                request->path, status);
    return FC_EXIT_USAGE;
}

static enum fc_exit report_http_error(const struct fc_member_client *member,
                                      const struct fc_member_request *request,
                                      const struct fc_fetch_head *head, struct fc_span body)
{
    struct fc_json_value *problem = nullptr;
    const bool is_json = fc_json_parse(body, &problem, nullptr) == FC_OK;
    const char *detail = is_json ? fc_json_get_text(problem, "detail") : nullptr;
    enum fc_exit status = FC_EXIT_REFUSED;
    if (detail)
        fc_cli_warn(member->cli, "%s: %.600s", member->base, detail);
    else
        status = report_proxy_error(member, request, head);
    if (detail && request->status == 401 && member->authorization.len == 0)
        fc_cli_warn(member->cli, "ask for a reader's token, and name its file with --token-file");
    fc_json_free(problem);
    return fc_fetch_says_later(request->status, head) ? FC_EXIT_BUSY : status;
}

/* A script gets only the outcome. */
static void wait_before_retry(const struct fc_member_client *member, uint64_t delay_ms)
{
    end_progress(member);
    if (isatty(STDERR_FILENO))
        fc_cli_note(member->cli, "%s is busy or unavailable; trying again in %" PRIu64 " s",
                    member->base, delay_ms / 1000);
    (void)poll(nullptr, 0, (int)delay_ms);
}

/* Any HTTP status counts as success. */
static enum fc_err ask(struct fc_member_client *member, struct fc_member_request *request,
                       struct fc_buf *out, struct fc_fetch_head *head, struct fc_error *error)
{
    char *url = nullptr;
    if (asprintf(&url, "%s%s", member->base, request->path) < 0)
        return FC_E_NOMEM;
    const struct fc_fetch_request fetch = {
        .url = url,
        .authorization = (const char *)member->authorization.data,
        .type = request->body ? "application/octet-stream" : nullptr,
        .body = request->body ? *request->body : fc_span(nullptr, 0),
    };
    struct fc_fetch_retry retry = {.is_node_known = member->has_answered};
    const size_t start = out->len;
    enum fc_err err;
    uint64_t delay_ms;
    do {
        out->len = start;
        err = fc_fetch_ask(member->fetch, &fetch, out, head, &request->status, error);
        retry.is_node_known |= member->expects_breaks && err != FC_OK && head->was_sent;
        delay_ms = fc_fetch_retry_delay_ms(&retry, err, request->status, head);
        if (delay_ms > 0)
            wait_before_retry(member, delay_ms);
    } while (delay_ms > 0 && !request->can_shrink);
    free(url);
    request->wants_less =
        request->can_shrink && (delay_ms > 0 || (err == FC_OK && request->status == 413));
    return err;
}

enum fc_exit fc_member_send(struct fc_member_client *member, struct fc_member_request *request,
                            struct fc_buf *out)
{
    struct fc_error error = {};
    struct fc_fetch_head head = {};
    const size_t start = out->len;
    const enum fc_err err = ask(member, request, out, &head, &error);
    request->is_missing = request->may_be_missing && err == FC_OK && request->status == 404;
    if (request->wants_less || request->is_missing)
        return FC_EXIT_OK;
    if (err != FC_OK || request->status / 100 != 2)
        end_progress(member);
    if (err != FC_OK) {
        fc_cli_warn(member->cli, "%s: %s%s", member->base,
                    error.text[0] ? error.text : fc_err_text(err),
                    err == FC_E_DENIED ? ": specify that node's own URL if this is intended" : "");
        return fc_cli_exit(err);
    }
    if (request->status / 100 != 2)
        return report_http_error(member, request, &head, fc_span_from(fc_buf_span(out), start));
    if (request->body && strcmp(head.type, "text/html") == 0) /* a proxy's login page */
        return fc_member_fail_as_stranger(member, request->path);
    member->has_answered = true;
    return FC_EXIT_OK;
}

enum fc_exit fc_member_send_json(struct fc_member_client *member, struct fc_member_request *request,
                                 struct fc_json_value **out)
{
    struct fc_buf body = {};
    *out = nullptr;
    enum fc_exit status = fc_member_send(member, request, &body);
    if (status == FC_EXIT_OK && !request->wants_less && !request->is_missing &&
        fc_json_parse(fc_buf_span(&body), out, nullptr) != FC_OK)
        status = fc_member_fail_as_stranger(member, request->path);
    fc_buf_finish(&body);
    return status;
}
