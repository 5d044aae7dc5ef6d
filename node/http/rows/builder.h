/* State and helpers for the functions that build fact rows. Private to this folder.
 *
 * A returned string is static, one of the arguments, or in the builder's arena; the caller never
 * frees it. If memory runs out, the helpers set `failed` and return an empty or incomplete
 * string. */
#ifndef FC_NODE_HTTP_ROWS_BUILDER_H
#define FC_NODE_HTTP_ROWS_BUILDER_H

#include "node/http/rows/fact_rows.h"

struct fc_row_builder {
    const struct fc_description *description;
    const char *language;       /* the document's own language */
    const struct fc_hash *feed; /* the participant that has the entry; may be NULL */
    const struct fc_row_reader *reader;
    struct fc_arena *arena;
    /* The row being built: arrays for the members of struct fc_row with the same names. */
    struct fc_buf items, card, card_items;
    const char *basis; /* of the row being built */
    bool failed;       /* out of memory */
};

/* Copies text into the arena. */
const char *fc_row_copy_text(struct fc_row_builder *builder, struct fc_span text);

/* Copies a buffer into the arena, and frees the buffer. */
const char *fc_row_take_buf(struct fc_row_builder *builder, struct fc_buf *text);

/* Returns the message "<prefix>.<code>", or NULL if there is none. */
const char *fc_row_message(const struct fc_row_builder *builder, const char *prefix,
                           const char *code);

/* Returns the message `key`, with `text` in place of its first placeholder. */
const char *fc_row_format_message(struct fc_row_builder *builder, const char *key,
                                  const char *text);

/* Joins two strings with a separator. If one of them is NULL, returns the other. */
const char *fc_row_join(struct fc_row_builder *builder, const char *first, const char *separator,
                        const char *second);

/* Formats a date for the reader. Returns NULL if `date` is NULL. */
const char *fc_row_format_date(struct fc_row_builder *builder, const char *date);

/* Formats country codes and place names as a list: "Ireland, Malta and Finland". */
const char *fc_row_format_places(struct fc_row_builder *builder, struct fc_desc_strings places);

/* The path of an entry's page. */
const char *fc_row_entry_path(struct fc_row_builder *builder, const struct fc_hash *participant,
                              const char *key);
void fc_row_add(struct fc_row_builder *builder, struct fc_row_item item);

/* Adds an item to the row, unless `text` is NULL or empty. A URL becomes a link. */
void fc_row_add_text(struct fc_row_builder *builder, const char *text);

/* Shortens text to fit a search result card, and appends `more_count` ("+2") unless it is 0. */
const char *fc_row_card_text(struct fc_row_builder *builder, const char *text, uint32_t more_count);

/* Adds the result of fc_row_card_text to the row's card texts. */
void fc_row_add_card(struct fc_row_builder *builder, const char *text, uint32_t more_count);

/* Each of the remaining functions adds the items of one row. These are in offer_rows.c. */
void fc_row_price(struct fc_row_builder *builder);
void fc_row_hosting(struct fc_row_builder *builder);
void fc_row_jurisdictions(struct fc_row_builder *builder);
void fc_row_exit_terms(struct fc_row_builder *builder);
void fc_row_categories(struct fc_row_builder *builder);

/* certificate_rows.c */
void fc_row_certificates(struct fc_row_builder *builder);
void fc_row_provider_attestations(struct fc_row_builder *builder);
void fc_row_invalid_attestations(struct fc_row_builder *builder);

/* link_rows.c */
void fc_row_assembled_from(struct fc_row_builder *builder);
void fc_row_unresolved(struct fc_row_builder *builder);

/* policy_rows.c */
void fc_row_policies(struct fc_row_builder *builder, struct fc_desc_policies policies);

#endif
