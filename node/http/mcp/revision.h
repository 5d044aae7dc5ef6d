/* Revisions of the Model Context Protocol. Up to 2025-11-25, a client agrees on one with
 * "initialize". Later ones are stateless: each request states its revision, and repeats its method
 * in the headers. */
#ifndef FC_NODE_HTTP_MCP_REVISION_H
#define FC_NODE_HTTP_MCP_REVISION_H

#include "node/http/mcp/tool.h"

/* JSON-RPC error codes. */
enum fc_mcp_error {
    FC_MCP_NO_ERROR = 0,
    FC_MCP_PARSE = -32700,
    FC_MCP_REQUEST = -32600,
    FC_MCP_METHOD = -32601,
    FC_MCP_PARAMS = -32602,
    FC_MCP_TRANSPORT = -32000,
    FC_MCP_HEADER_MISMATCH = -32020,
    FC_MCP_UNSUPPORTED_VERSION = -32022,
};

/* Returns the revision with which to answer "initialize": `wanted` if it can be negotiated, or else
 * the newest that can. */
const char *fc_mcp_revision_negotiate(const char *wanted);

/* Writes the array of all supported revisions. */
void fc_mcp_revision_list(struct fc_json *json, const char *key);

struct fc_mcp_revision {
    bool is_stateless;
    const char *requested;   /* borrowed from the request; NULL if it states none */
    enum fc_mcp_error error; /* if set, the request is refused with status 400 */
    const char *message;     /* constant; explains the error */
};

/* Finds the revision of a request's body, and checks the headers against it. */
struct fc_mcp_revision fc_mcp_revision_check(const struct fc_http_call *call,
                                             const struct fc_json_value *body);

#endif
