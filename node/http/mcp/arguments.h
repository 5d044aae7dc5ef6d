/* A tool's arguments. One table gives the input schema, checks a call and maps it to /v1. */
#ifndef FC_NODE_HTTP_MCP_ARGUMENTS_H
#define FC_NODE_HTTP_MCP_ARGUMENTS_H

#include "node/http/server/subrequest.h"

enum fc_mcp_argument_type {
    FC_MCP_ARG_TEXT,
    FC_MCP_ARG_TEXTS, /* one string is taken as a list of one */
    FC_MCP_ARG_COUNT, /* from 1 to `maximum` */
    FC_MCP_ARG_FLAG,
    FC_MCP_ARG_ID, /* 64 hexadecimal digits */
};

/* A table ends with a row without a name. */
struct fc_mcp_argument {
    const char *name;
    enum fc_mcp_argument_type type;
    const char *description;    /* NULL: none */
    const char *parameter;      /* of the /v1 route; NULL: the tool reads the argument itself */
    const char *const *choices; /* NULL: any text */
    unsigned preset, maximum;   /* of a count */
    bool required;
};

void fc_mcp_arguments_schema(struct fc_json *json, const char *key,
                             const struct fc_mcp_argument *table);
/* Null and "" count as absent. False: a sentence that names the remedy was appended to `error`. */
bool fc_mcp_arguments_check(const struct fc_mcp_argument *table, const struct fc_json_value *given,
                            struct fc_buf *error);
/* Adds checked arguments to the query, and the presets of absent counts. */
void fc_mcp_arguments_forward(const struct fc_mcp_argument *table,
                              const struct fc_json_value *given,
                              struct fc_http_subrequest *request);
/* Appends a message of /v1, with its quoted parameters renamed to the tool's arguments. */
void fc_mcp_arguments_reword(const struct fc_mcp_argument *table, const char *message,
                             struct fc_buf *out);

#endif
