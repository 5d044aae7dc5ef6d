/* The tools of the Model Context Protocol (MCP) server. A tool sends "subrequests", which are
 * internal requests to this node's HTTP API (/v1), and returns a compact form of their
 * responses. */
#ifndef FC_NODE_HTTP_MCP_TOOL_H
#define FC_NODE_HTTP_MCP_TOOL_H

#include "node/http/mcp/arguments.h"
#include "node/http/mcp/result.h"

struct fc_mcp_run;

struct fc_mcp_tool {
    const char *name, *title, *description;
    const struct fc_mcp_argument *arguments;
    /* the tables that describe its result, ending with NULL */
    const struct fc_mcp_field *const *fields;
    void (*run)(struct fc_mcp_run *run);
};

/* One call of a tool. It has failed if `error` is not empty. */
struct fc_mcp_run {
    struct fc_http_call *call;
    const struct fc_mcp_tool *tool;
    const struct fc_json_value *arguments; /* already validated; NULL if the call has none */
    struct fc_mcp_result result;
    struct fc_buf error;
    unsigned status; /* the HTTP status of the last subrequest */
};

extern const struct fc_mcp_tool fc_mcp_search, fc_mcp_list_facet_values; /* search_tools.c */
extern const struct fc_mcp_tool fc_mcp_get_entry, fc_mcp_get_proof;      /* entry_tools.c */

/* Writes the tool's definition as an item of a list. */
void fc_mcp_tool_describe(struct fc_json *json, const struct fc_mcp_tool *tool);

/* Runs the tool, and writes the members of a CallToolResult. */
void fc_mcp_tool_call(struct fc_json *json, const struct fc_mcp_tool *tool,
                      struct fc_http_call *call, const struct fc_json_value *arguments);

/* A string argument; NULL if it is absent or empty. */
const char *fc_mcp_run_text(const struct fc_mcp_run *run, const char *name);

/* Runs a subrequest. Unless its status is 200, it appends the response's message to `run->error`
 * and returns false. */
bool fc_mcp_run_fetch(struct fc_mcp_run *run, struct fc_http_subrequest *request,
                      struct fc_buf *body);

/* Like fc_mcp_run_fetch, but returns the parsed body, which the caller frees, or NULL on
 * failure. */
struct fc_json_value *fc_mcp_run_fetch_json(struct fc_mcp_run *run,
                                            struct fc_http_subrequest *request);

#endif
