/* What the functions that fill rows share. Private to this folder. */
#ifndef FC_NODE_HTTP_ROWS_BUILDER_H
#define FC_NODE_HTTP_ROWS_BUILDER_H

#include "node/http/rows/rows.h"

struct fc_row_builder {
    const struct fc_description *about;
    const char *language;       /* the document's own */
    const struct fc_hash *feed; /* the participant that has the entry; may be NULL */
    const struct fc_row_reader *reader;
    struct fc_arena *arena;
    struct fc_buf items, card, card_items; /* of the row at hand */
    const char *basis;                     /* likewise */
    bool failed;                           /* out of memory */
};

/* builder.c. Texts are kept in the arena. Those that return one return "" without memory. */
const char *fc_row_keep(struct fc_row_builder *b, struct fc_span text);
const char *fc_row_keep_buf(struct fc_row_builder *b, struct fc_buf *text); /* and finishes it */
/* The message "prefix.code"; NULL: there is none. */
const char *fc_row_word(const struct fc_row_builder *b, const char *prefix, const char *code);
/* A message with a text in place of its first placeholder. */
const char *fc_row_fill(struct fc_row_builder *b, const char *key, const char *text);
/* "a<separator>b", or the one that is not NULL. */
const char *fc_row_join(struct fc_row_builder *b, const char *first, const char *separator,
                        const char *second);
const char *fc_row_day(struct fc_row_builder *b, const char *date); /* NULL for NULL */
/* "Ireland, Malta and Finland", for country codes and place names. */
const char *fc_row_places(struct fc_row_builder *b, struct fc_desc_strings places);
/* The path of an entry's page. */
const char *fc_row_entry_path(struct fc_row_builder *b, const struct fc_hash *participant,
                              const char *key);
void fc_row_add(struct fc_row_builder *b, struct fc_row_item item);
/* An item unless `text` is NULL or empty. A URL becomes a link. */
void fc_row_add_text(struct fc_row_builder *b, const char *text);
/* A text short enough for a card, followed by "+2" if there are `more`. */
const char *fc_row_card_text(struct fc_row_builder *b, const char *text, uint32_t more);
/* Adds such a text to the card. */
void fc_row_add_card(struct fc_row_builder *b, const char *text, uint32_t more);

/* offer_rows.c */
void fc_row_price(struct fc_row_builder *b);
void fc_row_hosting(struct fc_row_builder *b);
void fc_row_jurisdictions(struct fc_row_builder *b);
void fc_row_exit_terms(struct fc_row_builder *b);
void fc_row_categories(struct fc_row_builder *b);

/* certificate_rows.c */
void fc_row_certificates(struct fc_row_builder *b);
void fc_row_provider_attestations(struct fc_row_builder *b);
void fc_row_invalid_attestations(struct fc_row_builder *b);

/* link_rows.c */
void fc_row_assembled_from(struct fc_row_builder *b);
void fc_row_unresolved(struct fc_row_builder *b);

/* policy_rows.c */
void fc_row_policies(struct fc_row_builder *b, struct fc_desc_policies policies);

#endif
