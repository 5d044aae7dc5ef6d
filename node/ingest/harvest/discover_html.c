/* Finds the link to a catalogue among the <link rel="alternate"> tags of a web page. */
#include <stddef.h>
#include <string.h>
#include <strings.h>

#include "node/ingest/crawl/media_type.h"
#include "node/ingest/harvest/discover.h"
#include "node/os/fetch.h"
#include "store/util/ascii.h"
#include "store/util/text/html.h"

/* Reads the quoted or bare value after the '=' at `*at`, and moves `*at` past it. */
static struct fc_span read_value(struct fc_span tag, size_t *at)
{
    size_t start = *at + 1;
    uint8_t quote = start < tag.len ? tag.data[start] : 0;
    size_t end = start;
    if (quote == '"' || quote == '\'') {
        start++;
        end = start;
        while (end < tag.len && tag.data[end] != quote)
            end++;
        *at = end + 1;
    } else {
        while (end < tag.len && !memchr(" \t\r\n", tag.data[end], 4))
            end++;
        *at = end;
    }
    return fc_span(tag.data + start, end - start);
}

/* Returns the value of an attribute, or an empty span. `tag` is the text between the tag's name and
 * its closing '>'. */
static struct fc_span attribute_value(struct fc_span tag, const char *name)
{
    size_t len = strlen(name), at = 0;
    while (at < tag.len) {
        while (at < tag.len && memchr(" \t\r\n/", tag.data[at], 5))
            at++;
        size_t start = at;
        while (at < tag.len && !memchr(" \t\r\n=/", tag.data[at], 6))
            at++;
        bool matches =
            at - start == len && strncasecmp((const char *)tag.data + start, name, len) == 0;

        struct fc_span value = {nullptr, 0};
        if (at < tag.len && tag.data[at] == '=')
            value = read_value(tag, &at);
        if (matches)
            return value;
        if (at == start)
            at++;
    }
    return fc_span(nullptr, 0);
}

/* Whether the tag has rel="alternate", and a type that names a supported RDF syntax. */
static bool is_catalogue_link(struct fc_span tag)
{
    char type[64] = "";
    struct fc_span value = attribute_value(tag, "type");
    if (!fc_ascii_eq(attribute_value(tag, "rel"), "alternate") || value.len == 0 ||
        value.len >= sizeof type)
        return false;
    for (size_t i = 0; i < value.len; i++) {
        uint8_t byte = value.data[i];
        type[i] = (char)(byte >= 'A' && byte <= 'Z' ? byte - 'A' + 'a' : byte);
    }
    return fc_media_type_syntax(type) != 0;
}

bool fc_discover_in_page(const char *url, struct fc_span page, char found[FC_FETCH_URL_BYTES])
{
    if (page.len == 0)
        return false;
    const uint8_t *at = page.data, *end = page.data + page.len;
    for (;;) {
        at = memmem(at, (size_t)(end - at), "<link", 5);
        if (!at)
            break;
        const uint8_t *close = memchr(at, '>', (size_t)(end - at));
        struct fc_span tag = fc_span(at + 5, (size_t)((close ? close : end) - at - 5));
        struct fc_span address = attribute_value(tag, "href");
        char text[FC_FETCH_URL_BYTES];
        if (is_catalogue_link(tag) && address.len > 0 && address.len < sizeof text) {
            memcpy(text, address.data, address.len);
            text[fc_html_to_text(text, address.len)] = 0; /* decodes "&amp;" */
            if (fc_fetch_resolve(url, text, found))
                return true;
        }
        at += 5;
    }
    return false;
}
