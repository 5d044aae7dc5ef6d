#include "node/http/server/paging.h"

#include "node/http/server/inside.h"

const char *fc_paging_parameter(struct fc_http_call *call)
{
    static const char overridden[] = "ignored parameters: cursor (\"after\" takes precedence)";
    struct fc_span cursor, after;
    if (!fc_http_query(call, "cursor", &cursor))
        return "after";
    if (!fc_http_query(call, "after", &after))
        return "cursor";
    if (!fc_span_eq(after, cursor))
        fc_http_prepend_note(call, fc_span_str(overridden));
    return "after";
}
