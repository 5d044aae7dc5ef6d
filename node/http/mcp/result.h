/* Builds the result of a Model Context Protocol (MCP) tool, as a compact copy of a response from
 * this node's HTTP API, /v1. A table of fields says which members to copy, and also serves to
 * generate the tool's output schema. Empty members are left out and long ones are shortened. The
 * result's member "truncated" lists everything that was cut. */
#ifndef FC_NODE_HTTP_MCP_RESULT_H
#define FC_NODE_HTTP_MCP_RESULT_H

#include "store/util/json/json.h"

enum fc_mcp_field_type {
    FC_MCP_ID,    /* a string that is never cut, such as an id, a date or a status */
    FC_MCP_LINK,  /* a path of this server, returned as a URL */
    FC_MCP_TEXT,  /* a string of prose, which is cut if it is long */
    FC_MCP_NAMES, /* a list of strings; an object in the list is reduced to its name */
    FC_MCP_URLS,  /* a list of strings, left out if it has only one */
    FC_MCP_NUMBER,
    FC_MCP_FLAG,        /* a boolean that is left out if false */
    FC_MCP_BOOL,        /* a boolean that is kept even if false */
    FC_MCP_OBJECT,      /* with whatever members it has */
    FC_MCP_OBJECT_LIST, /* a complete list of objects, whose fields the table `items` describes */
};

/* A table ends with a row without a name. */
struct fc_mcp_field {
    const char *name;
    enum fc_mcp_field_type type;
    const char *description; /* may be NULL */
    /* its path in the response, "member" or "member.member"; NULL means `name` */
    const char *source;
    const struct fc_mcp_field *items; /* for FC_MCP_OBJECT_LIST */
    /* Words a text from that member, or from the whole response if `source` is NULL, instead of
     * copying it. The field is left out if nothing is appended. */
    void (*word)(const struct fc_json_value *from, struct fc_buf *out);
};

struct fc_mcp_result {
    struct fc_json *json; /* an open object, owned by the result */
    const char *origin;   /* the scheme and host that links begin with */
    /* The languages in which to keep a translated text. languages[0] is the one that the client
     * asked for, and languages[1], the fallback, is the document's own. Each may be NULL. */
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
enum fc_err fc_mcp_result_finish(struct fc_mcp_result *result, struct fc_buf *out);

#endif
