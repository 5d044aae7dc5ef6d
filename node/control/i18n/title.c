#include "node/control/i18n/title.h"

#include <stdio.h>
#include <string.h>

#include "store/core/record/restricted.h"

struct fc_span fc_title_provider(struct fc_span provider, struct fc_span member)
{
    char text[256];
    snprintf(text, sizeof text, "%.*s", (int)provider.len,
             provider.len ? (const char *)provider.data : "");
    const char *dot = strrchr(text, '.');
    bool has_only_host_chars = text[strspn(text, "abcdefghijklmnopqrstuvwxyz0123456789.-")] == '\0';
    /* A host name ends with a dot and at least two characters. */
    bool is_host = dot && strlen(dot) > 2 && has_only_host_chars;
    bool is_iri = text[0] >= 'a' && text[0] <= 'z' && strchr(text, ':') && !strchr(text, ' ');
    return provider.len == 0 || is_host || is_iri ? member : provider;
}

const char *fc_title_restricted(const struct fc_words *words, struct fc_span key)
{
    static const char *const messages[] = {[FC_RESTRICTED_OFFER] = "restricted.offer",
                                           [FC_RESTRICTED_GROUP] = "restricted.group",
                                           [FC_RESTRICTED_READING_KEY] = "restricted.reading_key"};
    const char *message = messages[fc_restricted_kind(key)];
    return message ? fc_word(words, message) : nullptr;
}

void fc_title_put(struct fc_buf *out, const struct fc_words *words, const struct fc_title *title)
{
    static const char separator[] = " · ";
    /* Build the message key of the kind: "kind.data_service" for "data service". */
    char key[64];
    snprintf(key, sizeof key, "kind.%.*s", (int)title->kind.len,
             title->kind.len ? (const char *)title->kind.data : "");
    for (char *at = key; *at; at++)
        if (*at == ' ')
            *at = '_';

    const char *kind = fc_word(words, key);
    const char *label = fc_title_restricted(words, title->key);
    if (label) {
        fc_buf_append(out, label, strlen(label));
    } else if (title->name.len > 0) {
        fc_buf_append(out, title->name.data, title->name.len);
    } else if (kind && title->provider.len > 0) {
        fc_buf_append(out, kind, strlen(kind));
        fc_buf_append(out, separator, sizeof separator - 1);
        fc_buf_append(out, title->provider.data, title->provider.len);
    } else {
        fc_buf_append(out, title->key.data, title->key.len);
    }
}
