#include "node/http/server/paging.h"

#include "node/http/server/inside.h"

const char *fc_paging_parameter(struct fc_http_call *call, fc_paging_check *is_position,
                                void *context)
{
    static const char overridden[] = "ignored parameters: cursor (\"after\" takes precedence)";
    static const char invalid[] = "ignored parameters: cursor (not a position in this list)";
    struct fc_span cursor, after;
    if (!fc_http_query(call, "cursor", &cursor))
        return "after";
    if (fc_http_query(call, "after", &after)) {
        if (!fc_span_eq(after, cursor))
            fc_http_prepend_note(call, fc_span_str(overridden));
        return "after";
    }
    if (is_position && !is_position(cursor, context)) {
        fc_http_prepend_note(call, fc_span_str(invalid));
        return "after";
    }
    return "cursor";
}

bool fc_paging_is_hash(struct fc_span text, void *context)
{
    struct fc_hash hash;
    (void)context;
    return fc_span_unhex(text, hash.b, sizeof hash.b);
}
