/* A handler's access to the request and to the node's state. The functions are declared in http.h.
 *
 * `call->params` holds the named segments of the path, and `call->fields` the parameters of the
 * query. The functions that validate a parameter answer the call with 400 if it is invalid, and
 * then return false. */
#include <stdio.h>
#include <string.h>

#include "node/http/server/inside.h"
#include "store/util/ascii.h"

bool fc_http_is_head(const struct fc_http_call *call)
{
    return call->head;
}

struct fc_span fc_http_path(const struct fc_http_call *call)
{
    return call->path;
}

struct fc_span fc_http_query_string(const struct fc_http_call *call)
{
    return call->query;
}

struct fc_span fc_http_param(const struct fc_http_call *call, const char *name)
{
    for (size_t i = 0; i < call->param_count; i++)
        if (fc_span_eq(call->params[i].name, fc_span_str(name)))
            return call->params[i].value;
    return fc_span(nullptr, 0);
}

/* Finds occurrence number `index`, counted from 0, of a query parameter that may be repeated. */
bool fc_http_query_at(const struct fc_http_call *call, const char *name, size_t index,
                      struct fc_span *value)
{
    for (size_t i = 0; i < call->field_count; i++) {
        if (!fc_span_eq(call->fields[i].name, fc_span_str(name)))
            continue;
        if (index == 0) {
            *value = call->fields[i].value;
            return true;
        }
        index--;
    }
    return false;
}

bool fc_http_query(const struct fc_http_call *call, const char *name, struct fc_span *value)
{
    return fc_http_query_at(call, name, 0, value);
}

struct fc_span fc_http_body(const struct fc_http_call *call)
{
    return fc_buf_span(&call->body);
}

/* Reads an optional integer parameter. `min` is 0 or 1. */
static bool query_number(struct fc_http_call *call, const char *name, uint64_t min, uint64_t max,
                         uint64_t *out)
{
    struct fc_span text;
    uint64_t value;
    if (!fc_http_query(call, name, &text))
        return true;
    if (fc_span_uint(text, max, &value) && value >= min) {
        *out = value;
        return true;
    }
    fc_http_fail(call, 400, "QUERY", "\"%s\" must be an integer %s%llu.", name,
                 min ? "from 1 to " : "from 0 to ", (unsigned long long)max);
    return false;
}

bool fc_http_query_uint(struct fc_http_call *call, const char *name, uint64_t max, uint64_t *out)
{
    return query_number(call, name, 0, max, out);
}

bool fc_http_query_count(struct fc_http_call *call, const char *name, uint64_t max, uint64_t *out)
{
    return query_number(call, name, 1, max, out);
}

bool fc_http_parse_bool(struct fc_span text, bool *out)
{
    bool yes = fc_ascii_eq(text, "true") || fc_ascii_eq(text, "1");
    if (!yes && !fc_ascii_eq(text, "false") && !fc_ascii_eq(text, "0"))
        return false;
    *out = yes;
    return true;
}

bool fc_http_query_bool(struct fc_http_call *call, const char *name, bool *out)
{
    struct fc_span text;
    if (!fc_http_query(call, name, &text) || fc_http_parse_bool(text, out))
        return true;
    fc_http_fail(call, 400, "QUERY", "\"%s\" must be " FC_HTTP_BOOL_WORDS ".", name);
    return false;
}

static void refuse_unknown_parameter(struct fc_http_call *call, struct fc_span name,
                                     const char *const names[])
{
    char known[2000] = "";
    size_t len = 0;
    for (size_t i = 0; names[i] && len < sizeof known; i++)
        len += (size_t)snprintf(known + len, sizeof known - len, "%s%s", i ? ", " : "", names[i]);
    const int quoted_len =
        name.len < FC_HTTP_QUOTED_NAME_BYTES ? (int)name.len : FC_HTTP_QUOTED_NAME_BYTES;
    fc_http_fail(call, 400, "QUERY", "Unknown parameter \"%.*s\". Supported parameters: %s.",
                 quoted_len, (const char *)name.data, names[0] ? known : "none");
}

/* Refuses any query parameter that is not in `names`, a list that ends with NULL. */
bool fc_http_query_only(struct fc_http_call *call, const char *const names[])
{
    for (size_t i = 0; i < call->field_count; i++) {
        struct fc_span name = call->fields[i].name;
        size_t k = 0;
        while (names[k] && !fc_span_eq(name, fc_span_str(names[k])))
            k++;
        if (!names[k]) {
            refuse_unknown_parameter(call, name, names);
            return false;
        }
    }
    return true;
}

/* Tells the user where to find the hash that this path parameter takes. */
static const char *hash_source_hint(const char *name)
{
    if (strcmp(name, "participant") == 0)
        return "listed by /v1/participants";
    if (strcmp(name, "key") == 0)
        return "in an entry's \"key_hash\"";
    return "in the \"record\" field of /v1/changes";
}

bool fc_http_param_hash(struct fc_http_call *call, const char *name, struct fc_hash *out)
{
    if (fc_span_unhex(fc_http_param(call, name), out->b, 32))
        return true;
    fc_http_fail(call, 400, "PATH", "\"%s\" must be 64 hexadecimal digits, as %s.", name,
                 hash_source_hint(name));
    return false;
}

/* -- node state -------------------------------------------------------------------------------- */

/* Opens the call's snapshot of the replica, unless it is open. `tools` is a store reader and a
 * compressor, borrowed from the server's pool. */
enum fc_err fc_http_begin_reading(struct fc_http_call *call)
{
    enum fc_err err = FC_OK;
    if (!call->tools)
        err = fc_toolbox_take(call->server->toolbox, &call->tools);
    if (err == FC_OK && !call->replica)
        err = fc_reader_begin(call->tools->reader, &call->replica);
    return err;
}

struct fc_replica *fc_http_replica_if_readable(struct fc_http_call *call)
{
    return fc_http_begin_reading(call) == FC_OK ? call->replica : nullptr;
}

struct fc_replica *fc_http_replica(struct fc_http_call *call)
{
    enum fc_err err = fc_http_begin_reading(call);
    if (err != FC_OK) {
        fc_http_fail(call, 503, fc_err_name(err), "The store cannot be read at the moment: %s.",
                     fc_err_text(err));
    }
    return call->replica;
}

uint64_t fc_http_now_ms(const struct fc_http_call *call)
{
    return call->now_ms;
}

struct fc_scanner *fc_http_scanner(const struct fc_http_call *call)
{
    return call->server->setup.scanner;
}

const struct fc_roots *fc_http_roots(const struct fc_http_call *call)
{
    return call->server->setup.roots;
}

struct fc_board *fc_http_board(const struct fc_http_call *call)
{
    return call->server->setup.log->board;
}

const struct fc_home *fc_http_home(const struct fc_http_call *call)
{
    return call->server->setup.home;
}

const char *fc_http_operator_name(const struct fc_http_call *call)
{
    return call->server->setup.operator_name;
}

char *const *fc_http_witnesses(const struct fc_http_call *call, uint32_t *count)
{
    *count = call->server->setup.config->witnesses_count;
    return call->server->setup.config->witnesses;
}

struct fc_interop *fc_http_interop(const struct fc_http_call *call)
{
    return call->server->setup.interop;
}
