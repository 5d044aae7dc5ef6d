/* Labels for the parts of a search, in the reader's language. A label names the filter, and never
 * the wish that has led to it: "No known legal ties outside: EU", not "No CLOUD Act". */
#ifndef FC_NODE_CONTROL_SEARCH_LABELS_H
#define FC_NODE_CONTROL_SEARCH_LABELS_H

#include "node/control/i18n/messages.h"
#include "node/control/search/parts.h"

struct fc_search_labeller {
    const struct fc_words *words;
    const struct fc_query_result *result; /* its facets have the names of values; may be NULL */
};

/* These append plain text. */
void fc_search_label_part(const struct fc_search_labeller *labeller,
                          const struct fc_search_part *part, struct fc_buf *out);
void fc_search_label_query(const struct fc_search_labeller *labeller, struct fc_span text,
                           struct fc_buf *out);

/* The translation of a filter's value, or NULL if it has none. */
const char *fc_search_value_message(const struct fc_words *words, enum fc_query_field field,
                                    struct fc_span value);

/* The name of an order, such as "-ram". */
void fc_search_label_order(const struct fc_words *words, struct fc_span name, struct fc_buf *out);

/* The name of the fact that a filter asks about, for the offers that do not state it. */
const char *fc_search_label_fact(const struct fc_words *words, enum fc_query_field field);

/* Appends the message `key`, with `value` in place of its only placeholder. */
void fc_search_label_message(const struct fc_words *words, const char *key, struct fc_span value,
                             struct fc_buf *out);

#endif
