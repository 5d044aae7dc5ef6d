/* Markup for dates and sizes in the reader's language. */
#ifndef FC_NODE_HTTP_HTML_VALUES_H
#define FC_NODE_HTTP_HTML_VALUES_H

#include "node/control/rpc/feed_times.h"
#include "node/http/page/markup.h"
#include "store/core/replica/replica.h"
#include "store/model/description/description.h"

/* Where to append a value, and in which language. */
struct fc_value_writer {
    struct fc_buf *out;
    const struct fc_words *words;
    const char *languages; /* the reader's languages */
    const char *language;  /* the document's own language */
};

/* Appends "Updated: 3 March 2026". */
void fc_html_updated(const struct fc_value_writer *writer, const char *date);

/* Appends "1.2 MB". */
void fc_html_size(const struct fc_value_writer *writer, uint64_t bytes);

#endif
