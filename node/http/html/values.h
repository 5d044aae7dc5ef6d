/* Markup for the values of a description, in the reader's language. The page's facts_text.js
 * shows them in the same way. */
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

enum fc_value_form {
    FC_VALUE_NAME,   /* its name; omitted if it has only an IRI */
    FC_VALUE_FORMAT, /* its name, else the end of its IRI */
    FC_VALUE_LINK,   /* its name, linked to its IRI */
    FC_VALUE_PLACE,  /* as fc_html_place_name */
    FC_VALUE_TONGUE, /* a language's name */
    FC_VALUE_THEME,  /* its translation, else its label */
};
/* Appends a comma-separated list without repeats. `prefix`, if not NULL, is that of the messages
 * that translate the codes: "frequency". */
void fc_html_values(const struct fc_value_writer *to, struct fc_desc_values values,
                    enum fc_value_form form, const char *prefix);
/* What to call a place, given its label or its value in the filter. Empty for a code that has no
 * name, such as "DE212" or "sws.geonames.org/2510769". */
struct fc_span fc_html_place_name(const struct fc_words *words, struct fc_span place);
/* Appends `text`, as a link if `url` is an http, https or ftp URL. `url` may be NULL. */
void fc_html_link(struct fc_buf *out, const char *url, const char *text);
/* Appends "Ireland, Malta and Finland" for country codes and place names. */
void fc_html_places(const struct fc_value_writer *to, struct fc_desc_strings places);
/* Appends the rules of a policy as phrases; uninformative ones are omitted. */
void fc_html_rules(const struct fc_value_writer *to, struct fc_desc_strings rules);
/* Appends a date; nothing for NULL. */
void fc_html_day(const struct fc_value_writer *to, const char *date);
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
