/* A tool's result. One table gives the output schema and picks the members from a /v1 response.
 * Empty members are left out, long ones are cut, and "truncated" lists every cut. */
#ifndef FC_NODE_HTTP_MCP_RESULT_H
#define FC_NODE_HTTP_MCP_RESULT_H

#include "store/util/json/json.h"

enum fc_mcp_field_type {
    FC_MCP_ID,    /* a string that is never cut */
    FC_MCP_LINK,  /* a path of this server, returned as a URL */
    FC_MCP_TEXT,  /* prose */
    FC_MCP_NAMES, /* a list of strings; of an object in it, its name */
    FC_MCP_URLS,  /* a list of strings, left out if it has only one */
    FC_MCP_NUMBER,
    FC_MCP_FLAG, /* left out if false */
    FC_MCP_BOOL,
    FC_MCP_OBJECT, /* with whatever members it has */
    FC_MCP_PAGE,   /* a list of objects with the members `items`; never cut */
};

/* A table ends with a row without a name. */
struct fc_mcp_field {
    const char *name;
    enum fc_mcp_field_type type;
    const char *description; /* NULL: none */
    const char *source;      /* in the response, as "member" or "member.member"; NULL: `name` */
    const struct fc_mcp_field *items;
};

struct fc_mcp_result {
    struct fc_json *json;     /* an open object */
    const char *origin;       /* what links begin with */
    const char *languages[2]; /* of texts to keep, in order of preference; NULL: none */
    struct fc_buf cuts;       /* sentences, each followed by a NUL */
};

/* The schema of an object with the members of these tables, the last of which is NULL. */
void fc_mcp_result_schema(struct fc_json *json, const char *key,
                          const struct fc_mcp_field *const *tables);
/* Adds those of the table's members that `response` has. */
void fc_mcp_result_copy(struct fc_mcp_result *result, const struct fc_mcp_field *table,
                        const struct fc_json_value *response);
/* Notes a cut, unless the same one is noted already. */
void fc_mcp_result_cut(struct fc_mcp_result *result, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
/* Appends the result as JSON to `out`, and frees it. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_mcp_result_finish(struct fc_mcp_result *result, struct fc_buf *out);

#endif
