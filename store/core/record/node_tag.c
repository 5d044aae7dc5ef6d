#include "store/core/record/node_tag.h"

#include <stdio.h>
#include <string.h>

/* Removes `before` and a word from the start of `rest`. Returns the word; empty if there is none.
 */
static struct fc_span take_word(struct fc_span *rest, const char *before)
{
    static const char letters[] = "abcdefghijklmnopqrstuvwxyz0123456789.+-";
    size_t start = strlen(before), end = start;
    if (!fc_span_begins(*rest, fc_span_str(before)))
        return fc_span(NULL, 0);
    while (end < rest->len && memchr(letters, rest->data[end], sizeof letters - 1))
        end++;
    struct fc_span word = fc_span(rest->data + start, end - start);
    *rest = fc_span(rest->data + end, rest->len - end);
    return word;
}

struct fc_node_tag fc_node_tag_read(struct fc_span text)
{
    const struct fc_node_tag none = {.region = text};
    if (text.len == 0 || text.data[text.len - 1] != ']')
        return none;
    size_t start = text.len - 1;
    while (start > 0 && text.data[start] != '[')
        start--;
    struct fc_span rest = fc_span(text.data + start, text.len - start);
    struct fc_node_tag tag = {.release = take_word(&rest, "[fedcat ")};
    tag.privacy = take_word(&rest, "; private: ");
    if (tag.release.len == 0 || tag.privacy.len == 0 || rest.len == 0 ||
        (rest.data[0] != ']' && rest.data[0] != ';'))
        return none;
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
