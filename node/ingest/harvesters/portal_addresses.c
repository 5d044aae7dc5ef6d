#include "node/ingest/harvesters/portal_addresses.h"

#include <stdio.h>

#include "store/util/ascii.h"
#include "store/util/url.h"

/* The catalogue endpoints of three portal products: CKAN, udata and piveau. */
#define CKAN   "api/3/action/package_search?rows=0"
#define UDATA  "api/1/site/catalog.ttl"
#define PIVEAU "datasets?valueType=metadata"

/* Each rule turns the address of a page into that of its catalogue. `page` is a pattern for the end
 * of the path, in which "*" matches any one segment and "#" a UUID. `catalogue` replaces the
 * matched part, or the whole path if it starts with a slash. A "*" in it stands for the segment
 * that the wildcard matched. For example, /organizations/insee becomes
 * /api/1/organizations/insee/catalog.ttl. */
static const struct rule {
    const char *page, *catalogue;
    bool may_fail; /* the address is that of an API, which need not answer with 200 */
} rules[] = {
    {"/organization/#", CKAN "&fq=owner_org:%22*%22", false},
    {"/organization/*", CKAN "&fq=organization:%22*%22", false},
    {"/organization/about/*", CKAN "&fq=organization:%22*%22", false},
    {"/group/*", CKAN "&fq=groups:%22*%22", false},
    {"/dataset", "catalog.ttl", false},
    {"/dataset", CKAN, false},
    {"/api", CKAN, true},
    {"/api/3", CKAN, true},
    {"/api/action", CKAN, true},
    {"/api/3/action", CKAN, true},
    {"/api/action/*", CKAN, true},
    {"/api/3/action/*", CKAN, true},
    {"/api/3", FC_DKAN_PACKAGES, true},
    {"/api/3/action", FC_DKAN_PACKAGES, true},
    {"/api/3/action/*", FC_DKAN_PACKAGES, true},
    {"/api/1/organizations/*", "api/1/organizations/*/catalog.ttl", false},
    {"/organizations/*", "api/1/organizations/*/catalog.ttl", false},
    {"/organizations/*/datasets", "api/1/organizations/*/catalog.ttl", false},
    {"/datasets", UDATA, false},
    {"/api", UDATA, true},
    {"/api/1", UDATA, true},
    {"/api/1/datasets", UDATA, false},
    {"/catalogues/*/datasets", "catalogues/*/" PIVEAU, false},
    {"/catalogues/*", "/api/hub/repo/catalogues/*/" PIVEAU, false},
    {"/api/hub/repo", "api/hub/repo/" PIVEAU "&hydra=true", true},
    {"/api/hub/repo/datasets", "api/hub/repo/" PIVEAU "&hydra=true", false},
    {"/collections/*", "collections/*?f=json", false},
    {"/collections/*/items", "collections/*/items?f=json", false},
};

enum { RULES = sizeof rules / sizeof rules[0] };

static bool is_uuid(struct fc_span text)
{
    return text.len == 36 && strspn((const char *)text.data, "0123456789abcdef-") >= 36;
}

/* Removes the pattern from the end of the path, segment by segment, or returns false if it is not
 * there. `name` receives the segment that a wildcard matched. */
static bool strip_pattern(const char *pattern, struct fc_span *path, struct fc_span *name)
{
    for (size_t left = strlen(pattern); left > 0;) {
        const char *wanted = memrchr(pattern, '/', left);
        const uint8_t *slash = path->len ? memrchr(path->data, '/', path->len) : nullptr;
        if (!slash)
            return false;
        const struct fc_span segment = fc_span(slash, (size_t)(path->data + path->len - slash));
        if (wanted[1] == '*' || wanted[1] == '#') {
            *name = fc_span(slash + 1, segment.len - 1);
            /* The name may be put into a quoted query value, which '&' or '"' would end. */
            if (name->len == 0 || (wanted[1] == '#' && !is_uuid(*name)) ||
                memchr(name->data, '&', name->len) || memchr(name->data, '"', name->len)) {
                return false;
            }
        } else if (!fc_span_eq(segment, fc_span(wanted, (size_t)(pattern + left - wanted)))) {
            return false;
        }
        path->len -= segment.len;
        left = (size_t)(wanted - pattern);
    }
    return true;
}

/* Removes a last segment such as "/de" or "/pt_BR"; false if there is none. */
static bool strip_language(struct fc_span *path)
{
    const uint8_t *slash = path->len ? memrchr(path->data, '/', path->len) : nullptr;
    size_t len = slash ? (size_t)(path->data + path->len - slash) : 0;
    path->len -= len;
    return (len == 3 || (len == 6 && slash[3] == '_')) && fc_ascii_letter(slash[1]) &&
           fc_ascii_letter(slash[2]);
}

/* Writes the catalogue's URL, or returns false if the rule does not match. With `without_language`,
 * a language segment must precede the matched part, and is removed. */
static bool apply_rule(const struct rule *rule, const char *url, bool without_language,
                       char out[FC_FETCH_URL_BYTES])
{
    const char *start = fc_url_path(url);
    struct fc_span path = fc_span_str(start), name = fc_span_str("");
    if (path.len > 0 && start[path.len - 1] == '/')
        path.len--;
    if (!strip_pattern(rule->page, &path, &name) || (without_language && !strip_language(&path)))
        return false;

    const char *target = rule->catalogue;
    size_t kept = (size_t)(start - url);
    if (target[0] == '/')
        target++;
    else
        kept += path.len;

    const char *star = strchr(target, '*');
    if (!star)
        return snprintf(out, FC_FETCH_URL_BYTES, "%.*s/%s", (int)kept, url, target) <
               FC_FETCH_URL_BYTES;
    return snprintf(out, FC_FETCH_URL_BYTES, "%.*s/%.*s%.*s%s", (int)kept, url,
                    (int)(star - target), target, (int)name.len, (const char *)name.data,
                    star + 1) < FC_FETCH_URL_BYTES;
}

bool fc_portal_address_next(const char *page, bool exists, size_t *cursor,
                            char out[FC_FETCH_URL_BYTES])
{
    static const char *const neutral[] = {"locale", "lang", "page", "limit",
                                          "offset", "sort", "f",    nullptr};
    char url[FC_FETCH_URL_BYTES];
    fc_url_query_without(page, neutral, url);
    /* Any other parameter may select a part of the page's datasets, so no rule applies then.
     *
     * Each rule is tried twice, so the cursor counts two steps per rule. The first try removes a
     * language segment such as "/de", which would otherwise become part of every harvested entry's
     * key. The second keeps the path as it is. */
    while (!strchr(url, '?') && *cursor < 2 * (size_t)RULES) {
        const struct rule *rule = &rules[*cursor / 2];
        bool without_language = *cursor % 2 == 0;
        (*cursor)++;
        if ((exists || rule->may_fail) && apply_rule(rule, url, without_language, out))
            return true;
    }
    return false;
}
