/* The arguments of a tool of the Model Context Protocol (MCP) server. A tool does its work by
 * sending internal requests to this node's HTTP API, /v1. Each tool has a table of its arguments.
 * That table is used to generate the tool's input schema, to validate a call, and to turn the
 * arguments into the query parameters of the /v1 request. */
#ifndef FC_NODE_HTTP_MCP_ARGUMENTS_H
#define FC_NODE_HTTP_MCP_ARGUMENTS_H

#include "node/http/server/subrequest.h"

enum fc_mcp_argument_type {
    FC_MCP_ARG_TEXT,
    FC_MCP_ARG_TEXTS, /* a list of strings; a single string counts as a list of one */
    FC_MCP_ARG_COUNT, /* from 1 to `maximum` */
    FC_MCP_ARG_FLAG,
    FC_MCP_ARG_ID, /* 64 hexadecimal digits */
};

/* A table ends with a row without a name. */
struct fc_mcp_argument {
    const char *name;
    enum fc_mcp_argument_type type;
    const char *description;    /* may be NULL */
    const char *parameter;      /* its name in the /v1 route, or NULL if the tool reads it itself */
    const char *const *choices; /* the allowed texts, ending with NULL; NULL allows any */
    unsigned default_count, maximum; /* for FC_MCP_ARG_COUNT */
    bool required;
};

/* Whether the value is missing, null or an empty text. */
bool fc_mcp_argument_is_absent(const struct fc_json_value *value);

/* Writes the table as a JSON Schema under `key`. */
void fc_mcp_arguments_schema(struct fc_json *json, const char *key,
                             const struct fc_mcp_argument *table);

/* Validates the `given` arguments; null and "" count as absent. On failure it appends the problem
 * and its remedy to `error`, and returns false. */
bool fc_mcp_arguments_check(const struct fc_mcp_argument *table, const struct fc_json_value *given,
                            struct fc_buf *error);

/* Adds validated arguments to the query of `request`. An absent count gets its default. */
void fc_mcp_arguments_forward(const struct fc_mcp_argument *table,
                              const struct fc_json_value *given,
                              struct fc_http_subrequest *request);

/* Appends an error message from /v1. If it starts with a quoted parameter, that is replaced by the
 * name of the tool's argument. */
void fc_mcp_arguments_reword(const struct fc_mcp_argument *table, const char *message,
                             struct fc_buf *out);

#endif
