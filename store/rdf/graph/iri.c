#include "store/rdf/graph/iri.h"

#include <string.h>
#include <strings.h>

#include "store/util/append.h"
#include "store/util/ascii.h"
#include "store/util/url.h"

bool fc_iri_is_absolute(struct fc_span text)
{
    return fc_url_scheme_len(text) > 0;
}

/* Appends a path with dot segments removed (section 5.2.4). Output before `start` is left alone. */
static void append_path(struct fc_buf *out, struct fc_span path)
{
    size_t start = out->len;
    while (path.len > 0) {
        struct fc_span rest = fc_span(path.data + 1, path.len - 1);
        bool slash = path.data[0] == '/';
        struct fc_span segment = slash ? rest : path;
        const uint8_t *end = memchr(segment.data, '/', segment.len);
        segment.len = end ? (size_t)(end - segment.data) : segment.len;
        bool here = segment.len == 1 && segment.data[0] == '.';
        bool up = segment.len == 2 && memcmp(segment.data, "..", 2) == 0;
        size_t len = segment.len + slash;
        bool last = len == path.len;
        if (up && slash)
            while (out->len > start && out->data[--out->len] != '/')
                ;
        if (!here && !up)
            fc_buf_put(out, fc_span(path.data, len));
        else if (last && slash)
            fc_buf_append(out, "/", 1);
        path = fc_span(path.data + len, path.len - len);
        if ((here || up) && !slash && path.len > 0) /* "./a" is "a" */
            path = fc_span(path.data + 1, path.len - 1);
    }
}

/* Merges paths (section 5.2.3): the base's up to its last slash, then the reference. */
static void append_merged(struct fc_buf *out, const struct fc_url *base, struct fc_span path)
{
    struct fc_buf merged = {0};
    size_t len = base->path.len;
    while (len > 0 && base->path.data[len - 1] != '/')
        len--;
    if (base->path.len == 0 && base->authority.len > 0)
        fc_buf_append(&merged, "/", 1);
    fc_buf_put(&merged, fc_span(base->path.data, len));
    fc_buf_put(&merged, path);
    if (merged.failed)
        out->failed = true;
    else
        append_path(out, fc_buf_span(&merged));
    fc_buf_finish(&merged);
}

void fc_iri_resolve(struct fc_span base_text, struct fc_span reference, struct fc_buf *out)
{
    const struct fc_url base = fc_url_split(base_text), given = fc_url_split(reference);
    if (given.scheme.len > 0) {
        fc_buf_put(out, reference);
        return;
    }
    fc_buf_put(out, base.scheme);
    fc_buf_put(out, given.authority.len > 0 ? given.authority : base.authority);
    if (given.authority.len > 0 || (given.path.len > 0 && given.path.data[0] == '/'))
        append_path(out, given.path);
    else if (given.path.len > 0)
        append_merged(out, &base, given.path);
    else
        fc_buf_put(out, base.path);
    bool same = given.path.len + given.authority.len + given.query.len == 0;
    fc_buf_put(out, same ? base.query : given.query);
    fc_buf_put(out, given.fragment);
}

static bool is_space(uint8_t c)
{
    return c <= ' ';
}

/* Strips surrounding white space and the delimiters that people put around a URL. */
static struct fc_span unwrap(struct fc_span text)
{
    while (text.len > 0 && (is_space(text.data[0]) || text.data[0] == '<'))
        text = fc_span(text.data + 1, text.len - 1);
    while (text.len > 0 && (is_space(text.data[text.len - 1]) || text.data[text.len - 1] == '>'))
        text.len--;
    if (text.len > 1 && text.data[0] == '"' && text.data[text.len - 1] == '"')
        return unwrap(fc_span(text.data + 1, text.len - 2));
    return text;
}

void fc_iri_mend(struct fc_span text, struct fc_buf *out)
{
    text = unwrap(text);
    for (size_t i = 0; i < text.len; i++) {
        uint8_t c = text.data[i];
        bool percent = c == '%' && !(i + 2 < text.len && fc_ascii_hex(text.data[i + 1]) >= 0 &&
                                     fc_ascii_hex(text.data[i + 2]) >= 0);
        static const char digits[] = "0123456789ABCDEF";
        if (c > ' ' && c != 0x7f && !strchr("<>\"{}|\\^`", c) && !percent) {
            fc_buf_append(out, &c, 1);
            continue;
        }
        /* XML turns all white space in an attribute into spaces, so do the same in every syntax. */
        c = is_space(c) ? ' ' : c;
        const char escaped[] = {'%', digits[c >> 4], digits[c & 15]};
        fc_buf_append(out, escaped, sizeof escaped);
    }
}

static bool has(struct fc_span text, const char *any)
{
    for (size_t i = 0; i < text.len; i++)
        if (text.data[i] && strchr(any, text.data[i]))
            return true;
    return false;
}

static const char *left_out(struct fc_span text)
{
    const uint8_t *at = text.len > 0 ? memchr(text.data, '@', text.len) : NULL;
    struct fc_span behind = at ? fc_span(at + 1, text.len - (size_t)(at + 1 - text.data)) : text;
    if (has(text, " :<>\"") || !has(behind, "."))
        return NULL;
    if (at)
        return at > text.data && !has(text, "/?#") && !has(behind, "@") ? "mailto:" : NULL;
    return text.len > 4 && strncasecmp((const char *)text.data, "www.", 4) == 0 ? "http://" : NULL;
}

bool fc_iri_typed(struct fc_span text, struct fc_buf *out)
{
    text = unwrap(text);
    const char *scheme = left_out(text);
    if (!scheme)
        return false;
    fc_buf_append(out, scheme, strlen(scheme));
    fc_buf_append(out, text.data, text.len);
    return true;
}
