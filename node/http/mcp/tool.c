#include "node/http/mcp/tool.h"

#include <string.h>

#include "store/util/append.h"

void fc_mcp_tool_describe(struct fc_json *json, const struct fc_mcp_tool *tool)
{
    fc_json_object(json, nullptr);
    fc_json_text(json, "name", tool->name);
    fc_json_text(json, "title", tool->title);
    fc_json_text(json, "description", tool->description);
    fc_mcp_arguments_schema(json, "inputSchema", tool->arguments);
    fc_mcp_result_schema(json, "outputSchema", tool->fields);
    fc_json_object(json, "annotations");
    fc_json_text(json, "title", tool->title);
    fc_json_bool(json, "readOnlyHint", true);
    fc_json_bool(json, "destructiveHint", false);
    fc_json_bool(json, "idempotentHint", true);
    fc_json_bool(json, "openWorldHint", false); /* it reads only this node's replica */
    fc_json_end(json);
    fc_json_end(json);
}

/* A successful result is JSON, and is sent twice: as a string, and verbatim as
 * "structuredContent". */
static void write_content(struct fc_json *json, struct fc_span text, bool is_error)
{
    fc_json_array(json, "content");
    fc_json_object(json, nullptr);
    fc_json_text(json, "type", "text");
    fc_json_span(json, "text", text);
    fc_json_end(json);
    fc_json_end(json);
    if (!is_error)
        fc_json_made(json, "structuredContent", text);
    fc_json_bool(json, "isError", is_error);
}

void fc_mcp_tool_call(struct fc_json *json, const struct fc_mcp_tool *tool,
                      struct fc_http_call *call, const struct fc_json_value *arguments)
{
    char origin[FC_HTTP_BASE_BYTES];
    struct fc_buf text = {};
    struct fc_mcp_run run = {.call = call,
                             .tool = tool,
                             .arguments = arguments,
                             .result = {.json = fc_json_create(), .origin = origin}};
    /* Remove the root path from the base URL, because the paths in /v1 responses include it. */
    size_t len = strlen(fc_http_base(call, origin)) - strlen(fc_http_root(call));
    origin[len] = '\0';

    fc_json_object(run.result.json, nullptr);
    if (fc_mcp_arguments_check(tool->arguments, arguments, &run.error))
        tool->run(&run);

    if (fc_mcp_result_finish(&run.result, &text) != FC_OK || run.error.failed)
        write_content(json, fc_span_str("The node is out of memory. Try again later."), true);
    else if (run.error.len > 0)
        write_content(json, fc_buf_span(&run.error), true);
    else
        write_content(json, fc_buf_span(&text), false);
    fc_buf_finish(&text);
    fc_buf_finish(&run.error);
}

const char *fc_mcp_run_text(const struct fc_mcp_run *run, const char *name)
{
    const char *text = fc_json_get_text(run->arguments, name);
    return text && text[0] ? text : nullptr;
}

bool fc_mcp_run_fetch(struct fc_mcp_run *run, struct fc_http_subrequest *request,
                      struct fc_buf *body)
{
    struct fc_json_value *problem = nullptr;
    run->status = fc_http_subrequest_run(run->call, request, body);
    if (run->status == 200)
        return true;

    const char *detail = nullptr;
    if (fc_json_parse(fc_buf_span(body), &problem, nullptr) == FC_OK)
        detail = fc_json_get_text(problem, "detail");
    fc_mcp_arguments_reword(run->tool->arguments, detail ? detail : "The request failed.",
                            &run->error);
    if (run->status == 503)
        fc_buf_text(&run->error, " Try again in a few seconds.");
    fc_json_free(problem);
    return false;
}

struct fc_json_value *fc_mcp_run_fetch_json(struct fc_mcp_run *run,
                                            struct fc_http_subrequest *request)
{
    struct fc_buf body = {};
    struct fc_json_value *response = nullptr;
    if (fc_mcp_run_fetch(run, request, &body) &&
        fc_json_parse(fc_buf_span(&body), &response, nullptr) != FC_OK)
        fc_buf_text(&run->error, "The node cannot convert its response. Use its /v1 API instead.");
    fc_buf_finish(&body);
    return response;
}
