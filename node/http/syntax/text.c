#include "node/http/syntax/text.h"

#include <string.h>
#include <strings.h>

#include "store/util/ascii.h"

/* -- queries and paths ------------------------------------------------------------------------- */

bool fc_query_next(struct fc_span *rest, struct fc_span *name, struct fc_span *value)
{
    while (rest->len > 0) {
        struct fc_span field = fc_span_take(rest, '&');
        if (field.len > 0) {
            *name = fc_span_take(&field, '=');
            *value = field;
            return true;
        }
    }
    return false;
}

/* Up to the pattern's first name. Of a hundred routes nearly all differ there from a request's. */
static bool begin_alike(const char *pattern, struct fc_span path)
{
    size_t i = 0;
    while (i < path.len && pattern[i] != '\0' && path.data[i] == (uint8_t)pattern[i]) {
        i++;
    }
    return pattern[i] == '\0' || pattern[i] == '{';
}

bool fc_pattern_match(const char *pattern, struct fc_span path,
                      struct fc_pattern_param params[FC_PATTERN_PARAMS_MAX], size_t *count)
{
    *count = 0;
    if (path.len == 0 || path.data[0] != '/' || !begin_alike(pattern, path)) {
        return false;
    }
    struct fc_span left = fc_span_str(pattern);
    fc_span_take(&left, '/');
    fc_span_take(&path, '/');
    for (bool more = true; more;) {
        bool pattern_more = memchr(left.data, '/', left.len) != NULL;
        struct fc_span wanted = fc_span_take(&left, '/');
        if (wanted.len > 3 && wanted.data[wanted.len - 2] == '*') {
            if (*count == FC_PATTERN_PARAMS_MAX) {
                return false;
            }
            params[(*count)++] =
                (struct fc_pattern_param){fc_span(wanted.data + 1, wanted.len - 3), path};
            return true;
        }
        bool path_more = path.len > 0 && memchr(path.data, '/', path.len) != NULL;
        struct fc_span got = fc_span_take(&path, '/');
        if (wanted.len > 1 && wanted.data[0] == '{') {
            if (got.len == 0 || *count == FC_PATTERN_PARAMS_MAX) {
                return false;
            }
            params[(*count)++] =
                (struct fc_pattern_param){fc_span(wanted.data + 1, wanted.len - 2), got};
        } else if (!fc_span_eq(wanted, got)) {
            return false;
        }
        /* "/page" fits "/page/{rest*}" only with its slash. */
        if (pattern_more != path_more) {
            return false;
        }
        more = pattern_more;
    }
    return true;
}

/* -- header fields ----------------------------------------------------------------------------- */

enum { WEIGHT_MOST = 1000 };

/* "q=0.5" in thousandths among an element's parameters; 1000 when there is none, 0 when it is
 * broken. */
static unsigned quality_of(struct fc_span parameters)
{
    while (parameters.len > 0) {
        struct fc_span value = fc_ascii_trim(fc_span_take(&parameters, ';'));
        struct fc_span name = fc_ascii_trim(fc_span_take(&value, '='));
        if (!fc_ascii_eq(name, "q")) {
            continue;
        }
        value = fc_ascii_trim(value);
        if (value.len == 0 || value.len > 5 || (value.data[0] != '0' && value.data[0] != '1') ||
            (value.len > 1 && value.data[1] != '.')) {
            return 0;
        }
        unsigned thousandths = (unsigned)(value.data[0] - '0') * 1000, place = 100;
        for (size_t i = 2; i < value.len; i++, place /= 10) {
            if (value.data[i] < '0' || value.data[i] > '9') {
                return 0;
            }
            thousandths += (unsigned)(value.data[i] - '0') * place;
        }
        return thousandths <= WEIGHT_MOST ? thousandths : 0;
    }
    return WEIGHT_MOST;
}

const char *fc_coding_name(enum fc_coding coding)
{
    switch (coding) {
    case FC_CODING_NONE:
        return NULL;
    case FC_CODING_GZIP:
        return "gzip";
    case FC_CODING_ZSTD:
        return "zstd";
    }
    return NULL;
}

enum fc_coding fc_coding_choose(const char *accept_encoding)
{
    struct fc_span rest = accept_encoding ? fc_span_str(accept_encoding) : fc_span(NULL, 0);
    int gzip = -1, zstd = -1, any = 0;
    while (rest.len > 0) {
        struct fc_span element = fc_span_take(&rest, ',');
        struct fc_span name = fc_ascii_trim(fc_span_take(&element, ';'));
        int quality = (int)quality_of(element);
        if (fc_ascii_eq(name, "gzip") || fc_ascii_eq(name, "x-gzip")) {
            gzip = quality;
        } else if (fc_ascii_eq(name, "zstd")) {
            zstd = quality;
        } else if (fc_ascii_eq(name, "*")) {
            any = quality;
        }
    }
    gzip = gzip < 0 ? any : gzip;
    zstd = zstd < 0 ? any : zstd;
    if (zstd > 0 && zstd >= gzip) {
        return FC_CODING_ZSTD;
    }
    return gzip > 0 ? FC_CODING_GZIP : FC_CODING_NONE;
}

/* `codings`: a tag with the suffix of a coding stands for the same entity. */
static bool is_listed(const char *list, const char *tag, bool weak_too, bool codings)
{
    struct fc_span rest = list ? fc_span_str(list) : fc_span(NULL, 0);
    size_t tag_len = strlen(tag);
    while (rest.len > 0) {
        struct fc_span element = fc_ascii_trim(fc_span_take(&rest, ','));
        if (fc_ascii_eq(element, "*")) {
            return true;
        }
        if (weak_too && element.len > 2 && memcmp(element.data, "W/", 2) == 0) {
            element = fc_span(element.data + 2, element.len - 2);
        }
        if (element.len < tag_len + 2 || element.data[0] != '"' ||
            element.data[element.len - 1] != '"' || memcmp(element.data + 1, tag, tag_len) != 0) {
            continue;
        }
        struct fc_span suffix = fc_span(element.data + 1 + tag_len, element.len - 2 - tag_len);
        if (suffix.len == 0 ||
            (codings && (fc_ascii_eq(suffix, "-gzip") || fc_ascii_eq(suffix, "-zstd")))) {
            return true;
        }
    }
    return false;
}

bool fc_etag_held(const char *if_none_match, const char *tag)
{
    return is_listed(if_none_match, tag, true, false);
}

bool fc_etag_listed(const char *if_none_match, const char *tag)
{
    return is_listed(if_none_match, tag, true, true);
}

bool fc_etag_listed_strongly(const char *if_match, const char *tag)
{
    return is_listed(if_match, tag, false, true);
}

struct fc_span fc_bearer(const char *authorization)
{
    static const char scheme[] = "Bearer ";
    size_t len = sizeof scheme - 1;
    if (!authorization || strncasecmp(authorization, scheme, len) != 0) {
        return fc_span(NULL, 0);
    }
    return fc_ascii_trim(fc_span_str(authorization + len));
}

unsigned fc_accept_weight(const char *accept, const char *media_type)
{
    if (!accept) {
        return WEIGHT_MOST;
    }
    const char *slash = strchr(media_type, '/');
    size_t type_len = slash ? (size_t)(slash - media_type) : strlen(media_type);
    unsigned best = 0, quality = 0; /* how closely what fits names it */
    struct fc_span rest = fc_span_str(accept);
    while (rest.len > 0) {
        struct fc_span element = fc_span_take(&rest, ',');
        struct fc_span name = fc_ascii_trim(fc_span_take(&element, ';'));
        bool type_wide = name.len == type_len + 2 && name.data[name.len - 1] == '*' &&
                         strncasecmp((const char *)name.data, media_type, type_len + 1) == 0;
        unsigned close = fc_ascii_eq(name, media_type) ? 3
                         : type_wide                   ? 2
                         : fc_ascii_eq(name, "*/*")    ? 1
                                                       : 0;
        if (close > best) {
            best = close;
            quality = quality_of(element);
        }
    }
    return best > 0 ? quality : 0;
}

bool fc_accepts(const char *accept, const char *media_type)
{
    return fc_accept_weight(accept, media_type) > 0;
}

/* -- forms ------------------------------------------------------------------------------------- */

bool fc_is_form(const char *content_type)
{
    static const char type[] = "multipart/form-data";
    return content_type && strncasecmp(content_type, type, sizeof type - 1) == 0;
}

/* "--" and the boundary (RFC 2046, 5.1.1), which may stand in quotes. */
enum { BOUNDARY_MAX = 70 };
static struct fc_span delimiter(const char *content_type, char out[BOUNDARY_MAX + 2])
{
    const char *at = strcasestr(content_type, "boundary=");
    at = at ? at + strlen("boundary=") : "";
    bool quoted = *at == '"';
    size_t len = strcspn(at + quoted, quoted ? "\"" : "; \t");
    if (len == 0 || len > BOUNDARY_MAX) {
        return fc_span(NULL, 0);
    }
    memcpy(out, "--", 2);
    memcpy(out + 2, at + quoted, len);
    return fc_span(out, len + 2);
}

/* What comes before `mark`; `*rest` begins after it. False: it is not there. */
static bool take_until(struct fc_span *rest, struct fc_span mark, struct fc_span *taken)
{
    const uint8_t *found = rest->len ? memmem(rest->data, rest->len, mark.data, mark.len) : NULL;
    if (!found) {
        return false;
    }
    *taken = fc_span(rest->data, (size_t)(found - rest->data));
    *rest = fc_span(found + mark.len, rest->len - taken->len - mark.len);
    return true;
}

bool fc_form_file(const char *content_type, struct fc_span body, struct fc_span *file)
{
    static const char name[] = "name=\"file\"";
    char boundary[BOUNDARY_MAX + 2];
    struct fc_span mark = delimiter(content_type, boundary), before, head, part;
    bool found = false;
    if (mark.len == 0 || !take_until(&body, mark, &before)) {
        return false;
    }
    while (take_until(&body, fc_span_str("\r\n\r\n"), &head) && take_until(&body, mark, &part) &&
           part.len >= 2) {
        bool named = memmem(head.data, head.len, name, sizeof name - 1) != NULL;
        if (named || !found) {
            *file = fc_span(part.data, part.len - 2); /* its last line's end is the boundary's */
            found = true;
        }
        if (named) {
            break;
        }
    }
    return found;
}

enum fc_syntax fc_syntax_of(struct fc_span type)
{
    static const struct {
        const char *suffix;
        enum fc_syntax syntax;
    } rows[] = {{"json", FC_SYNTAX_JSON}, {"jwt", FC_SYNTAX_JWT}, {"sd-jwt", FC_SYNTAX_JWT}};
    if (fc_ascii_eq(type, "application/vc") || fc_ascii_eq(type, "application/vp")) {
        return FC_SYNTAX_JSON; /* they are JSON-LD */
    }
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        size_t len = strlen(rows[i].suffix);
        if (type.len > len + 1 &&
            strncasecmp((const char *)type.data + type.len - len, rows[i].suffix, len) == 0 &&
            strchr("+/", type.data[type.len - len - 1])) {
            return rows[i].syntax;
        }
    }
    return FC_SYNTAX_OTHER;
}
