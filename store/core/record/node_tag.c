#include "store/core/record/node_tag.h"

#include <stdio.h>
#include <string.h>

/* Consumes `prefix` and the word after it from `rest`. Returns the word, or an empty span. */
static struct fc_span read_word_after(struct fc_span *rest, const char *prefix)
{
    static const char letters[] = "abcdefghijklmnopqrstuvwxyz0123456789.+-";
    size_t start = strlen(prefix), end = start;
    if (!fc_span_begins(*rest, fc_span_str(prefix)))
        return fc_span(nullptr, 0);
    while (end < rest->len && memchr(letters, rest->data[end], sizeof letters - 1))
        end++;
    struct fc_span word = fc_span(rest->data + start, end - start);
    *rest = fc_span(rest->data + end, rest->len - end);
    return word;
}

struct fc_node_tag fc_node_tag_read(struct fc_span text)
{
    const struct fc_node_tag untagged = {.region = text};
    if (text.len == 0 || text.data[text.len - 1] != ']')
        return untagged;

    size_t start = text.len - 1;
    while (start > 0 && text.data[start] != '[')
        start--;

    struct fc_span rest = fc_span(text.data + start, text.len - start);
    struct fc_node_tag tag = {.release = read_word_after(&rest, "[fedcat ")};
    tag.privacy = read_word_after(&rest, "; private: ");
    /* Further fields may follow after a ';', and are ignored. */
    if (tag.release.len == 0 || tag.privacy.len == 0 || rest.len == 0 ||
        (rest.data[0] != ']' && rest.data[0] != ';'))
        return untagged;

    /* The space before the tag is not part of the region. */
    tag.region = fc_span(text.data, start > 0 && text.data[start - 1] == ' ' ? start - 1 : start);
    return tag;
}

struct fc_span fc_node_tag_write(const char *region, const char *release, const char *privacy,
                                 char *out, size_t out_bytes)
{
    (void)snprintf(out, out_bytes, "%s%s[fedcat %s; private: %s]", region, region[0] ? " " : "",
                   release, privacy);
    return fc_span_str(out);
}
