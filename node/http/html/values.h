/* Markup for dates and sizes in the reader's language, and the times of entries. */
#ifndef FC_NODE_HTTP_HTML_VALUES_H
#define FC_NODE_HTTP_HTML_VALUES_H

#include "node/control/rpc/feed_times.h"
#include "node/http/i18n/markup.h"
#include "store/core/replica/replica.h"
#include "store/model/description/description.h"

struct fc_value_writer {
    struct fc_buf *out;
    const struct fc_words *words;
    const char *reader;   /* the reader's languages */
    const char *language; /* the document's own */
};

/* Appends "Updated: 3 March 2026". */
void fc_html_updated(const struct fc_value_writer *to, const char *date);
/* Appends "1.2 MB". */
void fc_html_size(const struct fc_value_writer *to, uint64_t bytes);

/* Modification times of entries, as signed by their participants and so the same on every node. */

struct fc_entry_times { /* zero-initialise; caches the last feed used */
    struct fc_hash participant;
    struct fc_feed_times heads;
    bool known;
};
/* Unix milliseconds; 0: older than the stored heads. */
uint64_t fc_entry_changed_ms(struct fc_entry_times *times, struct fc_replica *replica,
                             const struct fc_hash *participant, fc_version version);

#endif
