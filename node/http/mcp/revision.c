#include "node/http/mcp/revision.h"

#include <string.h>

#include "store/util/append.h"
#include "store/util/json/base64.h"

#define META_PREFIX "io.modelcontextprotocol/"

static const char stateless_revision[] = "2026-07-28";

/* The newest first. */
static const char *const negotiated_revisions[] = {"2025-11-25", "2025-06-18", "2025-03-26",
                                                   "2024-11-05", nullptr};

const char *fc_mcp_revision_negotiate(const char *wanted)
{
    return fc_is_one_of(wanted, negotiated_revisions) ? wanted : negotiated_revisions[0];
}

void fc_mcp_revision_list(struct fc_json *json, const char *key)
{
    fc_json_array(json, key);
    fc_json_text(json, nullptr, stateless_revision);
    for (const char *const *revision = negotiated_revisions; *revision; revision++)
        fc_json_text(json, nullptr, *revision);
    fc_json_end(json);
}

static bool are_equal(const char *a, const char *b)
{
    return a && b && strcmp(a, b) == 0;
}

/* Whether the header's value is `name`, either as it is or encoded as "=?base64?TEXT?=". */
static bool is_name_in_header(const char *header, const char *name)
{
    if (!header || !name)
        return false;
    struct fc_buf encoded = {};
    fc_buf_text(&encoded, "=?base64?");
    fc_base64_encode(fc_span_str(name), &encoded);
    fc_buf_text(&encoded, "?=");
    const bool matches =
        are_equal(header, name) || fc_span_eq(fc_buf_span(&encoded), fc_span_str(header));
    fc_buf_finish(&encoded);
    return matches;
}

/* Checks that "_meta" is complete and that the headers agree with the body. Sets `out->error`. */
static void check_stateless_request(const struct fc_http_call *call,
                                    const struct fc_json_value *body, struct fc_mcp_revision *out)
{
    const char *method = fc_json_get_text(body, "method");
    const struct fc_json_value *params = fc_json_get(body, "params");
    const struct fc_json_value *meta = fc_json_get(params, "_meta");
    const char *stated = fc_json_get_text(meta, META_PREFIX "protocolVersion");

    out->error = FC_MCP_HEADER_MISMATCH;
    if (!stated ||
        fc_json_kind(fc_json_get(meta, META_PREFIX "clientCapabilities")) != FC_JSON_OBJECT) {
        out->error = FC_MCP_PARAMS;
        out->message =
            "\"_meta\" needs " META_PREFIX "protocolVersion and " META_PREFIX "clientCapabilities.";
    } else if (!are_equal(fc_http_header(call, "MCP-Protocol-Version"), stated)) {
        out->message = "The header MCP-Protocol-Version must have the version in \"_meta\".";
    } else if (!are_equal(fc_http_header(call, "Mcp-Method"), method)) {
        out->message = "The header Mcp-Method must have the request's method.";
    } else if (are_equal(method, "tools/call") &&
               !is_name_in_header(fc_http_header(call, "Mcp-Name"),
                                  fc_json_get_text(params, "name"))) {
        out->message = "The header Mcp-Name must have the tool's name.";
    } else {
        out->error = FC_MCP_NO_ERROR;
    }
}

struct fc_mcp_revision fc_mcp_revision_check(const struct fc_http_call *call,
                                             const struct fc_json_value *body)
{
    const struct fc_json_value *meta = fc_json_get(fc_json_get(body, "params"), "_meta");
    const char *stated = fc_json_get_text(meta, META_PREFIX "protocolVersion");
    const char *header = fc_http_header(call, "MCP-Protocol-Version");
    const char *method = fc_json_get_text(body, "method");
    struct fc_mcp_revision revision = {.requested = header ? header : stated};
    if (are_equal(method, "initialize")) /* no version has been agreed yet */
        return revision;

    if (are_equal(header, stateless_revision) || are_equal(stated, stateless_revision)) {
        revision.is_stateless = true;
        if (fc_json_kind(body) == FC_JSON_ARRAY) {
            revision.error = FC_MCP_REQUEST;
            revision.message = "This version has no batches: send each request by itself.";
        } else if (method && fc_json_get(body, "id")) {
            check_stateless_request(call, body, &revision);
        }
    } else if (revision.requested && !fc_is_one_of(revision.requested, negotiated_revisions)) {
        /* Only a stateless client, which states its version in "_meta", knows the newer error
         * code. */
        revision.error = stated ? FC_MCP_UNSUPPORTED_VERSION : FC_MCP_REQUEST;
        revision.message = "Unsupported MCP-Protocol-Version. Use one of those in \"supported\".";
    }
    return revision;
}
