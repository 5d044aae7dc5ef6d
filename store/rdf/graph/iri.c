#include "store/rdf/graph/iri.h"

#include <string.h>
#include <strings.h>

#include "store/rdf/graph/characters.h"
#include "store/util/append.h"
#include "store/util/ascii.h"
#include "store/util/url.h"

bool fc_iri_is_absolute(struct fc_span text)
{
    return fc_url_scheme_len(text) > 0;
}

/* Removes the last segment and its leading slash from the path that begins at `start`. */
static void drop_last_segment(struct fc_buf *out, size_t start)
{
    while (out->len > start) {
        out->len--;
        if (out->data[out->len] == '/')
            break;
    }
}

/* Appends a path with its dot segments removed (section 5.2.4). ".." never removes what `out` held
 * before the call. */
static void append_path(struct fc_buf *out, struct fc_span path)
{
    size_t start = out->len;
    while (path.len > 0) {
        struct fc_span rest = fc_span(path.data + 1, path.len - 1);
        bool has_slash = path.data[0] == '/';
        struct fc_span segment = has_slash ? rest : path;
        const uint8_t *end = memchr(segment.data, '/', segment.len);
        if (end)
            segment.len = (size_t)(end - segment.data);
        bool is_dot = segment.len == 1 && segment.data[0] == '.';
        bool is_dot_dot = segment.len == 2 && memcmp(segment.data, "..", 2) == 0;
        size_t len = has_slash ? segment.len + 1 : segment.len;
        bool is_last = len == path.len;

        /* "/.." removes the previous segment. An ordinary segment is copied with its leading slash.
         * A final "/." or "/.." leaves a trailing slash. */
        if (is_dot_dot && has_slash)
            drop_last_segment(out, start);
        if (!is_dot && !is_dot_dot)
            fc_buf_put(out, fc_span(path.data, len));
        else if (is_last && has_slash)
            fc_buf_append(out, "/", 1);

        path = fc_span(path.data + len, path.len - len);
        if ((is_dot || is_dot_dot) && !has_slash && path.len > 0) /* "./a" is "a" */
            path = fc_span(path.data + 1, path.len - 1);
    }
}

/* Merges paths (section 5.2.3): the base's up to its last slash, then the reference. */
static void append_merged(struct fc_buf *out, const struct fc_url *base, struct fc_span path)
{
    struct fc_buf merged = {};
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
    /* The components include their delimiters, as in "https:", "//host" and "?query", so they can
     * simply be concatenated. */
    const struct fc_url base = fc_url_split(base_text), ref = fc_url_split(reference);
    if (ref.scheme.len > 0) {
        fc_buf_put(out, reference);
        return;
    }
    fc_buf_put(out, base.scheme);
    fc_buf_put(out, ref.authority.len > 0 ? ref.authority : base.authority);
    if (ref.authority.len > 0 || (ref.path.len > 0 && ref.path.data[0] == '/'))
        append_path(out, ref.path);
    else if (ref.path.len > 0)
        append_merged(out, &base, ref.path);
    else
        fc_buf_put(out, base.path);
    bool keeps_base_query = ref.path.len + ref.authority.len + ref.query.len == 0;
    fc_buf_put(out, keeps_base_query ? base.query : ref.query);
    fc_buf_put(out, ref.fragment);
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

int fc_iri_hex_byte_at(struct fc_span text, size_t at)
{
    const int high = at + 1 < text.len ? fc_ascii_hex(text.data[at]) : -1;
    const int low = high >= 0 ? fc_ascii_hex(text.data[at + 1]) : -1;
    return low >= 0 ? high * 16 + low : -1;
}

void fc_iri_repair(struct fc_span text, struct fc_buf *out)
{
    text = unwrap(text);
    for (size_t i = 0; i < text.len; i++) {
        /* Copy the bytes up to the next percent sign or forbidden character. */
        const size_t plain = fc_char_run_length(FC_BYTE_PLAIN, fc_span_from(text, i));
        fc_buf_append(out, text.data + i, plain);
        i += plain;
        if (i == text.len)
            break;
        /* XML turns all white space in an attribute into spaces, so do the same in every syntax. */
        const uint8_t c = is_space(text.data[i]) ? ' ' : text.data[i];
        if (c == '%' && fc_iri_hex_byte_at(text, i + 1) >= 0)
            fc_buf_append(out, &c, 1);
        else
            fc_percent_encode(fc_span(&c, 1), out);
    }
}

static bool contains_any(struct fc_span text, const char *characters)
{
    for (size_t i = 0; i < text.len; i++)
        if (text.data[i] && strchr(characters, text.data[i]))
            return true;
    return false;
}

/* Returns the scheme that an email address or a "www." address lacks, or NULL for other text. */
static const char *guess_scheme(struct fc_span text)
{
    const uint8_t *at_sign = text.len > 0 ? memchr(text.data, '@', text.len) : nullptr;
    struct fc_span domain =
        at_sign ? fc_span(at_sign + 1, text.len - (size_t)(at_sign + 1 - text.data)) : text;
    if (contains_any(text, " :<>\"") || !contains_any(domain, "."))
        return nullptr;
    if (at_sign) {
        const bool is_email =
            at_sign > text.data && !contains_any(text, "/?#") && !contains_any(domain, "@");
        return is_email ? "mailto:" : nullptr;
    }
    const bool is_www = text.len > 4 && strncasecmp((const char *)text.data, "www.", 4) == 0;
    return is_www ? "http://" : nullptr;
}

bool fc_iri_add_missing_scheme(struct fc_span text, struct fc_buf *out)
{
    text = unwrap(text);
    const char *scheme = guess_scheme(text);
    if (!scheme)
        return false;
    fc_buf_append(out, scheme, strlen(scheme));
    fc_buf_append(out, text.data, text.len);
    return true;
}
