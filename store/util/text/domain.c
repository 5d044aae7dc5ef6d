#include "store/util/text/domain.h"

#include <string.h>
#include <strings.h>

static size_t until(struct fc_span text, const char *any)
{
    size_t len = 0;
    while (len < text.len && (text.data[len] == '\0' || !strchr(any, text.data[len])))
        len++;
    return len;
}

static struct fc_span from(struct fc_span text, size_t at)
{
    return fc_span(text.data + at, text.len - at);
}

/* Without user and port. */
static struct fc_span host_of(struct fc_span iri)
{
    static const char did[] = "did:web:";
    if (iri.len >= sizeof did && strncasecmp((const char *)iri.data, did, sizeof did - 1) == 0) {
        iri = from(iri, sizeof did - 1);
        return fc_span(iri.data, until(iri, ":%/?#"));
    }
    const uint8_t *slashes = iri.len > 3 ? memmem(iri.data, iri.len, "://", 3) : NULL;
    if (!slashes)
        return fc_span("", 0);
    iri = from(iri, (size_t)(slashes - iri.data) + 3);
    iri.len = until(iri, "/?#");
    size_t user = until(iri, "@");
    if (user < iri.len)
        iri = from(iri, user + 1);
    return fc_span(iri.data, until(iri, ":"));
}

bool fc_domain_has(struct fc_span home, struct fc_span iri)
{
    struct fc_span domain = host_of(home), host = host_of(iri);
    if (domain.len == 0 || host.len < domain.len)
        return false;
    struct fc_span end = from(host, host.len - domain.len);
    return strncasecmp((const char *)end.data, (const char *)domain.data, domain.len) == 0 &&
           (host.len == domain.len || end.data[-1] == '.');
}
