#include "node/http/html/title.h"

#include <stdio.h>
#include <string.h>

#include "store/core/record/restricted.h"
#include "store/util/url.h"

struct fc_span fc_title_host(struct fc_span id)
{
    const struct fc_span host = fc_url_host(id);
    return host.len > 0 ? host : id;
}

const char *fc_title_restricted(const struct fc_words *words, struct fc_span key)
{
    static const char *const messages[] = {[FC_RESTRICTED_OFFER] = "restricted.offer",
                                           [FC_RESTRICTED_GROUP] = "restricted.group",
                                           [FC_RESTRICTED_READING_KEY] = "restricted.reading_key"};
    const char *message = messages[fc_restricted_kind(key)];
    return message ? fc_word(words, message) : NULL;
}

void fc_title_put(struct fc_buf *out, const struct fc_words *words, const struct fc_title *title)
{
    static const char between[] = " · ";
    char key[64];
    snprintf(key, sizeof key, "kind.%.*s", (int)title->kind.len,
             title->kind.len ? (const char *)title->kind.data : "");
    for (char *at = key; *at; at++)
        *at = (char)(*at == ' ' ? '_' : *at);
    const char *kind = fc_word(words, key);
    const char *label = fc_title_restricted(words, title->key);
    if (label) {
        fc_buf_append(out, label, strlen(label));
    } else if (title->name.len > 0) {
        fc_buf_append(out, title->name.data, title->name.len);
    } else if (kind && title->provider.len > 0) {
        struct fc_span provider = fc_title_host(title->provider);
        fc_buf_append(out, kind, strlen(kind));
        fc_buf_append(out, between, sizeof between - 1);
        fc_buf_append(out, provider.data, provider.len);
    } else {
        fc_buf_append(out, title->key.data, title->key.len);
    }
}
