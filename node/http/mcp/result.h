/* The result of an MCP tool. A table of fields generates the output schema, and picks the members
 * to copy from a /v1 response. Empty members are left out, long ones are shortened, and the member
 * "truncated" lists everything that was cut. */
#ifndef FC_NODE_HTTP_MCP_RESULT_H
#define FC_NODE_HTTP_MCP_RESULT_H

#include "store/util/json/json.h"

enum fc_mcp_field_type {
    FC_MCP_ID,    /* a string that is never cut */
    FC_MCP_LINK,  /* a path of this server, returned as a URL */
    FC_MCP_TEXT,  /* prose */
    FC_MCP_NAMES, /* a list of strings; an object in the list is reduced to its name */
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
    const char *description; /* may be NULL */
    /* its path in the response, "member" or "member.member"; NULL means `name` */
    const char *source;
    const struct fc_mcp_field *items; /* for FC_MCP_PAGE */
};

struct fc_mcp_result {
    struct fc_json *json; /* an open object, owned by the result */
    const char *origin;   /* the scheme and host that links begin with */
    /* which translation to keep, in order of preference; each may be NULL */
    const char *languages[2];
    struct fc_buf truncations; /* the notes for "truncated", each followed by a NUL */
};

/* Writes the JSON Schema of an object with the fields of all `tables`, a list that ends with
 * NULL. */
void fc_mcp_result_schema(struct fc_json *json, const char *key,
                          const struct fc_mcp_field *const *tables);

/* Adds those of the table's members that `response` has. */
void fc_mcp_result_copy(struct fc_mcp_result *result, const struct fc_mcp_field *table,
                        const struct fc_json_value *response);

/* Adds a note to "truncated", unless it is already there. */
void fc_mcp_result_note_truncation(struct fc_mcp_result *result, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* Appends the result as JSON to `out`, and frees its contents. Returns FC_E_NOMEM on failure. */
FC_MUST_USE enum fc_err fc_mcp_result_finish(struct fc_mcp_result *result, struct fc_buf *out);

#endif
