#include "node/ingest/harvesters/portal_query.h"

#include <stdio.h>

#include "store/util/percent.h"

static bool is_named(const char *parameter, const char *name)
{
    return fc_span_eq(fc_span(parameter, strcspn(parameter, "=&#")), fc_span_str(name));
}

bool fc_url_query_get(const char *url, const char *name, char out[FC_FETCH_URL_BYTES])
{
    out[0] = 0;
    for (const char *at = url + strcspn(url, "?#"); *at == '?' || *at == '&';
         at += 1 + strcspn(at + 1, "&#")) {
        if (!is_named(at + 1, name))
            continue;
        struct fc_buf decoded = {0};
        at += 1 + strlen(name);
        at += *at == '=';
        struct fc_span value = fc_span(at, strcspn(at, "&#"));
        if (fc_percent_decode(value, true, &decoded) == FC_OK && decoded.len > 0)
            value = fc_buf_span(&decoded);
        (void)snprintf(out, FC_FETCH_URL_BYTES, "%.*s", (int)value.len, (const char *)value.data);
        fc_buf_finish(&decoded);
        return true;
    }
    return false;
}

void fc_url_query_without(const char *url, const char *const *names, char out[FC_FETCH_URL_BYTES])
{
    const char *at = url + strcspn(url, "?#");
    char mark = '?';
    (void)snprintf(out, FC_FETCH_URL_BYTES, "%.*s", (int)(at - url), url);
    for (; *at == '?' || *at == '&'; at += 1 + strcspn(at + 1, "&#")) {
        const char *const *name = names;
        size_t used = strlen(out), len = strcspn(at + 1, "&#");
        while (*name && !is_named(at + 1, *name))
            name++;
        if (!*name && len > 0) {
            (void)snprintf(out + used, FC_FETCH_URL_BYTES - used, "%c%.*s", mark, (int)len, at + 1);
            mark = '&';
        }
    }
}

bool fc_url_query_add(char url[FC_FETCH_URL_BYTES], const char *name, const char *value)
{
    struct fc_buf encoded = {0};
    size_t used = strlen(url), room = FC_FETCH_URL_BYTES - used;
    char mark = strchr(url, '?') ? '&' : '?';
    fc_percent_encode(fc_span_str(value), &encoded);
    fc_buf_append(&encoded, "", 1);
    bool fits = !encoded.failed && (size_t)snprintf(url + used, room, "%c%s=%s", mark, name,
                                                    (const char *)encoded.data) < room;
    fc_buf_finish(&encoded);
    return fits;
}
